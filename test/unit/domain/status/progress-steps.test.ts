/** The status marks a step as done only once it was observed, and marks a stall at its step. */
import { expect, it } from 'vitest';
import type { Task } from '../../../../src/domain/cluster/task.ts';
import type { MigrationEvent } from '../../../../src/domain/request/events.ts';
import type { MigrationRequest } from '../../../../src/domain/request/request.ts';
import { listProgressSteps } from '../../../../src/domain/status/progress-steps.ts';
import {
  buildClusterSpec,
  buildRequest,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  PAYMENTS,
  TAKEOVER_EVENTS,
} from '../../../fixtures/requests.ts';

const started: MigrationEvent = { type: 'started', clusters: [PAYMENTS] };
const acceptedEvents = MOVE_OUT_EVENTS.slice(0, 2);
const succeededEvents = MOVE_OUT_EVENTS.slice(0, 3);
const hostStall: MigrationEvent = { type: 'stalled', reason: 'hosts-not-deleted', hosts: ['payments-a1'] };
const managedTwice: MigrationEvent = {
  type: 'stalled',
  reason: 'managed-twice',
  locations: { [PAYMENTS]: 'both' },
};
const abandonSource: MigrationEvent = {
  type: 'recovery-chosen',
  action: 'roll-forward',
  locations: {},
  clusters: [PAYMENTS],
  isOcpAbandoned: true,
};

const listSteps = ({ spec, migrations }: MigrationRequest, task?: Task) =>
  migrations.flatMap((migration) => listProgressSteps(spec, migration, { task }));

/** Returns the states of the two steps in the source: the move-out, and the deletion of hosts. */
function getSourceStepStates(events: readonly MigrationEvent[], migrations = [[buildClusterSpec()]]): string {
  const request = buildRequest([{ type: 'approved' }, ...inFirstMigration(...events)], { migrations });
  const steps = listSteps(request).filter(({ kind }) => kind === 'move-out' || kind === 'host-deletion');
  return steps.map(({ state }) => state).join(' ');
}

it.each<[string, readonly MigrationEvent[], string]>([
  ['the task has succeeded, and the list was not read', succeededEvents, 'running pending'],
  ['a host was not deleted', [...MOVE_OUT_EVENTS, hostStall], 'done stalled'],
  ['the hosts are being deleted', MOVE_OUT_EVENTS, 'done running'],
  [
    'the hosts were deleted',
    [...MOVE_OUT_EVENTS, { type: 'hosts-deleted', clusters: [PAYMENTS], remainingHosts: [] }],
    'done done',
  ],
  [
    'an operator has abandoned the unreachable source',
    [...acceptedEvents, { type: 'stalled', reason: 'unreachable' }, abandonSource],
    '',
  ],
  ['someone has taken the cluster over without a move-out', [managedTwice], 'pending pending'],
  ['the migration has ended without a move-out', [{ type: 'ended', outcome: 'migrated' }], ''],
  ['both OCPs manage the cluster after its move-out', [...MOVE_OUT_EVENTS, managedTwice], 'done stalled'],
])('marks the steps in the source when %s', (_, events, expected) => {
  expect(getSourceStepStates([started, ...events])).toBe(expected);
});

it("marks only the host step as failed when a standby's host remains and the primary has not moved out", () => {
  const events = [{ ...started, clusters: [PAYMENTS, 'primary:1001'] }, ...MOVE_OUT_EVENTS, hostStall];
  expect(getSourceStepStates(events, [[buildClusterSpec(), buildClusterSpec({ name: 'primary' })]])).toBe(
    'pending stalled',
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
  expect(listSteps(request, task).some(({ subtask }) => subtask?.name === 'Check hosts')).toBe(isShown);
});
