/**
 * What a response says about the outcome of a call, and what users are told. A stub server plays OCP hz.
 *
 * `fetchTask` stands for any read, and `retryTask` for any write. The client logs in with an access key, unless a test
 * gives it a password.
 */
import { describe, expect, it } from 'vitest';
import type { OcpConnection } from '../../../../src/ocp/http/connection.ts';
import {
  captureOcpError,
  replyInTurn,
  replyWithData,
  replyWithError,
  replyWithJson,
  replyWithText,
  type StubHandler,
  stubOcp,
} from '../../../support/ocp/stub-server.ts';

const PASSWORD_LOGIN = { kind: 'user', username: 'ops', password: 'p4ss  "wörd"/+&' } as const;
const KEY_LOGIN = { kind: 'access key', id: 'AKexample77', secret: 'SKexample88' } as const;
/** What OCP sends if an error has no code. */
const NO_CODE = 0;

function replyWithWebPage(status: number): StubHandler {
  return replyWithText(status, '\n<html>secret page</html>');
}

describe('the outcome of a failed call', () => {
  interface FailedResponseCase {
    response: string;
    reply: StubHandler;
  }

  /** Makes one read and one write. Also checks that neither is repeated, and that no web page is quoted. */
  async function fetchOutcomes(reply: StubHandler) {
    const { ocp, requests } = await stubOcp(reply);
    const readError = await captureOcpError(ocp.fetchTask(7));
    const writeError = await captureOcpError(ocp.retryTask(7));

    expect(requests).toHaveLength(2);
    expect(writeError.message).not.toContain('secret page');
    return { read: readError.outcome, write: writeError.outcome };
  }

  it.each<FailedResponseCase>([
    { response: 'a client error', reply: replyWithError(409, NO_CODE, '') },
    {
      response: 'a rejected access key, which needs no backoff since OCP never locks it',
      reply: replyWithError(401, NO_CODE, ''),
    },
    {
      response: 'a server error whose code has only one meaning (a metadata cluster)',
      reply: replyWithError(500, 11252, ''),
    },
    { response: 'a failure with HTTP 200', reply: replyWithJson(200, { successful: false }) },
  ])('is "rejected" after $response, because OCP has clearly refused', async ({ reply }) => {
    expect(await fetchOutcomes(reply)).toEqual({ read: 'rejected', write: 'rejected' });
  });

  // Any reason shows that OCP did not execute a write, but a read may just have hit a passing fault.
  it.each<FailedResponseCase>([
    { response: 'a message', reply: replyWithError(500, NO_CODE, 'A backup runs.') },
    {
      response: 'a sub-error',
      reply: replyWithJson(500, { successful: false, error: { subErrors: [{ message: 'No.' }] } }),
    },
    { response: 'an ambiguous code ("cannot connect")', reply: replyWithError(500, 'OBE11101', '') },
  ])('is "rejected" only for a write if a server error gives $response as its reason', async ({ reply }) => {
    expect(await fetchOutcomes(reply)).toEqual({ read: 'unknown', write: 'rejected' });
  });

  it.each<FailedResponseCase>([
    { response: 'a server error without a reason', reply: replyWithError(500, NO_CODE, '') },
    {
      response: 'a server error without a reason that comes with HTTP 200',
      reply: replyWithJson(200, { successful: false, status: 500 }),
    },
    { response: 'a success with HTTP 500', reply: replyWithJson(500, { successful: true }) },
    { response: "JSON without OCP's envelope", reply: replyWithJson(200, { id: 7 }) },
    { response: 'a response above the limit of 16 MiB', reply: replyWithData('x'.repeat(17_000_000)) },
    { response: 'a redirect', reply: (response) => response.writeHead(302, { location: '/login' }).end() },
    { response: 'a web page', reply: replyWithWebPage(200) },
    { response: "a gateway's 403 page", reply: replyWithWebPage(403) },
    { response: "a gateway's 404 page", reply: replyWithWebPage(404) },
    { response: "a gateway's 429 page", reply: replyWithWebPage(429) },
  ])('is "unknown" after $response, which does not show what OCP did', async ({ reply }) => {
    expect(await fetchOutcomes(reply)).toEqual({ read: 'unknown', write: 'unknown' });
  });
});

describe('a redirect', () => {
  async function captureMessage(status: number, location: string) {
    const { ocp } = await stubOcp((response) => response.writeHead(status, { location }).end('<html>'));
    return (await captureOcpError(ocp.listClusters())).message;
  }

  it.each([301, 302, 307, 308])(
    "with HTTP %i to the same endpoint names the OCP's other address",
    async (status) => {
      const message = await captureMessage(status, 'https://ocp.example.com/hz/api/v2/ob/clusters?page=1');

      expect(message).toContain('to https://ocp.example.com/hz (');
      expect(message).toContain('put it in OCP_HZ_URL');
    },
  );

  it('to a login page names only its server, because the rest may hold a secret', async () => {
    const message = await captureMessage(
      302,
      'https://ops:hunter@sso.example.com/login;id=hunter?token=hunter',
    );

    expect(message).toContain('https://sso.example.com');
    expect(message).not.toContain('hunter');
  });

  it('to an invalid address is an unexpected response', async () => {
    expect(await captureMessage(301, 'https://')).toContain('instead of API data (HTTP 301)');
  });
});

describe('a task that does not exist', () => {
  it('is recognized by HTTP 404', async () => {
    const { ocp } = await stubOcp(replyWithError(404, NO_CODE, 'No.'));

    expect(await ocp.fetchTask(7)).toBeUndefined();
  });

  it('is recognized by OCP\'s code for "not found", even with HTTP 500', async () => {
    const { ocp } = await stubOcp(replyWithError(500, 'TSK10001', 'No.'));

    expect(await ocp.fetchTask(7)).toBeUndefined();
  });
});

// OCP serves its console page, with HTTP 200, for an API path that its version does not have.
describe('a web page instead of API data', () => {
  /** Connects a client that has read task 7, and gets `reply` from then on. */
  async function connectAfterSuccess(reply: StubHandler) {
    const { ocp } = await stubOcp(replyInTurn({ id: 7 }, reply));
    await ocp.fetchTask(7);
    return ocp;
  }

  it('counts as a rejected read if another endpoint has worked, and this one never has', async () => {
    const ocp = await connectAfterSuccess(replyWithWebPage(200));

    await expect(ocp.listClusters()).rejects.toMatchObject({ outcome: 'rejected' });
  });

  it('does not count as a rejected read if it is only plain text', async () => {
    const ocp = await connectAfterSuccess(replyWithText(200, 'OK'));

    await expect(ocp.listClusters()).rejects.toMatchObject({ outcome: 'unknown' });
  });

  it("does not count as a rejected read if it is a gateway's error page", async () => {
    const ocp = await connectAfterSuccess(replyWithWebPage(403));

    await expect(ocp.listClusters()).rejects.toMatchObject({ outcome: 'unknown' });
  });

  it('never counts as a rejected write, which a gateway may have forwarded', async () => {
    const ocp = await connectAfterSuccess(replyWithWebPage(200));

    await expect(ocp.retryTask(7)).rejects.toMatchObject({ outcome: 'unknown' });
  });

  it('is blamed on the URL setting if the same endpoint has worked for another ID', async () => {
    const ocp = await connectAfterSuccess(replyWithWebPage(200));

    // The advice says that the URL must not include the path of a console page.
    await expect(ocp.fetchTask(18)).rejects.toThrow(/OCP_HZ_URL.*console/);
  });

  it('is judged in the same way after a rejection, which also shows that an endpoint works', async () => {
    const { ocp } = await stubOcp(replyInTurn(replyWithError(400, 1, 'No.'), replyWithWebPage(200)));
    await captureOcpError(ocp.fetchSubtaskFailure(1, 2));

    const sameEndpointError = await captureOcpError(ocp.fetchSubtaskFailure(3, 4));
    const otherEndpointError = await captureOcpError(ocp.fetchTask(1));

    // The endpoint that has answered exists, so its page proves nothing. The other one counts as missing in this OCP.
    expect(sameEndpointError.outcome).toBe('unknown');
    expect(otherEndpointError.outcome).toBe('rejected');
  });
});

describe("a gateway's own response", () => {
  it.each([
    { status: 401, advice: 'A gateway or firewall may have refused the call. Otherwise, check OCP_HZ_URL.' },
    { status: 403, advice: 'A gateway or firewall may have refused the call. Otherwise, check OCP_HZ_URL.' },
    { status: 407, advice: 'A gateway or firewall may have refused the call. Otherwise, check OCP_HZ_URL.' },
    { status: 429, advice: 'A gateway or firewall may have refused the call. Otherwise, check OCP_HZ_URL.' },
    { status: 502, advice: 'OCP may be down. Otherwise, check OCP_HZ_URL.' },
    { status: 503, advice: 'OCP may be down. Otherwise, check OCP_HZ_URL.' },
    { status: 504, advice: 'OCP may be down. Otherwise, check OCP_HZ_URL.' },
    { status: 404, advice: 'Check OCP_HZ_URL, which must not include the path of a console page.' },
  ])('with HTTP $status gets the advice $advice in the error and the log', async ({ status, advice }) => {
    const { ocp, loggedCalls } = await stubOcp(replyWithWebPage(status));

    const message = `OCP hz returned a web page instead of API data (HTTP ${status}). ${advice}`;
    await expect(ocp.listClusters()).rejects.toMatchObject({ message, outcome: 'unknown' });
    expect(loggedCalls).toMatchObject([{ error: message }]);
  });
});

describe('the version, which is the only response without an envelope', () => {
  it.each([
    { response: 'a web page', reply: replyWithWebPage(200), suspect: 'OCP_HZ_URL' },
    { response: "a gateway's JSON error", reply: replyWithJson(403, {}), suspect: 'gateway' },
  ])('is not read from $response, and the error names $suspect', async ({ reply, suspect }) => {
    const { ocp } = await stubOcp(reply);

    await expect(ocp.fetchVersion()).rejects.toThrow(suspect);
  });
});

describe('a rejection', () => {
  async function fetchFailure(error: object | null) {
    const { ocp } = await stubOcp(replyWithJson(400, { successful: false, error }));
    return (await captureOcpError(ocp.retryTask(7))).failure;
  }

  it('is quoted in one line, with its sub-errors first and without duplicates', async () => {
    const failure = await fetchFailure({
      code: 'COM10001',
      message: 'No',
      subErrors: [{ message: 'Host  h3 has\n no IDC。 ' }, null, { message: 'No.' }],
    });

    // The code is a general one, so the kind is a guess from the word "IDC".
    // Each reason ends as a sentence, in English or Chinese, so "No" and "No." are the same.
    expect(failure).toEqual({
      ocp: 'hz',
      code: 'COM10001',
      detail: 'Host h3 has no IDC。 No.',
      kind: 'idc-mismatch',
      certainty: 'probable',
    });
  });

  it('is quoted up to the last whole character within 400 UTF-16 units', async () => {
    const failure = await fetchFailure({ message: `x${'😀'.repeat(300)}` });

    // An emoji has two units, so after the x the 200th would be cut in half. An ellipsis and a period mark the cut.
    expect(failure).toEqual({ ocp: 'hz', detail: `x${'😀'.repeat(199)}….` });
  });

  it('loses a code that could be Slack markup', async () => {
    expect(await fetchFailure({ code: '<!channel>', message: 'No.' })).toEqual({ ocp: 'hz', detail: 'No.' });
  });

  it('is described by its HTTP status if it has no reason', async () => {
    expect(await fetchFailure(null)).toEqual({ ocp: 'hz', message: expect.stringContaining('HTTP 400') });
  });
});

describe('the message for a rejection by OCP eu-west-1, which always quotes its reason', () => {
  interface ResponseBodyCase {
    title: string;
    code: string;
    login: OcpConnection['login'];
    advice: RegExp;
  }

  // IAM10000, IAM10003 and IAM10004 are all codes for a rejected login, after which only a password has a backoff of
  // 5 minutes. Quotes around a password may be left over from an env file, but only if they match.
  it.each<ResponseBodyCase>([
    {
      title: 'names the setting, the lockout and the backoff for a password, but not its unmatched quotes',
      code: 'IAM10003',
      login: { ...PASSWORD_LOGIN, password: `'p4ssw0rd"` },
      advice: /OCP_EU_WEST_1_PASSWORD.*locked(?!.*quote).*5 minutes/,
    },
    {
      title: 'points out that a rejected password is enclosed in quotes',
      code: 'IAM10004',
      login: { ...PASSWORD_LOGIN, password: "'p4ssw0rd'" },
      advice: /quotes/,
    },
    {
      title: 'names the settings and the clocks for a rejected access key, but no backoff',
      code: 'IAM10000',
      login: KEY_LOGIN,
      advice: /ACCESS_KEY_ID.*clocks(?!.*minutes)/,
    },
    {
      title: 'suggests a username instead of the access key if OCP cannot decrypt a request',
      code: 'COM30000',
      login: KEY_LOGIN,
      advice: /USERNAME.*ACCESS_KEY_ID/,
    },
    {
      // The only advice for this code is to use a username, so there is none to add.
      title: 'ends with that reason if OCP cannot decrypt a request although a username is used',
      code: 'COM30000',
      login: PASSWORD_LOGIN,
      advice: /Because\."$/,
    },
    {
      title: 'names the call for which a permission is missing',
      code: 'IAM11000',
      login: PASSWORD_LOGIN,
      advice: /GET \/api\/v2\/ob\/clusters/,
    },
  ])('$title', async ({ code, login, advice }) => {
    const { ocp } = await stubOcp(replyWithError(400, code, 'Because.'), { name: 'eu-west-1', login });

    const { message } = await captureOcpError(ocp.listClusters());

    expect(message).toContain('Because.');
    expect(message).toMatch(advice);
  });
});

describe('a login that OCP echoes', () => {
  it.each([
    { part: 'the password', login: PASSWORD_LOGIN, secret: PASSWORD_LOGIN.password },
    {
      part: 'the Basic authorization header',
      login: PASSWORD_LOGIN,
      secret: Buffer.from(`ops:${PASSWORD_LOGIN.password}`).toString('base64'),
    },
    { part: "the access key's ID", login: KEY_LOGIN, secret: KEY_LOGIN.id },
    { part: "the access key's secret", login: KEY_LOGIN, secret: KEY_LOGIN.secret },
  ])(
    'has $part masked in every field of the error and the log, even if URL-encoded',
    async ({ login, secret }) => {
      const error = { code: secret, message: secret, subErrors: [{ message: encodeURIComponent(secret) }] };
      const reply = replyWithJson(400, { successful: false, error, traceId: secret });
      const { ocp, loggedCalls } = await stubOcp(reply, { login });

      const { failure } = await captureOcpError(ocp.retryTask(7));

      // Both messages become `***`, and are quoted once, as a sentence. The failure drops a code that is not a plain
      // word.
      expect(failure).toEqual({ ocp: 'hz', detail: '***.' });
      expect(loggedCalls).toMatchObject([{ code: '***', traceId: '***' }]);
    },
  );
});
