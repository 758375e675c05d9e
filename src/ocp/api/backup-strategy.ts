/** Reads OCP's record of a backup strategy: the settings that another OCP accepts, and a summary for people. */
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { encodeUnreadScope, isClusterScope, parseBackupScope } from '../../domain/follow-up/backup-scope.ts';
import type { BackupReport, BackupStrategy } from '../../ports/ocp-client.ts';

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

/** What an OCP needs for a new strategy. The schema drops the ids of the storage, which mean nothing to another OCP. */
export const backupSettingsSchema = z.object({
  backupMode: z.string(),
  obBackupScheduleConfig: backupScheduleSchema,
  obBackupThresholdConfig: z.looseObject({}),
  obBackupServiceStorageConfig: z.object({
    configName: z.string(),
    alarmStoragePercentageThreshold: z.int().optional(),
    obBackupStorageBaseInfo: backupStorageSchema,
  }),
});

const apiStrategySchema = backupSettingsSchema.extend({
  backupDimension: z.string().optional(),
  secondaryBackupEnabled: z.boolean().optional(),
});

/** There is no strategy: OCP gives no record, or one without an id where backups are off (seen with V4.4.1). */
const noStrategySchema = z.object({ id: z.never().optional(), backupEnabled: z.literal(false) }).optional();

/** The strategy in an answer of OCP: the cluster's, unless a tenant is named. */
export function parseBackupStrategy(data: unknown, tenant = ''): BackupReport {
  if (noStrategySchema.safeParse(data).success) return mergeBackups([]);
  const read = apiStrategySchema.safeParse(data);
  if (!read.success)
    return createUnreadableBackups(tenant, z.core.toDotPath(read.error.issues[0]?.path ?? []));
  const { backupDimension, secondaryBackupEnabled, ...settings } = read.data;
  if (!isClusterScope(tenant) && backupDimension === 'CLUSTER') return mergeBackups([]);
  const isKeyMissing = !hasStorageKey(settings.obBackupServiceStorageConfig.obBackupStorageBaseInfo);
  // OCP does not tell how its second copy is made.
  const unread =
    secondaryBackupEnabled === true
      ? [encodeUnreadScope({ kind: 'second-copy', of: parseBackupScope(tenant) })]
      : [];
  return {
    strategies: [{ tenant, settings, isKeyMissing, summary: formatStrategySummary(settings) }],
    unread,
  };
}

export function createUnreadableBackups(tenant: string, fault?: string): BackupReport {
  return { strategies: [], unread: [encodeUnreadScope(parseBackupScope(tenant))], fault };
}

/** Whether two strategies have the same schedule and storage. OCP may mask keys and rename the storage, so those do not count. */
export function isSameStrategy(first: BackupStrategy, second: BackupStrategy): boolean {
  const identity = getStrategyIdentity(first);
  return identity !== undefined && isDeepStrictEqual(identity, getStrategyIdentity(second));
}

function getStrategyIdentity({ settings }: BackupStrategy) {
  const parsed = backupSettingsSchema.safeParse(settings);
  if (!parsed.success) return undefined;
  const { obBackupScheduleConfig: plan, obBackupServiceStorageConfig } = parsed.data;
  const { backupStorageType, storageUrl } = obBackupServiceStorageConfig.obBackupStorageBaseInfo;
  return {
    scheduleMode: plan.backupScheduleMode,
    days: plan.dayAndDataBackupModelMap,
    time: stripSeconds(plan.backupScheduleTime),
    hasLogBackup: plan.startLogBackup === true,
    retentionDays: plan.cleanEnabled ? plan.backupDataRetentionDays : undefined,
    isPaused: plan.backupScheduleEnabled === false,
    storage: [backupStorageType, stripStorageKeys(storageUrl)],
  };
}

function stripSeconds(time: string): string {
  return time.replace(/^(\d\d:\d\d)[\d:.]*/, '$1 ').trim();
}

export function mergeBackups(all: readonly BackupReport[]): BackupReport {
  return {
    strategies: all.flatMap(({ strategies }) => strategies),
    unread: all.flatMap(({ unread }) => unread),
    fault: all.find(({ fault }) => fault !== undefined)?.fault,
  };
}

const unmaskedStringSchema = z.string().regex(/^[^*]+$/);
const accessKeySchema = z.object({
  accessKeyId: unmaskedStringSchema,
  accessKeySecret: unmaskedStringSchema,
});

function hasStorageKey({ backupStorageType, ...info }: z.infer<typeof backupStorageSchema>): boolean {
  const kind = formatStorageType(backupStorageType);
  return kind === 'NFS' || accessKeySchema.safeParse(info[`${kind.toLowerCase()}AccessKey`]).success;
}

function formatStorageType(storageType: string): string {
  return storageType.replace('BACKUP_STORAGE_', '').replace('FILE', 'NFS');
}

/** Keys may stand before an `@` or behind a `?`. In the path of a folder, an `@` is part of the name. */
export function stripStorageKeys(address: string): string {
  const place = /^\/(?!\/)[^?]*|^(?:[^?]*@)?([^?@]*)(?:\?[^@]*)?$/s.exec(address);
  return place?.[1] ?? place?.[0] ?? '***';
}

const WEEKDAY_NAMES = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'];
const LIST_FORMAT = new Intl.ListFormat('en-GB');

/** `full on Tuesday and Thursday, incremental on Saturday, 02:15 +08:00, logs, kept 7 days, NFS /obbackup/pay` */
function formatStrategySummary(settings: z.infer<typeof backupSettingsSchema>): string {
  const { obBackupScheduleConfig: plan, obBackupServiceStorageConfig } = settings;
  const { backupStorageType, storageUrl } = obBackupServiceStorageConfig.obBackupStorageBaseInfo;
  const week = plan.backupScheduleMode === 'WEEK' ? WEEKDAY_NAMES : [];
  const days = Object.entries(plan.dayAndDataBackupModelMap);
  const daysOf = (mode: string) =>
    days.flatMap(([day, itsMode]) => (itsMode === mode ? (week[Number(day) - 1] ?? `day ${day}`) : []));
  const modes = [...new Set(days.map(([, mode]) => mode))];
  return [
    ...modes.map(
      (mode) => `${mode.replace('_BACKUP', '').toLowerCase()} on ${LIST_FORMAT.format(daysOf(mode))}`,
    ),
    stripSeconds(plan.backupScheduleTime),
    plan.startLogBackup && 'logs',
    plan.cleanEnabled && plan.backupDataRetentionDays && `kept ${plan.backupDataRetentionDays} days`,
    `${formatStorageType(backupStorageType)} ${stripStorageKeys(storageUrl)}`,
    plan.backupScheduleEnabled === false && 'paused',
  ]
    .filter(Boolean)
    .join(', ');
}
