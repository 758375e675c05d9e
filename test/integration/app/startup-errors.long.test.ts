/**
 * What Moveout says when a setting or its surroundings keep it from starting, and how it shuts down.
 *
 * Without settings for real OCPs, Moveout simulates them, and keeps their state in `ocp.json` in its data directory.
 */
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { runShutdownHooks, type ShutdownHook, startMoveout } from '../../../src/app/app.ts';
import { loadConfig } from '../../../src/config/config.ts';
import type { Environment } from '../../../src/config/env.ts';
import { createLogger } from '../../../src/observability/logger.ts';
import { OperationalError } from '../../../src/ports/errors.ts';
import { replyWithError, startStubOcpServer } from '../../support/ocp/stub-server.ts';
import { reservePort } from '../../support/system/port-reservation.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';

/** Moveout's data directory, which does not exist yet. */
let directory: string;
beforeEach(async () => {
  directory = join(await createTempDir(), 'data');
});

/** Starts Moveout, and returns the expected error that stops it before it contacts Slack. */
async function captureStartupError(env: Environment = {}) {
  const logLines: string[] = [];
  const log = createLogger('info', (line) => logLines.push(line));
  const shutdownHooks: ShutdownHook[] = [];
  const slack = { botToken: 'xoxb-1', appToken: 'xapp-1', apiUrl: 'http://127.0.0.1:9/' };
  const options = {
    config: loadConfig(env),
    slack,
    channel: 'C1',
    storageLocation: directory,
    log,
    shutdownHooks,
  };
  const error = await startMoveout(options).catch((thrown: unknown) => thrown);
  await runShutdownHooks(shutdownHooks, log);
  if (!(error instanceof OperationalError)) throw new Error('Expected a setup error.', { cause: error });
  return { message: error.message, log: logLines.join('') };
}

/** Builds the settings of practice mode, which copies the OCP at this URL at startup. */
function buildPracticeEnv(url: string): Environment {
  return {
    MOVEOUT_PRACTICE: 'yes',
    OCP_NAMES: 'hz',
    OCP_HZ_URL: url,
    OCP_HZ_USERNAME: 'reader',
    OCP_HZ_PASSWORD: 'wrong-password',
  };
}

describe('a failed startup', () => {
  it('names MOVEOUT_DATA_DIR if the data directory is a file', async () => {
    await writeFile(directory, '');

    const { message } = await captureStartupError();

    // Windows reports EEXIST.
    expect(message).toMatch(/(ENOTDIR|EEXIST).*set MOVEOUT_DATA_DIR/);
  });

  it('names the needed permissions if a file in the data directory cannot be read', async () => {
    // Not even root can read a folder as a file.
    await mkdir(join(directory, 'version'), { recursive: true });

    const { message } = await captureStartupError();

    expect(message).toMatch(/EISDIR.*read and write.*set MOVEOUT_DATA_DIR/);
  });

  it("suggests an empty directory if the OCP simulator's state is damaged", async () => {
    await mkdir(directory);
    await writeFile(join(directory, 'ocp.json'), '{');

    const { message } = await captureStartupError();

    expect(message).toMatch(/ocp\.json is damaged.*empty data directory/);
  });

  it('names MOVEOUT_METRICS_PORT if that port is in use', async () => {
    const otherServer = await startStubOcpServer({});

    const { message } = await captureStartupError({ MOVEOUT_METRICS_PORT: String(otherServer.port) });

    expect(message).toMatch(/EADDRINUSE.*set MOVEOUT_METRICS_PORT/);
  });

  it('names the inventory if that file is missing', async () => {
    const { message } = await captureStartupError({ MOVEOUT_INVENTORY: '/nowhere' });

    expect(message).toMatch(/The inventory \/nowhere.*ENOENT/);
  });
});

describe('a failed startup in practice mode', () => {
  it('names the URL setting of an OCP that cannot be reached', async () => {
    const { message } = await captureStartupError(
      buildPracticeEnv(`http://127.0.0.1:${await reservePort()}`),
    );

    expect(message).toMatch(/ECONNREFUSED.*check OCP_HZ_URL/);
  });

  it('points out that a port serves plain http if the URL says https', async () => {
    const httpServer = await startStubOcpServer({});

    const { message } = await captureStartupError(buildPracticeEnv(`https://127.0.0.1:${httpServer.port}`));

    expect(message).toMatch(/plain http.*OCP_HZ_URL/);
  });

  it('names the password setting after a single attempt, because OCP locks accounts', async () => {
    const server = await startStubOcpServer({
      '/api/v2/ob/clusters': replyWithError(401, 'IAM10001', 'Wrong user name or password.'),
    });

    const { message } = await captureStartupError(buildPracticeEnv(`http://127.0.0.1:${server.port}`));

    expect(message).toMatch(/Wrong user name or password.*OCP_HZ_PASSWORD.*start Moveout again/);
    expect(server.requests).toHaveLength(1);
  });

  it('has already logged that the real data directory is not used for practice', async () => {
    const env = buildPracticeEnv(`http://127.0.0.1:${await reservePort()}`);

    const { log } = await captureStartupError({ ...env, MOVEOUT_DATA_DIR: '/var/lib/moveout' });

    expect(log).toContain('MOVEOUT_DATA_DIR is ignored');
  });
});

describe('the shutdown', () => {
  it('runs each hook once, in reverse order, and goes on after logging one that fails', async () => {
    const steps: string[] = [];
    const hooks: ShutdownHook[] = [
      () => void steps.push('closed the storage'),
      () => Promise.reject(new Error()),
      () => void steps.push('left Slack'),
    ];
    const log = createLogger('error', () => steps.push('logged an error'));

    await runShutdownHooks(hooks, log);

    expect(steps).toEqual(['left Slack', 'logged an error', 'closed the storage']);
    expect(hooks).toEqual([]);
  });
});
