/** The progress message marks a step as done only once it was observed, and marks a stall at its step. */
import { expect, it } from 'vitest';
import type { Task } from '../../../src/domain/cluster/task.ts';
import type { MigrationEvent } from '../../../src/domain/request/events.ts';
import { formatProgress } from '../../../src/slack/thread/progress.ts';
import {
  buildClusterSpec,
  buildRequest,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  PAYMENTS,
  TAKEOVER_EVENTS,
} from '../../fixtures/requests.ts';

const started: MigrationEvent = { type: 'started', clusters: [PAYMENTS], remainingHosts: [] };
const acceptedEvents = MOVE_OUT_EVENTS.slice(0, 2);
const succeededEvents = MOVE_OUT_EVENTS.slice(0, 3);
const hostStall: MigrationEvent = { type: 'stalled', reason: 'hosts-not-deleted', hosts: ['payments-a1'] };
const abandonSource: MigrationEvent = {
  type: 'recovery-chosen',
  action: 'roll-forward',
  locations: {},
  clusters: [PAYMENTS],
  isOcpAbandoned: true,
};

/**
 * Returns the icons of the two steps in the source: the cluster disappears from the list, and its hosts are
 * deleted.
 */
function getSourceStepIcons(events: readonly MigrationEvent[], migrations = [[buildClusterSpec()]]): string {
  const request = buildRequest([{ type: 'approved' }, ...inFirstMigration(...events)], { migrations });
  const sourceLines = formatProgress(request, 0, {}).filter((line) => line.includes('OCP hz'));
  return sourceLines.map((line) => line.split(' ')[0]).join(' ');
}

it.each<[string, readonly MigrationEvent[], string]>([
  ['the task has succeeded, and the list was not read', succeededEvents, '▶ ·'],
  ['a host was not deleted', [...MOVE_OUT_EVENTS, hostStall], '✓ ❌'],
  ['the hosts are being deleted', MOVE_OUT_EVENTS, '✓ ▶'],
  [
    'the hosts were deleted',
    [...MOVE_OUT_EVENTS, { type: 'hosts-deleted', clusters: [PAYMENTS], remainingHosts: [] }],
    '✓ ✓',
  ],
  [
    'version 1.0.0 recorded that the hosts were deleted',
    [...succeededEvents, { type: 'hosts-deleted', remainingHosts: [] }, { type: 'operation-confirmed' }],
    '✓ ✓',
  ],
  [
    'an operator has abandoned the unreachable source',
    [...acceptedEvents, { type: 'stalled', reason: 'unreachable' }, abandonSource],
    '',
  ],
])('marks the steps in the source when %s', (_, events, expected) => {
  expect(getSourceStepIcons([started, ...events])).toBe(expected);
});

it("marks only the host step as failed when a standby's host remains and the primary has not moved out", () => {
  const events = [{ ...started, clusters: [PAYMENTS, 'primary:1001'] }, ...MOVE_OUT_EVENTS, hostStall];
  expect(getSourceStepIcons(events, [[buildClusterSpec(), buildClusterSpec({ name: 'primary' })]])).toBe(
    '· ❌',
  );
});

it.each([
  ['the takeover task', 9, true],
  ['the move-out task', 8, false],
])("shows only the takeover's subtasks during a takeover, given %s", (_, id, isShown) => {
  const request = buildRequest([
    { type: 'approved' },
    ...inFirstMigration(...MOVE_OUT_EVENTS, ...TAKEOVER_EVENTS.slice(0, 2)),
  ]);
  const task = { id, subtasks: [{ name: 'Check hosts', status: 'RUNNING' }] } as unknown as Task;
  expect(formatProgress(request, 0, { task }).join().includes('Check hosts')).toBe(isShown);
});
