/** What `/moveout doctor` reports about an OCP's responses. */
import { expect, it } from 'vitest';
import { findReadProblems } from '../../../src/app/ocp-checks.ts';
import {
  replyWithData,
  replyWithError,
  replyWithJson,
  replyWithPage,
  type StubHandler,
  startStubOcpServer,
} from '../../support/ocp/stub-server.ts';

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
    {
      '/api/v2/tasks/instances': replyWithPage([
        { id: 1, name: SECRET, status: 'SUSPENDED' },
        { id: 2, name: 'Backup', status: 'RUNNING' },
      ]),
    },
    /instances, status/,
  ],
  [
    'an invalid backup strategy',
    {
      [`${CLUSTERS}/6/tenants/9/backup/config/backupStrategy`]: replyWithData({ id: 1, backupMode: SECRET }),
    },
    /tenants\/9\/.*backupStrategy, data.obBackupScheduleConfig/,
  ],
  ['a denied OBProxy list', { '/api/v2/obproxy/clusters': replyWithError(403, 'IAM11000', 'No.') }, /No\./],
  [
    'a rejected backup strategy',
    { [`${CLUSTERS}/6/backup/config/backupStrategy`]: replyWithError(400, 'BAK1', 'No.') },
    /backup strategy/,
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
  const problems = (await findReadProblems(server.createClient().ocp)).join('\n');
  expect(problems).toMatch(expected);
  expect(problems).not.toContain(SECRET);
});
