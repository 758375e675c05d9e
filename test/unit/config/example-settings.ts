/** A valid set of settings, and functions that load it with changes. */
import { expect } from 'vitest';
import { type Config, loadConfig } from '../../../src/config/config.ts';
import { ConfigError, type Environment } from '../../../src/config/env.ts';

/**
 * A real Slack workspace with two OCPs: `hz` with an access key, and `hz-2` with a password. Every secret contains the
 * word "hidden".
 */
const VALID_SETTINGS: Environment = {
  SLACK_BOT_TOKEN: 'xoxb-hidden',
  SLACK_APP_TOKEN: 'xapp-hidden',
  MOVEOUT_CHANNEL: 'C1',
  OCP_NAMES: 'hz,hz-2',
  OCP_HZ_URL: 'https://hz/ocp',
  OCP_HZ_ACCESS_KEY_ID: 'AKID',
  OCP_HZ_ACCESS_KEY_SECRET: 'hidden-half',
  OCP_HZ_2_URL: 'http://hz2:8080',
  OCP_HZ_2_USERNAME: 'mover',
  OCP_HZ_2_PASSWORD: 'hidden word',
};

/** Without its tokens, Moveout uses the Slack simulator. */
export const WITHOUT_SLACK_SETTINGS: Environment = {
  SLACK_BOT_TOKEN: '',
  SLACK_APP_TOKEN: '',
  MOVEOUT_CHANNEL: '',
};

export const CERTIFICATE_FILE = 'test/fixtures/tls/localhost-cert.pem';

/** Loads the valid settings with these changes. An empty value removes a setting. */
export function loadChangedConfig(changes: Environment): Config {
  return loadConfig({ ...VALID_SETTINGS, ...changes });
}

/** Lists the issues in the startup error that these changes cause, and checks that the error reveals no secret. */
export function listConfigIssues(changes: Environment): string[] {
  try {
    loadChangedConfig(changes);
    return [];
  } catch (error) {
    expect(error).toBeInstanceOf(ConfigError);
    expect(String(error)).not.toContain('hidden');
    return String(error).split('\n- ').slice(1);
  }
}

/** Lists the setting that each of those issues names first. */
export function listBlamedSettings(changes: Environment): (string | undefined)[] {
  return listConfigIssues(changes).map((issue) => /\w+_\w+/.exec(issue)?.[0]);
}
