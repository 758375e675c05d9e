import { expect, it } from 'vitest';
import { parseEnvFile } from '../../../src/config/env-file.ts';
import { runDoctorInProcess } from '../../support/app/run-doctor.ts';
import { skipWithout } from '../../support/system/system-features.ts';
import { startCommand } from './command.ts';

it('prints settings that pass doctor in practice mode, and names OCP_PORT if that is in use', async () => {
  const server = await startCommand('simulate-ocp', { OCP_PASSWORD: 'pa$$#word', OCP_DATA_DIR: 'new/data' });
  await server.waitForOutput(/OCP_SH_CREDENTIAL_EXPORT=/);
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
  await server.waitForOutput(/OCP_SH_CREDENTIAL_EXPORT=/);
  server.kill('SIGTERM');
  expect(await server.exited).toMatchObject({ code: 0 });
});
