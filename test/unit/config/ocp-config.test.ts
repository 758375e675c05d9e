/** The settings of each OCP. */
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { formatLoginAdvice } from '../../../src/ocp/errors.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';
import {
  CERTIFICATE_FILE,
  listBlamedSettings,
  listConfigIssues,
  loadChangedConfig,
} from './example-settings.ts';

describe('the connection to an OCP', () => {
  it("has that OCP's settings, and none of another whose name starts the same", () => {
    const { ocps } = loadChangedConfig({
      OCP_HZ_ACCESS_KEY_ID: 'AKID',
      OCP_HZ_ACCESS_KEY_SECRET: 'hidden-half',
      OCP_HZ_CA_FILE: CERTIFICATE_FILE,
      OCP_HZ_PROXY: 'http://me:a%2Fb+c@proxy',
      OCP_HZ_CREDENTIAL_EXPORT: '/x/{obClusterId}?n={clusterName}',
      OCP_HZ_2_USERNAME: 'mover',
    });

    expect(ocps).toMatchObject([
      {
        name: 'hz',
        url: new URL('https://hz/ocp'),
        login: { id: 'AKID', secret: 'hidden-half' },
        ca: readFileSync(CERTIFICATE_FILE, 'utf8').trim(),
        proxy: new URL('http://me:a%2Fb+c@proxy'),
        credentialExport: { path: '/x/{obClusterId}?n={clusterName}' },
      },
      {
        name: 'hz-2',
        login: { username: 'mover' },
        ca: undefined,
        proxy: undefined,
        // This is the default.
        credentialExport: 'console',
      },
    ]);
  });

  it("does not use Slack's proxy", () => {
    const { ocps } = loadChangedConfig({ HTTPS_PROXY: 'http://proxy:1' });

    expect(ocps).toMatchObject([{ proxy: undefined }, { proxy: undefined }]);
  });

  it('rejects a CA file that does not exist', () => {
    expect(listBlamedSettings({ OCP_HZ_CA_FILE: '/nowhere' })).toEqual(['OCP_HZ_CA_FILE']);
  });

  it('rejects a CA file that holds a private key instead of a certificate', () => {
    expect(listBlamedSettings({ OCP_HZ_CA_FILE: 'test/fixtures/tls/localhost-key.pem' })).toEqual([
      'OCP_HZ_CA_FILE',
    ]);
  });

  it('accepts a CA file that starts with a comment', async () => {
    const file = `${await createTempDir()}/ca.pem`;
    await writeFile(file, '# Our CA\n-----BEGIN CERTIFICATE-----\n');

    expect(listConfigIssues({ OCP_HZ_CA_FILE: file })).toEqual([]);
  });
});

describe('the list of OCPs', () => {
  it('may be separated by spaces, and may end with a comma', () => {
    expect(listConfigIssues({ OCP_NAMES: 'hz hz-2,' })).toEqual([]);
  });

  it.each<{ mistake: string; value: string }>([
    { mistake: 'has no name', value: ',' },
    // Only on its own does "example" select the simulated OCPs. Here it is an ordinary name.
    { mistake: 'has a name in uppercase', value: 'example,SH' },
    { mistake: 'has a name twice', value: 'hz,hz' },
    { mistake: 'has a name with an underscore', value: 'hz_2' },
    { mistake: 'has a name that starts with a digit', value: '2hz' },
    { mistake: 'has a name of more than 20 characters', value: 'twenty-one-characters' },
  ])('is rejected if it $mistake', ({ value }) => {
    expect(listBlamedSettings({ OCP_NAMES: value })).toEqual(['OCP_NAMES']);
  });
});

describe("an OCP's URL", () => {
  it.each<{ mistake: string; value: string }>([
    { mistake: 'is missing', value: '' },
    { mistake: 'does not start with http:// or https://', value: 'ocp:8080' },
    { mistake: 'has a user name', value: 'https://u@ocp' },
    { mistake: 'has a password', value: 'https://:hidden@ocp' },
  ])('is rejected if it $mistake', ({ value }) => {
    expect(listBlamedSettings({ OCP_HZ_URL: value })).toEqual(['OCP_HZ_URL']);
  });
});

// With the same URL twice, a cluster would be migrated to its own OCP.
describe('a second OCP on the host of https://hz/ocp', () => {
  it('is accepted with another path', () => {
    expect(listConfigIssues({ OCP_HZ_2_URL: 'https://hz/other' })).toEqual([]);
  });

  it('is accepted with another port', () => {
    expect(listConfigIssues({ OCP_HZ_2_URL: 'https://hz:8443/ocp' })).toEqual([]);
  });

  it('is accepted with the same URL behind another proxy, where that may be another server', () => {
    const changes = {
      OCP_HZ_2_URL: 'https://hz/ocp',
      OCP_HZ_PROXY: 'http://tunnel:1',
      OCP_HZ_2_PROXY: 'http://tunnel:2',
    };

    expect(listConfigIssues(changes)).toEqual([]);
  });

  it('is rejected if only a final slash differs', () => {
    expect(listBlamedSettings({ OCP_HZ_2_URL: 'https://hz/ocp/' })).toEqual(['OCP_HZ_2_URL']);
  });

  it("is rejected if only the spelling of the URL and the proxy's user differ", () => {
    const changes = {
      OCP_HZ_2_URL: 'https://HZ:443/ocp',
      OCP_HZ_PROXY: 'http://a@proxy',
      OCP_HZ_2_PROXY: 'http://b@proxy',
    };

    expect(listBlamedSettings(changes)).toEqual(['OCP_HZ_2_URL']);
  });

  it('is rejected with the same URL, even if another OCP is listed between the two', () => {
    const changes = {
      OCP_SH_URL: 'https://hz/ocp',
      OCP_NAMES: 'hz,hz-2,sh',
      OCP_SH_USERNAME: 'u',
      OCP_SH_PASSWORD: 'p',
    };

    expect(listBlamedSettings(changes)).toEqual(['OCP_SH_URL']);
  });
});

describe("the address of an OCP's console", () => {
  it("is the OCP's URL without final slashes by default", () => {
    const { consoles } = loadChangedConfig({ OCP_HZ_2_URL: 'https://sh/ocp//' });

    expect(consoles).toEqual({ hz: 'https://hz/ocp', 'hz-2': 'https://sh/ocp' });
  });

  it('may be set for one OCP, and is then encoded and stripped of an empty query and fragment', () => {
    const { consoles } = loadChangedConfig({
      OCP_HZ_CONSOLE_URL: 'https://console/a<b>/?#',
      OCP_HZ_2_URL: 'http://hz2:8080',
    });

    expect(consoles).toEqual({ hz: 'https://console/a%3Cb%3E', 'hz-2': 'http://hz2:8080' });
  });

  it('is rejected if it has a query', () => {
    expect(listBlamedSettings({ OCP_HZ_CONSOLE_URL: 'https://console?token=1' })).toEqual([
      'OCP_HZ_CONSOLE_URL',
    ]);
  });

  it('is rejected if it has a fragment', () => {
    expect(listBlamedSettings({ OCP_HZ_CONSOLE_URL: 'https://console#token' })).toEqual([
      'OCP_HZ_CONSOLE_URL',
    ]);
  });
});

describe('the credential export', () => {
  it('may be left to the console', () => {
    expect(listConfigIssues({ OCP_HZ_CREDENTIAL_EXPORT: 'console' })).toEqual([]);
  });

  it.each<{ mistake: string; value: string }>([
    { mistake: 'names no cluster, and so might export the passwords of all', value: '/x' },
    { mistake: 'names the cluster only in the fragment, which is not sent', value: '/x#{clusterId}' },
    { mistake: 'is a whole URL instead of a path in the OCP', value: 'https://other/{clusterId}' },
    { mistake: 'has an unknown placeholder', value: '/x?id={clusterId}&secret={key}' },
  ])('is rejected if it $mistake', ({ value }) => {
    expect(listBlamedSettings({ OCP_HZ_CREDENTIAL_EXPORT: value })).toEqual(['OCP_HZ_CREDENTIAL_EXPORT']);
  });
});

describe("an OCP's login", () => {
  it.each<{ mistake: string; changes: Record<string, string>; ocp: string }>([
    { mistake: 'a user name besides its access key', changes: { OCP_HZ_USERNAME: 'u' }, ocp: 'hz' },
    { mistake: 'a password besides its access key', changes: { OCP_HZ_PASSWORD: 'p' }, ocp: 'hz' },
    {
      mistake: "an access key's ID besides its password",
      changes: { OCP_HZ_2_ACCESS_KEY_ID: 'i' },
      ocp: 'hz-2',
    },
    {
      mistake: "an access key's secret besides its password",
      changes: { OCP_HZ_2_ACCESS_KEY_SECRET: 's' },
      ocp: 'hz-2',
    },
  ])('is rejected if it has $mistake', ({ changes, ocp }) => {
    expect(listConfigIssues(changes)).toEqual([
      expect.stringContaining(`OCP ${ocp} needs exactly one login`),
    ]);
  });

  it.each(['OCP_HZ_ACCESS_KEY_ID', 'OCP_HZ_ACCESS_KEY_SECRET', 'OCP_HZ_2_USERNAME', 'OCP_HZ_2_PASSWORD'])(
    'is rejected without its half %s, and the issue names that setting',
    (setting) => {
      expect(listConfigIssues({ [setting]: '' })).toEqual([expect.stringContaining(setting)]);
    },
  );

  it('is reported for each OCP in which it is incomplete', () => {
    expect(listConfigIssues({ OCP_HZ_ACCESS_KEY_ID: '', OCP_HZ_2_PASSWORD: '' })).toEqual([
      expect.stringContaining('OCP hz needs exactly one login'),
      expect.stringContaining('OCP hz-2 needs exactly one login'),
    ]);
  });
});

// A password may really have quotes, so they are no reason to refuse to start.
describe('the advice after an OCP has rejected a password', () => {
  function formatAdviceFor(password: string): string {
    const { ocps } = loadChangedConfig({ OCP_NAMES: 'hz-2', OCP_HZ_2_PASSWORD: password });
    return ocps.map(formatLoginAdvice).join();
  }

  it('mentions the quotes around it, without showing it', () => {
    const advice = formatAdviceFor(`'hunter'`);

    expect(advice).toContain('OCP_HZ_2_PASSWORD begins and ends with a quote');
    expect(advice).not.toContain('hunter');
  });

  it('does not mention quotes that do not match', () => {
    const advice = formatAdviceFor(`'hunter"`);

    expect(advice).not.toContain('quote');
    expect(advice).not.toContain('hunter');
  });
});
