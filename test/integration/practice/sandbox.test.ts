/**
 * A practice sandbox is an in-memory copy of a real OCP, which is only ever read. A stub server plays the real OCP hz.
 * It has the clusters `crm`, `shop` (ID 6) and the moved-out `old` (ID 5), and one host.
 *
 * The startup copies the clusters, hosts and OBProxies. Other data is read from the real OCP only when it is needed.
 */

import assert from 'node:assert';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { openSandboxes } from '../../../src/practice/sandbox.ts';
import { buildSettings, S3_KEY } from '../../support/ocp/ocp-strategy.ts';
import {
  denyAccess,
  replyInTurn,
  replyWithError,
  replyWithPage,
  type StubRoutes,
  startStubOcpServer,
} from '../../support/ocp/stub-server.ts';

const SHOP = { ocp: 'practice-hz', id: 6, name: 'shop', obClusterId: 7, type: 'PRIMARY', status: 'RUNNING' };

const SHOP_PATH = '/api/v2/ob/clusters/6';

/** Copies the stub OCP. Returns the sandbox's client and panel, the requests to the real OCP, and a spy on the log. */
async function openSandbox(routes?: StubRoutes) {
  const { port, requests } = await startStubOcpServer({
    '/api/v2/info': { buildVersion: '4.3.5' },
    '/api/v2/ob/clusters': [
      { id: 5, name: 'old', type: null, status: 'MOVED_OUT' },
      { ...SHOP, id: 4, name: 'crm' },
      SHOP,
    ],
    '/api/v2/compute/hosts': [{ id: 3, innerIpAddress: 'a', status: 'ONLINE' }],
    '/api/v2/obproxy/clusters': [],
    ...routes,
  });
  const connection = {
    name: 'hz',
    url: new URL(`http://127.0.0.1:${port}`),
    login: { kind: 'user', username: 'reader', password: 'pass' },
    credentialExport: { path: '/own?name={clusterName}' },
  } as const;
  const log = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  const clock = { now: () => new Date() };
  const { ocps, stop, createPanel } = await openSandboxes([connection], {
    subtaskDurationMs: 0,
    clock,
    monotonicClock: clock,
    log,
    onCall() {},
  });
  onTestFinished(stop);
  assert(ocps[0]);
  const panel = createPanel({ loadFollowUps: async () => [], checkFollowUps: async () => {} });
  return { ocp: ocps[0], panel, requests, log };
}

describe('the copy at startup', () => {
  it('includes the OBProxies', async () => {
    const { ocp } = await openSandbox({ '/api/v2/obproxy/clusters': [{ id: 1, name: 'edge' }] });

    expect(await ocp.listProxies()).toMatchObject([{ name: 'edge' }]);
  });

  it('goes on without the OBProxies, with a warning, if they cannot be read', async () => {
    const { ocp, log } = await openSandbox({ '/api/v2/obproxy/clusters': denyAccess });

    expect(await ocp.listProxies()).toEqual([]);
    expect(log.warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('OBProxies'));
  });

  it('tries a wrong password only once, because OCP locks accounts, and names its setting', async () => {
    const rejectLogin = vi.fn(replyWithError(401, 0, 'No.'));

    const opening = openSandbox({ '/api/v2/ob/clusters': rejectLogin, '/api/v2/compute/hosts': rejectLogin });

    await expect(opening).rejects.toMatchObject({
      code: 'setup-invalid',
      message: expect.stringContaining('OCP_HZ_PASSWORD'),
    });
    expect(rejectLogin).toHaveBeenCalledOnce();
  });
});

describe('a read in the sandbox', () => {
  it("fetches a cluster's servers from the real OCP until that has succeeded once", async () => {
    const servers = [
      { ip: 'b', zoneName: 'z1' },
      { ip: 'a', hostId: 3, zoneName: 'z2' },
    ];
    const { ocp } = await openSandbox({
      [`${SHOP_PATH}/servers`]: replyInTurn(denyAccess, servers, denyAccess),
    });
    await expect(ocp.fetchCluster(SHOP.id)).rejects.toThrow('No permission');

    // A third request would be denied again, so all three of these reads use the second.
    await Promise.all([ocp.fetchCluster(SHOP.id), ocp.fetchCluster(SHOP.id)]);
    // Only the server `a` names a host, which is the OCP's only one.
    expect(await ocp.fetchCluster(SHOP.id)).toMatchObject({ ...SHOP, hosts: [{ address: 'a', zone: 'z2' }] });
  });

  it('gets the host types and the SSH credentials from the real OCP, with the same query', async () => {
    const { ocp, requests } = await openSandbox({
      '/api/v2/compute/hostTypes': [{ id: 31 }],
      '/api/v2/profiles/me/credentials': [{ id: 32 }],
    });

    expect(await ocp.fetchHostOptions()).toMatchObject({ types: [{ id: 31 }], credentials: [{ id: 32 }] });
    expect(requests).toContainEqual(expect.stringContaining('targetType=HOST'));
  });

  it('gets the arbitration services from the real OCP', async () => {
    const { ocp } = await openSandbox({ '/api/v2/arbitration/services': [{ svrIp: 'c', svrPort: 2882 }] });

    expect(await ocp.fetchResources()).toMatchObject({ arbitration: ['c:2882'] });
  });

  it('gets the version from the real OCP', async () => {
    const { ocp } = await openSandbox({ '/api/v2/info': { buildVersion: '4.3.3' } });

    expect(await ocp.fetchVersion()).toBe('4.3.3');
  });

  it('copies backup strategies without their keys, but knows which keys OCP has masked', async () => {
    const maskedKey = { ...S3_KEY, accessKeySecret: 'SK**88' };
    const { ocp } = await openSandbox({
      [`${SHOP_PATH}/tenants`]: replyInTurn(
        replyWithPage([{ id: 1, name: 'sys' }], { totalElements: 2 }),
        replyWithPage([{ id: 9, name: 'pay' }], { totalElements: 2 }),
      ),
      [`${SHOP_PATH}/backup/config/backupStrategy`]: buildSettings(),
      [`${SHOP_PATH}/tenants/9/backup/config/backupStrategy`]: buildSettings({
        storage: { s3AccessKey: maskedKey },
      }),
    });

    const report = await ocp.fetchBackups(SHOP.id);

    expect(report.strategies).toMatchObject([
      { scope: 'the cluster', isKeyMissing: false },
      { scope: 'pay', isKeyMissing: true },
    ]);
    // Each key in these settings contains this word.
    expect(JSON.stringify(report)).not.toContain('hidden');
  });

  it('does not ask the real OCP about a cluster that has moved out', async () => {
    const { ocp, requests } = await openSandbox();
    const requestsAtStartup = [...requests];

    // For any other cluster, this would read the real OCP's tenant list.
    await Promise.allSettled([ocp.listTenantNames(5)]);

    expect(requests).toEqual(requestsAtStartup);
  });
});

describe('a server that is stopped in the real OCP', () => {
  const openWithShopStatus = (status: string) =>
    openSandbox({
      '/api/v2/ob/clusters': [
        { ...SHOP, id: 4, name: 'crm' },
        { ...SHOP, status },
      ],
      [`${SHOP_PATH}/servers`]: [
        { ip: 'a', hostId: 3, zoneName: 'z1', status: 'STOPPED' },
        { ip: 'b', zoneName: 'z2', status: 'RUNNING' },
      ],
    });

  it('is also stopped in the copy of a running cluster', async () => {
    const { ocp } = await openWithShopStatus('RUNNING');

    expect(await ocp.fetchCluster(SHOP.id)).toMatchObject({ stoppedServers: ['a'] });
  });

  it.each<{ status: string; fix: string; firstRead: 'before' | 'after' }>([
    { status: 'STOPPED', fix: 'start-cluster', firstRead: 'before' },
    { status: 'STOPPED', fix: 'start-cluster', firstRead: 'after' },
    { status: 'OPERATING', fix: 'finish-task', firstRead: 'before' },
  ])('is not stopped after $fix, if it is first read $firstRead that', async ({ status, fix, firstRead }) => {
    const { ocp, panel } = await openWithShopStatus(status);
    if (firstRead === 'before') await ocp.fetchCluster(SHOP.id);

    await panel.runAction(`${fix}/practice-hz/shop:7`);

    expect(await ocp.fetchCluster(SHOP.id)).toMatchObject({ status: 'RUNNING', stoppedServers: [] });
  });
});

describe('a write in the sandbox', () => {
  it('is logged without its secret, and never reaches the real OCP', async () => {
    const { ocp, requests, log } = await openSandbox();
    const requestsAtStartup = [...requests];

    await ocp.exportCredentials(SHOP, 'Correct-horse-7');

    expect(requests).toEqual(requestsAtStartup);
    // The entry shows what the real OCP would have got: a call to its configured export path, with the key as `secret`.
    expect(log.info).toHaveBeenCalledExactlyOnceWith(expect.any(String), {
      ocp: 'hz',
      call: 'POST /own',
      body: "{ secret: '***' }",
    });
  });

  it('gives a taken-over cluster an ID above all copied ones, so the real OCP is never asked about it', async () => {
    const highestId = 70;
    const { ocp } = await openSandbox({
      '/api/v2/compute/hosts': [{ id: highestId, innerIpAddress: 'a' }],
      [`${SHOP_PATH}/servers`]: [{ ip: 'a', hostId: highestId }],
      '/api/v2/obproxy/clusters': [{ id: 1 }],
    });
    await ocp.fetchCluster(SHOP.id);
    await ocp.moveOut(SHOP.id, { deleteHostIds: [], skipHostIds: [] });
    await expect.poll(() => ocp.fetchCluster(SHOP.id)).toBeUndefined();

    await ocp.takeOver({ address: 'a', port: 2881, rootSysPassword: 'any' });

    // The real OCP would say that there is no such cluster.
    expect(await ocp.fetchCluster(highestId + 1)).toHaveProperty('name', 'shop');
  });
});

describe("the sandbox's texts for users", () => {
  it('say that this is practice', async () => {
    const { ocp } = await openSandbox();

    expect(ocp.notice).toContain('Practice');
  });

  it('name the credential file in the instructions for it', async () => {
    const { ocp } = await openSandbox();

    expect(await ocp.formatImportInstructions('shop.osf')).toContain('shop.osf');
  });
});
