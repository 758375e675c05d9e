/** The steps in the thread: each is ticked only when it was seen, and a stop is marked at its step. */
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

const began: MigrationEvent = { type: 'started', clusters: [PAYMENTS], remainingHosts: [] };
const sent = MOVE_OUT_EVENTS.slice(0, 2);
const succeeded = MOVE_OUT_EVENTS.slice(0, 3);
const hostStays: MigrationEvent = { type: 'stalled', reason: 'hosts-not-deleted', hosts: ['payments-a1'] };
const givenUp: MigrationEvent = {
  type: 'recovery-chosen',
  action: 'roll-forward',
  locations: {},
  clusters: [PAYMENTS],
  isOcpAbandoned: true,
};

/** The marks of the steps Gone from the list, and Hosts. */
function marks(events: readonly MigrationEvent[], migrations = [[buildClusterSpec()]]): string {
  const request = buildRequest([{ type: 'approved' }, ...inFirstMigration(...events)], { migrations });
  const own = formatProgress(request, 0, {}).filter((line) => line.includes('OCP hz'));
  return own.map((line) => line.split(' ')[0]).join(' ');
}

it.each<[string, readonly MigrationEvent[], string]>([
  ['the task has succeeded, and the list was not read', succeeded, '▶ ·'],
  ['a host was not deleted', [...MOVE_OUT_EVENTS, hostStays], '✓ ❌'],
  ['the hosts are being deleted', MOVE_OUT_EVENTS, '✓ ▶'],
  [
    'the hosts were deleted',
    [...MOVE_OUT_EVENTS, { type: 'hosts-deleted', clusters: [PAYMENTS], remainingHosts: [] }],
    '✓ ✓',
  ],
  [
    'version 1.0.0 recorded that the hosts were deleted',
    [...succeeded, { type: 'hosts-deleted', remainingHosts: [] }, { type: 'operation-confirmed' }],
    '✓ ✓',
  ],
  [
    'people have gone on without the old OCP',
    [...sent, { type: 'stalled', reason: 'unreachable' }, givenUp],
    '',
  ],
])('%s', (_, events, expected) => {
  expect(marks([began, ...events])).toBe(expected);
});

it('a host of the standby was not deleted, and its primary has not left', () => {
  const events = [{ ...began, clusters: [PAYMENTS, 'primary:1001'] }, ...MOVE_OUT_EVENTS, hostStays];
  expect(marks(events, [[buildClusterSpec(), buildClusterSpec({ name: 'primary' })]])).toBe('· ❌');
});

it.each([
  ['its own', 9, true],
  ['that of the move-out', 8, false],
])('while the new OCP takes it over, the steps of a task are shown: %s', (_, id, isShown) => {
  const request = buildRequest([
    { type: 'approved' },
    ...inFirstMigration(...MOVE_OUT_EVENTS, ...TAKEOVER_EVENTS.slice(0, 2)),
  ]);
  const task = { id, subtasks: [{ name: 'Check hosts', status: 'RUNNING' }] } as unknown as Task;
  expect(formatProgress(request, 0, { task }).join().includes('Check hosts')).toBe(isShown);
});
