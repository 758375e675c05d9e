/** What reaches an OCP and how often, directly or through a proxy. */

import crypto from 'node:crypto';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import tls from 'node:tls';
import { expect, it, onTestFinished, vi } from 'vitest';
import { signRequest } from '../../../../src/ocp/http/auth.ts';
import {
  captureOcpError,
  dropConnection,
  replyWithData,
  replyWithError,
  replyWithPage,
  replyWithText,
  type StubHandler,
  startStubOcpServer,
  stubOcp,
} from '../../../support/ocp/stub-server.ts';
import { replaceBuiltin } from '../../../support/system/builtin-mock.ts';
import { type ProxyMode, startHttpProxy } from '../../../support/system/http-proxy.ts';
import { toPosixPath } from '../../../support/system/posix-path.ts';

const NOT_SENT = { outcome: 'not-sent', retryAfterMs: 2_000 };
const [key, cert, expired] = ['key', 'cert', 'expired-cert'].map((name) =>
  readFileSync(`test/fixtures/tls/localhost-${name}.pem`, 'utf8'),
);

async function startProxy(mode: ProxyMode, options?: tls.TlsOptions) {
  const proxy = await startHttpProxy(mode, options);
  onTestFinished(proxy.stop);
  return proxy;
}

it.each([dropConnection, replyWithText(502), replyWithText(503), replyWithText(504)])(
  'attempts a read three times, and a write once (fault %#)',
  async (handler) => {
    const { ocp, requests } = await stubOcp(handler);
    for (const call of [ocp.fetchTask, ocp.retryTask])
      await expect(call(7)).rejects.toMatchObject({ outcome: 'unknown', retryAfterMs: undefined });
    expect(requests.join()).toMatch(/^(GET [^,]+,){3}POST [^,]+$/);
  },
);

it("keeps and signs the URL's prefix, asks for English, and closes the connection after a write", async () => {
  const handler = vi.fn(replyWithPage([]));
  const { createClient, port } = await startStubOcpServer(handler);
  await createClient({ url: new URL(`http://127.0.0.1:${port}/ocp/`) }).ocp.retryTask(7);
  const request = handler.mock.lastCall?.[1];
  const url = '/ocp/api/v2/tasks/instances/7/retry';
  const { date = '', host = '' } = request?.headers ?? {};
  const signature = signRequest(
    { method: 'POST', contentType: 'application/json', date, host, pathAndQuery: url },
    'secret-half-of-the-key',
  );
  expect(request).toMatchObject({
    url,
    headers: {
      authorization: `OCP-ACCESS-KEY-HMACSHA1 AK:${signature}`,
      connection: 'close',
      'accept-language': 'en-US',
    },
  });
});

it("keeps OCP's reason when the last attempt of a read fails", async () => {
  const { ocp } = await stubOcp(replyWithError(503, 1, 'Upgrading.'));
  await expect(ocp.fetchTask(7)).rejects.toThrow('Upgrading.');
});

it('aborts a pending write when it closes, and reports only a later one as not sent', async () => {
  const { ocp, close } = await stubOcp((): unknown => close());
  for (const outcome of ['unknown', 'not-sent'])
    await expect(ocp.retryTask(7)).rejects.toMatchObject({ outcome });
});

it('times out even if bytes keep trickling in', async () => {
  const trickle: StubHandler = (response) => {
    const timer = setInterval(() => response.write(' '), 20);
    response.on('close', () => clearInterval(timer));
  };
  const { ocp } = await stubOcp(trickle, {}, { writeTimeoutMs: 200 });
  await expect(ocp.retryTask(7)).rejects.toMatchObject({ outcome: 'unknown' });
});

it.each([
  ['nothing listens on the port', '127.0.0.1:2', 'ECONNREFUSED.*OCP_HZ_URL.$'],
  ['the CA is unknown', 'localhost:PORT', 'OCP_HZ_CA_FILE'],
  ['the certificate has expired', 'localhost:PORT', 'CERT_HAS_EXPIRED.*Renew', expired],
  ['the certificate is for another name', '127.0.0.1:PORT', 'ALTNAME_INVALID.*host name', cert],
])('sends nothing and names the fix if %s', async (_, host, advice, ca?: string) => {
  const { createClient, port } = await startStubOcpServer({}, { key, cert: ca ?? cert });
  const { ocp } = createClient({ ca, url: new URL(`https://${host.replace('PORT', String(port))}`) });
  await expect(ocp.retryTask(7)).rejects.toMatchObject({
    ...NOT_SENT,
    message: expect.stringMatching(advice),
  });
});

it.each([
  ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', 'CA_FILE'],
  ['SELF_SIGNED_CERT_IN_CHAIN', 'CA_FILE'],
  ['ERR_SSL_WRONG_VERSION_NUMBER', 'plain http'],
  ['EPROTO', 'plain http'],
  ['ENOTFOUND', 'DNS'],
])('points from the root cause %s to %s', async (code, advice) => {
  const { ocp } = await stubOcp({}, { url: new URL('https://ocp.invalid') });
  replaceBuiltin(
    tls,
    'connect',
    vi.fn().mockThrow(new AggregateError([Object.assign(new Error(), { code })])),
  );
  await expect(ocp.retryTask(7)).rejects.toThrow(advice);
});

it('reports a request that cannot be signed as not sent, with the cause', async () => {
  const { ocp } = await stubOcp({});
  const cause = new Error('MD5 is disabled for FIPS');
  replaceBuiltin(crypto, 'createHash', vi.fn().mockThrow(cause));
  await expect(ocp.deleteHosts([1])).rejects.toMatchObject({
    code: 'ocp-not-sent',
    cause,
    failure: { origin: 'moveout' },
  });
});

it('trusts a private CA besides the public ones, also for a proxy, logs in to the proxy, and closes the tunnel after a write', async () => {
  const handler = vi.fn(replyWithPage([]));
  const { createClient, port } = await startStubOcpServer(handler, { key, cert });
  const { url, tunnels, server } = await startProxy('allow', { key, cert });
  url.username = 'ops';
  url.password = 'p@ss';
  const tunnelRequest = once(server, 'connect');
  const connect = vi.fn(tls.connect);
  replaceBuiltin(tls, 'connect', connect);
  for (const proxy of [undefined, url]) await createClient({ proxy, ca: cert }).ocp.retryTask(7);
  expect(connect.mock.lastCall).toHaveProperty('0.ca', [...tls.rootCertificates, cert]);
  expect(await tunnelRequest).toHaveProperty('0.headers.proxy-authorization', `Basic ${btoa('ops:p@ss')}`);
  expect(tunnels).toEqual([`localhost:${port}`]);
  expect(handler.mock.lastCall?.[1].headers.connection).toBe('close');
});

it.each<ProxyMode>(['refuse', 'hang-up'])(
  'tries a failing proxy once, and names its setting (%s)',
  async (mode) => {
    const { url, tunnels } = await startProxy(mode);
    const { ocp } = await stubOcp({}, { proxy: url });
    await expect(ocp.retryTask(7)).rejects.toMatchObject({
      ...NOT_SENT,
      message: expect.stringContaining('OCP_HZ_PROXY'),
    });
    expect(tunnels).toHaveLength(1);
  },
);

it('gives up on a write after two minutes if the proxy hangs, and does not send it later', async () => {
  const { url, tunnels, releasePendingTunnels } = await startProxy('wait');
  const { ocp, createClient, requests } = await stubOcp({}, { proxy: url });
  const deadline = new AbortController();
  const startTimeout = vi.spyOn(AbortSignal, 'timeout').mockReturnValueOnce(deadline.signal);
  onTestFinished(() => startTimeout.mockRestore());
  const write = ocp.retryTask(7);
  await expect.poll(() => tunnels).toHaveLength(1);
  deadline.abort(new DOMException('Aborted', 'TimeoutError'));
  await expect(write).rejects.toMatchObject({ ...NOT_SENT, message: expect.stringContaining('in time') });
  releasePendingTunnels();
  // A request sent through the released tunnel would arrive before these two complete.
  for (const id of [1, 2]) await createClient().ocp.fetchTask(id);
  expect(requests).toHaveLength(2);
  expect(startTimeout.mock.calls.flat()).toEqual([120_000, 20_000, 20_000]);
});

it('lets no write of a read-only client leave the process', async () => {
  const { ocp, requests } = await stubOcp(replyWithData({ buildVersion: '4.3.5' }), {
    isReadOnly: true,
    credentialExport: { path: '/export' },
  });
  const params = { address: '10.0.0.1', port: 2881, rootSysPassword: 'example-sys' };
  const writes = [
    ocp.moveOut(1, { deleteHostIds: [], skipHostIds: [] }),
    ocp.precheckTakeover(params),
    ocp.takeOver(params),
    ocp.retryTask(7),
    ocp.skipSubtask(7, 8),
    ocp.rollBackTask(7),
    ocp.abortTask(7),
    ocp.deleteHosts([1]),
    ocp.exportCredentials({ ocp: 'hz', id: 1, name: 'shop', obClusterId: 1001 }, 'key'),
  ];
  for (const error of await Promise.all(writes.map(captureOcpError)))
    expect(error).toMatchObject({ outcome: 'rejected', message: expect.stringContaining('read-only') });
  expect(requests).toEqual(['GET /api/v2/info']);
});

it('is the only module that can call an OCP', () => {
  const httpCallPattern = /\bfetch\(|from 'undici'|import \{[^}]*\brequest\b[^}]*\} from 'node:https?'/;
  const senders = readdirSync('src', { recursive: true, encoding: 'utf8' })
    .map(toPosixPath)
    .filter((file) => /^(ocp|engine|domain|ports|app|practice|simulators\/ocp)\/.*\.ts$/.test(file))
    .filter((file) => httpCallPattern.test(readFileSync(`src/${file}`, 'utf8')));
  expect(senders).toEqual(['ocp/http/transport.ts']);
});
