/**
 * A new installation's first migration, with the built program and simulators that it reaches over HTTP. `payments` has
 * three hosts and a backup strategy in OCP hz, and both of its passwords are `example-sys`.
 */
import { readFile } from 'node:fs/promises';
import { expect, it, onTestFinished } from 'vitest';
import { createLogger } from '../../../src/observability/logger.ts';
import { openOcpSimulators } from '../../../src/simulators/ocp/factory.ts';
import { startOcpServer } from '../../../src/simulators/ocp/server/server.ts';
import { startSlackSimulator } from '../../../src/simulators/slack/simulator.ts';
import { fillRequestForm, openForm } from '../../support/app/app-harness.ts';
import { clickCardAction, waitForCardAction } from '../../support/slack/card-driver.ts';
import { CHANNEL, FIELDS } from '../../support/slack/ids.ts';
import { UserDriver } from '../../support/slack/user-driver.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';
import { BUSY_MACHINE_ACK_MS } from '../../support/system/wait-until.ts';
import { startCommand } from './command.ts';

it('migrates over HTTP with default settings, to a target that knows none of the hosts', async () => {
  // OCP sh starts without any host, so the takeover must add them with an SSH credential.
  const { hz, sh } = await openOcpSimulators({
    folder: undefined,
    inventory: undefined,
    subtaskDurationMs: 5,
    clock: { now: () => new Date() },
    log: createLogger('error', () => undefined),
  });
  await sh.updateState((state) => ({ ...state, hosts: [] }));

  const manifest = await readFile('manifest.yml', 'utf8');
  const slack = await startSlackSimulator({ manifest, ackMs: BUSY_MACHINE_ACK_MS, pageDir: 'dist/page' });
  onTestFinished(slack.stop);
  const env = {
    SLACK_BOT_TOKEN: slack.botToken,
    SLACK_APP_TOKEN: slack.appToken,
    SLACK_API_URL: slack.apiUrl,
    MOVEOUT_CHANNEL: CHANNEL,
    MOVEOUT_DATA_DIR: await createTempDir(),
    OCP_NAMES: 'hz,sh',
  };

  // Each OCP is served on a port of its own, and adds its address and login to the settings.
  const user = { username: 'moveout', password: 'login-of-the-test' };
  for (const backend of [hz, sh]) {
    backend.start();
    onTestFinished(backend.stop);
    const server = await startOcpServer({ backend, logins: { user }, host: '127.0.0.1', port: 0 });
    onTestFinished(server.stop);
    const prefix = `OCP_${backend.name.toUpperCase()}`;
    Object.assign(env, {
      [`${prefix}_URL`]: server.url,
      [`${prefix}_USERNAME`]: user.username,
      [`${prefix}_PASSWORD`]: user.password,
    });
  }

  const bot = await startCommand('start', env);
  await bot.waitForOutput(/"slack":"connected"|"connected to Slack"/);

  // Ada submits the form without the proxyro password, which the target's precheck then demands.
  const ada = new UserDriver(slack.url, 'U0ADA');
  const form = await openForm(ada, 'payments');
  await form.type(FIELDS.rootPassword, 'example-sys');
  await form.check(FIELDS.noProxy);
  await form.select(FIELDS.credential, /ops-ssh/);
  await form.check(FIELDS.exported);
  await fillRequestForm(form);
  await form.submit();
  // A slow check reports the missing password below the form instead of at its field.
  await form.waitFor(
    () =>
      form.getError(FIELDS.proxyroPassword) !== undefined ||
      /proxyro@sys password of payments/.test(form.text()),
  );

  await form.type(FIELDS.proxyroPassword, 'example-sys');
  await form.submit();
  const card = await waitForCardAction(ada, 'approve', 'payments');
  await clickCardAction(new UserDriver(slack.url, 'U0GRACE'), card, 'approve');
  await waitForCardAction(ada, 'summary', card);

  expect(hz.state().clusters.map(({ name }) => name)).not.toContain('payments');
  expect(sh.state()).toMatchObject({
    clusters: [{ name: 'payments', status: 'RUNNING' }],
    hosts: { length: 3 },
    backups: [{ clusterName: 'payments' }],
  });

  // The log has OCP's code for the rejected proxyro password with its trace ID, but no password and no error.
  const log = bot.stdout() + bot.stderr();
  expect(log).toMatch(/OBE11406.*traceId/);
  expect(log).not.toMatch(/example-sys|"level":"error"/);
});
