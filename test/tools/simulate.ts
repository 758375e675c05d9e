/** `npm run simulate`: runs the deterministic simulation on new seeds, or examines one. */
import { spawnSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { Command, InvalidArgumentError } from 'commander';
import { generateScenario, shrinkScenario } from '../guarantees/simulation/generator.ts';
import { simulate } from '../guarantees/simulation/simulation.ts';
import { isFailure, type Result, sweep } from '../guarantees/simulation/sweep.ts';
import type { Scenario } from '../support/world/scenario.ts';
import { formatTrace, formatViolation } from '../support/world/trace.ts';

const DEFAULT_SECONDS = 60;
const PROGRESS_INTERVAL_MS = process.stderr.isTTY ? 500 : 30_000;
const SEED_OR_SCENARIO = ['<seed>', 'a seed, or a scenario as JSON', parseScenario] as const;

const program = new Command('npm run simulate --').description('Runs Moveout in a deterministic simulation.');
program
  .command('run', { isDefault: true })
  .description('run consecutive seeds on all cores (the default command)')
  .option(
    '--seconds <number>',
    `stop after this long (default: ${DEFAULT_SECONDS} without --count)`,
    parseNumber,
  )
  .option('--count <number>', 'stop after this many seeds', parseNumber)
  .option('--from <seed>', 'the first seed (default: a random one)', parseNumber)
  .option('--bail', 'stop at the first failure')
  .allowExcessArguments(false)
  .action(runSeeds);
program
  .command('replay')
  .description('run one seed, and print its scenario and violations')
  .argument(...SEED_OR_SCENARIO)
  .action((scenario: Scenario) => replay(scenario, { isTraced: false }));
program
  .command('trace')
  .description('run one seed, and print everything that happens')
  .argument(...SEED_OR_SCENARIO)
  .action((scenario: Scenario) => replay(scenario, { isTraced: true }));
program
  .command('shrink')
  .description("simplify a seed's scenario for as long as it violates the same invariant")
  .argument('<seed>', 'a seed', parseNumber)
  .argument('[invariant]', 'its name (default: the first that fails the seed)')
  .action(shrink);
await program.parseAsync();

function parseNumber(text: string): number {
  if (/^[1-9]\d{0,8}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Use a whole number from 1 to 999999999.');
}

function parseScenario(text: string): Scenario {
  if (!text.startsWith('{')) return generateScenario(parseNumber(text));
  const errors = typeCheckScenario(text);
  if (errors !== '') throw new InvalidArgumentError(`It is not a Scenario.\n${errors}`);
  try {
    return JSON.parse(text);
  } catch {
    throw new InvalidArgumentError('Use valid JSON, as replay prints it.');
  }
}

/** Returns the compiler's errors. A mistyped name would otherwise pass for a run without violations. */
function typeCheckScenario(text: string): string {
  const file = join(mkdtempSync(join(tmpdir(), 'moveout-scenario-')), 'scenario.mts');
  const type = `import(${JSON.stringify(resolve('test/support/world/scenario.ts'))}).Scenario`;
  writeFileSync(file, `export const scenario: ${type} = ${text};`);
  const options = ['--ignoreConfig', '--noEmit', '--allowImportingTsExtensions', '--skipLibCheck'];
  const { stdout } = spawnSync(
    process.execPath,
    ['node_modules/typescript/bin/tsc', ...options, '--module', 'nodenext', file],
    {
      encoding: 'utf8',
    },
  );
  rmSync(dirname(file), { recursive: true });
  return [...stdout.matchAll(/scenario\.mts\(.*?: error \w+: (.*)/g)]
    .map(([, message]) => message)
    .join('\n');
}

async function runSeeds(options: {
  seconds?: number;
  count?: number;
  from?: number;
  bail?: true;
}): Promise<void> {
  const { from = randomInt(1_000_000, 900_000_000), count = Number.POSITIVE_INFINITY } = options;
  const { seconds = options.count === undefined ? DEFAULT_SECONDS : Number.POSITIVE_INFINITY } = options;
  const startedAt = performance.now();
  const getElapsedSeconds = () => (performance.now() - startedAt) / 1_000;
  let isInterrupted = false;
  // npm and tsx pass the signal on, so it may arrive more than once.
  const interrupt = () => (isInterrupted = true);
  process.on('SIGINT', interrupt);
  function* listSeeds() {
    for (let seed = from; seed < from + count && getElapsedSeconds() < seconds && !isInterrupted; seed += 1) {
      yield seed;
    }
  }

  const totals = { done: 0, failed: 0 };
  const progress = setInterval(() => {
    const percent = 100 * Math.max(totals.done / count, getElapsedSeconds() / seconds);
    const line = `${Math.min(percent, 100).toFixed(0)}%: ${totals.done} seeds, ${totals.failed} failed`;
    process.stderr.write(process.stderr.isTTY ? `\u001B[2K${line}\r` : `${line}\n`);
  }, PROGRESS_INTERVAL_MS);
  console.log(`Starting at seed ${from}.`);
  const results = await sweep(listSeeds(), {
    onResult(result) {
      totals.done += 1;
      if (!isFailure(result)) return undefined;
      totals.failed += 1;
      console.log(`Seed ${result.input} failed: ${listFailureCauses(result).join(', ')}`);
      return options.bail && 'stop';
    },
  }).finally(() => clearInterval(progress));

  process.off('SIGINT', interrupt);
  printSummary(results, getElapsedSeconds());
  if (isInterrupted) process.exitCode = 130;
  const failure = results.find(isFailure);
  if (failure === undefined) return;
  process.exitCode = 1;
  if (failure.error === undefined && !isInterrupted) await shrink(Number(failure.input));
  console.log(`To see what happened, run: npm run simulate -- trace ${failure.input}`);
}

function listFailureCauses({ violations, error }: Result): string[] {
  const names = violations.map(({ invariant }) => invariant);
  return error === undefined ? [...new Set(names)] : [error];
}

function printSummary(results: readonly Result[], seconds: number): void {
  const { user, system } = process.cpuUsage();
  const rate = (results.length / ((user + system) / 1e6)).toFixed(1);
  const failed = results.filter(isFailure).length;
  console.log(
    `${results.length} seeds in ${seconds.toFixed(0)} s (${rate} per CPU second), ${failed} failed.`,
  );
}

async function replay(scenario: Scenario, { isTraced }: { isTraced: boolean }): Promise<void> {
  console.log(formatScenario(scenario));
  const run = await simulate(scenario);
  console.log(
    isTraced ? formatTrace(run) : run.violations.map(formatViolation).join('\n') || 'No violation.',
  );
  const played = run.world.journal.list('step').length;
  if (played < scenario.steps.length) {
    console.log(
      `Only ${played} of ${scenario.steps.length} steps happened. The others name a milestone that was not reached in time.`,
    );
  }
  if (isFailure({ input: scenario, violations: run.violations })) process.exitCode = 1;
}

async function shrink(seed: number, invariant?: string): Promise<void> {
  const { violations } = await simulate(generateScenario(seed));
  const wanted = violations.find((violation) => violation.invariant === (invariant ?? violation.invariant));
  if (wanted === undefined) program.error(`Seed ${seed} does not violate ${invariant ?? 'any invariant'}.`);
  else {
    console.log(`Shrinking seed ${seed}: ${formatViolation(wanted)}`);
    const scenario = await shrinkScenario(seed, async (candidate) =>
      (await simulate(candidate)).violations.some((violation) => violation.invariant === wanted.invariant),
    );
    console.log(formatScenario(scenario ?? generateScenario(seed)));
  }
}

/** Formats a scenario as JSON with one line for each step. */
function formatScenario({ setup, steps }: Scenario): string {
  const lines = steps.map((step) => `\n    ${JSON.stringify(step)}`);
  return `{\n  "setup": ${JSON.stringify(setup)},\n  "steps": [${lines.join(',')}\n  ]\n}`;
}
