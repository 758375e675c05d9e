/**
 * `npm run bench`: compares Moveout, connected to an OCP over HTTP, with a minimal Bolt app. The two run
 * alternately on the same machine, and only the ratios are meaningful.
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
/** Node releases memory only after it has been idle for a while. */
const IDLE_MS = 60_000;
const PROGRAMS = { bare: 'test/tools/bare-bot.mjs', moveout: 'dist/main.js' };

interface Measurement {
  readonly startupMs: number;
  readonly helpResponseMs: number;
  readonly memoryMb: number;
}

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

async function measure(program: string, idleMs = 0): Promise<Measurement> {
  const startedAt = performance.now();
  const bot = watchProcess(spawn(process.execPath, [program], { env, stdio: ['ignore', 'pipe', 'pipe'] }));
  await bot.waitForOutput(/"message":"ready"/, { timeoutMs: 60_000 });
  const startupMs = performance.now() - startedAt;
  const helpResponseMs = await measureResponseTime(new UserDriver(slack.url, 'U0ADA'));
  await sleep(idleMs);
  const status = await readFile(`/proc/${bot.pid}/status`, 'utf8');
  bot.kill('SIGTERM');
  await bot.exited;
  return {
    startupMs,
    helpResponseMs,
    memoryMb: Number(/VmRSS:\s+(\d+)/.exec(status)?.[1]) / 1_024,
  };
}

async function measureResponseTime(ada: UserDriver): Promise<number> {
  const times: number[] = [];
  for (let count = 0; count < COMMAND_COUNT; count += 1) {
    const startedAt = performance.now();
    await ada.runCommand('/moveout help');
    times.push(performance.now() - startedAt);
  }
  return median(times);
}

function median(numbers: readonly number[]): number {
  return (
    [...numbers].sort((moveoutMedian, bareMedian) => moveoutMedian - bareMedian)[
      Math.floor(numbers.length / 2)
    ] ?? Number.NaN
  );
}

try {
  const bare: Measurement[] = [];
  const moveout: Measurement[] = [];
  for (let count = 0; count < START_COUNT; count += 1) {
    bare.push(await measure(PROGRAMS.bare));
    moveout.push(await measure(PROGRAMS.moveout));
  }
  const compare = (
    name: string,
    unit: string,
    moveoutResult: readonly number[],
    bareResult: readonly number[],
  ) => {
    const [moveoutMedian, bareMedian] = [median(moveoutResult), median(bareResult)];
    console.log(
      `${name}: ${(moveoutMedian / bareMedian).toFixed(1)} x (${moveoutMedian.toFixed(1)} to ${bareMedian.toFixed(1)} ${unit})`,
    );
  };
  const compareTimes = (name: string, pick: (measurement: Measurement) => number) =>
    compare(name, 'ms', moveout.map(pick), bare.map(pick));
  console.log(`Moveout to a bare Bolt app, medians of ${START_COUNT} runs in turns:`);
  compareTimes('Start to ready', ({ startupMs }) => startupMs);
  compareTimes('Answer to /moveout help', ({ helpResponseMs }) => helpResponseMs);
  const [moveoutResult, bareResult] = [
    await measure(PROGRAMS.moveout, IDLE_MS),
    await measure(PROGRAMS.bare, IDLE_MS),
  ];
  compare('Memory after a quiet minute', 'MB', [moveoutResult.memoryMb], [bareResult.memoryMb]);
} finally {
  slack.process.kill('SIGTERM');
  ocp.kill('SIGTERM');
  await rm(directory, { recursive: true, force: true });
}
