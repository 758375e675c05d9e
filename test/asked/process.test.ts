/** The sentences about the process: it is killed, set up wrongly, or gets an odd answer. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { BackEnd } from '../../src/simulators/ocp/back-end.ts';
import type { TaskRecord } from '../../src/simulators/ocp/records.ts';
import { wireTime } from '../../src/simulators/ocp/refusal.ts';
import { openTown } from '../chaos/town.ts';
import { startBot } from '../support/bot-process.ts';
import { cardWith, press } from '../support/cards.ts';
import { openInProcess, serveOcp } from '../support/open-ocps.ts';
import { Person } from '../support/person.ts';
import { askIntoSh, CHANNEL, openScene } from '../support/scene.ts';
import { waitUntil } from '../support/wait-until.ts';

/** How many calls an OCP has accepted, as it is stored. */
async function takenCalls(folder: string): Promise<number> {
  const requests = join(folder, 'active');
  const files = await readdir(requests);
  const texts = await Promise.all(files.map((name) => readFile(join(requests, name), 'utf8')));
  return texts.join().split('"operation-accepted"').length - 1;
}

/** The OCP makes a task for its next call, and never answers. The task does not run until the test starts it. */
function takenInSilence(ocp: BackEnd): Promise<TaskRecord> {
  return new Promise((resolve) => {
    vi.spyOn(ocp, 'request').mockImplementationOnce(async (next) => {
      const [state, task] = next(ocp.surroundings(), wireTime(new Date()));
      await ocp.change(() => state);
      resolve(task);
      return new Promise(() => undefined);
    });
  });
}

it('Kill the process at any of these steps, start it again: the move goes on and happens once', async () => {
  const { slack, hz, sh, dataFolder, killAndStart, close } = await openTown(1);
  onTestFinished(close);
  const [ada, grace] = [new Person(slack.url, 'U0ADA'), new Person(slack.url, 'U0GRACE')];
  await ada.command('/moveout c1');
  await askIntoSh(ada);
  const card = await cardWith(ada, 'approve', 'c1');
  await ada.waitForReply(card, /U0GRACE/);
  await killAndStart();
  const taken = takenInSilence(hz);
  await press(grace, card, 'approve');
  const task = await taken;
  await killAndStart();
  for (const calls of [1, 2]) {
    const isTaken = async () => (await takenCalls(dataFolder)) >= calls || undefined;
    await waitUntil(isTaken, () => `No OCP has taken call ${calls}.`);
    if (calls === 1) await hz.request(({ state }) => [state, task]);
    await killAndStart();
  }
  await cardWith(ada, 'summary', card);
  expect([hz, sh].map(({ state }) => state().tasks.length)).toEqual([1, 1]);
});

it('A wrong setting stops the start, with its name; an odd answer of OCP is an error, not a guess', async () => {
  const bot = startBot({ MOVEOUT_APPROVALS: 'two' });
  onTestFinished(() => bot.kill('SIGKILL'));
  expect(await bot.exited).toEqual({ code: 1, signal: null });
  expect(bot.stderr()).toMatch(/^- MOVEOUT_APPROVALS /m);

  const { both, stop } = await openInProcess();
  // It has a standby, and does not say which one.
  const state = () => {
    const { clusters, ...others } = both.hz.state();
    return { ...others, clusters: clusters.map((one) => ({ ...one, standbyClusters: [{}] })) };
  };
  const user = { username: 'admin', password: 'password-of-the-ocp' };
  const server = await serveOcp({ ...both.hz, state }, user);
  const slack = { SLACK_BOT_TOKEN: 'xoxb-1', SLACK_APP_TOKEN: 'xapp-1', MOVEOUT_CHANNEL: CHANNEL };
  const scene = await openScene({ env: { ...slack, OCP_NAMES: 'hz', ...server.settings } });
  onTestFinished(async () => {
    await scene.stop();
    await server.stop();
    await stop();
  });
  await scene.ada.command('/moveout payments');
  const view = await scene.ada.waitForView(/Check Again|Ask for Approval/);
  expect(view.view.submit).toBeUndefined();
  expect(view.text()).toContain('standbyClusters');
});
