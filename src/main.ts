#!/usr/bin/env node
/** The entry point. It checks the Node.js version first, because older versions cannot load the dependencies. */
import { checkNodeVersion } from './cli/node-version.ts';

// Without a listener, SIGUSR1 opens the debugger, in which any local user could read the secrets. A log rotation may send it.
process.on('SIGUSR1', () => undefined);

// A reader such as `head` may close its pipe early, or the terminal may be closed. Neither changes the exit code.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  const isReaderGone = error.code === 'EPIPE' || (error.code === 'EIO' && process.stdout.isTTY);
  if (!isReaderGone) throw error;
});
// A log that cannot be written must not stop a migration, and there is no other place to report it.
process.stderr.on('error', () => undefined);

if (checkNodeVersion()) {
  const { exitWithInternalError } = await import('./cli/internal-error.ts');
  // Node.js also passes an unhandled rejection to this listener, including that of `runProgram`.
  process.on('uncaughtException', exitWithInternalError);

  const { runProgram } = await import('./cli/program.ts');
  await runProgram(process.argv.slice(2));
}
