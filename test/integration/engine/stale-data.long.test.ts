/** What an OCP's word is worth: old lists, an OCP that was set up anew, a user who sees half. No cluster is lost by it. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { getAvailableActions } from '../../../src/domain/actions/available-actions.ts';
import { type ClusterSummary, getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import type { OcpSimulatorState } from '../../../src/simulators/ocp/state/state.ts';
import {
  createEngineHarness,
  type EngineHarness,
  GRACE,
  summarizeState,
} from '../../support/engine-harness.ts';
import { alterResponse, NO_RESPONSE, rejectWith } from '../../support/fault-injector.ts';
import { moveOutManually, stallOnFailedTakeover, stallOnRejectedTakeover } from '../../support/scenarios.ts';

const PAYMENTS = 'payments:1001';

let world: EngineHarness;
beforeEach(async () => {
  world = await createEngineHarness();
});
afterEach(() => world.close());

const places = async (id: string) => world.engine().runtimeStates.get(id, 0).locations;
const ofPayments = (change: object) =>
  alterResponse<ClusterSummary[]>((all) =>
    all.map((one) => (getClusterKey(one) === PAYMENTS ? { ...one, ...change } : one)),
  );

/** Each id belongs to the next cluster then, and no task is known. */
function setUpAnew(own: OcpSimulatorState): OcpSimulatorState {
  const ids = own.clusters.map(({ id }) => id);
  const clusters = own.clusters.map((one, at) => ({ ...one, id: ids.at(at - 1) ?? one.id }));
  return { ...own, clusters, tasks: [] };
}

it('an OCP was set up anew, and its clusters have other ids: the right one moves', async () => {
  const id = await world.submitMoveOut('payments');
  await world.approve(id);
  world.faults.inject('ocp.moveOut', NO_RESPONSE);
  world.beforeNextCall('ocp.moveOut', () => undefined);
  expect(summarizeState(await world.run(id))).toBe('outcome-unknown');
  const before = (await world.hz.ocp.listClusters()).length;
  await world.hz.updateState(setUpAnew);
  await world.click(id, GRACE, 'retry');
  expect(summarizeState(await world.run(id, () => false))).toBe('moved-out');
  const left = await world.hz.ocp.listClusters();
  expect(left.map(getClusterKey)).not.toContain(PAYMENTS);
  expect(left).toHaveLength(before - 1);
});

it('another cluster of that name and number, on other machines, is never moved', async () => {
  const id = await world.submitMoveOut('payments');
  await world.approve(id);
  world.faults.inject('ocp.listClusters', ofPayments({ addresses: ['10.99.0.1'] }), 9999);
  expect(summarizeState(await world.run(id))).toBe('unreachable');
  expect(world.listAcceptedOperations()).toEqual([]);
});

it('one old list of the old OCP ends nothing', async () => {
  const old = await world.hz.ocp.listClusters();
  // It has no backups, which would be set again first.
  const id = await stallOnRejectedTakeover(world, { name: 'analytics' });
  world.stubResponse('ocp.listClusters', () => old, 20);
  for (let pass = 0; pass < 6; pass += 1) await world.tick(id);
  expect(summarizeState(await world.loadRequest(id))).toBe('rejected');
});

it('nor does a click go by one: Moveout looks once more', async () => {
  const old = await world.hz.ocp.listClusters();
  const id = await stallOnRejectedTakeover(world);
  world.stubResponse('ocp.listClusters', () => old);
  await world.provideSecrets(id);
  expect(await world.click(id, GRACE, 'retry', [])).toHaveProperty('denial');
  await world.click(id, GRACE, 'retry');
  expect(summarizeState(await world.run(id))).toBe('migrated');
});

it('somebody moves it out and back again before its night: it has another id, and moves', async () => {
  const id = await world.submitApprovedMigration(['payments']);
  await world.hz.updateState(setUpAnew);
  expect(summarizeState(await world.run(id))).toBe('migrated');
});

it('somebody moves it out before its night: people are told that no OCP has it', async () => {
  const id = await world.submitApprovedMigration(['payments']);
  await moveOutManually(world.hz, PAYMENTS);
  const request = await world.run(id);
  expect([summarizeState(request), request.migrations[0]?.knownLocations]).toEqual([
    'moved-externally',
    { [PAYMENTS]: 'none' },
  ]);
  expect(getAvailableActions(request)).toEqual(['retry', 'roll-back', 'hand-off']);
});

it('what our user may not see any more is not gone', async () => {
  const id = await world.submitApprovedMigration(['payments']);
  const without = alterResponse<ClusterSummary[]>((all) =>
    all.filter((one) => getClusterKey(one) !== PAYMENTS),
  );
  world.faults.inject('ocp.listClusters', without, 9999);
  expect(summarizeState(await world.run(id))).toBe('unreachable');
  expect(world.listAcceptedOperations()).toEqual([]);
});

it('a new OCP that lists servers by name has it all the same', async () => {
  const id = await world.submitApprovedMigration(['payments']);
  const names = ['payments-a1', 'payments-b1', 'payments-c1'];
  world.faults.inject('sh.listClusters', ofPayments({ addresses: names }), 9999);
  expect(summarizeState(await world.run(id))).toBe('migrated');
});

it('busy right after it has arrived: it is there, and the next one waits until it rests', async () => {
  const id = await stallOnRejectedTakeover(world);
  const sh = await world.sh.ocp.listClusters();
  const own = {
    ...(await world.loadRequest(id)).migrations[0]?.clusterSpecs[0],
    standbys: [],
    addresses: ['10.20.1.11'],
  };
  const busy = alterResponse(() => [...sh, { ...own, ocp: 'sh', id: 77, status: 'OPERATING' }]);
  world.faults.inject('sh.listClusters', busy, 20);
  world.stubResponse('sh.fetchCluster', () => ({ ...own, hosts: [{ status: 'ONLINE' }] }), 20);
  for (let pass = 0; pass < 8; pass += 1) {
    world.advanceClock(15_000);
    await world.tick(id);
  }
  expect([summarizeState(await world.loadRequest(id)), await places(id)]).toEqual([
    'rejected',
    { [PAYMENTS]: 'target' },
  ]);
});

it('a user who may not read tasks: the lists tell', async () => {
  const id = await world.submitApprovedMigration(['payments']);
  for (const call of ['fetchTask', 'listTasks'])
    world.faults.inject(`sh.${call}`, rejectWith('No permission.', 'permission-denied'), 9999);
  expect(summarizeState(await world.run(id))).toBe('migrated');
});

it('a backup that begins right before the move-out is not taken for it', async () => {
  const id = await world.submitMoveOut('payments');
  await world.approve(id);
  const backup = { id: 9_999, name: 'Backup', state: 'running', isRollback: false, subtasks: [] };
  world.faults.inject('ocp.moveOut', rejectWith('A backup runs.'));
  world.beforeNextCall('ocp.moveOut', () => undefined);
  world.stubResponse<object[]>('ocp.listTasks', (all) => all, 1);
  world.stubResponse<object[]>('ocp.listTasks', (all) => [backup, ...all], 99);
  const request = await world.run(id);
  expect([summarizeState(request), request.migrations[0]?.history.stall?.failure?.message]).toEqual([
    'rejected',
    'A backup runs.',
  ]);
});

it('OCP sh was set up anew during a take-over: Retry sends it again', async () => {
  const id = await stallOnFailedTakeover(world);
  const [begun] = world.sh.state().tasks;
  await world.sh.ocp.abortTask(begun?.record.id ?? 0);
  await world.sh.deleteClusterRecord(begun?.record.clusterId ?? 0);
  await world.sh.updateState(setUpAnew);
  await world.sh.setBehavior({ checksClocks: false });
  await world.run(id, (one) => summarizeState(one) === 'task-rolled-back');
  await world.provideSecrets(id);
  await world.click(id, GRACE, 'retry');
  expect(summarizeState(await world.run(id, () => false))).toBe('migrated');
});

it('the old record stands in the way back: people read which one to delete', async () => {
  const id = await stallOnRejectedTakeover(world);
  const all = await world.hz.ocp.listClusters();
  const own = (await world.loadRequest(id)).migrations[0]?.clusterSpecs[0];
  const record = { ...own, id: 2, obClusterId: 0, status: 'MOVED_OUT', standbys: [], addresses: [] };
  world.stubResponse('ocp.listClusters', () => [...all, record], 999);
  world.faults.inject('ocp.takeOver', rejectWith('It exists already.', 'record-exists'));
  await world.provideSecrets(id);
  await world.click(id, GRACE, 'roll-back');
  const request = await world.run(id);
  expect(summarizeState(request)).toBe('rejected');
  expect(request.migrations[0]?.history.stall?.failure?.message).toMatch(/Moved Out/);
  expect(getAvailableActions(request)).toEqual(['retry', 'roll-forward', 'hand-off']);
});
