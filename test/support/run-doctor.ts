/** Runs `moveout doctor` from the build. */
import { spawnBot } from './bot-process.ts';

/** Runs the command with `env` as its entire environment, and lists the names of the checks by result. */
export async function runDoctor(env: Readonly<Record<string, string>>) {
  const child = spawnBot(env, { args: ['doctor'] });
  const { code } = await child.exited;
  const output = child.stdout();
  const listChecks = (label: string) =>
    [...output.matchAll(new RegExp(`^${label} +(.*)$`, 'gm'))].map(([, name]) => name);
  return {
    code,
    output,
    stderr: child.stderr(),
    passed: listChecks('ok'),
    warnings: listChecks('warning'),
    failed: listChecks('FAILED'),
    skipped: listChecks('skipped'),
  };
}
