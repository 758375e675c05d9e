/** MOVEOUT_PASSWORD_COMMAND: the program that knows the passwords, such as the command line of a vault. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import PQueue from 'p-queue';
import pTimeout from 'p-timeout';
import { formatError } from '../lib/errors.ts';
import { PreconditionError } from '../ports/errors.ts';
import type { PasswordProvider } from '../ports/runtime.ts';

/** A vault may refuse more at once. */
const MAX_CONCURRENT_COMMANDS = 4;
/** People fill a form in this time. */
const PREFETCH_TTL_MS = 10 * 60_000;

/** Runs the program without a shell. The first line of its output is the password. Nothing of the output is logged or shown. */
export function createPasswordCommand(
  program: string,
  getEnv: () => NodeJS.ProcessEnv,
  timeoutMs = 10_000,
): PasswordProvider {
  const runs = new PQueue({ concurrency: MAX_CONCURRENT_COMMANDS });
  const readAhead = new Map<string, Promise<string>>();

  async function run(args: readonly string[]): Promise<string> {
    try {
      const [password = ''] = (await runCommand(program, args, getEnv(), timeoutMs)).split(/\r?\n/);
      if (password === '') throw new Error('its first line is empty');
      return password;
    } catch (error) {
      const [ocp, name, obClusterId, user] = args;
      const wanted = `${program} gave no password of ${user} in ${name}:${obClusterId} of OCP ${ocp}`;
      throw new PreconditionError(`${wanted}: ${formatError(error)}.`);
    }
  }

  return (ocp, { name, obClusterId }, user, isAhead = false) => {
    const args = [ocp, name, String(obClusterId), user];
    const asked = args.join(' ');
    const forget = () => readAhead.delete(asked);
    const password = readAhead.get(asked) ?? runs.add(() => run(args));
    forget();
    if (isAhead) {
      readAhead.set(asked, password);
      // The caller receives the error. This handler only keeps it out of the cache.
      password.catch(forget);
      setTimeout(forget, PREFETCH_TTL_MS).unref();
    }
    return password;
  };
}

/** Kills the program when its time is over, with all processes that it has started. Faults hold nothing of its output. */
async function runCommand(
  program: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  milliseconds: number,
): Promise<string> {
  const child = spawn(program, args, {
    // It leads a group of processes, which can be ended as one.
    detached: true,
    env,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    output += text;
    if (output.length > 65_536) killProcessGroup(child.pid);
  });
  const message = `it took longer than ${milliseconds / 1_000} s`;
  try {
    const [code, signal] = await pTimeout(once(child, 'close'), { milliseconds, message });
    if (code !== 0) throw new Error(`it ended with ${signal ?? `code ${code}`}`);
    return output;
  } catch (error) {
    killProcessGroup(child.pid);
    child.stdout.destroy();
    throw error;
  }
}

function killProcessGroup(leader: number | undefined): void {
  try {
    if (leader !== undefined) process.kill(-leader, 'SIGKILL');
  } catch {
    // It has ended by itself.
  }
}
