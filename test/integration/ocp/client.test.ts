/** Runs the client over HTTP against the OCP simulator, which must refuse what a real OCP refuses. */

import assert from 'node:assert';
import { Decrypter } from 'age-encryption';
import { afterAll, expect, it } from 'vitest';
import type { Task } from '../../../src/domain/cluster/task.ts';
import type { OcpClient } from '../../../src/ports/ocp-client.ts';
import { openOcpsOverHttp } from '../../support/ocp/ocp-harness.ts';

// Each test uses its own clusters.
const { hz, sh, simulators, stop } = await openOcpsOverHttp();
afterAll(stop);

const KEEP_ALL = { deleteHostIds: [], skipHostIds: [], keepClusterInfo: true };

const takeOver = (ocp: OcpClient, address: string, credentialId = 7) =>
  ocp.takeOver({
    address,
    port: 2881,
    rootSysPassword: 'example-sys',
    proxyroPassword: 'example-sys',
    newHosts: { credentialId, typeId: 1, sshPort: 22 },
  });
const expectRejection = (call: Promise<unknown>, code: string) =>
  expect(call).rejects.toMatchObject({ outcome: 'rejected', failure: { code } });
const waitForTask = (ocp: OcpClient, { id }: Task, state = 'succeeded') =>
  expect.poll(() => ocp.fetchTask(id)).toMatchObject({ state });

async function fetchCluster(ocp: OcpClient, obClusterId: number) {
  const summary = (await ocp.listClusters()).find((cluster) => cluster.obClusterId === obClusterId);
  const cluster = summary && (await ocp.fetchCluster(summary.id));
  assert(cluster);
  return cluster;
}

it("exports a cluster's credentials encrypted with the given key", async () => {
  const file = await hz.exportCredentials(await fetchCluster(hz, 1001), 'Correct-Horse-7');
  const decrypter = new Decrypter();
  decrypter.addPassphrase('Correct-Horse-7');
  expect(await decrypter.decrypt(file.bytes, 'text')).toContain('example-sys');
});

it('migrates a primary and its standby, and deletes hosts, only in the order that OCP requires', async () => {
  const primary = await fetchCluster(hz, 1002);
  const standby = await fetchCluster(hz, 1003);
  const hostIds = standby.hosts.map(({ id }) => id);
  await expectRejection(takeOver(sh, '10.20.2.11'), 'OBE11051');
  await expectRejection(hz.moveOut(primary.id, KEEP_ALL), 'OBE11015');
  await expectRejection(hz.deleteHosts(hostIds), 'COM10001');
  for (const { id } of [standby, primary]) await waitForTask(hz, await hz.moveOut(id, KEEP_ALL));
  expect(await hz.fetchCluster(primary.id)).toMatchObject({ status: 'MOVED_OUT' });

  const otherHosts = (await hz.listHosts()).filter(({ id }) => !hostIds.includes(id));
  await hz.deleteHosts(hostIds);
  expect(await hz.listHosts()).toEqual(otherHosts);

  await expectRejection(takeOver(sh, '10.20.3.11'), 'OBE11032');
  await expectRejection(takeOver(sh, '10.20.2.11', 17), 'CRD08003');
  for (const address of ['10.20.2.11', '10.20.3.11']) await waitForTask(sh, await takeOver(sh, address));
  expect(await fetchCluster(sh, 1002)).toMatchObject({
    status: 'RUNNING',
    standbys: [{ obClusterId: 1003 }],
  });
});

it('rolls back and retries a move-out, and aborts a takeover, which leaves a stale record', async () => {
  const { id } = await fetchCluster(hz, 1005);
  const moveOut = await hz.moveOut(id, KEEP_ALL);
  await waitForTask(hz, moveOut, 'failed');
  await hz.retryTask(moveOut.id);
  await waitForTask(hz, moveOut, 'failed');
  await hz.rollBackTask(moveOut.id);
  await waitForTask(hz, moveOut, 'rolled-back');
  await expectRejection(hz.retryTask(moveOut.id), 'TSK10007');
  await simulators.hz.bringHostsOnline();
  await waitForTask(hz, await hz.moveOut(id, { ...KEEP_ALL, keepClusterInfo: false }));

  await simulators.sh.setBehavior({ checksClocks: true });
  const takeover = await takeOver(sh, '10.20.5.11');
  await waitForTask(sh, takeover, 'failed');
  await simulators.sh.setBehavior({ checksClocks: false });
  await expectRejection(sh.rollBackTask(takeover.id), 'TSK10009');
  await sh.abortTask(takeover.id);
  await expectRejection(takeOver(sh, '10.20.5.11'), 'OBE13034');
  await waitForTask(hz, await takeOver(hz, '10.20.5.11'));
});

it("gives a cluster's new strategy the storage that another cluster's tenant has registered", async () => {
  const [, invoices] = (await hz.fetchBackups((await fetchCluster(hz, 1010)).id)).strategies;
  assert(invoices);
  const { id } = await fetchCluster(hz, 1009);
  const strategy = { ...invoices, scope: 'the cluster' };
  expect(await hz.createBackupStrategy(id, strategy)).toMatchObject({ kind: 'accepted' });
  expect(await hz.fetchBackups(id)).toMatchObject({ strategies: [strategy] });
});
