/** Parses OCP's backup strategies into settings that another OCP accepts and a summary for users. */
import { uniq } from 'es-toolkit';
import * as z from 'zod';
import { CLUSTER_SCOPE, getSecondCopyScope, isClusterScope } from '../../domain/backup/backup-scope.ts';
import type { BackupReport, BackupStrategy } from '../../domain/backup/backup-strategy.ts';
import { tolerate } from '../schemas.ts';
import { findSeparateLogStorage, type LogStorage } from './assumed-fields.ts';

const backupScheduleSchema = z.looseObject({
  backupScheduleMode: z.string(),
  /** `{"2": "FULL_BACKUP"}` is every Tuesday, or the second day of each month. */
  dayAndDataBackupModelMap: z.record(z.string(), z.string()),
  backupScheduleTime: z.string(),
  backupScheduleEnabled: z.boolean().optional(),
  startLogBackup: z.boolean().optional(),
  cleanEnabled: z.boolean().optional(),
  backupDataRetentionDays: z.int().optional(),
});

const backupStorageSchema = z.looseObject({
  /** `BACKUP_STORAGE_FILE`, `_OSS`, `_COS` or `_S3`. */
  backupStorageType: z.string(),
  storageUrl: z.string(),
});

/** The settings needed to create a backup strategy. Storage IDs are dropped, because they are specific to one OCP. */
const backupSettingsSchema = z.object({
  backupMode: z.string(),
  obBackupScheduleConfig: backupScheduleSchema,
  obBackupThresholdConfig: z.looseObject({}),
  obBackupServiceStorageConfig: z.object({
    configName: z.string(),
    alarmStoragePercentageThreshold: z.int().optional(),
    obBackupStorageBaseInfo: backupStorageSchema,
  }),
});

/** Keeps unknown fields, which may reveal a separate log storage. */
export const apiStrategySchema = backupSettingsSchema.loose().extend({
  backupDimension: z.string().optional(),
  secondaryBackupEnabled: z.boolean().optional(),
  obBackupServiceStorageConfig: backupSettingsSchema.shape.obBackupServiceStorageConfig
    .loose()
    .extend({ storageId: tolerate(z.int()) }),
});

/** A record that has no ID, no schedule and no storage, and does not say that backups are on. */
const blankRecordSchema = z.object({
  id: z.never().optional(),
  obBackupScheduleConfig: z.never().optional(),
  obBackupServiceStorageConfig: z.never().optional(),
  backupEnabled: z.literal(false).optional(),
});

/**
 * Matches a response that means "no strategy", whose form OCP does not document. A blank record must also have a
 * field that was seen in V4.4.1, because it could otherwise be a strategy in a format that Moveout does not know.
 */
const noStrategySchema = z.union([
  z.undefined(),
  blankRecordSchema.extend({ backupEnabled: z.literal(false) }),
  blankRecordSchema.extend({ retainMode: z.json() }),
  z.record(z.string(), z.literal(false)),
]);

/** OCP's response to a backup strategy request; undefined if there is no strategy. */
export const strategyResponseSchema = z.preprocess(
  (data) => (noStrategySchema.safeParse(data).success ? undefined : data),
  apiStrategySchema.optional(),
);

/** Converts the strategy that OCP returned for a scope. */
export function toBackupReport(
  data: z.infer<typeof strategyResponseSchema>,
  scope = CLUSTER_SCOPE,
): BackupReport {
  if (data === undefined) return mergeBackups([]);

  // A tenant that only inherits the cluster's strategy has none of its own.
  if (!isClusterScope(scope) && data.backupDimension === 'CLUSTER') return mergeBackups([]);

  // Parsing again drops the fields that another OCP must not be sent, such as the storage's ID.
  const settings = backupSettingsSchema.parse(data);
  const storage = settings.obBackupServiceStorageConfig.obBackupStorageBaseInfo;
  const logStorage = findSeparateLogStorage(data, storage.storageUrl);

  let strategy: BackupStrategy = {
    scope,
    settings,
    storageId: data.obBackupServiceStorageConfig.storageId,
    isKeyMissing: !hasStorageKey(storage),
    summary: formatStrategySummary(settings, logStorage),
  };
  if (settings.obBackupScheduleConfig.backupScheduleEnabled === false) {
    strategy = { ...strategy, isPaused: true };
  }
  if (logStorage !== undefined) strategy = { ...strategy, hasSeparateLogStorage: true };

  // OCP does not expose the settings of a secondary backup.
  const unreadable = data.secondaryBackupEnabled ? [getSecondCopyScope(scope)] : [];
  return { strategies: [strategy], unreadable };
}

/** Creates the report for a cluster or tenant whose strategy could not be read. */
export function createUnreadableBackups(scope: string, reason?: string): BackupReport {
  return { strategies: [], unreadable: [scope], parseError: reason };
}

/** The settings of a strategy that uses a storage which its OCP already has. */
type ListedStorageSettings = BackupStrategy['settings'] & {
  readonly obBackupServiceStorageConfig: ReturnType<typeof getStorage> & {
    readonly storageId: number | undefined;
  };
};

/** Returns a strategy's settings with the ID and name of a listed storage at the same location, if there is one. */
export function withListedStorage(
  strategy: BackupStrategy,
  listed: readonly BackupStrategy[],
): ListedStorageSettings | undefined {
  const match = listed.find(
    (other) => other.storageId !== undefined && getStorageLocation(other) === getStorageLocation(strategy),
  );
  if (match === undefined) return undefined;

  const storage = {
    ...getStorage(strategy),
    storageId: match.storageId,
    configName: getStorage(match).configName,
  };
  return { ...strategy.settings, obBackupServiceStorageConfig: storage };
}

function getStorage({ settings }: BackupStrategy) {
  return backupSettingsSchema.parse(settings).obBackupServiceStorageConfig;
}

/** Buckets of the same name are different storages if their endpoints differ. */
const LOCATION_FIELDS = ['backupStorageType', 'storageUrl', 'endpoint', 'appId'];
const ACCESS_FIELDS = ['ossAccessKey', 'cosAccessKey', 's3AccessKey'];

/** Identifies where a strategy's backups go. The result is secret, because a storage's URL may contain keys. */
export function getStorageLocation(strategy: BackupStrategy): string {
  return JSON.stringify(getStorage(strategy).obBackupStorageBaseInfo, [...LOCATION_FIELDS, ...ACCESS_FIELDS]);
}

/** Shortens `02:15:00.000+08:00` to `02:15 +08:00`. */
function stripSeconds(time: string): string {
  return time.replace(/^(\d\d:\d\d)[\d:.]*/, '$1 ').trim();
}

/** Combines backup reports, keeping the first error. An empty list gives a report without strategies. */
export function mergeBackups(reports: readonly BackupReport[]): BackupReport {
  return {
    strategies: reports.flatMap(({ strategies }) => strategies),
    unreadable: reports.flatMap(({ unreadable }) => unreadable),
    parseError: reports.find(({ parseError }) => parseError !== undefined)?.parseError,
  };
}

const unmaskedStringSchema = z.string().regex(/^[^*]+$/);
const accessKeySchema = z.object({
  accessKeyId: unmaskedStringSchema,
  accessKeySecret: unmaskedStringSchema,
});

/** Whether the storage needs no access key, or OCP returned the key unmasked. */
function hasStorageKey({ backupStorageType, ...info }: z.infer<typeof backupStorageSchema>): boolean {
  const kind = formatStorageType(backupStorageType);
  return kind === 'NFS' || accessKeySchema.safeParse(info[`${kind.toLowerCase()}AccessKey`]).success;
}

function formatStorageType(storageType: string): string {
  return storageType.replace('BACKUP_STORAGE_', '').replace('FILE', 'NFS');
}

/**
 * Removes access keys from a storage URL. Returns `***` if they cannot be separated from the location.
 *
 * Keys may appear before an `@` or after a `?`. In a file system path, an `@` is part of the name.
 */
export function stripStorageKeys(address: string): string {
  const filePath = /^\/(?!\/)[^?]*/.exec(address)?.[0];
  if (filePath !== undefined) return filePath;

  // The address has the form `keys@location?keys`, where the keys on either side are optional.
  const location = /^(?:[^?]*@)?([^?@]*)(?:\?[^@]*)?$/s.exec(address)?.[1];
  return location ?? '***';
}

const WEEKDAY_NAMES = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'];
const LIST_FORMAT = new Intl.ListFormat('en-GB');

/**
 * Summarizes a strategy in one line, for example: `full on Tuesday and Thursday, incremental on Saturday,
 * 02:15 +08:00, logs, kept 7 days, NFS /obbackup/pay`.
 */
function formatStrategySummary(
  settings: z.infer<typeof backupSettingsSchema>,
  logStorage: LogStorage | undefined,
): string {
  const { obBackupScheduleConfig: schedule, obBackupServiceStorageConfig } = settings;
  const { backupStorageType, storageUrl } = obBackupServiceStorageConfig.obBackupStorageBaseInfo;

  const parts = [...formatBackupDays(schedule), stripSeconds(schedule.backupScheduleTime)];
  if (schedule.startLogBackup) parts.push('logs');
  if (schedule.cleanEnabled && schedule.backupDataRetentionDays) {
    parts.push(`kept ${schedule.backupDataRetentionDays} days`);
  }
  parts.push(`${formatStorageType(backupStorageType)} ${stripStorageKeys(storageUrl)}`);
  if (logStorage !== undefined) parts.push(formatLogStorage(logStorage));
  if (schedule.backupScheduleEnabled === false) parts.push('paused');

  return parts.filter((part) => part !== '').join(', ');
}

/** Returns a phrase for each backup mode, such as `full on Tuesday and Thursday` or `incremental on day 15`. */
function formatBackupDays(schedule: z.infer<typeof backupScheduleSchema>): string[] {
  const dayNames = schedule.backupScheduleMode === 'WEEK' ? WEEKDAY_NAMES : [];
  const backups = Object.entries(schedule.dayAndDataBackupModelMap).map(([day, mode]) => ({
    dayName: dayNames[Number(day) - 1] ?? `day ${day}`,
    mode,
  }));

  return uniq(backups.map(({ mode }) => mode)).map((mode) => {
    const days = backups.filter((backup) => backup.mode === mode).map(({ dayName }) => dayName);
    return `${mode.replace('_BACKUP', '').toLowerCase()} on ${LIST_FORMAT.format(days)}`;
  });
}

function formatLogStorage({ backupStorageType = '', storageUrl = '' }: LogStorage): string {
  const parts = ['separate log storage', formatStorageType(backupStorageType), stripStorageKeys(storageUrl)];
  return parts.filter((part) => part !== '').join(' ');
}
