/** Reading and creating backup strategies in OCPs that are old, respond unexpectedly or reject the call. */
import { describe, expect, it } from 'vitest';
import type { BackupStrategy } from '../../../../src/domain/follow-up/backup-strategy.ts';
import { toBackupReport } from '../../../../src/ocp/api/backup-strategy.ts';
import {
  captureOcpError,
  replyWithData,
  replyWithError,
  replyWithJson,
  replyWithPage,
  type StubHandler,
  type StubOcpServer,
  startStubOcpServer,
} from '../../../support/stub-server.ts';

const KEY = { endpoint: 's3.example.com', accessKeyId: 'AKexample77', accessKeySecret: 'SK/example+88' };
const SECRETS = /AKexample77|SK.{1,3}example/;
const RECORD = {
  id: 3,
  backupMode: 'PHYSICAL_BACKUP',
  obBackupScheduleConfig: {
    backupScheduleMode: 'WEEK',
    backupScheduleTime: '02:15:00.000+08:00',
    dayAndDataBackupModelMap: { 2: 'FULL_BACKUP' },
  },
  obBackupThresholdConfig: { logBackupDelaySeconds: 600 },
  obBackupServiceStorageConfig: {
    configName: 'nightly',
    obBackupStorageBaseInfo: {
      backupStorageType: 'BACKUP_STORAGE_S3',
      storageUrl: 's3://AKexample77:SK/example+99@bucket',
      s3AccessKey: KEY,
    },
  },
};
const CLUSTER = '/api/v2/ob/clusters/5';
const STRATEGY = '/backup/config/backupStrategy';
const CLUSTER_STRATEGY = `${CLUSTER}${STRATEGY}`;
const TENANT_STRATEGY = `${CLUSTER}/tenants/9${STRATEGY}`;
const WEB_PAGE: StubHandler = (response) => response.end('<html>');
const NO_STRATEGY = replyWithError(400, 'BAK21006', 'no strategy');
const replyWithResult = (entry: object) => replyWithData({ backupObjectOpsResultList: [entry] });
const replyWithVersion = (buildVersion: string) => replyWithJson(200, { buildVersion });

let server: StubOcpServer;

async function createStubClient(handlers: Readonly<Record<string, StubHandler>>) {
  const defaults = {
    '/api/v2/info': replyWithVersion('4.3.5'),
    [`${CLUSTER}/tenants`]: replyWithPage([
      { id: 1, name: 'sys', status: 'NORMAL' },
      { id: 9, name: 'pay', status: 'NORMAL' },
    ]),
    [CLUSTER_STRATEGY]: NO_STRATEGY,
    [TENANT_STRATEGY]: NO_STRATEGY,
  };
  server = await startStubOcpServer({ ...defaults, ...handlers });
  return server.createClient({}, { writeTimeoutMs: 2_000 }).ocp;
}

describe('fetchBackups', () => {
  it.each<[string, Readonly<Record<string, StubHandler>>, readonly string[]]>([
    [
      'reports tenants as unreadable on an OCP before V4.3.2',
      { '/api/v2/info': replyWithVersion('4.3.1') },
      ['pay'],
    ],
    [
      'reports the cluster as unreadable without permission',
      { [CLUSTER_STRATEGY]: replyWithError(403, 'IAM11000', 'no') },
      ['the cluster'],
    ],
    [
      'reports all tenants as unreadable without permission to list them',
      { [`${CLUSTER}/tenants`]: replyWithError(403, 'IAM11000', 'no') },
      ['every tenant'],
    ],
    [
      'reports a tenant as unreadable after a server error',
      { [TENANT_STRATEGY]: replyWithError(500, 'COM99999', 'no') },
      ['pay'],
    ],
    [
      'reports the cluster as unreadable if OCP lacks the endpoint',
      { [CLUSTER_STRATEGY]: WEB_PAGE },
      ['the cluster'],
    ],
    ['reports a malformed strategy as unreadable', { [TENANT_STRATEGY]: replyWithData({ id: 7 }) }, ['pay']],
    [
      'treats a database too old for tenant backups as having no strategy',
      { [TENANT_STRATEGY]: replyWithError(400, 20_300, 'too old') },
      [],
    ],
  ])('%s', async (_name, handlers, unreadable) => {
    const ocp = await createStubClient(handlers);
    await ocp.fetchTask(1);
    expect(await ocp.fetchBackups(5)).toMatchObject({ strategies: [], unreadable });
    expect(server.requests.join()).not.toContain('/tenants/1/');
  });

  const TASKS = `${CLUSTER}/tenants/9/backup/task/dataBackupTasks`;
  const backupTask = (status: string, finishTime?: string) => ({ status, finishTime });
  it.each<[string, StubHandler, unknown]>([
    [
      'the newest backups',
      replyWithData({
        contents: [
          backupTask('DOING'),
          backupTask('DONE', '2026-01-05T02:00:00.000+0800'),
          backupTask('DONE', '2026-01-06T02:00:00.000+0800'),
          backupTask('FAILED', '2026-01-07T02:00:00.000+0800'),
        ],
      }),
      {
        succeededAt: new Date('2026-01-05T18:00:00Z'),
        failedAt: new Date('2026-01-06T18:00:00Z'),
        isRunning: true,
      },
    ],
    [
      'that there is no backup',
      replyWithData({ contents: [] }),
      { succeededAt: undefined, isRunning: false },
    ],
    ['unreadable without permission', replyWithError(403, 'IAM11000', 'no'), 'unreadable'],
    ['unreadable for a malformed response', replyWithData([1]), 'unreadable'],
  ])('reports %s for a strategy that needs a manual backup', async (_name, handler, activity) => {
    const ocp = await createStubClient({ [TENANT_STRATEGY]: replyWithData(RECORD), [TASKS]: handler });
    expect(await ocp.fetchBackups(5, true)).toMatchObject({
      coversAllTenants: true,
      firstBackups: [{ scope: 'pay', tenantId: 9, activity }],
    });
  });

  it('lists standby tenants', async () => {
    const tenants = replyWithPage([{ id: 9, name: 'pay', status: 'NORMAL', role: 'STANDBY' }]);
    const ocp = await createStubClient({ [`${CLUSTER}/tenants`]: tenants });
    expect((await ocp.fetchBackups(5)).standbyTenants).toEqual(['pay']);
  });

  it.each<[string, StubHandler]>([
    ['the connection drops', (response) => response.destroy()],
    ['a gateway rejects the call', (response) => response.writeHead(403).end('<html>')],
    ['OCP rate-limits the call', (response) => response.writeHead(429).end()],
  ])('throws when %s', async (_name, handler) => {
    for (const path of [CLUSTER_STRATEGY, TENANT_STRATEGY, `${CLUSTER}/tenants`]) {
      const ocp = await createStubClient({ [path]: handler });
      await captureOcpError(ocp.fetchBackups(5));
    }
  });
});

describe('createBackupStrategy', () => {
  const [tenantStrategy] = toBackupReport(RECORD, 'pay').strategies;
  if (tenantStrategy === undefined) throw new Error('The strategy cannot be read.');
  const [parsed] = toBackupReport(RECORD).strategies;
  const clusterStrategy: BackupStrategy = {
    ...tenantStrategy,
    scope: 'the cluster',
    summary: parsed?.summary ?? '',
  };

  it('sends the strategy and its keys to the tenant with the same name, and returns the task ID', async () => {
    const ocp = await createStubClient({
      [`POST ${TENANT_STRATEGY}`]: replyWithResult({ beSuccessful: true, taskIdList: [41] }),
    });
    expect(await ocp.createBackupStrategy(5, tenantStrategy)).toEqual({ set: { taskId: 41 } });
    const { id: _id, ...settings } = RECORD;
    const obBackupObjectList = [{ clusterId: 5, tenantId: 9, backupDimension: 'TENANT' }];
    expect(server.requestBodies).toEqual([{ ...settings, obBackupObjectList }]);
    expect(JSON.stringify(server.loggedCalls)).not.toMatch(SECRETS);
  });

  it.each<[string, StubHandler]>([
    ['a failure with HTTP 200', replyWithResult({ beSuccessful: false, hint: `no: ${KEY.accessKeySecret}` })],
    ['a failure without a reason', replyWithResult({ beSuccessful: false })],
    ['a rejection', replyWithError(400, 'BAK30008', JSON.stringify(KEY))],
    [
      'a failure that quotes the storage URL',
      replyWithResult({ beSuccessful: false, hint: 'no access with SK/example+99' }),
    ],
    ['a server error', replyWithError(500, 'COM99999', encodeURIComponent(KEY.accessKeySecret))],
    ['a malformed response', replyWithData([KEY])],
  ])('reports %s as rejected without revealing keys', async (_name, handler) => {
    const ocp = await createStubClient({ [`POST ${CLUSTER_STRATEGY}`]: handler });
    const outcome = await ocp.createBackupStrategy(5, clusterStrategy);
    expect(outcome).toEqual({ rejected: expect.stringMatching(/OCP hz.*\."?$/) });
    expect(server.loggedCalls.find(({ method }) => method === 'POST')?.traceId).toBeDefined();
    expect(JSON.stringify([outcome, server.loggedCalls])).not.toMatch(SECRETS);
    expect(server.requests.filter((call) => call.startsWith('POST'))).toHaveLength(1);
  });

  it.each<[string, StubHandler]>([
    ['the response is lost', (response) => response.destroy()],
    ['OCP reports a duplicate', replyWithError(400, 'BAK21001', 'there is one')],
  ])('succeeds if the strategy exists afterward, even when %s', async (_name, handler) => {
    const ocp = await createStubClient({
      [`POST ${CLUSTER_STRATEGY}`]: handler,
      [`GET ${CLUSTER_STRATEGY}`]: replyWithData(RECORD),
    });
    expect(await ocp.createBackupStrategy(5, clusterStrategy)).toEqual({ set: {} });
  });

  it('recognizes its strategy even if an earlier version summarized it in other words', async () => {
    const handler = replyWithError(400, 'BAK21001', 'there is one');
    const ocp = await createStubClient({
      [`POST ${CLUSTER_STRATEGY}`]: handler,
      [`GET ${CLUSTER_STRATEGY}`]: replyWithData(RECORD),
    });
    expect(await ocp.createBackupStrategy(5, { ...clusterStrategy, summary: 'weekly' })).toEqual({ set: {} });
  });

  it('is rejected when a different strategy already exists', async () => {
    const other = {
      ...RECORD,
      obBackupScheduleConfig: { ...RECORD.obBackupScheduleConfig, backupScheduleEnabled: false },
    };
    const handler = replyWithError(400, 'BAK21001', 'there is one');
    const ocp = await createStubClient({
      [`POST ${CLUSTER_STRATEGY}`]: handler,
      [`GET ${CLUSTER_STRATEGY}`]: replyWithData(other),
    });
    expect(await ocp.createBackupStrategy(5, clusterStrategy)).toHaveProperty('rejected');
  });

  it('throws without revealing keys when the response is lost and no strategy exists', async () => {
    const ocp = await createStubClient({ [`POST ${CLUSTER_STRATEGY}`]: (response) => response.destroy() });
    const error = await captureOcpError(ocp.createBackupStrategy(5, clusterStrategy));
    expect(error.outcome).toBe('unknown');
    expect(`${error.stack}${JSON.stringify(error.failure)}${String(error.cause)}`).not.toMatch(SECRETS);
  });

  it.each<[string, Readonly<Record<string, StubHandler>>, object]>([
    [
      'a tenant that is still being created',
      { [`${CLUSTER}/tenants`]: replyWithPage([{ id: 9, name: 'pay', status: 'CREATING' }]) },
      { obstacle: 'not-ready' },
    ],
    ['an old OCP', { '/api/v2/info': replyWithVersion('4.3.1') }, { obstacle: 'ocp-too-old' }],
  ])('sends nothing to %s', async (_name, handlers, outcome) => {
    const ocp = await createStubClient(handlers);
    expect(await ocp.createBackupStrategy(5, tenantStrategy)).toEqual(outcome);
    expect(server.requests.join()).not.toContain('POST');
  });
});

describe('startBackup', () => {
  const storage = { ...RECORD.obBackupServiceStorageConfig, storageId: 26 };
  const [strategy] = toBackupReport({ ...RECORD, obBackupServiceStorageConfig: storage }, 'pay').strategies;
  if (strategy === undefined) throw new Error('The strategy cannot be read.');
  const CALL = `POST ${CLUSTER}/tenants/9/backup/backupNow`;

  it("asks for a full backup to the strategy's storage", async () => {
    const ocp = await createStubClient({ [CALL]: replyWithResult({ beSuccessful: true }) });
    await ocp.startBackup(5, 9, strategy);
    expect(server.requestBodies).toEqual([
      {
        obBackupObject: { clusterId: 5, tenantId: 9, backupDimension: 'TENANT' },
        backupMode: 'PHYSICAL_BACKUP',
        dataBackupMode: 'FULL_BACKUP',
        obBackupServiceStorageConfig: storage,
      },
    ]);
  });

  it.each<[string, string, StubHandler]>([
    [
      'a failure with HTTP 200',
      'rejected',
      replyWithResult({ beSuccessful: false, hint: KEY.accessKeySecret }),
    ],
    ['a malformed response', 'unknown', replyWithData([KEY])],
    ['a lost response', 'unknown', (response) => response.destroy()],
  ])('reports %s as %s, without revealing keys or calling again', async (_name, outcome, handler) => {
    const ocp = await createStubClient({ [CALL]: handler });
    const error = await captureOcpError(ocp.startBackup(5, 9, strategy));
    expect(error.outcome).toBe(outcome);
    expect(JSON.stringify(error.failure)).not.toMatch(SECRETS);
    expect(server.requests).toHaveLength(1);
  });
});
