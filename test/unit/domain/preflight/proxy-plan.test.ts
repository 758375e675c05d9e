import { describe, expect, it } from 'vitest';
import type { ListedProxy, ProxySpec } from '../../../../src/domain/cluster/proxy.ts';
import {
  assumeProxiesGone,
  findMetadataBlocker,
  findProxyGroup,
  planProxies,
} from '../../../../src/domain/preflight/proxy-plan.ts';
import { buildClusterFacts, buildExampleHost, ORDERS_CLUSTER } from '../../../support/domain/clusters.ts';
import { listServersIn, PROXY } from '../../../support/domain/proxies.ts';
import { PAYMENTS } from '../../../support/domain/requests.ts';

const ORDERS = 'orders:1002';
const LISTED: ListedProxy = {
  name: 'odp',
  workMode: 'RS_LIST',
  servers: listServersIn('hz'),
  serves: [ORDERS, PAYMENTS],
};
const SHARED_HOST = buildExampleHost(1, [{ type: 'OB_PROXY', name: 'odp' }]);

describe('planProxies', () => {
  it('records a linked OBProxy with all of its clusters, and no unrelated one', () => {
    const facts = buildClusterFacts({}, { proxies: [LISTED, { name: 'other', serves: [PAYMENTS] }] });

    expect(planProxies([facts], 'sh')).toEqual([
      {
        name: 'odp',
        workMode: 'RS_LIST',
        servers: PROXY.servers,
        serves: [ORDERS, PAYMENTS],
        metadataClusters: [],
        requestedClusters: [ORDERS],
        sharedHostIds: [],
        order: 'clusters-first',
      },
    ]);
  });

  it('records an OBProxy that only runs on a host of the cluster', () => {
    const facts = buildClusterFacts(
      { hosts: [SHARED_HOST] },
      { proxies: [{ ...LISTED, serves: [PAYMENTS] }] },
    );

    expect(planProxies([facts], 'sh')).toMatchObject([
      { serves: [PAYMENTS], requestedClusters: [ORDERS], sharedHostIds: [1] },
    ]);
  });

  it('records an OBProxy without servers if only the cluster names it', () => {
    const facts = buildClusterFacts({ proxyClusters: ['odp'] });

    expect(planProxies([facts], 'sh')).toMatchObject([{ name: 'odp', servers: [], serves: [ORDERS] }]);
  });

  it('moves an OBProxy before all of its clusters if it shares a host with one', () => {
    const payments = buildClusterFacts({ name: 'payments', obClusterId: 1001 }, { proxies: [LISTED] });
    const orders = buildClusterFacts({ hosts: [SHARED_HOST] }, { proxies: [LISTED] });

    expect(planProxies([payments, orders], 'sh')).toMatchObject([
      { requestedClusters: [PAYMENTS, ORDERS], order: 'proxy-first' },
    ]);
  });

  it('ignores a shared host without a target', () => {
    const facts = buildClusterFacts({ hosts: [SHARED_HOST] }, { proxies: [LISTED] });

    expect(planProxies([facts], undefined)).toMatchObject([{ order: 'clusters-first' }]);
  });

  it.each([{ target: 'sh' }, { target: undefined }])(
    'moves an OBProxy first if the source cannot retain addresses, with the target $target',
    ({ target }) => {
      const facts = buildClusterFacts({}, { proxies: [LISTED], hasMoveOutOptions: false });

      expect(planProxies([facts], target)).toMatchObject([{ order: 'proxy-first' }]);
    },
  );

  it('records a suspected metadata cluster outside the request', () => {
    const clusters = [ORDERS_CLUSTER, { ...ORDERS_CLUSTER, name: 'ocp_meta', obClusterId: 1 }];
    const proxies = [{ ...LISTED, serves: [ORDERS, 'ocp_meta:1'] }];
    const facts = buildClusterFacts({}, { proxies, listings: [{ ocp: 'hz', clusters }] });

    expect(planProxies([facts], 'sh')).toMatchObject([{ metadataClusters: ['ocp_meta:1'] }]);
  });
});

it('objects to the OBProxy of a metadata cluster only if it would move first', () => {
  const proxy = { ...PROXY, metadataClusters: ['ocp_meta:1'] };

  expect(findMetadataBlocker([proxy], 'hz')?.cause).toEqual({
    code: 'proxy-serves-metadata',
    ocp: 'hz',
    proxy: 'odp',
    cluster: 'ocp_meta:1',
  });
  expect(findMetadataBlocker([PROXY, { ...proxy, order: 'clusters-first' }], 'hz')).toBeUndefined();
});

it('assumes that only a recorded OBProxy that moves first leaves its hosts', () => {
  const facts = buildClusterFacts({ hosts: [SHARED_HOST] });

  expect(assumeProxiesGone(facts, [PROXY]).cluster.hosts).toEqual([buildExampleHost(1)]);
  expect(assumeProxiesGone(facts, [{ ...PROXY, order: 'clusters-first' }])).toEqual(facts);
  expect(assumeProxiesGone(facts, [{ ...PROXY, name: 'other' }])).toEqual(facts);
});

describe('findProxyGroup', () => {
  const migrations = [['shop:1'], ['search:2'], ['orders:4', 'orders:3'], ['billing:5']];
  const front: ProxySpec = { ...PROXY, name: 'front', requestedClusters: ['shop:1', 'orders:3'] };
  const back: ProxySpec = { ...PROXY, name: 'back', requestedClusters: ['orders:4', 'billing:5'] };

  it('joins two OBProxies that share a migration', () => {
    expect(findProxyGroup(migrations, [front, back], 3)).toEqual({
      proxies: [back, front],
      migrations: [0, 2, 3],
    });
  });

  it('leaves a migration without an OBProxy alone', () => {
    expect(findProxyGroup(migrations, [front, back], 1)).toEqual({ proxies: [], migrations: [1] });
  });

  it('ignores an OBProxy that moves after its clusters', () => {
    expect(findProxyGroup(migrations, [front, { ...back, order: 'clusters-first' }], 0)).toEqual({
      proxies: [front],
      migrations: [0, 2],
    });
  });
});
