// Makes dist/: everything that runs, without node_modules. Each program is one file; what it needs only now and then is loaded later.
import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { build } from 'esbuild';
import { listPackages } from './licenses.js';

const PAGE = 'src/simulators/slack/ui';
// Packages in CommonJS call `require`, which ES modules do not have.
const REQUIRE =
  "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);";

rmSync('dist', { recursive: true, force: true });
const bot = await build({
  entryPoints: {
    main: 'src/main.ts',
    verify: 'src/cli/verify.ts',
    'ocp-server': 'src/simulators/ocp/main.ts',
  },
  outdir: 'dist',
  bundle: true,
  // Node keeps the text of all that it runs in memory.
  minify: true,
  // src/observability/source-maps.ts reads these maps when it logs a stack.
  sourcemap: 'external',
  sourcesContent: false,
  splitting: true,
  platform: 'node',
  format: 'esm',
  target: 'node20',
  banner: { js: REQUIRE },
  metafile: true,
});
const page = await build({
  entryPoints: [`${PAGE}/page.ts`],
  outdir: 'dist/page',
  bundle: true,
  format: 'esm',
  target: 'es2022',
  metafile: true,
});
cpSync(PAGE, 'dist/page', {
  recursive: true,
  filter: (path) => path === PAGE || !/\.(ts|json)$/.test(path),
});
cpSync('manifest.yml', 'dist/manifest.yml');
writeFileSync('dist/package.json', '{ "type": "module" }\n');
listPackages([bot.metafile, page.metafile]);
