/** Backup strategies in OCPs that are old, odd, or refuse. */
import { describe, expect, it } from 'vitest';
import { parseBackupStrategy } from '../../../src/ocp/api/backup-strategy.ts';
import type { BackupStrategy } from '../../../src/ports/ocp-client.ts';
import {
  captureOcpError,
  replyWithData,
  replyWithError,
  replyWithJson,
  replyWithPage,
  type StubHandler,
  type StubOcpServer,
  startStubOcpServer,
} from '../../support/stub-server.ts';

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
const OF_CLUSTER = `${CLUSTER}${STRATEGY}`;
const OF_PAY = `${CLUSTER}/tenants/9${STRATEGY}`;
const PAGE: StubHandler = (response) => response.end('<html>');
const NONE = replyWithError(400, 'BAK21006', 'no strategy');
const version = (buildVersion: string) => replyWithJson(200, { buildVersion });

let server: StubOcpServer;

async function ocpWith(answers: Readonly<Record<string, StubHandler>>) {
  const usual = {
    '/api/v2/info': version('4.3.5'),
    [`${CLUSTER}/tenants`]: replyWithPage([
      { id: 1, name: 'sys', status: 'NORMAL' },
      { id: 9, name: 'pay', status: 'NORMAL' },
    ]),
    [OF_CLUSTER]: NONE,
    [OF_PAY]: NONE,
  };
  server = await startStubOcpServer({ ...usual, ...answers });
  return server.createClient({}, { writeTimeoutMs: 2_000 }).ocp;
}

describe('reading', () => {
  it.each<[string, Readonly<Record<string, StubHandler>>, readonly string[]]>([
    ['does not tell an older OCP’s tenants', { '/api/v2/info': version('4.3.1') }, ['pay']],
    ['misses a permission', { [OF_CLUSTER]: replyWithError(403, 'IAM11000', 'no') }, ['the cluster']],
    [
      'misses that for tenants',
      { [`${CLUSTER}/tenants`]: replyWithError(403, 'IAM11000', 'no') },
      ['every tenant'],
    ],
    ['meets a fault of OCP', { [OF_PAY]: replyWithError(500, 'COM99999', 'no') }, ['pay']],
    ['meets a call that it does not have', { [OF_CLUSTER]: PAGE }, ['the cluster']],
    ['takes an old database for one without', { [OF_PAY]: replyWithError(400, 20_300, 'too old') }, []],
  ])('%s', async (_what, answers, unread) => {
    const ocp = await ocpWith(answers);
    await ocp.fetchTask(1);
    expect(await ocp.fetchBackups(5)).toMatchObject({ strategies: [], unread });
    expect(server.requests.join()).not.toContain('/tenants/1/');
  });

  const TASKS = `${CLUSTER}/tenants/9/backup/task/dataBackupTasks`;
  const done = (status: string, finishTime?: string) => ({ status, finishTime });
  it.each<[string, StubHandler, unknown]>([
    [
      'the newest that succeeded',
      replyWithData({
        contents: [
          done('DOING'),
          done('DONE', '2026-01-05T02:00:00.000+0800'),
          done('DONE', '2026-01-06T02:00:00.000+0800'),
          done('FAILED', '2026-01-07T02:00:00.000+0800'),
        ],
      }),
      { newest: new Date('2026-01-05T18:00:00Z') },
    ],
    ['that there is none', replyWithData({ contents: [] }), { newest: undefined }],
    ['that it may not tell', replyWithError(403, 'IAM11000', 'no'), 'unread'],
    ['something else', replyWithData([1]), 'unread'],
  ])('where a strategy waits for a backup by hand: %s', async (_what, answer, newest) => {
    const ocp = await ocpWith({ [OF_PAY]: replyWithData(RECORD), [TASKS]: answer });
    expect(await ocp.fetchBackups(5, true)).toMatchObject({
      coversAllTenants: true,
      waiting: [{ tenant: 'pay', newest }],
    });
  });

  it('names the tenants that follow one of another cluster', async () => {
    const tenants = replyWithPage([{ id: 9, name: 'pay', status: 'NORMAL', role: 'STANDBY' }]);
    const ocp = await ocpWith({ [`${CLUSTER}/tenants`]: tenants });
    expect((await ocp.fetchBackups(5)).followers).toEqual(['pay']);
  });

  it.each<[string, StubHandler]>([
    ['nobody answers', (response) => response.destroy()],
    ['a gateway answers', (response) => response.writeHead(403).end('<html>')],
    ['OCP has too many calls', (response) => response.writeHead(429).end()],
  ])('ends with a fault when %s', async (_what, answer) => {
    for (const path of [OF_CLUSTER, OF_PAY, `${CLUSTER}/tenants`]) {
      const ocp = await ocpWith({ [path]: answer });
      await captureOcpError(ocp.fetchBackups(5));
    }
  });
});

describe('setting', () => {
  const [pay] = parseBackupStrategy(RECORD, 'pay').strategies;
  if (pay === undefined) throw new Error('The strategy cannot be read.');
  const [read] = parseBackupStrategy(RECORD).strategies;
  const own: BackupStrategy = { ...pay, tenant: '', summary: read?.summary ?? '' };
  const result = (one: object) => replyWithData({ backupObjectOpsResultList: [one] });

  it('sends the strategy with its keys to the tenant of that name, and names the task', async () => {
    const ocp = await ocpWith({ [`POST ${OF_PAY}`]: result({ beSuccessful: true, taskIdList: [41] }) });
    expect(await ocp.createBackupStrategy(5, pay)).toEqual({ set: { taskId: 41 } });
    const { id: _id, ...settings } = RECORD;
    expect(server.requestBodies).toEqual([settings]);
    expect(JSON.stringify(server.loggedCalls)).not.toMatch(SECRETS);
  });

  it.each<[string, StubHandler]>([
    ['a failure with HTTP 200', result({ beSuccessful: false, hint: `no: ${KEY.accessKeySecret}` })],
    ['a failure without a word', result({ beSuccessful: false })],
    ['a refusal', replyWithError(400, 'BAK30008', JSON.stringify(KEY))],
    ['its address', result({ beSuccessful: false, hint: 'no access with SK/example+99' })],
    ['a fault of its own', replyWithError(500, 'COM99999', encodeURIComponent(KEY.accessKeySecret))],
    ['something else', replyWithData([KEY])],
  ])('is refused with %s, and no key is told', async (_what, answer) => {
    const ocp = await ocpWith({ [`POST ${OF_CLUSTER}`]: answer });
    const outcome = await ocp.createBackupStrategy(5, own);
    expect(outcome).toEqual({ refused: expect.stringMatching(/^OCP hz .*\.$/) });
    expect(JSON.stringify(outcome)).not.toMatch(SECRETS);
    expect(server.requests.filter((call) => call.startsWith('POST'))).toHaveLength(1);
  });

  it.each<[string, StubHandler]>([
    ['the answer was lost', (response) => response.destroy()],
    ['it was there already', replyWithError(400, 'BAK21001', 'there is one')],
  ])('is done when the strategy is there, also when %s', async (_what, answer) => {
    const ocp = await ocpWith({
      [`POST ${OF_CLUSTER}`]: answer,
      [`GET ${OF_CLUSTER}`]: replyWithData(RECORD),
    });
    expect(await ocp.createBackupStrategy(5, own)).toEqual({ set: {} });
  });

  it('recognizes its strategy even if an earlier version summarized it in other words', async () => {
    const answer = replyWithError(400, 'BAK21001', 'there is one');
    const ocp = await ocpWith({
      [`POST ${OF_CLUSTER}`]: answer,
      [`GET ${OF_CLUSTER}`]: replyWithData(RECORD),
    });
    expect(await ocp.createBackupStrategy(5, { ...own, summary: 'weekly' })).toEqual({ set: {} });
  });

  it('is refused when another strategy is there already', async () => {
    const other = {
      ...RECORD,
      obBackupScheduleConfig: { ...RECORD.obBackupScheduleConfig, backupScheduleEnabled: false },
    };
    const answer = replyWithError(400, 'BAK21001', 'there is one');
    const ocp = await ocpWith({
      [`POST ${OF_CLUSTER}`]: answer,
      [`GET ${OF_CLUSTER}`]: replyWithData(other),
    });
    expect(await ocp.createBackupStrategy(5, own)).toHaveProperty('refused');
  });

  it('ends with a fault, without a key, when the answer was lost and no strategy is there', async () => {
    const ocp = await ocpWith({ [`POST ${OF_CLUSTER}`]: (response) => response.destroy() });
    const fault = await captureOcpError(ocp.createBackupStrategy(5, own));
    expect(fault.unanswered).toBe(true);
    expect(`${fault.stack}${JSON.stringify(fault.failure)}${String(fault.cause)}`).not.toMatch(SECRETS);
  });

  it.each<[string, Readonly<Record<string, StubHandler>>, object]>([
    [
      'a tenant that is created',
      { [`${CLUSTER}/tenants`]: replyWithPage([{ id: 9, name: 'pay', status: 'CREATING' }]) },
      { notReady: 'Tenant pay is CREATING in OCP hz.' },
    ],
    ['an old OCP', { '/api/v2/info': version('4.3.1') }, { refused: expect.stringMatching(/V4\.3\.2/) }],
  ])('sends nothing to %s', async (_what, answers, outcome) => {
    const ocp = await ocpWith(answers);
    expect(await ocp.createBackupStrategy(5, pay)).toEqual(outcome);
    expect(server.requests.join()).not.toContain('POST');
  });
});
