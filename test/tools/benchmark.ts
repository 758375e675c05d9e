/**
 * `npm run bench`: compares Moveout, connected to an OCP over HTTP, with a minimal Bolt app. The two run
 * alternately on the same machine, and only the ratios are meaningful. Each runs as it is normally deployed:
 * Moveout from its bundle, and the Bolt app from node_modules.
 */
import { spawn } from 'node:child_process';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { spawnBot, watchProcess } from '../support/bot-process.ts';
import { UserDriver } from '../support/slack/user-driver.ts';
import { startSlackProcess } from '../support/slack-process.ts';

const START_COUNT = 9;
const COMMAND_COUNT = 50;
/** V8 shrinks an idle heap by about 10 MB, but may take over 100 seconds to do so. Both states are reported. */
const IDLE_MINUTES = 2;
const PROGRAMS = { bare: 'test/tools/bare-bot.mjs', moveout: 'dist/main.js' };

interface Measurement {
  readonly startupMs: number;
  readonly helpResponseMs: number;
  /** The resident memory after each idle minute. */
  readonly memoryMb: readonly number[];
}

type MeasurementPair = Readonly<Record<keyof typeof PROGRAMS, Measurement>>;

const directory = await mkdtemp(join(tmpdir(), 'moveout-bench-'));
const slack = await startSlackProcess();
const login = { OCP_USERNAME: 'moveout', OCP_PASSWORD: 'only-for-the-bench' };
const ocp = spawnBot({ ...login, OCP_PORT: '0' }, { args: ['simulate-ocp'] });
const env = {
  PATH: process.env.PATH,
  SLACK_BOT_TOKEN: slack.botToken,
  SLACK_APP_TOKEN: slack.appToken,
  SLACK_API_URL: slack.apiUrl,
  MOVEOUT_CHANNEL: 'C0ONCALL',
  OCP_NAMES: 'hz',
  OCP_HZ_URL: await ocp.waitForOutput(/http:\/\/127\.0\.0\.1:\d+/),
  OCP_HZ_USERNAME: login.OCP_USERNAME,
  OCP_HZ_PASSWORD: login.OCP_PASSWORD,
  MOVEOUT_DATA_DIR: join(directory, 'data'),
};

async function measureBoth(idleMinutes = 0): Promise<MeasurementPair> {
  return {
    bare: await measure(PROGRAMS.bare, idleMinutes),
    moveout: await measure(PROGRAMS.moveout, idleMinutes),
  };
}

async function measure(program: string, idleMinutes: number): Promise<Measurement> {
  const startedAt = performance.now();
  const bot = watchProcess(spawn(process.execPath, [program], { env, stdio: ['ignore', 'pipe', 'pipe'] }));
  await bot.waitForOutput(/"message":"ready"/, { timeoutMs: 60_000 });
  const startupMs = performance.now() - startedAt;
  const helpResponseMs = await measureResponseTime(new UserDriver(slack.url, 'U0ADA'));
  const memoryMb = [];
  for (let minute = 0; minute < idleMinutes; minute += 1) {
    await sleep(60_000);
    const status = await readFile(`/proc/${bot.pid}/status`, 'utf8');
    memoryMb.push(Number(/VmRSS:\s+(\d+)/.exec(status)?.[1]) / 1_024);
  }
  bot.kill('SIGTERM');
  await bot.exited;
  return { startupMs, helpResponseMs, memoryMb };
}

async function measureResponseTime(user: UserDriver): Promise<number> {
  const times: number[] = [];
  for (let count = 0; count < COMMAND_COUNT; count += 1) {
    const startedAt = performance.now();
    await user.runCommand('/moveout help');
    times.push(performance.now() - startedAt);
  }
  return median(times);
}

function median(numbers: readonly number[]): number {
  return numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)] ?? Number.NaN;
}

function printComparison(
  label: string,
  select: (measurement: Measurement) => number,
  unit: string,
  pairs: readonly MeasurementPair[],
): void {
  const moveout = median(pairs.map((pair) => select(pair.moveout)));
  const bare = median(pairs.map((pair) => select(pair.bare)));
  console.log(
    `${label}: ${(moveout / bare).toFixed(2)} x (${moveout.toFixed(2)} vs. ${bare.toFixed(2)} ${unit})`,
  );
}

try {
  const starts: MeasurementPair[] = [];
  for (let count = 0; count < START_COUNT; count += 1) starts.push(await measureBoth());
  console.log('Moveout compared with a bare Bolt app:');
  printComparison(`Startup, median of ${START_COUNT} runs`, ({ startupMs }) => startupMs, 'ms', starts);
  printComparison(
    `Response to /moveout help, median of ${START_COUNT} runs`,
    ({ helpResponseMs }) => helpResponseMs,
    'ms',
    starts,
  );
  const idle = await measureBoth(IDLE_MINUTES);
  for (const minute of idle.moveout.memoryMb.keys())
    printComparison(
      `Memory after idle minute ${minute + 1}`,
      ({ memoryMb }) => memoryMb[minute] ?? Number.NaN,
      'MB',
      [idle],
    );
} finally {
  slack.process.kill('SIGTERM');
  ocp.kill('SIGTERM');
  await rm(directory, { recursive: true, force: true });
}
