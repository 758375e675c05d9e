/** No call that changes anything can leave the process while people practise. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { OcpClient } from '../../../src/ports/ocp-client.ts';
import { captureOcpError, replyWithPage, startStubOcpServer } from '../../support/stub-server.ts';

const cluster = { ocp: 'hz', id: 1, name: 'payments', obClusterId: 1001 };
const order = { address: '10.0.0.1', port: 2881, rootSysPassword: 'example-sys' };
const CHANGES: readonly [string, (ocp: OcpClient) => Promise<unknown>][] = [
  ['moveOut', (ocp) => ocp.moveOut(1, { deleteHostIds: [], skipHostIds: [] })],
  ['precheckTakeover', (ocp) => ocp.precheckTakeover(order)],
  ['takeOver', (ocp) => ocp.takeOver(order)],
  ['retryTask', (ocp) => ocp.retryTask(7)],
  ['skipSubtask', (ocp) => ocp.skipSubtask(7, 8)],
  ['rollBackTask', (ocp) => ocp.rollBackTask(7)],
  ['abortTask', (ocp) => ocp.abortTask(7)],
  ['deleteHosts', (ocp) => ocp.deleteHosts([1])],
  ['exportCredentials', (ocp) => ocp.exportCredentials(cluster, 'Correct-Horse-7')],
];

const record = { ...cluster, type: 'PRIMARY', status: 'RUNNING', innerIpAddress: '10.0.0.1' };
const path = { path: '/export/{clusterId}' };

it.each(CHANGES)('%s is refused before it is sent, and sent without the guard', async (_name, call) => {
  const records = replyWithPage([record, { ...record, id: 3 }]);
  const server = await startStubOcpServer((response, request) =>
    request.url === '/api/v2/info'
      ? response.end('{"buildVersion":"4.3.5-20250101"}')
      : records(response, request),
  );
  const sent = () => server.requests.filter((asked) => !asked.startsWith('GET '));
  const fault = await captureOcpError(
    call(server.createClient({ credentialExport: path, isReadOnly: true }).ocp),
  );
  expect([fault.unanswered, fault.message]).toEqual([false, expect.stringMatching(/only read/)]);
  expect(sent()).toEqual([]);
  await call(server.createClient({ credentialExport: path }).ocp).catch(() => undefined);
  expect(sent()).toHaveLength(1);
});

it('there is one place where calls are made', () => {
  const rooms = ['ocp', 'engine', 'domain', 'ports', 'app', 'practice', 'simulators/ocp'].map(
    (room) => `src/${room}`,
  );
  const files = rooms.flatMap((room) =>
    readdirSync(room, { recursive: true, encoding: 'utf8' }).map((name) => `${room}/${name}`),
  );
  const sends = /\bfetch\(|from 'undici'|import \{[^}]*\brequest\b[^}]*\} from 'node:https?'/;
  const senders = files.filter((file) => file.endsWith('.ts') && sends.test(readFileSync(file, 'utf8')));
  expect(senders).toEqual(['src/ocp/http/transport.ts']);
});
