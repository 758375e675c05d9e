/**
 * How backup strategies are summarized and compared. By default, a strategy makes a full backup every Tuesday at 02:15
 * +08:00, to the S3 bucket `bucket` with the access key `S3_KEY`.
 */
import { describe, expect, it } from 'vitest';
import type { BackupStrategy } from '../../../../src/domain/backup/backup-strategy.ts';
import { stripStorageKeys, withListedStorage } from '../../../../src/ocp/api/backup-strategy.ts';
import { parseStrategy, S3_KEY } from '../../../support/ocp/ocp-strategy.ts';

describe("a strategy's summary", () => {
  it.each<{ title: string; schedule: object; summary: string }>([
    {
      // Only `cleanEnabled` enforces the retention.
      title: 'leaves out the seconds, logs that are not archived, and a retention that is not enforced',
      schedule: {
        backupScheduleTime: '02:15:30+08:00',
        backupDataRetentionDays: 7,
        startLogBackup: false,
        backupScheduleEnabled: true,
      },
      summary: 'full on Tuesday, 02:15 +08:00, S3 bucket',
    },
    {
      title: 'groups the weekdays by their kind of backup, with day 1 as Monday',
      schedule: { dayAndDataBackupModelMap: { 1: 'FULL_BACKUP', 6: 'INCREMENTAL_BACKUP', 7: 'FULL_BACKUP' } },
      summary: 'full on Monday and Sunday, incremental on Saturday, 02:15 +08:00, S3 bucket',
    },
    {
      title: 'mentions no full backup if there are only incremental ones',
      schedule: { dayAndDataBackupModelMap: { 2: 'INCREMENTAL_BACKUP' } },
      summary: 'incremental on Tuesday, 02:15 +08:00, S3 bucket',
    },
    {
      title: 'numbers the days of a monthly schedule',
      schedule: { backupScheduleMode: 'MONTH', dayAndDataBackupModelMap: { 2: 'FULL_BACKUP' } },
      summary: 'full on day 2, 02:15 +08:00, S3 bucket',
    },
    {
      title: 'shows a time without an offset if OCP gives none',
      schedule: { backupScheduleTime: '02:15:00' },
      summary: 'full on Tuesday, 02:15, S3 bucket',
    },
    {
      title: 'says that logs are archived',
      schedule: { startLogBackup: true },
      summary: 'full on Tuesday, 02:15 +08:00, logs, S3 bucket',
    },
    {
      title: 'gives the retention if old backups are cleaned up',
      schedule: { cleanEnabled: true, backupDataRetentionDays: 7 },
      summary: 'full on Tuesday, 02:15 +08:00, kept 7 days, S3 bucket',
    },
    {
      title: 'says that a disabled schedule is paused',
      schedule: { backupScheduleEnabled: false },
      summary: 'full on Tuesday, 02:15 +08:00, S3 bucket, paused',
    },
  ])('$title', ({ schedule, summary }) => {
    expect(parseStrategy({ schedule }).summary).toBe(summary);
  });

  it("ends with a separate log storage from the storage's settings, without its keys", () => {
    const logBackupStorageBaseInfo = { storageUrl: 'logs?key=hidden' };

    expect(parseStrategy({ config: { logBackupStorageBaseInfo } })).toMatchObject({
      hasSeparateLogStorage: true,
      // The last word is that storage's URL, without its query.
      summary: expect.stringMatching(/separate log storage logs$/),
    });
  });
});

describe('a storage URL that is shown to users', () => {
  it('loses the keys before the last @ and after the ?', () => {
    expect(stripStorageKeys('s3://AK:K@EY/+=@bucket/pay?access_key=KEY')).toBe('bucket/pay');
  });

  it('is masked entirely if a ? before the @ leaves it unclear which part is the key', () => {
    expect(stripStorageKeys('AK:K?EY@bucket')).toBe('***');
  });

  it('loses the login of a network share', () => {
    expect(stripStorageKeys('//ops:KEY@nas/share')).toBe('nas/share');
  });

  it('keeps an @ in a file system path, where it is part of the name', () => {
    expect(stripStorageKeys('/obbackup/pay@fra?key=KEY')).toBe('/obbackup/pay@fra');
  });
});

interface StorageCase {
  readonly difference: string;
  readonly storage: object;
}

const HIDDEN_KEYS: StorageCase[] = [
  {
    difference: "its key's secret is masked",
    storage: { s3AccessKey: { ...S3_KEY, accessKeySecret: '******' } },
  },
  {
    difference: "its key's ID is partly masked",
    storage: { s3AccessKey: { ...S3_KEY, accessKeyId: 'AK**77' } },
  },
  { difference: "its key's secret is empty", storage: { s3AccessKey: { ...S3_KEY, accessKeySecret: '' } } },
];
const OTHER_LOCATIONS: StorageCase[] = [
  { difference: 'it has another endpoint', storage: { s3AccessKey: { ...S3_KEY, endpoint: 'elsewhere' } } },
  { difference: 'it has another app ID', storage: { s3AccessKey: { ...S3_KEY, appId: 'other' } } },
  { difference: 'it has another URL', storage: { storageUrl: 'other' } },
  { difference: 'it has another URL with a masked part', storage: { storageUrl: 'bucket?key=***' } },
];

describe("a storage's access key", () => {
  it.each(HIDDEN_KEYS)('is missing if $difference', ({ storage }) => {
    expect(parseStrategy({ storage }).isKeyMissing).toBe(true);
  });

  it.each(OTHER_LOCATIONS)(
    'is present as long as the key itself is unmasked, even if $difference',
    ({ storage }) => {
      expect(parseStrategy({ storage }).isKeyMissing).toBe(false);
    },
  );

  it('is missing if an OSS bucket has only a key for S3', () => {
    const storage = { backupStorageType: 'BACKUP_STORAGE_OSS', s3AccessKey: S3_KEY };

    expect(parseStrategy({ storage }).isKeyMissing).toBe(true);
  });

  it('is not needed for a file system', () => {
    expect(parseStrategy({ storage: { backupStorageType: 'BACKUP_STORAGE_FILE' } }).isKeyMissing).toBe(false);
  });

  it.each([
    { type: 'BACKUP_STORAGE_OSS', field: 'ossAccessKey' },
    { type: 'BACKUP_STORAGE_COS', field: 'cosAccessKey' },
  ])('is found in $field for the type $type', ({ type, field }) => {
    expect(parseStrategy({ storage: { backupStorageType: type, [field]: S3_KEY } }).isKeyMissing).toBe(false);
  });
});

// A strategy that is recreated uses a storage that the OCP already lists, if that is at the same location.
describe('a storage that the OCP already lists', () => {
  const strategy = parseStrategy();

  function parseListedStrategy(storage: object): BackupStrategy {
    return parseStrategy({ storage, config: { storageId: 26, configName: 'renamed' } });
  }

  it.each(HIDDEN_KEYS)("is reused with the strategy's own key if only $difference", ({ storage }) => {
    // The first entry has no storage ID, so it cannot be reused.
    const settings = withListedStorage(strategy, [strategy, parseListedStrategy(storage)]);

    expect(settings?.obBackupServiceStorageConfig).toMatchObject({ storageId: 26, configName: 'renamed' });
    expect(settings?.obBackupServiceStorageConfig.obBackupStorageBaseInfo.s3AccessKey).toEqual(S3_KEY);
  });

  it.each<StorageCase>([
    ...OTHER_LOCATIONS,
    { difference: 'it is in OSS instead of S3', storage: { backupStorageType: 'BACKUP_STORAGE_OSS' } },
    { difference: 'it is a file system', storage: { backupStorageType: 'BACKUP_STORAGE_FILE' } },
  ])('is not reused if $difference', ({ storage }) => {
    expect(withListedStorage(strategy, [strategy, parseListedStrategy(storage)])).toBeUndefined();
  });

  it.each([
    { type: 'BACKUP_STORAGE_OSS', field: 'ossAccessKey' },
    { type: 'BACKUP_STORAGE_COS', field: 'cosAccessKey' },
  ])('is not reused if it has the type $type, and another endpoint in $field', ({ type, field }) => {
    const inEast = parseListedStrategy({ backupStorageType: type, [field]: { ...S3_KEY, endpoint: 'east' } });
    const inWest = parseListedStrategy({ backupStorageType: type, [field]: { ...S3_KEY, endpoint: 'west' } });

    expect(withListedStorage(inEast, [inWest])).toBeUndefined();
  });
});
