/**
 * What "Select all" proposes for OCP hz, through the engine's port. An open request has locked `payments`, and a
 * request may contain at most 50 clusters. The name `ocp_meta`, of a cluster or of one of its tenants, makes it a
 * suspect.
 */
import { describe, expect, it, vi } from 'vitest';
import type { Cluster } from '../../../../src/domain/cluster/cluster.ts';
import { createEngine } from '../../../../src/engine/engine.ts';
import { createIdleEngine, OCP_TIMEOUT_ERROR } from '../../../support/app/idle-engine.ts';
import { ORDERS_CLUSTER, PAYMENTS_CLUSTER } from '../../../support/domain/clusters.ts';

const buildNamedCluster = (id: number, name: string): Cluster => ({ ...ORDERS_CLUSTER, id, name });

/** Builds `shop1`, `shop2` and so on, which are preselected in that order. */
const buildShops = (count: number) =>
  Array.from({ length: count }, (_, index) => buildNamedCluster(100 + index, `shop${index + 1}`));

/** Returns the port of an engine whose OCP hz lists these clusters. Each has only the tenant `sys`. */
async function createEngineListing(clusters: readonly Cluster[]) {
  const { engine, hz } = await createIdleEngine();
  hz.listClusters = async () => [...clusters];
  hz.fetchResources = async () => ({ hosts: [], proxies: [], arbitration: [] });
  const listTenantNames = vi.spyOn(hz, 'listTenantNames').mockResolvedValue(['sys']);
  return { port: createEngine(engine), listTenantNames };
}

describe('the preselection', () => {
  it('omits a cluster that another request has locked, without reading its tenants', async () => {
    const { port, listTenantNames } = await createEngineListing([PAYMENTS_CLUSTER]);

    const { omitted } = await port.fetchPreselection('hz');

    expect(omitted).toEqual([{ migration: [PAYMENTS_CLUSTER], reason: 'locked' }]);
    expect(listTenantNames).not.toHaveBeenCalled();
  });

  it('omits a cluster that is named like a metadata cluster, without reading its tenants', async () => {
    const metadata = buildNamedCluster(1, 'ocp_meta');
    const { port, listTenantNames } = await createEngineListing([metadata]);

    const { omitted } = await port.fetchPreselection('hz');

    expect(omitted).toEqual([{ migration: [metadata], reason: 'suspected-metadata' }]);
    expect(listTenantNames).not.toHaveBeenCalled();
  });

  it("omits a primary with its standby if the standby's tenants, which could reveal a metadata cluster, are unreadable", async () => {
    const standby: Cluster = { ...buildNamedCluster(1, 'replica'), type: 'STANDBY' };
    const primary: Cluster = { ...buildNamedCluster(2, 'orders'), standbys: [standby] };
    const { port, listTenantNames } = await createEngineListing([standby, primary]);
    listTenantNames.mockImplementation(async (id) => {
      if (id === standby.id) throw OCP_TIMEOUT_ERROR;
      return ['sys'];
    });

    const { omitted } = await port.fetchPreselection('hz');

    expect(omitted).toEqual([{ migration: [standby, primary], reason: 'tenants-unread' }]);
  });

  it('omits the 51st cluster, without reading its tenants', async () => {
    const { port, listTenantNames } = await createEngineListing(buildShops(51));

    const { omitted } = await port.fetchPreselection('hz');

    expect(omitted).toMatchObject([{ migration: [{ name: 'shop51' }], reason: 'over-limit' }]);
    expect(listTenantNames).toHaveBeenCalledTimes(50);
  });

  it('omits a cluster that has a metadata tenant, and gives its place to the 51st cluster', async () => {
    const suspect = buildNamedCluster(1, 'admin');
    const { port, listTenantNames } = await createEngineListing([suspect, ...buildShops(50)]);
    listTenantNames.mockImplementation(async (id) => (id === suspect.id ? ['ocp_meta'] : ['sys']));

    const { batch, omitted } = await port.fetchPreselection('hz');

    expect(omitted).toEqual([{ migration: [suspect], reason: 'suspected-metadata' }]);
    expect(batch.flat()).toEqual(buildShops(50));
    // `admin` comes before the shops, so it was among the first 50 until its tenants were read.
    expect(listTenantNames).toHaveBeenCalledTimes(1 + 50);
  });
});

describe('the number of eligible clusters', () => {
  it('includes standbys and may exceed the limit of a request, but excludes locked and metadata clusters', async () => {
    const standby: Cluster = { ...buildNamedCluster(2, 'replica'), type: 'STANDBY' };
    const primary: Cluster = { ...buildNamedCluster(3, 'orders'), standbys: [standby] };
    const eligible = [standby, primary, ...buildShops(51)];
    const { port } = await createEngineListing([
      PAYMENTS_CLUSTER,
      buildNamedCluster(4, 'ocp_meta'),
      ...eligible,
    ]);

    const counts = await port.countEligibleClusters(await port.fetchListings());

    // OCP sh does not respond.
    expect(Object.fromEntries(counts)).toEqual({ hz: eligible.length, sh: 0 });
  });
});
