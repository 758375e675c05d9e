/** Acceptance tests for crash recovery, invalid settings and unexpected OCP responses. */

import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { OcpBackend } from '../../src/simulators/ocp/backend.ts';
import { formatOcpTime } from '../../src/simulators/ocp/errors.ts';
import type { SimulatedTask } from '../../src/simulators/ocp/state/schemas.ts';
import { openForm, startAppHarness, submitMigrationForm } from '../support/app/app-harness.ts';
import { openInProcessOcps, serveOcp } from '../support/ocp/ocp-harness.ts';
import { spawnBot } from '../support/process/bot-process.ts';
import { startChaosHarness } from '../support/process/chaos-harness.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';
import { CHANNEL } from '../support/slack/ids.ts';
import { UserDriver } from '../support/slack/user-driver.ts';
import { waitUntil } from '../support/system/wait-until.ts';

/** Counts the stored `operation-accepted` events. */
async function countAcceptedOperations(dataDir: string): Promise<number> {
  const activeDir = join(dataDir, 'active');
  const files = await readdir(activeDir);
  const texts = await Promise.all(files.map((name) => readFile(join(activeDir, name), 'utf8')));
  return texts.join().split('"operation-accepted"').length - 1;
}

/**
 * Makes the OCP create a task for the next operation but never respond. The task does not run until the
 * test starts it.
 */
function acceptWithoutResponding(ocp: OcpBackend): Promise<SimulatedTask> {
  return new Promise((resolve) => {
    vi.spyOn(ocp, 'applyTaskChange').mockImplementationOnce(async (applyChange) => {
      const [state, task] = applyChange(ocp.getTakeoverContext(), formatOcpTime(new Date()));
      await ocp.updateState(() => state);
      resolve(task);
      return new Promise(() => undefined);
    });
  });
}

it('After a kill at any of these steps and a restart, the migration continues and runs once', async () => {
  const { slack, hz, sh, dataDir, killAndRestart, close } = await startChaosHarness(1);
  onTestFinished(close);
  const [ada, grace] = [new UserDriver(slack.url, 'U0ADA'), new UserDriver(slack.url, 'U0GRACE')];

  // The first kill comes while the request awaits approval.
  await ada.runCommand('/moveout c1');
  await submitMigrationForm(ada);
  const card = await waitForCardAction(ada, 'approve', 'c1');
  await ada.waitForReply(card, /U0GRACE/);
  await killAndRestart();

  // The second comes after the source has created the move-out's task, but before Moveout has its response.
  const acceptedTask = acceptWithoutResponding(hz);
  await clickCardAction(grace, card, 'approve');
  const task = await acceptedTask;
  await killAndRestart();

  // The last two come once the move-out (1) and the takeover (2) are stored as accepted. For the move-out,
  // Moveout had to find the task by itself, which only then starts to run.
  for (const count of [1, 2]) {
    const isAccepted = async () => (await countAcceptedOperations(dataDir)) >= count || undefined;
    await waitUntil(isAccepted, () => `Operation ${count} was not accepted.`);
    if (count === 1) await hz.applyTaskChange(({ state }) => [state, task]);
    await killAndRestart();
  }

  await waitForCardAction(ada, 'summary', card);
  expect(hz.state().tasks).toHaveLength(1);
  expect(sh.state().tasks).toHaveLength(1);
});

it('An invalid setting stops startup and is named; an unexpected OCP response is an error, not a guess', async () => {
  // The number of approvals must be written in digits.
  const child = spawnBot({ MOVEOUT_APPROVALS: 'two' });
  onTestFinished(() => child.kill('SIGKILL'));
  expect(await child.exited).toEqual({ code: 1, signal: null });
  expect(child.stderr()).toMatch(/^- MOVEOUT_APPROVALS /m);

  const { simulators, stop } = await openInProcessOcps();
  // Every cluster reports a standby without the fields that identify it.
  const state = () => {
    const { clusters, ...rest } = simulators.hz.state();
    return { ...rest, clusters: clusters.map((cluster) => ({ ...cluster, standbyClusters: [{}] })) };
  };
  const credentials = { username: 'admin', password: 'password-of-the-ocp' };
  const server = await serveOcp({ ...simulators.hz, state }, credentials);
  const slackEnv = { SLACK_BOT_TOKEN: 'xoxb-1', SLACK_APP_TOKEN: 'xapp-1', MOVEOUT_CHANNEL: CHANNEL };
  const app = await startAppHarness({ env: { ...slackEnv, OCP_NAMES: 'hz', ...server.settings } });
  onTestFinished(async () => {
    await app.stop();
    await server.stop();
    await stop();
  });

  // Moveout does not guess which standby is meant. Instead of a form, it shows an error that names OCP's
  // field.
  const modal = await openForm(app.ada, 'payments');
  expect(modal.view.submit).toBeUndefined();
  expect(modal.text()).toContain('standbyClusters');
});
