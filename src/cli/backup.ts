/** `moveout backup`: saves the configured storage in a new file, even while Moveout is running. */
import { resolve } from 'node:path';
import { switchToOwner } from '../storage/backends/filesystem-owner.ts';
import { collectBackup } from '../storage/backup/backup.ts';
import { writeBackupFile } from '../storage/backup/backup-file.ts';
import { isSnapshotSigned } from '../storage/backup/snapshot.ts';
import { hasSignedData } from '../storage/missing-key.ts';
import {
  printLine,
  printResult,
  runStorageCommand,
  warnOfMissingKey,
  withStorage,
} from './storage-command.ts';

const WRITE_REMEDY = 'Choose a folder that has free space, and to which this user can write.';

export function runBackup(givenFile: string): Promise<void> {
  const file = resolve(givenFile);

  return runStorageCommand(givenFile, async (config) => {
    const { location, runAsCaller } = await switchToOwner(config.storageLocation);

    return withStorage(location, config, async ({ backend }) => {
      const { snapshot, verification } = await collectBackup(backend, config.key);
      if (config.key === undefined && (isSnapshotSigned(snapshot) || (await hasSignedData(backend)))) {
        warnOfMissingKey(backend.location);
      }

      await runAsCaller(() => writeBackupFile(file, snapshot, WRITE_REMEDY));
      printResult(`Backed up ${backend.location} to ${file}`, verification);
      if (verification === undefined)
        printLine('The records were not checked, because they have another format.');
      return verification;
    });
  });
}
