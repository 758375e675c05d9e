/** Backup strategies as OCP's API returns them. */
import assert from 'node:assert';
import { strategyResponseSchema, toBackupReport } from '../../../src/ocp/api/backup-strategy.ts';

export const S3_KEY = { endpoint: 's3.test', accessKeyId: 'AK-hidden', accessKeySecret: 'SK/hidden+88' };

export interface SettingsOverrides {
  readonly schedule?: object;
  readonly config?: object;
  readonly storage?: object;
}

/** Builds the settings of a weekly backup to S3. Each of its keys contains the word "hidden". */
export function buildSettings({ schedule, config, storage }: SettingsOverrides = {}) {
  return {
    backupMode: 'PHYSICAL_BACKUP',
    obBackupScheduleConfig: {
      backupScheduleMode: 'WEEK',
      backupScheduleTime: '02:15:00.000+08:00',
      dayAndDataBackupModelMap: { 2: 'FULL_BACKUP' },
      unknownOption: true,
      ...schedule,
    },
    obBackupThresholdConfig: { logBackupDelaySeconds: 600 },
    obBackupServiceStorageConfig: {
      configName: 'nightly',
      alarmStoragePercentageThreshold: 80,
      obBackupStorageBaseInfo: {
        backupStorageType: 'BACKUP_STORAGE_S3',
        storageUrl: 's3://ops:hidden/1@bucket?key=hidden-2&a',
        s3AccessKey: S3_KEY,
        ...storage,
      },
      ...config,
    },
  };
}

/** Parses such settings as the strategy of the tenant `pay`. */
export function parseStrategy(overrides?: SettingsOverrides) {
  const [strategy] = toBackupReport(
    strategyResponseSchema.parse({ id: 3, ...buildSettings(overrides) }),
    'pay',
  ).strategies;
  assert(strategy);
  return strategy;
}
