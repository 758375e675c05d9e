/** The first line of a card says who watches the database, and never more than is known. */
import { expect, it } from 'vitest';
import type { PartEvent, Places } from '../../src/request/events.ts';
import { describe } from '../../src/slack/words/card-text.ts';
import {
  ARRIVE,
  at,
  first,
  LEAVE,
  LEAVES,
  PAYMENTS,
  requestAfter,
  TIMES,
} from '../support/example-request.ts';

const UNWATCHED = /no OCP watches/i;
const taken: readonly PartEvent[] = [
  ...LEAVES,
  { type: 'operation-intended', intent: ARRIVE, lastTaskId: 0 },
  { type: 'operation-accepted', taskId: 9 },
];
const silent: PartEvent = { type: 'stalled', reason: 'unreachable' };
const refused: PartEvent = { type: 'operation-rejected', failure: { message: 'No.' } };
const movedAway: PartEvent = {
  type: 'stalled',
  reason: 'moved-externally',
  locations: { [PAYMENTS]: 'none' },
};

function headline(events: readonly PartEvent[], locations: Places = {}): string {
  const about = { now: at(20), times: TIMES, seen: () => ({ locations, unclear: ['sh'] }) };
  return describe(requestAfter([{ type: 'approved' }, ...first(...events)]), about).headline;
}

it.each<[string, readonly PartEvent[], Places, boolean]>([
  ['the new OCP has refused it', [...taken, refused], {}, true],
  [
    'its take-over has succeeded, and the new OCP does not show it',
    [...taken, { type: 'operation-succeeded' }, silent],
    {},
    false,
  ],
  ['somebody took it away before its night, and may have deleted it', [movedAway], {}, false],
  ['a third OCP has it', [...taken, refused], { [PAYMENTS]: 'other' }, false],
])('%s', (_, events, places, isUnwatched) => {
  expect(UNWATCHED.test(headline(events, places))).toBe(isUnwatched);
});

it('Finish by Hand is no end: people read which task has failed', () => {
  const failed: readonly PartEvent[] = [
    { type: 'operation-intended', intent: LEAVE, lastTaskId: 7 },
    { type: 'operation-accepted', taskId: 1003 },
    { type: 'stalled', reason: 'task-failed' },
    { type: 'ended', outcome: 'handed-off' },
  ];
  expect(headline(failed)).toMatch(/task 1003/i);
});
