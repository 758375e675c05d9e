/** What a response says about the outcome of a call, and what users are told. */
import { expect, it } from 'vitest';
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

const USER = { kind: 'user', username: 'ops', password: 'p4ss  "wörd"/+&' } as const;
const ACCESS_KEY = { kind: 'access key', id: 'AKexample77', secret: 'SKexample88' } as const;

it.each<[string, string, string, StubHandler]>([
  ['a client error', 'rejected', 'rejected', replyWithError(409, 0, '')],
  ['a rejected access key, which OCP never locks', 'rejected', 'rejected', replyWithError(401, 0, '')],
  ['a bare server error', 'unknown', 'unknown', replyWithError(500, 0, '')],
  ['a server error with a reason', 'unknown', 'rejected', replyWithError(500, 0, 'A backup runs.')],
  [
    'a server error with only a sub-error',
    'unknown',
    'rejected',
    replyWithJson(500, { successful: false, error: { subErrors: [{ message: 'No.' }] } }),
  ],
  ['a server error with an ambiguous code', 'unknown', 'rejected', replyWithError(500, 'OBE11101', '')],
  ['a server error with a definite code', 'rejected', 'rejected', replyWithError(500, 11252, '')],
  ['a failure with HTTP 200', 'rejected', 'rejected', replyWithJson(200, { successful: false })],
  [
    'a server error with HTTP 200',
    'unknown',
    'unknown',
    replyWithJson(200, { successful: false, status: 500 }),
  ],
  ['a success with HTTP 500', 'unknown', 'unknown', replyWithJson(500, { successful: true })],
  ['JSON without an envelope', 'unknown', 'unknown', replyWithJson(200, { id: 7 })],
  ['more than 16 MiB', 'unknown', 'unknown', replyWithData('x'.repeat(17_000_000))],
  ['a redirect', 'unknown', 'unknown', (response) => response.writeHead(302, { location: '/login' }).end()],
  ['a web page', 'unknown', 'unknown', replyWithText(200)],
  ["a gateway's 403", 'unknown', 'unknown', replyWithText(403)],
  ["a gateway's 404", 'unknown', 'unknown', replyWithText(404)],
  ["a gateway's 429", 'unknown', 'unknown', replyWithText(429)],
])('after %s, a read is %s and a write is %s, and each is sent once', async (_, read, write, handler) => {
  const { ocp, requests } = await stubOcp(handler);
  await expect(ocp.fetchTask(7)).rejects.toMatchObject({ outcome: read });
  await expect(ocp.retryTask(7)).rejects.toMatchObject({
    outcome: write,
    message: expect.not.stringContaining('secret page'),
  });
  expect(requests).toHaveLength(2);
});

it.each([
  [404, 0],
  [500, 'TSK10001'],
])('takes HTTP %i with code %s for a missing task', async (status, code) => {
  const { ocp } = await stubOcp(replyWithError(status, code, 'No.'));
  expect(await ocp.fetchTask(7)).toBeUndefined();
});

it('takes a web page for a missing endpoint only if other endpoints work, and this one never has', async () => {
  const { ocp } = await stubOcp(
    replyInTurn({ id: 7 }, replyWithText(200, 'OK'), replyWithText(403), replyWithText(200)),
  );
  await ocp.fetchTask(7);
  for (const outcome of ['unknown', 'unknown', 'rejected'])
    await expect(ocp.listClusters()).rejects.toMatchObject({ outcome });
  await expect(ocp.retryTask(7)).rejects.toMatchObject({ outcome: 'unknown' });
  await expect(ocp.fetchTask(18)).rejects.toThrow(/OCP_HZ_URL.*console/);
});

it.each([
  [
    'with its sub-errors first, and without duplicates',
    {
      code: 'COM10001',
      message: 'No',
      subErrors: [{ message: 'Host  h3 has\n no IDC。 ' }, null, { message: 'No.' }],
    },
    { code: 'COM10001', detail: 'Host h3 has no IDC。 No.', kind: 'idc-mismatch', certainty: 'probable' },
  ],
  [
    'up to the last whole character that fits',
    { code: '<!channel>', message: `x${'😀'.repeat(300)}` },
    { detail: `x${'😀'.repeat(199)}….` },
  ],
  ['by its status if it has no reason', null, { message: expect.stringContaining('HTTP 400') }],
])('quotes a rejection %s', async (_, error, expected) => {
  const { ocp } = await stubOcp(replyWithJson(400, { successful: false, error }));
  await expect(ocp.retryTask(7)).rejects.toHaveProperty('failure', { ocp: 'hz', ...expected });
});

it.each([
  ['IAM10003', 'OCP_EU_WEST_1_PASSWORD.*locked(?!.*quote).*5 minutes', { ...USER, password: `'p4ssw0rd"` }],
  ['IAM10004', 'quotes', { ...USER, password: "'p4ssw0rd'" }],
  ['IAM10000', 'ACCESS_KEY_ID.*clocks(?!.*minutes)', ACCESS_KEY],
  ['COM30000', 'USERNAME.*ACCESS_KEY_ID', ACCESS_KEY],
  ['COM30000', 'Because..$', USER],
  ['IAM11000', 'GET /api/v2/ob/clusters', USER],
])("gives OCP's reason for %s, and advice that matches %s", async (code, advice, login) => {
  const { ocp } = await stubOcp(replyWithError(400, code, 'Because.'), { name: 'eu-west-1', login });
  const { message } = await captureOcpError(ocp.listClusters());
  expect(message).toContain('Because.');
  expect(message).toMatch(new RegExp(advice));
});

it.each([
  [USER, USER.password],
  [USER, Buffer.from(`ops:${USER.password}`).toString('base64')],
  [ACCESS_KEY, ACCESS_KEY.id],
  [ACCESS_KEY, ACCESS_KEY.secret],
])('masks a login that OCP echoes (%#)', async (login, secret) => {
  const error = { code: secret, message: secret, subErrors: [{ message: encodeURIComponent(secret) }] };
  const { ocp, loggedCalls } = await stubOcp(
    replyWithJson(400, { successful: false, error, traceId: secret }),
    { login },
  );
  await expect(ocp.retryTask(7)).rejects.toHaveProperty('failure', { ocp: 'hz', detail: '***.' });
  expect(loggedCalls).toMatchObject([{ code: '***', traceId: '***' }]);
});

it('knows that an endpoint exists once it has rejected a call, whatever the IDs', async () => {
  const { ocp } = await stubOcp(replyInTurn(replyWithError(400, 1, 'No.'), replyWithText(200)));
  await captureOcpError(ocp.fetchSubtaskFailure(1, 2));
  await expect(ocp.fetchSubtaskFailure(3, 4)).rejects.toMatchObject({ outcome: 'unknown' });
  await expect(ocp.fetchTask(1)).rejects.toMatchObject({ outcome: 'rejected' });
});

it.each([replyWithText(200), replyWithJson(403, {})])(
  'names the URL setting if a gateway answers for the version (%#)',
  async (handler) => {
    const { ocp } = await stubOcp(handler);
    await expect(ocp.fetchVersion()).rejects.toThrow('OCP_HZ_URL');
  },
);
