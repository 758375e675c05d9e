import { readdir } from 'node:fs/promises';
import { parseEnv } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { loadConfig } from '../../../src/config/config.ts';
import { createOcpClient } from '../../../src/ocp/client.ts';
import { spawnBot, type WatchedProcess } from '../../support/bot-process.ts';
import { createTempDir } from '../../support/temp-directory.ts';

const LOGIN = { OCP_USERNAME: 'admin', OCP_PASSWORD: 'pass-of-the-test' };
const authorization = `Basic ${btoa(`${LOGIN.OCP_USERNAME}:${LOGIN.OCP_PASSWORD}`)}`;

function startServer(env: Readonly<Record<string, string>>): WatchedProcess {
  const server = spawnBot(env, { args: ['simulate-ocp'] });
  onTestFinished(() => server.kill('SIGKILL'));
  return server;
}

it('serves the OCP API to authenticated clients, and removes its temporary files on exit', async () => {
  const tempDir = await createTempDir();
  const server = startServer({ OCP_PORT: '0', TMPDIR: tempDir, ...LOGIN });
  const url = await server.waitForOutput(/http:\/\/127\.0\.0\.1:\d+/);
  const clustersUrl = `${url}/api/v2/ob/clusters`;
  expect((await fetch(clustersUrl)).status).toBe(401);
  const response = await fetch(clustersUrl, { headers: { authorization } });
  expect(await response.text()).toContain('"payments"');
  server.kill('SIGTERM');
  expect(await server.exited).toEqual({ code: 0, signal: null });
  expect(await readdir(tempDir)).toEqual([]);
});

it('prints working settings for two OCPs with generated credentials', async () => {
  const server = startServer({ OCP_PORT: '0', TMPDIR: await createTempDir() });
  await server.waitForOutput(/^OCP_SH_CREDENTIAL_EXPORT=/m);
  const { ocps } = loadConfig({ MOVEOUT_PRACTICE: 'yes', ...parseEnv(server.stdout()) });
  const lists = await Promise.all(
    ocps.map(async (connection) => {
      const client = createOcpClient(connection, { monotonicClock: { now: () => new Date() } });
      onTestFinished(client.close);
      return client.ocp.listClusters();
    }),
  );
  expect(lists.map((list) => list.length > 0)).toEqual([true, false]);
});

it('names the setting to change if its port is in use', async () => {
  const url = await startServer({ OCP_PORT: '0' }).waitForOutput(/http:\/\/127\.0\.0\.1:\d+/);
  const second = startServer({ OCP_PORT: new URL(url).port });
  expect((await second.exited).code).toBe(1);
  expect(second.stderr()).toMatch(/EADDRINUSE.*Set OCP_PORT to a free port/);
});
