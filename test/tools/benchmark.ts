/**
 * `npm run bench`: compares Moveout, connected to an OCP over HTTP, with a minimal Bolt app. That app runs both
 * from a bundle, as Moveout does, and from node_modules, as Bolt apps usually do. Only the ratios are meaningful.
 * It also reports the OCP calls and the delay of one simulated migration, and the calls of a large batch.
 */
import { spawn } from 'node:child_process';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { build } from 'esbuild';
import { spawnBot, type WatchedProcess, watchProcess } from '../support/process/bot-process.ts';
import { startSlackProcess } from '../support/process/slack-process.ts';
import { NODE_BUNDLE, REQUIRE_SHIM } from '../support/process/source-patch.ts';
import { UserDriver } from '../support/slack/user-driver.ts';
import { reportBatchCosts } from '../support/stories/batch-benchmark.ts';
import { reportMigrationCosts } from '../support/stories/migration-benchmark.ts';

const START_COUNT = 9;
const COMMAND_COUNT = 50;
/** The copies of all programs idle at the same time, and Slack allows an app ten connections. */
const IDLE_COPY_COUNT = 3;
/** V8 shrinks an idle heap by about 10 MB, but may take over 100 seconds to do so. Both states are reported. */
const IDLE_MINUTES = 2;

// Virtual time replaces the timers of this process, so it must end before any real I/O begins.
await reportMigrationCosts();
await reportBatchCosts();

const directory = await mkdtemp(join(tmpdir(), 'moveout-bench-'));
const PROGRAMS = {
  moveout: 'dist/main.js',
  bundled: join(directory, 'bare-bot.mjs'),
  unbundled: 'test/tools/bare-bot.mjs',
};

/** One measured value. `program` is a path in `PROGRAMS`. */
interface Measurement {
  readonly program: string;
  readonly value: number;
}

await build({
  ...NODE_BUNDLE,
  entryPoints: [PROGRAMS.unbundled],
  outfile: PROGRAMS.bundled,
  minify: true,
  banner: { js: REQUIRE_SHIM },
});
const slack = await startSlackProcess();
const login = { OCP_USERNAME: 'moveout', OCP_PASSWORD: 'only-for-the-bench' };
const ocp = spawnBot({ ...login, OCP_PORT: '0' }, { args: ['simulate-ocp'] });
const settings = {
  PATH: process.env.PATH,
  SLACK_BOT_TOKEN: slack.botToken,
  SLACK_APP_TOKEN: slack.appToken,
  SLACK_API_URL: slack.apiUrl,
  MOVEOUT_CHANNEL: 'C0ONCALL',
  OCP_NAMES: 'hz',
  OCP_HZ_URL: await ocp.waitForOutput(/http:\/\/127\.0\.0\.1:\d+/),
  OCP_HZ_USERNAME: login.OCP_USERNAME,
  OCP_HZ_PASSWORD: login.OCP_PASSWORD,
};

/** Lists every program `count` times, interleaved, so that a change in the machine's load affects them all. */
function listRuns(count: number): string[] {
  return Array.from({ length: count }, () => Object.values(PROGRAMS)).flat();
}

async function startProgram(program: string, dataName: string): Promise<WatchedProcess> {
  const env = { ...settings, MOVEOUT_DATA_DIR: join(directory, dataName) };
  const bot = watchProcess(spawn(process.execPath, [program], { env, stdio: ['ignore', 'pipe', 'pipe'] }));
  // The default interval would round the startup time up to the next 50 ms.
  await bot.waitForOutput(/"message":"ready"/, { intervalMs: 2 });
  return bot;
}

async function compareTimes(): Promise<void> {
  const startups: Measurement[] = [];
  const responses: Measurement[] = [];
  for (const program of listRuns(START_COUNT)) {
    const startedAt = performance.now();
    const bot = await startProgram(program, 'data');
    startups.push({ program, value: performance.now() - startedAt });
    responses.push({ program, value: await measureResponseMs(new UserDriver(slack.url, 'U0ADA')) });
    bot.kill('SIGTERM');
    await bot.exited;
  }
  printComparison('Startup time', startups, 'ms');
  printComparison('Response time', responses, 'ms');
}

async function compareIdleMemory(): Promise<void> {
  const copies: { program: string; bot: WatchedProcess }[] = [];
  try {
    for (const [index, program] of listRuns(IDLE_COPY_COUNT).entries()) {
      copies.push({ program, bot: await startProgram(program, `idle-${index}`) });
    }
    for (let minute = 1; minute <= IDLE_MINUTES; minute += 1) {
      await sleep(60_000);
      const measurements = await Promise.all(
        copies.map(async ({ program, bot }) => ({ program, value: await readMemoryMb(bot) })),
      );
      printComparison(`Memory after idle minute ${minute}`, measurements, 'MB');
    }
  } finally {
    for (const { bot } of copies) bot.kill('SIGTERM');
    await Promise.all(copies.map(({ bot }) => bot.exited));
  }
}

async function measureResponseMs(user: UserDriver): Promise<number> {
  const times: number[] = [];
  for (let count = 0; count < COMMAND_COUNT; count += 1) {
    const startedAt = performance.now();
    await user.runCommand('/moveout help');
    times.push(performance.now() - startedAt);
  }
  return median(times);
}

async function readMemoryMb({ pid }: WatchedProcess): Promise<number> {
  const status = await readFile(`/proc/${pid}/status`, 'utf8');
  return Number(/VmRSS:\s+(\d+)/.exec(status)?.[1]) / 1_024;
}

function median(numbers: readonly number[]): number {
  return numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)] ?? Number.NaN;
}

function printComparison(label: string, measurements: readonly Measurement[], unit: string): void {
  const getMedian = (program: string) =>
    median(measurements.filter((measurement) => measurement.program === program).map(({ value }) => value));
  const moveout = getMedian(PROGRAMS.moveout);
  console.log(`${label}: ${moveout.toFixed(2)} ${unit}`);
  for (const name of ['bundled', 'unbundled'] as const) {
    const baseline = getMedian(PROGRAMS[name]);
    console.log(`  ${(moveout / baseline).toFixed(2)} x the ${name} app (${baseline.toFixed(2)} ${unit})`);
  }
}

try {
  console.log('Moveout compared with a minimal Bolt app, as medians:');
  await compareTimes();
  await compareIdleMemory();
} finally {
  slack.process.kill('SIGTERM');
  ocp.kill('SIGTERM');
  await rm(directory, { recursive: true, force: true });
}
