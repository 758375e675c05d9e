/** How each kind of follow-up behaves. Every test lists all kinds that have one trait, the most urgent first. */
import { describe, expect, it } from 'vitest';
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

describe('a follow-up', () => {
  it('is about the location if its cluster is not known to be in exactly one OCP', () => {
    expect(listKinds(isAboutLocation)).toEqual(['managed-twice', 'unmanaged', 'location-unknown']);
  });

  it('is routine if it is ordinary work that remains although nothing is wrong', () => {
    expect(listKinds(isRoutine)).toEqual(['hand-off', 'credential-import', 'backup-check']);
  });

  it('counts as unknown, which prevents an all-clear, if a check could not tell what the cluster lacks', () => {
    expect(listKinds(isUnknown)).toEqual(['location-unknown', 'backups-unknown']);
  });

  it('needs a reason to be closed if that overrides what Moveout observes', () => {
    expect(listKinds((followUp) => needsReason(followUp, WITH_TARGET))).toEqual([
      'managed-twice',
      'unmanaged',
      'location-unknown',
      'backups-off',
      'backups-unknown',
    ]);
  });

  // Compared with the list above, `unmanaged`, `backups-off` and `backups-unknown` are missing.
  it('needs no reason without a target if it is about a takeover or backups, which are left to the users', () => {
    const kindsWithReason = listKinds((followUp) => needsReason(followUp, WITHOUT_TARGET));

    expect(kindsWithReason).toEqual(['managed-twice', 'location-unknown']);
  });

  it('is critical if two OCPs manage a cluster, or none manages a cluster that should have one', () => {
    const critical = listKinds((followUp) => getFollowUpRule(followUp, WITH_TARGET).urgency === 'critical');

    expect(critical).toEqual(['managed-twice', 'unmanaged']);
  });

  it('is not critical for an unmanaged cluster without a target, because that is what was approved', () => {
    const critical = listKinds(
      (followUp) => getFollowUpRule(followUp, WITHOUT_TARGET).urgency === 'critical',
    );

    expect(critical).toEqual(['managed-twice']);
  });

  it('keeps its cluster out of other requests, unless it is about an OBProxy', () => {
    const kindsWithoutLock = listKinds((followUp) => !getFollowUpRule(followUp, WITH_TARGET).locksCluster);

    expect(kindsWithoutLock).toEqual(['obproxy-move']);
  });

  it('is a reason to post the checklist, except for three ordinary steps for which the card is enough', () => {
    const kindsWithoutChecklist = listKinds(
      (followUp) => !getFollowUpRule(followUp, WITH_TARGET).needsChecklist,
    );

    expect(kindsWithoutChecklist).toEqual(['obproxy-move', 'credential-import', 'backup-check']);
  });
});

describe("a cluster's follow-up pages if it is worse than what its migration's outcome promises", () => {
  it.each<{ title: string; outcome: MigrationOutcome; paging: FollowUpKind[] }>([
    {
      title: 'a migrated cluster must be in exactly one OCP, and have its backups',
      outcome: 'migrated',
      paging: ['managed-twice', 'unmanaged', 'backups-off'],
    },
    {
      title: 'a cluster that was rolled back must be in exactly one OCP, but may lack backups',
      outcome: 'rolled-back',
      paging: ['managed-twice', 'unmanaged'],
    },
    {
      title: 'a cluster that was not migrated must be in exactly one OCP, but may lack backups',
      outcome: 'not-migrated',
      paging: ['managed-twice', 'unmanaged'],
    },
    {
      title: 'a cluster that only moved out may be in no OCP, but not in two',
      outcome: 'moved-out',
      paging: ['managed-twice'],
    },
    {
      title: 'a cluster that an operator finishes manually may be in no OCP, but not in two',
      outcome: 'handed-off',
      paging: ['managed-twice'],
    },
  ])('$title', ({ outcome, paging }) => {
    const kinds = listKinds((followUp) =>
      getFollowUpRule(followUp, WITH_TARGET).pagesAfter.includes(outcome),
    );

    expect(kinds).toEqual(paging);
  });
});
