/** What is read out of OCP's refusals: its codes, its reasons, and nothing of what we sent to log in. */
import { describe, expect, it } from 'vitest';
import type { OcpConnection } from '../../../src/ocp/http/connection.ts';
import {
  captureOcpError,
  replyWithError,
  replyWithJson,
  type StubHandler,
  type StubOcpServer,
  startStubOcpServer,
} from '../../support/stub-server.ts';

let server: StubOcpServer;

async function ocpThat(answer: StubHandler, more: Partial<OcpConnection> = {}) {
  server = await startStubOcpServer(answer);
  return server.createClient(more).ocp;
}

describe('the code of a refusal', () => {
  it.each<[string, StubHandler]>([
    ['a number with 400', replyWithError(400, 4001, 'x')],
    ['a text with 500', replyWithError(500, 'TSK10001', 'x')],
    ['a text with 200', replyWithJson(200, { successful: false, error: { code: 'TSK10001' } })],
    ['only HTTP 404', replyWithError(404, 0, 'x')],
  ])('says that there is no such task: %s', async (_, answer) => {
    const ocp = await ocpThat(answer);
    expect(await ocp.fetchTask(7)).toBeUndefined();
    expect(server.requests).toHaveLength(1);
  });

  it.each([
    ['OBE11015', '', false],
    [11252, '', false],
    [0, 'A backup runs.', false],
    [0, '', true],
  ])('a server error with a reason is an answer: %j, %j', async (code, reason, unanswered) => {
    const ocp = await ocpThat(replyWithError(500, code, reason));
    expect((await captureOcpError(ocp.retryTask(7))).unanswered).toBe(unanswered);
  });
});

describe('a refusal', () => {
  it('has the reasons beneath first, each once', async () => {
    const subErrors = [{ message: 'Host h3 is\n offline' }, null, { message: null }, { message: 'No.' }];
    const error = { code: 'COM10001', message: 'No.', subErrors };
    const ocp = await ocpThat(replyWithJson(400, { successful: false, error }));
    const { failure } = await captureOcpError(ocp.retryTask(7));
    expect(failure).toEqual({
      message: 'OCP hz refused: Host h3 is offline. No.',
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
    const ocp = await ocpThat(replyWithError(status, code, reason), { login });
    const { failure } = await captureOcpError(ocp.listClusters());
    expect(failure.message).toMatch(new RegExp(`${reason}.*OCP_HZ_`));
  });

  it('is cut when it is long', async () => {
    const long = 'no '.repeat(50_000);
    const ocp = await ocpThat(
      replyWithJson(400, { successful: false, error: { code: long, message: long } }),
    );
    expect(JSON.stringify((await captureOcpError(ocp.retryTask(7))).failure).length).toBeLessThan(600);
  });

  const LOGINS: readonly OcpConnection['login'][] = [
    { kind: 'access key', id: 'AKexample77', secret: 'SKexample88' },
    { kind: 'user', username: 'ops', password: 'p4ss "word"/+&' },
  ];
  const REPEATED: readonly [string, (header: string) => string][] = [
    ['as it is', (header) => `bad header Authorization: ${header}`],
    ['without its scheme', (header) => `bad value ${header.slice(header.indexOf(' ') + 1)}`],
    ['as in an address', (header) => encodeURIComponent(header)],
    ['decoded', (header) => Buffer.from(header.split(' ')[1] ?? '', 'base64').toString()],
  ];
  const CASES = LOGINS.flatMap((login) => REPEATED.map(([how, of]) => ({ login, how, of })));

  it.each(CASES)('shows nothing of our login that it repeats: $login.kind, $how', async ({ login, of }) => {
    const ocp = await ocpThat(
      (response, request) => {
        const said = of(request.headers.authorization ?? '');
        const error = { code: said, message: said, subErrors: [{ message: said }] };
        replyWithJson(400, { successful: false, error })(response, request);
      },
      { login },
    );
    const shown = JSON.stringify((await captureOcpError(ocp.retryTask(7))).failure);
    const secrets = login.kind === 'user' ? [login.password] : [login.id, login.secret];
    for (const secret of secrets)
      for (const spelled of [secret, encodeURIComponent(secret), JSON.stringify(secret).slice(1, -1)])
        expect(shown).not.toContain(spelled);
    if (login.kind === 'user')
      expect(shown).not.toContain(Buffer.from(`ops:${login.password}`).toString('base64').slice(0, 20));
  });
});
