/** `moveout restore`: replaces all data in the configured storage with a backup's, while Moveout is stopped. */
import { dirname, join } from 'node:path';
import type { Config } from '../config/config.ts';
import { SetupError } from '../ports/errors.ts';
import { switchToOwner } from '../storage/backends/filesystem-owner.ts';
import { assertNotSimulated, loadBackup } from '../storage/backup/backup.ts';
import { writeBackupFile } from '../storage/backup/backup-file.ts';
import { findDataLoss } from '../storage/backup/data-loss.ts';
import { restoreSnapshot } from '../storage/backup/restore.ts';
import type { Snapshot } from '../storage/backup/snapshot.ts';
import { formatMissingKey, isKeyMissing } from '../storage/missing-key.ts';
import { INSTALLATION_ONLY_HINT } from './help.ts';
import { formatLossReport } from './loss-report.ts';
import {
  acquireLeaseIfStopped,
  isRealInstallation,
  printLine,
  printProblems,
  resolveBackupFile,
  runStorageCommand,
  withStorage,
} from './storage-command.ts';

const UNUSABLE_RECORDS =
  'Nothing was restored, because the backup has unusable records. If another key signed them, set that key. Otherwise, use another backup, or add --force to restore them as they are. An older backup loses more requests.';
const FORCED_RESULT =
  'Moveout will skip the unusable records, and cannot protect their hosts. If they are "not signed" because you made this backup before you set the key, and you trust it, run `moveout verify --sign`.';
/** Follows every restore, because the replaced data may itself be incomplete or, on a new server, missing. */
const LOSS_WARNING =
  'Any requests and decisions made after the backup are lost. Read the Slack channel from that time on, as "After a restore" in docs/operations.md describes.';
const SAVE_REMEDY =
  'Nothing was restored, because the current data must be saved there first. Copy the backup to a writable folder with free space, and restore that copy.';

export function runRestore(givenFile: string, { isForced }: { readonly isForced: boolean }): Promise<void> {
  return runStorageCommand(givenFile, async (config) => {
    const file = resolveBackupFile(givenFile);
    if (!isRealInstallation(config)) {
      const reason = config.isPractice ? 'MOVEOUT_PRACTICE is set' : 'no real OCP is configured';
      throw new SetupError(`Nothing was restored, because ${reason}.\n${INSTALLATION_ONLY_HINT}`);
    }

    const { snapshot, verification } = await loadBackup(file, config.key);
    const hasUnusableRecords = verification.problems.length > 0;
    printProblems(verification);
    printLine(`Checked ${file}`);
    if (hasUnusableRecords && !isForced) throw new SetupError(UNUSABLE_RECORDS);

    await replaceData(config, snapshot, dirname(file));
    printLine(LOSS_WARNING);
    printLine('When Moveout starts, it pauses every approved request that has migrations left to start.');
    if (hasUnusableRecords) printLine(FORCED_RESULT);
    return verification;
  });
}

async function replaceData(config: Config, snapshot: Snapshot, backupFolder: string): Promise<void> {
  const { location, runAsCaller } = await switchToOwner(config.storageLocation);

  await withStorage(location, config, async ({ backend, lease }) => {
    // Acquiring the lease writes to the storage, so a wrong one must be rejected first.
    await assertNotSimulated(backend);
    if (await isKeyMissing(backend, config.key)) throw new SetupError(formatMissingKey(backend.location));

    await acquireLeaseIfStopped(lease);
    await restoreSnapshot(backend, snapshot, async (replaced) => {
      await runAsCaller(() => saveReplaced(replaced, backupFolder));
      for (const line of formatLossReport(await findDataLoss(replaced, snapshot))) printLine(line);
    });
    printLine(`Restored the backup to ${backend.location}`);
  });
}

async function saveReplaced(replaced: Snapshot, folder: string): Promise<void> {
  const time = new Date().toISOString().replaceAll(/[:.]/g, '-');
  const file = join(folder, `moveout-before-restore-${time}.backup`);
  await writeBackupFile(file, replaced, SAVE_REMEDY);
  printLine(`Saved the current data to ${file}`);
}
