/** OCP's text may contain secrets that Moveout has never seen, such as the password of OCP's monitoring user. */
import { describe, expect, it } from 'vitest';
import { captureOcpError, replyWithData, replyWithError, stubOcp } from '../../support/ocp/stub-server.ts';

const PARAMS = {
  address: '10.0.0.1',
  port: 2881,
  rootSysPassword: 'Example-pwd=1',
  proxyroPassword: 'passwd',
};

describe.each([
  'ALTER USER monitor IDENTIFIED BY "Example-22"',
  "create user monitor identified\nby\n'Example-22'",
  "SET PASSWORD FOR monitor = 'Example-22'",
  "SELECT PASSWORD('Example-22')",
  String.raw`body={\"rootSysPassword\":\"Example-22\"}`,
  String.raw`body={\\\"password\\\": \\\"a b,Example-22\\\"}`,
  String.raw`{\u0022password\u0022:\u0022Example-22\u0022}`,
  '{&quot;password&quot;:&quot;Example-22&quot;}',
  'login?password%3DExample-22',
  'passwd = a,b) Example-22',
  'secret: Example-22',
  'oss://bucket?access_key=Example-22',
  'accessKeyId=Example-22',
  String.raw`obclient -p'it'\''s Example-22'`,
  'agent --password Example-22',
  'sshpass -p Example-22 ssh',
  'http://monitor:Example-22@10.0.0.1',
  '-----BEGIN RSA PRIVATE KEY-----\nExample-22',
  `Cannot use ${PARAMS.rootSysPassword}`,
])('the secret in %j', (text) => {
  it("is withheld from a subtask's failure", async () => {
    const { ocp } = await stubOcp(replyWithData({ log: text }));

    expect((await ocp.fetchSubtaskFailure(1, 2, [PARAMS.proxyroPassword]))?.detail).toBeUndefined();
  });

  it('is removed from a rejection and its log entry', async () => {
    const { ocp, loggedCalls } = await stubOcp(replyWithError(400, 'OBE19999', text));
    const error = await captureOcpError(ocp.takeOver(PARAMS));

    expect(JSON.stringify([error, error.stack, loggedCalls])).not.toContain('Example');
  });

  it("is removed from a precheck's objection and its log entry", async () => {
    const { ocp, loggedCalls } = await stubOcp(replyWithData({ result: { valid: false, messages: [text] } }));
    const precheck = await ocp.precheckTakeover(PARAMS);

    expect(JSON.stringify([precheck, loggedCalls])).not.toContain('Example');
  });
});

it.each([
  "Access denied for user 'root' (using password: YES).",
  "The password for 'root' is wrong.",
  'The cluster secrets:1001 is busy.',
  'The command mkdir -p /data failed on ob-prod at http://10.0.0.1:62888/run.',
])('quotes the harmless rejection %j in full', async (detail) => {
  const { ocp } = await stubOcp(replyWithError(400, 'OBE19999', detail));

  await expect(ocp.retryTask(1)).rejects.toMatchObject({ failure: { detail } });
});

it("masks Moveout's login in a subtask's log and in a precheck's objection", async () => {
  const text = 'Cannot use Example-22';
  const reply = replyWithData({ log: text, result: { valid: false, messages: [text] } });
  const { ocp } = await stubOcp(reply, {
    login: { kind: 'user', username: 'admin', password: 'Example-22' },
  });

  expect(await ocp.fetchSubtaskFailure(1, 2)).toEqual({ detail: 'Cannot use ***' });
  expect(await ocp.precheckTakeover(PARAMS)).toMatchObject({ objections: [{ detail: 'Cannot use ***' }] });
});
