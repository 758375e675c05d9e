import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { buildSync } from 'esbuild';
import type { Plugin } from 'vitest/config';
import { NODE_BUNDLE } from '../support/source-patch.ts';

/** Vitest leaves the files in node_modules to Node.js, and they can find the packages there. */
const CACHE_DIRECTORY = resolve('node_modules/.cache');

/**
 * Bundles the tests, and returns a plugin that replaces each test file with its bundle. That is faster, because Vitest
 * transforms modules one by one and reads every import through a getter. It also hides the modules from Vitest, so
 * `vi.mock`, `--watch`, `--changed` and `--coverage` do not work with it.
 */
export function bundleTests(): Plugin {
  const entryPoints = readdirSync('test', { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.test.ts'))
    .map((path) => resolve('test', path));
  mkdirSync(CACHE_DIRECTORY, { recursive: true });
  const outdir = mkdtempSync(join(CACHE_DIRECTORY, 'tests-'));
  process.once('exit', () => rmSync(outdir, { recursive: true, force: true }));
  buildSync({
    ...NODE_BUNDLE,
    entryPoints,
    outdir,
    outbase: 'test',
    outExtension: { '.js': '.mjs' },
    splitting: true,
    packages: 'external',
    sourcemap: true,
    sourcesContent: false,
  });
  return {
    name: 'bundled-tests',
    load(id) {
      const bundle = join(outdir, relative('test', id)).replace(/\.ts$/, '.mjs');
      return entryPoints.includes(id) ? `import ${JSON.stringify(bundle)};` : undefined;
    },
  };
}
