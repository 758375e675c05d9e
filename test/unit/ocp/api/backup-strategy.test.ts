/** How backup strategies are summarized and compared. */
import { expect, it } from 'vitest';
import { stripStorageKeys, withListedStorage } from '../../../../src/ocp/api/backup-strategy.ts';
import { parseStrategy, S3_KEY } from '../../../support/ocp/ocp-strategy.ts';

const STRATEGY = parseStrategy();

it.each([
  [
    {
      backupScheduleTime: '02:15:30+08:00',
      backupDataRetentionDays: 7,
      startLogBackup: false,
      backupScheduleEnabled: true,
    },
    'full on Tuesday, 02:15 +08:00, S3 bucket',
  ],
  [
    { dayAndDataBackupModelMap: { 1: 'FULL_BACKUP', 6: 'INCREMENTAL_BACKUP', 7: 'FULL_BACKUP' } },
    'full on Monday and Sunday, incremental on Saturday, 02:15',
  ],
  [{ dayAndDataBackupModelMap: { 2: 'INCREMENTAL_BACKUP' } }, 'incremental'],
  [{ backupScheduleMode: 'MONTH' }, 'full on day 2'],
  [{ backupScheduleTime: '02:15:00' }, '02:15, S3'],
  [{ startLogBackup: true }, 'logs'],
  [{ cleanEnabled: true, backupDataRetentionDays: 7 }, 'kept 7 days'],
  [{ backupScheduleEnabled: false }, 'paused'],
])('summarizes the schedule %j with "%s"', (schedule, summary) => {
  const strategy = parseStrategy({ schedule });
  expect(strategy.summary).toContain(summary);
});

it.each([
  [{ s3AccessKey: { ...S3_KEY, accessKeySecret: '******' } }, true, true],
  [{ s3AccessKey: { ...S3_KEY, accessKeyId: 'AK**77' } }, true, true],
  [{ s3AccessKey: { ...S3_KEY, accessKeySecret: '' } }, true, true],
  [{ s3AccessKey: { ...S3_KEY, endpoint: 'elsewhere' } }, false, false],
  [{ s3AccessKey: { ...S3_KEY, appId: 'other' } }, false, false],
  [{ storageUrl: 'bucket?key=***' }, false, false],
  [{ storageUrl: 'other' }, false, false],
  [{ backupStorageType: 'BACKUP_STORAGE_OSS' }, true, false],
  [{ backupStorageType: 'BACKUP_STORAGE_FILE' }, false, false],
])('compares the storage %j (key missing: %s, shared: %s)', (storage, isKeyMissing, isShared) => {
  const listed = parseStrategy({ storage, config: { storageId: 26, configName: 'renamed' } });
  expect(listed.isKeyMissing).toBe(isKeyMissing);
  const sharedStorage = withListedStorage(STRATEGY, [STRATEGY, listed])?.obBackupServiceStorageConfig;
  expect(sharedStorage?.obBackupStorageBaseInfo.s3AccessKey).toEqual(isShared ? S3_KEY : undefined);
});

it.each([
  ['s3://AK:K@EY/+=@bucket/pay?access_key=KEY', 'bucket/pay'],
  ['AK:K?EY@bucket', '***'],
  ['//ops:KEY@nas/share', 'nas/share'],
  ['/obbackup/pay@fra?key=KEY', '/obbackup/pay@fra'],
])('shows the storage URL %s without keys, as %s', (storageUrl, shown) => {
  expect(stripStorageKeys(storageUrl)).toBe(shown);
});

it("finds a separate log storage in the storage's settings, and summarizes it without keys", () => {
  const logBackupStorageBaseInfo = { storageUrl: 'logs?key=hidden' };
  expect(parseStrategy({ config: { logBackupStorageBaseInfo } })).toMatchObject({
    hasSeparateLogStorage: true,
    summary: expect.stringMatching(/ logs$/),
  });
});

it.each(['OSS', 'COS'])('finds the key and the endpoint of a bucket in %s', (type) => {
  const parseAt = (endpoint: string) =>
    parseStrategy({
      config: { storageId: 26 },
      storage: {
        backupStorageType: `BACKUP_STORAGE_${type}`,
        [`${type.toLowerCase()}AccessKey`]: { ...S3_KEY, endpoint },
      },
    });
  expect(parseAt('east').isKeyMissing).toBe(false);
  expect(withListedStorage(parseAt('east'), [parseAt('west')])).toBeUndefined();
});
