/** What doctor warns about, what it reports as skipped, and how it sums up. */

import fs from 'node:fs/promises';
import { afterEach, expect, it, vi } from 'vitest';
import { createDiagnosticChecks } from '../../../src/app/doctor.ts';
import { logOcpProblems } from '../../../src/app/ocp-checks.ts';
import { loadConfig } from '../../../src/config/config.ts';
import { type CheckResult, runChecks, summarizeChecks } from '../../../src/lib/diagnostics.ts';
import { createLogger } from '../../../src/observability/logger.ts';
import { StorageError } from '../../../src/ports/errors.ts';
import { type OcpClient, OcpError } from '../../../src/ports/ocp-client.ts';
import { createMemoryBackend } from '../../support/storage/memory-backend.ts';
import { replaceBuiltin } from '../../support/system/builtin-mock.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';

afterEach(() => vi.useRealTimers());

const TOKENS = { SLACK_BOT_TOKEN: 'xoxb-1', SLACK_APP_TOKEN: 'xapp-1', MOVEOUT_CHANNEL: 'C1' };

function createChecks(overrides: object) {
  const options = { config: loadConfig({}), ocps: [], ...overrides };
  return createDiagnosticChecks(options as unknown as Parameters<typeof createDiagnosticChecks>[0]);
}

it.each([
  ['OCP_HZ_URL', 'http://10.0.0.7:8080', true],
  ['OCP_HZ_URL', 'https://10.0.0.7:8080', false],
  ['OCP_HZ_URL', 'http://127.0.0.1:8080', false],
  ['MOVEOUT_DATABASE_URL', 'mysql://u:p@10.0.0.7:2881/moveout', true],
  ['MOVEOUT_DATABASE_URL', 'mysql://u:p@10.0.0.7:2881/moveout?ssl={"rejectUnauthorized":true}', false],
  ['MOVEOUT_DATABASE_URL', 'mysql://u:p@127.0.0.1:2881/moveout', false],
])('warns about an unencrypted remote connection for %s=%s: %s', async (setting, url, expectsWarning) => {
  const hz = { OCP_HZ_URL: 'https://hz', OCP_HZ_USERNAME: 'mover', OCP_HZ_PASSWORD: 'hidden' };
  const config = loadConfig({ ...TOKENS, OCP_NAMES: 'hz', ...hz, [setting]: url });
  const warnings = createChecks({ config }).filter(({ name }) => name.startsWith('Connection'));
  expect(await Promise.all(warnings.map(({ run }) => run()))).toHaveLength(Number(expectsWarning));
});

it('does not take a Windows directory for an unencrypted database', () => {
  const config = loadConfig({ MOVEOUT_DATA_DIR: 'C:\\moveout\\data' });
  expect(createChecks({ config }).filter(({ name }) => name.startsWith('Connection'))).toEqual([]);
});

const SHOP = { id: 1, name: 'shop', obClusterId: 1, status: 'RUNNING', addresses: ['10.0.0.1'] };
const HOST_OPTIONS = { credentials: [{ id: 1 }], types: [{ id: 1 }] };

function createOcp(name: string, clusters: readonly object[] = []) {
  return {
    name,
    listClusters: async () => clusters,
    fetchVersion: async () => '4.3.5',
    fetchHostOptions: async () => HOST_OPTIONS,
    fetchResources: async () => ({}),
    fetchCluster: async () => undefined,
    listTasks: async () => [],
    fetchBackups: async () => ({}),
    precheckTakeover: async () => ({ valid: false }),
  };
}

async function runCheck(name: string, overrides: object) {
  vi.useFakeTimers();
  const results = runChecks(createChecks(overrides), String);
  await vi.runAllTimersAsync();
  return (await results).find((result) => result.name === name);
}

it.each([
  [[SHOP, { ...SHOP, status: 'MOVED_OUT' }], /^Version 4\.3\.5, 1 cluster\.$/],
  [[], /0 clusters\.$/],
])("prints an OCP's version and the number of clusters that it manages (%#)", async (clusters, expected) => {
  expect((await runCheck('OCP hz', { ocps: [createOcp('hz', clusters)] }))?.message).toMatch(expected);
});

it.each([
  ['the same record', {}, true],
  ['the same record without addresses', { addresses: [] }, true],
  ['a namesake on other servers', { addresses: ['10.0.0.2'] }, false],
  ['a namesake with another ID and no addresses', { id: 2, addresses: [] }, false],
  ['the record of a cluster that has left', { status: 'MOVED_OUT' }, false],
])('decides whether two OCPs are one server if the second lists %s', async (_, difference, isSame) => {
  const ocps = [createOcp('hz', [SHOP]), createOcp('sh', [{ ...SHOP, ...difference }])];
  const name = 'OCP addresses';
  const warning = { kind: 'warning', message: expect.stringMatching(/OCP_HZ_URL and OCP_SH_URL/) };
  expect(await runCheck(name, { ocps })).toEqual({ name, kind: 'passed', ...(isSame && warning) });
});

it('does not claim that two empty OCPs are different servers', async () => {
  const ocps = [createOcp('hz'), createOcp('sh')];
  expect(await runCheck('OCP addresses', { ocps })).toHaveProperty('kind', 'skipped');
});

it.each([
  ['4.3.2', 'warning'],
  ['4.3.3', 'passed'],
  ['4.3.10', 'passed'],
  ['4.5.1.2', 'passed'],
  ['4.5.2', 'warning'],
  ['4.10', 'warning'],
])('reports an OCP with version %s as %s', async (version, kind) => {
  const ocps = [{ ...createOcp('hz'), fetchVersion: async () => version }];
  expect(await runCheck('OCP hz', { ocps })).toHaveProperty('kind', kind);
});

it.each([
  ['no SSH credential', { credentials: [] }],
  ['no host type', { types: [] }],
])('warns about an OCP with %s, unless it is the only one', async (text, missing) => {
  const hz = { ...createOcp('hz'), fetchHostOptions: async () => ({ ...HOST_OPTIONS, ...missing }) };
  const warning = { kind: 'warning', message: expect.stringContaining(text) };
  expect(await runCheck('OCP hz', { ocps: [hz, createOcp('sh')] })).toMatchObject(warning);
  expect(await runCheck('OCP hz', { ocps: [hz] })).toHaveProperty('kind', 'passed');
});

it.each([
  [{ isPractice: true, leader: {} }, 'skipped'],
  [{ isPractice: true, leader: undefined }, undefined],
  [{ isPractice: false, leader: {} }, undefined],
])(
  'lists the real OCPs as skipped only if it checks their copies (%j)',
  async ({ isPractice, leader }, kind) => {
    const config = { ...loadConfig({}), isPractice };
    expect((await runCheck('Real OCPs', { config, leader, ocps: [createOcp('hz')] }))?.kind).toBe(kind);
  },
);

const failWith = (failure: OcpError['failure'], outcome: 'rejected' | 'unknown') => () =>
  Promise.reject(new OcpError(failure, { outcome }));

it.each([
  ['skipped', 'hangs', () => new Promise(() => undefined)],
  ['skipped', 'loses its response', failWith({ detail: 'Reset.' }, 'unknown')],
  [
    'passed',
    'has the password that OCP needs to respond',
    async ({ rootSysPassword = '' }) => rootSysPassword || undefined,
  ],
  ['skipped', 'is rejected without a reason', failWith({ message: 'HTTP 405.' }, 'rejected')],
  ['passed', 'cannot reach the cluster', failWith({ detail: 'Connection refused.' }, 'rejected')],
  ['failed', 'cannot be decrypted', failWith({ detail: 'No.', kind: 'decryption-failed' }, 'rejected')],
  ['failed', 'has its signature rejected', failWith({ detail: 'No.', kind: 'login-rejected' }, 'rejected')],
  ['skipped', 'is not found', failWith({ detail: 'No.', kind: 'not-found' }, 'rejected')],
  ['failed', 'is denied', failWith({ message: 'No.', kind: 'permission-denied' }, 'rejected')],
])('reports a takeover precheck as %s if it %s', async (kind, _, precheckTakeover) => {
  // The failure of another OCP does not matter.
  const ocps = [{ name: 'sh' }, { ...createOcp('hz'), precheckTakeover }];
  expect(await runCheck('Takeover permission in OCP hz', { ocps })).toHaveProperty('kind', kind);
});

function createSlack(channel: object, user: object = {}) {
  const client = {
    auth: { test: async () => ({ app_id: 'A1' }) },
    bots: { info: async () => ({}) },
    apps: { connections: { open: async () => ({}) } },
    conversations: {
      info: async () => ({ channel: { is_member: true, ...channel } }),
    },
    paginate: () => [{ members: ['U0ADA'] }],
    users: { info: async () => ({ user }) },
  };
  return { client, appClient: client, channel: 'C1' };
}

it.each([
  [{ is_member: false }, 'failed'],
  [{}, 'warning'],
  [{ is_read_only: true }, 'failed'],
  [{ is_thread_only: true }, 'failed'],
  [{ is_read_only: false, is_private: true }, 'passed'],
])('reports a channel with %o as %s', async (channel, kind) => {
  expect(await runCheck('Slack channel', { slack: createSlack(channel) })).toHaveProperty('kind', kind);
});

it.each([
  { lists: [], kind: 'warning', named: ['MOVEOUT_REQUESTERS', 'MOVEOUT_APPROVERS'] },
  { lists: ['MOVEOUT_APPROVERS'], kind: 'warning', named: ['MOVEOUT_REQUESTERS'] },
  { lists: ['MOVEOUT_REQUESTERS'], kind: 'warning', named: ['MOVEOUT_APPROVERS'] },
  { lists: ['MOVEOUT_REQUESTERS', 'MOVEOUT_APPROVERS'], kind: 'passed', named: [] },
])('names the missing lists for a public channel that has $lists', async ({ lists, kind, named }) => {
  const config = loadConfig(Object.fromEntries(lists.map((setting) => [setting, 'U0ADA'])));

  const result = await runCheck('Slack channel', { config, slack: createSlack({ is_private: false }) });

  expect({ kind: result?.kind, named: result?.message?.match(/MOVEOUT_\w+/g) ?? [] }).toEqual({
    kind,
    named,
  });
});

it.each([
  ['MOVEOUT_APPROVERS', 'U0ADA', { deleted: true }, 'warning'],
  ['MOVEOUT_APPROVERS', 'U0OUTSIDE', {}, 'warning'],
  ['MOVEOUT_ADMINS', 'U0ADA,U0OUTSIDE', {}, 'warning'],
  ['MOVEOUT_ADMINS', 'U0ADA', {}, 'passed'],
])('reports %s=%s with the account %o as %s', async (setting, users, account, kind) => {
  const setup = { config: loadConfig({ [setting]: users }), slack: createSlack({}, account) };
  expect(await runCheck(`Users in ${setting}`, setup)).toHaveProperty('kind', kind);
});

it('lists the password command as skipped only if it is configured', async () => {
  const name = 'Password command';
  const config = { ...loadConfig({}), passwordCommand: '/bin/false' };
  expect(await runCheck(name, { config })).toHaveProperty('kind', 'skipped');
  expect(await runCheck(name, {})).toBeUndefined();
});

it('counts neither a warning nor a skipped check as passed', () => {
  const results: CheckResult[] = [
    { name: 'a', kind: 'passed' },
    { name: 'b', kind: 'warning', message: '' },
    { name: 'c', kind: 'skipped', message: '' },
  ];
  expect(summarizeChecks(results)).toBe('Checks: 0 failed, 1 with a warning, 1 passed, 1 skipped.');
});

it.each([
  ['never responds', { listClusters: () => new Promise(() => undefined) }, /OCP_HZ_URL/],
  ['hides its SSH credentials', { fetchHostOptions: async () => ({ types: [] }) }, /SSH credentials/],
  [
    'denies one cluster of each version',
    { fetchCluster: (id: number) => failWith({ message: `No ${id}.` }, 'rejected')() },
    /: No [12]\. No 3\.$/,
  ],
])('fails the check of an OCP that %s', async (_, overrides, message) => {
  const clusters = [
    SHOP,
    { id: 2 },
    { id: 3, obVersion: '3' },
    { id: 4, obVersion: '2', status: 'MOVED_OUT' },
  ];
  const ocps = [{ ...createOcp('hz', clusters), ...overrides }];
  expect(await runCheck('OCP hz', { ocps })).toMatchObject({
    kind: 'failed',
    message: expect.stringMatching(message),
  });
});

it('tries a rejected login only once, and no takeover if there is only one OCP', async () => {
  const reject = vi.fn(failWith({ kind: 'login-rejected' }, 'rejected'));
  await runCheck('OCP hz', {
    ocps: [
      createOcp('sh'),
      { name: 'hz', listClusters: reject, precheckTakeover: reject, fetchVersion: reject },
    ],
  });
  expect(await runCheck('Takeover permission in OCP hz', { ocps: [createOcp('hz')] })).toBeUndefined();
  expect(reject).toHaveBeenCalledOnce();
});

it.each(['Slack permissions', 'Slack tokens match'])('skips "%s" if Slack omits the facts', async (name) => {
  expect(await runCheck(name, { slack: createSlack({}) })).toHaveProperty('kind', 'skipped');
});

it.each([
  ['Slack channel', 'conversations'],
  ['Users in MOVEOUT_ADMINS', 'users'],
] as const)('blames no setting if "%s" fails for another reason', async (name, api) => {
  const slack = createSlack({});
  slack.client[api].info = vi.fn().mockRejectedValue(new TypeError('bug'));
  const config = loadConfig({ MOVEOUT_ADMINS: 'U0ADA' });
  expect(await runCheck(name, { slack, config })).toHaveProperty('message', 'TypeError: bug');
});

it('shows only the Slack checks to users outside the channel', () => {
  const config = { ...loadConfig({}), data: 'mysql://db/moveout' };
  const checks = createChecks({
    config,
    slack: createSlack({}),
    backend: createMemoryBackend(),
    ocps: [createOcp('hz')],
  });
  for (const { name, isMembersOnly } of checks) expect(!isMembersOnly, name).toBe(name.startsWith('Slack'));
});

it.each([
  ['Storage (mysql://db)', 'assertPrivileges'],
  ['Storage write test', 'write'],
  ['Storage write test', 'remove'],
])('fails "%s" if the database denies %s', async (name, method) => {
  const backend = {
    ...createMemoryBackend(),
    location: 'mysql://db',
    [method]: () => Promise.reject(new StorageError('No.')),
  };
  expect((await runCheck(name, { backend, leader: {} }))?.message).toContain('MOVEOUT_DATABASE_URL');
});

it('needs write access to the data directory, or to its nearest parent', async () => {
  const directory = await createTempDir();
  const access = vi.fn(fs.access);
  replaceBuiltin(fs, 'access', access);
  for (const location of [directory, `${directory}/new/data`])
    await runChecks(createChecks({ backend: { ...createMemoryBackend(), location } }), String);
  expect(access.mock.calls).toEqual([
    [directory, 0o3],
    [directory, 0o3],
  ]);
});

it.each([
  [false, 1],
  [true, 0],
])('logs a failed OCP read unless Moveout has stopped (stopped: %s)', async (isStopped, lineCount) => {
  const ocp = { name: 'hz', listClusters: () => Promise.reject(new Error('closed')) } as unknown as OcpClient;
  const [write, shutdown] = [vi.fn(), new AbortController()];
  const check = logOcpProblems([ocp], createLogger('warn', write), shutdown.signal);
  if (isStopped) shutdown.abort();
  await check;
  expect(write).toHaveBeenCalledTimes(lineCount);
});
