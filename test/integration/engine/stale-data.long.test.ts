/** No cluster is lost to misleading OCP data: stale lists, a reinstalled OCP, or missing permissions. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { getAvailableActions } from '../../../src/domain/actions/actions.ts';
import { type ClusterSummary, getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import { getMemory } from '../../../src/engine/context.ts';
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

let harness: EngineHarness;
beforeEach(async () => {
  harness = await createEngineHarness();
});
afterEach(() => harness.close());

const getLocations = async (id: string) => getMemory(harness.engine(), id, 0).locations;
const alterPaymentsSummary = (change: object) =>
  alterResponse<ClusterSummary[]>((listed) =>
    listed.map((cluster) => (getClusterKey(cluster) === PAYMENTS ? { ...cluster, ...change } : cluster)),
  );

/** Simulates a reinstalled OCP: each cluster ID now belongs to the next cluster, and all tasks are gone. */
function reinstallOcp(state: OcpSimulatorState): OcpSimulatorState {
  const ids = state.clusters.map(({ id }) => id);
  const clusters = state.clusters.map((cluster, index) => ({
    ...cluster,
    id: ids.at(index - 1) ?? cluster.id,
  }));
  return { ...state, clusters, tasks: [] };
}

it('moves out the right cluster after a reinstalled OCP has reassigned the cluster IDs', async () => {
  const id = await harness.submitMoveOut('payments');
  await harness.approve(id);
  harness.faults.inject('ocp.moveOut', NO_RESPONSE);
  harness.beforeNextCall('ocp.moveOut', () => undefined);
  expect(summarizeState(await harness.run(id))).toBe('outcome-unknown');
  const countBefore = (await harness.hz.ocp.listClusters()).length;
  await harness.hz.updateState(reinstallOcp);
  await harness.click(id, GRACE, 'resend');
  expect(summarizeState(await harness.run(id, () => false))).toBe('moved-out');
  const remaining = await harness.hz.ocp.listClusters();
  expect(remaining.map(getClusterKey)).not.toContain(PAYMENTS);
  expect(remaining).toHaveLength(countBefore - 1);
});

it('never moves out a cluster with the same name and ID on different hosts', async () => {
  const id = await harness.submitMoveOut('payments');
  await harness.approve(id);
  harness.faults.inject('ocp.listClusters', alterPaymentsSummary({ addresses: ['10.99.0.1'] }), 9999);
  expect(summarizeState(await harness.run(id))).toBe('unreachable');
  expect(harness.listAcceptedOperations()).toEqual([]);
});

it('does not end a stalled migration because of a briefly stale list from the source', async () => {
  const staleList = await harness.hz.ocp.listClusters();
  // This cluster has no backup strategies, whose recreation would delay the end and hide a wrong decision.
  const id = await stallOnRejectedTakeover(harness, { name: 'analytics' });
  harness.stubResponse('ocp.listClusters', () => staleList, 20);
  for (let tick = 0; tick < 6; tick += 1) await harness.tick(id);
  expect(summarizeState(await harness.loadRequest(id))).toBe('rejected');
});

it('denies a retry while a stale list is unconfirmed, and allows it after the next observation', async () => {
  const staleList = await harness.hz.ocp.listClusters();
  const id = await stallOnRejectedTakeover(harness);
  harness.stubResponse('ocp.listClusters', () => staleList);
  await harness.provideSecrets(id);
  expect(await harness.click(id, GRACE, 'retry', [])).toMatchObject({ denial: 'stale-card' });
  await harness.click(id, GRACE, 'retry');
  expect(summarizeState(await harness.run(id))).toBe('migrated');
});

it('migrates a cluster whose ID in the source changed before the start', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  await harness.hz.updateState(reinstallOcp);
  expect(summarizeState(await harness.run(id))).toBe('migrated');
});

it('reports a cluster as unmanaged when it is moved out manually before the start', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  await moveOutManually(harness.hz, PAYMENTS);
  const request = await harness.run(id);
  expect([summarizeState(request), request.migrations[0]?.knownLocations]).toEqual([
    'moved-externally',
    { [PAYMENTS]: 'none' },
  ]);
  expect(getAvailableActions(request)).toEqual(['retry', 'roll-back', 'hand-off']);
});

it('does not treat a cluster as moved out when the OCP user can no longer see it', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  const withoutPayments = alterResponse<ClusterSummary[]>((listed) =>
    listed.filter((cluster) => getClusterKey(cluster) !== PAYMENTS),
  );
  harness.faults.inject('ocp.listClusters', withoutPayments, 9999);
  expect(summarizeState(await harness.run(id))).toBe('unreachable');
  expect(harness.listAcceptedOperations()).toEqual([]);
});

it('recognizes the cluster in a target that lists servers by host name', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  const names = ['payments-a1', 'payments-b1', 'payments-c1'];
  harness.faults.inject('sh.listClusters', alterPaymentsSummary({ addresses: names }), 9999);
  expect(summarizeState(await harness.run(id))).toBe('migrated');
});

it('does not end a migration while its cluster is busy in the target', async () => {
  const id = await stallOnRejectedTakeover(harness);
  const targetClusters = await harness.sh.ocp.listClusters();
  const spec = {
    ...(await harness.loadRequest(id)).migrations[0]?.clusterSpecs[0],
    standbys: [],
    addresses: ['10.20.1.11'],
  };
  const busy = alterResponse(() => [...targetClusters, { ...spec, ocp: 'sh', id: 77, status: 'OPERATING' }]);
  harness.faults.inject('sh.listClusters', busy, 20);
  harness.stubResponse('sh.fetchCluster', () => ({ ...spec, hosts: [{ status: 'ONLINE' }] }), 20);
  for (let tick = 0; tick < 8; tick += 1) {
    harness.advanceClock(15_000);
    await harness.tick(id);
  }
  expect([summarizeState(await harness.loadRequest(id)), await getLocations(id)]).toEqual([
    'rejected',
    { [PAYMENTS]: 'target' },
  ]);
});

it('falls back to the cluster list when the OCP user may not read tasks', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  for (const call of ['fetchTask', 'listTasks'])
    harness.faults.inject(`sh.${call}`, rejectWith('No permission.', 'permission-denied'), 9999);
  expect(summarizeState(await harness.run(id))).toBe('migrated');
});

it('does not mistake a backup task that starts just before the move-out for the move-out task', async () => {
  const id = await harness.submitMoveOut('payments');
  await harness.approve(id);
  const backup = { id: 9_999, name: 'Backup', state: 'running', isRollback: false, subtasks: [] };
  harness.faults.inject('ocp.moveOut', rejectWith('A backup runs.'));
  harness.beforeNextCall('ocp.moveOut', () => undefined);
  harness.stubResponse<object[]>('ocp.listTasks', (listed) => listed, 1);
  harness.stubResponse<object[]>('ocp.listTasks', (listed) => [backup, ...listed], 99);
  const request = await harness.run(id);
  expect([summarizeState(request), request.migrations[0]?.history.stall?.failure?.message]).toEqual([
    'rejected',
    'A backup runs.',
  ]);
});

it('sends the takeover again on retry after the target was reinstalled', async () => {
  const id = await stallOnFailedTakeover(harness);
  const [failedTask] = harness.sh.state().tasks;
  await harness.sh.ocp.abortTask(failedTask?.record.id ?? 0);
  await harness.sh.deleteClusterRecord(failedTask?.record.clusterId ?? 0);
  await harness.sh.updateState(reinstallOcp);
  await harness.sh.setBehavior({ checksClocks: false });
  await harness.run(id, (request) => summarizeState(request) === 'task-rolled-back');
  await harness.provideSecrets(id);
  await harness.click(id, GRACE, 'retry');
  expect(summarizeState(await harness.run(id, () => false))).toBe('migrated');
});

it("names the source's leftover cluster record when it blocks a rollback", async () => {
  const id = await stallOnRejectedTakeover(harness);
  const listed = await harness.hz.ocp.listClusters();
  const spec = (await harness.loadRequest(id)).migrations[0]?.clusterSpecs[0];
  const record = {
    ...spec,
    ocp: 'hz',
    id: 2,
    obClusterId: 0,
    status: 'MOVED_OUT',
    standbys: [],
    addresses: [],
  };
  harness.stubResponse('ocp.listClusters', () => [...listed, record], 999);
  harness.faults.inject('ocp.takeOver', rejectWith('It exists already.', 'record-exists'));
  await harness.provideSecrets(id);
  await harness.click(id, GRACE, 'roll-back');
  const request = await harness.run(id);
  expect(summarizeState(request)).toBe('rejected');
  expect(request.migrations[0]?.history.stall?.failure?.cause).toMatchObject({
    code: 'stale-record',
    status: 'moved-out',
  });
  expect(getAvailableActions(request)).toEqual(['retry', 'roll-forward', 'hand-off']);
});
