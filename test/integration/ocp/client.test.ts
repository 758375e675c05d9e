/**
 * Runs the client over HTTP against the OCP simulator, which must refuse what a real OCP refuses. OCP hz manages the
 * example clusters, and OCP sh has none. The tests share both OCPs, so each one uses its own clusters.
 */

import assert from 'node:assert';
import { Decrypter } from 'age-encryption';
import { afterAll, describe, expect, it } from 'vitest';
import type { Task } from '../../../src/domain/cluster/task.ts';
import type { OcpClient } from '../../../src/ports/ocp-client.ts';
import { EXAMPLE_PASSWORD } from '../../support/ocp/example-secrets.ts';
import { openOcpsOverHttp } from '../../support/ocp/ocp-harness.ts';

const { hz, sh, simulators, stop } = await openOcpsOverHttp();
afterAll(stop);

/** Some example clusters, with OceanBase's own ID and the address of the first server. */
const CLUSTERS = {
  payments: { obClusterId: 1001 },
  ordersPrimary: { obClusterId: 1002, address: '10.20.2.11' },
  ordersStandby: { obClusterId: 1003, address: '10.20.3.11' },
  /** One of its hosts goes down when a task first works on it. */
  logistics: { obClusterId: 1005, address: '10.20.5.11' },
  /** It has no backup strategy. */
  analytics: { obClusterId: 1009 },
  /** It has its own strategy, followed by those of its tenants `invoices` and `ledger`. */
  billing: { obClusterId: 1010 },
};

const ERROR_CODES = {
  illegalArgument: 'COM10001',
  sshLoginFailed: 'CRD08003',
  hasStandby: 'OBE11015',
  primaryFirst: 'OBE11032',
  managedByOtherOcp: 'OBE11051',
  recordExists: 'OBE13034',
  wrongTaskState: 'TSK10007',
  rollbackProhibited: 'TSK10009',
};

const SSH_CREDENTIAL_IDS = { working: 7, wrong: 17 };
/** A move-out that deletes no host, and leaves a Moved Out record. */
const KEEP_ALL = { deleteHostIds: [], skipHostIds: [], keepClusterInfo: true };

function takeOver(ocp: OcpClient, cluster: { address: string }, credentialId = SSH_CREDENTIAL_IDS.working) {
  return ocp.takeOver({
    address: cluster.address,
    port: 2881,
    rootSysPassword: EXAMPLE_PASSWORD,
    proxyroPassword: EXAMPLE_PASSWORD,
    newHosts: { credentialId, typeId: 1, sshPort: 22 },
  });
}

async function expectRejection(call: Promise<unknown>, code: string): Promise<void> {
  await expect(call).rejects.toMatchObject({ outcome: 'rejected', failure: { code } });
}

async function waitForTask(ocp: OcpClient, { id }: Task, state: Task['state']): Promise<void> {
  await expect.poll(() => ocp.fetchTask(id)).toMatchObject({ state });
}

async function fetchCluster(ocp: OcpClient, { obClusterId }: { obClusterId: number }) {
  const summary = (await ocp.listClusters()).find((cluster) => cluster.obClusterId === obClusterId);
  const cluster = summary && (await ocp.fetchCluster(summary.id));
  assert(cluster);
  return cluster;
}

describe('the client and the OCP simulator', () => {
  it("export a cluster's credentials, encrypted with the given key", async () => {
    const file = await hz.exportCredentials(await fetchCluster(hz, CLUSTERS.payments), 'Correct-Horse-7');

    const decrypter = new Decrypter();
    decrypter.addPassphrase('Correct-Horse-7');
    expect(await decrypter.decrypt(file.bytes, 'text')).toContain(EXAMPLE_PASSWORD);
  });

  it('migrate a primary and its standby, and delete hosts, only in the order that OCP requires', async () => {
    const { ordersPrimary, ordersStandby } = CLUSTERS;
    const primary = await fetchCluster(hz, ordersPrimary);
    const standby = await fetchCluster(hz, ordersStandby);
    const standbyHostIds = standby.hosts.map(({ id }) => id);

    // Nothing can come before the standby's move-out.
    await expectRejection(takeOver(sh, ordersPrimary), ERROR_CODES.managedByOtherOcp);
    await expectRejection(hz.moveOut(primary.id, KEEP_ALL), ERROR_CODES.hasStandby);
    await expectRejection(hz.deleteHosts(standbyHostIds), ERROR_CODES.illegalArgument);

    await waitForTask(hz, await hz.moveOut(standby.id, KEEP_ALL), 'succeeded');
    await waitForTask(hz, await hz.moveOut(primary.id, KEEP_ALL), 'succeeded');
    expect(await hz.fetchCluster(primary.id)).toMatchObject({ status: 'MOVED_OUT' });

    // The standby's hosts are idle now, so they can be deleted.
    const otherHosts = (await hz.listHosts()).filter(({ id }) => !standbyHostIds.includes(id));
    await hz.deleteHosts(standbyHostIds);
    expect(await hz.listHosts()).toEqual(otherHosts);

    // The takeover begins with the primary, and needs a working SSH credential.
    await expectRejection(takeOver(sh, ordersStandby), ERROR_CODES.primaryFirst);
    await expectRejection(takeOver(sh, ordersPrimary, SSH_CREDENTIAL_IDS.wrong), ERROR_CODES.sshLoginFailed);

    await waitForTask(sh, await takeOver(sh, ordersPrimary), 'succeeded');
    await waitForTask(sh, await takeOver(sh, ordersStandby), 'succeeded');
    expect(await fetchCluster(sh, ordersPrimary)).toMatchObject({
      status: 'RUNNING',
      standbys: [{ obClusterId: ordersStandby.obClusterId }],
    });
  });

  it('retry and roll back a failed move-out, and abort a failed takeover, which leaves a stale record', async () => {
    const { logistics } = CLUSTERS;
    const { id } = await fetchCluster(hz, logistics);

    // A host goes down during the move-out, and is still down during the retry.
    const moveOut = await hz.moveOut(id, KEEP_ALL);
    await waitForTask(hz, moveOut, 'failed');
    await hz.retryTask(moveOut.id);
    await waitForTask(hz, moveOut, 'failed');

    // A task that was rolled back cannot be retried, but a new move-out works once the host is back.
    await hz.rollBackTask(moveOut.id);
    await waitForTask(hz, moveOut, 'rolled-back');
    await expectRejection(hz.retryTask(moveOut.id), ERROR_CODES.wrongTaskState);
    await simulators.hz.bringHostsOnline();
    await waitForTask(hz, await hz.moveOut(id, { ...KEEP_ALL, keepClusterInfo: false }), 'succeeded');

    // The takeover fails the clock check. It cannot be rolled back, only aborted.
    await simulators.sh.setBehavior({ checksClocks: true });
    const takeover = await takeOver(sh, logistics);
    await waitForTask(sh, takeover, 'failed');
    await simulators.sh.setBehavior({ checksClocks: false });
    await expectRejection(sh.rollBackTask(takeover.id), ERROR_CODES.rollbackProhibited);
    await sh.abortTask(takeover.id);

    // The stale record blocks another takeover in sh, but not in hz.
    await expectRejection(takeOver(sh, logistics), ERROR_CODES.recordExists);
    await waitForTask(hz, await takeOver(hz, logistics), 'succeeded');
  });

  it("give a cluster's new strategy the storage that another cluster's tenant has registered", async () => {
    const billing = await fetchCluster(hz, CLUSTERS.billing);
    const analytics = await fetchCluster(hz, CLUSTERS.analytics);
    const [, invoicesStrategy] = (await hz.fetchBackups(billing.id)).strategies;
    assert(invoicesStrategy);
    const strategy = { ...invoicesStrategy, scope: 'the cluster' };

    const outcome = await hz.createBackupStrategy(analytics.id, strategy);

    expect(outcome).toMatchObject({ kind: 'accepted' });
    // OCP would refuse to register that storage again, so the client must have sent its ID, which is part of
    // `strategy`.
    expect(await hz.fetchBackups(analytics.id)).toMatchObject({ strategies: [strategy] });
  });
});
