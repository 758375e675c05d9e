/** What the thread says at nine in the morning, and until when. */
import { expect, it } from 'vitest';
import type { TrackedCluster } from '../../../src/domain/follow-up/cluster-record.ts';
import { deriveFollowUps, type FollowUp } from '../../../src/domain/follow-up/follow-up.ts';
import type { ClusterFollowUps } from '../../../src/engine/follow-up/follow-up-checker.ts';
import { getDailyReminder } from '../../../src/slack/follow-up/daily-reminder.ts';
import {
  ADA,
  buildRequest,
  GRACE,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  TRACKED_CLUSTER,
  UNRESTRICTED_SCHEDULE,
} from '../../fixtures/requests.ts';

const REQUEST = buildRequest([
  { type: 'approved' },
  ...inFirstMigration(...MOVE_OUT_EVENTS, { type: 'ended', outcome: 'moved-out' }),
]);
const LEFT: TrackedCluster = { ...TRACKED_CLUSTER, locations: { hz: false }, leftAt: REQUEST.endedAt };
const ALONE: FollowUp = { kind: 'unmanaged' };

/** `days` after the end, at a quarter past nine. */
function said(
  days: number,
  change: Partial<TrackedCluster> | undefined,
  needs: readonly FollowUp[] = [],
  isUnconfirmed = false,
) {
  const now = new Date(`2026-11-${String(2 + days).padStart(2, '0')}T09:15:00Z`);
  const checked: ClusterFollowUps[] =
    change === undefined
      ? []
      : [{ cluster: { ...LEFT, ...change }, followUps: needs, observedAt: now, isUnconfirmed }];
  return getDailyReminder(
    REQUEST,
    REQUEST.endedAt ?? '',
    { now, times: UNRESTRICTED_SCHEDULE, checkedClusters: checked },
    ['U0ADMIN'],
  );
}

it.each<[string, ReturnType<typeof said>, unknown]>([
  ['on the same day', said(0, {}, [ALONE]), undefined],
  [
    'what is missing',
    said(1, {}, [ALONE]),
    { isLast: false, text: expect.stringMatching(`^<@${ADA}> <@${GRACE}> <@U0ADMIN>\n⚠`) },
  ],
  ['for a week', said(7, {}, [ALONE]), { isLast: false, text: expect.any(String) }],
  ['and no longer', said(9, {}, [ALONE]), { isLast: false, text: undefined }],
  ['that all is well', said(1, {}), { isLast: true, text: expect.stringMatching(/^✅/) }],
  ['nothing before the second look, if a list has just changed', said(1, {}, [], true), undefined],
  ['nothing when another OCP has it', said(1, { externalOcp: { ocp: 'ocp-bj', by: ADA } }), { isLast: true }],
  [
    'nothing while people still move it',
    said(1, { handoff: { by: ADA }, locations: { hz: true } }),
    { isLast: false },
  ],
  ['nothing when another request has moved it since', said(1, { request: 'MO-BBBBBB' }), { isLast: true }],
  ['nothing of what it does not know', said(1, undefined), { isLast: true }],
])('says %s', (_, morning, expected) => {
  expect(morning).toEqual(expected);
});

it('the record of the example needs an OCP', () => {
  expect(deriveFollowUps(LEFT, { ocps: [], isCertain: true, backups: new Map() })).toEqual([ALONE]);
});
