/** Parsing of OCP's error responses: codes and reasons are kept, and login credentials are redacted. */
import { describe, expect, it } from 'vitest';
import type { OcpConnection } from '../../../../src/ocp/http/connection.ts';
import {
  captureOcpError,
  replyWithError,
  replyWithJson,
  type StubHandler,
  type StubOcpServer,
  startStubOcpServer,
} from '../../../support/stub-server.ts';

let server: StubOcpServer;

async function createStubClient(handler: StubHandler, overrides: Partial<OcpConnection> = {}) {
  server = await startStubOcpServer(handler);
  return server.createClient(overrides).ocp;
}

describe('an error code', () => {
  it.each<[string, StubHandler]>([
    ['a number with HTTP 400', replyWithError(400, 4001, 'x')],
    ['a string with HTTP 500', replyWithError(500, 'TSK10001', 'x')],
    ['a string with HTTP 200', replyWithJson(200, { successful: false, error: { code: 'TSK10001' } })],
    ['only HTTP 404', replyWithError(404, 0, 'x')],
  ])('identifies a missing task: %s', async (_, handler) => {
    const ocp = await createStubClient(handler);
    expect(await ocp.fetchTask(7)).toBeUndefined();
    expect(server.requests).toHaveLength(1);
  });

  it.each([
    ['OBE11015', '', false],
    [11252, '', false],
    [0, 'A backup runs.', false],
    [0, '', true],
  ])('or a reason makes a server error a definite rejection: %j, %j', async (code, reason, isUnknown) => {
    const ocp = await createStubClient(replyWithError(500, code, reason));
    expect((await captureOcpError(ocp.retryTask(7))).outcome === 'unknown').toBe(isUnknown);
  });

  it.each([
    [500, 'COM10000', 'unknown'],
    [500, 'OBE11101', 'unknown'],
    [500, 'IAM10017', 'rejected'],
    [400, 'COM10000', 'rejected'],
  ])('makes a failed read a rejection only if it is definite: HTTP %i, %s', async (status, code, outcome) => {
    const ocp = await createStubClient(replyWithError(status, code, 'Something failed.'));
    expect(await captureOcpError(ocp.listTasks(7))).toMatchObject({ outcome });
  });
});

describe('a rejection', () => {
  it('lists the sub-errors first, without duplicates', async () => {
    const subErrors = [{ message: 'Host h3 is\n offline' }, null, { message: null }, { message: 'No.' }];
    const error = { code: 'COM10001', message: 'No.', subErrors };
    const ocp = await createStubClient(replyWithJson(400, { successful: false, error }));
    const { failure } = await captureOcpError(ocp.retryTask(7));
    expect(failure).toEqual({
      detail: 'Host h3 is offline. No.',
      ocp: 'hz',
      code: 'COM10001',
    });
  });

  it.each<[string, number, string | number, OcpConnection['login']]>([
    ['Account locked.', 401, 'IAM10003', { kind: 'user', username: 'ops', password: 'p4ssw0rd' }],
    ['Password expired.', 400, 'IAM10005', { kind: 'user', username: 'ops', password: 'p4ssw0rd' }],
    ['Signature mismatch.', 401, 0, { kind: 'access key', id: 'AKexample77', secret: 'SKexample88' }],
    ['Cannot decrypt.', 500, 'COM30000', { kind: 'access key', id: 'AKexample77', secret: 'SKexample88' }],
  ])("gives OCP's reason before the settings to check: %s", async (reason, status, code, login) => {
    const ocp = await createStubClient(replyWithError(status, code, reason), { login });
    const { failure } = await captureOcpError(ocp.listClusters());
    expect(failure.detail).toContain(reason);
    expect(failure.message).toContain('OCP_HZ_');
  });

  it('is truncated when it is long', async () => {
    const long = 'no '.repeat(50_000);
    const ocp = await createStubClient(
      replyWithJson(400, { successful: false, error: { code: long, message: long } }),
    );
    expect(JSON.stringify((await captureOcpError(ocp.retryTask(7))).failure).length).toBeLessThan(600);
  });

  const LOGINS: readonly OcpConnection['login'][] = [
    { kind: 'access key', id: 'AKexample77', secret: 'SKexample88' },
    { kind: 'user', username: 'ops', password: 'p4ss "word"/+&' },
  ];
  const ECHOES: readonly [string, (header: string) => string][] = [
    ['verbatim', (header) => `bad header Authorization: ${header}`],
    ['without its scheme', (header) => `bad value ${header.slice(header.indexOf(' ') + 1)}`],
    ['URL-encoded', (header) => encodeURIComponent(header)],
    ['decoded', (header) => Buffer.from(header.split(' ')[1] ?? '', 'base64').toString()],
  ];
  const CASES = LOGINS.flatMap((login) => ECHOES.map(([form, echo]) => ({ login, form, echo })));

  it.each(CASES)('redacts echoed login credentials: $login.kind, $form', async ({ login, echo }) => {
    const ocp = await createStubClient(
      (response, request) => {
        const echoed = echo(request.headers.authorization ?? '');
        const error = { code: echoed, message: echoed, subErrors: [{ message: echoed }] };
        replyWithJson(400, { successful: false, error })(response, request);
      },
      { login },
    );
    const failureJson = JSON.stringify((await captureOcpError(ocp.retryTask(7))).failure);
    const secrets = login.kind === 'user' ? [login.password] : [login.id, login.secret];
    for (const secret of secrets)
      for (const encoded of [secret, encodeURIComponent(secret), JSON.stringify(secret).slice(1, -1)])
        expect(failureJson).not.toContain(encoded);
    if (login.kind === 'user')
      expect(failureJson).not.toContain(Buffer.from(`ops:${login.password}`).toString('base64').slice(0, 20));
  });
});
