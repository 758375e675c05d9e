/** Runs npm's scripts in a copy of the project, so that they do not touch the build that other tests use. */
import { spawn } from 'node:child_process';
import { cp, mkdir, symlink } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { onTestFinished } from 'vitest';
import { watchProcess } from '../../support/process/bot-process.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';

/** Settings that are common on developers' machines. Nothing listens at the proxy's address. */
export const DEVELOPER_SETTINGS = {
  npm_config_ignore_scripts: 'true',
  NODE_USE_ENV_PROXY: '1',
  HTTP_PROXY: 'http://127.0.0.1:1',
  HTTPS_PROXY: 'http://127.0.0.1:1',
  NODE_OPTIONS: '--enable-source-maps',
  FORCE_COLOR: '1',
  CI: 'true',
  TZ: ':/etc/localtime',
  LC_ALL: 'zh_CN.UTF-8',
};

/** Creates a copy that is installed, but not built. Its path has a space. */
export async function copyProject() {
  const directory = join(await createTempDir(), 'my clone');
  const tempDirectory = await createTempDir();
  await mkdir(directory);
  for (const name of [
    '.npmrc',
    'LICENSE',
    'manifest.yml',
    'package.json',
    'tsconfig.json',
    'src',
    'test/support',
    'test/tools',
  ]) {
    await cp(name, join(directory, name), { recursive: true });
  }
  await symlink(resolve('node_modules'), join(directory, 'node_modules'));

  /** Runs a command line in its own process group, as a terminal does. */
  function run(line: string, settings: Record<string, string> = {}) {
    const env = {
      PATH: process.env.PATH,
      TMPDIR: tempDirectory,
      // npm itself would otherwise keep a cache in the temporary directory, and look for a newer version.
      NODE_DISABLE_COMPILE_CACHE: '1',
      npm_config_update_notifier: 'false',
      ...settings,
    };
    const shell = watchProcess(spawn(line, { cwd: directory, env, shell: true, detached: true }));
    onTestFinished(async () => {
      signalGroup(shell.pid, 'SIGKILL');
      await shell.exited;
    });
    return shell;
  }

  return { directory, tempDirectory, run };
}

/** Sends a signal to all processes of a group. Returns false if none is left. */
export function signalGroup(groupId: number, signal: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(-groupId, signal);
  } catch {
    return false;
  }
}
