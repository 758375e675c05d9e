/**
 * OCP's text may contain secrets that Moveout has never seen, such as the password of OCP's monitoring user. They are
 * recognized by the label before them. Every secret in this file begins with "Example".
 *
 * A subtask's log with such a label is not quoted at all. In any other text, everything after the label is masked, as
 * are the passwords that Moveout has sent. OBE19999 is an error code without any special meaning.
 */
import { describe, expect, it } from 'vitest';
import { captureOcpError, replyWithData, replyWithError, stubOcp } from '../../support/ocp/stub-server.ts';

/** Both passwords look like labels, so masking them carelessly would hide a label or reveal their beginning. */
const TAKEOVER = {
  address: '10.0.0.1',
  port: 2881,
  rootSysPassword: 'Example-pwd=1',
  proxyroPassword: 'passwd',
};

describe.each([
  { place: 'an ALTER USER statement', text: 'ALTER USER monitor IDENTIFIED BY "Example-22"' },
  { place: 'a statement of several lines', text: "create user monitor identified\nby\n'Example-22'" },
  { place: 'a SET PASSWORD statement', text: "SET PASSWORD FOR monitor = 'Example-22'" },
  { place: "SQL's PASSWORD function", text: "SELECT PASSWORD('Example-22')" },
  { place: 'escaped JSON', text: String.raw`body={\"rootSysPassword\":\"Example-22\"}` },
  { place: 'JSON that was escaped twice', text: String.raw`body={\\\"password\\\": \\\"a b,Example-22\\\"}` },
  { place: 'JSON with Unicode escapes', text: String.raw`{\u0022password\u0022:\u0022Example-22\u0022}` },
  { place: 'JSON with HTML entities', text: '{&quot;password&quot;:&quot;Example-22&quot;}' },
  { place: 'a URL-encoded query', text: 'login?password%3DExample-22' },
  { place: 'a value with separators', text: 'passwd = a,b) Example-22' },
  { place: 'a field called "secret"', text: 'secret: Example-22' },
  { place: "a storage URL's query", text: 'oss://bucket?access_key=Example-22' },
  { place: 'the ID of an access key', text: 'accessKeyId=Example-22' },
  { place: 'a quoted -p option', text: String.raw`obclient -p'it'\''s Example-22'` },
  { place: 'a --password option', text: 'agent --password Example-22' },
  { place: 'an sshpass command', text: 'sshpass -p Example-22 ssh' },
  { place: "a URL's login", text: 'http://monitor:Example-22@10.0.0.1' },
  { place: 'a private key', text: '-----BEGIN RSA PRIVATE KEY-----\nExample-22' },
  // The root password itself has the label `pwd=`, so this also works for a log, whose reader is not told that
  // password.
  { place: 'a sentence that quotes the root password', text: `Cannot use ${TAKEOVER.rootSysPassword}` },
])('a secret in $place', ({ text }) => {
  it("keeps a subtask's log from being quoted at all", async () => {
    const { ocp } = await stubOcp(replyWithData({ log: text }));

    // Masking this known password first would hide the label `passwd`.
    const failure = await ocp.fetchSubtaskFailure(1, 2, [TAKEOVER.proxyroPassword]);

    expect(failure?.detail).toBeUndefined();
  });

  it('is removed from a rejection and its log entry', async () => {
    const { ocp, loggedCalls } = await stubOcp(replyWithError(400, 'OBE19999', text));

    const error = await captureOcpError(ocp.takeOver(TAKEOVER));

    expect(JSON.stringify([error, error.stack, loggedCalls])).not.toContain('Example');
  });

  it("is removed from a precheck's objection and its log entry", async () => {
    const { ocp, loggedCalls } = await stubOcp(replyWithData({ result: { valid: false, messages: [text] } }));

    const precheck = await ocp.precheckTakeover(TAKEOVER);

    expect(JSON.stringify([precheck, loggedCalls])).not.toContain('Example');
  });
});

describe('a rejection without a secret', () => {
  it.each([
    { lookalike: "MySQL's password flag", detail: "Access denied for user 'root' (using password: YES)." },
    { lookalike: 'the word "password" in a sentence', detail: "The password for 'root' is wrong." },
    { lookalike: 'a cluster called "secrets"', detail: 'The cluster secrets:1001 is busy.' },
    {
      lookalike: 'a -p without a value, and a URL with a port',
      detail: 'The command mkdir -p /data failed on ob-prod at http://10.0.0.1:62888/run.',
    },
  ])('is quoted in full, although it contains $lookalike', async ({ detail }) => {
    const { ocp } = await stubOcp(replyWithError(400, 'OBE19999', detail));

    await expect(ocp.retryTask(1)).rejects.toMatchObject({ failure: { detail } });
  });
});

describe("the password of Moveout's own login", () => {
  const login = { kind: 'user', username: 'admin', password: 'Example-22' } as const;

  it("is masked in a subtask's log, even without a label", async () => {
    const { ocp } = await stubOcp(replyWithData({ log: 'Cannot use Example-22' }), { login });

    expect(await ocp.fetchSubtaskFailure(1, 2)).toEqual({ detail: 'Cannot use ***' });
  });

  it("is masked in a precheck's objection, even without a label", async () => {
    const result = { valid: false, messages: ['Cannot use Example-22'] };
    const { ocp } = await stubOcp(replyWithData({ result }), { login });

    expect(await ocp.precheckTakeover(TAKEOVER)).toMatchObject({
      objections: [{ detail: 'Cannot use ***' }],
    });
  });
});
