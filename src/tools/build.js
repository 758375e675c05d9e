// Builds dist/, which runs without node_modules. It has one entry file, which loads optional parts lazily.
import { cpSync, mkdirSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { dirname, join } from 'node:path';
import { cyclonedxEsbuildPlugin } from '@cyclonedx/cyclonedx-esbuild';
import { build } from 'esbuild';
import { completeLicenseFiles } from './licenses.js';

const SIMULATOR_UI_DIRECTORY = 'src/simulators/slack/ui';
// It is next to dist/, so that the relative paths in the source maps stay right.
const STAGING = `.dist-${process.pid}`;
const SBOM_FILE = 'moveout.cdx.json';
// Bundled CommonJS packages call `require`, which ES modules do not provide.
const REQUIRE_SHIM =
  "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);";

function createSbomPlugin() {
  return cyclonedxEsbuildPlugin({
    outputFile: SBOM_FILE,
    gatherLicenseTexts: true,
    outputReproducible: true,
    // Every other level prints a progress line before each start.
    logLevel: 'silent',
    // Validation would slow down every start, so a test does it.
    validate: false,
  });
}

/** Replaces the files in dist/ one by one, because a running Moveout may load one at any moment. */
function publishBuild() {
  const names = readdirSync(STAGING, { recursive: true });
  const files = names.filter((name) => statSync(join(STAGING, name)).isFile());

  // The entry file comes last, so that everything it imports is in place.
  for (const file of [...files.filter((name) => name !== 'main.js'), 'main.js']) {
    mkdirSync(dirname(join('dist', file)), { recursive: true });
    renameSync(join(STAGING, file), join('dist', file));
  }

  for (const name of readdirSync('dist', { recursive: true })) {
    if (!names.includes(name)) rmSync(join('dist', name), { recursive: true, force: true });
  }
}

process.on('exit', () => rmSync(STAGING, { recursive: true, force: true, maxRetries: 3 }));
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
  process.on(signal, () => process.exit(128 + constants.signals[signal]));
}

await build({
  entryPoints: ['src/main.ts'],
  outdir: STAGING,
  bundle: true,
  // Minifying saves memory, because Node.js retains the source text of every loaded module.
  minify: true,
  // src/observability/source-maps.ts reads these maps when it logs a stack.
  sourcemap: 'external',
  sourcesContent: false,
  splitting: true,
  platform: 'node',
  format: 'esm',
  target: 'node20',
  banner: { js: REQUIRE_SHIM },
  plugins: [createSbomPlugin()],
});
await build({
  entryPoints: [`${SIMULATOR_UI_DIRECTORY}/page.tsx`],
  outdir: `${STAGING}/page`,
  bundle: true,
  format: 'esm',
  target: 'es2022',
  plugins: [createSbomPlugin()],
});
cpSync(SIMULATOR_UI_DIRECTORY, `${STAGING}/page`, {
  recursive: true,
  filter: (path) => path === SIMULATOR_UI_DIRECTORY || !/\.(tsx?|json)$/.test(path),
});
cpSync('manifest.yml', `${STAGING}/manifest.yml`);
writeFileSync(`${STAGING}/package.json`, '{ "type": "module" }\n');
completeLicenseFiles(STAGING, `${STAGING}/${SBOM_FILE}`, `${STAGING}/page/${SBOM_FILE}`);
rmSync(`${STAGING}/page/${SBOM_FILE}`);
publishBuild();
