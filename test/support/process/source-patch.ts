/** Bundles a variant of the code, so that a test can run it without changing any file in the project. */
import { readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { build, type Plugin } from 'esbuild';

/** A change to one file. */
export interface SourcePatch {
  /** The path from the project's root. */
  readonly file: string;
  /** The text to replace. It must occur exactly once in the file. */
  readonly search: string;
  readonly replacement: string;
}

/** Bundled CommonJS packages call `require`, which ES modules do not provide. */
export const REQUIRE_SHIM =
  "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);";

function createPatchPlugin(patches: readonly SourcePatch[]): Plugin {
  return {
    name: 'patch',
    setup: ({ onLoad }) =>
      onLoad({ filter: /\.ts$/ }, async ({ path }) => {
        const patch = patches.find(({ file }) => resolve(file) === path);
        if (patch === undefined) return undefined;
        const pieces = (await readFile(path, 'utf8')).split(patch.search);
        if (pieces.length !== 2) {
          throw new Error(`${patch.file} must contain this exactly once: ${patch.search}`);
        }
        return { contents: pieces.join(patch.replacement), loader: 'ts' };
      }),
  };
}

/** The esbuild options for a bundle that Node.js runs. */
export const NODE_BUNDLE = {
  bundle: true,
  platform: 'node',
  format: 'esm',
  target: 'node20',
  logLevel: 'silent',
} as const;

/** Bundles a test file and the project's code into the ES module `outfile`. Packages are still imported. */
export async function bundlePatchedTest(
  testFile: string,
  outfile: string,
  patches: readonly SourcePatch[],
): Promise<void> {
  const plugins = [createPatchPlugin(patches)];
  await build({ ...NODE_BUNDLE, entryPoints: [testFile], outfile, packages: 'external', plugins });
}

/** Builds a patched bot without the demo's files. `spawnBot` starts it when `cwd` is the given directory. */
export async function buildPatchedBot(directory: string, patch: SourcePatch): Promise<void> {
  const outdir = join(directory, 'dist');
  await build({
    ...NODE_BUNDLE,
    entryPoints: ['src/main.ts'],
    outdir,
    splitting: true,
    banner: { js: REQUIRE_SHIM },
    plugins: [createPatchPlugin([patch])],
  });
  await writeFile(join(outdir, 'package.json'), '{ "type": "module" }');
}
