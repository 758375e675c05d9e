// Builds dist/, which runs without node_modules. It has one entry file, which loads optional parts lazily.
import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { cyclonedxEsbuildPlugin } from '@cyclonedx/cyclonedx-esbuild';
import { build } from 'esbuild';
import { completeLicenseFiles } from './licenses.js';

const SIMULATOR_UI_DIRECTORY = 'src/simulators/slack/ui';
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

rmSync('dist', { recursive: true, force: true });
await build({
  entryPoints: ['src/main.ts'],
  outdir: 'dist',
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
  outdir: 'dist/page',
  bundle: true,
  format: 'esm',
  target: 'es2022',
  plugins: [createSbomPlugin()],
});
cpSync(SIMULATOR_UI_DIRECTORY, 'dist/page', {
  recursive: true,
  filter: (path) => path === SIMULATOR_UI_DIRECTORY || !/\.(tsx?|json)$/.test(path),
});
cpSync('manifest.yml', 'dist/manifest.yml');
writeFileSync('dist/package.json', '{ "type": "module" }\n');
completeLicenseFiles(`dist/${SBOM_FILE}`, `dist/page/${SBOM_FILE}`);
rmSync(`dist/page/${SBOM_FILE}`);
