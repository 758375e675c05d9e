/** The built program, with simulators that it reaches over HTTP. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { openOcpSimulators } from '../../../src/simulators/ocp/factory.ts';
import type { MessageSnapshot } from '../../../src/simulators/slack/shared/protocol.ts';
import { startSlackSimulator } from '../../../src/simulators/slack/simulator.ts';
import { openForm, submitMigrationForm } from '../../support/app/app-harness.ts';
import { runInProcess } from '../../support/app/run-program.ts';
import { serveOcp } from '../../support/ocp/ocp-harness.ts';
import { toIdleHostInventory } from '../../support/ocp/target-inventory.ts';
import { clickCardAction, getRequestId, waitForCardAction } from '../../support/slack/card-driver.ts';
import { UserDriver } from '../../support/slack/user-driver.ts';
import { SILENT_LOG } from '../../support/system/silent-log.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';
import { BUSY_MACHINE_ACK_MS } from '../../support/system/wait-until.ts';
import { startCommand } from './command.ts';

/** Starts Slack and two OCPs. By default, Moveout has a directory and no key. */
export async function startInstallation({ subtaskDurationMs = 5 } = {}) {
  const { hz, sh } = await openOcpSimulators({
    folder: undefined,
    inventory: undefined,
    toTargetInventory: toIdleHostInventory,
    subtaskDurationMs,
    clock: { now: () => new Date() },
    log: SILENT_LOG,
  });
  const slack = await startSlackSimulator({
    manifest: await readFile('manifest.yml', 'utf8'),
    ackMs: BUSY_MACHINE_ACK_MS,
  });
  onTestFinished(slack.stop);
  const ada = new UserDriver(slack.url, 'U0ADA');
  const grace = new UserDriver(slack.url, 'U0GRACE');

  const folder = await createTempDir();
  const env = {
    SLACK_BOT_TOKEN: slack.botToken,
    SLACK_APP_TOKEN: slack.appToken,
    SLACK_API_URL: slack.apiUrl,
    MOVEOUT_CHANNEL: slack.channel,
    MOVEOUT_DATA_DIR: join(folder, 'data'),
    OCP_NAMES: 'hz,sh',
  };
  for (const ocp of [hz, sh]) {
    const server = await serveOcp(ocp, { username: 'moveout', password: 'login-of-the-test' });
    onTestFinished(ocp.stop);
    onTestFinished(server.stop);
    Object.assign(env, server.settings);
  }

  return {
    hz,
    env,
    file: join(folder, 'moveout.backup'),
    run: async (args: readonly string[], settings = {}) =>
      (await runInProcess(args, { ...env, ...settings })).code,
    readRecord: (card: MessageSnapshot) =>
      readFile(join(env.MOVEOUT_DATA_DIR, `active/${getRequestId(card)}.json`), 'utf8'),
    /** Starts the bot, and returns a function that stops it. */
    async start(settings = {}) {
      const bot = await startCommand('start', { ...env, ...settings });
      await bot.waitForOutput(/"slack":"connected"|"connected to Slack"/);
      return async () => {
        bot.kill('SIGTERM');
        await bot.exited;
      };
    },
    /** Ada requests the migration of `payments`, and types its passwords. */
    async request() {
      await openForm(ada, 'payments');
      await submitMigrationForm(ada);
      const card = await waitForCardAction(ada, 'approve', 'payments');

      // The bot stores the card's `ts` before it replies. Restored from an earlier backup, it would post a second card.
      await ada.waitForReply(card, () => true);
      return card;
    },
    async click(card: MessageSnapshot, action: 'approve' | 'cancel' | 'resume') {
      await clickCardAction(grace, await waitForCardAction(grace, action, card), action);
    },
    waitForButton: (card: MessageSnapshot, action: 'pause' | 'resume' | 'request-again') =>
      waitForCardAction(ada, action, card),
    async expectMigration(card: MessageSnapshot) {
      await waitForCardAction(ada, 'summary', card);

      expect(hz.state().tasks).toHaveLength(1);
      expect(sh.state()).toMatchObject({
        clusters: [{ name: 'payments', status: 'RUNNING' }],
        backups: [{ clusterName: 'payments' }],
      });
    },
  };
}
