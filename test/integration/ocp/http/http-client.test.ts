/** The HTTP client's retries, login handling, response limits and TLS errors. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { OcpClient } from '../../../../src/ports/ocp-client.ts';
import {
  captureOcpError,
  replyWithData,
  replyWithError,
  replyWithJson,
  replyWithPage,
  type StubHandler,
  startStubOcpServer,
} from '../../../support/stub-server.ts';

const dropConnection: StubHandler = (response) => response.destroy();
const neverRespond: StubHandler = () => undefined;
const replyWithHtml =
  (status: number): StubHandler =>
  (response) =>
    response.writeHead(status, { 'content-type': 'text/html' }).end('<html>secret page</html>');

describe('a read', () => {
  it.each<[string, StubHandler]>([
    ['a dropped connection', dropConnection],
    ['a gateway error', replyWithHtml(502)],
  ])('is retried after %s', async (_name, handler) => {
    const server = await startStubOcpServer((response, request) =>
      (server.requests.length < 3 ? handler : replyWithPage([]))(response, request),
    );
    expect(await server.createClient().ocp.listClusters()).toEqual([]);
    expect(server.requests).toHaveLength(3);
  });

  it('fails after three attempts', async () => {
    const server = await startStubOcpServer(dropConnection);
    expect((await captureOcpError(server.createClient().ocp.listClusters())).outcome).toBe('unknown');
    expect(server.requests).toHaveLength(3);
  });

  it.each([400, 403, 404, 409])('is not retried after HTTP %i', async (status) => {
    const server = await startStubOcpServer(replyWithError(status, 10001, 'no'));
    expect((await captureOcpError(server.createClient().ocp.listClusters())).outcome).toBe('rejected');
    expect(server.requests).toHaveLength(1);
  });

  it('keeps the path prefix of the OCP URL', async () => {
    const server = await startStubOcpServer(replyWithPage([]));
    await server.createClient({ url: new URL(`http://127.0.0.1:${server.port}/ocp/`) }).ocp.listClusters();
    expect(server.requests).toEqual(['GET /ocp/api/v2/ob/clusters?page=1&size=2000']);
  });
});

describe('a write', () => {
  const calls: readonly [string, (ocp: OcpClient) => Promise<unknown>][] = [
    ['retry', (ocp) => ocp.retryTask(7)],
    ['rollback', (ocp) => ocp.rollBackTask(7)],
    ['skip', (ocp) => ocp.skipSubtask(7, 8)],
    ['abort', (ocp) => ocp.abortTask(7)],
  ];
  it.each(calls)('is never retried: %s', async (name, call) => {
    for (const handler of [
      dropConnection,
      replyWithError(500, 1, 'x'),
      replyWithError(429, 1, 'slow down'),
    ]) {
      const server = await startStubOcpServer(handler);
      await captureOcpError(call(server.createClient().ocp));
      expect(
        server.requests.filter((request) => request.startsWith('POST') && request.includes(name)),
      ).toHaveLength(1);
    }
  });

  it.each<[string, StubHandler, boolean]>([
    ['a dropped connection', dropConnection, true],
    ['a timeout', neverRespond, true],
    ['a server error', replyWithError(500, 0, ''), true],
    ['a server error with a reason', replyWithError(500, 1, 'x'), false],
    [
      'a server error inside an HTTP 200 response',
      replyWithJson(200, { successful: false, status: 500 }),
      true,
    ],
    ['a web page', replyWithHtml(200), true],
    ['an HTML 404 page', replyWithHtml(404), true],
    ['a redirect', (response) => response.writeHead(302, { location: 'http://login/' }).end(), true],
    ['a rejection', replyWithError(400, 4007, 'x'), false],
    ['a rejected login', replyWithError(401, 0, 'x'), false],
    ["a gateway's 403, which may follow forwarding", replyWithHtml(403), true],
    ["a gateway's 429, which may follow forwarding", replyWithHtml(429), true],
  ])('reports whether its outcome is unknown after %s', async (_name, handler, isUnknown) => {
    const server = await startStubOcpServer(handler);
    const limits = handler === neverRespond ? { writeTimeoutMs: 200 } : {};
    const error = await captureOcpError(server.createClient({}, limits).ocp.retryTask(7));
    expect(error.outcome === 'unknown').toBe(isUnknown);
    expect(error.message).not.toContain('secret page');
  });
});

describe('a web page with HTTP 200', () => {
  const reads: readonly [string, (ocp: OcpClient) => Promise<unknown>, boolean][] = [
    ['GET /api/v2/tasks/instances/7', (ocp) => ocp.fetchTask(7), false],
    ['POST /api/v2/tasks/instances/7/retry', (ocp) => ocp.retryTask(7), true],
  ];
  it.each(reads)(
    'means that the endpoint is missing if other endpoints work: %s',
    async (name, call, isUnknown) => {
      const server = await startStubOcpServer((response, request) =>
        (request.url?.includes('/clusters') ? replyWithPage([]) : replyWithHtml(200))(response, request),
      );
      const { ocp } = server.createClient();
      await ocp.listClusters();
      const error = await captureOcpError(call(ocp));
      expect([error.outcome === 'unknown', error.message]).toEqual([
        isUnknown,
        expect.stringContaining(name),
      ]);
      expect(server.requests).toHaveLength(2);
    },
  );

  it('is attributed to the URL setting if no endpoint has worked yet, or if this one has', async () => {
    let handler: StubHandler = replyWithHtml(200);
    const server = await startStubOcpServer((response, request) => handler(response, request));
    const { ocp } = server.createClient();
    const expected = { outcome: 'unknown', message: expect.stringContaining('OCP_HZ_URL') };
    expect(await captureOcpError(ocp.listClusters())).toMatchObject(expected);
    handler = replyWithPage([]);
    await ocp.listClusters();
    handler = replyWithHtml(200);
    expect(await captureOcpError(ocp.listClusters())).toMatchObject(expected);
  });
});

describe('a rejected login', () => {
  it.each<[string, StubHandler]>([
    ['HTTP 401', replyWithError(401, 0, 'bad credentials')],
    ['an error code', replyWithError(400, 'IAM10003', 'locked')],
  ])('is not retried for five minutes, to avoid an account lockout: %s', async (_name, handler) => {
    let now = new Date('2026-11-25T10:00:00Z');
    const server = await startStubOcpServer(handler);
    const login = { kind: 'user', username: 'moveout', password: 'wrong' } as const;
    const { ocp } = server.createClient({ login }, {}, () => now);
    for (const call of [() => ocp.fetchTask(7), () => ocp.listClusters(), () => ocp.retryTask(7)])
      expect((await captureOcpError(call())).message).toContain('OCP_HZ_PASSWORD');
    expect(server.requests).toHaveLength(1);
    now = new Date('2026-11-25T10:05:00Z');
    await captureOcpError(ocp.fetchTask(7));
    expect(server.requests).toHaveLength(2);
  });

  it('is retried immediately with an access key, which OCP never locks', async () => {
    const server = await startStubOcpServer(replyWithError(401, 0, 'bad signature'));
    const { ocp } = server.createClient();
    for (const _ of [1, 2])
      expect((await captureOcpError(ocp.fetchTask(7))).message).toContain('OCP_HZ_ACCESS_KEY_ID');
    expect(server.requests).toHaveLength(2);
  });
});

describe('a response', () => {
  it('is limited to 16 MiB', async () => {
    const server = await startStubOcpServer(replyWithData('x'.repeat(17 * 1_048_576)));
    expect((await captureOcpError(server.createClient().ocp.retryTask(7))).outcome).toBe('unknown');
  });

  it('times out even if bytes keep trickling in', async () => {
    const server = await startStubOcpServer((response) => {
      const timer = setInterval(() => response.write(' '), 20);
      response.on('close', () => clearInterval(timer));
    });
    expect(
      (await captureOcpError(server.createClient({}, { writeTimeoutMs: 200 }).ocp.retryTask(7))).outcome ===
        'unknown',
    ).toBe(true);
  });

  it('is logged with its path and status, but without request data', async () => {
    const server = await startStubOcpServer(replyWithPage([]));
    await server.createClient().ocp.listClusters();
    const call = { ocp: 'hz', method: 'GET', path: '/api/v2/ob/clusters', status: 200 };
    expect(server.loggedCalls).toEqual([{ ...call, level: 'debug', ms: expect.any(Number) }]);
  });
});

describe('a TLS connection', () => {
  const readTlsFile = (name: string) => readFileSync(join('test/fixtures/tls', name), 'utf8');
  const key = readTlsFile('localhost-key.pem');
  const cert = readTlsFile('localhost-cert.pem');
  const expired = readTlsFile('localhost-expired-cert.pem');

  it('succeeds when the CA is configured', async () => {
    const server = await startStubOcpServer(replyWithPage([]), { key, cert });
    expect(await server.createClient({ ca: cert }).ocp.listClusters()).toEqual([]);
  });

  it.each([
    ['an unknown CA', cert, undefined, 'localhost', /OCP_HZ_CA_FILE/],
    ['an expired certificate', expired, expired, 'localhost', /CERT_HAS_EXPIRED.*Renew/],
    ['a certificate for another name', cert, cert, '127.0.0.1', /ALTNAME_INVALID.*OCP_HZ_URL/],
  ])('rejects %s and names the fix', async (_name, serverCert, ca, host, expectedMessage) => {
    const server = await startStubOcpServer(replyWithPage([]), { key, cert: serverCert });
    const { ocp } = server.createClient({ ca, url: new URL(`https://${host}:${server.port}`) });
    expect((await captureOcpError(ocp.listClusters())).message).toMatch(expectedMessage);
  });
});
