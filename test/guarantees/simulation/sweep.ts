/** Runs many scenarios in worker threads. Their code is bundled first, which is faster and lets a mutation apply. */
import { once } from 'node:events';
import { mkdir, mkdtemp, readFile, rm } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import { join, resolve } from 'node:path';
import { Worker } from 'node:worker_threads';
import { build, type Plugin } from 'esbuild';
import type { Scenario } from '../../support/world/scenario.ts';
import type { Violation } from './checker.ts';
import type { PlantedBug } from './mutations.ts';

/** The bundle must be where it can find the packages. */
const CACHE_DIRECTORY = resolve('node_modules/.cache');
/** Real time. A scenario takes this long only if some code loops without waiting. */
const SCENARIO_TIMEOUT_MS = 300_000;

/** The result of one seed or scenario. `error` is set if it could not be run to its end. */
export interface Result {
  readonly input: number | Scenario;
  readonly violations: readonly Violation[];
  /** How many of the scenario's steps happened. */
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

  async function runThread(bundle: string): Promise<void> {
    const worker = new Worker(bundle, { execArgv: [], resourceLimits: { maxYoungGenerationSizeMb: 192 } });
    for (let next = queue.next(); !next.done && !isStopped; next = queue.next()) {
      worker.postMessage(next.value);
      const reply = await once(worker, 'message', { signal: AbortSignal.timeout(SCENARIO_TIMEOUT_MS) }).catch(
        String,
      );
      const result: Result =
        typeof reply === 'string' ? { input: next.value, violations: [], error: reply } : reply[0];
      results.push(result);
      // A worker that has crashed or hangs cannot run another scenario.
      if (onResult?.(result) === 'stop' || typeof reply === 'string') isStopped = true;
    }
    await worker.terminate();
  }

  await mkdir(CACHE_DIRECTORY, { recursive: true });
  const directory = await mkdtemp(join(CACHE_DIRECTORY, 'simulation-'));
  try {
    const bundle = await buildWorker(directory, mutation);
    await Promise.all(Array.from({ length: threads }, () => runThread(bundle)));
    return results;
  } finally {
    await rm(directory, { recursive: true });
  }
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
