/**
 * Reading clusters and hosts. A list tolerates one odd record, but the cluster that may move out must be complete, or a
 * preflight check could pass by mistake.
 *
 * By default, the stub OCP has the cluster `shop` with the ID 5, and no servers, hosts or OBProxies.
 */
import { describe, expect, it } from 'vitest';
import {
  captureOcpError,
  denyAccess,
  dropConnection,
  replyInTurn,
  replyWithError,
  replyWithPage,
  type StubReply,
  type StubRoutes,
  stubOcp,
} from '../../../support/ocp/stub-server.ts';

const CLUSTERS = '/api/v2/ob/clusters';
const SERVERS = '/api/v2/ob/clusters/5/servers';
const HOSTS = '/api/v2/compute/hosts';
const PROXIES = '/api/v2/obproxy/clusters';
const ARBITRATION = '/api/v2/arbitration/services';

/** STOPPED is a stable status like RUNNING: no task is changing the cluster. */
const SHOP = { id: 5, name: 'shop', obClusterId: 1001, type: 'PRIMARY', status: 'STOPPED' };
const CRM = { ...SHOP, id: 6, name: 'crm' };
/** What OCP keeps of a cluster that has moved out. */
const RETAINED_RECORD = {
  id: 7,
  name: 'old',
  status: 'MOVED_OUT',
  type: null,
  rootServers: [{ address: 'stale' }],
};
/** How a host says that it runs `shop`. */
const SHOP_SERVICE = { type: 'OB_CLUSTER', name: 'shop:1001' };

function connectToStubOcp(routes?: StubRoutes) {
  return stubOcp({ [CLUSTERS]: [SHOP], [HOSTS]: [], [SERVERS]: [], [PROXIES]: [], ...routes });
}

/** Returns the route of a cluster list in which `shop` has these fields, and comes after two other clusters. */
function listShopWith(fields: object): StubRoutes {
  return { [CLUSTERS]: [RETAINED_RECORD, CRM, { ...SHOP, ...fields }] };
}

async function fetchShop(routes: StubRoutes) {
  const { ocp } = await connectToStubOcp(routes);
  return ocp.fetchCluster(SHOP.id);
}

describe('the cluster list', () => {
  async function listClusters(reply: StubReply) {
    const { ocp } = await connectToStubOcp({ [CLUSTERS]: reply });
    return ocp.listClusters();
  }

  it("is read to its last page, in OCP's largest page size", async () => {
    const { ocp, requests } = await connectToStubOcp({
      [CLUSTERS]: replyInTurn(
        replyWithPage([SHOP], { totalElements: 2 }),
        replyWithPage([CRM], { totalElements: 2 }),
      ),
    });

    expect(await ocp.listClusters()).toMatchObject([SHOP, CRM]);
    expect(requests).toEqual([`GET ${CLUSTERS}?page=1&size=2000`, `GET ${CLUSTERS}?page=2&size=2000`]);
  });

  it('has each address of the readable zones and the root servers once, without ports', async () => {
    // The first zone is unreadable, because its server has no address.
    const zones = [{ servers: [{}] }, { servers: [{ ip: 'a' }, { ip: 'b' }] }];
    const rootServers = [{ address: 'b:2882' }, { address: '[2001:db8::1]:2882' }];

    expect(await listClusters([{ ...SHOP, zones, rootServers }])).toMatchObject([
      { addresses: ['a', 'b', '2001:db8::1'] },
    ]);
  });

  it("has the names of a cluster's tenants", async () => {
    expect(await listClusters([{ ...SHOP, tenants: [{ name: 'pay' }] }])).toMatchObject([
      { listedTenants: ['pay'] },
    ]);
  });

  it('keeps a cluster whose fields are unreadable or could be Slack markup, with unknown values', async () => {
    const wrongTypes = { zones: 4, rootServers: 4, tenants: 4, obproxyClusters: 4, obVersion: 4 };

    expect(await listClusters([{ id: 8, name: 'odd', status: '<!channel>', ...wrongTypes }])).toMatchObject([
      { name: 'odd', status: 'UNKNOWN', listedTenants: undefined },
    ]);
  });

  it('leaves out a standby that lacks its name or its OceanBase ID', async () => {
    const standbyClusters = [{ name: 'copy' }, { obClusterId: 2 }];

    expect(await listClusters([{ ...SHOP, standbyClusters }])).toMatchObject([{ standbys: [] }]);
  });

  it('ignores the stale addresses of a cluster that has moved out', async () => {
    expect(await listClusters([RETAINED_RECORD])).toMatchObject([{ status: 'MOVED_OUT', addresses: [] }]);
  });

  // The stub gives the same reply for every page, unless it replies in turn.
  it.each<{ flaw: string; reply: StubReply }>([
    { flaw: 'ends before its total', reply: replyWithPage([], { totalElements: 2 }) },
    { flaw: 'exceeds its total', reply: replyWithPage([SHOP, CRM], { totalElements: 1 }) },
    { flaw: 'repeats a record on its second page', reply: replyWithPage([SHOP], { totalElements: 2 }) },
    {
      flaw: 'shrinks between pages',
      reply: replyInTurn(
        replyWithPage([SHOP], { totalElements: 3 }),
        replyWithPage([CRM], { totalElements: 2 }),
      ),
    },
    { flaw: 'has no total', reply: { contents: [], page: {} } },
    { flaw: 'has a cluster without a name', reply: [{ id: 5 }] },
  ])('fails if it $flaw, because a missing cluster would seem to have left', async ({ reply }) => {
    await expect(listClusters(reply)).rejects.toMatchObject({ outcome: 'unknown' });
  });
});

describe('an incomplete cluster', () => {
  it.each<{ flaw: string; routes: StubRoutes; culprit: string }>([
    { flaw: 'has no OceanBase ID', routes: listShopWith({ obClusterId: null }), culprit: 'obClusterId' },
    { flaw: 'has no type', routes: listShopWith({ type: '' }), culprit: 'type' },
    {
      flaw: 'lists its standbys in an unknown format',
      routes: listShopWith({ standbyClusters: ['shop:2'] }),
      culprit: 'standbyClusters',
    },
    {
      flaw: 'has a second standby with only a name',
      // A standby needs either OCP's own ID, or both its name and its OceanBase ID.
      routes: listShopWith({ standbyClusters: [CRM, { name: 'shop' }] }),
      culprit: 'standbyClusters',
    },
    {
      flaw: 'has a standby with only an OceanBase ID',
      // That identifies a cluster only together with its name.
      routes: listShopWith({ standbyClusters: [{ obClusterId: 2 }] }),
      culprit: 'standbyClusters',
    },
    {
      flaw: 'has a host without an address',
      routes: { [HOSTS]: [{ id: 1, services: [SHOP_SERVICE] }] },
      culprit: 'innerIpAddress',
    },
  ])('that $flaw is listed, but fetching it fails and names $culprit', async ({ routes, culprit }) => {
    const { ocp } = await connectToStubOcp(routes);

    expect(await ocp.listClusters()).toContainEqual(expect.objectContaining({ name: 'shop' }));
    await expect(ocp.fetchCluster(SHOP.id)).rejects.toThrow(culprit);
  });

  it('that has a server whose host is not listed cannot be fetched, and the error names both', async () => {
    const { ocp } = await connectToStubOcp({
      [SERVERS]: [
        { ip: '10.0.0.1', hostId: 1 },
        { ip: '10.0.0.2', hostId: 2 },
      ],
      [HOSTS]: [{ id: 1, innerIpAddress: '10.0.0.1' }],
    });

    expect(await ocp.listClusters()).toContainEqual(expect.objectContaining({ name: 'shop' }));
    const fetching = ocp.fetchCluster(SHOP.id);
    for (const culprit of ['shop:1001', '10.0.0.2', HOSTS]) await expect(fetching).rejects.toThrow(culprit);
    await expect(fetching).rejects.not.toThrow('10.0.0.1');
  });

  it('may lack its type and its hosts while it moves out, because the task removes them', async () => {
    const shop = await fetchShop({
      ...listShopWith({ status: 'MOVINGOUT', type: null }),
      [SERVERS]: [{ ip: 'a', hostId: 1 }],
      [HOSTS]: [],
    });

    expect(shop).toMatchObject({ hosts: [] });
  });

  it('keeps its identity after it has moved out, and its servers are not read', async () => {
    const shop = await fetchShop({ ...listShopWith({ status: 'MOVED_OUT' }), [SERVERS]: denyAccess });

    expect(shop).toMatchObject({ obClusterId: 1001, type: 'PRIMARY', hosts: [] });
  });
});

describe('a cluster that is not there', () => {
  it('is not found if OCP does not list it', async () => {
    expect(await fetchShop({ [CLUSTERS]: [CRM] })).toBeUndefined();
  });

  it('is not found if it has gone between the list and the read of its servers', async () => {
    expect(
      // This is OCP's code for a cluster that does not exist.
      await fetchShop({ [SERVERS]: replyWithError(400, 'OBE11001', 'No such cluster.') }),
    ).toBeUndefined();
  });
});

describe("a cluster's hosts", () => {
  it('include the one whose ID a server names, but not another one with the same address', async () => {
    const shop = await fetchShop({
      [SERVERS]: [{ ip: 'a', hostId: 2, zoneName: 'z1', sqlPort: 3881 }],
      [HOSTS]: [
        { id: 1, innerIpAddress: 'a' },
        { id: 2, innerIpAddress: 'a', sshPort: 2222, services: null },
      ],
    });

    // A host without a service list may run anything, which shows as one unknown service.
    expect(shop?.hosts).toMatchObject([
      { id: 2, zone: 'z1', sqlPort: 3881, sshPort: 2222, services: [{ type: 'UNKNOWN' }] },
    ]);
  });

  it("include one that lists the cluster as a service, with its address as its name and OCP's default ports", async () => {
    const shop = await fetchShop({
      [SERVERS]: [
        { ip: 'a', zoneName: 'z1' },
        { ip: 'b', zoneName: 'z2' },
      ],
      [HOSTS]: [{ id: 3, innerIpAddress: 'b', sshPort: '', name: '', services: [SHOP_SERVICE] }],
    });

    // The zone is that of the server with the same address. The host has reported no status.
    expect(shop?.hosts).toMatchObject([
      { name: 'b', zone: 'z2', sqlPort: 2881, sshPort: 22, isSshPortUnreported: true, status: 'UNKNOWN' },
    ]);
  });

  it("exclude one that only has a server's address and similar services, and one without any details", async () => {
    const similarServices = [
      { type: 'OB_PROXY', name: 'shop:1001' },
      { type: 'OB_CLUSTER', name: 'shop:10011' },
    ];

    const shop = await fetchShop({
      [SERVERS]: [{ ip: 'c', zoneName: 'z1' }],
      [HOSTS]: [{ id: 4, innerIpAddress: 'c', services: similarServices }, { id: 5 }],
    });

    // A host belongs to the cluster only if a server names its ID, or if it lists exactly SHOP_SERVICE.
    expect(shop?.hosts).toEqual([]);
  });
});

describe("a cluster's details", () => {
  it("include its servers' zones, and their addresses zone by zone", async () => {
    const servers = [
      { ip: 'a', zoneName: 'z1' },
      { ip: 'b', zoneName: 'z2' },
      { ip: 'c', zoneName: 'z1' },
    ];

    expect(await fetchShop({ [SERVERS]: servers })).toMatchObject({
      zones: ['z1', 'z2'],
      addresses: ['a', 'c', 'b'],
    });
  });

  it('include its standbys in this and other OCPs, except one that has moved out', async () => {
    const standbyClusters = [{ id: RETAINED_RECORD.id }, { id: CRM.id }, { name: 'far', obClusterId: 2 }];

    expect(await fetchShop(listShopWith({ standbyClusters }))).toMatchObject({
      standbys: [{ name: 'crm' }, { name: 'far' }],
    });
  });

  it('say that it uses shared storage if it was started in that mode', async () => {
    const routes = listShopWith({ startupParameters: { ob_startup_mode: 'shared_storage' } });

    expect(await fetchShop(routes)).toMatchObject({ usesSharedStorage: true });
  });

  it.each([
    { sign: 'an arbitration service', fields: { arbitrationServiceInfo: {} } },
    { sign: 'an arbitration group', fields: { arbitrationServiceGroup: 'g' } },
    { sign: 'an active arbitration status', fields: { obArbitrationStatus: 'ACTIVE' } },
  ])('say that it has arbitration if OCP reports $sign', async ({ fields }) => {
    expect(await fetchShop(listShopWith(fields))).toMatchObject({ hasArbitration: true });
  });

  it('say that it has no arbitration if the status is inactive and the service is null', async () => {
    const routes = listShopWith({ obArbitrationStatus: 'INACTIVE', arbitrationServiceInfo: null });

    expect(await fetchShop(routes)).toMatchObject({ hasArbitration: false });
  });
});

describe("a cluster's OBProxies", () => {
  /** Each of its links matches `shop:1001` only by half. */
  const unrelatedProxy = {
    name: 'other',
    obLinks: [
      { clusterName: 'crm', obClusterId: 1001 },
      { clusterName: 'shop', obClusterId: 7 },
    ],
  };

  it('are those that its record names', async () => {
    const routes = listShopWith({ obproxyClusters: [{ name: 'edge' }] });

    expect(await fetchShop(routes)).toMatchObject({ proxyClusters: ['edge'] });
  });

  it('are also those that link to its name and ID, even if the ID is a string', async () => {
    const edge = {
      name: 'edge',
      obLinks: [...unrelatedProxy.obLinks, { clusterName: 'shop', obClusterId: '1001' }],
    };

    const shop = await fetchShop({
      ...listShopWith({ obproxyClusters: [] }),
      [PROXIES]: [unrelatedProxy, edge],
    });

    expect(shop).toMatchObject({ proxyClusters: ['edge'] });
  });

  it('include those of both its record and the list, even if another OBProxy omits its links', async () => {
    const shop = await fetchShop({
      ...listShopWith({ obproxyClusters: [{ name: 'edge' }] }),
      [PROXIES]: [
        { name: 'silent' },
        { name: 'core', obLinks: [{ clusterName: 'shop', obClusterId: 1001 }] },
      ],
    });

    expect(shop).toMatchObject({ proxyClusters: ['core', 'edge'] });
  });

  it('are unknown if any OBProxy omits its links', async () => {
    const shop = await fetchShop({ [PROXIES]: [unrelatedProxy, { id: '' }, { id: '' }] });

    expect(shop).toMatchObject({ proxyClusters: [], hasUnknownProxyLinks: true });
  });

  it('are unknown if the OBProxy list fails', async () => {
    expect(await fetchShop({ [PROXIES]: dropConnection })).toMatchObject({
      proxyClusters: [],
      hasUnknownProxyLinks: true,
    });
  });
});

describe.each(['listClusters', 'listHosts'] as const)('the cache of %s', (method) => {
  it('serves all reads in one scope from one request, however late they come', async () => {
    const { ocp, requests, clock } = await connectToStubOcp();
    const scope = {};

    await Promise.all([ocp[method](scope), ocp.recent?.[method](scope)]);
    clock.nowMs += 60_000;
    await Promise.all([ocp[method](scope), ocp.recent?.[method](scope)]);

    expect(requests).toHaveLength(1);
  });

  it('shares nothing between two scopes', async () => {
    const { ocp, requests } = await connectToStubOcp();

    await ocp[method]({});
    await ocp[method]({});

    expect(requests).toHaveLength(2);
  });

  it('never serves an ordinary read without a scope', async () => {
    const { ocp, requests } = await connectToStubOcp();

    await ocp.recent?.[method]();
    await ocp[method]();
    await ocp[method]();

    expect(requests).toHaveLength(3);
  });

  it('serves recent reads without a scope for two seconds', async () => {
    const { ocp, requests, clock } = await connectToStubOcp();
    await ocp.recent?.[method]();

    clock.nowMs += 1_999;
    await ocp.recent?.[method]();
    expect(requests).toHaveLength(1);

    clock.nowMs += 1;
    await ocp.recent?.[method]();
    expect(requests).toHaveLength(2);
  });
});

describe('the cached lists', () => {
  it('leave only the servers to read when a cluster is fetched again in the same scope', async () => {
    const { ocp, requests } = await connectToStubOcp();
    const scope = {};
    await ocp.fetchCluster(SHOP.id, scope);
    expect(requests).toHaveLength([CLUSTERS, SERVERS, HOSTS, PROXIES].length);

    await ocp.fetchCluster(SHOP.id, scope);

    expect(requests.slice(4)).toEqual([`GET ${SERVERS}`]);
  });

  it.each([
    { purpose: 'the decommissioning verdict', method: 'fetchResources' },
    { purpose: 'a takeover', method: 'fetchHostOptions' },
  ] as const)('are not used for $purpose, which reads the hosts afresh', async ({ method }) => {
    // The first read of the hosts fills the cache. Only a second one is denied.
    const { ocp } = await connectToStubOcp({
      [HOSTS]: replyInTurn([], denyAccess),
      '/api/v2/compute/hostTypes': [],
    });
    await ocp.recent?.listHosts();

    const error = await captureOcpError(ocp[method]());

    expect(error.failure.kind).toBe('permission-denied');
  });
});

// They decide whether an OCP can be decommissioned, so nothing may be overlooked.
describe("an OCP's remaining resources", () => {
  async function fetchResources(routes: StubRoutes) {
    const { ocp } = await connectToStubOcp(routes);
    return ocp.fetchResources();
  }

  it('include an OBProxy whose links are unreadable', async () => {
    expect(await fetchResources({ [PROXIES]: [{ obLinks: [{}] }] })).toMatchObject({
      proxies: [{ areLinksUnknown: true }],
    });
  });

  it('include a host whose details are unreadable, named after its ID and with unknown services', async () => {
    expect(await fetchResources({ [HOSTS]: [{ id: 1, services: 'none' }] })).toMatchObject({
      hosts: [{ name: 'host-1', services: [{ type: 'UNKNOWN' }] }],
    });
  });

  it('include an unreadable service next to a readable one', async () => {
    const host = { id: 3, status: 'AVAILABLE', services: [{}, SHOP_SERVICE] };

    expect(await fetchResources({ [HOSTS]: [host] })).toMatchObject({
      hosts: [{ services: [{ type: 'UNKNOWN' }, SHOP_SERVICE] }],
    });
  });

  it('count a host without a service list as idle only if its status is AVAILABLE', async () => {
    const hosts = [
      { id: 2, status: 'AVAILABLE' },
      { id: 4, status: 'OFFLINE' },
    ];

    expect(await fetchResources({ [HOSTS]: hosts })).toMatchObject({
      hosts: [{ services: [] }, { services: [{ type: 'UNKNOWN' }] }],
    });
  });

  it("have each host's inner address, as the host list does", async () => {
    const { ocp } = await connectToStubOcp({ [HOSTS]: [{ id: 2, innerIpAddress: 'a' }] });

    expect(await ocp.fetchResources()).toMatchObject({ hosts: [{ id: 2, address: 'a' }] });
    expect(await ocp.listHosts()).toMatchObject([{ id: 2, address: 'a' }]);
  });

  it('include every arbitration service, even one whose address is unreadable', async () => {
    const services = { contents: [{ svrIp: 'a', svrPort: 2882 }, {}] };

    expect(await fetchResources({ [ARBITRATION]: services })).toMatchObject({
      arbitration: ['a:2882', 'unknown'],
    });
  });

  it('leave the arbitration services unknown if OCP refuses that list with a reason', async () => {
    // Unlike the OBProxies and the hosts, this list is optional.
    const resources = await fetchResources({ [ARBITRATION]: replyWithError(500, 1, 'No.') });

    expect(resources).toHaveProperty('arbitration', undefined);
  });

  it.each([HOSTS, PROXIES])('are not reported if %s has only one of its two records', async (path) => {
    const firstPageAgain = replyWithPage([{ id: 1 }], { totalElements: 2 });

    await expect(fetchResources({ [path]: firstPageAgain })).rejects.toThrow(path);
  });

  it.each([PROXIES, ARBITRATION])('are not reported if %s fails without a reason', async (path) => {
    // The code 0 and an empty message are no reason, so this may be a passing fault.
    const error = await captureOcpError(fetchResources({ [path]: replyWithError(500, 0, '') }));

    expect(error.outcome).toBe('unknown');
  });
});

describe("an OBServer's status", () => {
  it.each<{ status: unknown; stoppedServers: string[] }>([
    { status: 'STOPPED', stoppedServers: ['b'] },
    { status: 'UNAVAILABLE', stoppedServers: ['b'] },
    { status: 'PROCESS_STOPPED', stoppedServers: ['b'] },
    { status: 'SERVICE_STOPPED', stoppedServers: ['b'] },
    { status: 'SOMETHING_NEW', stoppedServers: [] },
    { status: undefined, stoppedServers: [] },
    { status: 4, stoppedServers: [] },
  ])('of $status makes the stopped servers $stoppedServers', async ({ status, stoppedServers }) => {
    const servers = [
      { ip: 'a', status: 'RUNNING' },
      { ip: 'b', status },
    ];

    expect(await fetchShop({ [SERVERS]: servers })).toMatchObject({ stoppedServers });
  });
});
