/** Our client and an OCP behind HTTP: every call that Moveout makes, and what real OCPs were seen to do. */
import { Decrypter } from 'age-encryption';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import type { Task } from '../../../src/domain/cluster/task.ts';
import { type OcpClient, OcpError, type TakeoverParams } from '../../../src/ports/ocp-client.ts';
import { openOcpsOverHttp } from '../../support/ocp-harness.ts';

const KEY = 'Correct-Horse-7';
const KEEP_ALL = { deleteHostIds: [], skipHostIds: [] };

let ocps: Awaited<ReturnType<typeof openOcpsOverHttp>>;
beforeEach(async () => {
  ocps = await openOcpsOverHttp();
});
afterEach(() => ocps.stop());

it('lists clusters, and reads one with its hosts and what runs on them', async () => {
  expect((await ocps.hz.listClusters()).map(getClusterKey)).toContain('orders:1003');
  expect(await ocps.sh.listClusters()).toEqual([]);
  const orders = await ocps.hz.fetchCluster(await idOf(ocps.hz, 'orders:1002'));
  expect(orders).toMatchObject({
    type: 'PRIMARY',
    status: 'RUNNING',
    addresses: expect.arrayContaining(['10.20.2.11']),
    standbys: [{ name: 'orders', obClusterId: 1003 }],
    zones: ['zone1', 'zone2', 'zone3'],
    proxyClusters: ['obproxy_orders'],
    hosts: [{ name: 'orders-a1', address: '10.20.2.11', zone: 'zone1' }, {}, {}],
  });
  const archive = await ocps.hz.fetchCluster(await idOf(ocps.hz, 'archive_2024:1004'));
  expect(archive?.hosts[2]?.services).toContainEqual({ type: 'OB_PROXY', name: 'obproxy_history' });
  expect(await ocps.hz.fetchCluster(999)).toBeUndefined();
  expect(await ocps.hz.fetchTask(999)).toBeUndefined();
});

it('tells what is left in it beside its clusters', async () => {
  const { proxies, arbitration, hosts } = await ocps.hz.fetchResources();
  expect(proxies).toContainEqual({ name: 'obproxy_orders', serves: ['orders:1002'] });
  expect(arbitration).toEqual([]);
  const host = hosts.find(({ name }) => name === 'archive-2024-a1');
  expect(host?.services).toContainEqual({ type: 'OMS', name: 'oms_nightly' });
});

it('exports the credentials of a cluster, and only the key opens them', async () => {
  const id = await idOf(ocps.hz, 'payments:1001');
  const cluster = { ocp: 'hz', id, name: 'payments', obClusterId: 1001 };
  const file = await ocps.hz.exportCredentials(cluster, KEY);
  const decrypter = new Decrypter();
  decrypter.addPassphrase(KEY);
  expect(await decrypter.decrypt(file.bytes, 'text')).toContain('example-sys');
});

it('moves a cluster from one OCP into the other', async () => {
  const { hz, sh } = ocps;
  const order = takeOverOf('10.20.1.11');
  const check = { valid: true, objections: [], unknownHosts: [] };
  expect(await sh.precheckTakeover(order)).toMatchObject({ ...check, cluster: { name: 'payments' } });
  expect((await refused(sh.takeOver(order))).failure.code).toBe('OBE11051');

  const id = await idOf(hz, 'payments:1001');
  const [host] = (await hz.fetchCluster(id))?.hosts ?? [];
  const deleteHostIds = [host?.id ?? 0];
  const task = await hz.moveOut(id, { deleteHostIds, skipHostIds: [] });
  expect(task).toMatchObject({ clusterId: id, status: 'RUNNING', prohibitRollback: false });
  const out = await ended(hz, task.id);
  expect(out).toMatchObject({ status: 'SUCCESSFUL', isRollback: false });
  expect(out.subtasks[0]?.name).toBe('Prepare move out cluster');
  expect((await hz.fetchSubtaskFailure(task.id, out.subtasks[0]?.id ?? 0))?.message).toMatch(/MOVINGOUT/);
  expect(await hz.fetchCluster(id)).toBeUndefined();
  expect((await hz.listTasks(id)).map((one) => one.id)).toEqual([task.id]);

  const begun = await sh.takeOver(order);
  expect(begun.name).toBe('Take over primary OB cluster');
  expect((await ended(sh, begun.id)).status).toBe('SUCCESSFUL');
  const there = await sh.fetchCluster(begun.clusterId ?? 0);
  expect(there).toMatchObject({ name: 'payments', status: 'RUNNING', hosts: { length: 3 } });
  expect((await sh.listTasks(begun.clusterId ?? 0)).map((one) => one.id)).toEqual([begun.id]);
  expect((await refused(sh.takeOver(order))).failure.code).toBe('OBE13034');
});

it('deletes the hosts of a cluster that has left, and no others', async () => {
  const { hz } = ocps;
  const id = await idOf(hz, 'analytics:1009');
  const hosts = (await hz.fetchCluster(id))?.hosts ?? [];
  const hostIds = hosts.map((host) => host.id);
  expect((await refused(hz.deleteHosts(hostIds))).failure.code).toBe('COM10001');
  await movedOut('analytics:1009');
  const before = await hz.listHosts();
  expect(before.map((host) => host.id)).toEqual(expect.arrayContaining(hostIds));
  await hz.deleteHosts(hostIds);
  expect(await hz.listHosts()).toEqual(before.filter((host) => !hostIds.includes(host.id)));
});

it('moves standbys out first, and primaries in first', async () => {
  const { hz, sh } = ocps;
  const primary = await idOf(hz, 'orders:1002');
  expect((await refused(hz.moveOut(primary, KEEP_ALL))).failure.code).toBe('OBE11015');
  await movedOut('orders:1003');
  await ended(hz, (await hz.moveOut(primary, { ...KEEP_ALL, keepClusterInfo: true })).id);
  expect((await hz.fetchCluster(primary))?.status).toBe('MOVED_OUT');

  const newHosts = { credentialId: 7, typeId: 1, sshPort: 22 };
  const intoSh = [
    { ...takeOverOf('10.20.2.11'), newHosts },
    { ...takeOverOf('10.20.3.11'), newHosts },
  ] as const;
  expect(await sh.precheckTakeover(intoSh[1])).toMatchObject({ valid: false });
  expect((await refused(sh.takeOver(intoSh[1]))).failure.code).toBe('OBE11032');
  for (const order of intoSh) await ended(sh, (await sh.takeOver(order)).id);
  const back = await sh.fetchCluster(await idOf(sh, 'orders:1002'));
  expect(back?.standbys).toEqual([{ name: 'orders', obClusterId: 1003 }]);
});

/** A move-out that fails, since a host of the cluster goes down. */
async function failedMove(): Promise<Task> {
  const task = await movedOut('logistics:1005');
  expect(task).toMatchObject({ state: 'failed', isRollback: false, prohibitRollback: false });
  return task;
}

it('A move-out fails, also when it is retried too soon, and goes on when the host is back', async () => {
  const { hz, both } = ocps;
  const { id, clusterId = 0, subtasks } = await failedMove();
  const step = subtasks.find(({ status }) => status === 'FAILED')?.id ?? 0;
  await hz.retryTask(id);
  expect((await ended(hz, id)).state).toBe('failed');
  expect((await hz.fetchSubtaskFailure(id, step))?.message).toMatch(/logistics-c1 does not answer/);
  expect((await hz.fetchCluster(clusterId))?.status).toBe('MOVINGOUT');
  await both.hz.bringHostsOnline();
  await hz.retryTask(id);
  expect((await ended(hz, id)).state).toBe('succeeded');
  expect(await hz.fetchCluster(clusterId)).toBeUndefined();
});

it('It rolls back to where it was', async () => {
  const { hz } = ocps;
  const { id, clusterId = 0 } = await failedMove();
  await hz.rollBackTask(id);
  expect(await ended(hz, id)).toMatchObject({ state: 'rolled-back', isRollback: true });
  expect((await hz.fetchCluster(clusterId))?.status).toBe('RUNNING');
  expect((await refused(hz.retryTask(id))).failure.code).toBe('TSK10007');
});

it('It goes on when the failed step is skipped', async () => {
  const { hz } = ocps;
  const { id, subtasks } = await failedMove();
  await hz.skipSubtask(id, subtasks.find(({ status }) => status === 'FAILED')?.id ?? 0);
  expect(await ended(hz, id)).toMatchObject({ state: 'succeeded', isRollback: false });
});

it('carries backup strategies over by the names of the tenants', async () => {
  const { hz, sh } = ocps;
  const had = await hz.fetchBackups(await idOf(hz, 'billing:1010'));
  await movedOut('billing:1010');
  const { id, clusterId = 0 } = await sh.takeOver(takeOverOf('10.20.11.11'));
  await ended(sh, id);
  const plan = 'full on Tuesday, incremental on Saturday, 02:15 +00:00, logs, kept 7 days';
  const [own, invoices, ledger] = had.strategies;
  if (!own || !invoices || !ledger) throw new Error('The example has lost a strategy.');
  expect(had).toMatchObject({
    unread: [],
    strategies: [
      { isKeyMissing: false, summary: `${plan}, NFS /obbackup/billing` },
      { tenant: 'invoices', isKeyMissing: false, summary: `${plan}, NFS /obbackup/invoices` },
      { tenant: 'ledger', isKeyMissing: true, summary: `${plan}, S3 ledger-backup` },
    ],
  });
  for (const one of [own, invoices, invoices])
    expect(await sh.createBackupStrategy(clusterId, one)).toEqual({ set: {} });
  expect(await sh.createBackupStrategy(clusterId, ledger)).toEqual({ refused: expect.stringMatching(/key/) });
  const stranger = { ...invoices, tenant: 'nobody' };
  expect(await sh.createBackupStrategy(clusterId, stranger)).toHaveProperty('notReady');
  const waiting = [{ tenant: 'invoices', newest: { newest: undefined } }];
  expect(await sh.fetchBackups(clusterId, true)).toMatchObject({
    strategies: [own, invoices],
    unread: [],
    waiting,
  });
});

/** `logistics` has left `hz`, and `sh` does not know its hosts. */
async function takeOverThatFails() {
  const { sh, both } = ocps;
  await both.hz.setHostStatus(4402, 'ONLINE');
  await movedOut('logistics:1005');
  await both.sh.setBehavior({ checksClocks: true });
  const order = { ...takeOverOf('10.20.5.11'), newHosts: { credentialId: 7, typeId: 1, sshPort: 22 } };
  const task = await ended(sh, (await sh.takeOver(order)).id);
  expect(task).toMatchObject({ state: 'failed', prohibitRollback: true });
  return { task, order };
}

it('A take-over fails at the clocks of new hosts, and goes on with Retry once OCP does not compare them', async () => {
  const { sh, both } = ocps;
  const { task } = await takeOverThatFails();
  const [check] = task.subtasks;
  expect(check).toMatchObject({ name: 'Pre check for create host', status: 'FAILED' });
  expect((await sh.fetchSubtaskFailure(task.id, check?.id ?? 0))?.message).toMatch(
    /Execute clock diff failed$/,
  );
  expect((await refused(sh.rollBackTask(task.id))).failure.code).toBe('TSK10009');
  await both.sh.setBehavior({ checksClocks: false });
  await sh.retryTask(task.id);
  expect((await ended(sh, task.id)).state).toBe('succeeded');
});

it('A take-over that was given up leaves its record, and another OCP can have the cluster', async () => {
  const { hz, sh, both } = ocps;
  const { task, order } = await takeOverThatFails();
  expect((await refused(hz.takeOver(order))).failure.code).toBe('OBE11051');
  await sh.abortTask(task.id);
  expect(await sh.listClusters()).toMatchObject([{ name: 'logistics', status: 'TAKINGOVER' }]);
  expect((await refused(sh.precheckTakeover(order))).failure.kind).toBe('record-exists');
  expect((await ended(hz, (await hz.takeOver(order)).id)).state).toBe('succeeded');
  await both.sh.deleteClusterRecord(task.clusterId ?? 0);
  expect(await sh.listClusters()).toEqual([]);
});

function takeOverOf(address: string): TakeoverParams {
  return { address, port: 2881, rootSysPassword: 'example-sys' };
}

async function idOf(ocp: OcpClient, key: string): Promise<number> {
  const found = (await ocp.listClusters()).find((cluster) => getClusterKey(cluster) === key);
  if (found === undefined) throw new Error(`There is no ${key}.`);
  return found.id;
}

/** Moves it out of `hz`, with no host deleted; gives its task when that has ended. */
async function movedOut(key: string): Promise<Task> {
  return ended(ocps.hz, (await ocps.hz.moveOut(await idOf(ocps.hz, key), KEEP_ALL)).id);
}

async function ended(ocp: OcpClient, taskId: number): Promise<Task> {
  for (;;) {
    const task = await ocp.fetchTask(taskId);
    if (task === undefined) throw new Error(`There is no task ${taskId}.`);
    if (task.status !== 'RUNNING') return task;
    await new Promise((resolve) => setImmediate(resolve));
  }
}

async function refused(call: Promise<unknown>): Promise<OcpError> {
  const fault = await call.catch((error: unknown) => error);
  if (!(fault instanceof OcpError)) throw new Error('The call was not refused.', { cause: fault });
  expect(fault.unanswered).toBe(false);
  expect(fault.message).toMatch(/^[A-Z].*\.$/s);
  return fault;
}
