/** The settings of Slack, the storage, the modes and monitoring. */
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadConfig } from '../../../src/config/config.ts';
import { DAY_MS } from '../../../src/domain/schedule/calendar.ts';
import { skipWithout } from '../../support/system/system-features.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';
import {
  CERTIFICATE_FILE,
  listBlamedSettings,
  listConfigIssues,
  loadChangedConfig,
  WITHOUT_SLACK_SETTINGS,
} from './example-settings.ts';

/** Any file with 32 or more characters can serve as the key. */
const KEY_FILE = CERTIFICATE_FILE;
const KEY = readFileSync(KEY_FILE, 'utf8').trim();

describe('the mode', () => {
  it('is the demo without any settings: Slack and the OCPs are simulated, and all else has its default', () => {
    expect(loadConfig({})).toMatchObject({
      slack: undefined,
      ocps: [],
      approvals: 1,
      approvalTtlMs: DAY_MS,
      calendar: { timezone: 'UTC' },
      storageLocation: './data',
      metricsHost: '127.0.0.1',
      logLevel: 'info',
      // Plain text instead of JSON keeps the Slack simulator's URL in view.
      hasPlainLog: true,
      warnings: [],
    });
  });

  it('is still the demo if OCP_NAMES is blank', () => {
    expect(loadConfig({ OCP_NAMES: ' ' })).toMatchObject({ ocps: [], warnings: [] });
  });

  it('may be production with a real workspace, which gets no plain-text log', () => {
    expect(loadChangedConfig({ NODE_ENV: 'production' })).toMatchObject({ hasPlainLog: false, warnings: [] });
  });

  it('may be the demo with NODE_ENV=development', () => {
    const changes = { SLACK_BOT_TOKEN: '', SLACK_APP_TOKEN: '', OCP_NAMES: '', NODE_ENV: 'development' };

    expect(listConfigIssues(changes)).toEqual([]);
  });

  it('may not be the demo with NODE_ENV=production, which asks for the Slack tokens', () => {
    const changes = { SLACK_BOT_TOKEN: '', SLACK_APP_TOKEN: '', OCP_NAMES: '', NODE_ENV: 'production' };

    expect(listBlamedSettings(changes)).toEqual(['SLACK_BOT_TOKEN']);
  });

  it('needs OCP_NAMES with a real workspace', () => {
    expect(listBlamedSettings({ OCP_NAMES: '' })).toEqual(['OCP_NAMES']);
  });
});

describe('practice mode', () => {
  it('only reads the OCPs, links to no console, and ignores the password command', () => {
    const config = loadChangedConfig({ MOVEOUT_PRACTICE: 'yes', MOVEOUT_PASSWORD_COMMAND: '/nowhere' });

    expect(config.ocps).toMatchObject([{ isReadOnly: true }, { isReadOnly: true }]);
    expect(config.consoles).toEqual({});
    expect(config.passwordCommand).toBeUndefined();
  });

  it('rejects the value "no", because only removing the setting turns it off', () => {
    expect(listBlamedSettings({ MOVEOUT_PRACTICE: 'no' })).toEqual(['MOVEOUT_PRACTICE']);
  });

  it('is required for a real OCP, even a local one, if there are no Slack tokens and so Slack is simulated', () => {
    const changes = { ...WITHOUT_SLACK_SETTINGS, OCP_NAMES: 'hz', OCP_HZ_URL: 'http://127.0.0.1' };

    expect(listBlamedSettings(changes)).toEqual(['MOVEOUT_PRACTICE']);
  });

  it('needs OCP_NAMES, because it copies those OCPs', () => {
    const changes = { ...WITHOUT_SLACK_SETTINGS, OCP_NAMES: '', MOVEOUT_PRACTICE: 'yes' };

    expect(listBlamedSettings(changes)).toEqual(['OCP_NAMES']);
  });
});

describe('the Slack settings', () => {
  it.each<{ mistake: string; value: string }>([
    { mistake: 'is missing, although the app token is set', value: '' },
    { mistake: "is a user's token", value: 'xoxp-hidden' },
    { mistake: 'is followed by a comment', value: 'xoxb-1 # comment' },
  ])('reject SLACK_BOT_TOKEN if it $mistake', ({ value }) => {
    expect(listBlamedSettings({ SLACK_BOT_TOKEN: value })).toEqual(['SLACK_BOT_TOKEN']);
  });

  it('reject a bot token without an app token', () => {
    expect(listBlamedSettings({ SLACK_APP_TOKEN: '' })).toEqual(['SLACK_APP_TOKEN']);
  });

  it('reject a bot token in SLACK_APP_TOKEN', () => {
    expect(listBlamedSettings({ SLACK_APP_TOKEN: 'xoxb-1' })).toEqual(['SLACK_APP_TOKEN']);
  });

  it("accept a private channel's ID that starts with G", () => {
    expect(listConfigIssues({ MOVEOUT_CHANNEL: 'G1' })).toEqual([]);
  });

  it.each<{ mistake: string; value: string }>([
    { mistake: 'is missing', value: '' },
    { mistake: "is a channel's name", value: '#ops' },
    { mistake: "is a channel's name that starts with G, like an ID", value: 'General' },
    { mistake: 'is the ID of a direct message', value: 'D1' },
    { mistake: 'is a token, and do not show that token', value: 'xapp-1-hidden' },
  ])('reject MOVEOUT_CHANNEL if it $mistake', ({ value }) => {
    expect(listBlamedSettings({ MOVEOUT_CHANNEL: value })).toEqual(['MOVEOUT_CHANNEL']);
  });

  it.each(['https://slack.example.com/api/', 'http://localhost:9/', 'http://[::1]:9/', 'http://127.0.1.1/'])(
    'accept the API URL %s, because it uses TLS or stays on this machine',
    (url) => {
      expect(listConfigIssues({ SLACK_API_URL: url })).toEqual([]);
    },
  );

  it.each<{ mistake: string; value: string }>([
    {
      mistake: 'is plain HTTP to a host that only starts like a loopback address',
      value: 'http://127.0.0.1.evil.test/',
    },
    { mistake: 'is plain HTTP to a host that only ends in localhost', value: 'http://notlocalhost/' },
    { mistake: 'is not HTTP', value: 'ftp://localhost/' },
  ])('reject SLACK_API_URL if it $mistake', ({ value }) => {
    expect(listBlamedSettings({ SLACK_API_URL: value })).toEqual(['SLACK_API_URL']);
  });
});

describe('the proxy for Slack', () => {
  it('comes from the lowercase variables if there are no others', () => {
    const { slack } = loadChangedConfig({ https_proxy: 'http://lower:1', no_proxy: 'lower' });

    expect(slack?.proxy).toEqual({ url: 'http://lower:1', except: 'lower' });
  });

  it('comes from the uppercase variables if there are both, and the lowercase ones may then be invalid', () => {
    const { slack } = loadChangedConfig({
      https_proxy: 'invalid',
      no_proxy: 'lower',
      HTTPS_PROXY: 'http://upper:1',
      NO_PROXY: 'upper',
    });

    expect(slack?.proxy).toEqual({ url: 'http://upper:1', except: 'upper' });
  });

  it('may itself use TLS', () => {
    expect(listConfigIssues({ HTTPS_PROXY: 'https://proxy' })).toEqual([]);
  });

  it('is rejected without a scheme, under the name that was used', () => {
    expect(listBlamedSettings({ https_proxy: 'proxy:3128' })).toEqual(['https_proxy']);
  });

  it('is rejected if it is a SOCKS proxy', () => {
    expect(listBlamedSettings({ HTTPS_PROXY: 'socks5://proxy:3128' })).toEqual(['HTTPS_PROXY']);
  });

  it('may be invalid in the demo, whose Slack simulator uses no proxy', () => {
    expect(loadConfig({ https_proxy: 'socks5://proxy:1' })).toMatchObject({ slack: undefined, warnings: [] });
  });
});

describe.each(['HTTPS_PROXY', 'OCP_HZ_PROXY'])('the URL in %s', (name) => {
  it.each([
    { flaw: 'a backslash in its user name', url: 'http://CORP\\ada:hidden@proxy:3128' },
    { flaw: 'a % in its password', url: 'http://ada:hidden%@proxy:3128' },
    { flaw: 'a # in its password', url: 'http://ada:hidden#1@proxy:3128' },
    // These three are valid URLs, whose host is `ada`.
    { flaw: 'a # after the digits of its password', url: 'http://ada:12#hidden@proxy:3128' },
    { flaw: 'a ? after the digits of its password', url: 'http://ada:12?hidden@proxy:3128' },
    { flaw: 'a / after the digits of its password', url: 'http://ada:12/hidden@proxy:3128' },
    { flaw: 'a path', url: 'http://proxy:3128/proxy.pac' },
  ])('is rejected with $flaw, and the error says how to write it', ({ url }) => {
    expect(listConfigIssues({ [name]: url })).toEqual([
      expect.stringMatching(`^${name} .*path.*Percent-encode`),
    ]);
  });

  it.each([
    'http://proxy:3128/',
    'http://[::1]:3128',
    'http://ada@corp:p@ss:1@proxy',
    'http://CORP%5Cada:50%25%23@proxy:3128',
  ])('may be %s', (url) => {
    expect(listConfigIssues({ [name]: url })).toEqual([]);
  });
});

describe('the storage', () => {
  it('is the database if both a database and a directory are set', () => {
    const url = 'mysql://moveout@tenant%23c:p%40ss@db:2881/moveout?ssl={"rejectUnauthorized":true}';

    expect(loadChangedConfig({ MOVEOUT_DATABASE_URL: url, MOVEOUT_DATA_DIR: '/x' })).toMatchObject({
      storageLocation: url,
      warnings: [],
    });
  });

  it('is a subdirectory for the example OCPs even if a database is set, so that their data never mixes with real data', () => {
    const config = loadChangedConfig({
      OCP_NAMES: 'example',
      MOVEOUT_DATA_DIR: '/x',
      MOVEOUT_DATABASE_URL: 'mysql://db/moveout',
    });

    expect(config.storageLocation).toBe(join('/x', 'example'));
  });

  it("rejects a URL as the directory, because its password would become part of a directory's name", () => {
    expect(listBlamedSettings({ MOVEOUT_DATA_DIR: 'mysql://u:hidden@db/moveout' })).toEqual([
      'MOVEOUT_DATA_DIR',
    ]);
  });

  it.each<{ mistake: string; value: string }>([
    { mistake: 'has an unescaped # in the user name', value: 'mysql://u@t#c:hidden@db/moveout' },
    { mistake: 'has an unescaped / in the password', value: 'mysql://u@t:1/hidden@db/moveout' },
    { mistake: 'has an unescaped / and # in the password', value: 'mysql://u:1/hidden#@db/moveout' },
    { mistake: 'is not for MySQL', value: 'postgres://db/moveout' },
    {
      mistake: 'is not for MySQL, without a second issue about its options',
      value: 'postgres://db/moveout?x',
    },
    { mistake: 'has an unescaped % in the password', value: 'mysql://u:hidden%@db/moveout' },
    { mistake: 'has an unescaped % in the database name', value: 'mysql://u:hidden@db/moveout%' },
    { mistake: 'names no host', value: 'mysql:///moveout' },
    { mistake: 'names no database', value: 'mysql://db/' },
  ])('rejects MOVEOUT_DATABASE_URL if it $mistake', ({ value }) => {
    expect(listBlamedSettings({ MOVEOUT_DATABASE_URL: value })).toEqual(['MOVEOUT_DATABASE_URL']);
  });

  it('accepts TLS options whose JSON is percent-encoded', () => {
    expect(listConfigIssues({ MOVEOUT_DATABASE_URL: 'mysql://db/moveout?ssl=%7b%7d' })).toEqual([]);
  });

  it.each(['ssl-mode=REQUIRED', 'ssl=true', 'ssl={}&x={}', 'ssl={rejectUnauthorized:true}'])(
    'rejects the database options %s, because the driver may ignore or misread anything but ssl=<JSON object>',
    (options) => {
      const changes = { MOVEOUT_DATABASE_URL: `mysql://db/moveout?${options}` };

      expect(listBlamedSettings(changes)).toEqual(['MOVEOUT_DATABASE_URL']);
    },
  );
});

describe('the key', () => {
  it('is the content of its file, without the final line break', () => {
    expect(loadChangedConfig({ MOVEOUT_KEY_FILE: KEY_FILE }).key).toBe(KEY);
  });

  it('can be a setting of its own, which is masked', () => {
    const key = 'k'.repeat(32);

    expect(loadChangedConfig({ MOVEOUT_KEY: key })).toMatchObject({
      key,
      secrets: expect.arrayContaining([key]),
    });
  });

  it('is rejected, and not shown, if MOVEOUT_KEY is too short', () => {
    expect(listBlamedSettings({ MOVEOUT_KEY: 'hidden'.padEnd(31, 'k') })).toEqual(['MOVEOUT_KEY']);
  });

  it('can be in both settings only if they agree', () => {
    expect(loadChangedConfig({ MOVEOUT_KEY: KEY, MOVEOUT_KEY_FILE: KEY_FILE }).key).toBe(KEY);
    expect(listBlamedSettings({ MOVEOUT_KEY: 'hidden'.repeat(6), MOVEOUT_KEY_FILE: KEY_FILE })).toEqual([
      'MOVEOUT_KEY',
    ]);
  });

  it('is rejected if its file is empty', () => {
    expect(listBlamedSettings({ MOVEOUT_KEY_FILE: '/dev/null' })).toEqual(['MOVEOUT_KEY_FILE']);
  });

  it('is rejected if it is one character short of 32', async () => {
    const file = `${await createTempDir()}/key`;
    await writeFile(file, `${'k'.repeat(31)}\n`);

    expect(listBlamedSettings({ MOVEOUT_KEY_FILE: file })).toEqual(['MOVEOUT_KEY_FILE']);
  });

  it('is not shown if it was given instead of the name of its file', () => {
    // No file has that name, hence ENOENT. The helper fails if the error shows "hidden".
    expect(listConfigIssues({ MOVEOUT_KEY_FILE: 'hidden-key' })).toEqual([
      expect.stringMatching(/^MOVEOUT_KEY_FILE .*ENOENT/),
    ]);
  });
});

describe('the password command', () => {
  it('is accepted if it is the absolute path of a program', () => {
    expect(loadChangedConfig({ MOVEOUT_PASSWORD_COMMAND: process.execPath }).passwordCommand).toBe(
      process.execPath,
    );
  });

  it.each<{ mistake: string; value: string }>([
    { mistake: 'is a relative path', value: 'password.sh' },
    { mistake: 'is a directory', value: '/etc' },
    { mistake: 'has an argument', value: '/bin/sh get' },
  ])('is rejected if it $mistake', ({ value }) => {
    expect(listBlamedSettings({ MOVEOUT_PASSWORD_COMMAND: value })).toEqual(['MOVEOUT_PASSWORD_COMMAND']);
  });

  it('is rejected if it is not executable', (context) => {
    skipWithout(context, 'file modes');

    expect(listBlamedSettings({ MOVEOUT_PASSWORD_COMMAND: '/etc/passwd' })).toEqual([
      'MOVEOUT_PASSWORD_COMMAND',
    ]);
  });
});

describe('monitoring', () => {
  it('accepts a log level in uppercase', () => {
    expect(loadChangedConfig({ LOG_LEVEL: 'WARN' }).logLevel).toBe('warn');
  });

  it('may listen on any free port (0) of all interfaces (::)', () => {
    const config = loadChangedConfig({ MOVEOUT_METRICS_PORT: '0', MOVEOUT_METRICS_HOST: '::' });

    expect(config).toMatchObject({ metricsPort: 0, metricsHost: '::', warnings: [] });
  });

  it('rejects a port above 65535', () => {
    expect(listBlamedSettings({ MOVEOUT_METRICS_PORT: '65536' })).toEqual(['MOVEOUT_METRICS_PORT']);
  });

  it('rejects a URL as the address to listen on', () => {
    expect(listBlamedSettings({ MOVEOUT_METRICS_HOST: 'http://0.0.0.0' })).toEqual(['MOVEOUT_METRICS_HOST']);
  });
});

describe('the secrets to mask', () => {
  it('are the tokens, the OCP logins, the key, and the passwords in URLs both encoded and decoded', () => {
    const { secrets } = loadChangedConfig({
      MOVEOUT_DATABASE_URL: 'mysql://moveout@tenant%23c:p%40ss@db:2881/moveout',
      OCP_HZ_PROXY: 'http://me:a%2Fb+c@proxy',
      // Other programs accept such a proxy, although it is not a URL.
      all_proxy: 'me:x:y@z@proxy',
      MOVEOUT_KEY_FILE: KEY_FILE,
    });

    // These are in the valid settings: both Slack tokens, the secret of hz, and the password of hz-2.
    const tokensAndLogins = ['xoxb-hidden', 'xapp-hidden', 'hidden-half', 'hidden word'];
    expect(secrets).toEqual([...tokensAndLogins, 'p%40ss', 'p@ss', 'a%2Fb+c', 'a/b+c', 'x:y@z', KEY]);
  });
});

describe('quotes around a value, which `docker run` keeps', () => {
  it('are rejected if they are double quotes', () => {
    expect(listBlamedSettings({ MOVEOUT_DATA_DIR: '"/data"' })).toEqual(['MOVEOUT_DATA_DIR']);
  });

  it("are rejected if they are single quotes around an OCP's secret", () => {
    expect(listBlamedSettings({ OCP_HZ_ACCESS_KEY_SECRET: "'hidden'" })).toEqual([
      'OCP_HZ_ACCESS_KEY_SECRET',
    ]);
  });

  it('are named first, ahead of the issues that they cause and those of other settings', () => {
    expect(listConfigIssues({ SLACK_BOT_TOKEN: '"xoxb-1"', MOVEOUT_KEY_FILE: '/nowhere' })).toEqual([
      expect.stringContaining('SLACK_BOT_TOKEN begins and ends with a quote'),
      expect.stringContaining('SLACK_BOT_TOKEN must be'),
      expect.stringContaining('MOVEOUT_KEY_FILE names a file that cannot be read'),
    ]);
  });
});

describe('the startup error', () => {
  it('lists every mistake at once', () => {
    expect(listConfigIssues({ OCP_NAMES: 'sh', OCP_SH_USER: 'u', MOVEOUT_CHANNEL: '' })).toEqual([
      expect.stringContaining('Did you mean OCP_SH_USERNAME?'),
      expect.stringContaining('OCP_SH_URL is not set'),
      expect.stringContaining('OCP sh needs exactly one login'),
      expect.stringContaining('MOVEOUT_CHANNEL is not set'),
    ]);
  });
});

describe('the inventory file', () => {
  it('is looked up in the directory in which the user has typed `npm start`', () => {
    const config = loadConfig({ MOVEOUT_INVENTORY: 'mine.yaml', INIT_CWD: resolve('docs') });

    expect(config.inventory).toBe(resolve('docs', 'mine.yaml'));
  });
});
