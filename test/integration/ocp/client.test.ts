/**
 * Runs every call of the OCP client against the OCP simulator over HTTP, including behavior seen in real
 * OCPs.
 */
import { Decrypter } from 'age-encryption';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import type { TakeoverParams } from '../../../src/domain/cluster/precheck.ts';
import type { Task } from '../../../src/domain/cluster/task.ts';
import { type OcpClient, OcpError } from '../../../src/ports/ocp-client.ts';
import { openOcpsOverHttp } from '../../support/ocp-harness.ts';

const KEY = 'Correct-Horse-7';
const KEEP_ALL = { deleteHostIds: [], skipHostIds: [] };

let ocps: Awaited<ReturnType<typeof openOcpsOverHttp>>;
beforeEach(async () => {
  ocps = await openOcpsOverHttp();
});
afterEach(() => ocps.stop());

it('lists clusters, and fetches one with its hosts and their services', async () => {
  expect((await ocps.hz.listClusters()).map(getClusterKey)).toContain('orders:1003');
  expect(await ocps.sh.listClusters()).toEqual([]);
  const orders = await ocps.hz.fetchCluster(await fetchClusterId(ocps.hz, 'orders:1002'));
  expect(orders).toMatchObject({
    type: 'PRIMARY',
    status: 'RUNNING',
    addresses: expect.arrayContaining(['10.20.2.11']),
    standbys: [{ name: 'orders', obClusterId: 1003 }],
    zones: ['zone1', 'zone2', 'zone3'],
    proxyClusters: ['obproxy_orders'],
    hosts: [{ name: 'orders-a1', address: '10.20.2.11', zone: 'zone1' }, {}, {}],
  });
  const archive = await ocps.hz.fetchCluster(await fetchClusterId(ocps.hz, 'archive_2024:1004'));
  expect(archive?.hosts[2]?.services).toContainEqual({ type: 'OB_PROXY', name: 'obproxy_history' });
  expect(await ocps.hz.fetchCluster(999)).toBeUndefined();
  expect(await ocps.hz.fetchTask(999)).toBeUndefined();
});

it('fetches the OBProxy clusters, arbitration services and hosts of an OCP', async () => {
  const { proxies, arbitration, hosts } = await ocps.hz.fetchResources();
  expect(proxies).toContainEqual({ name: 'obproxy_orders', serves: ['orders:1002'] });
  expect(arbitration).toEqual([]);
  const host = hosts.find(({ name }) => name === 'archive-2024-a1');
  expect(host?.services).toContainEqual({ type: 'OMS', name: 'oms_nightly' });
});

it("exports a cluster's credentials encrypted with the given key", async () => {
  const id = await fetchClusterId(ocps.hz, 'payments:1001');
  const cluster = { ocp: 'hz', id, name: 'payments', obClusterId: 1001 };
  const file = await ocps.hz.exportCredentials(cluster, KEY);
  const decrypter = new Decrypter();
  decrypter.addPassphrase(KEY);
  expect(await decrypter.decrypt(file.bytes, 'text')).toContain('example-sys');
});

it('migrates a cluster from one OCP to the other', async () => {
  const { hz, sh } = ocps;
  const params = buildTakeoverParams('10.20.1.11');
  const check = { valid: true, objections: [], unknownHosts: [] };
  expect(await sh.precheckTakeover(params)).toMatchObject({ ...check, cluster: { name: 'payments' } });
  expect((await captureRejection(sh.takeOver(params))).failure.code).toBe('OBE11051');

  const id = await fetchClusterId(hz, 'payments:1001');
  const [host] = (await hz.fetchCluster(id))?.hosts ?? [];
  const deleteHostIds = [host?.id ?? 0];
  const task = await hz.moveOut(id, { deleteHostIds, skipHostIds: [] });
  expect(task).toMatchObject({ clusterId: id, status: 'RUNNING', prohibitRollback: false });
  const moveOutTask = await waitForTask(hz, task.id);
  expect(moveOutTask).toMatchObject({ status: 'SUCCESSFUL', isRollback: false });
  expect(moveOutTask.subtasks[0]?.name).toBe('Prepare move out cluster');
  expect((await hz.fetchSubtaskFailure(task.id, moveOutTask.subtasks[0]?.id ?? 0))?.detail).toMatch(
    /MOVINGOUT/,
  );
  expect(await hz.fetchCluster(id)).toBeUndefined();
  expect((await hz.listTasks(id)).map((listed) => listed.id)).toEqual([task.id]);

  const takeoverTask = await sh.takeOver(params);
  expect(takeoverTask.name).toBe('Take over primary OB cluster');
  expect((await waitForTask(sh, takeoverTask.id)).status).toBe('SUCCESSFUL');
  const migrated = await sh.fetchCluster(takeoverTask.clusterId ?? 0);
  expect(migrated).toMatchObject({ name: 'payments', status: 'RUNNING', hosts: { length: 3 } });
  expect((await sh.listTasks(takeoverTask.clusterId ?? 0)).map((listed) => listed.id)).toEqual([
    takeoverTask.id,
  ]);
  expect((await captureRejection(sh.takeOver(params))).failure.code).toBe('OBE13034');
});

it('deletes only the given hosts, and only after their cluster has moved out', async () => {
  const { hz } = ocps;
  const id = await fetchClusterId(hz, 'analytics:1009');
  const hosts = (await hz.fetchCluster(id))?.hosts ?? [];
  const hostIds = hosts.map((host) => host.id);
  expect((await captureRejection(hz.deleteHosts(hostIds))).failure.code).toBe('COM10001');
  await moveOutAndWait('analytics:1009');
  const before = await hz.listHosts();
  expect(before.map((host) => host.id)).toEqual(expect.arrayContaining(hostIds));
  await hz.deleteHosts(hostIds);
  expect(await hz.listHosts()).toEqual(before.filter((host) => !hostIds.includes(host.id)));
});

it('requires standbys to move out first and primaries to be taken over first', async () => {
  const { hz, sh } = ocps;
  const primary = await fetchClusterId(hz, 'orders:1002');
  expect((await captureRejection(hz.moveOut(primary, KEEP_ALL))).failure.code).toBe('OBE11015');
  await moveOutAndWait('orders:1003');
  await waitForTask(hz, (await hz.moveOut(primary, { ...KEEP_ALL, keepClusterInfo: true })).id);
  expect((await hz.fetchCluster(primary))?.status).toBe('MOVED_OUT');

  const newHosts = { credentialId: 7, typeId: 1, sshPort: 22 };
  const takeovers = [
    { ...buildTakeoverParams('10.20.2.11'), newHosts },
    { ...buildTakeoverParams('10.20.3.11'), newHosts },
  ] as const;
  expect(await sh.precheckTakeover(takeovers[1])).toMatchObject({ valid: false });
  expect((await captureRejection(sh.takeOver(takeovers[1]))).failure.code).toBe('OBE11032');
  for (const params of takeovers) await waitForTask(sh, (await sh.takeOver(params)).id);
  const migrated = await sh.fetchCluster(await fetchClusterId(sh, 'orders:1002'));
  expect(migrated?.standbys).toEqual([{ name: 'orders', obClusterId: 1003 }]);
});

/** Runs a move-out that fails because one of the cluster's hosts goes offline. */
async function runFailingMoveOut(): Promise<Task> {
  const task = await moveOutAndWait('logistics:1005');
  expect(task).toMatchObject({ state: 'failed', isRollback: false, prohibitRollback: false });
  return task;
}

it('retries a failed move-out, which succeeds only once the host is back online', async () => {
  const { hz, simulators } = ocps;
  const { id, clusterId = 0, subtasks } = await runFailingMoveOut();
  const subtaskId = subtasks.find(({ status }) => status === 'FAILED')?.id ?? 0;
  await hz.retryTask(id);
  expect((await waitForTask(hz, id)).state).toBe('failed');
  expect((await hz.fetchSubtaskFailure(id, subtaskId))?.detail).toMatch(/logistics-c1 is not responding/);
  expect((await hz.fetchCluster(clusterId))?.status).toBe('MOVINGOUT');
  await simulators.hz.bringHostsOnline();
  await hz.retryTask(id);
  expect((await waitForTask(hz, id)).state).toBe('succeeded');
  expect(await hz.fetchCluster(clusterId)).toBeUndefined();
});

it('rolls back a failed move-out', async () => {
  const { hz } = ocps;
  const { id, clusterId = 0 } = await runFailingMoveOut();
  await hz.rollBackTask(id);
  expect(await waitForTask(hz, id)).toMatchObject({ state: 'rolled-back', isRollback: true });
  expect((await hz.fetchCluster(clusterId))?.status).toBe('RUNNING');
  expect((await captureRejection(hz.retryTask(id))).failure.code).toBe('TSK10007');
});

it('completes a failed move-out by skipping the failed subtask', async () => {
  const { hz } = ocps;
  const { id, subtasks } = await runFailingMoveOut();
  await hz.skipSubtask(id, subtasks.find(({ status }) => status === 'FAILED')?.id ?? 0);
  expect(await waitForTask(hz, id)).toMatchObject({ state: 'succeeded', isRollback: false });
});

it.each([
  ['shares the storage of a tenant', 'billing:1010', 'ledger', '/obbackup/invoices', 'set'],
  ['shares the storage of another cluster', 'payments:1001', 'the cluster', '/obbackup/invoices', 'set'],
  ['never uses a storage of the same name at another path', 'billing:1010', 'ledger', '/other', 'rejected'],
])('%s for a new backup strategy', async (_name, key, scope, path, outcome) => {
  const { hz, simulators } = ocps;
  await simulators.hz.updateState((state) => ({
    ...state,
    backups: state.backups.filter(({ tenantName }) => tenantName === 'invoices'),
  }));
  const { strategies } = await hz.fetchBackups(await fetchClusterId(hz, 'billing:1010'));
  const strategy = JSON.parse(JSON.stringify(strategies[0]).replaceAll('/obbackup/invoices', path));
  const clusterId = await fetchClusterId(hz, key);
  expect(await hz.createBackupStrategy(clusterId, { ...strategy, scope })).toHaveProperty(outcome);
});

it('copies backup strategies to the target by tenant name', async () => {
  const { hz, sh } = ocps;
  const sourceBackups = await hz.fetchBackups(await fetchClusterId(hz, 'billing:1010'));
  await moveOutAndWait('billing:1010');
  const { id, clusterId = 0 } = await sh.takeOver(buildTakeoverParams('10.20.11.11'));
  await waitForTask(sh, id);
  const schedule = 'full on Tuesday, incremental on Saturday, 02:15 +00:00, logs, kept 7 days';
  const [clusterStrategy, invoices, ledger] = sourceBackups.strategies;
  if (!clusterStrategy || !invoices || !ledger) throw new Error('The example inventory lacks a strategy.');
  expect(sourceBackups).toMatchObject({
    unreadable: [],
    strategies: [
      { isKeyMissing: false, summary: `${schedule}, NFS /obbackup/billing` },
      { scope: 'invoices', isKeyMissing: false, summary: `${schedule}, NFS /obbackup/invoices` },
      { scope: 'ledger', isKeyMissing: true, summary: `${schedule}, S3 ledger-backup` },
    ],
  });
  for (const strategy of [clusterStrategy, invoices, invoices])
    expect(await sh.createBackupStrategy(clusterId, strategy)).toEqual({ set: {} });
  expect(await sh.createBackupStrategy(clusterId, ledger)).toEqual({
    obstacle: 'storage-key-missing',
  });
  const unknownTenantStrategy = { ...invoices, scope: 'nobody' };
  expect(await sh.createBackupStrategy(clusterId, unknownTenantStrategy)).toEqual({ obstacle: 'not-ready' });
  const firstBackups = [{ scope: 'invoices', activity: { succeededAt: undefined, isRunning: false } }];
  expect(await sh.fetchBackups(clusterId, true)).toMatchObject({
    // The source's storage ID means nothing in the target.
    strategies: [clusterStrategy, invoices].map((strategy, index) => ({ ...strategy, storageId: index + 1 })),
    unreadable: [],
    firstBackups,
  });
});

/** Moves `logistics` out of `hz`, then runs a takeover that fails the clock check of its new hosts. */
async function runFailingTakeover() {
  const { sh, simulators } = ocps;
  await simulators.hz.setHostStatus(4402, 'ONLINE');
  await moveOutAndWait('logistics:1005');
  await simulators.sh.setBehavior({ checksClocks: true });
  const params = {
    ...buildTakeoverParams('10.20.5.11'),
    newHosts: { credentialId: 7, typeId: 1, sshPort: 22 },
  };
  const task = await waitForTask(sh, (await sh.takeOver(params)).id);
  expect(task).toMatchObject({ state: 'failed', prohibitRollback: true });
  return { task, order: params };
}

it('retries a takeover that failed the clock check, which succeeds once the check is disabled', async () => {
  const { sh, simulators } = ocps;
  const { task } = await runFailingTakeover();
  const [check] = task.subtasks;
  expect(check).toMatchObject({ name: 'Pre check for create host', status: 'FAILED' });
  expect((await sh.fetchSubtaskFailure(task.id, check?.id ?? 0))?.detail).toMatch(
    /Execute clock diff failed$/,
  );
  expect((await captureRejection(sh.rollBackTask(task.id))).failure.code).toBe('TSK10009');
  await simulators.sh.setBehavior({ checksClocks: false });
  await sh.retryTask(task.id);
  expect((await waitForTask(sh, task.id)).state).toBe('succeeded');
});

it('aborts a takeover, which leaves a stale record but lets another OCP take over the cluster', async () => {
  const { hz, sh, simulators } = ocps;
  const { task, order } = await runFailingTakeover();
  expect((await captureRejection(hz.takeOver(order))).failure.code).toBe('OBE11051');
  await sh.abortTask(task.id);
  expect(await sh.listClusters()).toMatchObject([{ name: 'logistics', status: 'TAKINGOVER' }]);
  expect((await captureRejection(sh.precheckTakeover(order))).failure.kind).toBe('record-exists');
  expect((await waitForTask(hz, (await hz.takeOver(order)).id)).state).toBe('succeeded');
  await simulators.sh.deleteClusterRecord(task.clusterId ?? 0);
  expect(await sh.listClusters()).toEqual([]);
});

function buildTakeoverParams(address: string): TakeoverParams {
  return { address, port: 2881, rootSysPassword: 'example-sys', proxyroPassword: 'example-sys' };
}

async function fetchClusterId(ocp: OcpClient, key: string): Promise<number> {
  const match = (await ocp.listClusters()).find((cluster) => getClusterKey(cluster) === key);
  if (match === undefined) throw new Error(`There is no ${key}.`);
  return match.id;
}

/** Moves a cluster out of `hz` without deleting hosts, and returns the finished task. */
async function moveOutAndWait(key: string): Promise<Task> {
  return waitForTask(ocps.hz, (await ocps.hz.moveOut(await fetchClusterId(ocps.hz, key), KEEP_ALL)).id);
}

async function waitForTask(ocp: OcpClient, taskId: number): Promise<Task> {
  for (;;) {
    const task = await ocp.fetchTask(taskId);
    if (task === undefined) throw new Error(`There is no task ${taskId}.`);
    if (task.status !== 'RUNNING') return task;
    await new Promise((resolve) => setImmediate(resolve));
  }
}

async function captureRejection(call: Promise<unknown>): Promise<OcpError> {
  const error = await call.catch((error: unknown) => error);
  if (!(error instanceof OcpError)) throw new Error('The call was not rejected.', { cause: error });
  expect(error.outcome).toBe('rejected');
  expect(error.message).toMatch(/^[A-Z].*\."?$/s);
  return error;
}
