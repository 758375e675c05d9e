/** What the daily reminder posts in the thread, and when it ends. */
import { expect, it } from 'vitest';
import type { TrackedCluster } from '../../../../src/domain/follow-up/cluster-record.ts';
import type { FollowUp } from '../../../../src/domain/follow-up/follow-up.ts';
import type { ClusterFollowUps } from '../../../../src/domain/status/follow-up-status.ts';
import { deriveRequestStatus } from '../../../../src/domain/status/request-status.ts';
import { planDailyReminder } from '../../../../src/slack/thread/daily-reminder.ts';
import {
  ADA,
  buildRequest,
  buildTrackedClusters,
  GRACE,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  TRACKED_CLUSTER,
  UNRESTRICTED_SCHEDULE,
} from '../../../fixtures/requests.ts';

const REQUEST = buildRequest([
  { type: 'approved' },
  ...inFirstMigration(...MOVE_OUT_EVENTS, { type: 'ended', outcome: 'moved-out' }),
]);
const MOVED_OUT_CLUSTER: TrackedCluster = {
  ...TRACKED_CLUSTER,
  locations: { hz: false },
  leftAt: REQUEST.endedAt,
};
const UNMANAGED: FollowUp = { kind: 'unmanaged' };

/**
 * Returns the reminder at 09:15, `days` days after the request ended. Without `overrides`, the cluster is
 * not tracked.
 */
function getReminder(
  days: number,
  overrides: Partial<TrackedCluster> | undefined,
  followUps: readonly FollowUp[] = [],
  isUnconfirmed = false,
) {
  const now = new Date(`2026-11-${String(2 + days).padStart(2, '0')}T09:15:00Z`);
  const checkedClusters: ClusterFollowUps[] =
    overrides === undefined
      ? []
      : [{ cluster: { ...MOVED_OUT_CLUSTER, ...overrides }, followUps, observedAt: now, isUnconfirmed }];
  const context = { now, calendar: UNRESTRICTED_SCHEDULE.calendar, approvalTtlMs: 0 };
  const status = deriveRequestStatus(REQUEST, { trackedClusters: checkedClusters }, context);
  return planDailyReminder({ now, timezone: 'UTC', spec: REQUEST.spec, status }, checkedClusters, {
    lastCheckedAt: REQUEST.endedAt ?? '',
    admins: ['U0ADMIN'],
  });
}

it.each<[string, ReturnType<typeof getReminder>, unknown]>([
  ['is not due on the day the request ended', getReminder(0, {}, [UNMANAGED]), undefined],
  [
    'lists the open follow-ups',
    getReminder(1, {}, [UNMANAGED]),
    { isLast: false, text: expect.stringMatching(`^⚠️ <@${ADA}> <@${GRACE}> <@U0ADMIN>`) },
  ],
  ['continues for a week', getReminder(7, {}, [UNMANAGED]), { isLast: false, text: expect.any(String) }],
  ['posts nothing after a week', getReminder(9, {}, [UNMANAGED]), { isLast: false, text: undefined }],
  [
    'ends with a confirmation when all follow-ups are resolved',
    getReminder(1, {}),
    { isLast: true, text: expect.stringMatching(/^✅/) },
  ],
  [
    'stays open while a first backup runs',
    getReminder(1, {}, [{ kind: 'backup-pending', strategy: { scope: 'points' } }]),
    { isLast: false },
  ],
  ['waits while an observation is unconfirmed', getReminder(1, {}, [], true), undefined],
  [
    'ends when an external OCP manages the cluster',
    getReminder(1, { externalOcp: { ocp: 'ocp-bj', by: ADA } }),
    { isLast: true },
  ],
  [
    'posts nothing while a handed-off cluster is still in the source',
    getReminder(1, { handoff: { by: ADA }, locations: { hz: true } }),
    { isLast: false },
  ],
  [
    'ends when a later request has migrated the cluster',
    getReminder(1, { request: 'MO-BBBBBB' }),
    { isLast: true },
  ],
  ['ends when the cluster is not tracked', getReminder(1, undefined), { isLast: true }],
])('the daily reminder %s', (_, reminder, expected) => {
  expect(reminder && { isLast: reminder.isLast, text: reminder.reply?.text }).toEqual(expected);
});

it.each<[string, FollowUp[]]>([
  ['alone', []],
  ['with other follow-ups', [{ kind: 'shared-host', neighbor: 'coupons:1008' }]],
])('mentions a credential import %s on the first morning only', (_, followUps) => {
  const request = buildRequest(inFirstMigration(...MOVE_OUT_EVENTS, { type: 'ended', outcome: 'migrated' }));
  const plan = (now: Date, lastCheckedAt = '') => {
    const trackedClusters = buildTrackedClusters(request).map((cluster) => ({
      cluster,
      followUps,
      observedAt: now,
    }));
    const status = deriveRequestStatus(
      request,
      { trackedClusters },
      { ...UNRESTRICTED_SCHEDULE, now, approvalTtlMs: 0 },
    );
    const view = { now, timezone: 'UTC', spec: request.spec, status };
    return planDailyReminder(view, trackedClusters, { lastCheckedAt, admins: [] });
  };
  expect(plan(new Date('2026-11-03T09:00:00Z'), request.endedAt)).toMatchObject({
    isLast: followUps.length === 0,
    reply: { text: expect.stringContaining('Credential Management') },
  });
  expect(plan(new Date('2026-11-04T09:00:00Z'), '2026-11-03T09:00:00Z')?.reply?.text).not.toMatch(
    /credential|No follow-ups/i,
  );
});
