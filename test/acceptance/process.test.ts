/** The sentences about the process: it is killed, set up wrongly, or gets an odd answer. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { OcpBackend } from '../../src/simulators/ocp/backend.ts';
import { formatOcpTime } from '../../src/simulators/ocp/errors.ts';
import type { SimulatedTask } from '../../src/simulators/ocp/state/schemas.ts';
import { startChaosHarness } from '../chaos/environment.ts';
import { CHANNEL, startAppHarness, submitMigrationForm } from '../support/app-harness.ts';
import { spawnBot } from '../support/bot-process.ts';
import { openInProcessOcps, serveOcp } from '../support/ocp-harness.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';
import { UserDriver } from '../support/slack/user-driver.ts';
import { waitUntil } from '../support/wait-until.ts';

/** How many calls an OCP has accepted, as it is stored. */
async function takenCalls(folder: string): Promise<number> {
  const requests = join(folder, 'active');
  const files = await readdir(requests);
  const texts = await Promise.all(files.map((name) => readFile(join(requests, name), 'utf8')));
  return texts.join().split('"operation-accepted"').length - 1;
}

/** The OCP makes a task for its next call, and never answers. The task does not run until the test starts it. */
function takenInSilence(ocp: OcpBackend): Promise<SimulatedTask> {
  return new Promise((resolve) => {
    vi.spyOn(ocp, 'applyTaskChange').mockImplementationOnce(async (next) => {
      const [state, task] = next(ocp.getTakeoverContext(), formatOcpTime(new Date()));
      await ocp.updateState(() => state);
      resolve(task);
      return new Promise(() => undefined);
    });
  });
}

it('Kill the process at any of these steps, start it again: the move goes on and happens once', async () => {
  const {
    slack,
    hz,
    sh,
    dataDir: dataFolder,
    killAndRestart: killAndStart,
    close,
  } = await startChaosHarness(1);
  onTestFinished(close);
  const [ada, grace] = [new UserDriver(slack.url, 'U0ADA'), new UserDriver(slack.url, 'U0GRACE')];
  await ada.runCommand('/moveout c1');
  await submitMigrationForm(ada);
  const card = await waitForCardAction(ada, 'approve', 'c1');
  await ada.waitForReply(card, /U0GRACE/);
  await killAndStart();
  const taken = takenInSilence(hz);
  await clickCardAction(grace, card, 'approve');
  const task = await taken;
  await killAndStart();
  for (const calls of [1, 2]) {
    const isTaken = async () => (await takenCalls(dataFolder)) >= calls || undefined;
    await waitUntil(isTaken, () => `No OCP has taken call ${calls}.`);
    if (calls === 1) await hz.applyTaskChange(({ state }) => [state, task]);
    await killAndStart();
  }
  await waitForCardAction(ada, 'summary', card);
  expect([hz, sh].map(({ state }) => state().tasks.length)).toEqual([1, 1]);
});

it('A wrong setting stops the start, with its name; an odd answer of OCP is an error, not a guess', async () => {
  const bot = spawnBot({ MOVEOUT_APPROVALS: 'two' });
  onTestFinished(() => bot.kill('SIGKILL'));
  expect(await bot.exited).toEqual({ code: 1, signal: null });
  expect(bot.stderr()).toMatch(/^- MOVEOUT_APPROVALS /m);

  const { both, stop } = await openInProcessOcps();
  // It has a standby, and does not say which one.
  const state = () => {
    const { clusters, ...others } = both.hz.state();
    return { ...others, clusters: clusters.map((one) => ({ ...one, standbyClusters: [{}] })) };
  };
  const user = { username: 'admin', password: 'password-of-the-ocp' };
  const server = await serveOcp({ ...both.hz, state }, user);
  const slack = { SLACK_BOT_TOKEN: 'xoxb-1', SLACK_APP_TOKEN: 'xapp-1', MOVEOUT_CHANNEL: CHANNEL };
  const scene = await startAppHarness({ env: { ...slack, OCP_NAMES: 'hz', ...server.settings } });
  onTestFinished(async () => {
    await scene.stop();
    await server.stop();
    await stop();
  });
  await scene.ada.runCommand('/moveout payments');
  const view = await scene.ada.waitForView(/Check Again|Ask for Approval/);
  expect(view.view.submit).toBeUndefined();
  expect(view.text()).toContain('standbyClusters');
});
