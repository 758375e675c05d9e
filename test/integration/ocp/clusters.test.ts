/** Clusters and their hosts, in the shapes that OCP's documentation has. What cannot be read is a fault: a rule would pass with it. */
import { describe, expect, it } from 'vitest';
import { listOtherServices } from '../../../src/domain/cluster/cluster.ts';
import {
  captureOcpError,
  replyWithData,
  replyWithError,
  replyWithJson,
  replyWithPage,
  type StubHandler,
  startStubOcpServer,
} from '../../support/stub-server.ts';

const CLUSTERS = '/api/v2/ob/clusters';
const HOSTS = '/api/v2/compute/hosts';
const SHOP = { id: 5, name: 'shop', obClusterId: 1001, type: 'PRIMARY', status: 'RUNNING', zones: [] };
const CRM = { ...SHOP, id: 6, name: 'crm' };
const OWN = { type: 'OB_CLUSTER', name: 'shop:1001' };

const host = (id: number, innerIpAddress: string, services: unknown = [OWN]) => ({
  id,
  name: `h${id}`,
  innerIpAddress,
  status: 'ONLINE',
  services,
});
const servers = (...contents: object[]) =>
  replyWithData({ contents: contents.map((one, id) => ({ id, zoneName: 'z1', ip: '10.0.0.1', ...one })) });

async function ocpWith(answers: Readonly<Record<string, StubHandler>>) {
  const usual = {
    [CLUSTERS]: replyWithPage([SHOP]),
    [HOSTS]: replyWithPage([]),
    [`${CLUSTERS}/5/servers`]: servers(),
  };
  const server = await startStubOcpServer({ ...usual, ...answers });
  return server.createClient({}, { pageSize: 2 }).ocp;
}

describe('a list', () => {
  const page = (totalElements: number) => ({ totalElements });

  it('is read to its last page', async () => {
    const all = [SHOP, CRM, { ...SHOP, id: 7 }];
    const ocp = await ocpWith({
      [CLUSTERS]: (response, request) => {
        const at = request.url?.includes('page=1&') ? 0 : 2;
        replyWithPage(all.slice(at, at + 2), page(3))(response, request);
      },
    });
    expect((await ocp.listClusters()).map(({ id }) => id)).toEqual([5, 6, 7]);
  });

  it.each<[string, object[], object[], number]>([
    ['one that was added', [SHOP, CRM], [CRM, { ...SHOP, id: 7 }], 4],
    ['one that was deleted', [{ ...SHOP, id: 4 }, SHOP], [{ ...SHOP, id: 7 }], 3],
  ])('is not taken for a whole one when %s moved the others', async (_what, first, second, total) => {
    const pages = [replyWithPage(first, page(4)), replyWithPage(second, page(total))];
    const ocp = await ocpWith({ [CLUSTERS]: (...call) => pages.shift()?.(...call) });
    expect((await captureOcpError(ocp.listClusters())).message).toContain('Try again');
  });

  it.each<[string, StubHandler]>([
    ['that ends too early', replyWithPage([], page(2))],
    ['that has more than it says', replyWithPage([SHOP, CRM], page(1))],
    ['with a record that comes twice', replyWithPage([SHOP, CRM], page(4))],
    ['without a total', replyWithData({ contents: [] })],
    ['with an empty total', replyWithPage([], { totalElements: null })],
    ['that is missing', replyWithJson(200, { successful: true })],
    ['of clusters without a name', replyWithPage([{ ...SHOP, name: null }])],
    ['of clusters without identity', replyWithPage([{ ...SHOP, obClusterId: null }])],
    ['of primaries whose standbys are odd', replyWithPage([{ ...SHOP, standbyClusters: ['shop:2'] }])],
  ])('%s is never taken for a whole one', async (_what, answer) => {
    const ocp = await ocpWith({ [CLUSTERS]: answer });
    expect((await captureOcpError(ocp.listClusters())).unanswered).toBe(true);
  });
});

it('A status that is no word of OCP’s is not passed on: it could be markup', async () => {
  const ocp = await ocpWith({ [CLUSTERS]: replyWithPage([{ ...SHOP, status: '<!channel>' }, CRM]) });
  expect((await ocp.listClusters()).map(({ status }) => status)).toEqual(['UNKNOWN', 'RUNNING']);
});

describe('a cluster that was moved out', () => {
  const LEFT = { id: 7, name: 'crm', status: 'MOVED_OUT', obVersion: '4.2.5', createTime: '2026-01-01' };

  it.each<[string, object]>([
    ['absent', {}],
    ['null', { type: null, obClusterId: null, zones: null, tenants: null, standbyClusters: null }],
    ['empty', { type: '', obClusterId: '', zones: '', tenants: '', standbyClusters: '' }],
  ])('is listed, and hides no other, when the rest of it is %s', async (_what, rest) => {
    const ocp = await ocpWith({ [CLUSTERS]: replyWithPage([SHOP, { ...LEFT, ...rest }]) });
    const left = { id: 7, name: 'crm', status: 'MOVED_OUT' };
    expect(await ocp.listClusters()).toMatchObject([{ name: 'shop' }, left]);
    expect(await ocp.fetchCluster(7)).toMatchObject({ ...left, hosts: [] });
  });

  it('is no standby any more', async () => {
    const standbyClusters = [{ id: 7, name: 'crm', obClusterId: 2 }, { id: 6 }];
    const ocp = await ocpWith({ [CLUSTERS]: replyWithPage([{ ...SHOP, standbyClusters }, LEFT, CRM]) });
    expect((await ocp.listClusters())[0]?.standbys).toEqual([{ name: 'crm', obClusterId: 1001 }]);
  });
});

describe('a cluster', () => {
  it('needs no call that is not documented, and is not there when OCP says so', async () => {
    const ocp = await ocpWith({ [`${CLUSTERS}/5`]: (response) => response.end('<html>') });
    expect(await ocp.fetchCluster(5)).toMatchObject({ name: 'shop' });
    expect(await ocp.fetchCluster(6)).toBeUndefined();
    const gone = await ocpWith({ [`${CLUSTERS}/5/servers`]: replyWithError(400, 'OBE11001', 'gone') });
    expect(await gone.fetchCluster(5)).toBeUndefined();
  });

  it('has the hosts that its servers name, whoever has the same address', async () => {
    const ocp = await ocpWith({
      [`${CLUSTERS}/5/servers`]: servers({ hostId: 2 }),
      [HOSTS]: replyWithPage([host(3, '10.0.0.1', []), host(2, '10.0.0.1', [])]),
    });
    expect((await ocp.fetchCluster(5))?.hosts).toMatchObject([{ id: 2, zone: 'z1' }]);
  });

  const omitHostOf = (status: string) =>
    ocpWith({
      [CLUSTERS]: replyWithPage([{ ...SHOP, status }]),
      [`${CLUSTERS}/5/servers`]: servers({ hostId: 1 }),
    });

  it("is unreadable if the host list omits a server's host", async () => {
    const ocp = await omitHostOf('RUNNING');
    expect((await captureOcpError(ocp.fetchCluster(5))).unanswered).toBe(true);
  });

  it('may lose its hosts while it moves out', async () => {
    const ocp = await omitHostOf('MOVINGOUT');
    expect(await ocp.fetchCluster(5)).toMatchObject({ hosts: [] });
  });

  it('has no host to delete of which OCP does not say what it carries', async () => {
    const ocp = await ocpWith({
      [`${CLUSTERS}/5/servers`]: servers({ hostId: 1 }, { hostId: 2 }),
      [HOSTS]: replyWithPage([host(1, 'a'), host(2, 'b', null)]),
    });
    const cluster = await ocp.fetchCluster(5);
    expect(cluster?.hosts.map((one) => listOtherServices(one, cluster).length === 0)).toEqual([true, false]);
  });

  const zones = [{ name: 'z1', servers: [{ id: 1, ip: '10.0.0.1' }] }];
  it.each<[string, object, readonly string[]]>([
    ['no servers', { zones: null }, []],
    ['servers', { zones }, ['10.0.0.1']],
    ['root servers alone', { rootServers: [{ address: '10.0.0.2:2882' }] }, ['10.0.0.2']],
    ['IPv6 root servers', { rootServers: [{ address: '[2001:db8::1]:2882' }] }, ['2001:db8::1']],
    ['both', { zones, rootServers: [{ address: '10.0.0.1:2882' }] }, ['10.0.0.1']],
  ])(
    'is told apart from another of its name by the addresses in a list with %s',
    async (_, more, expected) => {
      const ocp = await ocpWith({ [CLUSTERS]: replyWithPage([{ ...SHOP, ...more }]) });
      expect(await ocp.listClusters()).toMatchObject([{ addresses: expected }]);
    },
  );

  it.each<[string, object, object]>([
    ['its OBProxy clusters', { obproxyClusters: [{ id: 3, name: 'edge' }] }, { proxyClusters: ['edge'] }],
    ['its arbitration service', { arbitrationServiceInfo: { id: 1 } }, { hasArbitration: true }],
    ['one by its group', { arbitrationServiceGroup: 'g' }, { hasArbitration: true }],
    ['one by its state', { obArbitrationStatus: 'ENABLED' }, { hasArbitration: true }],
    ['none', { obArbitrationStatus: 'DISABLED', arbitrationServiceInfo: null }, { hasArbitration: false }],
  ])('tells %s', async (_what, more, expected) => {
    const ocp = await ocpWith({ [CLUSTERS]: replyWithPage([{ ...SHOP, ...more }]) });
    expect(await ocp.fetchCluster(5)).toMatchObject(expected);
  });

  it.each<[string, StubHandler, readonly string[] | undefined]>([
    [
      'a link',
      replyWithPage([{ name: 'edge', obLinks: [{ clusterName: 'shop', obClusterId: 1001 }] }]),
      ['edge'],
    ],
    [
      'other links',
      replyWithPage([{ name: 'edge', obLinks: [{ clusterName: 'shop', obClusterId: 7 }] }]),
      [],
    ],
    ['a web page', (response) => response.end('<html>'), undefined],
    ['a list that omits the links', replyWithPage([{ name: 'edge' }]), undefined],
  ])('of an older OCP has OBProxy clusters by %s', async (_what, answer, expected) => {
    const ocp = await ocpWith({ '/api/v2/obproxy/clusters': answer });
    expect((await ocp.fetchCluster(5))?.proxyClusters).toEqual(expected);
  });
});

it('forms share a reading that is two seconds old, and a run never does', async () => {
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
