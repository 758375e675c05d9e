import { describe, expect, it } from 'vitest';
import {
  captureOcpError,
  replyWithError,
  replyWithJson,
  type StubHandler,
  type StubOcpServer,
  startStubOcpServer,
} from '../../support/stub-server.ts';

const KEY = 'Correct-horse-7';
const SHOP = { ocp: 'hz', id: 5, name: 'shop/1', obClusterId: 1001 };
const PATH = '/api/v2/own/{clusterId}/export?name={clusterName}&id={obClusterId}';

let server: StubOcpServer;

async function ocpThat(answer: StubHandler) {
  server = await startStubOcpServer(answer);
  const limits = { maxResponseBytes: 5_000, writeTimeoutMs: 5_000 };
  return server.createClient({ credentialExport: { path: PATH } }, limits).ocp;
}

const file =
  (bytes: string | Buffer): StubHandler =>
  (response) =>
    response.end(bytes);

describe('the export through a call that was configured', () => {
  it('sends the key in the body, and gives a file that OCP can import', async () => {
    const ocp = await ocpThat(file(Buffer.alloc(5_000, 1)));
    const { name, bytes } = await ocp.exportCredentials(SHOP, KEY);
    expect([name, bytes.length]).toEqual(['shop_1-1001-credentials.osf', 5_000]);
    expect(server.requests).toEqual(['POST /api/v2/own/5/export?id=1001&name=shop%2F1']);
    expect(server.requestBodies).toEqual([{ secret: KEY }]);
  });

  it.each<[string, StubHandler]>([
    ['a refusal that repeats the key', replyWithError(403, KEY, `no right to export with ${KEY}`)],
    ['an envelope', replyWithJson(200, { successful: true, data: {} })],
    ['other JSON', replyWithJson(200, { a: KEY })],
    ['nothing', file('')],
    ['nothing in JSON', replyWithJson(200, null)],
    ['a web page', file('<html>log in</html>')],
    ['a file that is too large', file(Buffer.alloc(5_001, 1))],
    ['a file that is not encrypted', file(`secret=${KEY}`)],
    ['a redirect', (response) => response.writeHead(302, { location: `http://${KEY}/` }).end()],
    ['a cut connection', (response) => response.destroy()],
  ])('takes %s for no file, once, and never shows the key', async (_what, answer) => {
    const ocp = await ocpThat(answer);
    const fault = await captureOcpError(ocp.exportCredentials(SHOP, KEY));
    expect(
      JSON.stringify([fault.failure, String(fault.cause), server.loggedCalls]).toLowerCase(),
    ).not.toContain(KEY.toLowerCase());
    expect(server.requests.filter((call) => call.startsWith('POST'))).toHaveLength(1);
  });
});

it.each<[string, boolean, StubHandler]>([
  ['OCP refuses with HTTP 500', false, replyWithError(500, 'COM10001', 'The key is too short.')],
  ['a gateway fails', true, (response) => response.writeHead(502).end('<html>')],
])('When %s the export is tried again by itself: %s', async (_, isAgain, answer) => {
  const ocp = await ocpThat(answer);
  expect((await captureOcpError(ocp.exportCredentials(SHOP, KEY))).unanswered).toBe(isAgain);
});

it('Without such a call people are sent to the console', async () => {
  server = await startStubOcpServer(replyWithJson(200, {}));
  const { ocp } = server.createClient();
  expect(ocp.manualExportInstructions).toMatch(/OCP hz.*Credential Management.*Batch Export/);
  await captureOcpError(ocp.exportCredentials(SHOP, KEY));
  expect(server.requests).toEqual([]);
});
