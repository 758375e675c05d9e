#!/usr/bin/env node
/** The entry point. It checks the Node.js version first, because older versions cannot load the dependencies. */
const [MIN_MAJOR, MIN_MINOR] = [20, 19];

const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
const isSupported = major > MIN_MAJOR || (major === MIN_MAJOR && minor >= MIN_MINOR);

// A reader such as `head` may close its pipe early. The command still finishes, and keeps its exit code.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
});
// A log that cannot be written must not stop a migration, and there is no other place to report it.
process.stderr.on('error', () => undefined);

if (isSupported) {
  const { runProgram } = await import('./cli/program.ts');
  await runProgram(process.argv.slice(2));
} else {
  process.stderr.write(
    `Moveout needs Node.js ${MIN_MAJOR}.${MIN_MINOR} or later. This is ${process.versions.node}.\n`,
  );
  process.exitCode = 1;
}
