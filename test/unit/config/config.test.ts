import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadConfig, SETTING_NAMES } from '../../../src/config/config.ts';
import { ConfigError, type Environment } from '../../../src/config/env.ts';
import { formatLoginAdvice } from '../../../src/ocp/errors.ts';
import { createTempDir } from '../../support/temp-directory.ts';

const TOKENS = { SLACK_BOT_TOKEN: 'xoxb-1-bot-secret', SLACK_APP_TOKEN: 'xapp-1-app-secret' };
const OCP = {
  OCP_NAMES: 'hz',
  OCP_HZ_URL: 'https://ocp.example.com:8443',
  OCP_HZ_ACCESS_KEY_ID: 'AKID',
  OCP_HZ_ACCESS_KEY_SECRET: 'very-secret-half',
};
const SH = { OCP_SH_URL: 'http://10.0.0.7:8080', OCP_SH_USERNAME: 'mover', OCP_SH_PASSWORD: 'pass word' };
const DATABASE = 'mysql://moveout@tenant%23c:p%40ss-hidden@db.example.com:2881/moveout';
const TLS = 'ssl={"rejectUnauthorized":true}';
const WORKSPACE = { ...TOKENS, ...OCP, MOVEOUT_CHANNEL: 'C1' };

function buildOcpEnv(name: string): Environment {
  const prefix = `OCP_${name}`;
  return { [`${prefix}_URL`]: 'https://ocp', [`${prefix}_USERNAME`]: 'u', [`${prefix}_PASSWORD`]: 'p' };
}

/** Returns the startup error for this environment, or an empty string if it is valid. */
function getConfigErrorMessage(env: Environment): string {
  try {
    loadConfig(env);
  } catch (error) {
    if (error instanceof ConfigError) return error.message;
    throw error;
  }
  return '';
}

describe('loadConfig', () => {
  it('defaults to the simulators, and treats blank values as unset', () => {
    const empty = Object.fromEntries(SETTING_NAMES.map((name) => [name, ' ']));
    expect(loadConfig({})).toMatchObject({
      slack: undefined,
      ocps: [],
      approvals: 1,
      approvalTtlMs: 86_400_000,
    });
    expect(loadConfig(empty)).toEqual(loadConfig({}));
  });

  it('has no consoles in practice mode', () => {
    const env = { ...WORKSPACE, MOVEOUT_PRACTICE: 'yes', OCP_HZ_CONSOLE_URL: 'https://console' };
    expect(loadConfig(env).consoles).toEqual({});
  });

  it.each<[Environment, object]>([
    [WORKSPACE, { slack: { appToken: TOKENS.SLACK_APP_TOKEN }, data: './data' }],
    [{ ...WORKSPACE, NODE_ENV: 'production' }, { slack: {} }],
    [{ ...WORKSPACE, SLACK_API_URL: 'http://127.0.0.1:9/' }, { slack: { apiUrl: 'http://127.0.0.1:9/' } }],
    [{ ...WORKSPACE, MOVEOUT_DATABASE_URL: DATABASE }, { data: DATABASE }],
    [{ ...WORKSPACE, MOVEOUT_DATABASE_URL: `${DATABASE}?${TLS}` }, { data: `${DATABASE}?${TLS}` }],
    [{ ...WORKSPACE, MOVEOUT_DATABASE_URL: DATABASE, OCP_NAMES: 'example' }, { data: 'data/example' }],
    [WORKSPACE, { consoles: { hz: OCP.OCP_HZ_URL } }],
    [
      { ...WORKSPACE, OCP_HZ_CONSOLE_URL: 'https://console/a|<b> *`/?#' },
      { consoles: { hz: 'https://console/a%7C%3Cb%3E%20%2A%60' } },
    ],
    [{ MOVEOUT_APPROVAL_TTL: '90m' }, { approvalTtlMs: 5_400_000 }],
    [{ MOVEOUT_APPROVALS: '2', MOVEOUT_APPROVERS: 'U1,U2' }, { approvals: 2 }],
    [{ MOVEOUT_APPROVALS: '3', MOVEOUT_APPROVERS: 'U1,S1' }, { approvals: 3 }],
    [{ MOVEOUT_APPROVERS: 'S1 U1,S2,U1' }, { approvers: { users: ['U1'], groups: ['S1', 'S2'] } }],
    [{ MOVEOUT_ADMINS: 'U1,S1' }, { admins: ['U1', 'S1'] }],
    [
      { MOVEOUT_FREEZE: '2026-11-11', MOVEOUT_TIMEZONE: 'Asia/Shanghai' },
      {
        calendar: {
          freeze: [{ from: new Date('2026-11-10T16:00:00Z'), to: new Date('2026-11-11T16:00:00Z') }],
        },
      },
    ],
    [
      { ...WORKSPACE, https_proxy: 'http://lower:1', no_proxy: 'lower.test' },
      { slack: { proxy: { url: 'http://lower:1', except: 'lower.test' } } },
    ],
    [
      { ...WORKSPACE, https_proxy: 'invalid', HTTPS_PROXY: 'http://upper:1', no_proxy: 'a', NO_PROXY: 'b' },
      { slack: { proxy: { url: 'http://upper:1', except: 'b' } } },
    ],
    [{ https_proxy: 'socks5://proxy:1' }, { slack: undefined }],
    [{ MOVEOUT_PASSWORD_COMMAND: process.execPath }, { passwordCommand: process.execPath }],
    [
      {
        ...WORKSPACE,
        ...SH,
        OCP_NAMES: 'hz,sh',
        OCP_SH_URL: OCP.OCP_HZ_URL,
        OCP_HZ_PROXY: 'http://tunnel:1',
        OCP_SH_PROXY: 'http://tunnel:2',
      },
      { ocps: [{ name: 'hz' }, { name: 'sh' }] },
    ],
    [{ LOG_LEVEL: 'WARN' }, { logLevel: 'warn' }],
    [
      { OCP_API_URL: 'of another program', SLACK_WEBHOOK_URL: 'x' },
      { slack: undefined, ocps: [] },
    ],
    [
      { ...OCP, MOVEOUT_PRACTICE: 'yes', MOVEOUT_PASSWORD_COMMAND: '/nowhere' },
      { slack: undefined, isPractice: true, ocps: [{ isReadOnly: true }], passwordCommand: undefined },
    ],
    [
      { ...WORKSPACE, MOVEOUT_PRACTICE: 'yes' },
      { slack: {}, ocps: [{ isReadOnly: true }] },
    ],
    [
      { ...WORKSPACE, ...SH, OCP_NAMES: 'hz, sh' },
      {
        ocps: [
          { name: 'hz', url: new URL(OCP.OCP_HZ_URL), login: { kind: 'access key', id: 'AKID' } },
          { name: 'sh', login: { kind: 'user', username: 'mover' }, credentialExport: 'console' },
        ],
      },
    ],
    [
      { ...WORKSPACE, OCP_HZ_CREDENTIAL_EXPORT: '/x/{clusterId}?n={clusterName}' },
      { ocps: [{ credentialExport: { path: '/x/{clusterId}?n={clusterName}' } }] },
    ],
  ])('reads %o', (env, expected) => {
    expect(loadConfig(env)).toMatchObject(expected);
  });

  it.each<[Environment, ...string[]]>([
    [{ SLACK_BOT_TOKEN: 'xoxb-1' }, 'SLACK_APP_TOKEN'],
    [{ SLACK_APP_TOKEN: 'xapp-1' }, 'SLACK_BOT_TOKEN'],
    [{ ...WORKSPACE, SLACK_APP_TOKEN: 'xoxb-1' }, 'SLACK_APP_TOKEN'],
    [{ ...WORKSPACE, SLACK_API_URL: 'http://127.0.0.1.evil.test/' }, 'SLACK_API_URL'],
    [{ NODE_ENV: 'production' }, 'SLACK_BOT_TOKEN'],
    [{ ...WORKSPACE, MOVEOUT_DATABASE_URL: DATABASE.replace('%23', '#') }, 'MOVEOUT_DATABASE_URL'],
    [{ ...WORKSPACE, MOVEOUT_DATABASE_URL: 'mysql://db.example.com' }, 'MOVEOUT_DATABASE_URL'],
    // These are other drivers' TLS options, which ours would ignore.
    ...[
      'ssl-mode=REQUIRED',
      'sslmode=require',
      'useSSL=true',
      'ssl=true',
      'ssl={}&x=1',
      'ssl={rejectUnauthorized:true}',
    ].map((options): [Environment, string] => [
      { ...WORKSPACE, MOVEOUT_DATABASE_URL: `${DATABASE}?${options}` },
      'MOVEOUT_DATABASE_URL',
    ]),
    [TOKENS, 'OCP_NAMES', 'MOVEOUT_CHANNEL'],
    [{ ...WORKSPACE, MOVEOUT_CHANNEL: '#ops' }, 'MOVEOUT_CHANNEL'],
    [
      { MOVEOUT_APPROVALS: '0', MOVEOUT_APPROVAL_TTL: '9s', MOVEOUT_APPROVERS: '@dba' },
      'MOVEOUT_APPROVERS',
      'MOVEOUT_APPROVALS',
      'MOVEOUT_APPROVAL_TTL',
    ],
    [{ MOVEOUT_APPROVALS: '2', MOVEOUT_APPROVERS: 'U1,U1', MOVEOUT_ADMINS: 'U2' }, 'MOVEOUT_APPROVALS'],
    [{ MOVEOUT_TIMEZONE: 'CST', MOVEOUT_FREEZE: 'Christmas' }, 'MOVEOUT_TIMEZONE', 'MOVEOUT_FREEZE'],
    [{ MOVEOUT_OFF_PEAK: 'Mon 22:00' }, 'MOVEOUT_OFF_PEAK'],
    [{ MOVEOUT_CHANEL: 'C1' }, 'MOVEOUT_CHANEL'],
    // Windows editors add a BOM before the first name, and text copied from the web may contain no-break spaces.
    [{ '\uFEFFMOVEOUT_APPROVERS': 'U1' }, 'MOVEOUT_APPROVERS'],
    [{ ...WORKSPACE, '\u00A0OCP_HZ_PROXY': 'http://proxy:1' }, 'OCP_HZ_PROXY'],
    ...['/nowhere', '/dev/null'].map((file): [Environment, string] => [
      { MOVEOUT_KEY_FILE: file },
      'MOVEOUT_KEY_FILE',
    ]),
    ...['password.sh', '/nowhere', '/etc/passwd', '/etc', `${process.execPath} get`].map(
      (program): [Environment, string] => [{ MOVEOUT_PASSWORD_COMMAND: program }, 'MOVEOUT_PASSWORD_COMMAND'],
    ),
    [{ ...WORKSPACE, https_proxy: 'proxy:3128' }, 'https_proxy'],
    [{ ...WORKSPACE, HTTPS_PROXY: 'proxy:3128' }, 'HTTPS_PROXY'],
    [{ MOVEOUT_ADMINS: '@on-call' }, 'MOVEOUT_ADMINS'],
    [{ MOVEOUT_METRICS_PORT: '70000' }, 'MOVEOUT_METRICS_PORT'],
    [{ MOVEOUT_METRICS_HOST: 'http://0.0.0.0' }, 'MOVEOUT_METRICS_HOST'],
    [{ ...WORKSPACE, OCP_HZ_CA_FILE: '/nowhere' }, 'OCP_HZ_CA_FILE'],
    [{ ...WORKSPACE, OCP_HZ_ACCESS_KEY_SECRET: '' }, 'OCP_HZ_ACCESS_KEY_SECRET'],
    [{ ...WORKSPACE, ...SH, OCP_NAMES: 'hz,sh', OCP_SH_PASSWORD: '' }, 'OCP_SH_PASSWORD'],
    [{ ...WORKSPACE, OCP_NAMES: 'hz,sh' }, 'OCP_SH_URL', 'OCP_SH_ACCESS_KEY_ID'],
    [OCP, 'MOVEOUT_PRACTICE'],
    [{ ...OCP, OCP_HZ_URL: 'http://127.0.0.1:8080' }, 'MOVEOUT_PRACTICE'],
    [{ ...WORKSPACE, MOVEOUT_PRACTICE: 'no' }, 'MOVEOUT_PRACTICE'],
    [{ MOVEOUT_PRACTICE: 'yes' }, 'OCP_NAMES'],
    [{ ...WORKSPACE, OCP_NAMES: 'HZ' }, 'OCP_NAMES'],
    [{ ...WORKSPACE, OCP_NAMES: 'hz,hz' }, 'OCP_NAMES'],
    ...['console', 'https://u:p@console', 'https://console?token=1', 'https://console#token'].map(
      (url): [Environment, string] => [{ ...WORKSPACE, OCP_HZ_CONSOLE_URL: url }, 'OCP_HZ_CONSOLE_URL'],
    ),
    [{ ...WORKSPACE, OCP_HZ_URL: '' }, 'OCP_HZ_URL'],
    [{ ...WORKSPACE, ...SH, OCP_NAMES: 'hz,sh', OCP_HZ_URL: `${SH.OCP_SH_URL}/` }, 'OCP_SH_URL'],
    [{ ...WORKSPACE, OCP_HZ_URL: 'https://u:p@ocp' }, 'OCP_HZ_URL'],
    [{ ...WORKSPACE, OCP_HZ_ACCESS_KEY_ID: '' }, 'OCP_HZ_ACCESS_KEY_ID'],
    [{ ...WORKSPACE, OCP_HZ_USERNAME: 'u', OCP_HZ_PASSWORD: 'p' }, 'OCP_HZ_ACCESS_KEY_ID'],
    [{ ...WORKSPACE, OCP_HZ_CA_FILE: 'package.json' }, 'OCP_HZ_CA_FILE'],
    [{ ...WORKSPACE, OCP_HZ_PROXY: 'http://u:50%@proxy:1' }, 'OCP_HZ_PROXY'],
    [
      { ...WORKSPACE, OCP_HZ_CREDENTIAL_EXPORT: '/x?id={clusterId}&secret={key}' },
      'OCP_HZ_CREDENTIAL_EXPORT',
    ],
    [{ ...WORKSPACE, OCP_HZ_CREDENTIAL_EXPORT: '/x' }, 'OCP_HZ_CREDENTIAL_EXPORT'],
  ])('rejects %o, and names the setting first', (env, ...names) => {
    const issues = getConfigErrorMessage(env).matchAll(/^- .*?\b(\w+_\w+)\b.*[.?]$/gm);
    expect([...issues].map(([, name]) => name)).toEqual(names);
  });

  it.each([
    ['MOVEOUT_APROVERS', 'MOVEOUT_APPROVERS'],
    ['MOVEOUT_CHANNEL_ID', 'MOVEOUT_CHANNEL'],
    ['MOVEOUT_LOG_LEVEL', 'LOG_LEVEL'],
    ['moveout_admins', 'MOVEOUT_ADMINS'],
    ['OCP_HZ_CAFILE', 'OCP_HZ_CA_FILE'],
    ['OCP_HZ_USER', 'OCP_HZ_USERNAME'],
    ['OCP_HZ_PROXY_URL', 'OCP_HZ_PROXY'],
    ['OCP_hz_URL', 'OCP_HZ_URL'],
    ['OCP_HZ_2_USER', 'OCP_HZ_2_USERNAME'],
  ])('rejects %s and suggests %s', (name, suggestion) => {
    const env = { ...WORKSPACE, ...buildOcpEnv('HZ_2'), OCP_NAMES: 'hz,hz-2', [name]: 'x' };
    expect(getConfigErrorMessage(env).split('\n').slice(1)).toEqual([
      `- Unknown setting ${name}. Did you mean ${suggestion}?`,
    ]);
  });

  it.each(['MOVEOUT_COLOR', 'OCP_HZ_TIMEOUT'])('rejects %s without a far-fetched suggestion', (name) => {
    expect(getConfigErrorMessage({ ...WORKSPACE, [name]: 'x' })).toContain(`Unknown setting ${name}. Remove`);
  });

  it.each<[string, Environment]>([
    ['an OCP whose name extends another', { ...buildOcpEnv('HZ_2'), OCP_NAMES: 'hz,hz-2' }],
    ['such an OCP after it was removed from OCP_NAMES', buildOcpEnv('HZ_2')],
    ['an OCP whose name resembles a service link', { ...buildOcpEnv('PORT_1'), OCP_NAMES: 'port-1' }],
    ['a password that resembles a service link', { OCP_HZ_ACCESS_KEY_SECRET: 'tcp:_SERVICE_HOST' }],
    ['the OCP simulator', { ...buildOcpEnv('DATA'), OCP_NAMES: 'data', OCP_DATA_DIR: '/x', OCP_PORT: '1' }],
    [
      'Kubernetes Services named ocp-hz and moveout-metrics',
      {
        OCP_HZ_SERVICE_HOST: '10.96.0.7',
        OCP_HZ_SERVICE_PORT: '80',
        OCP_HZ_SERVICE_PORT_HTTP: '80',
        OCP_HZ_PORT: 'tcp://10.96.0.7:80',
        OCP_HZ_PORT_80_TCP: 'tcp://10.96.0.7:80',
        OCP_HZ_PORT_80_TCP_ADDR: '10.96.0.7',
        MOVEOUT_METRICS_PORT: 'tcp://10.96.0.8:9464',
      },
    ],
  ])('accepts the variables of %s', (_case, env) => {
    expect(getConfigErrorMessage({ ...WORKSPACE, ...env })).toBe('');
  });

  it.each<[Environment, ...RegExp[]]>([
    [{}],
    [{ ...WORKSPACE, MOVEOUT_DATA_DIR: '/x', OCP_API_URL: 'of another program' }],
    [{ ...WORKSPACE, MOVEOUT_DATABASE_URL: DATABASE, MOVEOUT_METRICS_PORT: '1', MOVEOUT_METRICS_HOST: '::' }],
    [{ ...OCP, MOVEOUT_PRACTICE: 'yes', MOVEOUT_OCP_PACE_MS: '1', MOVEOUT_LOCAL_PORT: '1' }],
    [
      { ...WORKSPACE, MOVEOUT_PRACTICE: 'yes', MOVEOUT_DATA_DIR: '/x', MOVEOUT_DATABASE_URL: DATABASE },
      /^MOVEOUT_DATA_DIR .*practice mode.*temporary/,
      /^MOVEOUT_DATABASE_URL .*practice mode.*temporary/,
    ],
    [{ ...OCP, MOVEOUT_PRACTICE: 'yes', MOVEOUT_PASSWORD_COMMAND: '/x' }, /^MOVEOUT_PASSWORD_COMMAND /],
    [{ MOVEOUT_DATA_DIR: '/x', MOVEOUT_CHANNEL: 'C1' }, /^MOVEOUT_DATA_DIR .*simulator/, /^MOVEOUT_CHANNEL /],
    [{ ...WORKSPACE, MOVEOUT_DATA_DIR: '/x', MOVEOUT_DATABASE_URL: DATABASE }],
    [
      { ...WORKSPACE, OCP_NAMES: 'example', MOVEOUT_DATA_DIR: '/x', MOVEOUT_DATABASE_URL: DATABASE },
      /^MOVEOUT_DATABASE_URL .*example/,
      /OCP_HZ_\*/,
    ],
    [{ ...WORKSPACE, ...SH }, /OCP_SH_\*.*OCP_NAMES/],
    [{ ...WORKSPACE, MOVEOUT_LOCAL_PORT: '1' }, /^MOVEOUT_LOCAL_PORT /],
    [{ ...WORKSPACE, MOVEOUT_INVENTORY: '/x' }, /^MOVEOUT_INVENTORY /],
    [{ ...WORKSPACE, MOVEOUT_OCP_PACE_MS: '1' }, /^MOVEOUT_OCP_PACE_MS /],
    [{ MOVEOUT_METRICS_HOST: '0.0.0.0' }, /^MOVEOUT_METRICS_HOST .*MOVEOUT_METRICS_PORT/],
  ])('warns about exactly the ignored settings in %o', (env, ...warnings) => {
    expect(loadConfig(env).warnings).toEqual(warnings.map((warning) => expect.stringMatching(warning)));
  });

  it('warns about the data directory next to a database only if it contains data', async () => {
    const env = { ...WORKSPACE, MOVEOUT_DATA_DIR: await createTempDir(), MOVEOUT_DATABASE_URL: DATABASE };
    expect(loadConfig(env).warnings).toEqual([]);
    await writeFile(join(env.MOVEOUT_DATA_DIR, 'version'), '2');
    expect(loadConfig(env).warnings).toEqual([expect.stringMatching(/^MOVEOUT_DATA_DIR .*not copied/)]);
  });

  it('explains the format of OCP names', () => {
    expect(getConfigErrorMessage({ ...WORKSPACE, OCP_NAMES: 'Hz' })).toMatch(/20 lowercase letters/);
  });

  it('collects every secret that must be masked', () => {
    const { secrets } = loadConfig({
      ...WORKSPACE,
      ...SH,
      OCP_NAMES: 'hz,sh',
      OCP_HZ_PROXY: 'http://me:p%40ss+word@proxy.example.com:3128',
      MOVEOUT_DATABASE_URL: DATABASE,
    });
    const passwords = ['pass word', 'p%40ss+word', 'p@ss+word', 'p%40ss-hidden', 'p@ss-hidden'];
    const expected = [...Object.values(TOKENS), 'very-secret-half', ...passwords];
    expect([...secrets].sort()).toEqual(expected.sort());
  });

  it.each<Environment>([
    { SLACK_BOT_TOKEN: 'wrong-hidden', SLACK_APP_TOKEN: 'xapp-1' },
    { MOVEOUT_OFF_PEAK: 'xoxb-hidden-1' },
    { MOVEOUT_KEY_FILE: 'hidden-key-instead-of-its-file' },
    { MOVEOUT_CHANNEL: 'xapp-1-hidden' },
    { ...WORKSPACE, MOVEOUT_DATABASE_URL: 'mysql://u@t#c:hidden@h/db' },
    { ...WORKSPACE, OCP_HZ_ACCESS_KEY_ID: '', OCP_HZ_ACCESS_KEY_SECRET: 'hidden-half' },
  ])('keeps secrets out of the error for %o', (env) => {
    expect(getConfigErrorMessage(env)).toMatch(/^- /m);
    expect(getConfigErrorMessage(env)).not.toContain('hidden');
  });
});

describe('quotes that were left around a value', () => {
  it.each(Object.entries({ ...WORKSPACE, MOVEOUT_DATA_DIR: '/data', MOVEOUT_DATABASE_URL: DATABASE }))(
    'are an error in %s',
    (name, value) => {
      const message = getConfigErrorMessage({ ...WORKSPACE, [name]: `"${value}"` });
      expect(message).toContain(`${name} begins and ends with a quote`);
      expect(message).not.toMatch(/-secret|hidden/);
    },
  );

  it.each([
    [`'hunter'`, true],
    [`"hunter"`, true],
    [`'hunter`, false],
  ])('are mentioned once OCP rejects the password %s: %s', (password, isMentioned) => {
    const { ocps } = loadConfig({ ...WORKSPACE, ...SH, OCP_NAMES: 'sh', OCP_SH_PASSWORD: password });
    const advice = ocps.map(formatLoginAdvice).join();
    expect(advice.includes('OCP_SH_PASSWORD begins and ends with a quote')).toBe(isMentioned);
    expect(advice).not.toContain('hunter');
  });
});
