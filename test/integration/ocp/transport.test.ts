/** A call that was never sent is not a lost answer: Moveout makes it again, and asks nobody. */

import crypto from 'node:crypto';
import { readFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { OcpClient } from '../../../src/ports/ocp-client.ts';
import { findFreePort } from '../../support/free-port.ts';
import {
  captureOcpError,
  replyWithPage,
  type StubOcpServer,
  startStubOcpServer,
} from '../../support/stub-server.ts';

const file = (name: string) => readFileSync(join('test/fixtures/tls', name), 'utf8');

/** Takes connections and closes them before TLS is there. */
async function closingPort(): Promise<number> {
  const port = await findFreePort();
  const server = createServer((socket) => socket.destroy());
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
  return port;
}

const order = { address: '10.0.0.1', port: 2881, rootSysPassword: 'secret' };
const at = (server: StubOcpServer, url: string) => server.createClient({ url: new URL(url) }).ocp;

it.each<[string, (server: StubOcpServer) => Promise<OcpClient> | OcpClient]>([
  ['nothing listens there', async (server) => at(server, `http://127.0.0.1:${await findFreePort()}`)],
  ['the name has no address', (server) => at(server, 'http://ocp.invalid:8080')],
  ['its certificate has expired', (server) => at(server, `https://localhost:${server.port}`)],
  [
    'it closes the connection before TLS',
    async (server) => at(server, `https://127.0.0.1:${await closingPort()}`),
  ],
])('%s', async (_, open) => {
  const tls = { key: file('localhost-key.pem'), cert: file('localhost-expired-cert.pem') };
  const server = await startStubOcpServer(replyWithPage([]), tls);
  const ocp = await open(server);
  for (const call of [() => ocp.takeOver(order), () => ocp.retryTask(7)])
    expect(await captureOcpError(call())).toMatchObject({ unanswered: false, nextTryMs: 2_000 });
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
  const fault = await captureOcpError(ocp.takeOver(order));
  expect(fault).toMatchObject({ code: 'ocp-not-sent', cause, failure: { origin: 'moveout' } });
  expect(fault.message).toContain(cause.message);
  expect(server.requests).toEqual([]);
});

it('a connection that closes after the call was sent leaves it open whether OCP has taken it', async () => {
  const server = await startStubOcpServer((response) => response.destroy());
  const fault = await captureOcpError(server.createClient().ocp.takeOver(order));
  expect(fault).toMatchObject({ unanswered: true, nextTryMs: undefined });
});
