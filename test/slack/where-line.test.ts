/** When all is done is a guess from the clusters before, and some things end it. */
import { expect, it } from 'vitest';
import type { EventBody, PartEvent } from '../../src/request/events.ts';
import { describe } from '../../src/slack/words/card-text.ts';
import { ARRIVE, at, LEAVE, requestAfter, TIMES, TWO } from '../support/example-request.ts';

const LOYALTY = 'loyalty:1001';
const of = (migration: number, ...events: readonly PartEvent[]): EventBody[] =>
  events.map((event) => ({ ...event, migration }));
const through: readonly PartEvent[] = [{ type: 'operation-succeeded' }, { type: 'operation-confirmed' }];
const out = (cluster: string): readonly PartEvent[] => [
  { type: 'started', clusters: [cluster], remainingHosts: [] },
  { type: 'operation-intended', intent: { ...LEAVE, cluster }, lastTaskId: 0 },
  ...through,
];
const arrived: readonly PartEvent[] = [
  { type: 'operation-intended', intent: ARRIVE, lastTaskId: 0 },
  ...through,
  { type: 'ended', outcome: 'migrated' },
];
const back: PartEvent = { type: 'recovery-chosen', action: 'roll-back', locations: {}, clusters: [LOYALTY] };

const STOPPED: PartEvent = { type: 'stalled', reason: 'task-failed' };

it.each<[string, string, readonly PartEvent[], 'unmanaged' | undefined]>([
  ['one moves', 'UTC', [], undefined],
  ['one is in no OCP, and the next does not answer', 'at the earliest', [], 'unmanaged'],
  ['one goes back', 'at the earliest', [back], undefined],
  ['one has stopped', 'at the earliest', [STOPPED], undefined],
])('while %s the card says when all is done', (_, end, events, kind) => {
  const bodies = [...of(0, ...out('payments:1001'), ...arrived), ...of(1, ...out(LOYALTY), ...events)];
  const request = requestAfter([{ type: 'approved' }, ...bodies], TWO);
  const warnings = () => (kind === undefined ? [] : [{ kind, part: 1, why: 'OCP sh does not answer.' }]);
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
    { type: 'stalled', reason: 'blocked', failure: { message: why } },
    { type: 'ended', outcome: 'not-migrated', reason: why },
  );
  const request = requestAfter([{ type: 'approved' }, ...stays, ...of(1, ...out(LOYALTY))], TWO);
  const { more } = describe(request, { now: at(20), times: TIMES });
  expect(more.find((line) => line.includes(why))).toContain('payments');
});
