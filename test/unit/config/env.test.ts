/** Which variables are secret, and which a child process gets. `hunter` stands for a password. */
import { afterEach, describe, expect, it, vi } from 'vitest';
import { getChildProcessEnv, listEnvSecrets } from '../../../src/config/env.ts';

interface VariableCase {
  readonly description: string;
  readonly name: string;
  readonly value: string;
}

afterEach(() => vi.unstubAllEnvs());

describe('the environment of a child process', () => {
  it.each<VariableCase>([
    { description: "Moveout's own settings", name: 'MOVEOUT_KEY_FILE', value: '/key' },
    { description: "Moveout's Slack settings", name: 'SLACK_API_URL', value: 'https://slack' },
    { description: "Moveout's OCP settings, even in lowercase", name: 'ocp_hz_password', value: 'hunter' },
    {
      description: "another program's URL with a password",
      name: 'REDIS_URL',
      value: 'redis://:hunter@redis',
    },
    { description: 'a proxy with a password', name: 'HTTPS_PROXY', value: 'http://user:hunter@proxy' },
    {
      description: 'a proxy with a password and no scheme',
      name: 'http_proxy',
      value: 'user:hunter@proxy:3128',
    },
    {
      description: 'a proxy with a password and an @ in its user name',
      name: 'ALL_PROXY',
      value: 'me@corp:hunter@proxy',
    },
    {
      description: 'a proxy whose password makes its URL invalid',
      name: 'HTTP_PROXY',
      value: 'http://user:hun/ter%@proxy',
    },
  ])('omits $description', ({ name, value }) => {
    vi.stubEnv(name, value);

    expect(getChildProcessEnv()).not.toHaveProperty(name);
  });

  it.each<VariableCase>([
    {
      description: 'a proxy with a user name and no password',
      name: 'HTTPS_PROXY',
      value: 'http://user@proxy:3128',
    },
    { description: 'a proxy with only a host and a port', name: 'http_proxy', value: 'proxy:3128' },
    {
      description: "another program's token with OCP in the middle of its name",
      name: 'VAULT_OCP_TOKEN',
      value: 'theirs',
    },
    {
      description: 'a search path whose : and @ only resemble a login',
      name: 'MANPATH',
      value: '/usr/man:/opt/node@20/man',
    },
  ])('keeps $description', ({ name, value }) => {
    vi.stubEnv(name, value);

    expect(getChildProcessEnv()).toHaveProperty(name, value);
  });
});

it('counts the key as a secret, but not the path of its file', () => {
  expect(listEnvSecrets({ MOVEOUT_KEY: 'hunter', MOVEOUT_KEY_FILE: '/key' })).toEqual(['hunter']);
});
