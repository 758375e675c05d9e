import { describe, expect, it } from 'vitest';
import {
  captureOcpError,
  replyWithError,
  replyWithJson,
  type StubHandler,
  type StubOcpServer,
  startStubOcpServer,
} from '../../../support/stub-server.ts';

const KEY = 'Correct-horse-7';
const SHOP = { ocp: 'hz', id: 5, name: 'shop/1', obClusterId: 1001 };
const PATH = '/api/v2/own/{clusterId}/export?name={clusterName}&id={obClusterId}';

let server: StubOcpServer;

async function createStubClient(handler: StubHandler) {
  server = await startStubOcpServer(handler);
  const limits = { maxResponseBytes: 5_000, writeTimeoutMs: 5_000 };
  return server.createClient({ credentialExport: { path: PATH } }, limits).ocp;
}

const replyWithFile =
  (bytes: string | Buffer): StubHandler =>
  (response) =>
    response.end(bytes);

describe('exportCredentials with a configured endpoint', () => {
  it('sends the key in the body and returns a file that OCP can import', async () => {
    const ocp = await createStubClient(replyWithFile(Buffer.alloc(5_000, 1)));
    const { name, bytes } = await ocp.exportCredentials(SHOP, KEY);
    expect([name, bytes.length]).toEqual(['shop_1-1001-credentials.osf', 5_000]);
    expect(server.requests).toEqual(['POST /api/v2/own/5/export?id=1001&name=shop%2F1']);
    expect(server.requestBodies).toEqual([{ secret: KEY }]);
  });

  it.each<[string, StubHandler]>([
    ['a rejection that echoes the key', replyWithError(403, KEY, `no right to export with ${KEY}`)],
    ['a JSON envelope', replyWithJson(200, { successful: true, data: {} })],
    ['other JSON', replyWithJson(200, { a: KEY })],
    ['an empty body', replyWithFile('')],
    ['JSON null', replyWithJson(200, null)],
    ['a web page', replyWithFile('<html>log in</html>')],
    ['a file that is too large', replyWithFile(Buffer.alloc(5_001, 1))],
    ['a file that is not encrypted', replyWithFile(`secret=${KEY}`)],
    ['a redirect', (response) => response.writeHead(302, { location: `http://${KEY}/` }).end()],
    ['a dropped connection', (response) => response.destroy()],
  ])('throws for %s without retrying or revealing the key', async (_name, handler) => {
    const ocp = await createStubClient(handler);
    const error = await captureOcpError(ocp.exportCredentials(SHOP, KEY));
    expect(
      JSON.stringify([error.failure, String(error.cause), server.loggedCalls]).toLowerCase(),
    ).not.toContain(KEY.toLowerCase());
    expect(server.requests.filter((call) => call.startsWith('POST'))).toHaveLength(1);
  });
});

it.each<[string, boolean, StubHandler]>([
  ['OCP rejects it with HTTP 500', false, replyWithError(500, 'COM10001', 'The key is too short.')],
  ['a gateway fails', true, (response) => response.writeHead(502).end('<html>')],
])('classifies a failed export when %s (retryable: %s)', async (_, isRetryable, handler) => {
  const ocp = await createStubClient(handler);
  expect((await captureOcpError(ocp.exportCredentials(SHOP, KEY))).outcome === 'unknown').toBe(isRetryable);
});

it('provides console instructions and sends nothing when no export endpoint is configured', async () => {
  server = await startStubOcpServer(replyWithJson(200, {}));
  const { ocp } = server.createClient();
  expect(ocp.manualExportInstructions).toMatch(/OCP hz.*Credential Management.*Batch Export/);
  await captureOcpError(ocp.exportCredentials(SHOP, KEY));
  expect(server.requests).toEqual([]);
});
