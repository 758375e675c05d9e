/** The transport distinguishes a call that was never sent, which is safe to retry, from a lost response. */

import crypto from 'node:crypto';
import { readFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { OcpClient } from '../../../../src/ports/ocp-client.ts';
import { findFreePort } from '../../../support/free-port.ts';
import {
  captureOcpError,
  replyWithPage,
  type StubOcpServer,
  startStubOcpServer,
} from '../../../support/stub-server.ts';

const readTlsFile = (name: string) => readFileSync(join('test/fixtures/tls', name), 'utf8');

/** Starts a server that closes connections before the TLS handshake, and returns its port. */
async function startClosingServer(): Promise<number> {
  const port = await findFreePort();
  const server = createServer((socket) => socket.destroy());
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
  return port;
}

const params = { address: '10.0.0.1', port: 2881, rootSysPassword: 'secret' };
const connectTo = (server: StubOcpServer, url: string) => server.createClient({ url: new URL(url) }).ocp;

it.each<[string, (server: StubOcpServer) => Promise<OcpClient> | OcpClient]>([
  [
    'nothing listens on the port',
    async (server) => connectTo(server, `http://127.0.0.1:${await findFreePort()}`),
  ],
  ['the host name does not resolve', (server) => connectTo(server, 'http://ocp.invalid:8080')],
  ['the certificate has expired', (server) => connectTo(server, `https://localhost:${server.port}`)],
  [
    'the server closes the connection before the TLS handshake',
    async (server) => connectTo(server, `https://127.0.0.1:${await startClosingServer()}`),
  ],
])('reports a call as not sent when %s', async (_, createClient) => {
  const tls = { key: readTlsFile('localhost-key.pem'), cert: readTlsFile('localhost-expired-cert.pem') };
  const server = await startStubOcpServer(replyWithPage([]), tls);
  const ocp = await createClient(server);
  for (const call of [() => ocp.takeOver(params), () => ocp.retryTask(7)])
    expect(await captureOcpError(call())).toMatchObject({ outcome: 'not-sent', retryAfterMs: 2_000 });
  expect(server.requests).toEqual([]);
});

it('reports a request that cannot be signed as not sent, with the cause', async () => {
  const server = await startStubOcpServer(replyWithPage([]));
  const { ocp } = server.createClient({ login: { kind: 'access key', id: 'key-id', secret: 'key-secret' } });
  const cause = new Error('MD5 is disabled for FIPS');
  const createHash = vi.spyOn(crypto, 'createHash').mockImplementation(() => {
    throw cause;
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    createHash.mockRestore();
    syncBuiltinESMExports();
  });
  const error = await captureOcpError(ocp.takeOver(params));
  expect(error).toMatchObject({ code: 'ocp-not-sent', cause, failure: { origin: 'moveout' } });
  expect(error.message).toContain(cause.message);
  expect(server.requests).toEqual([]);
});

it('reports an unknown outcome when the connection closes after the call was sent', async () => {
  const server = await startStubOcpServer((response) => response.destroy());
  const error = await captureOcpError(server.createClient().ocp.takeOver(params));
  expect(error).toMatchObject({ outcome: 'unknown', retryAfterMs: undefined });
});
