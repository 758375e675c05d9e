/** Reading and creating backup strategies in OCPs that are old, respond unexpectedly or reject the call. */
import { expect, it } from 'vitest';
import { buildSettings, parseStrategy, S3_KEY } from '../../../fixtures/ocp-strategy.ts';
import {
  captureOcpError,
  denyAccess,
  dropConnection,
  replyInTurn,
  replyWithData,
  replyWithError,
  replyWithPage,
  type StubReply,
  type StubRoutes,
  stubOcp,
} from '../../../support/stub-server.ts';

const INFO = '/api/v2/info';
const TENANTS = '/api/v2/ob/clusters/5/tenants';
const CLUSTER_STRATEGY = '/api/v2/ob/clusters/5/backup/config/backupStrategy';
const PAY_STRATEGY = '/api/v2/ob/clusters/5/tenants/9/backup/config/backupStrategy';
const PAY_BACKUPS = '/api/v2/ob/clusters/5/tenants/9/backup/task/dataBackupTasks';
const CREATE = `POST ${PAY_STRATEGY}`;
const PAY = { id: 9, name: 'pay', status: 'NORMAL', obVersion: '4.2.1.0' };
const OWNER = { clusterId: 5, tenantId: 9, backupDimension: 'TENANT' };
const SETTINGS = buildSettings();
const STRATEGY = parseStrategy({ config: { storageId: 7, hostIdList: [1] } });
const NO_STRATEGY = replyWithError(400, 'BAK21006', 'There is none.');
const SERVER_ERROR = replyWithError(500, 'COM99999', JSON.stringify(S3_KEY));
const ACCEPTED = { backupObjectOpsResultList: [{ beSuccessful: true, taskIdList: [41, 42] }] };
const REFUSED = {
  backupObjectOpsResultList: [
    { beSuccessful: false, errorCode: 29023, hint: 'hidden/1 hidden-2 AK-hidden SK/hidden+88' },
  ],
};

const connect = (routes: StubRoutes) =>
  stubOcp({
    [INFO]: { buildVersion: '4.3.5' },
    [TENANTS]: [{ id: 1, name: 'sys' }, PAY],
    [CLUSTER_STRATEGY]: NO_STRATEGY,
    [PAY_STRATEGY]: SETTINGS,
    ...routes,
  });
const backup = (status: string, finishTime?: number) => ({ status, startTime: finishTime, finishTime });

it.each<[string, StubRoutes, object]>([
  ['an OCP before V4.3.2', { [INFO]: { buildVersion: '4.3.1' } }, { unreadable: ['pay'] }],
  [
    'an OCP after V4.3.5',
    { [INFO]: { buildVersion: '4.3.6' } },
    { firstBackups: [], coversAllTenants: true },
  ],
  [
    'a denied strategy',
    { [CLUSTER_STRATEGY]: denyAccess },
    { unreadable: ['the cluster'], strategies: [{ scope: 'pay' }] },
  ],
  ['a failing tenant list', { [TENANTS]: SERVER_ERROR }, { unreadable: ['every tenant'] }],
  [
    'two failing strategies',
    { [CLUSTER_STRATEGY]: denyAccess, [PAY_STRATEGY]: SERVER_ERROR },
    { unreadable: ['the cluster', 'pay'], parseError: expect.stringContaining('No permission') },
  ],
  [
    'a malformed strategy',
    { [PAY_STRATEGY]: { id: 7, backupEnabled: false } },
    { unreadable: ['pay'], parseError: expect.any(String) },
  ],
  ['a strategy in an unknown format', { [PAY_STRATEGY]: { backupEnabled: true } }, { unreadable: ['pay'] }],
  [
    'a secondary backup and a separate log storage',
    { [PAY_STRATEGY]: { ...SETTINGS, secondaryBackupEnabled: true, logStorageMode: 'INDEPENDENT' } },
    { unreadable: ['the second copy of pay'], strategies: [{ hasSeparateLogStorage: true }] },
  ],
  [
    'OceanBase 3',
    { [TENANTS]: [{ ...PAY, obVersion: '3.2.4' }] },
    { strategies: [], tenantNames: ['pay'], coversAllTenants: false },
  ],
  [
    'an unreadable standby tenant',
    { [TENANTS]: [PAY, { id: 2, name: 'sys_copy', role: 'STANDBY' }] },
    { standbyTenants: ['sys_copy'], unreadable: ['sys_copy'], coversAllTenants: false },
  ],
  [
    'a failing backup list',
    { [PAY_BACKUPS]: SERVER_ERROR },
    { firstBackups: [{ scope: 'pay', tenantId: 9, activity: 'unreadable' }] },
  ],
  [
    'backups in any order',
    { [PAY_BACKUPS]: [backup('DONE', 4), backup('CANCELED', 3), backup('DONE', 2), backup('FAILED', 1)] },
    { firstBackups: [{ activity: { succeededAt: new Date(4), failedAt: new Date(3), isRunning: false } }] },
  ],
  [
    'a success without a start',
    { [PAY_BACKUPS]: [backup('DONE')] },
    { firstBackups: [{ activity: 'unreadable' }] },
  ],
  [
    'running backups',
    { [PAY_BACKUPS]: ['FAILED', 'BEGINNING', 'INITIALIZING', 'DOING', 'CANCELING'].map(backup) },
    { firstBackups: [{ activity: { succeededAt: undefined, failedAt: new Date(0), isRunning: true } }] },
  ],
])('reports what is known of the backups with %s', async (_, routes, expected) => {
  const { ocp } = await connect(routes);
  expect(await ocp.fetchBackups(5, true)).toMatchObject(expected);
});

it.each<StubReply>([
  NO_STRATEGY,
  replyWithData(null),
  { physical: false },
  { backupEnabled: false, list: [] },
  { ...SETTINGS, backupDimension: 'CLUSTER' },
])('recognizes that a tenant has no strategy of its own (%#)', async (reply) => {
  const { ocp } = await connect({
    [PAY_STRATEGY]: reply,
    [CLUSTER_STRATEGY]: { ...SETTINGS, backupDimension: 'CLUSTER' },
  });
  expect(await ocp.fetchBackups(5, true)).toMatchObject({
    strategies: [{ scope: 'the cluster' }],
    unreadable: [],
    firstBackups: [],
  });
});

it.each([CLUSTER_STRATEGY, PAY_STRATEGY, TENANTS, PAY_BACKUPS])(
  'throws if %s does not respond',
  async (path) => {
    const { ocp } = await connect({ [path]: dropConnection });
    await captureOcpError(ocp.fetchBackups(5, true));
  },
);

const REJECTED = { rejected: expect.any(String) };
const SHARED = buildSettings({ config: { storageId: 26, configName: 'shared' } });
const listClusters = (length: number) => ({
  '/api/v2/ob/clusters': Array.from({ length }, (_, index) => ({ id: 100 + index, name: 'other' })),
});
const SHARED_WITH_OLDEST = {
  '/api/v2/ob/clusters/100/backup/config/backupStrategy': { ...SHARED, backupMode: 'LOGICAL_BACKUP' },
};

it.each<[string, StubRoutes, object, object[]]>([
  ['OCP accepts it', { [CREATE]: ACCEPTED }, { set: { taskId: 41 } }, [SETTINGS]],
  ['OCP fails', { [CREATE]: SERVER_ERROR }, REJECTED, [SETTINGS]],
  ['the response is malformed', { [CREATE]: S3_KEY, ...listClusters(1) }, REJECTED, [SETTINGS]],
  [
    'the response is lost',
    { [CREATE]: dropConnection, ...listClusters(1) },
    { outcome: 'unknown' },
    [SETTINGS],
  ],
  [
    'it exists after a lost response',
    { [CREATE]: dropConnection, [PAY_STRATEGY]: SETTINGS },
    { set: {} },
    [SETTINGS],
  ],
  [
    'another one exists',
    { [PAY_STRATEGY]: buildSettings({ schedule: { startLogBackup: true } }) },
    { set: {} },
    [SETTINGS],
  ],
  ['the 20th newest cluster has its storage', listClusters(20), { set: {} }, [SETTINGS, SHARED]],
  [
    'OCP also refuses the shared storage',
    { [CREATE]: replyInTurn(REFUSED, REFUSED, ACCEPTED), ...listClusters(1) },
    REJECTED,
    [SETTINGS, SHARED],
  ],
  ['the search for its storage fails', { '/api/v2/ob/clusters': dropConnection }, REJECTED, [SETTINGS]],
  ['the 21st newest cluster has its storage', listClusters(21), REJECTED, [SETTINGS]],
  [
    'its own cluster has its storage',
    { ...listClusters(21), [CLUSTER_STRATEGY]: SHARED },
    { set: {} },
    [SETTINGS, SHARED],
  ],
  [
    'the tenant is being created',
    { [TENANTS]: [{ ...PAY, status: 'CREATING' }] },
    { obstacle: 'not-ready' },
    [],
  ],
  ['the tenant is not listed', { [TENANTS]: [{ ...PAY, name: 'pay2' }] }, { obstacle: 'not-ready' }, []],
  ['OCP is too old', { [INFO]: { buildVersion: '4.3.1' } }, { obstacle: 'ocp-too-old' }, []],
])(
  "sends a strategy without the source's IDs, only as often as is safe, if %s",
  async (_, routes, expected, sent) => {
    const { ocp, requestBodies, loggedCalls } = await connect({
      [CREATE]: replyInTurn(REFUSED, { backupObjectOpsResultList: [{ beSuccessful: true }] }),
      [PAY_STRATEGY]: NO_STRATEGY,
      ...SHARED_WITH_OLDEST,
      ...routes,
    });
    const result = await ocp.createBackupStrategy(5, STRATEGY).catch((error: unknown) => error);
    expect(result).toMatchObject(expected);
    expect(requestBodies).toEqual(sent.map((settings) => ({ ...settings, obBackupObjectList: [OWNER] })));
    expect(JSON.stringify([result, loggedCalls])).not.toContain('hidden');
  },
);

it.each<[string, StubReply, string | undefined]>([
  ['rejected', REFUSED, '29023'],
  ['unknown', S3_KEY, undefined],
  ['unknown', dropConnection, undefined],
])(
  "asks once for a full backup to the strategy's storage, even if the outcome is %s",
  async (outcome, reply, code) => {
    const { ocp, requestBodies, loggedCalls } = await connect({ [`${TENANTS}/9/backup/backupNow`]: reply });
    await expect(ocp.startBackup(5, 9, STRATEGY)).rejects.toMatchObject({
      outcome,
      message: expect.not.stringContaining('hidden'),
    });
    expect(loggedCalls).toMatchObject([{ code }]);
    expect(requestBodies).toEqual([
      {
        obBackupObject: OWNER,
        backupMode: 'PHYSICAL_BACKUP',
        dataBackupMode: 'FULL_BACKUP',
        obBackupServiceStorageConfig: { ...SETTINGS.obBackupServiceStorageConfig, storageId: 7 },
      },
    ]);
  },
);

it('quotes a storage path that holds no key', async () => {
  const storageUrl = 'file:///obbackup/pay';
  const { ocp } = await stubOcp(replyWithError(400, 'BAK30008', storageUrl));
  await expect(ocp.startBackup(5, 9, parseStrategy({ storage: { storageUrl } }))).rejects.toThrow(storageUrl);
});

it('reads the latest backups only on request, and the tenants of every page', async () => {
  const pages = ['sys', 'crm', 'pay'].map((name, index) =>
    replyWithPage([{ id: 7 + index, name }], { totalElements: 3 }),
  );
  const { ocp } = await connect({ [TENANTS]: replyInTurn(...pages) });
  expect(await ocp.fetchBackups(5)).toMatchObject({ tenantNames: ['sys', 'crm', 'pay'], firstBackups: [] });
});
