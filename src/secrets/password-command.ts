/** Fetches cluster passwords with MOVEOUT_PASSWORD_COMMAND, such as the CLI of a secret manager. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import PQueue from 'p-queue';
import pTimeout from 'p-timeout';
import { formatError } from '../lib/errors.ts';
import { PreconditionError } from '../ports/errors.ts';
import type { PasswordProvider } from '../ports/runtime.ts';

/** A secret manager may reject more concurrent requests. */
const MAX_CONCURRENT_COMMANDS = 4;
/** Long enough for a user to fill in the form. */
const PREFETCH_TTL_MS = 10 * 60_000;
/** A command that prints more characters than this is killed. */
const MAX_OUTPUT_LENGTH = 65_536;
const HAS_PROCESS_GROUPS = process.platform !== 'win32';

/**
 * Creates a provider that runs `program` without a shell and uses its first line of output as the password.
 * The output is never logged or shown. A prefetched password is cached until its first regular use.
 *
 * The provider rejects with a {@link PreconditionError} if the program fails, times out or prints no
 * password.
 */
export function createPasswordCommand(
  program: string,
  getEnv: () => NodeJS.ProcessEnv,
  timeoutMs = 10_000,
): PasswordProvider {
  const queue = new PQueue({ concurrency: MAX_CONCURRENT_COMMANDS });
  const prefetched = new Map<string, Promise<string>>();

  async function fetchPassword(args: readonly string[]): Promise<string> {
    try {
      const output = await runCommand(program, args, getEnv(), timeoutMs);
      const [password = ''] = output.split(/\r?\n/);
      if (password === '') throw new Error('its first line is empty');
      return password;
    } catch (error) {
      const [ocpName, name, obClusterId, user] = args;
      const summary = `${program} did not return the ${user} password for ${name}:${obClusterId} in OCP ${ocpName}`;
      throw new PreconditionError(`${summary}: ${formatError(error)}.`);
    }
  }

  return (ocpName, { name, obClusterId }, user, isPrefetch = false) => {
    const args = [ocpName, name, String(obClusterId), user];
    const cacheKey = args.join(' ');

    // A prefetched password is used only once, so that a later call sees a password that has changed.
    const password = prefetched.get(cacheKey) ?? queue.add(() => fetchPassword(args));
    prefetched.delete(cacheKey);

    if (isPrefetch) {
      // By the time this runs, a newer prefetch may have taken this one's place.
      const evict = () => {
        if (prefetched.get(cacheKey) === password) prefetched.delete(cacheKey);
      };

      prefetched.set(cacheKey, password);
      // The caller receives the error. This handler only keeps it out of the cache.
      password.catch(evict);
      setTimeout(evict, PREFETCH_TTL_MS).unref();
    }
    return password;
  };
}

/** Returns the program's output. On failure or timeout, kills it. Errors never quote the output. */
async function runCommand(
  program: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  timeoutMs: number,
): Promise<string> {
  const child = spawn(program, args, {
    // This gives the child its own process group, so that its descendants can be killed with it.
    detached: HAS_PROCESS_GROUPS,
    env,
    stdio: ['ignore', 'pipe', 'ignore'],
  });

  let output = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    output += text;
    if (output.length > MAX_OUTPUT_LENGTH) killCommand(child);
  });

  const message = `it took longer than ${timeoutMs / 1_000} s`;
  try {
    const [code, signal] = await pTimeout(once(child, 'close'), { milliseconds: timeoutMs, message });
    if (code !== 0) throw new Error(`it exited with ${signal ?? `code ${code}`}`);
    return output;
  } catch (error) {
    killCommand(child);
    child.stdout.destroy();
    throw error;
  }
}

/** Kills a command and its descendants. On Windows, it kills only the command. */
function killCommand(child: ChildProcess): void {
  if (child.pid === undefined) return;

  if (!HAS_PROCESS_GROUPS) {
    child.kill('SIGKILL');
    return;
  }

  try {
    process.kill(-child.pid, 'SIGKILL');
  } catch {
    // The process group has already exited.
  }
}
