/** Runs the built bot (`node dist/main.js`) as a child process. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { type WaitOptions, waitUntil } from '../system/wait-until.ts';

/** A child process whose output and exit a test can observe. */
export interface WatchedProcess {
  readonly pid: number;
  /** Returns the output so far. */
  stdout(): string;
  stderr(): string;
  /** Resolves when the process exits. The code is null if a signal terminated it. */
  readonly exited: Promise<{ readonly code: number | null; readonly signal: NodeJS.Signals | null }>;
  hasExited(): boolean;
  /** Waits for a match on stdout or stderr and returns it. Throws if the process exits first. */
  waitForOutput(pattern: RegExp, waitOptions?: WaitOptions): Promise<string>;
  kill(signal: NodeJS.Signals): void;
}

interface SpawnBotOptions {
  /** The directory that contains `dist/`. */
  readonly cwd?: string;
  readonly args?: readonly string[];
}

/** Spawns the bot with `env` as its entire environment. Only PATH is inherited. */
export function spawnBot(
  env: Readonly<Record<string, string>>,
  { cwd = '.', args = [] }: SpawnBotOptions = {},
): WatchedProcess {
  return watchProcess(
    spawn(process.execPath, ['dist/main.js', ...args], { cwd, env: { PATH: process.env.PATH, ...env } }),
  );
}

/** Collects a child process's output and tracks its exit. */
export function watchProcess(child: ChildProcess): WatchedProcess {
  let stdout = '';
  let stderr = '';
  child.stdout?.setEncoding('utf8').on('data', (text: string) => (stdout += text));
  child.stderr?.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  let hasExited = false;
  const exited = once(child, 'close').then(([code, signal]) => {
    hasExited = true;
    return { code: code as number | null, signal: signal as NodeJS.Signals | null };
  });
  return {
    pid: child.pid ?? 0,
    stdout: () => stdout,
    stderr: () => stderr,
    exited,
    hasExited: () => hasExited,
    waitForOutput: async (pattern, waitOptions) => {
      const getOutput = () => `${stdout}\n${stderr}`;
      const match = await waitUntil(
        () => pattern.exec(getOutput())?.[0] ?? (hasExited ? 'ended' : undefined),
        () => `The process never printed ${pattern}. Output:\n${getOutput()}`,
        waitOptions,
      );
      if (!pattern.test(getOutput())) {
        throw new Error(`The process exited before it printed ${pattern}:\n${getOutput()}`);
      }
      return match;
    },
    kill: (signal) => child.kill(signal),
  };
}
