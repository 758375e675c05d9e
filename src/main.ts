#!/usr/bin/env node
/** The entry point. It checks the Node.js version first, because older versions cannot load the dependencies. */
const MIN_NODE_VERSION = '20.19';

const isSupported = MIN_NODE_VERSION.localeCompare(process.versions.node, 'en', { numeric: true }) <= 0;

if (isSupported) {
  const { runProgram } = await import('./cli/program.ts');
  await runProgram(process.argv.slice(2));
} else {
  process.stderr.write(
    `Moveout needs Node.js ${MIN_NODE_VERSION} or later. This is ${process.versions.node}.\n`,
  );
  process.exitCode = 1;
}
