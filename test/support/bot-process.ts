/** Moveout as people start it: `node dist/main.js` in a process of its own. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { type WaitOptions, waitUntil } from './wait-until.ts';

export interface WatchedProcess {
  readonly pid: number;
  /** Everything that was written so far. */
  stdout(): string;
  stderr(): string;
  /** Resolves when it has ended; the code is null when a signal ended it. */
  readonly exited: Promise<{ readonly code: number | null; readonly signal: NodeJS.Signals | null }>;
  /** Waits for a text on either stream; throws with everything that was written when it ends before. */
  waitForOutput(wanted: RegExp, patience?: WaitOptions): Promise<string>;
  kill(signal: NodeJS.Signals): void;
}

interface SpawnBotOptions {
  /** The folder with `dist/`. */
  readonly cwd?: string;
  readonly program?: string;
}

/** `env` is the whole environment but PATH: nothing of the one who tests is taken over. */
export function spawnBot(
  env: Readonly<Record<string, string>>,
  { cwd = '.', program = 'main.js' }: SpawnBotOptions = {},
): WatchedProcess {
  return watchProcess(
    spawn(process.execPath, [`dist/${program}`], { cwd, env: { PATH: process.env.PATH, ...env } }),
  );
}

export function watchProcess(child: ChildProcess): WatchedProcess {
  let stdout = '';
  let stderr = '';
  child.stdout?.setEncoding('utf8').on('data', (text: string) => (stdout += text));
  child.stderr?.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  let ended = false;
  const exited = once(child, 'close').then(([code, signal]) => {
    ended = true;
    return { code: code as number | null, signal: signal as NodeJS.Signals | null };
  });
  return {
    pid: child.pid ?? 0,
    stdout: () => stdout,
    stderr: () => stderr,
    exited,
    waitForOutput: async (wanted, patience = { timeoutMs: 15_000 }) => {
      const all = () => `${stdout}\n${stderr}`;
      const found = await waitUntil(
        () => wanted.exec(all())?.[0] ?? (ended ? 'ended' : undefined),
        () => `The process never said ${wanted}, but:\n${all()}`,
        patience,
      );
      if (!wanted.test(all())) throw new Error(`The process ended before it said ${wanted}:\n${all()}`);
      return found;
    },
    kill: (signal) => child.kill(signal),
  };
}
