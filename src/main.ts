/** Starts Moveout. An older Node.js cannot even load its packages, so the version is checked first. */
const MIN_NODE_VERSION = '20.19';

if (MIN_NODE_VERSION.localeCompare(process.versions.node, 'en', { numeric: true }) <= 0)
  await import('./cli/start.ts');
else {
  process.stderr.write(
    `Moveout needs Node.js ${MIN_NODE_VERSION} or later. This is ${process.versions.node}.\n`,
  );
  process.exitCode = 1;
}
