/** An installation with the data of 0.8.2, and a backup of that of 0.7.0. Each has three requests, which differ. */
import { mkdir, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { runInProcess } from '../../support/app/run-program.ts';
import { installData, OFFLINE_INSTALLATION } from '../../support/storage/offline-installation.ts';
import { RELEASE_DATA } from '../../support/storage/release-data.ts';
import { snapshotDirectory } from '../../support/system/directory-snapshot.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';

export type BackupSetup = Awaited<ReturnType<typeof createBackupSetup>>;

export async function createBackupSetup() {
  const root = await createTempDir();
  const dataDir = join(root, 'data');
  const earlierDir = join(root, 'earlier');
  const backupDir = join(root, 'backups');
  installData(join(RELEASE_DATA.directory, '0.8.2'), dataDir);
  installData(join(RELEASE_DATA.directory, '0.7.0'), earlierDir);
  await mkdir(backupDir);

  const env = { ...OFFLINE_INSTALLATION, MOVEOUT_DATA_DIR: dataDir };
  const run = (args: readonly string[], settings = {}) => runInProcess(args, { ...env, ...settings });
  const file = join(backupDir, 'earlier.backup');
  await run(['backup', file], { MOVEOUT_DATA_DIR: earlierDir });

  return {
    root,
    dataDir,
    env,
    file,
    run,
    currentData: await readData(dataDir),
    backupData: await readData(earlierDir),
    /** Lists the paths of the backups that restores have saved. */
    async listSaved() {
      const names = (await readdir(backupDir)).filter((name) => /before-restore.*\.backup$/.test(name));
      return names.map((name) => join(backupDir, name));
    },
  };
}

/** Reads the version, the requests and the secrets in a directory, without the code under test. */
export async function readData(directory: string) {
  return (await snapshotDirectory(directory))
    .filter(({ name }) => /^version$|MO-/.test(name))
    .map(({ name, bytes }) => ({ name, text: bytes?.toString('latin1') }));
}
