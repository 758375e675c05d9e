/** What `/moveout doctor` tells of an OCP that says things which Moveout does not understand. */
import { expect, it } from 'vitest';
import { openHttpOcp } from '../../src/ocp/http-ocp.ts';
import { readConfig } from '../../src/settings/config.ts';
import { faultsOfReading } from '../../src/start/doctor.ts';
import { openInProcess, openOverHttp, serveOcp } from '../support/open-ocps.ts';
import { CHANNEL, KEY, openScene, toldPrivately } from '../support/scene.ts';
import { type Answer, data, json, list, oddServer, refusal } from './odd-server.ts';

const CLUSTERS = '/api/v2/ob/clusters';
const SHOP = { id: 6, name: 'shop', obClusterId: 1001, type: 'PRIMARY', status: 'RUNNING', obVersion: '4.2' };
const SECRET = 'secret<!channel>';

it.each<[string, Readonly<Record<string, Answer>>, RegExp]>([
  ['a cluster', { [CLUSTERS]: list([{ ...SHOP, obClusterId: SECRET }]) }, /ob\/clusters.*obClusterId/],
  [
    'the state of a task',
    { '/api/v2/tasks/instances': list([{ id: 1, name: SECRET, status: 'SUSPENDED' }]) },
    /instances, status/,
  ],
  [
    'a backup strategy',
    { [`${CLUSTERS}/6/tenants/9/backup/config/backupStrategy`]: data({ id: 1, backupMode: SECRET }) },
    /tenants\/9\/.*backupStrategy, obBackupScheduleConfig/,
  ],
  ['a call that is refused', { '/api/v2/compute/hosts': refusal(403, 'IAM11000', 'No.') }, /No\./],
])('names %s, and no value', async (_, answers, named) => {
  const known = {
    '/api/v2/info': json(200, { buildVersion: '4.4.1-20250101120000' }),
    [CLUSTERS]: list([SHOP]),
    '/api/v2/compute/hosts': list([]),
    '/api/v2/compute/hostTypes': list([]),
    '/api/v2/profiles/me/credentials': list([]),
    '/api/v2/obproxy/clusters': list([]),
    '/api/v2/tasks/instances': list([]),
    [`${CLUSTERS}/6/servers`]: data({ contents: [] }),
    [`${CLUSTERS}/6/tenants`]: list([{ id: 9, name: 'pay' }]),
    [`${CLUSTERS}/6/backup/config/backupStrategy`]: refusal(400, 'BAK21006', 'none'),
    [`${CLUSTERS}/6/tenants/9/backup/config/backupStrategy`]: data(null),
  };
  const server = await oddServer({ ...known, ...answers });
  const faults = (await faultsOfReading(server.client().ocp)).join('\n');
  expect(faults).toMatch(named);
  expect(faults).not.toContain(SECRET);
});

it('Nothing is odd about the local OCP', async () => {
  const { hz, sh, stop } = await openOverHttp();
  expect([await faultsOfReading(hz), await faultsOfReading(sh)]).toEqual([[], []]);
  await stop();
});

it('After one export in the console, doctor prints a setting with which Moveout exports', async () => {
  const ocps = await openInProcess();
  const server = await serveOcp(ocps.both.hz, { username: 'admin', password: 'pass-of-the-admin' });
  const slack = { SLACK_BOT_TOKEN: 'xoxb-1', SLACK_APP_TOKEN: 'xapp-1', MOVEOUT_CHANNEL: CHANNEL };
  const withExport = (OCP_HZ_CREDENTIAL_EXPORT: string) => {
    return { OCP_NAMES: 'hz', ...slack, ...server.settings, OCP_HZ_CREDENTIAL_EXPORT };
  };
  const openWith = (call: string) => {
    const [connection] = readConfig(withExport(call)).ocps;
    if (connection === undefined) throw new Error('No OCP is configured.');
    return openHttpOcp(connection, { steady: { now: () => new Date() } });
  };
  const scene = await openScene({ env: withExport('console') });
  const askDoctor = () => toldPrivately(scene.ada, () => scene.ada.command('/moveout doctor'));
  expect(await askDoctor()).not.toContain('CREDENTIAL_EXPORT');

  const own = openWith(server.settings.OCP_HZ_CREDENTIAL_EXPORT ?? '');
  const [cluster] = await own.ocp.listClusters();
  if (cluster === undefined) throw new Error('There is no cluster.');
  await own.ocp.exportCredentials(cluster, KEY);
  const [, call = ''] = /OCP_HZ_CREDENTIAL_EXPORT="([^"]+)"/.exec(await askDoctor()) ?? [];
  const found = openWith(call);
  expect((await found.ocp.exportCredentials(cluster, KEY)).bytes.length).toBeGreaterThan(0);
  for (const end of [own.close, found.close, scene.stop, server.stop, ocps.stop]) await end();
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
    'by /api/v2/credentials/export.',
  ],
])('The export call is told without its secrets: %s', async (_, event, told) => {
  const server = await oddServer({ '/api/v2/audit/events': list([{ ...EVENT, ...event }]) });
  const hint = await server.client().findExportCall();
  expect(hint).toContain(told);
  expect(hint).not.toContain(SECRET);
});

it('An audit log that our user may not read is no fault', async () => {
  const server = await oddServer({ '/api/v2/audit/events': refusal(403, 'IAM11000', 'No.') });
  expect(await server.client().findExportCall()).toBeUndefined();
  expect(server.asked).toHaveLength(1);
});
