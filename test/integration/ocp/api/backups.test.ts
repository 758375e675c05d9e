/** Reading and creating backup strategies in OCPs that are old, respond unexpectedly or reject the call. */
import { expect, it } from 'vitest';
import { buildSettings, parseStrategy, S3_KEY } from '../../../support/ocp/ocp-strategy.ts';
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
} from '../../../support/ocp/stub-server.ts';

const INFO = '/api/v2/info';
const TENANTS = '/api/v2/ob/clusters/5/tenants';
const CLUSTER_STRATEGY = '/api/v2/ob/clusters/5/backup/config/backupStrategy';
const PAY_STRATEGY = '/api/v2/ob/clusters/5/tenants/9/backup/config/backupStrategy';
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

it.each<[string, StubRoutes, object]>([
  ['an OCP before V4.3.2', { [INFO]: { buildVersion: '4.3.1' } }, { unreadable: ['pay'] }],
  ['an OCP after V4.3.5', { [INFO]: { buildVersion: '4.3.6' } }, { coversAllTenants: true }],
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
])('reports what is known of the backups with %s', async (_, routes, expected) => {
  const { ocp } = await connect(routes);
  expect(await ocp.fetchBackups(5)).toMatchObject(expected);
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
  expect(await ocp.fetchBackups(5)).toMatchObject({
    strategies: [{ scope: 'the cluster' }],
    unreadable: [],
  });
});

it.each([CLUSTER_STRATEGY, PAY_STRATEGY, TENANTS])('throws if %s does not respond', async (path) => {
  const { ocp } = await connect({ [path]: dropConnection });
  await captureOcpError(ocp.fetchBackups(5));
});

const REJECTED = { kind: 'rejected', reason: expect.any(String) };
const SHARED = buildSettings({ config: { storageId: 26, configName: 'shared' } });
const listClusters = (length: number) => ({
  '/api/v2/ob/clusters': Array.from({ length }, (_, index) => ({ id: 100 + index, name: 'other' })),
});
const SHARED_WITH_OLDEST = {
  '/api/v2/ob/clusters/100/backup/config/backupStrategy': { ...SHARED, backupMode: 'LOGICAL_BACKUP' },
};

it.each<[string, StubRoutes, object, object[]]>([
  ['OCP accepts it', { [CREATE]: ACCEPTED }, { kind: 'accepted', taskId: 41 }, [SETTINGS]],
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
    { kind: 'accepted' },
    [SETTINGS],
  ],
  [
    'another one exists',
    { [PAY_STRATEGY]: buildSettings({ schedule: { startLogBackup: true } }) },
    { kind: 'accepted' },
    [SETTINGS],
  ],
  ['the 20th newest cluster has its storage', listClusters(20), { kind: 'accepted' }, [SETTINGS, SHARED]],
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
    { kind: 'accepted' },
    [SETTINGS, SHARED],
  ],
  ['the tenant is being created', { [TENANTS]: [{ ...PAY, status: 'CREATING' }] }, { kind: 'not-ready' }, []],
  ['the tenant is not listed', { [TENANTS]: [{ ...PAY, name: 'pay2' }] }, { kind: 'not-ready' }, []],
  ['OCP is too old', { [INFO]: { buildVersion: '4.3.1' } }, { kind: 'manual', obstacle: 'ocp-too-old' }, []],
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

it('quotes a storage path that holds no key', async () => {
  const storageUrl = 'file:///obbackup/pay';
  const { ocp } = await connect({
    [CREATE]: replyWithError(400, 'BAK30008', storageUrl),
    [PAY_STRATEGY]: NO_STRATEGY,
  });
  const outcome = await ocp.createBackupStrategy(5, parseStrategy({ storage: { storageUrl } }));
  expect(outcome).toEqual({ kind: 'rejected', reason: expect.stringContaining(storageUrl) });
});

it('masks a secret that it never sent in a rejection with HTTP 200, and logs the code', async () => {
  const result = { beSuccessful: false, errorCode: 30008, hint: 'The mount failed with password=unseen-7' };
  const { ocp, loggedCalls } = await connect({
    [CREATE]: { backupObjectOpsResultList: [result] },
    [PAY_STRATEGY]: NO_STRATEGY,
  });
  const outcome = await ocp.createBackupStrategy(5, STRATEGY);
  expect(outcome).toEqual({ kind: 'rejected', reason: expect.stringContaining('The mount failed') });
  expect(loggedCalls).toContainEqual(expect.objectContaining({ code: '30008' }));
  expect(JSON.stringify([outcome, loggedCalls])).not.toContain('unseen');
});

it.each([
  { cause: 'an unreachable storage', reply: replyWithError(400, 'BAK30008', 'Unreachable.') },
  { cause: 'a missing permission', reply: denyAccess },
])('does not search for a shared storage after $cause', async ({ reply }) => {
  const { ocp, requests } = await connect({
    [CREATE]: reply,
    [PAY_STRATEGY]: NO_STRATEGY,
    ...listClusters(1),
  });
  expect(await ocp.createBackupStrategy(5, STRATEGY)).toMatchObject(REJECTED);
  expect(requests.filter((request) => request.includes('/clusters/100/'))).toEqual([]);
});

it('searches a cluster only once for a storage that no strategy uses', async () => {
  const { ocp, requests } = await connect({
    [CREATE]: REFUSED,
    [PAY_STRATEGY]: NO_STRATEGY,
    ...listClusters(1),
  });
  await ocp.createBackupStrategy(5, STRATEGY);
  await ocp.createBackupStrategy(5, STRATEGY);
  expect(requests.filter((request) => request.includes('/clusters/100/backup'))).toHaveLength(1);
});

it('does not reuse a storage whose location has changed since it was seen', async () => {
  const moved = buildSettings({ config: { storageId: 26 }, storage: { storageUrl: 'elsewhere' } });
  const { ocp, requestBodies } = await connect({
    [CREATE]: REFUSED,
    [PAY_STRATEGY]: NO_STRATEGY,
    [CLUSTER_STRATEGY]: replyInTurn(SHARED, moved),
    ...listClusters(0),
  });
  await ocp.fetchBackups(5);
  expect(await ocp.createBackupStrategy(5, STRATEGY)).toMatchObject(REJECTED);
  expect(requestBodies).toHaveLength(1);
});

it.each([
  {
    content: 'all settings',
    fields: { ...SETTINGS, backupEnabled: false },
    expected: { strategies: [{ scope: 'pay' }] },
  },
  {
    content: 'a schedule',
    fields: { obBackupScheduleConfig: SETTINGS.obBackupScheduleConfig },
    expected: { unreadable: ['pay'] },
  },
  { content: 'enabled backups', fields: { backupEnabled: true }, expected: { unreadable: ['pay'] } },
  { content: 'an ID', fields: { id: 7 }, expected: { unreadable: ['pay'] } },
])('does not take a record with `retainMode` and $content for no strategy', async ({ fields, expected }) => {
  const { ocp } = await connect({ [PAY_STRATEGY]: { retainMode: 'DAYS', ...fields } });
  expect(await ocp.fetchBackups(5)).toMatchObject(expected);
});

it('reads the tenants of every page', async () => {
  const pages = ['sys', 'crm', 'pay'].map((name, index) =>
    replyWithPage([{ id: 7 + index, name }], { totalElements: 3 }),
  );
  const { ocp } = await connect({ [TENANTS]: replyInTurn(...pages) });
  expect(await ocp.fetchBackups(5)).toMatchObject({ tenantNames: ['sys', 'crm', 'pay'] });
});
