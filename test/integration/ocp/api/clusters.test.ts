/** Reading clusters and hosts. Unreadable data must throw, or a preflight check could pass by mistake. */
import { expect, it } from 'vitest';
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
const SHOP = { id: 5, name: 'shop', obClusterId: 1001, type: 'PRIMARY', status: 'STOPPED' };
const CRM = { ...SHOP, id: 6, name: 'crm' };
const MOVED_OUT = {
  id: 7,
  name: 'old',
  status: 'MOVED_OUT',
  type: null,
  rootServers: [{ address: 'stale' }],
};
const services = [{ type: 'OB_CLUSTER', name: 'shop:1001' }];

const connect = (routes?: StubRoutes) =>
  stubOcp({ [CLUSTERS]: [SHOP], [HOSTS]: [], [SERVERS]: [], [PROXIES]: [], ...routes });
const shopWith = (fields: object) => ({ [CLUSTERS]: [MOVED_OUT, CRM, { ...SHOP, ...fields }] });
const page = (totalElements: number, ...records: object[]) => replyWithPage(records, { totalElements });
const proxy = (name: string, obClusterId: unknown) => ({
  name,
  obLinks: [
    { clusterName: 'crm', obClusterId: 1001 },
    { clusterName: 'shop', obClusterId },
  ],
});

it('lists the clusters of every page, with unknown values for what is unreadable', async () => {
  const zones = [{ servers: [{}] }, { servers: [{ ip: 'a' }, { ip: 'b' }] }];
  const rootServers = [{ address: 'b:2882' }, { address: '[2001:db8::1]:2882' }];
  const odd = {
    id: 8,
    name: 'odd',
    status: '<!channel>',
    zones: 4,
    rootServers: 4,
    tenants: 4,
    obproxyClusters: 4,
    obVersion: 4,
    standbyClusters: [{ name: 'odd' }, { obClusterId: 2 }],
  };
  const { ocp, requests } = await connect({
    [CLUSTERS]: replyInTurn(
      page(3, { ...SHOP, zones, rootServers, tenants: [{ name: 'pay' }] }),
      page(3, odd, MOVED_OUT),
    ),
  });
  expect(await ocp.listClusters()).toMatchObject([
    { ...SHOP, addresses: ['a', 'b', '2001:db8::1'], listedTenants: ['pay'] },
    { status: 'UNKNOWN', standbys: [], listedTenants: undefined },
    { status: 'MOVED_OUT', addresses: [] },
  ]);
  expect(requests[1]).toContain('?page=2&size=2000');
});

it.each<[string, StubReply]>([
  ['ends too early', page(2)],
  ['exceeds its total', page(1, SHOP, CRM)],
  ['repeats a record', page(2, SHOP)],
  ['shrinks between pages', replyInTurn(page(3, SHOP), page(2, CRM))],
  ['has no total', { contents: [], page: {} }],
  ['has a cluster without a name', [{ id: 5 }]],
])('throws for a list that %s', async (_, reply) => {
  const { ocp } = await connect({ [CLUSTERS]: reply });
  await expect(ocp.listClusters()).rejects.toMatchObject({ outcome: 'unknown' });
});

it.each([
  ['obClusterId', shopWith({ obClusterId: null })],
  ['type', shopWith({ type: '' })],
  ['standbyClusters', shopWith({ standbyClusters: ['shop:2'] })],
  ['standbyClusters', shopWith({ standbyClusters: [CRM, { name: 'shop' }] })],
  ['standbyClusters', shopWith({ standbyClusters: [{ obClusterId: 2 }] })],
  ['innerIpAddress', { [HOSTS]: [{ id: 1, services }] }],
  [
    HOSTS,
    {
      [SERVERS]: [
        { ip: 'a', hostId: 1 },
        { ip: 'b', hostId: 2 },
      ],
      [HOSTS]: [{ id: 1, innerIpAddress: 'a' }],
    },
  ],
])('lists a cluster with incomplete %s, but refuses to fetch it', async (field, routes) => {
  const { ocp } = await connect(routes);
  await ocp.listClusters();
  await expect(ocp.fetchCluster(5)).rejects.toThrow(field);
});

it.each<[string, StubRoutes, object]>([
  [
    'the hosts that its servers name by ID, or that name it',
    {
      [SERVERS]: [
        { ip: 'a', hostId: 2, zoneName: 'z1', sqlPort: 3881 },
        { ip: 'b', zoneName: 'z2' },
        { ip: 'c', zoneName: 'z1' },
      ],
      [HOSTS]: [
        { id: 1, innerIpAddress: 'a' },
        { id: 2, innerIpAddress: 'a', sshPort: 2222, services: null },
        { id: 3, innerIpAddress: 'b', sshPort: '', name: '', services },
        {
          id: 4,
          innerIpAddress: 'c',
          services: [
            { type: 'OB_PROXY', name: 'shop:1001' },
            { type: 'OB_CLUSTER', name: 'shop:10011' },
          ],
        },
        { id: 5 },
      ],
    },
    {
      zones: ['z1', 'z2'],
      addresses: ['a', 'c', 'b'],
      hosts: [
        { id: 2, zone: 'z1', sqlPort: 3881, sshPort: 2222, services: [{ type: 'UNKNOWN' }] },
        { name: 'b', zone: 'z2', sqlPort: 2881, sshPort: 22, status: 'UNKNOWN' },
      ],
    },
  ],
  [
    'missing hosts and fields during a move-out',
    { ...shopWith({ status: 'MOVINGOUT', type: null }), [SERVERS]: [{ ip: 'a', hostId: 1 }] },
    { hosts: [] },
  ],
  [
    'no hosts after a move-out',
    { ...shopWith({ status: 'MOVED_OUT' }), [SERVERS]: denyAccess },
    { obClusterId: 1001, type: 'PRIMARY', hosts: [] },
  ],
  [
    'the standbys that have not moved out',
    shopWith({ standbyClusters: [{ id: 7 }, { id: 6 }, { name: 'far', obClusterId: 2 }] }),
    { standbys: [{ name: 'crm' }, { name: 'far' }] },
  ],
  [
    'shared storage',
    shopWith({ startupParameters: { ob_startup_mode: 'shared_storage' } }),
    { usesSharedStorage: true },
  ],
  ['an arbitration service', shopWith({ arbitrationServiceInfo: {} }), { hasArbitration: true }],
  ['an arbitration group', shopWith({ arbitrationServiceGroup: 'g' }), { hasArbitration: true }],
  ['active arbitration', shopWith({ obArbitrationStatus: 'ACTIVE' }), { hasArbitration: true }],
  [
    'inactive arbitration',
    shopWith({ obArbitrationStatus: 'INACTIVE', arbitrationServiceInfo: null }),
    { hasArbitration: false },
  ],
  [
    'the OBProxies that it names',
    shopWith({ obproxyClusters: [{ name: 'edge' }] }),
    { proxyClusters: ['edge'] },
  ],
  [
    'the OBProxies that link to it',
    { ...shopWith({ obproxyClusters: [] }), [PROXIES]: [proxy('other', 7), proxy('edge', '1001')] },
    { proxyClusters: ['edge'] },
  ],
  [
    'unknown OBProxies if one omits its links',
    { [PROXIES]: [proxy('other', 7), { id: '' }, { id: '' }] },
    { proxyClusters: undefined },
  ],
  ['unknown OBProxies if their list fails', { [PROXIES]: dropConnection }, { proxyClusters: undefined }],
])('fetches a cluster with %s', async (_, routes, expected) => {
  const { ocp } = await connect(routes);
  expect(await ocp.fetchCluster(5)).toMatchObject(expected);
});

it.each([HOSTS, PROXIES])('never takes the first page of %s for the whole list', async (path) => {
  const { ocp } = await connect({ [path]: page(2, { id: 1 }) });
  await expect(ocp.fetchResources()).rejects.toThrow(path);
});

it('reads hosts afresh for the decommissioning verdict and the takeover', async () => {
  const { ocp } = await connect({ [HOSTS]: replyInTurn([], denyAccess), '/api/v2/compute/hostTypes': [] });
  await ocp.recent?.listHosts();
  for (const read of [ocp.fetchResources, ocp.fetchHostOptions]) await captureOcpError(read());
});

it('does not find a cluster that is not listed, or has gone since', async () => {
  const { ocp } = await connect({ [SERVERS]: replyWithError(400, 'OBE11001', 'Gone.') });
  for (const id of [5, 6]) expect(await ocp.fetchCluster(id)).toBeUndefined();
});

it.each(['listClusters', 'listHosts'] as const)(
  'shares %s within a scope, and for two seconds among recent reads',
  async (method) => {
    const { ocp, requests, clock } = await connect();
    const scope = {};
    const counts = [];
    for (const elapsedMs of [0, 1_999, 1]) {
      clock.nowMs += elapsedMs;
      await Promise.all([ocp[method](scope), ocp.recent?.[method](scope)]);
      counts.push(requests.length);
      await Promise.all([ocp[method](), ocp[method]({}), ocp.recent?.[method]()]);
    }
    expect([...counts, requests.length]).toEqual([1, 4, 6, 9]);
  },
);

it('reads only the servers again for a cluster in the same scope', async () => {
  const { ocp, requests } = await connect();
  const scope = {};
  await ocp.fetchCluster(5, scope);
  await ocp.fetchCluster(5, scope);
  expect(requests.slice(4)).toEqual([`GET ${SERVERS}`]);
});

it('counts the resources whose details are unreadable', async () => {
  const { ocp } = await connect({
    [PROXIES]: [{ obLinks: [{}] }],
    [HOSTS]: [
      { id: 1, services: 'none' },
      { id: 2, innerIpAddress: 'a', status: 'AVAILABLE' },
      { id: 3, status: 'AVAILABLE', services: [{}, ...services] },
      { id: 4, status: 'OFFLINE' },
    ],
    [ARBITRATION]: replyInTurn(
      { contents: [{ svrIp: 'a', svrPort: 2882 }, {}] },
      replyWithError(500, 1, 'No.'),
    ),
  });
  expect(await ocp.fetchResources()).toMatchObject({
    proxies: [{ areLinksUnknown: true }],
    hosts: [
      { name: 'host-1', services: [{ type: 'UNKNOWN' }] },
      { address: 'a', services: [] },
      { services: [{ type: 'UNKNOWN' }, ...services] },
      { services: [{ type: 'UNKNOWN' }] },
    ],
    arbitration: ['a:2882', 'unknown'],
  });
  expect((await ocp.listHosts())[1]).toMatchObject({ id: 2, address: 'a' });
  expect(await ocp.fetchResources()).toHaveProperty('arbitration', undefined);
});

it.each([PROXIES, ARBITRATION])(
  'throws instead of reporting no resources if %s fails without a reason',
  async (path) => {
    const { ocp } = await connect({ [path]: replyWithError(500, 0, '') });
    await captureOcpError(ocp.fetchResources());
  },
);
