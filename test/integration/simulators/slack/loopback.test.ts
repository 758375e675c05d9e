/** The simulator accepts requests only from this machine and from its own page. */
import { once } from 'node:events';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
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

/** Sends the path and headers without normalizing them. `PORT` in a header is replaced with the real port. */
async function sendRequest(method: string, path: string, headers: Readonly<Record<string, string>>) {
  const { port } = new URL(harness.slack.url);
  const entries = Object.entries(headers).map(([name, value]) => [name, value.replace('PORT', port)]);
  const outgoing = request({ host: '127.0.0.1', port, path, method, headers: Object.fromEntries(entries) });
  outgoing.end();
  const [response] = await once(outgoing, 'response');
  response.resume();
  return { status: response.statusCode, headers: response.headers };
}

it.each<readonly [string, string, Readonly<Record<string, string>>, number]>([
  ['GET', '/', { host: '127.0.0.1:PORT' }, 200],
  ['GET', '/', { host: 'localhost:PORT', origin: 'http://localhost:PORT' }, 200],
  ['GET', '/', { host: 'evil.test:PORT' }, 403],
  ['GET', '/local/log', { host: '127.0.0.1:PORT', origin: 'http://evil.test' }, 403],
  ['POST', '/local/post', { host: '127.0.0.1:PORT', origin: 'http://127.0.0.1:1' }, 403],
  ['POST', '/api/auth.test', { host: 'evil.test' }, 403],
  ['GET', '/../secret.js', {}, 404],
  ['GET', '/%2fetc%2fpasswd', {}, 404],
])('responds to %s %s with headers %o with status %i', async (method, path, headers, status) => {
  expect((await sendRequest(method, path, headers)).status).toBe(status);
});

it('serves the page with a policy that allows only same-origin scripts and styles', async () => {
  const { headers } = await sendRequest('GET', '/', {});
  expect(headers['content-security-policy']).toMatch(
    /^default-src 'none'; script-src 'self'; style-src 'self'/,
  );
});
