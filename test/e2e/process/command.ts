/** Runs the built program until the test finishes. */
import { spawn } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { onTestFinished } from 'vitest';
import { watchProcess } from '../../support/process/bot-process.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';

/** A workspace for tests of the storage. Nothing listens at its address. */
export const OFFLINE_SLACK = {
  SLACK_BOT_TOKEN: 'xoxb-1',
  SLACK_APP_TOKEN: 'xapp-1',
  SLACK_API_URL: 'http://127.0.0.1:1/api/',
  MOVEOUT_CHANNEL: 'C0ONCALL',
  OCP_NAMES: 'example',
};

/**
 * Starts `moveout <line>` in a new directory that contains `files`, and also serves as its temporary directory. Without
 * Slack tokens in `env`, `start` runs the demo.
 */
export async function startCommand(line: string, env = {}, files: Record<string, string> = {}) {
  const cwd = await createTempDir();
  for (const [name, text] of Object.entries(files)) await writeFile(join(cwd, name), text);
  const child = spawn(process.execPath, [resolve('dist/main.js'), ...line.split(' ')], {
    cwd,
    env: { TMPDIR: cwd, TEMP: cwd, MOVEOUT_LOCAL_PORT: '0', OCP_PORT: '0', ...env },
  });
  const watched = watchProcess(child);
  onTestFinished(async () => {
    watched.kill('SIGKILL');
    await watched.exited;
  });
  return { ...watched, child, cwd };
}

/** Returns the environment that makes Node.js run `code` before the program. */
export function preload(code: string) {
  return { NODE_OPTIONS: `--import data:text/javascript,${encodeURIComponent(code)}` };
}
