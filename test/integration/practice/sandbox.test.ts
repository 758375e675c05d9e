/** Practice sandboxes, against a stub OCP that rejects some reads. */

import assert from 'node:assert';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openSandboxes } from '../../../src/practice/sandbox.ts';
import { buildSettings, S3_KEY } from '../../fixtures/ocp-strategy.ts';
import { denyAccess, replyInTurn, startStubOcpServer } from '../../support/stub-server.ts';

const SHOP = { ocp: 'practice-hz', id: 6, name: 'shop', obClusterId: 7, type: 'PRIMARY', status: 'RUNNING' };

async function openSandbox() {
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
    '/api/v2/ob/clusters/6/tenants': [{ id: 9, name: 'pay' }],
    '/api/v2/ob/clusters/6/backup/config/backupStrategy': buildSettings(),
    '/api/v2/ob/clusters/6/tenants/9/backup/config/backupStrategy': buildSettings({
      storage: { s3AccessKey: { ...S3_KEY, accessKeySecret: 'SK**88' } },
    }),
    '/api/v2/ob/clusters/6/tenants/9/backup/task/dataBackupTasks': [{ status: 'DOING' }],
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
  const { ocp, lines } = await openSandbox();
  expect(lines.join()).toContain('OBProxies');
  await expect(ocp.fetchCluster(6)).rejects.toThrow('No permission');
  await ocp.fetchCluster(6);
  expect(await ocp.fetchCluster(6)).toMatchObject({ ...SHOP, hosts: [{ address: 'a', zone: 'z2' }] });
  expect(await ocp.fetchHostOptions()).toMatchObject({ types: [{ id: 31 }], credentials: [{ id: 32 }] });
  expect(await ocp.fetchResources()).toMatchObject({ arbitration: ['unknown'] });
});

it('copies backup strategies without their keys, but knows which keys OCP masks', async () => {
  const { ocp } = await openSandbox();
  const report = await ocp.fetchBackups(6, true);
  expect(report).toMatchObject({
    strategies: [{ isKeyMissing: false }, { isKeyMissing: true }],
    firstBackups: [{ activity: { isRunning: true } }],
  });
  expect(JSON.stringify(report)).not.toContain('hidden');
});

it("asks the real OCP for its version, but not for an export or a moved-out cluster's details", async () => {
  const { ocp, requests, lines } = await openSandbox();
  await ocp.exportCredentials(SHOP, 'Correct-horse-7');
  await Promise.allSettled([ocp.listTenantNames(5), ocp.fetchVersion()]);
  expect(requests.slice(3)).toEqual(['GET /api/v2/info']);
  expect(lines[1]).toContainEqual({ ocp: 'hz', call: 'POST /own', body: "{ secret: '***' }" });
});
