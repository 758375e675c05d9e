/** Clusters and their hosts, in the shapes that OCP's documentation has. What cannot be read is a fault: a rule would pass with it. */
import { describe, expect, it } from 'vitest';
import { otherServices } from '../../src/request/cluster.ts';
import { type Answer, data, faultOf, json, list, oddServer, refusal } from './odd-server.ts';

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
  data({ contents: contents.map((one, id) => ({ id, zoneName: 'z1', ip: '10.0.0.1', ...one })) });

async function ocpWith(answers: Readonly<Record<string, Answer>>) {
  const usual = { [CLUSTERS]: list([SHOP]), [HOSTS]: list([]), [`${CLUSTERS}/5/servers`]: servers() };
  const server = await oddServer({ ...usual, ...answers });
  return server.client({}, { pageSize: 2 }).ocp;
}

describe('a list', () => {
  const page = (totalElements: number) => ({ totalElements });

  it('is read to its last page', async () => {
    const all = [SHOP, CRM, { ...SHOP, id: 7 }];
    const ocp = await ocpWith({
      [CLUSTERS]: (response, request) => {
        const at = request.url?.includes('page=1&') ? 0 : 2;
        list(all.slice(at, at + 2), page(3))(response, request);
      },
    });
    expect((await ocp.listClusters()).map(({ id }) => id)).toEqual([5, 6, 7]);
  });

  it.each<[string, object[], object[], number]>([
    ['one that was added', [SHOP, CRM], [CRM, { ...SHOP, id: 7 }], 4],
    ['one that was deleted', [{ ...SHOP, id: 4 }, SHOP], [{ ...SHOP, id: 7 }], 3],
  ])('is not taken for a whole one when %s moved the others', async (_what, first, second, total) => {
    const pages = [list(first, page(4)), list(second, page(total))];
    const ocp = await ocpWith({ [CLUSTERS]: (...call) => pages.shift()?.(...call) });
    expect((await faultOf(ocp.listClusters())).message).toContain('Try again');
  });

  it.each<[string, Answer]>([
    ['that ends too early', list([], page(2))],
    ['that has more than it says', list([SHOP, CRM], page(1))],
    ['with a record that comes twice', list([SHOP, CRM], page(4))],
    ['without a total', data({ contents: [] })],
    ['with an empty total', list([], { totalElements: null })],
    ['that is missing', json(200, { successful: true })],
    ['of clusters without a name', list([{ ...SHOP, name: null }])],
    ['of clusters without identity', list([{ ...SHOP, obClusterId: null }])],
    ['of primaries whose standbys are odd', list([{ ...SHOP, standbyClusters: ['shop:2'] }])],
  ])('%s is never taken for a whole one', async (_what, answer) => {
    const ocp = await ocpWith({ [CLUSTERS]: answer });
    expect((await faultOf(ocp.listClusters())).unanswered).toBe(true);
  });
});

it('A status that is no word of OCP’s is not passed on: it could be markup', async () => {
  const ocp = await ocpWith({ [CLUSTERS]: list([{ ...SHOP, status: '<!channel>' }, CRM]) });
  expect((await ocp.listClusters()).map(({ status }) => status)).toEqual(['UNKNOWN', 'RUNNING']);
});

describe('a cluster that was moved out', () => {
  const LEFT = { id: 7, name: 'crm', status: 'MOVED_OUT', obVersion: '4.2.5', createTime: '2026-01-01' };

  it.each<[string, object]>([
    ['absent', {}],
    ['null', { type: null, obClusterId: null, zones: null, tenants: null, standbyClusters: null }],
    ['empty', { type: '', obClusterId: '', zones: '', tenants: '', standbyClusters: '' }],
  ])('is listed, and hides no other, when the rest of it is %s', async (_what, rest) => {
    const ocp = await ocpWith({ [CLUSTERS]: list([SHOP, { ...LEFT, ...rest }]) });
    const left = { id: 7, name: 'crm', status: 'MOVED_OUT' };
    expect(await ocp.listClusters()).toMatchObject([{ name: 'shop' }, left]);
    expect(await ocp.readCluster(7)).toMatchObject({ ...left, hosts: [] });
  });

  it('is no standby any more', async () => {
    const standbyClusters = [{ id: 7, name: 'crm', obClusterId: 2 }, { id: 6 }];
    const ocp = await ocpWith({ [CLUSTERS]: list([{ ...SHOP, standbyClusters }, LEFT, CRM]) });
    expect((await ocp.listClusters())[0]?.standbys).toEqual([{ name: 'crm', obClusterId: 1001 }]);
  });
});

describe('a cluster', () => {
  it('needs no call that is not documented, and is not there when OCP says so', async () => {
    const ocp = await ocpWith({ [`${CLUSTERS}/5`]: (response) => response.end('<html>') });
    expect(await ocp.readCluster(5)).toMatchObject({ name: 'shop' });
    expect(await ocp.readCluster(6)).toBeUndefined();
    const gone = await ocpWith({ [`${CLUSTERS}/5/servers`]: refusal(400, 'OBE11001', 'gone') });
    expect(await gone.readCluster(5)).toBeUndefined();
  });

  it('has the hosts that its servers name, whoever has the same address', async () => {
    const ocp = await ocpWith({
      [`${CLUSTERS}/5/servers`]: servers({ hostId: 2 }),
      [HOSTS]: list([host(3, '10.0.0.1', []), host(2, '10.0.0.1', [])]),
    });
    expect((await ocp.readCluster(5))?.hosts).toMatchObject([{ id: 2, zone: 'z1' }]);
  });

  const omitHostOf = (status: string) =>
    ocpWith({ [CLUSTERS]: list([{ ...SHOP, status }]), [`${CLUSTERS}/5/servers`]: servers({ hostId: 1 }) });

  it("is unreadable if the host list omits a server's host", async () => {
    const ocp = await omitHostOf('RUNNING');
    expect((await faultOf(ocp.readCluster(5))).unanswered).toBe(true);
  });

  it('may lose its hosts while it moves out', async () => {
    const ocp = await omitHostOf('MOVINGOUT');
    expect(await ocp.readCluster(5)).toMatchObject({ hosts: [] });
  });

  it('has no host to delete of which OCP does not say what it carries', async () => {
    const ocp = await ocpWith({
      [`${CLUSTERS}/5/servers`]: servers({ hostId: 1 }, { hostId: 2 }),
      [HOSTS]: list([host(1, 'a'), host(2, 'b', null)]),
    });
    const cluster = await ocp.readCluster(5);
    expect(cluster?.hosts.map((one) => otherServices(one, cluster).length === 0)).toEqual([true, false]);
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
      const ocp = await ocpWith({ [CLUSTERS]: list([{ ...SHOP, ...more }]) });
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
    const ocp = await ocpWith({ [CLUSTERS]: list([{ ...SHOP, ...more }]) });
    expect(await ocp.readCluster(5)).toMatchObject(expected);
  });

  it.each<[string, Answer, readonly string[] | undefined]>([
    ['a link', list([{ name: 'edge', obLinks: [{ clusterName: 'shop', obClusterId: 1001 }] }]), ['edge']],
    ['other links', list([{ name: 'edge', obLinks: [{ clusterName: 'shop', obClusterId: 7 }] }]), []],
    ['a web page', (response) => response.end('<html>'), undefined],
    ['a list that omits the links', list([{ name: 'edge' }]), undefined],
  ])('of an older OCP has OBProxy clusters by %s', async (_what, answer, expected) => {
    const ocp = await ocpWith({ '/api/v2/obproxy/clusters': answer });
    expect((await ocp.readCluster(5))?.proxyClusters).toEqual(expected);
  });
});

it('forms share a reading that is two seconds old, and a run never does', async () => {
  let now = new Date('2026-11-25T10:00:00Z');
  const server = await oddServer({ [CLUSTERS]: list([SHOP]), [HOSTS]: list([]) });
  const { ocp } = server.client({}, {}, () => now);
  await Promise.all(Array.from({ length: 10 }, () => ocp.recent?.listClusters()));
  expect(server.asked).toHaveLength(1);
  now = new Date('2026-11-25T10:00:02Z');
  await ocp.recent?.listClusters();
  await ocp.listClusters();
  expect(server.asked).toHaveLength(3);
});
