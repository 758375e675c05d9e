/** Runs a `moveout` command in the test process, which takes a fraction of the time that starting Node.js does. */
import { vi } from 'vitest';
import { runProgram } from '../../../src/cli/program.ts';

/** What a command printed, and its exit code. */
export interface CommandResult {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

class ProcessExit extends Error {}

/** Runs a command that ends by itself, with `env` as its entire environment. */
export async function runInProcess(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<CommandResult> {
  const output = { stdout: '', stderr: '' };
  const writeSpies = (['stdout', 'stderr'] as const).map((stream) =>
    vi.spyOn(process[stream], 'write').mockImplementation((text, onWritten: unknown) => {
      output[stream] += text;
      if (typeof onWritten === 'function') onWritten();
      return true;
    }),
  );
  const exitSpy = vi.spyOn(process, 'exit').mockImplementation((code) => {
    process.exitCode = code ?? 0;
    throw new ProcessExit();
  });
  const originalEnv = process.env;
  process.env = { ...env };
  try {
    await runProgram(args).catch((error: unknown) => {
      if (!(error instanceof ProcessExit)) throw error;
    });
    return { code: Number(process.exitCode ?? 0), ...output };
  } finally {
    process.env = originalEnv;
    process.exitCode = 0;
    for (const spy of [...writeSpies, exitSpy]) spy.mockRestore();
  }
}
