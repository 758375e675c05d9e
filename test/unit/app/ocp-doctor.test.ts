/** What `/moveout doctor` reports about an OCP's responses and its credential export. */
import { expect, it } from 'vitest';
import { probeOcpReads } from '../../../src/app/doctor.ts';
import { loadConfig } from '../../../src/config/config.ts';
import { createOcpClient } from '../../../src/ocp/client.ts';
import {
  CHANNEL,
  captureEphemeralReply,
  ENCRYPTION_KEY,
  startAppHarness,
} from '../../support/app-harness.ts';
import { openInProcessOcps, openOcpsOverHttp, serveOcp } from '../../support/ocp-harness.ts';
import {
  replyWithData,
  replyWithError,
  replyWithJson,
  replyWithPage,
  type StubHandler,
  startStubOcpServer,
} from '../../support/stub-server.ts';

const CLUSTERS = '/api/v2/ob/clusters';
const SHOP = { id: 6, name: 'shop', obClusterId: 1001, type: 'PRIMARY', status: 'RUNNING', obVersion: '4.2' };
const SECRET = 'secret<!channel>';

it.each<[string, Readonly<Record<string, StubHandler>>, RegExp]>([
  [
    'an invalid cluster',
    { [CLUSTERS]: replyWithPage([{ ...SHOP, obClusterId: SECRET }]) },
    /ob\/clusters.*obClusterId/,
  ],
  [
    'an unknown task status',
    { '/api/v2/tasks/instances': replyWithPage([{ id: 1, name: SECRET, status: 'SUSPENDED' }]) },
    /instances, status/,
  ],
  [
    'an invalid backup strategy',
    {
      [`${CLUSTERS}/6/tenants/9/backup/config/backupStrategy`]: replyWithData({ id: 1, backupMode: SECRET }),
    },
    /tenants\/9\/.*backupStrategy, obBackupScheduleConfig/,
  ],
  ['a rejected request', { '/api/v2/compute/hosts': replyWithError(403, 'IAM11000', 'No.') }, /No\./],
])('reports %s without quoting its values', async (_, handlers, expected) => {
  const defaultHandlers = {
    '/api/v2/info': replyWithJson(200, { buildVersion: '4.4.1-20250101120000' }),
    [CLUSTERS]: replyWithPage([SHOP]),
    '/api/v2/compute/hosts': replyWithPage([]),
    '/api/v2/compute/hostTypes': replyWithPage([]),
    '/api/v2/profiles/me/credentials': replyWithPage([]),
    '/api/v2/obproxy/clusters': replyWithPage([]),
    '/api/v2/tasks/instances': replyWithPage([]),
    [`${CLUSTERS}/6/servers`]: replyWithData({ contents: [] }),
    [`${CLUSTERS}/6/tenants`]: replyWithPage([{ id: 9, name: 'pay' }]),
    [`${CLUSTERS}/6/backup/config/backupStrategy`]: replyWithError(400, 'BAK21006', 'none'),
    [`${CLUSTERS}/6/tenants/9/backup/config/backupStrategy`]: replyWithData(null),
  };
  const server = await startStubOcpServer({ ...defaultHandlers, ...handlers });
  const problems = (await probeOcpReads(server.createClient().ocp)).join('\n');
  expect(problems).toMatch(expected);
  expect(problems).not.toContain(SECRET);
});

it('finds no problems in the OCP simulator', async () => {
  const { hz, sh, stop } = await openOcpsOverHttp();
  expect([await probeOcpReads(hz), await probeOcpReads(sh)]).toEqual([[], []]);
  await stop();
});

it('suggests a working export setting after one manual export', async () => {
  const ocps = await openInProcessOcps();
  const server = await serveOcp(ocps.simulators.hz, { username: 'admin', password: 'pass-of-the-admin' });
  const slack = { SLACK_BOT_TOKEN: 'xoxb-1', SLACK_APP_TOKEN: 'xapp-1', MOVEOUT_CHANNEL: CHANNEL };
  const createEnv = (OCP_HZ_CREDENTIAL_EXPORT: string) => {
    return { OCP_NAMES: 'hz', ...slack, ...server.settings, OCP_HZ_CREDENTIAL_EXPORT };
  };
  const createClient = (exportPath: string) => {
    const [connection] = loadConfig(createEnv(exportPath)).ocps;
    if (connection === undefined) throw new Error('No OCP is configured.');
    return createOcpClient(connection, { monotonicClock: { now: () => new Date() } });
  };
  const harness = await startAppHarness({ env: createEnv('console') });
  const runDoctor = () => captureEphemeralReply(harness.ada, () => harness.ada.runCommand('/moveout doctor'));
  expect(await runDoctor()).not.toContain('CREDENTIAL_EXPORT');

  const initialClient = createClient(server.settings.OCP_HZ_CREDENTIAL_EXPORT ?? '');
  const [cluster] = await initialClient.ocp.listClusters();
  if (cluster === undefined) throw new Error('There is no cluster.');
  await initialClient.ocp.exportCredentials(cluster, ENCRYPTION_KEY);
  const [, exportPath = ''] = /OCP_HZ_CREDENTIAL_EXPORT="([^"]+)"/.exec(await runDoctor()) ?? [];
  const suggestedClient = createClient(exportPath);
  expect((await suggestedClient.ocp.exportCredentials(cluster, ENCRYPTION_KEY)).bytes.length).toBeGreaterThan(
    0,
  );
  for (const stop of [initialClient.close, suggestedClient.close, harness.stop, server.stop, ocps.stop])
    await stop();
});

const EVENT = { id: 8_000_318, operationEvent: 'EXPORT_CREDENTIAL', status: 'SUCCESS' };

it.each([
  [
    'its path names the cluster',
    { requestUrl: `http://10.0.0.1:8080${CLUSTERS}/6/credentials?secret=${SECRET}`, eventInfo: '{"id":6}' },
    `="${CLUSTERS}/{clusterId}/credentials"`,
  ],
  [
    'it names no cluster',
    { requestUrl: 'http://10.0.0.1:8080/api/v2/credentials/export', eventInfo: '{"param":{"ids":[3]}}' },
    'through /api/v2/credentials/export.',
  ],
])('reports the export endpoint without its secrets when %s', async (_, event, expectedHint) => {
  const server = await startStubOcpServer({
    '/api/v2/audit/events': replyWithPage([{ ...EVENT, ...event }]),
  });
  const hint = await server.createClient().fetchExportHint();
  expect(hint).toContain(expectedHint);
  expect(hint).not.toContain(SECRET);
});

it('gives no hint and no error if the audit log may not be read', async () => {
  const server = await startStubOcpServer({ '/api/v2/audit/events': replyWithError(403, 'IAM11000', 'No.') });
  expect(await server.createClient().fetchExportHint()).toBeUndefined();
  expect(server.requests).toHaveLength(1);
});
