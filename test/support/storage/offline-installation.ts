/** A real installation's settings and data, for the commands that refuse simulated ones. */
import { cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { SIMULATED_OCP_FILES } from '../../../src/ports/storage.ts';
import { RELEASE_DATA } from './release-data.ts';

/** Nothing listens at these addresses. The key is the one that has signed the releases' data. */
export const OFFLINE_INSTALLATION = {
  SLACK_BOT_TOKEN: 'xoxb-1',
  SLACK_APP_TOKEN: 'xapp-1',
  SLACK_API_URL: 'http://127.0.0.1:1/api/',
  MOVEOUT_CHANNEL: 'C0ONCALL',
  MOVEOUT_KEY: readFileSync(RELEASE_DATA.env.MOVEOUT_KEY_FILE, 'utf8').trim(),
  OCP_NAMES: 'hz',
  OCP_HZ_URL: 'http://127.0.0.1:1',
  OCP_HZ_USERNAME: 'moveout',
  OCP_HZ_PASSWORD: 'login-of-the-test',
};

/** Copies a release's data directory, without the files of its simulated OCPs. */
export function installData(source: string, directory: string): void {
  cpSync(source, directory, { recursive: true });
  for (const file of Object.values(SIMULATED_OCP_FILES)) rmSync(join(directory, file));
}
