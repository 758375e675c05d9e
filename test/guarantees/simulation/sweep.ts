/** Runs many scenarios in worker threads. Their code is bundled first, which is faster and lets a mutation apply. */
import { once } from 'node:events';
import { mkdir, mkdtemp, readFile, rm } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import { join, resolve } from 'node:path';
import { Worker } from 'node:worker_threads';
import { build, type Plugin } from 'esbuild';
import type { Scenario } from '../../support/world/scenario.ts';
import type { Violation } from '../../support/world/violation.ts';
import type { PlantedBug } from './mutations.ts';

/** The bundle must be where it can find the packages. */
const CACHE_DIRECTORY = resolve('node_modules/.cache');
/** Real time. A scenario takes this long only if some code loops without waiting. */
export const SCENARIO_TIMEOUT_MS = 300_000;

/** The result of one seed or scenario. `error` is set if it could not be run to its end. */
export interface Result {
  readonly input: number | Scenario;
  readonly violations: readonly Violation[];
  /** How many of the scenario's steps had an effect. */
  readonly stepCount?: number;
  readonly error?: string;
}

export function isFailure({ violations, error }: Result): boolean {
  return error !== undefined || violations.length > 0;
}

interface SweepOptions {
  readonly mutation?: PlantedBug;
  /** Defaults to one for each core. */
  readonly threads?: number;
  /** Gets each result as it arrives, and may end the sweep by returning `'stop'`. */
  onResult?(result: Result): 'stop' | undefined;
}

/** Runs the seeds and scenarios, which may be endless, and returns their results in the order of their arrival. */
export async function sweep(
  inputs: Iterable<number | Scenario>,
  options: SweepOptions = {},
): Promise<Result[]> {
  const { mutation, threads = availableParallelism(), onResult } = options;
  const queue = inputs[Symbol.iterator]();
  const results: Result[] = [];
  let isStopped = false;

  async function runThread(): Promise<void> {
    const runner = await startRunner(mutation);
    for (let next = queue.next(); !next.done && !isStopped; next = queue.next()) {
      const result = await runner.run(next.value);
      results.push(result);
      if (onResult?.(result) === 'stop') isStopped = true;
    }
    await runner.stop();
  }

  await Promise.all(Array.from({ length: threads }, runThread));
  return results;
}

/** A worker thread that runs one seed or scenario at a time. */
export interface Runner {
  run(input: number | Scenario): Promise<Result>;
  stop(): Promise<void>;
}

/** Bundles the simulation, with this bug if one is given, and starts it in a worker thread. */
export async function startRunner(mutation?: PlantedBug): Promise<Runner> {
  await mkdir(CACHE_DIRECTORY, { recursive: true });
  const directory = await mkdtemp(join(CACHE_DIRECTORY, 'simulation-'));
  const removeBundle = () => rm(directory, { recursive: true });
  const bundle = await buildWorker(directory, mutation).catch(async (error: unknown) => {
    await removeBundle();
    throw error;
  });
  const startWorker = () =>
    new Worker(bundle, { execArgv: [], resourceLimits: { maxYoungGenerationSizeMb: 192 } });
  let worker = startWorker();

  return {
    async run(input) {
      worker.postMessage(input);
      try {
        const [result] = await once(worker, 'message', { signal: AbortSignal.timeout(SCENARIO_TIMEOUT_MS) });
        return result;
      } catch (error) {
        // A worker that has crashed or hangs cannot run another scenario.
        await worker.terminate();
        worker = startWorker();
        return { input, violations: [], error: String(error) };
      }
    },
    async stop() {
      await worker.terminate();
      await removeBundle();
    },
  };
}

async function buildWorker(directory: string, mutation: PlantedBug | undefined): Promise<string> {
  const outfile = join(directory, 'worker.mjs');
  await build({
    entryPoints: ['test/guarantees/simulation/worker.ts'],
    outfile,
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    target: 'node20',
    plugins: mutation === undefined ? [] : [createMutationPlugin(mutation)],
  });
  return outfile;
}

function createMutationPlugin({ file, search, replacement }: PlantedBug): Plugin {
  return {
    name: 'mutation',
    setup: ({ onLoad }) =>
      onLoad({ filter: /\.ts$/ }, async ({ path }) => {
        if (path !== resolve('src', file)) return undefined;
        const pieces = (await readFile(path, 'utf8')).split(search);
        if (pieces.length !== 2) throw new Error(`${file} must contain this exactly once: ${search}`);
        return { contents: pieces.join(replacement), loader: 'ts' };
      }),
  };
}
