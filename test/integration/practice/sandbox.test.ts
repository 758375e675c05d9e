/** What a copy does when the real OCP does not tell everything. */
import { expect, it } from 'vitest';
import { probeOcpReads } from '../../../src/app/doctor.ts';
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
const KNOWN: Readonly<Record<string, StubHandler>> = {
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

async function open(
  answers: Readonly<Record<string, StubHandler>>,
  credentialExport: OcpConnection['credentialExport'] = 'console',
) {
  const server = await startStubOcpServer(answers);
  const url = new URL(`http://127.0.0.1:${server.port}`);
  const login = { kind: 'user', username: 'reader', password: 'pass' } as const;
  const connection: OcpConnection = { name: 'hz', url, login, credentialExport, isReadOnly: true };
  const warned: string[] = [];
  const log = { debug() {}, info() {}, warn: (line: string) => void warned.push(line), error() {} };
  const clock = { now: () => new Date() };
  const copies = await openSandboxes([connection], {
    ocpPaceMs: 0,
    clock,
    monotonicClock: clock,
    log,
    onCall() {},
  });
  const real = server.createClient({ credentialExport }).ocp;
  return { ...copies, real, warned, asked: server.requests };
}

it('what cannot be read is named, and the rest is there', async () => {
  const { ocps, stop, warned } = await open(KNOWN);
  const [copy] = ocps;
  if (copy === undefined) throw new Error('There is no copy.');
  expect(warned.join()).toMatch(/OCP hz refused.*obproxy/);
  expect((await copy.listClusters()).map(({ status }) => status)).toEqual(['RUNNING', 'MOVED_OUT']);
  expect(await copy.fetchCluster(6)).toMatchObject({ ocp: 'practice-hz', hosts: [{ address: '10.0.0.1' }] });
  expect((await probeOcpReads(copy)).join('\n')).toMatch(/tenants/);
  await stop();
});

it('each thing is read once', async () => {
  const { ocps, stop, asked } = await open(KNOWN);
  for (const _ of [1, 2, 3]) await ocps[0]?.fetchCluster(6);
  expect(asked.filter((call) => call.includes('/servers'))).toHaveLength(1);
  await stop();
});

it('people export the credentials in the console where they do so for a real move', async () => {
  const { ocps, real, stop } = await open(KNOWN);
  expect(real.manualExportInstructions).toContain('OCP hz');
  expect(ocps[0]?.manualExportInstructions).toBe(real.manualExportInstructions?.replace('hz', 'practice-hz'));
  await stop();
});

it('a copy exports the credentials itself where the real OCP has a call for it, and asks nobody', async () => {
  const { ocps, stop, asked } = await open(KNOWN, { path: '/api/v2/own/{clusterId}?name={clusterName}' });
  const before = [...asked];
  const shop = { ocp: 'practice-hz', id: 6, name: 'shop', obClusterId: 7 };
  expect(ocps[0]?.manualExportInstructions).toBeUndefined();
  expect((await ocps[0]?.exportCredentials(shop, 'Correct-horse-7'))?.bytes.length).toBeGreaterThan(0);
  expect(asked).toEqual(before);
  await stop();
});
