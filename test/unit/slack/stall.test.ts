/** The first line of a card says who watches the database, and never more than is known. */
import { expect, it } from 'vitest';
import type { ClusterLocations, MigrationEvent } from '../../../src/domain/request/events.ts';
import { formatRequestStatus } from '../../../src/slack/messages/status.ts';
import {
  atMinute,
  buildRequest,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  MOVE_OUT_OPERATION,
  PAYMENTS,
  TAKEOVER_OPERATION,
  UNRESTRICTED_SCHEDULE,
} from '../../fixtures/requests.ts';

const UNWATCHED = /no OCP watches/i;
const taken: readonly MigrationEvent[] = [
  ...MOVE_OUT_EVENTS,
  { type: 'operation-intended', intent: TAKEOVER_OPERATION, lastTaskId: 0 },
  { type: 'operation-accepted', taskId: 9 },
];
const silent: MigrationEvent = { type: 'stalled', reason: 'unreachable' };
const refused: MigrationEvent = { type: 'operation-rejected', failure: { message: 'No.' } };
const movedAway: MigrationEvent = {
  type: 'stalled',
  reason: 'moved-externally',
  locations: { [PAYMENTS]: 'none' },
};

function headline(events: readonly MigrationEvent[], locations: ClusterLocations = {}): string {
  const about = {
    now: atMinute(20),
    times: UNRESTRICTED_SCHEDULE,
    getRuntime: () => ({ locations, inconclusiveOcps: ['sh'] }),
  };
  return formatRequestStatus(buildRequest([{ type: 'approved' }, ...inFirstMigration(...events)]), about)
    .headline;
}

it.each<[string, readonly MigrationEvent[], ClusterLocations, boolean]>([
  ['the new OCP has refused it', [...taken, refused], {}, true],
  [
    'its take-over has succeeded, and the new OCP does not show it',
    [...taken, { type: 'operation-succeeded' }, silent],
    {},
    false,
  ],
  ['somebody took it away before its night, and may have deleted it', [movedAway], {}, false],
  ['a third OCP has it', [...taken, refused], { [PAYMENTS]: 'other' }, false],
])('%s', (_, events, places, isUnmanaged) => {
  expect(UNWATCHED.test(headline(events, places))).toBe(isUnmanaged);
});

it('Finish by Hand is no end: people read which task has failed', () => {
  const failed: readonly MigrationEvent[] = [
    { type: 'operation-intended', intent: MOVE_OUT_OPERATION, lastTaskId: 7 },
    { type: 'operation-accepted', taskId: 1003 },
    { type: 'stalled', reason: 'task-failed' },
    { type: 'ended', outcome: 'handed-off' },
  ];
  expect(headline(failed)).toMatch(/task 1003/i);
});
