/** The hints that doctor gives for a setup that works. */
import { afterEach, expect, it, vi } from 'vitest';
import { createDiagnosticChecks, logOcpProblems } from '../../../src/app/doctor.ts';
import { loadConfig } from '../../../src/config/config.ts';
import { runChecks } from '../../../src/lib/diagnostics.ts';
import { createLogger } from '../../../src/observability/logger.ts';
import type { OcpClient } from '../../../src/ports/ocp-client.ts';

afterEach(() => vi.useRealTimers());

const TOKENS = { SLACK_BOT_TOKEN: 'xoxb-1', SLACK_APP_TOKEN: 'xapp-1', MOVEOUT_CHANNEL: 'C1' };

function createChecks(overrides: object) {
  const options = { ocps: [], ...overrides };
  return createDiagnosticChecks(options as unknown as Parameters<typeof createDiagnosticChecks>[0]);
}

it.each([
  ['OCP_HZ_URL', 'http://10.0.0.7:8080', true],
  ['OCP_HZ_URL', 'https://10.0.0.7:8080', false],
  ['OCP_HZ_URL', 'http://127.0.0.1:8080', false],
  ['MOVEOUT_DATABASE_URL', 'mysql://u:p@10.0.0.7:2881/moveout', true],
  ['MOVEOUT_DATABASE_URL', 'mysql://u:p@10.0.0.7:2881/moveout?ssl={"rejectUnauthorized":true}', false],
  ['MOVEOUT_DATABASE_URL', 'mysql://u:p@127.0.0.1:2881/moveout', false],
])('warns about an unencrypted remote connection for %s=%s: %s', async (setting, url, expectsWarning) => {
  const hz = { OCP_HZ_URL: 'https://hz', OCP_HZ_USERNAME: 'mover', OCP_HZ_PASSWORD: 'hidden' };
  const config = loadConfig({ ...TOKENS, OCP_NAMES: 'hz', ...hz, [setting]: url });
  const warnings = createChecks({ config }).filter(({ name }) => name.startsWith('Connection'));
  expect(await Promise.all(warnings.map(({ run }) => run()))).toHaveLength(Number(expectsWarning));
});

it('still reports on an OCP whose takeover precheck hangs', async () => {
  vi.useFakeTimers();
  const ocp = {
    name: 'hz',
    listClusters: async () => [],
    fetchHostOptions: async () => ({ known: [], credentials: [], types: [] }),
    precheckTakeover: () => new Promise(() => undefined),
  };
  const config = loadConfig({});
  const diagnosticChecks = createChecks({ config, ocps: [ocp, ocp] });
  const hint = diagnosticChecks.at(-1)?.run();
  // This is just under doctor's timeout for one check.
  await vi.advanceTimersByTimeAsync(7_900);
  expect(await Promise.race([hint, 'late'])).toEqual({
    kind: 'passed',
    message: expect.stringContaining('no clusters'),
  });
});

it('fails the check of an OCP that never responds, and names its setting', async () => {
  vi.useFakeTimers();
  const ocp = { name: 'hz', listClusters: () => new Promise(() => undefined) };
  const results = runChecks(createChecks({ config: loadConfig({}), ocps: [ocp] }), String);
  await vi.runAllTimersAsync();
  expect((await results).at(-1)).toEqual({
    name: 'OCP hz',
    kind: 'failed',
    message: expect.stringContaining('OCP_HZ_URL'),
  });
});

it.each([
  [false, 1],
  [true, 0],
])('logs a failed OCP read unless Moveout has stopped (stopped: %s)', async (isStopped, lineCount) => {
  const ocp = { name: 'hz', listClusters: () => Promise.reject(new Error('closed')) } as unknown as OcpClient;
  const [write, shutdown] = [vi.fn(), new AbortController()];
  const check = logOcpProblems([ocp], createLogger('warn', write), shutdown.signal);
  if (isStopped) shutdown.abort();
  await check;
  expect(write).toHaveBeenCalledTimes(lineCount);
});
