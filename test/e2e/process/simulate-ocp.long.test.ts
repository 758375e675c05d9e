/** `moveout simulate-ocp` serves the simulated OCPs hz and sh over HTTP, and prints the settings that reach them. */
import { describe, expect, it } from 'vitest';
import { parseEnvFile } from '../../../src/config/env-file.ts';
import { runDoctorInProcess } from '../../support/app/run-doctor.ts';
import { skipWithout } from '../../support/system/system-features.ts';
import { startCommand } from './command.ts';

/** The last of the printed settings. */
const LAST_SETTING = /OCP_SH_CREDENTIAL_EXPORT=/;

describe('moveout simulate-ocp', () => {
  it('prints working settings, requires their login, and makes a second server on its port name OCP_PORT', async () => {
    // The password has characters that must be quoted in an .env file, and the data directory does not exist yet.
    const server = await startCommand('simulate-ocp', {
      OCP_PASSWORD: 'pa$$#word',
      OCP_DATA_DIR: 'new/data',
    });
    await server.waitForOutput(LAST_SETTING);

    // Practice mode needs no Slack, so doctor checks only the settings and the OCPs.
    const env = Object.fromEntries(parseEnvFile('', server.stdout()).map(({ name, value }) => [name, value]));
    const report = await runDoctorInProcess({ ...env, MOVEOUT_PRACTICE: 'yes' });
    expect(report.passed).toEqual(['Configuration', 'OCP hz', 'OCP sh', 'OCP addresses']);

    const response = await fetch(`${env.OCP_HZ_URL}/api/v2/ob/clusters`);
    expect(response.status).toBe(401);

    const second = await startCommand('simulate-ocp', { OCP_PORT: new URL(response.url).port });
    await second.waitForOutput(/EADDRINUSE.*Set OCP_PORT/);
    expect(await second.exited).toMatchObject({ code: 1 });
  });

  it('exits successfully on SIGTERM', async (context) => {
    skipWithout(context, 'signals');

    const server = await startCommand('simulate-ocp', { OCP_PASSWORD: 'password' });
    await server.waitForOutput(LAST_SETTING);

    server.kill('SIGTERM');

    expect(await server.exited).toMatchObject({ code: 0 });
  });
});
