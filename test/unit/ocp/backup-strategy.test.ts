/** What of OCP's record of a backup strategy goes to another OCP, and how it reads. */
import { describe, expect, it } from 'vitest';
import { parseBackupStrategy } from '../../../src/ocp/api/backup-strategy.ts';
import { extractSecrets } from '../../../src/ocp/http/response.ts';

const PLAN = {
  backupScheduleMode: 'WEEK',
  dayAndDataBackupModelMap: { 2: 'FULL_BACKUP' },
  backupScheduleTime: '02:15:00.000+08:00',
};
const KEY = { endpoint: 's3.example.com', accessKeyId: 'AKexample77', accessKeySecret: 'SK/example+88' };

interface Change {
  readonly plan?: object;
  readonly target?: object;
  readonly more?: object;
}

const strategyWith = ({ plan = {}, target = {}, more = {} }: Change = {}) => ({
  id: 3,
  clusterId: 5,
  tenantId: 9,
  backupDimension: 'TENANT',
  backupMode: 'PHYSICAL_BACKUP',
  obBackupScheduleConfig: { ...PLAN, ...plan },
  obBackupThresholdConfig: { logBackupDelaySeconds: 600 },
  obBackupServiceStorageConfig: {
    configName: 'nightly',
    storageId: 7,
    serviceId: 5,
    hostIdList: [1, 2],
    obBackupStorageBaseInfo: {
      backupStorageType: 'BACKUP_STORAGE_FILE',
      storageUrl: '/obbackup/pay',
      ...target,
    },
  },
  ...more,
});

describe('a strategy in words', () => {
  it.each<[string, Change]>([
    ['full on Tuesday, 02:15 +08:00, NFS /obbackup/pay', {}],
    [
      'full on Tuesday, Thursday and Sunday, incremental on Saturday, 02:15 +08:00, NFS /obbackup/pay',
      {
        plan: {
          dayAndDataBackupModelMap: {
            2: 'FULL_BACKUP',
            4: 'FULL_BACKUP',
            7: 'FULL_BACKUP',
            6: 'INCREMENTAL_BACKUP',
          },
        },
      },
    ],
    ['full on day 2, 02:15 +08:00, NFS /obbackup/pay', { plan: { backupScheduleMode: 'MONTH' } }],
    [
      'full on Tuesday, 02:15 +08:00, logs, kept 7 days, NFS /obbackup/pay, paused',
      {
        plan: {
          startLogBackup: true,
          cleanEnabled: true,
          backupDataRetentionDays: 7,
          backupScheduleEnabled: false,
        },
      },
    ],
    [
      'full on Tuesday, 02:15 +08:00, S3 bucket/pay',
      {
        target: {
          backupStorageType: 'BACKUP_STORAGE_S3',
          storageUrl: `bucket/pay?access_key=${KEY.accessKeySecret}`,
          s3AccessKey: KEY,
        },
      },
    ],
  ])('%s', (words, change) => {
    expect(parseBackupStrategy(strategyWith(change), 'pay').strategies[0]?.summary).toBe(words);
  });
});

it.each([
  ['bucket/pay', 'bucket/pay'],
  ['bucket/pay?host=h&access_key=KEY', 'bucket/pay'],
  ['s3://AK:KEY/+=@bucket/pay?host=h', 'bucket/pay'],
  ['AK:K?EY@bucket', '***'],
  ['bucket?access_key=K@EY', '***'],
  ['//ops:KEY@nas/share', 'nas/share'],
  ['/obbackup/pay@fra', '/obbackup/pay@fra'],
])('The address %s is shown without keys, as %s', (storageUrl, shown) => {
  const [strategy] = parseBackupStrategy(strategyWith({ target: { storageUrl } }), 'pay').strategies;
  expect(strategy?.summary.split(' NFS ')[1]).toBe(shown);
});

it.each<[string, readonly string[]]>([
  ['/obbackup/pay', []],
  ['file:///obbackup/pay', []],
  ['bucket/pay?access_key=KEY', ['bucket/pay', 'access_key', 'KEY']],
  ['s3://AK:KEY@bucket', ['s3', '', 'AK', 'KEY', 'bucket']],
])('Where OCP refuses the address %s nobody reads %j', (storageUrl, secrets) => {
  expect(extractSecrets(strategyWith({ target: { storageUrl } }))).toEqual(secrets);
});

it('A second copy must be written down, since OCP does not tell how it is made', () => {
  const { unread } = parseBackupStrategy(strategyWith({ more: { secondaryBackupEnabled: true } }), 'pay');
  expect(unread).toEqual([expect.stringContaining('pay')]);
});

it('Another OCP gets what it needs, without the ids of this one', () => {
  const { strategies } = parseBackupStrategy(strategyWith());
  expect(strategies[0]).toMatchObject({
    tenant: '',
    summary: expect.stringMatching(/^full/),
  });
  expect(strategies[0]?.settings).toEqual({
    backupMode: 'PHYSICAL_BACKUP',
    obBackupScheduleConfig: PLAN,
    obBackupThresholdConfig: { logBackupDelaySeconds: 600 },
    obBackupServiceStorageConfig: {
      configName: 'nightly',
      obBackupStorageBaseInfo: { backupStorageType: 'BACKUP_STORAGE_FILE', storageUrl: '/obbackup/pay' },
    },
  });
});

it.each<[string, boolean, object]>([
  ['in clear', false, { s3AccessKey: KEY }],
  ['masked', true, { s3AccessKey: { ...KEY, accessKeySecret: '******' } }],
  ['masked in part', true, { s3AccessKey: { ...KEY, accessKeyId: 'AK****77' } }],
  ['empty', true, { s3AccessKey: { ...KEY, accessKeySecret: '' } }],
  ['left out', true, {}],
  ['of another storage', true, { ossAccessKey: KEY }],
])('Storage keys that come %s: missing is %s', (_how, isKeyMissing, keys) => {
  const target = { backupStorageType: 'BACKUP_STORAGE_S3', storageUrl: 'bucket', ...keys };
  expect(parseBackupStrategy(strategyWith({ target })).strategies).toMatchObject([{ isKeyMissing }]);
});

it.each<[string, unknown, readonly string[]]>([
  ['nothing', undefined, []],
  ['a record without an id', { backupEnabled: false, tenantBackupStrategyList: [] }, []],
  ['backups that are on, in another shape', { backupEnabled: true, retainMode: 'RESERVE_ALL' }, ['pay']],
  ['the strategy of its cluster', strategyWith({ more: { backupDimension: 'CLUSTER' } }), []],
  ['a missing block', strategyWith({ more: { obBackupThresholdConfig: undefined } }), ['pay']],
  ['half a record', { obBackupScheduleConfig: PLAN }, ['pay']],
  ['half a record that is off', { id: 7, backupEnabled: false }, ['pay']],
  ['an odd time', strategyWith({ plan: { backupScheduleTime: 215 } }), ['pay']],
  ['a list', { contents: [] }, ['pay']],
  ['a text', 'none', ['pay']],
])('A tenant has no strategy with %s, or OCP does not tell it', (_what, data, unread) => {
  expect(parseBackupStrategy(data, 'pay')).toMatchObject({ strategies: [], unread });
});
