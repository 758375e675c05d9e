import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { loadConfig } from '../../../src/config/config.ts';
import { ConfigError } from '../../../src/config/env.ts';
import { formatLoginAdvice } from '../../../src/ocp/errors.ts';
import { skipWithout } from '../../support/system/system-features.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';

const WORKSPACE = `SLACK_BOT_TOKEN=xoxb-hidden SLACK_APP_TOKEN=xapp-hidden MOVEOUT_CHANNEL=C1 OCP_NAMES=hz,hz-2
  OCP_HZ_URL=https://hz/ocp OCP_HZ_ACCESS_KEY_ID=AKID OCP_HZ_ACCESS_KEY_SECRET=hidden-half
  OCP_HZ_2_URL=http://hz2:8080 OCP_HZ_2_USERNAME=mover OCP_HZ_2_PASSWORD=hidden word`;
const NO_SLACK = 'SLACK_BOT_TOKEN= SLACK_APP_TOKEN= MOVEOUT_CHANNEL=';
const PEM_FILE = 'test/fixtures/tls/localhost-cert.pem';

/** Loads a valid workspace with changes such as `A=1 B=`, where an empty value removes a setting. */
function load(changes: string) {
  const assignments = `${WORKSPACE} ${changes}`.split(/ (?=[^ ]+=)/);
  return loadConfig(Object.fromEntries(assignments.map((text) => text.split(/=(.*)/s))));
}

/** Lists the lines of the startup error, and checks that it reveals no secret. */
function listIssues(changes: string): string[] {
  try {
    load(changes);
    return [];
  } catch (error) {
    expect(error).toBeInstanceOf(ConfigError);
    expect(String(error)).not.toContain('hidden');
    return String(error).split('\n- ').slice(1);
  }
}

const findSettingName = (text: string) => /\w+_\w+/.exec(text)?.[0];

it('defaults to the simulators, and ignores blank values and the proxy', () => {
  expect(loadConfig({ OCP_NAMES: ' ', https_proxy: 'socks5://proxy:1' })).toMatchObject({
    slack: undefined,
    ocps: [],
    approvals: 1,
    approvalTtlMs: 86_400_000,
    calendar: { timezone: 'UTC' },
    data: './data',
    metricsHost: '127.0.0.1',
    logLevel: 'info',
    hasPlainLog: true,
    warnings: [],
  });
});

it('reads the settings of a workspace, and collects every secret that must be masked', () => {
  const database = 'mysql://moveout@tenant%23c:p%40ss@db:2881/moveout?ssl={"rejectUnauthorized":true}';
  const pem = readFileSync(PEM_FILE, 'utf8').trim();
  const config = load(`MOVEOUT_DATABASE_URL=${database} MOVEOUT_DATA_DIR=/x MOVEOUT_KEY_FILE=${PEM_FILE}
    MOVEOUT_APPROVALS=4 MOVEOUT_APPROVERS=S1 U1,S2,U1, MOVEOUT_REQUESTERS=W2 MOVEOUT_ADMINS=U3, S3,
    MOVEOUT_APPROVAL_TTL=90m MOVEOUT_FREEZE=2026-11-11 MOVEOUT_TIMEZONE=Asia/Shanghai
    MOVEOUT_PASSWORD_COMMAND=${process.execPath} MOVEOUT_METRICS_PORT=0 MOVEOUT_METRICS_HOST=:: NODE_ENV=production
    https_proxy=invalid HTTPS_PROXY=http://upper:1 no_proxy=lower NO_PROXY=upper OCP_API_URL=of another program
    OCP_HZ_CA_FILE=${PEM_FILE} OCP_HZ_PROXY=http://me:a%2Fb+c@proxy OCP_HZ_CONSOLE_URL=https://console/a<b>/?#
    OCP_HZ_CREDENTIAL_EXPORT=/x/{obClusterId}?n={clusterName} all_proxy=me:x:y@z@proxy`);
  expect(config).toMatchObject({
    data: database,
    key: pem,
    approvals: 4,
    approvers: { users: ['U1'], groups: ['S1', 'S2'] },
    requesters: { users: ['W2'] },
    admins: ['U3', 'S3'],
    approvalTtlMs: 5_400_000,
    calendar: { freeze: [{ from: new Date('2026-11-10T16:00Z'), to: new Date('2026-11-11T16:00Z') }] },
    passwordCommand: process.execPath,
    hasPlainLog: false,
    slack: { proxy: { url: 'http://upper:1', except: 'upper' } },
    consoles: { hz: 'https://console/a%3Cb%3E', 'hz-2': 'http://hz2:8080' },
    ocps: [
      {
        url: new URL('https://hz/ocp'),
        login: { id: 'AKID', secret: 'hidden-half' },
        ca: pem,
        proxy: new URL('http://me:a%2Fb+c@proxy'),
        credentialExport: { path: '/x/{obClusterId}?n={clusterName}' },
      },
      { login: { username: 'mover' }, proxy: undefined, credentialExport: 'console' },
    ],
    secrets: [
      'xoxb-hidden',
      'xapp-hidden',
      'hidden-half',
      'hidden word',
      'p%40ss',
      'p@ss',
      'a%2Fb+c',
      'a/b+c',
      'x:y@z',
      pem,
    ],
    warnings: [],
  });
});

it('gives practice mode read-only OCPs, no consoles and no password command', () => {
  const { ocps, consoles, passwordCommand } = load('MOVEOUT_PRACTICE=yes MOVEOUT_PASSWORD_COMMAND=/nowhere');
  expect([ocps.every((ocp) => ocp.isReadOnly), consoles, passwordCommand]).toEqual([true, {}, undefined]);
});

it.each([
  [
    'OCP_NAMES=example MOVEOUT_DATA_DIR=/x MOVEOUT_DATABASE_URL=mysql://db/moveout',
    'data',
    join('/x', 'example'),
  ],
  ['https_proxy=http://lower:1 no_proxy=lower', 'slack.proxy', { url: 'http://lower:1', except: 'lower' }],
  ['OCP_HZ_2_URL=https://sh/ocp//', 'consoles.hz-2', 'https://sh/ocp'],
  ['LOG_LEVEL=WARN', 'logLevel', 'warn'],
  ['MOVEOUT_APPROVAL_TTL=2h', 'approvalTtlMs', 7_200_000],
])('reads %s', (changes, path, value) => {
  expect(load(changes)).toHaveProperty(path, value);
});

it.each([
  'SLACK_API_URL=https://slack.example.com/api/',
  'SLACK_API_URL=http://localhost:9/',
  'SLACK_API_URL=http://[::1]:9/',
  'SLACK_API_URL=http://127.0.1.1/ HTTPS_PROXY=https://proxy',
  'SLACK_BOT_TOKEN= SLACK_APP_TOKEN= OCP_NAMES= NODE_ENV=development',
  'MOVEOUT_CHANNEL=G1',
  'MOVEOUT_APPROVALS=2 MOVEOUT_APPROVERS=U1,U2',
  'MOVEOUT_APPROVALS=20 MOVEOUT_APPROVAL_TTL=30d',
  'MOVEOUT_APPROVALS=1 MOVEOUT_APPROVAL_TTL=10s',
  'MOVEOUT_DATABASE_URL=mysql://db/moveout?ssl=%7b%7d',
  'OCP_NAMES=hz hz-2,',
  'OCP_HZ_CREDENTIAL_EXPORT=console',
  'OCP_HZ_2_URL=https://hz/other',
  'OCP_HZ_2_URL=https://hz:8443/ocp',
  'OCP_HZ_2_URL=https://hz/ocp OCP_HZ_PROXY=http://tunnel:1 OCP_HZ_2_PROXY=http://tunnel:2',
  // Other programs, the OCP simulator and Kubernetes Services have similar variables.
  'SLACK_WEBHOOK_URL=x OCP_HZX_TIMEOUT=1 MY_MOVEOUT_HOME=x',
  'OCP_NAMES=data OCP_DATA_URL=http://a OCP_DATA_USERNAME=u OCP_DATA_PASSWORD=p OCP_DATA_DIR=/x',
  'OCP_HZ_SERVICE_HOST=a OCP_HZ_SERVICE_PORT=80 OCP_HZ_SERVICE_PORT_HTTP=80 OCP_HZ_PORT=udp://a:80',
  'OCP_HZ_PORT_80_TCP=tcp://a:80 OCP_HZ_PORT_80_UDP_ADDR=a MOVEOUT_METRICS_PORT=tcp://a:9464',
  'OCP_NAMES=service-port1-port-1 OCP_SERVICE_PORT1_PORT_1_URL=http://a OCP_SERVICE_PORT1_PORT_1_USERNAME=u OCP_SERVICE_PORT1_PORT_1_PASSWORD=tcp:_SERVICE_HOST',
])('accepts %s', (changes) => {
  expect(listIssues(changes)).toEqual([]);
});

it.each([
  'SLACK_BOT_TOKEN=',
  'SLACK_APP_TOKEN=',
  'SLACK_BOT_TOKEN=xoxp-hidden',
  'SLACK_APP_TOKEN=xoxb-1',
  'SLACK_BOT_TOKEN=xoxb-1 # comment',
  'SLACK_BOT_TOKEN= SLACK_APP_TOKEN= OCP_NAMES= NODE_ENV=production',
  'SLACK_API_URL=http://127.0.0.1.evil.test/',
  'SLACK_API_URL=http://notlocalhost/',
  'SLACK_API_URL=ftp://localhost/',
  'https_proxy=proxy:3128',
  'HTTPS_PROXY=socks5://proxy:3128',
  'MOVEOUT_DATA_DIR=mysql://u:hidden@db/moveout',
  'MOVEOUT_DATABASE_URL=mysql://u@t#c:hidden@db/moveout',
  'MOVEOUT_DATABASE_URL=mysql://u@t:1/hidden@db/moveout',
  'MOVEOUT_DATABASE_URL=mysql://u:1/hidden#@db/moveout',
  'MOVEOUT_DATABASE_URL=postgres://db/moveout?x',
  'MOVEOUT_DATABASE_URL=postgres://db/moveout',
  'MOVEOUT_DATABASE_URL=mysql:///moveout',
  'MOVEOUT_DATABASE_URL=mysql://db/',
  // The driver would ignore or misread these TLS options.
  'MOVEOUT_DATABASE_URL=mysql://db/moveout?ssl-mode=REQUIRED',
  'MOVEOUT_DATABASE_URL=mysql://db/moveout?ssl=true',
  'MOVEOUT_DATABASE_URL=mysql://db/moveout?ssl={}&x={}',
  'MOVEOUT_DATABASE_URL=mysql://db/moveout?ssl={rejectUnauthorized:true}',
  'MOVEOUT_CHANNEL=',
  'MOVEOUT_CHANNEL=#ops',
  'MOVEOUT_CHANNEL=D1',
  'MOVEOUT_CHANNEL=General',
  'MOVEOUT_CHANNEL=xapp-1-hidden',
  'MOVEOUT_APPROVALS=0',
  'MOVEOUT_APPROVALS=21',
  'MOVEOUT_APPROVALS=1.5',
  'MOVEOUT_APPROVALS=2 MOVEOUT_APPROVERS=U1,U1 MOVEOUT_ADMINS=U2',
  'MOVEOUT_APPROVAL_TTL=9s',
  'MOVEOUT_APPROVAL_TTL=31d',
  'MOVEOUT_APPROVERS=Sam',
  'MOVEOUT_APPROVERS=U1,@dba',
  'MOVEOUT_ADMINS=@on-call',
  'MOVEOUT_TIMEZONE=CST',
  'MOVEOUT_FREEZE=hidden-half',
  'MOVEOUT_OFF_PEAK=Mon 22:00',
  'MOVEOUT_OFF_PEAK=xoxb-1-hidden',
  // Windows editors add a BOM before the first name, and text copied from the web may contain no-break spaces.
  '\uFEFFMOVEOUT_APPROVERS=U1',
  '\u00A0OCP_HZ_PROXY=http://proxy:1',
  'MOVEOUT_KEY_FILE=/dev/null',
  'MOVEOUT_PASSWORD_COMMAND=password.sh',
  'MOVEOUT_PASSWORD_COMMAND=/etc',
  'MOVEOUT_PASSWORD_COMMAND=/bin/sh get',
  'MOVEOUT_METRICS_PORT=65536',
  'MOVEOUT_METRICS_HOST=http://0.0.0.0',
  'MOVEOUT_PRACTICE=no',
  `MOVEOUT_PRACTICE= ${NO_SLACK} OCP_NAMES=hz OCP_HZ_URL=http://127.0.0.1`,
  `OCP_NAMES= ${NO_SLACK} MOVEOUT_PRACTICE=yes`,
  'OCP_NAMES=',
  'OCP_NAMES=,',
  'OCP_NAMES=example,SH',
  'OCP_NAMES=hz,hz',
  'OCP_NAMES=hz_2',
  'OCP_NAMES=2hz',
  'OCP_HZ_PORT=8080',
  'OCP_NAMES=twenty-one-characters',
  'OCP_HZ_URL=',
  'OCP_HZ_URL=ocp:8080',
  'OCP_HZ_URL=https://u@ocp',
  'OCP_HZ_URL=https://:hidden@ocp',
  'OCP_HZ_2_URL=https://hz/ocp/',
  'OCP_HZ_2_URL=https://HZ:443/ocp OCP_HZ_PROXY=http://a@proxy OCP_HZ_2_PROXY=http://b@proxy',
  'OCP_SH_URL=https://hz/ocp OCP_NAMES=hz,hz-2,sh OCP_SH_USERNAME=u OCP_SH_PASSWORD=p',
  'OCP_HZ_CONSOLE_URL=https://console?token=1',
  'OCP_HZ_CONSOLE_URL=https://console#token',
  'OCP_HZ_CA_FILE=/nowhere',
  'OCP_HZ_CA_FILE=test/fixtures/tls/localhost-key.pem',
  'OCP_HZ_PROXY=http://u:50%@proxy:1',
  'OCP_HZ_CREDENTIAL_EXPORT=/x',
  'OCP_HZ_CREDENTIAL_EXPORT=/x#{clusterId}',
  'OCP_HZ_CREDENTIAL_EXPORT=https://other/{clusterId}',
  'OCP_HZ_CREDENTIAL_EXPORT=/x?id={clusterId}&secret={key}',
  // `docker run` keeps the quotes around a value.
  'MOVEOUT_DATA_DIR="/data"',
  "OCP_HZ_ACCESS_KEY_SECRET='hidden'",
])('rejects %s, and names the first of these settings', (changes) => {
  expect(listIssues(changes).map(findSettingName)).toEqual([findSettingName(changes)]);
});

it('rejects a password command that is not executable', (context) => {
  skipWithout(context, 'file modes');

  const issues = listIssues('MOVEOUT_PASSWORD_COMMAND=/etc/passwd');
  expect(issues.map(findSettingName)).toEqual(['MOVEOUT_PASSWORD_COMMAND']);
});

it.each([
  ['MOVEOUT_APROVERS=x moveout_admins=x', /mean MOVEOUT_APPROVERS\?.*mean MOVEOUT_ADMINS\?/],
  ['MOVEOUT_CHANNEL_ID=x MOVEOUT_LOG_LEVEL=x', /mean MOVEOUT_CHANNEL\?.*mean LOG_LEVEL\?/],
  ['MOVEOUT_APPROVAL=x OCP_HZ_CAFILE=x', /mean MOVEOUT_APPROVALS\?.*mean OCP_HZ_CA_FILE\?/],
  ['OCP_HZ_PROXY_URL=x OCP_HZ_2_USER=x', /mean OCP_HZ_PROXY\?.*mean OCP_HZ_2_USERNAME\?/],
  ['MOVEOUT_COLOR=x OCP_HZ_TIMEOUT=x', /COLOR\. Remove.*TIMEOUT\. Remove/],
  ['OCP_HZ_USERNAME=u OCP_HZ_2_ACCESS_KEY_ID=i', /one login.*one login/],
  ['OCP_HZ_PASSWORD=p OCP_HZ_2_ACCESS_KEY_SECRET=s', /one login.*one login/],
  ['OCP_HZ_ACCESS_KEY_ID= OCP_HZ_2_PASSWORD=', /OCP_HZ_ACCESS_KEY_ID.*OCP_HZ_2_PASSWORD/],
  ['OCP_HZ_ACCESS_KEY_SECRET= OCP_HZ_2_USERNAME=', /OCP_HZ_ACCESS_KEY_SECRET.*OCP_HZ_2_USERNAME/],
  [
    'OCP_NAMES=sh OCP_SH_USER=u MOVEOUT_CHANNEL=',
    /OCP_SH_USERNAME\?.*OCP_SH_URL.*one login.*MOVEOUT_CHANNEL/,
  ],
  ['MOVEOUT_KEY_FILE=hidden-key SLACK_BOT_TOKEN="xoxb-1"', /TOKEN .* quote.*KEY_FILE .*ENOENT/],
])('explains every mistake in %s', (changes, expected) => {
  expect(listIssues(changes).join()).toMatch(expected);
});

it.each([
  [
    'MOVEOUT_PRACTICE=yes MOVEOUT_DATA_DIR=/x MOVEOUT_DATABASE_URL=mysql://db/x',
    'MOVEOUT_DATA_DIR MOVEOUT_DATABASE_URL',
  ],
  [`${NO_SLACK} OCP_NAMES= MOVEOUT_DATA_DIR=/x`, 'MOVEOUT_DATA_DIR OCP_HZ_ OCP_HZ_2_'],
  [
    'OCP_NAMES=example MOVEOUT_DATA_DIR=/x MOVEOUT_DATABASE_URL=mysql://db/x',
    'MOVEOUT_DATABASE_URL OCP_HZ_ OCP_HZ_2_',
  ],
  [
    'OCP_NAMES=hz,a-b-c OCP_A_B_C_URL=http://a OCP_A_B_C_USERNAME=u OCP_A_B_C_PASSWORD=p OCP_HZ_2_PASSWORD=',
    'OCP_HZ_2_',
  ],
])('warns about exactly the ignored settings in %s', (changes, names) => {
  expect(load(changes).warnings.map(findSettingName).join(' ')).toBe(names);
});

it('warns about a metrics host only if it has no port', () => {
  const env = { MOVEOUT_METRICS_HOST: '::' };

  expect(loadConfig(env).warnings).toEqual([expect.stringMatching(/METRICS_HOST.*METRICS_PORT/)]);
  expect(loadConfig({ ...env, MOVEOUT_METRICS_PORT: '9464' }).warnings).toEqual([]);
});

it('warns about the data directory only if it contains data and a database replaces it', async () => {
  const directory = await createTempDir();
  const withDatabase = `MOVEOUT_DATA_DIR=${directory} MOVEOUT_DATABASE_URL=mysql://db/moveout`;
  expect(load(withDatabase).warnings).toEqual([]);
  await writeFile(`${directory}/version`, '2');
  expect(load(withDatabase).warnings.map(findSettingName)).toEqual(['MOVEOUT_DATA_DIR']);
  expect(load(`MOVEOUT_DATA_DIR=${directory}`).warnings).toEqual([]);
});

it.each([
  [`'hunter'`, true],
  [`'hunter"`, false],
])('mentions the quotes in the password %s only once OCP rejects it: %s', (password, isMentioned) => {
  const advice = load(`OCP_HZ_2_PASSWORD=${password}`).ocps.map(formatLoginAdvice).join();
  expect(advice.includes('OCP_HZ_2_PASSWORD begins and ends with a quote')).toBe(isMentioned);
  expect(advice).not.toContain('hunter');
});

it('rejects a key of 31 characters, but no comment in a CA file', async () => {
  const file = `${await createTempDir()}/key`;
  await writeFile(file, '# A\n-----BEGIN CERTIFICATE-----\n');
  expect(listIssues(`MOVEOUT_KEY_FILE=${file} OCP_HZ_CA_FILE=${file}`).map(findSettingName)).toEqual([
    'MOVEOUT_KEY_FILE',
  ]);
});
