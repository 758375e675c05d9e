/** Practice sandboxes, against a stub OCP that rejects some reads. */
import { expect, it } from 'vitest';
import { findReadProblems } from '../../../src/app/ocp-checks.ts';
import type { OcpConnection } from '../../../src/ocp/http/connection.ts';
import { openSandboxes } from '../../../src/practice/sandbox.ts';
import {
  replyWithData,
  replyWithError,
  replyWithPage,
  type StubHandler,
  startStubOcpServer,
} from '../../support/stub-server.ts';

const CLUSTERS = '/api/v2/ob/clusters';
const CLUSTER = { id: 6, name: 'shop', obClusterId: 7, type: 'PRIMARY', status: 'RUNNING', obVersion: '4.2' };
const SERVER = { id: 1, ip: '10.0.0.1', hostId: 3, zoneName: 'zone1' };
const DEFAULT_HANDLERS: Readonly<Record<string, StubHandler>> = {
  [CLUSTERS]: replyWithPage([
    CLUSTER,
    { id: 5, name: 'source', obClusterId: 0, type: null, status: 'MOVED_OUT' },
  ]),
  '/api/v2/compute/hosts': replyWithPage([{ id: 3, innerIpAddress: '10.0.0.1', status: 'ONLINE' }]),
  '/api/v2/obproxy/clusters': replyWithError(403, 'IAM11000', 'No permission.'),
  [`${CLUSTERS}/6/backup/config/backupStrategy`]: replyWithError(400, 'BAK21006', 'none'),
  [`${CLUSTERS}/6/tenants`]: replyWithError(403, 'IAM11000', 'No permission.'),
  [`${CLUSTERS}/6/servers`]: replyWithData({ contents: [SERVER] }),
};

async function openSandbox(
  handlers: Readonly<Record<string, StubHandler>>,
  credentialExport: OcpConnection['credentialExport'] = 'console',
) {
  const server = await startStubOcpServer(handlers);
  const url = new URL(`http://127.0.0.1:${server.port}`);
  const login = { kind: 'user', username: 'reader', password: 'pass' } as const;
  const connection: OcpConnection = { name: 'hz', url, login, credentialExport, isReadOnly: true };
  const warnings: string[] = [];
  const log = { debug() {}, info() {}, warn: (line: string) => void warnings.push(line), error() {} };
  const clock = { now: () => new Date() };
  const sandboxes = await openSandboxes([connection], {
    subtaskDurationMs: 0,
    clock,
    monotonicClock: clock,
    log,
    onCall() {},
  });
  const realOcp = server.createClient({ credentialExport }).ocp;
  return { ...sandboxes, realOcp, warnings, requests: server.requests };
}

it('reports what the real OCP refuses to return, and copies the rest', async () => {
  const { ocps, stop, warnings } = await openSandbox(DEFAULT_HANDLERS);
  const [sandbox] = ocps;
  if (sandbox === undefined) throw new Error('No sandbox was opened.');
  expect(warnings.join()).toMatch(/OCP hz reported.*obproxy/);
  expect((await sandbox.listClusters()).map(({ status }) => status)).toEqual(['RUNNING', 'MOVED_OUT']);
  expect(await sandbox.fetchCluster(6)).toMatchObject({
    ocp: 'practice-hz',
    hosts: [{ address: '10.0.0.1' }],
  });
  expect((await findReadProblems(sandbox)).join('\n')).toMatch(/tenants/);
  await stop();
});

it('fetches each path from the real OCP only once', async () => {
  const { ocps, stop, requests } = await openSandbox(DEFAULT_HANDLERS);
  for (const _ of [1, 2, 3]) await ocps[0]?.fetchCluster(6);
  expect(requests.filter((call) => call.includes('/servers'))).toHaveLength(1);
  await stop();
});

it('requires a manual credential export if the real OCP does', async () => {
  const { ocps, realOcp, stop } = await openSandbox(DEFAULT_HANDLERS);
  expect(realOcp.manualExportInstructions).toContain('OCP hz');
  expect(ocps[0]?.manualExportInstructions).toBe(
    realOcp.manualExportInstructions?.replace('hz', 'practice-hz'),
  );
  await stop();
});

it('simulates the configured credential export without calling the real OCP', async () => {
  const { ocps, stop, requests } = await openSandbox(DEFAULT_HANDLERS, {
    path: '/api/v2/own/{clusterId}?name={clusterName}',
  });
  const requestsBefore = [...requests];
  const shop = { ocp: 'practice-hz', id: 6, name: 'shop', obClusterId: 7 };
  expect(ocps[0]?.manualExportInstructions).toBeUndefined();
  expect((await ocps[0]?.exportCredentials(shop, 'Correct-horse-7'))?.bytes.length).toBeGreaterThan(0);
  expect(requests).toEqual(requestsBefore);
  await stop();
});
