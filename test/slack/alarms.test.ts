import { expect, it } from 'vitest';
import { alarmsOf } from '../../src/slack/thread/alarms.ts';
import { ADA, at, first, GRACE, LEAVE, requestAfter, TIMES } from '../support/example-request.ts';

const request = requestAfter([
  { type: 'approved' },
  ...first(
    { type: 'operation-intended', intent: LEAVE, lastTaskId: 7 },
    { type: 'stalled', reason: 'outcome-unknown' },
  ),
]);
const ADMIN = 'U0ADMIN';
const key = `${request.id} ${at(3).toISOString()}`;

it.each([
  ['not at once', undefined, 17, 0],
  ['after 15 minutes', undefined, 18, 1],
  ['not all the time', 18, 77, 0],
  ['then every hour', 18, 78, 1],
  ['after a clock was set back', undefined, -480, 1],
  ['again after a clock was set back', 18, -480, 1],
  ['again after it was set back 50 minutes', 78, 28, 1],
])('people are told again: %s', (_, last, now, count) => {
  const told = new Map(last === undefined ? [] : [[key, at(last)]]);
  expect(alarmsOf(request, { now: at(now), times: TIMES }, told, [])).toHaveLength(count);
});

it('a warning is told at once, and administrators are mentioned from the second time on', () => {
  const warnings = () => [{ kind: 'storage-failed' as const, part: 0, why: 'The disk is full.' }];
  const about = { now: at(64), times: TIMES, warnings };
  const told = new Map([[key, about.now]]);
  const [alarm] = alarmsOf(request, about, told, [ADMIN]);
  expect(alarm?.text).toContain(`<@${ADA}> <@${GRACE}> The disk is full.`);
  told.set(alarm?.key ?? '', at(4));
  expect(alarmsOf(request, about, told, [ADMIN])[0]?.text).toContain(ADMIN);
});
