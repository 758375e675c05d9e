import { expect, it } from 'vitest';
import { listDueAlerts } from '../../../src/slack/thread/alerts.ts';
import {
  ADA,
  atMinute,
  buildRequest,
  GRACE,
  inFirstMigration,
  MOVE_OUT_OPERATION,
  UNRESTRICTED_SCHEDULE,
} from '../../fixtures/requests.ts';

const request = buildRequest([
  { type: 'approved' },
  ...inFirstMigration(
    { type: 'operation-intended', intent: MOVE_OUT_OPERATION, lastTaskId: 7 },
    { type: 'stalled', reason: 'outcome-unknown' },
  ),
]);
const ADMIN = 'U0ADMIN';
const alertKey = `${request.id} ${atMinute(3).toISOString()}`;

it.each([
  ['is not due before 15 minutes', undefined, 17, 0],
  ['is due after 15 minutes', undefined, 18, 1],
  ['is not repeated within an hour', 18, 77, 0],
  ['is repeated after an hour', 18, 78, 1],
  ['is due after the clock was set back', undefined, -480, 1],
  ['is repeated after the clock was set back', 18, -480, 1],
  ['is repeated after the clock was set back 50 minutes', 78, 28, 1],
])('an alert for a stalled migration %s', (_, lastAlertMinute, nowMinute, expectedCount) => {
  const lastAlertTimes = new Map(
    lastAlertMinute === undefined ? [] : [[alertKey, atMinute(lastAlertMinute)]],
  );
  expect(
    listDueAlerts(
      request,
      { now: atMinute(nowMinute), schedulePolicy: UNRESTRICTED_SCHEDULE },
      lastAlertTimes,
      [],
    ),
  ).toHaveLength(expectedCount);
});

it('alerts about a warning immediately, and mentions administrators from the second alert on', () => {
  const warnings = () => [
    { kind: 'storage-failed' as const, migrationIndex: 0, detail: 'The disk is full.' },
  ];
  const context = { now: atMinute(64), schedulePolicy: UNRESTRICTED_SCHEDULE, warnings };
  const lastAlertTimes = new Map([[alertKey, context.now]]);
  const [alert] = listDueAlerts(request, context, lastAlertTimes, [ADMIN]);
  expect(alert?.text).toContain(`<@${ADA}> <@${GRACE}> The disk is full.`);
  lastAlertTimes.set(alert?.key ?? '', atMinute(4));
  expect(listDueAlerts(request, context, lastAlertTimes, [ADMIN])[0]?.text).toContain(ADMIN);
});
