/** Practice sandboxes, against a stub OCP that rejects some reads. */

import assert from 'node:assert';
import { expect, it, onTestFinished, vi } from 'vitest';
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

async function openSandbox(routes?: StubRoutes) {
  const { port, requests } = await startStubOcpServer({
    '/api/v2/info': { buildVersion: '4.3.5' },
    '/api/v2/ob/clusters': [
      { id: 5, name: 'old', type: null, status: 'MOVED_OUT' },
      { ...SHOP, id: 4, name: 'crm' },
      SHOP,
    ],
    '/api/v2/compute/hosts': [{ id: 3, innerIpAddress: 'a', status: 'ONLINE' }],
    '/api/v2/compute/hostTypes': [{ id: 31 }],
    '/api/v2/profiles/me/credentials': [{ id: 32 }],
    '/api/v2/arbitration/services': [{}],
    '/api/v2/ob/clusters/6/servers': replyInTurn(
      denyAccess,
      [
        { ip: 'b', zoneName: 'z1' },
        { ip: 'a', hostId: 3, zoneName: 'z2' },
      ],
      denyAccess,
    ),
    '/api/v2/ob/clusters/6/tenants': replyInTurn(
      replyWithPage([{ id: 1, name: 'sys' }], { totalElements: 2 }),
      replyWithPage([{ id: 9, name: 'pay' }], { totalElements: 2 }),
    ),
    '/api/v2/ob/clusters/6/backup/config/backupStrategy': buildSettings(),
    '/api/v2/ob/clusters/6/tenants/9/backup/config/backupStrategy': buildSettings({
      storage: { s3AccessKey: { ...S3_KEY, accessKeySecret: 'SK**88' } },
    }),
    ...routes,
  });
  const connection = {
    name: 'hz',
    url: new URL(`http://127.0.0.1:${port}`),
    login: { kind: 'user', username: 'reader', password: 'pass' },
    credentialExport: { path: '/own?name={clusterName}' },
  } as const;
  const write = vi.fn();
  const log = { debug: write, info: write, warn: write, error: write };
  const clock = { now: () => new Date() };
  const { ocps, stop } = await openSandboxes([connection], {
    subtaskDurationMs: 0,
    clock,
    monotonicClock: clock,
    log,
    onCall() {},
  });
  onTestFinished(stop);
  assert(ocps[0]);
  return { ocp: ocps[0], requests, lines: write.mock.calls };
}

it('reads each path until it succeeds once, and manages without the OBProxies', async () => {
  const { ocp, lines, requests } = await openSandbox();
  expect(lines.join()).toContain('OBProxies');
  await expect(ocp.fetchCluster(6)).rejects.toThrow('No permission');
  await Promise.all([ocp.fetchCluster(6), ocp.fetchCluster(6)]);
  expect(await ocp.fetchCluster(6)).toMatchObject({ ...SHOP, hosts: [{ address: 'a', zone: 'z2' }] });
  expect(await ocp.fetchHostOptions()).toMatchObject({ types: [{ id: 31 }], credentials: [{ id: 32 }] });
  expect(requests.join()).toContain('targetType=HOST');
  expect(await ocp.fetchResources()).toMatchObject({ arbitration: ['unknown'] });
});

it('copies backup strategies without their keys, but knows which keys OCP masks', async () => {
  const { ocp } = await openSandbox();
  const report = await ocp.fetchBackups(6);
  expect(report).toMatchObject({
    strategies: [{ isKeyMissing: false }, { isKeyMissing: true }],
  });
  expect(JSON.stringify(report)).not.toContain('hidden');
});

it("asks the real OCP for its version, but not for an export or a moved-out cluster's details", async () => {
  const { ocp, requests, lines } = await openSandbox();
  await ocp.exportCredentials(SHOP, 'Correct-horse-7');
  await Promise.allSettled([ocp.listTenantNames(5), ocp.fetchVersion()]);
  expect(ocp.notice).toContain('Practice');
  expect(await ocp.formatImportInstructions('shop.osf')).toContain('shop.osf');
  expect(requests.slice(3)).toEqual(['GET /api/v2/info']);
  expect(lines[1]).toContainEqual({ ocp: 'hz', call: 'POST /own', body: "{ secret: '***' }" });
});

it('tries a wrong password only once', async () => {
  const rejectLogin = vi.fn(replyWithError(401, 0, 'No.'));
  await expect(
    openSandbox({ '/api/v2/ob/clusters': rejectLogin, '/api/v2/compute/hosts': rejectLogin }),
  ).rejects.toMatchObject({
    code: 'setup-invalid',
    message: expect.stringMatching(/OCP_HZ_PASSWORD/),
  });
  expect(rejectLogin).toHaveBeenCalledOnce();
});

it('copies the OBProxies, and gives a taken-over cluster a new ID that the real OCP is never asked about', async () => {
  const { ocp } = await openSandbox({
    '/api/v2/compute/hosts': [{ id: 70, innerIpAddress: 'a' }],
    '/api/v2/ob/clusters/6/servers': [{ ip: 'a', hostId: 70 }],
    '/api/v2/obproxy/clusters': [{ id: 1 }],
  });
  expect((await ocp.fetchResources()).proxies).toHaveLength(1);
  await ocp.fetchCluster(6);
  await ocp.moveOut(6, { deleteHostIds: [], skipHostIds: [] });
  await expect.poll(() => ocp.fetchCluster(6)).toBeUndefined();
  await ocp.takeOver({ address: 'a', port: 2881, rootSysPassword: 'any' });
  expect(await ocp.fetchCluster(71)).toHaveProperty('name', 'shop');
});
