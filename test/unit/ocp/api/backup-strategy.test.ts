/** How an OCP backup strategy is summarized, and which of its settings are copied to another OCP. */
import { describe, expect, it } from 'vitest';
import { strategyResponseSchema, toBackupReport } from '../../../../src/ocp/api/backup-strategy.ts';
import { extractSecrets } from '../../../../src/ocp/http/response.ts';

const parseBackupStrategy = (data: unknown, scope?: string) =>
  toBackupReport(strategyResponseSchema.parse(data), scope);

const SCHEDULE = {
  backupScheduleMode: 'WEEK',
  dayAndDataBackupModelMap: { 2: 'FULL_BACKUP' },
  backupScheduleTime: '02:15:00.000+08:00',
};
const KEY = { endpoint: 's3.example.com', accessKeyId: 'AKexample77', accessKeySecret: 'SK/example+88' };

interface StrategyOverrides {
  readonly plan?: object;
  readonly storage?: object;
  readonly fields?: object;
}

const buildStrategy = ({ plan = {}, storage = {}, fields = {} }: StrategyOverrides = {}) => ({
  id: 3,
  clusterId: 5,
  tenantId: 9,
  backupDimension: 'TENANT',
  backupMode: 'PHYSICAL_BACKUP',
  obBackupScheduleConfig: { ...SCHEDULE, ...plan },
  obBackupThresholdConfig: { logBackupDelaySeconds: 600 },
  obBackupServiceStorageConfig: {
    configName: 'nightly',
    storageId: 7,
    serviceId: 5,
    hostIdList: [1, 2],
    obBackupStorageBaseInfo: {
      backupStorageType: 'BACKUP_STORAGE_FILE',
      storageUrl: '/obbackup/pay',
      ...storage,
    },
  },
  ...fields,
});

describe('the summary of a backup strategy', () => {
  it.each<[string, StrategyOverrides]>([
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
        storage: {
          backupStorageType: 'BACKUP_STORAGE_S3',
          storageUrl: `bucket/pay?access_key=${KEY.accessKeySecret}`,
          s3AccessKey: KEY,
        },
      },
    ],
  ])('reads "%s"', (summary, overrides) => {
    expect(parseBackupStrategy(buildStrategy(overrides), 'pay').strategies[0]?.summary).toBe(summary);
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
])('shows the storage URL %s without keys, as %s', (storageUrl, shown) => {
  const [strategy] = parseBackupStrategy(buildStrategy({ storage: { storageUrl } }), 'pay').strategies;
  expect(strategy?.summary.split(' NFS ')[1]).toBe(shown);
});

it.each<[string, readonly string[]]>([
  ['/obbackup/pay', []],
  ['file:///obbackup/pay', []],
  ['bucket/pay?access_key=KEY', ['bucket/pay', 'access_key', 'KEY']],
  ['s3://AK:KEY@bucket', ['s3', '', 'AK', 'KEY', 'bucket']],
])('extracts the secrets to redact from the storage URL %s: %j', (storageUrl, secrets) => {
  expect(extractSecrets(buildStrategy({ storage: { storageUrl } }))).toEqual(secrets);
});

it('reports a secondary backup as unreadable, because OCP does not return its settings', () => {
  const { unreadable } = parseBackupStrategy(
    buildStrategy({ fields: { secondaryBackupEnabled: true } }),
    'pay',
  );
  expect(unreadable).toEqual([expect.stringContaining('pay')]);
});

it("keeps the settings that another OCP needs, and drops the source's IDs", () => {
  const { strategies } = parseBackupStrategy(buildStrategy());
  expect(strategies[0]).toMatchObject({
    scope: 'the cluster',
    summary: expect.stringMatching(/^full/),
  });
  expect(strategies[0]?.settings).toEqual({
    backupMode: 'PHYSICAL_BACKUP',
    obBackupScheduleConfig: SCHEDULE,
    obBackupThresholdConfig: { logBackupDelaySeconds: 600 },
    obBackupServiceStorageConfig: {
      configName: 'nightly',
      obBackupStorageBaseInfo: { backupStorageType: 'BACKUP_STORAGE_FILE', storageUrl: '/obbackup/pay' },
    },
  });
});

it.each<[string, boolean, object]>([
  ['in plain text', false, { s3AccessKey: KEY }],
  ['masked', true, { s3AccessKey: { ...KEY, accessKeySecret: '******' } }],
  ['partly masked', true, { s3AccessKey: { ...KEY, accessKeyId: 'AK****77' } }],
  ['empty', true, { s3AccessKey: { ...KEY, accessKeySecret: '' } }],
  ['absent', true, {}],
  ['for another storage type', true, { ossAccessKey: KEY }],
])('detects missing storage keys when they are %s (missing: %s)', (_name, isKeyMissing, keys) => {
  const storage = { backupStorageType: 'BACKUP_STORAGE_S3', storageUrl: 'bucket', ...keys };
  expect(parseBackupStrategy(buildStrategy({ storage })).strategies).toMatchObject([{ isKeyMissing }]);
});

it.each<[string, unknown]>([
  ['no data', undefined],
  ['an empty record', { physical: false }],
  ['a record without an id', { backupEnabled: false, tenantBackupStrategyList: [] }],
  ['the strategy of its cluster', buildStrategy({ fields: { backupDimension: 'CLUSTER' } })],
])('returns no tenant strategy for %s', (_name, data) => {
  expect(parseBackupStrategy(data, 'pay')).toMatchObject({ strategies: [], unreadable: [] });
});

it.each<[string, unknown]>([
  ['enabled backups in an unknown format', { backupEnabled: true, retainMode: 'RESERVE_ALL' }],
  ['a missing block', buildStrategy({ fields: { obBackupScheduleConfig: undefined } })],
  ['a partial record', { obBackupScheduleConfig: SCHEDULE }],
  ['a partial, disabled record', { id: 7, backupEnabled: false }],
  ['a malformed time', buildStrategy({ plan: { backupScheduleTime: 215 } })],
  ['a list', { contents: [] }],
  ['a string', 'none'],
])('cannot parse %s', (_name, data) => {
  expect(strategyResponseSchema.safeParse(data).success).toBe(false);
});
