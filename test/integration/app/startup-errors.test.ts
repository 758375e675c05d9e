import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { runShutdownHooks, type ShutdownHook, startMoveout } from '../../../src/app/app.ts';
import { loadConfig } from '../../../src/config/config.ts';
import type { Environment } from '../../../src/config/env.ts';
import { createLogger } from '../../../src/observability/logger.ts';
import { OperationalError } from '../../../src/ports/errors.ts';
import { replyWithError, startStubOcpServer } from '../../support/ocp/stub-server.ts';
import { findFreePort } from '../../support/system/free-port.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';

/** Starts Moveout, and returns the expected error that stops it before it contacts Slack. */
async function captureStartupError(env: Environment, storageLocation: string) {
  const logLines: string[] = [];
  const log = createLogger('info', (line) => logLines.push(line));
  const shutdownHooks: ShutdownHook[] = [];
  const slack = { botToken: 'xoxb-1', appToken: 'xapp-1', apiUrl: 'http://127.0.0.1:9/' };
  const options = { config: loadConfig(env), slack, channel: 'C1', storageLocation, log, shutdownHooks };
  const error = await startMoveout(options).catch((thrown: unknown) => thrown);
  await runShutdownHooks(shutdownHooks, log);
  if (!(error instanceof OperationalError)) throw new Error('Expected a setup error.', { cause: error });
  return { message: error.message, log: logLines.join('') };
}

function buildPracticeEnv(url: string): Environment {
  return {
    MOVEOUT_PRACTICE: 'yes',
    OCP_NAMES: 'hz',
    OCP_HZ_URL: url,
    OCP_HZ_USERNAME: 'reader',
    OCP_HZ_PASSWORD: 'wrong-password',
  };
}

it.each<[string, RegExp, (directory: string) => Promise<Environment>]>([
  [
    'the data directory is a file',
    // Windows reports EEXIST.
    /(ENOTDIR|EEXIST).*set MOVEOUT_DATA_DIR/,
    (directory) => writeFile(directory, '').then(() => ({})),
  ],
  [
    'a file in the data directory cannot be read',
    /EISDIR.*read and write.*set MOVEOUT_DATA_DIR/,
    (directory) => mkdir(join(directory, 'version'), { recursive: true }).then(() => ({})),
  ],
  [
    "the OCP simulator's state is damaged",
    /ocp\.json is damaged\. Delete/,
    async (directory) => {
      await mkdir(directory);
      await writeFile(join(directory, 'ocp.json'), '{');
      return {};
    },
  ],
  [
    'the metrics port is in use',
    /EADDRINUSE.*set MOVEOUT_METRICS_PORT/,
    async () => ({ MOVEOUT_METRICS_PORT: String((await startStubOcpServer({})).port) }),
  ],
  ['the inventory is missing', /MOVEOUT_INVENTORY.*ENOENT/, async () => ({ MOVEOUT_INVENTORY: '/nowhere' })],
  [
    'practice mode cannot reach an OCP',
    /ECONNREFUSED.*check OCP_HZ_URL/,
    async () => buildPracticeEnv(`http://127.0.0.1:${await findFreePort()}`),
  ],
  [
    'practice mode uses https for a plain http port',
    /plain http.*OCP_HZ_URL/,
    async () => buildPracticeEnv(`https://127.0.0.1:${(await startStubOcpServer({})).port}`),
  ],
])('says what to fix when %s', async (_case, expected, prepare) => {
  const directory = join(await createTempDir(), 'data');
  const { message } = await captureStartupError(await prepare(directory), directory);
  expect(message).toMatch(expected);
});

it('tries a wrong password once in practice mode', async () => {
  const server = await startStubOcpServer({
    '/api/v2/ob/clusters': replyWithError(401, 'IAM10001', 'Wrong user name or password.'),
  });
  const env = {
    ...buildPracticeEnv(`http://127.0.0.1:${server.port}`),
    MOVEOUT_DATA_DIR: '/var/lib/moveout',
  };
  const { message, log } = await captureStartupError(env, await createTempDir());
  expect(message).toMatch(/Wrong user name or password.*OCP_HZ_PASSWORD.*start Moveout again/);
  expect(server.requests).toHaveLength(1);
  expect(log).toContain('MOVEOUT_DATA_DIR is ignored');
});

it('runs each shutdown hook once, in reverse order, even after one has failed', async () => {
  const record = vi.fn();
  const hooks = [() => record('storage'), () => Promise.reject(new Error()), () => record('Slack')];
  await runShutdownHooks(
    hooks,
    createLogger('error', () => record('error')),
  );
  expect([record.mock.calls.join(), hooks]).toEqual(['Slack,error,storage', []]);
});
