import { expect, it } from 'vitest';
import type { MigrationOutcome } from '../../../../src/domain/events/events.ts';
import {
  FOLLOW_UP_KINDS,
  type FollowUpKind,
  type FollowUpRef,
} from '../../../../src/domain/events/follow-up-ref.ts';
import {
  getFollowUpRule,
  isAboutLocation,
  isRoutine,
  isUnknown,
  needsReason,
} from '../../../../src/domain/follow-up/follow-up-rules.ts';

const WITH_TARGET = { target: 'sh' };
const WITHOUT_TARGET = {};

function listKinds(matches: (followUp: FollowUpRef) => boolean): FollowUpKind[] {
  return FOLLOW_UP_KINDS.filter((kind) => matches({ kind }));
}

it.each<{ trait: string; matches: (followUp: FollowUpRef) => boolean; expected: FollowUpKind[] }>([
  {
    trait: 'are about the location',
    matches: isAboutLocation,
    expected: ['managed-twice', 'unmanaged', 'location-unknown'],
  },
  { trait: 'are routine', matches: isRoutine, expected: ['hand-off', 'credential-import', 'backup-check'] },
  { trait: 'prevent an all-clear', matches: isUnknown, expected: ['location-unknown', 'backups-unknown'] },
  {
    trait: 'need a reason',
    matches: (followUp) => needsReason(followUp, WITH_TARGET),
    expected: [
      'managed-twice',
      'unmanaged',
      'location-unknown',
      'obproxy-unmanaged',
      'obproxy-out',
      'obproxy-mismatch',
      'backups-off',
      'backups-unknown',
      'obproxy-left-behind',
    ],
  },
  {
    trait: 'need a reason without a target',
    matches: (followUp) => needsReason(followUp, WITHOUT_TARGET),
    expected: [
      'managed-twice',
      'location-unknown',
      'obproxy-unmanaged',
      'obproxy-mismatch',
      'obproxy-left-behind',
    ],
  },
  {
    trait: 'are critical',
    matches: (followUp) => getFollowUpRule(followUp, WITH_TARGET).urgency === 'critical',
    expected: ['managed-twice', 'unmanaged', 'obproxy-unmanaged'],
  },
  {
    trait: 'are critical without a target',
    matches: (followUp) => getFollowUpRule(followUp, WITHOUT_TARGET).urgency === 'critical',
    expected: ['managed-twice', 'obproxy-unmanaged'],
  },
  {
    trait: 'lock no cluster',
    matches: (followUp) => !getFollowUpRule(followUp, WITH_TARGET).locksCluster,
    expected: [
      'obproxy-unmanaged',
      'obproxy-takeover',
      'obproxy-out',
      'obproxy-mismatch',
      'obproxy-left-behind',
      'obproxy-requested',
    ],
  },
  {
    trait: 'need no checklist',
    matches: (followUp) => !getFollowUpRule(followUp, WITH_TARGET).needsChecklist,
    expected: ['obproxy-requested', 'credential-import', 'backup-check'],
  },
])('knows which follow-ups $trait', ({ matches, expected }) => {
  expect(listKinds(matches)).toEqual(expected);
});

it.each<{ outcome: MigrationOutcome; expected: FollowUpKind[] }>([
  { outcome: 'migrated', expected: ['managed-twice', 'unmanaged', 'backups-off'] },
  { outcome: 'rolled-back', expected: ['managed-twice', 'unmanaged'] },
  { outcome: 'not-migrated', expected: ['managed-twice', 'unmanaged'] },
  { outcome: 'moved-out', expected: ['managed-twice'] },
  { outcome: 'handed-off', expected: ['managed-twice'] },
])('knows which follow-ups page after the outcome $outcome', ({ outcome, expected }) => {
  expect(
    listKinds((followUp) => getFollowUpRule(followUp, WITH_TARGET).pagesAfter.includes(outcome)),
  ).toEqual(expected);
});
