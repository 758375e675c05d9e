import { describe, expect, it } from 'vitest';
import { loadConfig, SETTING_NAMES } from '../../../src/config/config.ts';
import { ConfigError, type Environment } from '../../../src/config/env.ts';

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

  it.each<[Environment, object]>([
    [WORKSPACE, { slack: { appToken: TOKENS.SLACK_APP_TOKEN }, data: './data' }],
    [{ ...WORKSPACE, NODE_ENV: 'production' }, { slack: {} }],
    [{ ...WORKSPACE, SLACK_API_URL: 'http://127.0.0.1:9/' }, { slack: { apiUrl: 'http://127.0.0.1:9/' } }],
    [{ ...WORKSPACE, MOVEOUT_DATABASE_URL: DATABASE }, { data: DATABASE }],
    [{ ...WORKSPACE, MOVEOUT_DATABASE_URL: `${DATABASE}?${TLS}` }, { data: `${DATABASE}?${TLS}` }],
    [{ ...WORKSPACE, MOVEOUT_DATABASE_URL: DATABASE, OCP_NAMES: 'example' }, { data: 'data/example' }],
    [{ MOVEOUT_APPROVAL_TTL: '90m' }, { approvalTtlMs: 5_400_000 }],
    [{ MOVEOUT_APPROVERS: 'S1 U1,S2,U1' }, { approvers: { users: ['U1'], groups: ['S1', 'S2'] } }],
    [{ MOVEOUT_ADMINS: 'U1' }, { admins: ['U1'] }],
    [
      { MOVEOUT_FREEZE: '2026-11-11', MOVEOUT_TIMEZONE: 'Asia/Shanghai' },
      {
        calendar: {
          freeze: [{ from: new Date('2026-11-10T16:00:00Z'), to: new Date('2026-11-11T16:00:00Z') }],
        },
      },
    ],
    [{ LOG_LEVEL: 'WARN' }, { logLevel: 'warn' }],
    [
      { OCP_API_URL: 'of another program', SLACK_WEBHOOK_URL: 'x' },
      { slack: undefined, ocps: [] },
    ],
    [
      { ...OCP, MOVEOUT_PRACTICE: 'yes', MOVEOUT_PASSWORD_COMMAND: '/bin/false' },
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
    [{ SLACK_BOT_TOKEN: 'xoxb-1' }, 'SLACK_BOT_TOKEN'],
    [{ SLACK_APP_TOKEN: 'xapp-1' }, 'SLACK_BOT_TOKEN'],
    [{ ...WORKSPACE, SLACK_APP_TOKEN: 'xoxb-1' }, 'SLACK_APP_TOKEN'],
    [{ ...WORKSPACE, SLACK_API_URL: 'http://127.0.0.1.evil.test/' }, 'SLACK_API_URL'],
    [{ NODE_ENV: 'production' }, 'SLACK_BOT_TOKEN'],
    [{ ...WORKSPACE, MOVEOUT_DATABASE_URL: DATABASE.replace('%23', '#') }, 'MOVEOUT_DATABASE_URL'],
    [{ ...WORKSPACE, MOVEOUT_DATABASE_URL: 'mysql://db.example.com' }, 'MOVEOUT_DATABASE_URL'],
    // These are other drivers' TLS options, which ours would ignore.
    ...['ssl-mode=REQUIRED', 'sslmode=require', 'useSSL=true', 'ssl=true', 'ssl={}&x=1'].map(
      (options): [Environment, string] => [
        { ...WORKSPACE, MOVEOUT_DATABASE_URL: `${DATABASE}?${options}` },
        'MOVEOUT_DATABASE_URL',
      ],
    ),
    [TOKENS, 'OCP_NAMES', 'MOVEOUT_CHANNEL'],
    [{ ...WORKSPACE, MOVEOUT_CHANNEL: '#ops' }, 'MOVEOUT_CHANNEL'],
    [
      { MOVEOUT_APPROVALS: '0', MOVEOUT_APPROVAL_TTL: '9s', MOVEOUT_APPROVERS: '@dba' },
      'MOVEOUT_APPROVERS',
      'MOVEOUT_APPROVALS',
      'MOVEOUT_APPROVAL_TTL',
    ],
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
    [OCP, 'MOVEOUT_PRACTICE'],
    [{ ...OCP, OCP_HZ_URL: 'http://127.0.0.1:8080' }, 'MOVEOUT_PRACTICE'],
    [{ ...WORKSPACE, MOVEOUT_PRACTICE: 'no' }, 'MOVEOUT_PRACTICE'],
    [{ MOVEOUT_PRACTICE: 'yes' }, 'OCP_NAMES'],
    [{ ...WORKSPACE, OCP_NAMES: 'HZ' }, 'OCP_NAMES'],
    [{ ...WORKSPACE, OCP_NAMES: 'hz,hz' }, 'OCP_NAMES'],
    [{ ...WORKSPACE, OCP_HZ_URL: '' }, 'OCP_HZ_URL'],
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
  ])('rejects %o', (env, ...names) => {
    expect([...getConfigErrorMessage(env).matchAll(/^- (\w+) .+\.$/gm)].map(([, name]) => name)).toEqual(
      names,
    );
  });

  it('explains the format of OCP names', () => {
    expect(getConfigErrorMessage({ ...WORKSPACE, OCP_NAMES: 'Hz' })).toMatch(/20 small letters/);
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
    { MOVEOUT_CHANNEL: 'xapp-1-hidden' },
    { ...WORKSPACE, MOVEOUT_DATABASE_URL: 'mysql://u@t#c:hidden@h/db' },
    { ...WORKSPACE, OCP_HZ_ACCESS_KEY_ID: '', OCP_HZ_ACCESS_KEY_SECRET: 'hidden-half' },
  ])('keeps secrets out of the error for %o', (env) => {
    expect(getConfigErrorMessage(env)).toMatch(/^- /m);
    expect(getConfigErrorMessage(env)).not.toContain('hidden');
  });
});
