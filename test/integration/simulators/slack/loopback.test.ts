/** The simulator accepts requests only from this machine and from its own page. */
import { once } from 'node:events';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { startSlackHarness } from '../../../support/slack/simulator-harness.ts';

const tempDir = await mkdtemp(join(tmpdir(), 'slack-simulator-page-'));
const pageDir = join(tempDir, 'page');
await mkdir(pageDir);
await writeFile(join(pageDir, 'index.html'), '<!doctype html>');
await writeFile(join(tempDir, 'secret.js'), 'secret');
const harness = await startSlackHarness({ pageDir });
afterAll(async () => {
  await harness.stop();
  await rm(tempDir, { recursive: true });
});

const { port } = new URL(harness.slack.url);

/** Sends the path and headers without normalizing them. */
async function sendRequest(method: string, path: string, headers: Readonly<Record<string, string>> = {}) {
  const outgoing = request({ host: '127.0.0.1', port, path, method, headers });
  outgoing.end();
  const [response] = await once(outgoing, 'response');
  response.resume();
  return { status: response.statusCode, headers: response.headers };
}

describe("the simulator's server", () => {
  it('serves its page under the loopback address', async () => {
    expect(await sendRequest('GET', '/', { host: `127.0.0.1:${port}` })).toHaveProperty('status', 200);
  });

  it('serves its page under the name localhost, and accepts that as its own origin', async () => {
    const headers = { host: `localhost:${port}`, origin: `http://localhost:${port}` };

    expect(await sendRequest('GET', '/', headers)).toHaveProperty('status', 200);
  });

  it("refuses its page under another host name, which an attacker's DNS could point here", async () => {
    expect(await sendRequest('GET', '/', { host: `evil.test:${port}` })).toHaveProperty('status', 403);
  });

  it('refuses a Web API call under another host name', async () => {
    expect(await sendRequest('POST', '/api/auth.test', { host: 'evil.test' })).toHaveProperty('status', 403);
  });

  it("refuses a read from another site's page", async () => {
    const headers = { host: `127.0.0.1:${port}`, origin: 'http://evil.test' };

    expect(await sendRequest('GET', '/local/log', headers)).toHaveProperty('status', 403);
  });

  it('refuses a write from a page on another port of this machine', async () => {
    const headers = { host: `127.0.0.1:${port}`, origin: 'http://127.0.0.1:1' };

    expect(await sendRequest('POST', '/local/post', headers)).toHaveProperty('status', 403);
  });

  it.each(['/../secret.js', '/%2fetc%2fpasswd'])(
    "does not serve %s, which is outside its page's folder",
    async (path) => {
      expect(await sendRequest('GET', path)).toHaveProperty('status', 404);
    },
  );

  it('serves its page with a policy that allows only same-origin scripts and styles', async () => {
    const { headers } = await sendRequest('GET', '/');

    expect(headers['content-security-policy']).toMatch(
      /^default-src 'none'; script-src 'self'; style-src 'self'/,
    );
  });
});
