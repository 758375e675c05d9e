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
const key = `${request.id} ${atMinute(3).toISOString()}`;

it.each([
  ['not at once', undefined, 17, 0],
  ['after 15 minutes', undefined, 18, 1],
  ['not all the time', 18, 77, 0],
  ['then every hour', 18, 78, 1],
  ['after a clock was set back', undefined, -480, 1],
  ['again after a clock was set back', 18, -480, 1],
  ['again after it was set back 50 minutes', 78, 28, 1],
])('people are told again: %s', (_, last, now, count) => {
  const told = new Map(last === undefined ? [] : [[key, atMinute(last)]]);
  expect(listDueAlerts(request, { now: atMinute(now), times: UNRESTRICTED_SCHEDULE }, told, [])).toHaveLength(
    count,
  );
});

it('a warning is told at once, and administrators are mentioned from the second time on', () => {
  const warnings = () => [
    { kind: 'storage-failed' as const, migrationIndex: 0, detail: 'The disk is full.' },
  ];
  const about = { now: atMinute(64), times: UNRESTRICTED_SCHEDULE, warnings };
  const told = new Map([[key, about.now]]);
  const [alarm] = listDueAlerts(request, about, told, [ADMIN]);
  expect(alarm?.text).toContain(`<@${ADA}> <@${GRACE}> The disk is full.`);
  told.set(alarm?.key ?? '', atMinute(4));
  expect(listDueAlerts(request, about, told, [ADMIN])[0]?.text).toContain(ADMIN);
});
