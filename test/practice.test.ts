/** What a copy does when the real OCP does not tell everything. */
import { expect, it } from 'vitest';
import type { OcpConnection } from '../src/ocp/connection.ts';
import { openCopies } from '../src/practice/open-copies.ts';
import { faultsOfReading } from '../src/start/doctor.ts';
import { type Answer, data, list, oddServer, refusal } from './ocp/odd-server.ts';

const CLUSTERS = '/api/v2/ob/clusters';
const CLUSTER = { id: 6, name: 'shop', obClusterId: 7, type: 'PRIMARY', status: 'RUNNING', obVersion: '4.2' };
const SERVER = { id: 1, ip: '10.0.0.1', hostId: 3, zoneName: 'zone1' };
const KNOWN: Readonly<Record<string, Answer>> = {
  [CLUSTERS]: list([CLUSTER, { id: 5, name: 'source', obClusterId: 0, type: null, status: 'MOVED_OUT' }]),
  '/api/v2/compute/hosts': list([{ id: 3, innerIpAddress: '10.0.0.1', status: 'ONLINE' }]),
  '/api/v2/obproxy/clusters': refusal(403, 'IAM11000', 'No permission.'),
  [`${CLUSTERS}/6/backup/config/backupStrategy`]: refusal(400, 'BAK21006', 'none'),
  [`${CLUSTERS}/6/tenants`]: refusal(403, 'IAM11000', 'No permission.'),
  [`${CLUSTERS}/6/servers`]: data({ contents: [SERVER] }),
};

async function open(
  answers: Readonly<Record<string, Answer>>,
  credentialExport: OcpConnection['credentialExport'] = 'console',
) {
  const server = await oddServer(answers);
  const url = new URL(`http://127.0.0.1:${server.port}`);
  const login = { kind: 'user', username: 'reader', password: 'pass' } as const;
  const connection: OcpConnection = { name: 'hz', url, login, credentialExport, isReadOnly: true };
  const warned: string[] = [];
  const log = { debug() {}, info() {}, warn: (line: string) => void warned.push(line), error() {} };
  const clock = { now: () => new Date() };
  const copies = await openCopies([connection], { ocpPaceMs: 0, clock, steady: clock, log, seen() {} });
  const real = server.client({ credentialExport }).ocp;
  return { ...copies, real, warned, asked: server.asked };
}

it('what cannot be read is named, and the rest is there', async () => {
  const { ocps, stop, warned } = await open(KNOWN);
  const [copy] = ocps;
  if (copy === undefined) throw new Error('There is no copy.');
  expect(warned.join()).toMatch(/OCP hz refused.*obproxy/);
  expect((await copy.listClusters()).map(({ status }) => status)).toEqual(['RUNNING', 'MOVED_OUT']);
  expect(await copy.readCluster(6)).toMatchObject({ ocp: 'practice-hz', hosts: [{ address: '10.0.0.1' }] });
  expect((await faultsOfReading(copy)).join('\n')).toMatch(/tenants/);
  await stop();
});

it('each thing is read once', async () => {
  const { ocps, stop, asked } = await open(KNOWN);
  for (const _ of [1, 2, 3]) await ocps[0]?.readCluster(6);
  expect(asked.filter((call) => call.includes('/servers'))).toHaveLength(1);
  await stop();
});

it('people export the credentials in the console where they do so for a real move', async () => {
  const { ocps, real, stop } = await open(KNOWN);
  expect(real.exportInConsole).toContain('OCP hz');
  expect(ocps[0]?.exportInConsole).toBe(real.exportInConsole?.replace('hz', 'practice-hz'));
  await stop();
});

it('a copy exports the credentials itself where the real OCP has a call for it, and asks nobody', async () => {
  const { ocps, stop, asked } = await open(KNOWN, { path: '/api/v2/own/{clusterId}?name={clusterName}' });
  const before = [...asked];
  const shop = { ocp: 'practice-hz', id: 6, name: 'shop', obClusterId: 7 };
  expect(ocps[0]?.exportInConsole).toBeUndefined();
  expect((await ocps[0]?.exportCredentials(shop, 'Correct-horse-7'))?.bytes.length).toBeGreaterThan(0);
  expect(asked).toEqual(before);
  await stop();
});
