/** The headline of a stalled migration calls a cluster unmanaged only when that is certain. */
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

const UNMANAGED_PATTERN = /no OCP watches/i;
const takeoverAccepted: readonly MigrationEvent[] = [
  ...MOVE_OUT_EVENTS,
  { type: 'operation-intended', intent: TAKEOVER_OPERATION, lastTaskId: 0 },
  { type: 'operation-accepted', taskId: 9 },
];
const unreachable: MigrationEvent = { type: 'stalled', reason: 'unreachable' };
const rejected: MigrationEvent = { type: 'operation-rejected', failure: { message: 'No.' } };
const movedExternally: MigrationEvent = {
  type: 'stalled',
  reason: 'moved-externally',
  locations: { [PAYMENTS]: 'none' },
};

function formatHeadline(events: readonly MigrationEvent[], locations: ClusterLocations = {}): string {
  const context = {
    now: atMinute(20),
    schedulePolicy: UNRESTRICTED_SCHEDULE,
    getRuntime: () => ({ locations, inconclusiveOcps: ['sh'] }),
  };
  return formatRequestStatus(buildRequest([{ type: 'approved' }, ...inFirstMigration(...events)]), context)
    .headline;
}

it.each<[string, readonly MigrationEvent[], ClusterLocations, boolean]>([
  ['the target rejected the takeover', [...takeoverAccepted, rejected], {}, true],
  [
    'the takeover succeeded but the target is unreachable',
    [...takeoverAccepted, { type: 'operation-succeeded' }, unreachable],
    {},
    false,
  ],
  ['someone moved or deleted it before the scheduled start', [movedExternally], {}, false],
  ['a third OCP manages it', [...takeoverAccepted, rejected], { [PAYMENTS]: 'other' }, false],
])('calls a cluster unmanaged only if that is certain: %s', (_, events, locations, isUnmanaged) => {
  expect(UNMANAGED_PATTERN.test(formatHeadline(events, locations))).toBe(isUnmanaged);
});

it('still names the failed task after a handoff', () => {
  const failed: readonly MigrationEvent[] = [
    { type: 'operation-intended', intent: MOVE_OUT_OPERATION, lastTaskId: 7 },
    { type: 'operation-accepted', taskId: 1003 },
    { type: 'stalled', reason: 'task-failed' },
    { type: 'ended', outcome: 'handed-off' },
  ];
  expect(formatHeadline(failed)).toMatch(/task 1003/i);
});
