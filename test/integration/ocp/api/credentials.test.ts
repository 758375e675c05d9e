/** The credential export, whose response may echo the encryption key. */
import { expect, it } from 'vitest';
import {
  captureOcpError,
  dropConnection,
  replyWithData,
  replyWithError,
  replyWithJson,
  replyWithText,
  stubOcp,
} from '../../../support/ocp/stub-server.ts';

const KEY = 'Correct-horse-7';
const SHOP = { ocp: 'hz', id: 5, name: 'shop/a&b', obClusterId: 1001 };
const credentialExport = { path: '//own/{clusterId}?name={clusterName}&id={obClusterId}' };

it('sends the key in the body, and returns the file under a safe name', async () => {
  const { ocp, requests, requestBodies } = await stubOcp(replyWithText(200, 'cipher<'), { credentialExport });
  expect(await ocp.exportCredentials(SHOP, KEY)).toEqual({
    name: 'shop_a_b-1001-credentials.osf',
    bytes: Buffer.from('cipher<'),
  });
  expect(requests).toEqual(['POST //own/5?id=1001&name=shop%2Fa%26b']);
  expect(ocp.needsManualExport).toBe(false);
  expect(requestBodies).toEqual([{ secret: KEY }]);
});

it.each([
  ['an error that echoes the key', 'rejected', replyWithError(500, KEY, KEY)],
  ['a JSON envelope', 'rejected', replyWithData({})],
  ['JSON null', 'rejected', replyWithJson(200, null)],
  ['an empty body', 'rejected', replyWithText(200, '')],
  ['a web page', 'rejected', replyWithText(200)],
  ['a file that contains the key', 'rejected', replyWithText(200, `secret=${KEY}`)],
  ['a redirect', 'rejected', replyWithText(302, 'Found')],
  ["a gateway's error", 'unknown', replyWithText(500)],
  ['a rate limit', 'not-sent', replyWithError(429, 0, KEY)],
  ['a dropped connection', 'unknown', dropConnection],
])('reports %s as %s, without retrying or revealing the key', async (_, outcome, handler) => {
  const { ocp, requests, loggedCalls } = await stubOcp(handler, { credentialExport });
  const error = await captureOcpError(ocp.exportCredentials(SHOP, KEY));
  expect([error.outcome, requests.length]).toEqual([outcome, 1]);
  expect(JSON.stringify([error, String(error.cause), loggedCalls])).not.toContain(KEY);
});

it('refers to the console if no export endpoint is configured', async () => {
  const { ocp } = await stubOcp(dropConnection);
  expect(ocp.needsManualExport).toBe(true);
  await expect(ocp.exportCredentials(SHOP, KEY)).rejects.toMatchObject({ outcome: 'rejected' });
});
