/** A scratch folder that stands in for a server, so that documented commands run without root or systemd. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createTempDir } from '../support/system/temp-directory.ts';

/** Matches Moveout's own locations on a server, which are the only ones that are moved into the folder. */
const INSTALLED_PATH = /(?<=[ =])\/(?:etc|opt|var\/lib)\/moveout\b/g;
/** Matches an absolute path, a parent or home directory, a variable that may hold a path, and a change of directory. */
const OUTSIDE_PATH = /(?<![\w.])\/|\s-\w+\/|\.\.|~|\$[A-Z{]|\$\w+\/|\bcd\b/;

export type ScratchServer = Awaited<ReturnType<typeof createScratchServer>>;

/**
 * Creates a server on which the built program is installed and has no data. Its `sudo` grants nothing, and its
 * `systemctl` only records its arguments. All paths are relative to the folder, which is removed after the test.
 */
export async function createScratchServer() {
  const root = await createTempDir();
  const locate = (path: string) => join(root, path);
  const read = (path: string) => readFileSync(locate(path), 'utf8');

  function installCommand(name: string, script: string): void {
    writeFileSync(locate(`bin/${name}`), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  }

  /**
   * Runs a block in Bash, and returns whether it succeeded, with all calls of `systemctl` that it made.
   *
   * @throws Before it runs anything, if the block names a path outside the folder.
   */
  function paste(block: string, directory = 'home') {
    if (OUTSIDE_PATH.test(block.replaceAll(INSTALLED_PATH, 'installed'))) {
      throw new Error(`This block names a path outside the scratch folder:\n${block}`);
    }

    writeFileSync(locate('systemctl.log'), '');
    // With `:?`, a shell that has lost the variable fails instead of using the real path.
    const script = block.replaceAll(INSTALLED_PATH, (path) => `"\${ROOT:?}"${path}`);
    const { status } = spawnSync('bash', ['--norc', '-c', script], {
      cwd: locate(directory),
      env: { ROOT: root, PATH: `${locate('bin')}:${dirname(process.execPath)}:${process.env.PATH}` },
    });
    const serviceCalls = read('systemctl.log').split('\n').filter(Boolean);
    return { hasSucceeded: status === 0, serviceCalls };
  }

  for (const directory of ['bin', 'etc', 'home', 'var/lib/private/moveout']) {
    mkdirSync(locate(directory), { recursive: true });
  }
  // systemd puts such a link in place of a dynamic user's data directory.
  symlinkSync('private/moveout', locate('var/lib/moveout'));
  cpSync('dist', locate('opt/moveout/dist'), { recursive: true });
  installCommand('sudo', 'exec env "$@"');
  installCommand('systemctl', 'echo "$@" >> "$ROOT/systemctl.log"');

  return { locate, installCommand, paste };
}
