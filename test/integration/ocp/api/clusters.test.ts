/**
 * Parsing of clusters and hosts as OCP documents them. Unreadable data must throw, or a preflight check could
 * pass by mistake.
 */
import { describe, expect, it } from 'vitest';
import { listOtherServices } from '../../../../src/domain/cluster/cluster.ts';
import {
  captureOcpError,
  replyWithData,
  replyWithError,
  replyWithJson,
  replyWithPage,
  type StubHandler,
  startStubOcpServer,
} from '../../../support/stub-server.ts';

const CLUSTERS = '/api/v2/ob/clusters';
const HOSTS = '/api/v2/compute/hosts';
const SHOP = { id: 5, name: 'shop', obClusterId: 1001, type: 'PRIMARY', status: 'RUNNING', zones: [] };
const CRM = { ...SHOP, id: 6, name: 'crm' };
const SHOP_SERVICE = { type: 'OB_CLUSTER', name: 'shop:1001' };

const host = (id: number, innerIpAddress: string, services: unknown = [SHOP_SERVICE]) => ({
  id,
  name: `h${id}`,
  innerIpAddress,
  status: 'ONLINE',
  services,
});
const replyWithServers = (...contents: object[]) =>
  replyWithData({
    contents: contents.map((server, id) => ({ id, zoneName: 'z1', ip: '10.0.0.1', ...server })),
  });

async function createStubClient(handlers: Readonly<Record<string, StubHandler>>) {
  const defaults = {
    [CLUSTERS]: replyWithPage([SHOP]),
    [HOSTS]: replyWithPage([]),
    [`${CLUSTERS}/5/servers`]: replyWithServers(),
  };
  const server = await startStubOcpServer({ ...defaults, ...handlers });
  return server.createClient({}, { pageSize: 2 }).ocp;
}

describe('listClusters', () => {
  const page = (totalElements: number) => ({ totalElements });

  it('fetches every page', async () => {
    const all = [SHOP, CRM, { ...SHOP, id: 7 }];
    const ocp = await createStubClient({
      [CLUSTERS]: (response, request) => {
        const offset = request.url?.includes('page=1&') ? 0 : 2;
        replyWithPage(all.slice(offset, offset + 2), page(3))(response, request);
      },
    });
    expect((await ocp.listClusters()).map(({ id }) => id)).toEqual([5, 6, 7]);
  });

  it.each<[string, object[], object[], number]>([
    ['an added cluster', [SHOP, CRM], [CRM, { ...SHOP, id: 7 }], 4],
    ['a deleted cluster', [{ ...SHOP, id: 4 }, SHOP], [{ ...SHOP, id: 7 }], 3],
  ])('throws when %s shifts the pages', async (_name, first, second, total) => {
    const pages = [replyWithPage(first, page(4)), replyWithPage(second, page(total))];
    const ocp = await createStubClient({ [CLUSTERS]: (...call) => pages.shift()?.(...call) });
    expect((await captureOcpError(ocp.listClusters())).message).toContain('Try again');
  });

  it.each<[string, StubHandler]>([
    ['that ends too early', replyWithPage([], page(2))],
    ['that has more records than its total', replyWithPage([SHOP, CRM], page(1))],
    ['with a duplicate record', replyWithPage([SHOP, CRM], page(4))],
    ['without a total', replyWithData({ contents: [] })],
    ['with an empty total', replyWithPage([], { totalElements: null })],
    ['that is missing', replyWithJson(200, { successful: true })],
    ['of clusters without a name', replyWithPage([{ ...SHOP, name: null }])],
  ])('throws for a list %s', async (_name, handler) => {
    const ocp = await createStubClient({ [CLUSTERS]: handler });
    expect((await captureOcpError(ocp.listClusters())).outcome).toBe('unknown');
  });
});

it('replaces an unrecognized cluster status with UNKNOWN, because it could contain markup', async () => {
  const ocp = await createStubClient({ [CLUSTERS]: replyWithPage([{ ...SHOP, status: '<!channel>' }, CRM]) });
  expect((await ocp.listClusters()).map(({ status }) => status)).toEqual(['UNKNOWN', 'RUNNING']);
});

it.each<[string, object, object]>([
  ['obClusterId', { obClusterId: null }, {}],
  ['type', { type: '' }, {}],
  ['standbyClusters', { standbyClusters: ['shop:2'] }, {}],
  ['innerIpAddress', {}, { innerIpAddress: null }],
])('requires %s only of the cluster that is fetched', async (field, clusterFields, hostFields) => {
  const ocp = await createStubClient({
    [CLUSTERS]: replyWithPage([{ ...SHOP, ...clusterFields }, CRM]),
    [HOSTS]: replyWithPage([{ ...host(1, 'a'), ...hostFields }]),
    [`${CLUSTERS}/6/servers`]: replyWithServers(),
  });
  expect(await ocp.fetchCluster(6)).toMatchObject({ name: 'crm' });
  expect((await captureOcpError(ocp.fetchCluster(5))).message).toContain(field);
});

it('lists incomplete clusters and hosts, with unknown values', async () => {
  const ocp = await createStubClient({
    [CLUSTERS]: replyWithPage([{ id: 5, name: 'shop', obVersion: 4, zones: [{ servers: [{}] }] }]),
    [HOSTS]: replyWithPage([{ id: 1, name: '', sshPort: '', services: 'none' }]),
  });
  expect(await ocp.listClusters()).toMatchObject([{ status: 'UNKNOWN', addresses: [] }]);
  expect(await ocp.listHosts()).toMatchObject([{ name: 'host-1', services: [{ type: 'UNKNOWN' }] }]);
});

describe('a cluster that was moved out', () => {
  const MOVED_OUT = { id: 7, name: 'crm', status: 'MOVED_OUT', obVersion: '4.2.5', createTime: '2026-01-01' };

  it.each<[string, object]>([
    ['absent', {}],
    ['null', { type: null, obClusterId: null, zones: null, tenants: null, standbyClusters: null }],
    ['empty', { type: '', obClusterId: '', zones: '', tenants: '', standbyClusters: '' }],
  ])('is listed along with the others when its remaining fields are %s', async (_name, rest) => {
    const ocp = await createStubClient({ [CLUSTERS]: replyWithPage([SHOP, { ...MOVED_OUT, ...rest }]) });
    const movedOut = { id: 7, name: 'crm', status: 'MOVED_OUT' };
    expect(await ocp.listClusters()).toMatchObject([{ name: 'shop' }, movedOut]);
    expect(await ocp.fetchCluster(7)).toMatchObject({ ...movedOut, hosts: [] });
  });

  it('no longer counts as a standby', async () => {
    const standbyClusters = [{ id: 7, name: 'crm', obClusterId: 2 }, { id: 6 }];
    const ocp = await createStubClient({
      [CLUSTERS]: replyWithPage([{ ...SHOP, standbyClusters }, MOVED_OUT, CRM]),
    });
    expect((await ocp.listClusters())[0]?.standbys).toEqual([{ name: 'crm', obClusterId: 1001 }]);
  });
});

describe('fetchCluster', () => {
  it('uses only documented endpoints, and returns undefined for a missing cluster', async () => {
    const ocp = await createStubClient({ [`${CLUSTERS}/5`]: (response) => response.end('<html>') });
    expect(await ocp.fetchCluster(5)).toMatchObject({ name: 'shop' });
    expect(await ocp.fetchCluster(6)).toBeUndefined();
    const gone = await createStubClient({
      [`${CLUSTERS}/5/servers`]: replyWithError(400, 'OBE11001', 'gone'),
    });
    expect(await gone.fetchCluster(5)).toBeUndefined();
  });

  it('matches hosts by ID even if another host has the same address', async () => {
    const ocp = await createStubClient({
      [`${CLUSTERS}/5/servers`]: replyWithServers({ hostId: 2 }),
      [HOSTS]: replyWithPage([host(3, '10.0.0.1', []), host(2, '10.0.0.1', [])]),
    });
    expect((await ocp.fetchCluster(5))?.hosts).toMatchObject([{ id: 2, zone: 'z1' }]);
  });

  const createClientWithMissingHost = (status: string) =>
    createStubClient({
      [CLUSTERS]: replyWithPage([{ ...SHOP, status }]),
      [`${CLUSTERS}/5/servers`]: replyWithServers({ hostId: 1 }),
    });

  it("throws if the host list omits a server's host", async () => {
    const ocp = await createClientWithMissingHost('RUNNING');
    expect((await captureOcpError(ocp.fetchCluster(5))).outcome).toBe('unknown');
  });

  it('tolerates missing hosts during a move-out', async () => {
    const ocp = await createClientWithMissingHost('MOVINGOUT');
    expect(await ocp.fetchCluster(5)).toMatchObject({ hosts: [] });
  });

  it('treats a host with unknown services as running other services', async () => {
    const ocp = await createStubClient({
      [`${CLUSTERS}/5/servers`]: replyWithServers({ hostId: 1 }, { hostId: 2 }),
      [HOSTS]: replyWithPage([host(1, 'a'), host(2, 'b', null)]),
    });
    const cluster = await ocp.fetchCluster(5);
    expect(cluster?.hosts.map((listedHost) => listOtherServices(listedHost, cluster).length === 0)).toEqual([
      true,
      false,
    ]);
  });

  const zones = [{ name: 'z1', servers: [{ id: 1, ip: '10.0.0.1' }] }];
  it.each<[string, object, readonly string[]]>([
    ['no servers', { zones: null }, []],
    ['servers', { zones }, ['10.0.0.1']],
    ['only root servers', { rootServers: [{ address: '10.0.0.2:2882' }] }, ['10.0.0.2']],
    ['IPv6 root servers', { rootServers: [{ address: '[2001:db8::1]:2882' }] }, ['2001:db8::1']],
    ['servers and root servers', { zones, rootServers: [{ address: '10.0.0.1:2882' }] }, ['10.0.0.1']],
  ])('has the addresses that identify a cluster from a listing with %s', async (_, overrides, expected) => {
    const ocp = await createStubClient({ [CLUSTERS]: replyWithPage([{ ...SHOP, ...overrides }]) });
    expect(await ocp.listClusters()).toMatchObject([{ addresses: expected }]);
  });

  it.each<[string, object, object]>([
    ['OBProxy clusters', { obproxyClusters: [{ id: 3, name: 'edge' }] }, { proxyClusters: ['edge'] }],
    ['an arbitration service from its info', { arbitrationServiceInfo: { id: 1 } }, { hasArbitration: true }],
    ['an arbitration service from its group', { arbitrationServiceGroup: 'g' }, { hasArbitration: true }],
    ['an arbitration service from its status', { obArbitrationStatus: 'ACTIVE' }, { hasArbitration: true }],
    [
      'a disabled arbitration service as absent',
      { obArbitrationStatus: 'INACTIVE', arbitrationServiceInfo: null },
      { hasArbitration: false },
    ],
  ])('reports %s', async (_name, overrides, expected) => {
    const ocp = await createStubClient({ [CLUSTERS]: replyWithPage([{ ...SHOP, ...overrides }]) });
    expect(await ocp.fetchCluster(5)).toMatchObject(expected);
  });

  it.each<[string, StubHandler, readonly string[] | undefined]>([
    [
      'a link to the cluster',
      replyWithPage([{ name: 'edge', obLinks: [{ clusterName: 'shop', obClusterId: 1001 }] }]),
      ['edge'],
    ],
    [
      'links to other clusters',
      replyWithPage([{ name: 'edge', obLinks: [{ clusterName: 'shop', obClusterId: 7 }] }]),
      [],
    ],
    ['a web page', (response) => response.end('<html>'), undefined],
    ['a list that omits the links', replyWithPage([{ name: 'edge' }]), undefined],
  ])('derives the OBProxy clusters that a record does not name from %s', async (_name, handler, expected) => {
    const ocp = await createStubClient({
      [CLUSTERS]: replyWithPage([{ ...SHOP, obproxyClusters: [] }]),
      '/api/v2/obproxy/clusters': handler,
    });
    expect((await ocp.fetchCluster(5))?.proxyClusters).toEqual(expected);
  });
});

it('caches `recent` reads for two seconds, and never caches direct reads', async () => {
  let now = new Date('2026-11-25T10:00:00Z');
  const server = await startStubOcpServer({ [CLUSTERS]: replyWithPage([SHOP]), [HOSTS]: replyWithPage([]) });
  const { ocp } = server.createClient({}, {}, () => now);
  await Promise.all(Array.from({ length: 10 }, () => ocp.recent?.listClusters()));
  expect(server.requests).toHaveLength(1);
  now = new Date('2026-11-25T10:00:02Z');
  await ocp.recent?.listClusters();
  await ocp.listClusters();
  expect(server.requests).toHaveLength(3);
});
