import * as z from 'zod';
import type { BackupStrategy } from '../../domain/follow-up/backup-strategy.ts';
import { backupStrategySchema } from '../../domain/follow-up/backup-strategy.ts';
import type { SecretStore } from '../../ports/storage.ts';

/**
 * Loads a tracked cluster's backup strategies with their settings, which may contain storage keys. The list
 * is empty if none are stored, or if they cannot be decrypted.
 */
export async function loadBackupStrategies(
  secretStore: SecretStore,
  trackedClusterId: string,
): Promise<readonly BackupStrategy[]> {
  const json = await secretStore.get(trackedClusterId);
  return json === undefined ? [] : z.array(backupStrategySchema).parse(JSON.parse(json));
}
