/** Runs `moveout doctor` with `env` as its entire environment, and lists the names of the checks by result. */
import { spawnBot } from '../process/bot-process.ts';
import { type CommandResult, runInProcess } from './run-program.ts';

/** Runs the command from the build, as a child process. */
export async function runDoctor(env: Readonly<Record<string, string>>) {
  const child = spawnBot(env, { args: ['doctor'] });
  const { code } = await child.exited;
  return parseReport({ code, stdout: child.stdout(), stderr: child.stderr() });
}

/** Runs the command in the test process. */
export async function runDoctorInProcess(env: Readonly<Record<string, string>>) {
  return parseReport(await runInProcess(['doctor'], env));
}

function parseReport({ code, stdout: output, stderr }: CommandResult) {
  const listChecks = (label: string) =>
    [...output.matchAll(new RegExp(`^${label} +(.*)$`, 'gm'))].map(([, name]) => name);
  return {
    code,
    output,
    stderr,
    passed: listChecks('ok'),
    warnings: listChecks('warning'),
    failed: listChecks('FAILED'),
    skipped: listChecks('skipped').flatMap((names) => names?.split(', ')),
  };
}
