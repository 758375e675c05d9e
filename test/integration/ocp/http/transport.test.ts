/**
 * What reaches an OCP and how often, directly or through a proxy. A stub server plays OCP hz.
 *
 * `fetchTask` stands for any read, and `retryTask` for any write.
 */
import crypto from 'node:crypto';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import tls from 'node:tls';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { signRequest } from '../../../../src/ocp/http/auth.ts';
import {
  captureOcpError,
  dropConnection,
  replyInTurn,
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

/** The error of a call that found no connection. It may be repeated after two seconds. */
const UNSENT_CALL = { outcome: 'not-sent', retryAfterMs: 2_000 };

/** The certificates are self-signed, and issued for `localhost`. */
const readPem = (name: string) => readFileSync(`test/fixtures/tls/localhost-${name}.pem`, 'utf8');
const key = readPem('key');
const cert = readPem('cert');
const expiredCert = readPem('expired-cert');

async function startProxy(mode: ProxyMode, options?: tls.TlsOptions) {
  const proxy = await startHttpProxy(mode, options);
  onTestFinished(proxy.stop);
  return proxy;
}

describe('a passing fault', () => {
  const replyAndClose: StubHandler = (response) =>
    response.writeHead(502, { connection: 'close', 'content-length': 0 }).end();
  const dropMidBody: StubHandler = (response) => response.write('{', () => response.destroy());

  it.each([
    { fault: 'a dropped connection', reply: dropConnection },
    { fault: 'HTTP 502', reply: replyWithText(502) },
    { fault: 'an empty HTTP 502 that closes its connection', reply: replyAndClose },
    { fault: 'a body that is cut off', reply: dropMidBody },
    { fault: 'HTTP 503', reply: replyWithText(503) },
    { fault: 'HTTP 504', reply: replyWithText(504) },
  ])('such as $fault gets a read three attempts, but a write only one', async ({ reply }) => {
    const { ocp, requests } = await stubOcp(reply);

    // Only a call that was certainly not sent says when to repeat it.
    await expect(ocp.fetchTask(7)).rejects.toMatchObject({ outcome: 'unknown', retryAfterMs: undefined });
    await expect(ocp.retryTask(7)).rejects.toMatchObject({ outcome: 'unknown', retryAfterMs: undefined });

    const read = 'GET /api/v2/tasks/instances/7';
    expect(requests).toEqual([read, read, read, 'POST /api/v2/tasks/instances/7/retry']);
  });

  it("is reported with OCP's reason when the last attempt of a read fails", async () => {
    const { ocp } = await stubOcp(replyWithError(503, 1, 'Upgrading.'));

    await expect(ocp.fetchTask(7)).rejects.toThrow('Upgrading.');
  });

  it('goes unnoticed if a later attempt of a read succeeds', async () => {
    const { ocp } = await stubOcp(replyInTurn(replyAndClose, dropMidBody, []));

    expect(await ocp.listClusters()).toEqual([]);
  });

  it.each(['3600', 'Fri, 01 Jan 2100 00:00:00 GMT'])(
    'with "Retry-After: %s" makes a read wait, but only until its timeout',
    async (retryAfter) => {
      const reply: StubHandler = (response) => response.writeHead(503, { 'retry-after': retryAfter }).end();
      const { ocp } = await stubOcp(replyInTurn(reply, []), {}, { readTimeoutMs: 200 });

      await expect(ocp.listClusters()).rejects.toThrow('did not respond in time');
    },
  );
});

describe('a write', () => {
  /** Retries task 7 in an OCP whose URL has this path, and returns the request that the server receives. */
  async function captureRequest(basePath = '/') {
    const handler = vi.fn(replyWithPage([]));
    const { createClient, port } = await startStubOcpServer(handler);
    const login = { kind: 'access key', id: 'key-id', secret: 'key-secret' } as const;
    await createClient({ url: new URL(`http://127.0.0.1:${port}${basePath}`), login }).client.retryTask(7);
    return handler.mock.lastCall?.[1];
  }

  it("keeps the path prefix of the OCP's URL, and includes it in the signature", async () => {
    const request = await captureRequest('/ocp/');

    const pathAndQuery = '/ocp/api/v2/tasks/instances/7/retry';
    const { date = '', host = '' } = request?.headers ?? {};
    const signedParts = {
      method: 'POST',
      contentType: 'application/json',
      date,
      host,
      pathAndQuery,
    } as const;
    expect(request).toMatchObject({
      url: pathAndQuery,
      headers: { authorization: `OCP-ACCESS-KEY-HMACSHA1 key-id:${signRequest(signedParts, 'key-secret')}` },
    });
  });

  it('asks for messages in English', async () => {
    expect(await captureRequest()).toMatchObject({ headers: { 'accept-language': 'en-US' } });
  });

  it('does not keep its connection, which OCP could close just as the next write is sent', async () => {
    expect(await captureRequest()).toMatchObject({ headers: { connection: 'close' } });
  });

  it('has an unknown outcome if the client closes while it is pending, and is not sent after that', async () => {
    // The server closes the client as soon as the first write has arrived, and never responds.
    const { ocp, close } = await stubOcp((): unknown => close());

    await expect(ocp.retryTask(7)).rejects.toMatchObject({ outcome: 'unknown' });
    await expect(ocp.retryTask(7)).rejects.toMatchObject({ outcome: 'not-sent' });
  });

  it('times out with an unknown outcome even if bytes keep trickling in', async () => {
    const deadline = new AbortController();
    const startTimeout = vi.spyOn(AbortSignal, 'timeout').mockReturnValueOnce(deadline.signal);
    onTestFinished(() => startTimeout.mockRestore());
    const trickle: StubHandler = (response) => {
      const timer = setInterval(() => response.write(' '), 20);
      response.on('close', () => clearInterval(timer));
      // The time starts only now, because a busy machine may be slow to connect.
      setTimeout(() => deadline.abort(new DOMException('Aborted', 'TimeoutError')), 200);
    };
    const { ocp } = await stubOcp(trickle, {}, { writeTimeoutMs: 200 });

    await expect(ocp.retryTask(7)).rejects.toMatchObject({ outcome: 'unknown' });
    expect(startTimeout).toHaveBeenCalledWith(200);
  });

  it('is not sent if it cannot be signed, and the error has the cause and blames Moveout', async () => {
    const { ocp } = await stubOcp({});
    // The signature includes the MD5 hash of the body.
    const cause = new Error('MD5 is disabled for FIPS');
    replaceBuiltin(crypto, 'createHash', vi.fn().mockThrow(cause));

    await expect(ocp.deleteHosts([1])).rejects.toMatchObject({
      code: 'ocp-not-sent',
      cause,
      failure: { origin: 'moveout' },
    });
  });
});

describe('a connection that fails', () => {
  it('sends nothing, and names only the URL setting, if nothing listens on the port', async () => {
    const { ocp } = await stubOcp({}, { url: new URL('https://127.0.0.1:2') });

    await expect(ocp.retryTask(7)).rejects.toMatchObject({
      ...UNSENT_CALL,
      message: expect.stringMatching(/ECONNREFUSED.*OCP_HZ_URL\.$/),
    });
  });

  it.each([
    {
      title: "sends nothing, and names the CA setting, if the certificate's issuer is unknown",
      serverCert: cert,
      trustedCert: undefined,
      host: 'localhost',
      advice: /OCP_HZ_CA_FILE.*root CA.*intermediate.*self-signed/,
    },
    {
      title: 'sends nothing, and suggests a renewal, if the certificate has expired',
      serverCert: expiredCert,
      trustedCert: expiredCert,
      host: 'localhost',
      advice: /CERT_HAS_EXPIRED.*Renew/,
    },
    {
      title: 'sends nothing, and names both fixes, if the certificate lacks the IP address',
      serverCert: cert,
      trustedCert: cert,
      host: '127.0.0.1',
      advice: /IP address.*subject alternative name.*ALTNAME_INVALID.*Reissue.*host name/,
    },
  ])('$title', async ({ serverCert, trustedCert, host, advice }) => {
    const { createClient, port } = await startStubOcpServer({}, { key, cert: serverCert });
    const { client: ocp } = createClient({ ca: trustedCert, url: new URL(`https://${host}:${port}`) });

    await expect(ocp.retryTask(7)).rejects.toMatchObject({
      ...UNSENT_CALL,
      message: expect.stringMatching(advice),
    });
  });

  it.each([
    // The certificate's issuer is not trusted.
    { code: 'UNABLE_TO_VERIFY_LEAF_SIGNATURE', suspect: 'CA_FILE' },
    { code: 'SELF_SIGNED_CERT_IN_CHAIN', suspect: 'CA_FILE' },
    // The URL has a host name, and not an IP address.
    { code: 'ERR_TLS_CERT_ALTNAME_INVALID', suspect: 'another host' },
    // The TLS handshake has failed, as it does on a port without TLS, or with an old load balancer.
    { code: 'ERR_SSL_WRONG_VERSION_NUMBER', suspect: 'plain http' },
    { code: 'EPROTO', suspect: 'plain http' },
    { code: 'ERR_SSL_UNSAFE_LEGACY_RENEGOTIATION_DISABLED', suspect: 'outdated TLS' },
    { code: 'ENOTFOUND', suspect: 'DNS' },
  ])("points the user to $suspect if Node.js's innermost error is $code", async ({ code, suspect }) => {
    const { ocp } = await stubOcp({}, { url: new URL('https://ocp.invalid') });
    const innermostError = Object.assign(new Error(), { code });
    replaceBuiltin(tls, 'connect', vi.fn().mockThrow(new AggregateError([innermostError])));

    await expect(ocp.retryTask(7)).rejects.toThrow(suspect);
  });
});

describe('a private CA', () => {
  it('is trusted in addition to the public ones', async () => {
    const { createClient } = await startStubOcpServer(replyWithPage([]), { key, cert });
    const connect = vi.fn(tls.connect);
    replaceBuiltin(tls, 'connect', connect);

    await createClient({ ca: cert }).client.retryTask(7);

    expect(connect.mock.lastCall?.[0]).toHaveProperty('ca', [...tls.rootCertificates, cert]);
  });

  it('is trusted both for a proxy and for the OCP behind it', async () => {
    const { createClient, port } = await startStubOcpServer(replyWithPage([]), { key, cert });
    const { url, tunnels } = await startProxy('allow', { key, cert });
    const connect = vi.fn(tls.connect);
    replaceBuiltin(tls, 'connect', connect);

    await createClient({ proxy: url, ca: cert }).client.retryTask(7);

    expect(tunnels).toEqual([`localhost:${port}`]);
    expect(connect.mock.lastCall?.[0]).toHaveProperty('ca', [...tls.rootCertificates, cert]);
  });
});

describe('a proxy', () => {
  it('gets the login from its URL', async () => {
    const { url, server } = await startProxy('allow');
    url.username = 'ops';
    url.password = 'p@ss';
    const { ocp } = await stubOcp(replyWithPage([]), { proxy: url });
    const connection = once(server, 'connect');

    await ocp.retryTask(7);

    const [tunnelRequest] = await connection;
    expect(tunnelRequest.headers['proxy-authorization']).toBe(`Basic ${btoa('ops:p@ss')}`);
  });

  it("is named as a possible source of a web page in place of OCP's response", async () => {
    const { url } = await startProxy('allow');
    const { ocp } = await stubOcp(replyWithText(200, '<html>Blocked</html>'), { proxy: url });

    await expect(ocp.listClusters()).rejects.toThrow(/OCP_HZ_URL.*OCP_HZ_PROXY/);
  });

  it('does not keep its tunnel after a write', async () => {
    const handler = vi.fn(replyWithPage([]));
    const { url } = await startProxy('allow');
    const { ocp } = await stubOcp(handler, { proxy: url });

    await ocp.retryTask(7);

    expect(handler.mock.lastCall?.[1].headers.connection).toBe('close');
  });

  it.each<{ behavior: string; mode: ProxyMode }>([
    { behavior: 'refuses the tunnel', mode: 'refuse' },
    { behavior: 'hangs up', mode: 'hang-up' },
  ])('that $behavior is tried only once, and the error names its setting', async ({ mode }) => {
    const { url, tunnels } = await startProxy(mode);
    const { ocp } = await stubOcp({}, { proxy: url });

    await expect(ocp.retryTask(7)).rejects.toMatchObject({
      ...UNSENT_CALL,
      message: expect.stringContaining('OCP_HZ_PROXY'),
    });
    expect(tunnels).toHaveLength(1);
  });

  it('that opens its tunnel only after a write has timed out does not deliver that write', async () => {
    const { url, tunnels, releasePendingTunnels } = await startProxy('wait');
    const { ocp, createClient, requests } = await stubOcp({}, { proxy: url });
    const deadline = new AbortController();
    const startTimeout = vi.spyOn(AbortSignal, 'timeout').mockReturnValueOnce(deadline.signal);
    onTestFinished(() => startTimeout.mockRestore());

    const write = ocp.retryTask(7);
    await expect.poll(() => tunnels).toHaveLength(1);
    deadline.abort(new DOMException('Aborted', 'TimeoutError'));
    await expect(write).rejects.toMatchObject({
      ...UNSENT_CALL,
      message: expect.stringContaining('in time'),
    });

    // A write sent through the released tunnel would arrive before these two direct reads complete.
    releasePendingTunnels();
    await createClient().client.fetchTask(1);
    await createClient().client.fetchTask(2);
    expect(requests).toEqual(['GET /api/v2/tasks/instances/1', 'GET /api/v2/tasks/instances/2']);

    // The write had two minutes, and each read 20 seconds.
    expect(startTimeout.mock.calls.flat()).toEqual([120_000, 20_000, 20_000]);
  });
});

describe('read-only mode', () => {
  it('lets no write leave the process', async () => {
    const { ocp, requests } = await stubOcp(replyWithData({ buildVersion: '4.3.5' }), {
      isReadOnly: true,
      credentialExport: { path: '/export' },
    });
    const takeover = { address: '10.0.0.1', port: 2881, rootSysPassword: 'example-sys' };

    const writes = [
      ocp.moveOut(1, { deleteHostIds: [], skipHostIds: [] }),
      ocp.precheckTakeover(takeover),
      ocp.takeOver(takeover),
      ocp.retryTask(7),
      ocp.skipSubtask(7, 8),
      ocp.rollBackTask(7),
      ocp.abortTask(7),
      ocp.deleteHosts([1]),
      ocp.exportCredentials({ ocp: 'hz', id: 1, name: 'shop', obClusterId: 1001 }, 'key'),
    ];
    const errors = await Promise.all(writes.map(captureOcpError));

    const refusal = { outcome: 'rejected', message: expect.stringContaining('read-only') };
    expect(errors).toMatchObject(writes.map(() => refusal));
    // The move-out has read OCP's version first.
    expect(requests).toEqual(['GET /api/v2/info']);
  });

  it('cannot be bypassed, because the transport is the only module that can call an OCP', () => {
    const httpCallPattern = /\bfetch\(|from 'undici'|import \{[^}]*\brequest\b[^}]*\} from 'node:https?'/;

    const senders = readdirSync('src', { recursive: true, encoding: 'utf8' })
      .map(toPosixPath)
      .filter((file) => /^(ocp|engine|domain|ports|app|practice|simulators\/ocp)\/.*\.ts$/.test(file))
      .filter((file) => httpCallPattern.test(readFileSync(`src/${file}`, 'utf8')));

    expect(senders).toEqual(['ocp/http/transport.ts']);
  });
});
