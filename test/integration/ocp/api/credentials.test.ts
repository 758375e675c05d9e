/** The export of a cluster's credentials. OCP encrypts them with a key, which its response may echo. */
import { describe, expect, it } from 'vitest';
import type { OcpError } from '../../../../src/ports/ocp-client.ts';
import {
  captureOcpError,
  dropConnection,
  replyWithData,
  replyWithError,
  replyWithJson,
  replyWithText,
  type StubHandler,
  stubOcp,
} from '../../../support/ocp/stub-server.ts';

const KEY = 'Correct-horse-7';
/** The shortest encrypted text that is likely: an initialization vector and one AES block, in Base64. */
const CIPHER = 'q3Zr+8Lw0TnVh/1sKe9YbD4uXo2MfA7cJi5GpR6yWtE=';
/** Its name is unsafe both in a URL and as a file name. */
const SHOP = { ocp: 'hz', id: 5, name: 'shop/a&b', obClusterId: 1001 };
/** The configured endpoint. Its leading `//` must not be taken for a host name. */
const credentialExport = { path: '//own/{clusterId}?name={clusterName}&id={obClusterId}' };

describe('an export through the configured endpoint', () => {
  it('fills the cluster into the path, sorts the query for the signature, and sends the key in the body', async () => {
    const { ocp, requests, requestBodies } = await stubOcp(replyWithText(200, CIPHER), {
      credentialExport,
    });

    await ocp.exportCredentials(SHOP, KEY);

    expect(requests).toEqual(['POST //own/5?id=1001&name=shop%2Fa%26b']);
    expect(requestBodies).toEqual([{ secret: KEY }]);
  });

  it('returns the file unchanged, under a safe name', async () => {
    // Only a `<` at the beginning would make it a web page.
    const { ocp } = await stubOcp(replyWithText(200, `${CIPHER}<`), { credentialExport });

    // The name has the cluster's name, with `_` for each unsafe character, and its OceanBase ID.
    expect(await ocp.exportCredentials(SHOP, KEY)).toEqual({
      name: 'shop_a_b-1001-credentials.osf',
      bytes: Buffer.from(`${CIPHER}<`),
    });
  });

  it.each([
    { format: 'binary data', file: Buffer.from([0x50, 0x4b, 0xff, 0x00]) },
    { format: 'hex digits', file: Buffer.from('9f'.repeat(32)) },
    { format: 'a table with encrypted passwords', file: Buffer.from(`user,password\nroot,${CIPHER}\n`) },
  ])("accepts $format, because the real file's format is unknown", async ({ file }) => {
    const { ocp } = await stubOcp((response) => void response.end(file), { credentialExport });

    expect((await ocp.exportCredentials(SHOP, KEY)).bytes).toEqual(file);
  });

  it('makes a manual export unnecessary', async () => {
    const { ocp } = await stubOcp({}, { credentialExport });

    expect(ocp.needsManualExport).toBe(false);
  });
});

describe('an export that returns no encrypted file', () => {
  it.each<{ response: string; reply: StubHandler; outcome: OcpError['outcome'] }>([
    {
      // Despite HTTP 500, this is OCP's own answer, unlike the gateway's page below.
      response: "OCP's error that echoes the key",
      reply: replyWithError(500, KEY, KEY),
      outcome: 'rejected',
    },
    // These responses are complete, but an encrypted file is not JSON, not empty, not HTML and not plain text.
    { response: 'a JSON envelope', reply: replyWithData({ traceId: CIPHER }), outcome: 'rejected' },
    { response: 'JSON null', reply: replyWithJson(200, null), outcome: 'rejected' },
    { response: 'an empty body', reply: replyWithText(200, ''), outcome: 'rejected' },
    { response: 'a web page', reply: replyWithText(200, `\n<html>${CIPHER}</html>`), outcome: 'rejected' },
    { response: 'a refusal in plain text', reply: replyWithText(200, 'Access denied'), outcome: 'rejected' },
    {
      response: 'a refusal with a long path and a trace ID',
      reply: replyWithText(
        200,
        'Access denied: /api/v2/ob/clusters/1000002/credentials/export traceId=123e4567-e89b-12d3-a456-426614174000',
      ),
      outcome: 'rejected',
    },
    { response: 'a refusal in Chinese', reply: replyWithText(200, '拒绝访问'), outcome: 'rejected' },
    {
      response: 'a readable table',
      reply: replyWithText(200, 'cluster,tenant,user,password\nshop,sys,root,Hunter-2\n'),
      outcome: 'rejected',
    },
    {
      // Anyone could open such a file.
      response: 'a file that contains the key',
      reply: replyWithText(200, `${CIPHER} secret=${KEY}`),
      outcome: 'rejected',
    },
    // Only HTTP 200 can bring a file, and redirects are not followed.
    { response: 'a redirect', reply: replyWithText(302, CIPHER), outcome: 'rejected' },
    { response: "a gateway's error page", reply: replyWithText(500), outcome: 'unknown' },
    { response: 'a dropped connection', reply: dropConnection, outcome: 'unknown' },
    // OCP refuses such a call before it does anything.
    { response: 'a rate limit', reply: replyWithError(429, 0, KEY), outcome: 'not-sent' },
  ])(
    'fails as $outcome after $response, without retrying or revealing the key',
    async ({ reply, outcome }) => {
      const { ocp, requests, loggedCalls } = await stubOcp(reply, { credentialExport });

      const error = await captureOcpError(ocp.exportCredentials(SHOP, KEY));

      expect(error.outcome).toBe(outcome);
      expect(requests).toHaveLength(1);
      expect(JSON.stringify([error, String(error.cause), loggedCalls])).not.toContain(KEY);
    },
  );

  it.each([
    { sender: 'a gateway', reply: replyWithText(403), suspect: 'gateway or firewall' },
    { sender: 'OCP', reply: replyWithError(403, 0, 'No.'), suspect: 'permissions' },
  ])('points to the $suspect after HTTP 403 from $sender', async ({ reply, suspect }) => {
    const { ocp } = await stubOcp(reply, { credentialExport });

    await expect(ocp.exportCredentials(SHOP, KEY)).rejects.toMatchObject({
      outcome: 'rejected',
      message: expect.stringContaining(suspect),
    });
  });
});

describe('an OCP without a configured endpoint', () => {
  it('needs a manual export in its console, and rejects an automatic one', async () => {
    const { ocp } = await stubOcp(dropConnection, { credentialExport: 'console' });

    expect(ocp.needsManualExport).toBe(true);
    await expect(ocp.exportCredentials(SHOP, KEY)).rejects.toMatchObject({ outcome: 'rejected' });
  });
});
