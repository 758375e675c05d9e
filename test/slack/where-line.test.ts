/** When all is done is a guess from the clusters before, and some things end it. */
import { expect, it } from 'vitest';
import type { EventBody, PartEvent } from '../../src/request/events.ts';
import { describe } from '../../src/slack/words/card-text.ts';
import { ARRIVE, at, LEAVE, requestAfter, TIMES, TWO } from '../support/example-request.ts';

const LOYALTY = 'loyalty:1001';
const of = (part: number, ...events: readonly PartEvent[]): EventBody[] =>
  events.map((event) => ({ ...event, part }));
const through: readonly PartEvent[] = [{ type: 'succeeded' }, { type: 'confirmed' }];
const out = (cluster: string): readonly PartEvent[] => [
  { type: 'began', clusters: [cluster], keptHosts: [] },
  { type: 'intended', step: { ...LEAVE, cluster }, lastTaskId: 0 },
  ...through,
];
const arrived: readonly PartEvent[] = [
  { type: 'intended', step: ARRIVE, lastTaskId: 0 },
  ...through,
  { type: 'ended', how: 'arrived' },
];
const back: PartEvent = { type: 'decided', way: 'back', places: {}, clusters: [LOYALTY] };

const STOPPED: PartEvent = { type: 'stopped', why: 'failed' };

it.each<[string, string, readonly PartEvent[], 'no OCP' | undefined]>([
  ['one moves', 'UTC', [], undefined],
  ['one is in no OCP, and the next does not answer', 'at the earliest', [], 'no OCP'],
  ['one goes back', 'at the earliest', [back], undefined],
  ['one has stopped', 'at the earliest', [STOPPED], undefined],
])('while %s the card says when all is done', (_, end, events, is) => {
  const bodies = [...of(0, ...out('payments:1001'), ...arrived), ...of(1, ...out(LOYALTY), ...events)];
  const request = requestAfter([{ type: 'approved' }, ...bodies], TWO);
  const warnings = () => (is === undefined ? [] : [{ is, part: 1, why: 'OCP sh does not answer.' }]);
  const textAt = (minute: number) =>
    describe(request, { now: at(minute), times: TIMES, warnings }).more.join();
  expect(textAt(20)).toMatch(new RegExp(`Done about 10:.*${end}$`));
  // The card is not edited every minute.
  expect(new Set([21, 22, 23].map(textAt)).size).toBe(1);
});

it('while the first one goes alone, the others wait for Continue', () => {
  const request = requestAfter([{ type: 'approved' }, ...of(0, ...out('payments:1001'))], {
    ...TWO,
    pauseAfterFirst: true,
  });
  const { more } = describe(request, { now: at(20), times: TIMES });
  expect(more.join()).toContain('Continue');
  expect(more.join()).not.toContain('Then: ');
});

it('the card keeps the reason of one that stays, while others move', () => {
  const why = 'OCP sh already has a payments:1001.';
  const stays = of(
    0,
    { type: 'stopped', why: 'blocked', failure: { message: why } },
    { type: 'ended', how: 'stays', reason: why },
  );
  const request = requestAfter([{ type: 'approved' }, ...stays, ...of(1, ...out(LOYALTY))], TWO);
  const { more } = describe(request, { now: at(20), times: TIMES });
  expect(more.find((line) => line.includes(why))).toContain('payments');
});
