/** Which clusters "Select all" proposes, and in which order. */
import { describe, expect, it } from 'vitest';
import type { ClusterSummary } from '../../../../src/domain/cluster/cluster.ts';
import type { OcpResources } from '../../../../src/domain/inventory/ocp-resources.ts';
import {
  groupWithStandbys,
  orderMigrations,
  partitionByEligibility,
  selectFirstBatch,
} from '../../../../src/domain/inventory/selection.ts';
import {
  buildHostRunning,
  buildListedCluster,
  buildOcpResources,
  buildProxyServing,
  pairClusters,
} from '../../../support/domain/inventory.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';
import { buildClusterSpec } from '../../../support/domain/requests.ts';

const accounts = buildListedCluster('accounts');
const billing = buildListedCluster('billing');
const replica = buildListedCluster('replica');

describe('grouping clusters into migrations', () => {
  it('adds the standby of a chosen primary, ahead of that primary', () => {
    const [standby, primary] = pairClusters({ standby: replica, primary: billing });

    expect(groupWithStandbys([primary], [primary, standby, accounts])).toEqual([[standby, primary]]);
  });

  it('does not add the primary of a chosen standby', () => {
    const [standby, primary] = pairClusters({ standby: replica, primary: billing });

    expect(groupWithStandbys([standby], [standby, primary])).toEqual([[standby]]);
  });

  it("keeps another primary's standby in a migration of its own", () => {
    const [standby, primary] = pairClusters({ standby: replica, primary: billing });
    const [otherStandby, otherPrimary] = pairClusters({
      standby: buildListedCluster('mirror'),
      primary: accounts,
    });
    const listed = [standby, primary, otherStandby, otherPrimary];

    expect(groupWithStandbys([primary, otherStandby], listed)).toEqual([[standby, primary], [otherStandby]]);
  });

  it('separates two primaries that list each other as standbys, as they may after a failover', () => {
    const oldPrimary = { ...accounts, standbys: [billing] };
    const newPrimary = { ...billing, standbys: [accounts] };
    const listed = [oldPrimary, newPrimary];

    expect(groupWithStandbys(listed, listed)).toEqual([[oldPrimary], [newPrimary]]);
  });
});

describe('the migrations that are eligible', () => {
  it('include a stopped standby with its primary, because OCP can move a stopped cluster out', () => {
    const pair = pairClusters({ standby: { ...replica, status: 'STOPPED' }, primary: billing });

    expect(partitionByEligibility([accounts, ...pair], [])).toEqual({
      eligible: [[accounts], pair],
      ineligible: [],
    });
  });

  it('ignore the record of a cluster that has moved out, without giving a reason', () => {
    const listed = [accounts, { ...billing, status: 'MOVED_OUT' }];

    expect(partitionByEligibility(listed, [])).toEqual({ eligible: [[accounts]], ineligible: [] });
  });

  it('tell clusters of one name apart by their IDs when they pair standbys with primaries', () => {
    const accountsPair = pairClusters({ standby: { ...accounts, obClusterId: 2 }, primary: accounts });
    const billingPair = pairClusters({ standby: { ...accounts, obClusterId: 3 }, primary: billing });

    expect(partitionByEligibility([...accountsPair, ...billingPair], [])).toEqual({
      eligible: [accountsPair, billingPair],
      ineligible: [],
    });
  });

  describe('while OCP is operating on a cluster', () => {
    it('leave out that cluster', () => {
      const busy = { ...billing, status: 'OPERATING' };

      expect(partitionByEligibility([accounts, busy], [])).toEqual({
        eligible: [[accounts]],
        ineligible: [{ migration: [busy], reason: 'status' }],
      });
    });

    it('leave out a busy standby together with its primary', () => {
      const pair = pairClusters({ standby: { ...replica, status: 'OPERATING' }, primary: billing });

      expect(partitionByEligibility(pair, [])).toEqual({
        eligible: [],
        ineligible: [{ migration: pair, reason: 'status' }],
      });
    });

    it('leave out a busy primary together with all of its standbys', () => {
      const standbys = [
        buildListedCluster('replica', { type: 'STANDBY' }),
        buildListedCluster('mirror', { type: 'STANDBY' }),
      ];
      const migration = [...standbys, { ...billing, status: 'OPERATING', standbys }];

      expect(partitionByEligibility(migration, [])).toEqual({
        eligible: [],
        ineligible: [{ migration, reason: 'status' }],
      });
    });
  });

  describe('while one of two open requests includes accounts:1', () => {
    const requests = [
      buildRequest({ migrations: [[buildClusterSpec({ name: 'payments', obClusterId: 1001 })]] }).request,
      buildRequest({ migrations: [[buildClusterSpec({ name: 'accounts', obClusterId: 1 })]] }).request,
    ];

    it('leave out that cluster as locked', () => {
      expect(partitionByEligibility([accounts, billing], requests)).toEqual({
        eligible: [[billing]],
        ineligible: [{ migration: [accounts], reason: 'locked' }],
      });
    });

    it('leave out the primary whose standby it is', () => {
      const pair = pairClusters({ standby: accounts, primary: billing });

      expect(partitionByEligibility(pair, requests)).toEqual({
        eligible: [],
        ineligible: [{ migration: pair, reason: 'locked' }],
      });
    });

    it('include a cluster with the same name and another ID', () => {
      const namesake = { ...accounts, obClusterId: 2 };

      expect(partitionByEligibility([namesake], requests)).toEqual({
        eligible: [[namesake]],
        ineligible: [],
      });
    });
  });

  // OceanBase's installer examples use the names ocp_meta and ocp_monitor for an OCP's own data.
  describe("when a cluster may hold the OCP's own data", () => {
    const metadataCluster = buildListedCluster('ocp_meta');

    it('leave out a pair whose standby is named ocp_meta', () => {
      const pair = pairClusters({ standby: metadataCluster, primary: billing });

      expect(partitionByEligibility(pair, [])).toEqual({
        eligible: [],
        ineligible: [{ migration: pair, reason: 'suspected-metadata' }],
      });
    });

    it('leave out a pair whose primary is named ocp_meta', () => {
      const pair = pairClusters({ standby: replica, primary: metadataCluster });

      expect(partitionByEligibility(pair, [])).toEqual({
        eligible: [],
        ineligible: [{ migration: pair, reason: 'suspected-metadata' }],
      });
    });

    it('leave out a cluster with the tenant ocp_monitor, but not one whose tenant only has that prefix', () => {
      const suspected = { ...accounts, listedTenants: ['ocp_monitor'] };
      const ordinary = { ...billing, listedTenants: ['ocp_billing'] };

      expect(partitionByEligibility([suspected, ordinary], [])).toEqual({
        eligible: [[ordinary]],
        ineligible: [{ migration: [suspected], reason: 'suspected-metadata' }],
      });
    });
  });
});

// The smallest come first, and then the names decide: accounts, billing, shop9, shop10. But the first cluster behind
// an OBProxy leads, and each is followed by those that share its host or its OBProxy.
describe('the order of migrations', () => {
  const shop9 = buildListedCluster('shop9');
  const shop10 = buildListedCluster('shop10');
  const billingPair = pairClusters({ standby: replica, primary: billing });

  /** Orders four migrations, and returns the names of their primaries. `replica` is the standby of `billing`. */
  function orderPrimaries(resources: Partial<OcpResources>, chosenCanary?: string): (string | undefined)[] {
    const migrations = [[shop10], [shop9], billingPair, [accounts]];
    const ordered = orderMigrations(migrations, buildOcpResources(resources), chosenCanary);
    return ordered.map((migration) => migration.at(-1)?.name);
  }

  it("follows the primary's name among equally large ones, with 9 before 10", () => {
    const warehousePair = pairClusters({ standby: accounts, primary: buildListedCluster('warehouse') });

    const ordered = orderMigrations([warehousePair, [shop10], [shop9], billingPair], buildOcpResources());

    expect(ordered).toEqual([billingPair, [shop9], [shop10], warehousePair]);
  });

  it("puts those with the fewest hosts first, and counts a standby's hosts too", () => {
    // shop10 has no host, shop9 has one, billing and its standby have two, and accounts has three.
    const hosts = [shop9, replica, billing, accounts, accounts, accounts].map((cluster) =>
      buildHostRunning(cluster),
    );

    expect(orderPrimaries({ hosts })).toEqual(['shop10', 'shop9', 'billing', 'accounts']);
  });

  describe('with neighbors', () => {
    // Every migration has one host, so that the order would otherwise be accounts, billing, shop9, shop10.
    const hostsWithAccountsAndShop10 = [
      buildHostRunning(accounts, shop10),
      buildHostRunning(billing),
      buildHostRunning(shop9),
    ];

    it('moves a cluster up to the one with which it shares a host', () => {
      const order = orderPrimaries({ hosts: hostsWithAccountsAndShop10 });

      expect(order).toEqual(['accounts', 'shop10', 'billing', 'shop9']);
    });

    it('starts with the first cluster behind an OBProxy, and moves the other one behind it up', () => {
      const proxies = [buildProxyServing(billing, shop10)];

      expect(orderPrimaries({ proxies })).toEqual(['billing', 'shop10', 'accounts', 'shop9']);
    });

    it('keeps the clusters of one host adjacent among those of one OBProxy', () => {
      const proxies = [buildProxyServing(accounts, billing, shop9, shop10)];

      const order = orderPrimaries({ hosts: hostsWithAccountsAndShop10, proxies });

      expect(order).toEqual(['accounts', 'shop10', 'billing', 'shop9']);
    });

    it('follows a cluster with the neighbor on its host, and then with the neighbor behind its OBProxy', () => {
      const hosts = [buildHostRunning(accounts, shop9), buildHostRunning(billing), buildHostRunning(shop10)];
      const proxies = [buildProxyServing(shop9, shop10)];

      // shop9 leads as the first cluster that has an OBProxy.
      expect(orderPrimaries({ hosts, proxies })).toEqual(['shop9', 'accounts', 'shop10', 'billing']);
    });
  });

  // The first migration is the canary. With an OBProxy, it also tests the address that the source retains.
  describe('with a canary', () => {
    it('starts with the smallest cluster that has an OBProxy', () => {
      const hosts = [buildHostRunning(accounts)];
      const proxies = [buildProxyServing(accounts), buildProxyServing(shop10)];

      // Only accounts has a host, which makes it the largest.
      expect(orderPrimaries({ hosts, proxies })).toEqual(['shop10', 'billing', 'shop9', 'accounts']);
    });

    it("passes over a standby that has an OBProxy, because the source does not retain a standby's address", () => {
      const proxies = [buildProxyServing(replica), buildProxyServing(shop10)];

      expect(orderPrimaries({ proxies })).toEqual(['shop10', 'accounts', 'billing', 'shop9']);
    });

    it("starts with the requester's choice, even if another cluster has an OBProxy", () => {
      const proxies = [buildProxyServing(shop9)];

      expect(orderPrimaries({ proxies }, 'shop10:1')).toEqual(['shop10', 'accounts', 'billing', 'shop9']);
    });

    it('starts with the whole migration of a standby that the requester chose', () => {
      expect(orderPrimaries({}, 'replica:1')).toEqual(['billing', 'accounts', 'shop9', 'shop10']);
    });

    it("follows the requester's choice with its neighbor, although the others have fewer hosts", () => {
      const hosts = [buildHostRunning(billing, shop10)];

      expect(orderPrimaries({ hosts }, 'billing:1')).toEqual(['billing', 'shop10', 'accounts', 'shop9']);
    });
  });
});

describe('the first batch, which holds at most 50 clusters', () => {
  const pair = pairClusters({ standby: replica, primary: billing });
  const twentyFourPairs: ClusterSummary[][] = Array.from({ length: 24 }, () => pair);
  const shop = buildListedCluster('shop');
  const warehouse = buildListedCluster('warehouse');

  it('ends with the 50th cluster, counting standbys', () => {
    const batch = selectFirstBatch([...twentyFourPairs, [accounts], [shop], [warehouse]]);

    expect(batch).toEqual([...twentyFourPairs, [accounts], [shop]]);
  });

  it('ends at 49 clusters before a pair, which it neither splits nor skips', () => {
    const batch = selectFirstBatch([...twentyFourPairs, [accounts], pair, [warehouse]]);

    expect(batch).toEqual([...twentyFourPairs, [accounts]]);
  });
});
