/** In practice mode, no call that changes an OCP may leave the process. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { OcpClient } from '../../../../src/ports/ocp-client.ts';
import { captureOcpError, replyWithPage, startStubOcpServer } from '../../../support/stub-server.ts';

const cluster = { ocp: 'hz', id: 1, name: 'payments', obClusterId: 1001 };
const params = { address: '10.0.0.1', port: 2881, rootSysPassword: 'example-sys' };
const WRITES: readonly [string, (ocp: OcpClient) => Promise<unknown>][] = [
  ['moveOut', (ocp) => ocp.moveOut(1, { deleteHostIds: [], skipHostIds: [] })],
  ['precheckTakeover', (ocp) => ocp.precheckTakeover(params)],
  ['takeOver', (ocp) => ocp.takeOver(params)],
  ['retryTask', (ocp) => ocp.retryTask(7)],
  ['skipSubtask', (ocp) => ocp.skipSubtask(7, 8)],
  ['rollBackTask', (ocp) => ocp.rollBackTask(7)],
  ['abortTask', (ocp) => ocp.abortTask(7)],
  ['deleteHosts', (ocp) => ocp.deleteHosts([1])],
  ['exportCredentials', (ocp) => ocp.exportCredentials(cluster, 'Correct-Horse-7')],
];

const record = { ...cluster, type: 'PRIMARY', status: 'RUNNING', innerIpAddress: '10.0.0.1' };
const exportEndpoint = { path: '/export/{clusterId}' };

it.each(WRITES)('blocks %s in a read-only client, but sends it otherwise', async (_name, call) => {
  const records = replyWithPage([record, { ...record, id: 3 }]);
  const server = await startStubOcpServer((response, request) =>
    request.url === '/api/v2/info'
      ? response.end('{"buildVersion":"4.3.5-20250101"}')
      : records(response, request),
  );
  const listWrites = () => server.requests.filter((request) => !request.startsWith('GET '));
  const error = await captureOcpError(
    call(server.createClient({ credentialExport: exportEndpoint, isReadOnly: true }).ocp),
  );
  expect([error.outcome, error.message]).toEqual(['rejected', expect.stringMatching(/read-only/)]);
  expect(listWrites()).toEqual([]);
  await call(server.createClient({ credentialExport: exportEndpoint }).ocp).catch(() => undefined);
  expect(listWrites()).toHaveLength(1);
});

it('makes HTTP calls only in the transport module', () => {
  const directories = ['ocp', 'engine', 'domain', 'ports', 'app', 'practice', 'simulators/ocp'].map(
    (layer) => `src/${layer}`,
  );
  const files = directories.flatMap((directory) =>
    readdirSync(directory, { recursive: true, encoding: 'utf8' }).map((name) => `${directory}/${name}`),
  );
  const httpCallPattern = /\bfetch\(|from 'undici'|import \{[^}]*\brequest\b[^}]*\} from 'node:https?'/;
  const senders = files.filter(
    (file) => file.endsWith('.ts') && httpCallPattern.test(readFileSync(file, 'utf8')),
  );
  expect(senders).toEqual(['src/ocp/http/transport.ts']);
});
