/**
 * Detects the features of OCP V4.5 that Moveout cannot migrate.
 *
 * OCP documents these features but not their API fields. Every field name here is an assumption that has not
 * been confirmed with a real OCP.
 */
import * as z from 'zod';

const STARTUP_MODE = 'ob_startup_mode';
const sharedStorageModeSchema = z.string().regex(/^shared_storage$/i);
/** Matches the parameters as a map, or as a list of names and values. */
const sharedStorageParametersSchema = z.union([
  z.object({ [STARTUP_MODE]: sharedStorageModeSchema }),
  z
    .array(z.object({ name: z.string(), value: z.unknown().optional() }))
    .refine((parameters) =>
      parameters.some(
        ({ name, value }) => name === STARTUP_MODE && sharedStorageModeSchema.safeParse(value).success,
      ),
    ),
]);

/** Whether a cluster's startup parameters reveal that it uses shared storage (V4.5.0). */
export function usesSharedStorage(startupParameters: unknown): boolean {
  return sharedStorageParametersSchema.safeParse(startupParameters).success;
}

const logStorageFieldsSchema = z.object({
  logStorageMode: z.unknown().optional(),
  logBackupStorageBaseInfo: z
    .object({ backupStorageType: z.string().optional(), storageUrl: z.string() })
    .optional()
    .catch(undefined),
});
const strategyFieldsSchema = logStorageFieldsSchema.extend({
  obBackupServiceStorageConfig: logStorageFieldsSchema,
});

/** Where a strategy archives its logs, as far as OCP reports it. The URL may contain keys. */
export interface LogStorage {
  readonly backupStorageType?: string | undefined;
  readonly storageUrl?: string | undefined;
}

/**
 * Finds a backup strategy's separate storage for archived logs (V4.5.1), at its top level or in its storage
 * settings.
 *
 * @returns undefined if the logs are stored with the data backups, at `dataStorageUrl`.
 */
export function findSeparateLogStorage(strategy: unknown, dataStorageUrl: string): LogStorage | undefined {
  const { data } = strategyFieldsSchema.safeParse(strategy);
  const { logStorageMode, logBackupStorageBaseInfo: storage } = {
    ...data,
    ...data?.obBackupServiceStorageConfig,
  };

  if (logStorageMode === 'INDEPENDENT') return storage ?? {};

  const hasOtherUrl =
    storage !== undefined && storage.storageUrl !== '' && storage.storageUrl !== dataStorageUrl;
  return hasOtherUrl ? storage : undefined;
}
