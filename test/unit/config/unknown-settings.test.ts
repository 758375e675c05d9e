/** Misspelled settings keep Moveout from starting, but the variables of other programs do not. */
import { describe, expect, it } from 'vitest';
import { listBlamedSettings, listConfigIssues } from './example-settings.ts';

describe('an unknown setting', () => {
  it.each<{ mistake: string; name: string; suggestion: string }>([
    { mistake: 'lacks a letter', name: 'MOVEOUT_APROVERS', suggestion: 'MOVEOUT_APPROVERS' },
    { mistake: 'is in lowercase', name: 'moveout_admins', suggestion: 'MOVEOUT_ADMINS' },
    { mistake: 'has an extra suffix', name: 'MOVEOUT_CHANNEL_ID', suggestion: 'MOVEOUT_CHANNEL' },
    { mistake: 'has an extra prefix', name: 'MOVEOUT_LOG_LEVEL', suggestion: 'LOG_LEVEL' },
    {
      mistake: 'resembles several, of which it is the nearest',
      name: 'MOVEOUT_APPROVAL',
      suggestion: 'MOVEOUT_APPROVALS',
    },
    { mistake: 'lacks an underscore', name: 'OCP_HZ_CAFILE', suggestion: 'OCP_HZ_CA_FILE' },
    {
      mistake: 'looks like the URL of an OCP named hz-proxy',
      name: 'OCP_HZ_PROXY_URL',
      suggestion: 'OCP_HZ_PROXY',
    },
    { mistake: 'is cut short', name: 'OCP_HZ_2_USER', suggestion: 'OCP_HZ_2_USERNAME' },
  ])('gets the suggestion $suggestion if its name $mistake', ({ name, suggestion }) => {
    expect(listConfigIssues({ [name]: 'x' })).toEqual([
      `Unknown setting ${name}. Did you mean ${suggestion}?`,
    ]);
  });

  it('gets the advice to remove it if no setting is similar', () => {
    expect(listConfigIssues({ MOVEOUT_COLOR: 'x', OCP_HZ_TIMEOUT: 'x' })).toEqual([
      expect.stringContaining('Unknown setting MOVEOUT_COLOR. Remove it'),
      expect.stringContaining('Unknown setting OCP_HZ_TIMEOUT. Remove it'),
    ]);
  });

  it('is reported if its name starts with a byte order mark, which Windows editors add', () => {
    expect(listBlamedSettings({ '\uFEFFMOVEOUT_APPROVERS': 'U1' })).toEqual(['MOVEOUT_APPROVERS']);
  });

  it('is reported if its name starts with a no-break space, as text from the web may', () => {
    expect(listBlamedSettings({ '\u00A0OCP_HZ_PROXY': 'http://proxy:1' })).toEqual(['OCP_HZ_PROXY']);
  });
});

describe("another program's variable", () => {
  it('is ignored if it starts with neither MOVEOUT_ nor the prefix of a listed OCP', () => {
    const changes = { SLACK_WEBHOOK_URL: 'x', OCP_HZX_TIMEOUT: '1', MY_MOVEOUT_HOME: 'x' };

    expect(listConfigIssues(changes)).toEqual([]);
  });

  it("is ignored if it is the OCP simulator's OCP_DATA_DIR, even with an OCP named data", () => {
    const changes = {
      OCP_NAMES: 'data',
      OCP_DATA_URL: 'http://a',
      OCP_DATA_USERNAME: 'u',
      OCP_DATA_PASSWORD: 'p',
      OCP_DATA_DIR: '/x',
    };

    expect(listConfigIssues(changes)).toEqual([]);
  });
});

// They start with OCP_HZ_ or MOVEOUT_, so they would cause an issue if Moveout did not recognize and drop them.
describe('the variables that Kubernetes adds for a Service named ocp-hz or moveout-metrics', () => {
  it("are ignored if they give the Service's address", () => {
    const changes = {
      OCP_HZ_SERVICE_HOST: 'a',
      OCP_HZ_SERVICE_PORT: '80',
      OCP_HZ_SERVICE_PORT_HTTP: '80',
      OCP_HZ_PORT: 'udp://a:80',
    };

    expect(listConfigIssues(changes)).toEqual([]);
  });

  it('are ignored if they describe one of its ports', () => {
    const changes = { OCP_HZ_PORT_80_TCP: 'tcp://a:80', OCP_HZ_PORT_80_UDP_ADDR: 'a' };

    expect(listConfigIssues(changes)).toEqual([]);
  });

  it('are ignored even if one has the name of a setting', () => {
    expect(listConfigIssues({ MOVEOUT_METRICS_PORT: 'tcp://a:9464' })).toEqual([]);
  });

  it('do not include a port that is a plain number, which is an unknown setting', () => {
    expect(listBlamedSettings({ OCP_HZ_PORT: '8080' })).toEqual(['OCP_HZ_PORT']);
  });

  it('do not include the settings of an OCP whose name and password merely resemble them', () => {
    // If one of these were dropped, the OCP would lack its URL or its login, which would be an issue.
    const changes = {
      OCP_NAMES: 'service-port1-port-1',
      OCP_SERVICE_PORT1_PORT_1_URL: 'http://a',
      OCP_SERVICE_PORT1_PORT_1_USERNAME: 'u',
      OCP_SERVICE_PORT1_PORT_1_PASSWORD: 'tcp:_SERVICE_HOST',
    };

    expect(listConfigIssues(changes)).toEqual([]);
  });
});
