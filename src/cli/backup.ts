/** `moveout backup`: saves the configured storage in a new file, even while Moveout is running. */

import { SetupError } from '../ports/errors.ts';
import { switchToOwner } from '../storage/backends/filesystem-owner.ts';
import { collectBackup } from '../storage/backup/backup.ts';
import { writeBackupFile } from '../storage/backup/backup-file.ts';
import { isSnapshotKeyMissing } from '../storage/backup/snapshot.ts';
import { readVersion } from '../storage/format-version.ts';
import { isKeyMissing } from '../storage/missing-key.ts';
import { INSTALLATION_ONLY_HINT } from './help.ts';
import {
  isRealInstallation,
  printLine,
  printProblems,
  resolveBackupFile,
  runStorageCommand,
  warnOfMissingKey,
  withStorage,
} from './storage-command.ts';

const WRITE_REMEDY = 'Choose a folder that has free space, and to which this user can write.';

export function runBackup(givenFile: string): Promise<void> {
  return runStorageCommand(givenFile, async (config) => {
    const file = resolveBackupFile(givenFile);
    const { location, runAsCaller } = await switchToOwner(config.storageLocation);

    return withStorage(location, config, async ({ backend }) => {
      // A backup needs only the storage's settings, so the others matter only if it finds no data.
      if (!isRealInstallation(config) && (await readVersion(backend)).kind === 'missing') {
        throw new SetupError(
          `No installation has stored data in ${backend.location}.\n${INSTALLATION_ONLY_HINT}`,
        );
      }

      const { snapshot, verification } = await collectBackup(backend, config.key);
      if (isSnapshotKeyMissing(snapshot, config.key) || (await isKeyMissing(backend, config.key))) {
        warnOfMissingKey(backend.location);
      }

      await runAsCaller(() => writeBackupFile(file, snapshot, WRITE_REMEDY));
      printProblems(verification);
      printLine(`Backed up ${backend.location} to ${file}`);
      if (verification === undefined) {
        printLine('The records were not checked, because they have another format.');
      }
      return verification;
    });
  });
}
