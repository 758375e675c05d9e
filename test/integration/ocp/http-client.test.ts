/** How the client calls: what it tries again, what it sends once, how it logs in, and what may come in place of an answer. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { OcpClient } from '../../../src/ports/ocp-client.ts';
import {
  captureOcpError,
  replyWithData,
  replyWithError,
  replyWithJson,
  replyWithPage,
  type StubHandler,
  startStubOcpServer,
} from '../../support/stub-server.ts';

const cut: StubHandler = (response) => response.destroy();
const never: StubHandler = () => undefined;
const html =
  (status: number): StubHandler =>
  (response) =>
    response.writeHead(status, { 'content-type': 'text/html' }).end('<html>secret page</html>');

describe('a read', () => {
  it.each<[string, StubHandler]>([
    ['a cut connection', cut],
    ['a gateway', html(502)],
  ])('is tried again after %s', async (_what, answer) => {
    const server = await startStubOcpServer((response, request) =>
      (server.requests.length < 3 ? answer : replyWithPage([]))(response, request),
    );
    expect(await server.createClient().ocp.listClusters()).toEqual([]);
    expect(server.requests).toHaveLength(3);
  });

  it('is given up after three tries', async () => {
    const server = await startStubOcpServer(cut);
    expect((await captureOcpError(server.createClient().ocp.listClusters())).unanswered).toBe(true);
    expect(server.requests).toHaveLength(3);
  });

  it.each([400, 403, 404, 409])('is not tried again after %i', async (status) => {
    const server = await startStubOcpServer(replyWithError(status, 10001, 'no'));
    expect((await captureOcpError(server.createClient().ocp.listClusters())).unanswered).toBe(false);
    expect(server.requests).toHaveLength(1);
  });

  it('goes to the path of the address', async () => {
    const server = await startStubOcpServer(replyWithPage([]));
    await server.createClient({ url: new URL(`http://127.0.0.1:${server.port}/ocp/`) }).ocp.listClusters();
    expect(server.requests).toEqual(['GET /ocp/api/v2/ob/clusters?page=1&size=2000']);
  });
});

describe('what changes something', () => {
  const calls: readonly [string, (ocp: OcpClient) => Promise<unknown>][] = [
    ['retry', (ocp) => ocp.retryTask(7)],
    ['rollback', (ocp) => ocp.rollBackTask(7)],
    ['skip', (ocp) => ocp.skipSubtask(7, 8)],
    ['abort', (ocp) => ocp.abortTask(7)],
  ];
  it.each(calls)('is sent once, whatever comes back: %s', async (name, call) => {
    for (const answer of [cut, replyWithError(500, 1, 'x'), replyWithError(429, 1, 'slow down')]) {
      const server = await startStubOcpServer(answer);
      await captureOcpError(call(server.createClient().ocp));
      expect(server.requests.filter((one) => one.startsWith('POST') && one.includes(name))).toHaveLength(1);
    }
  });

  it.each<[string, StubHandler, boolean]>([
    ['a cut connection', cut, true],
    ['outcome-unknown', never, true],
    ['a server error', replyWithError(500, 0, ''), true],
    ['a server error with its reason', replyWithError(500, 1, 'x'), false],
    ['a server error in an answer with 200', replyWithJson(200, { successful: false, status: 500 }), true],
    ['a web page', html(200), true],
    ['a page that is not there', html(404), true],
    ['a redirect', (response) => response.writeHead(302, { location: 'http://login/' }).end(), true],
    ['a refusal', replyWithError(400, 4007, 'x'), false],
    ['a refused login', replyWithError(401, 0, 'x'), false],
    ['a gateway that refuses, and may have passed it on', html(403), true],
    ['a gateway that has too many calls, and may have passed it on', html(429), true],
  ])('may have been done after %s: %#', async (_what, answer, unanswered) => {
    const server = await startStubOcpServer(answer);
    const limits = answer === never ? { writeTimeoutMs: 200 } : {};
    const fault = await captureOcpError(server.createClient({}, limits).ocp.retryTask(7));
    expect(fault.unanswered).toBe(unanswered);
    expect(fault.message).not.toContain('secret page');
  });
});

describe('a web page with HTTP 200', () => {
  const reads: readonly [string, (ocp: OcpClient) => Promise<unknown>, boolean][] = [
    ['GET /api/v2/tasks/instances/7', (ocp) => ocp.fetchTask(7), false],
    ['POST /api/v2/tasks/instances/7/retry', (ocp) => ocp.retryTask(7), true],
  ];
  it.each(reads)(
    'means that OCP has no such call, if it answers others: %s',
    async (name, call, unanswered) => {
      const server = await startStubOcpServer((response, request) =>
        (request.url?.includes('/clusters') ? replyWithPage([]) : html(200))(response, request),
      );
      const { ocp } = server.createClient();
      await ocp.listClusters();
      const fault = await captureOcpError(call(ocp));
      expect([fault.unanswered, fault.message]).toEqual([unanswered, expect.stringContaining(name)]);
      expect(server.requests).toHaveLength(2);
    },
  );

  it('is blamed on the address, if that call was answered before or none was', async () => {
    let answer: StubHandler = html(200);
    const server = await startStubOcpServer((response, request) => answer(response, request));
    const { ocp } = server.createClient();
    const expected = { unanswered: true, message: expect.stringContaining('OCP_HZ_URL') };
    expect(await captureOcpError(ocp.listClusters())).toMatchObject(expected);
    answer = replyWithPage([]);
    await ocp.listClusters();
    answer = html(200);
    expect(await captureOcpError(ocp.listClusters())).toMatchObject(expected);
  });
});

describe('a login that is refused', () => {
  it.each<[string, StubHandler]>([
    ['with 401', replyWithError(401, 0, 'bad credentials')],
    ['by its code', replyWithError(400, 'IAM10003', 'locked')],
  ])('is not tried again for five minutes, or OCP locks the account: %s', async (_what, answer) => {
    let now = new Date('2026-11-25T10:00:00Z');
    const server = await startStubOcpServer(answer);
    const login = { kind: 'user', username: 'moveout', password: 'wrong' } as const;
    const { ocp } = server.createClient({ login }, {}, () => now);
    for (const call of [() => ocp.fetchTask(7), () => ocp.listClusters(), () => ocp.retryTask(7)])
      expect((await captureOcpError(call())).message).toContain('OCP_HZ_PASSWORD');
    expect(server.requests).toHaveLength(1);
    now = new Date('2026-11-25T10:05:00Z');
    await captureOcpError(ocp.fetchTask(7));
    expect(server.requests).toHaveLength(2);
  });

  it('is tried again at once with an access key: OCP locks none, and its clock may be right now', async () => {
    const server = await startStubOcpServer(replyWithError(401, 0, 'bad signature'));
    const { ocp } = server.createClient();
    for (const _ of [1, 2])
      expect((await captureOcpError(ocp.fetchTask(7))).message).toContain('OCP_HZ_ACCESS_KEY_ID');
    expect(server.requests).toHaveLength(2);
  });
});

describe('an answer', () => {
  it('is 16 MiB at most', async () => {
    const server = await startStubOcpServer(replyWithData('x'.repeat(17 * 1_048_576)));
    expect((await captureOcpError(server.createClient().ocp.retryTask(7))).unanswered).toBe(true);
  });

  it('that comes byte by byte ends in time', async () => {
    const server = await startStubOcpServer((response) => {
      const timer = setInterval(() => response.write(' '), 20);
      response.on('close', () => clearInterval(timer));
    });
    expect(
      (await captureOcpError(server.createClient({}, { writeTimeoutMs: 200 }).ocp.retryTask(7))).unanswered,
    ).toBe(true);
  });

  it('is logged by its path and status, and with nothing that was sent', async () => {
    const server = await startStubOcpServer(replyWithPage([]));
    await server.createClient().ocp.listClusters();
    const call = { ocp: 'hz', method: 'GET', path: '/api/v2/ob/clusters', status: 200 };
    expect(server.loggedCalls).toEqual([{ ...call, ms: expect.any(Number) }]);
  });
});

describe('over TLS', () => {
  const file = (name: string) => readFileSync(join('test/fixtures/tls', name), 'utf8');
  const key = file('localhost-key.pem');
  const cert = file('localhost-cert.pem');
  const expired = file('localhost-expired-cert.pem');

  it('OCP is reached when its authority is named', async () => {
    const server = await startStubOcpServer(replyWithPage([]), { key, cert });
    expect(await server.createClient({ ca: cert }).ocp.listClusters()).toEqual([]);
  });

  it.each([
    ['an unknown authority', cert, undefined, 'localhost', /OCP_HZ_CA_FILE/],
    ['a certificate that has expired', expired, expired, 'localhost', /CERT_HAS_EXPIRED.*Renew/],
    ['a certificate for another name', cert, cert, '127.0.0.1', /ALTNAME_INVALID.*OCP_HZ_URL/],
  ])('%s is refused, and what helps is named', async (_what, its, ca, host, says) => {
    const server = await startStubOcpServer(replyWithPage([]), { key, cert: its });
    const { ocp } = server.createClient({ ca, url: new URL(`https://${host}:${server.port}`) });
    expect((await captureOcpError(ocp.listClusters())).message).toMatch(says);
  });
});
