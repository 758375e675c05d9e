/**
 * The backup strategies of the example inventory: on a file system, on S3 with masked keys, and on a path
 * that no host can write to.
 */
import type { StoredBackup } from './state.ts';

type BackupStorageInfo = Readonly<Record<string, unknown>>;

export const EXAMPLE_BACKUPS: readonly StoredBackup[] = [
  createBackupStrategy(
    { clusterName: 'payments', obClusterId: 1001 },
    createFileStorage('/obbackup/payments'),
  ),
  createBackupStrategy({ clusterName: 'billing', obClusterId: 1010 }, createFileStorage('/obbackup/billing')),
  createBackupStrategy(
    { clusterName: 'billing', obClusterId: 1010, tenantName: 'invoices' },
    createFileStorage('/obbackup/invoices'),
  ),
  createBackupStrategy(
    { clusterName: 'billing', obClusterId: 1010, tenantName: 'ledger' },
    createS3Storage('ledger-backup'),
  ),
  createBackupStrategy(
    { clusterName: 'orders', obClusterId: 1002, tenantName: 'orders' },
    createFileStorage('/obbackup/orders'),
  ),
  createBackupStrategy(
    { clusterName: 'loyalty', obClusterId: 1007, tenantName: 'points' },
    createFileStorage('/unmounted/points'),
  ),
];

export function createFileStorage(storageUrl: string): BackupStorageInfo {
  return { backupStorageType: 'BACKUP_STORAGE_FILE', storageUrl };
}

function createS3Storage(storageUrl: string): BackupStorageInfo {
  const s3AccessKey = {
    endpoint: 's3.eu-central-1.amazonaws.com',
    region: 'eu-central-1',
    accessKeyId: 'EXAMPLEKEYID',
    accessKeySecret: '******',
  };
  return { backupStorageType: 'BACKUP_STORAGE_S3', storageUrl, s3AccessKey };
}

export function createBackupStrategy(
  owner: StoredBackup,
  obBackupStorageBaseInfo: BackupStorageInfo,
): StoredBackup {
  return {
    ...owner,
    backupMode: 'PHYSICAL_BACKUP',
    obBackupScheduleConfig: {
      backupScheduleMode: 'WEEK',
      dayAndDataBackupModelMap: { 2: 'FULL_BACKUP', 6: 'INCREMENTAL_BACKUP' },
      backupScheduleTime: '02:15:00.000+00:00',
      backupScheduleEnabled: true,
      startLogBackup: true,
      cleanEnabled: true,
      cleanScheduleTime: '05:00:00.000+00:00',
      backupDataRetentionDays: 7,
    },
    obBackupThresholdConfig: {
      dataBackupTimeoutMinutes: 600,
      noSuccessfulDataBackupAlarmDays: 3,
      logBackupDelaySeconds: 600,
    },
    obBackupServiceStorageConfig: {
      configName: `backup_${owner.clusterName}_${owner.tenantName ?? 'all'}`,
      alarmStoragePercentageThreshold: 85,
      storageId: 7,
      obBackupStorageBaseInfo,
    },
  };
}
