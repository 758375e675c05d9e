/** Users are alerted about a stalled request even when the channel, OCP or storage is unavailable. */

import { existsSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { SEVERITY_ICONS } from '../../src/slack/messages/icons.ts';
import {
  type AppHarness,
  CHANNEL,
  captureEphemeralReply,
  startAppHarness,
  submitMoveOutForm,
} from '../support/app-harness.ts';
import { NO_RESPONSE, rejectWith } from '../support/fault-injector.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import {
  clickAndReadDenial,
  clickCardAction,
  listCardActions,
  waitForCardAction,
  waitForCardIcon,
} from '../support/slack/card-driver.ts';

let app: AppHarness;
afterEach(() => app.stop());

/** Makes OCP reject the next move-out, right after running `action`. */
function rejectMoveOutAfter(action: () => Promise<unknown>): void {
  const rejection = rejectWith('A backup runs.');
  const runAndReject = async () => {
    await action();
    if (rejection.kind === 'throws') throw rejection.error;
  };
  app.faults.inject('hz.moveOut', { kind: 'preceded', action: runAndReject });
}

it('sends the requester and the approver one direct message when the channel is archived', async () => {
  app = await startAppHarness();
  const { ada, grace, linus, controls } = app;
  const card = await submitMoveOutForm(ada, 'payments');
  rejectMoveOutAfter(() => controls.setArchived(CHANNEL, true));
  await clickCardAction(grace, card, 'approve');
  for (const user of [ada, grace]) await user.waitForDirectMessage(/A backup runs/);
  expect(await linus.fetchDirectMessages()).toEqual([]);
  await app.reconcile(card);
  const alerts = (await grace.fetchDirectMessages()).filter((message) =>
    /A backup runs/.test(getMessageText(message)),
  );
  expect(alerts).toHaveLength(1);
});

it('retries an alert when the direct message fails too', async () => {
  app = await startAppHarness();
  const { ada, grace, controls } = app;
  const card = await submitMoveOutForm(ada, 'payments');
  rejectMoveOutAfter(async () => {
    await controls.setArchived(CHANNEL, true);
    // Each of the two users gets two alerts: one for the unreachable card and one for the stall.
    await controls.injectFault({
      method: 'conversations.open',
      kind: 'fail',
      error: 'internal_error',
      times: 4,
    });
  });
  await clickCardAction(grace, card, 'approve');
  for (const user of [ada, grace]) await user.waitForDirectMessage(/A backup runs/);
});

it('tells the requester and the approver that a request cannot be approved in an archived channel', async () => {
  app = await startAppHarness();
  const { ada, grace, controls } = app;
  await ada.waitForReply(await submitMoveOutForm(ada, 'payments'), /@U0GRACE/);
  await controls.setArchived(CHANNEL, true);
  for (const user of [ada, grace]) await user.waitForDirectMessage(/^(?=.*payments:1001).*is_archived/s);
});

it('reposts open cards after the channel changes, and denies access to users outside the new channel', async () => {
  app = await startAppHarness();
  const { ada, grace, linus } = app;
  await submitMoveOutForm(ada, 'payments');
  await clickCardAction(ada, await submitMoveOutForm(ada, 'coupons'), 'cancel');
  await expect.poll(() => existsSync(join(app.dataDir, 'archive')), { timeout: 10_000 }).toBe(true);
  await captureEphemeralReply(linus, () => linus.runCommand('/moveout status payments'));
  const ephemeralCard = await linus.waitForMessage(CHANNEL, ({ ephemeral }) => ephemeral === true);
  await app.restart('G0DBA');
  const card = await ada.waitForMessage('G0DBA', (message) => listCardActions(message).includes('approve'));
  await ada.waitForReply(card, /@U0GRACE/);
  expect(await clickAndReadDenial(linus, ephemeralCard, 'details')).toContain('#G0DBA');
  // The card of a finished request stays in the previous channel.
  await captureEphemeralReply(ada, () => ada.runCommand('/moveout history', 'G0DBA'), 'G0DBA');
  const history = await ada.waitForMessage('G0DBA', /coupons/);
  expect(JSON.stringify(history.blocks)).toMatch(/<http[^>]*C0ONCALL[^>]*\|MO-/);
  await clickCardAction(grace, card, 'approve');
  await waitForCardAction(ada, 'mark-taken-over', card);
});

it('shows on the card and in the thread that an unreachable OCP delays the start', async () => {
  app = await startAppHarness();
  const { ada, grace, faults } = app;
  const card = await submitMoveOutForm(ada, 'payments');
  faults.inject('hz.fetchCluster', NO_RESPONSE, 999);
  await clickCardAction(grace, card, 'approve');
  const { problems } = await app.waitForStatus(card, 'needs-attention');
  expect(problems).toMatchObject([{ code: 'ocp-unreachable', ocp: 'hz' }]);
  await waitForCardIcon(ada, SEVERITY_ICONS.error, card);
  await ada.waitForReply(card, /@U0ADA @U0GRACE .*OCP hz/s);
  faults.clear();
  faults.inject('hz.listClusters', NO_RESPONSE, 99);
  expect(await captureEphemeralReply(ada, () => ada.runCommand('/moveout list'))).toMatch(
    new RegExp(`^${SEVERITY_ICONS.warning}`),
  );
  faults.clear();
  const finishedCard = await waitForCardAction(ada, 'mark-taken-over', card);
  // The modal warns that it shows the last known state of the task.
  faults.inject('hz.fetchTask', NO_RESPONSE, 99);
  await clickCardAction(ada, finishedCard, 'task');
  await ada.waitForView(new RegExp(`^${SEVERITY_ICONS.warning} `, 'm'));
});

it('reports a storage failure during a migration once, and posts no duplicate messages', async () => {
  app = await startAppHarness();
  const { ada, grace, dataDir } = app;
  const card = await submitMoveOutForm(ada, 'payments');
  const [tempFilesDir, movedDir] = [join(dataDir, 'unfinished'), join(dataDir, 'away')];
  const breakStorage = async () => {
    renameSync(tempFilesDir, movedDir);
    writeFileSync(tempFilesDir, 'in the way');
  };
  app.faults.inject('hz.moveOut', { kind: 'preceded', action: breakStorage });
  await clickCardAction(grace, card, 'approve');
  await app.waitForStatus(card, ({ problems }) => problems.some(({ code }) => code === 'storage-failed'));
  await ada.waitForReply(card, /@U0ADA @U0GRACE /);
  rmSync(tempFilesDir);
  renameSync(movedDir, tempFilesDir);
  await waitForCardAction(ada, 'mark-taken-over', card, { timeoutMs: 60_000 });
  const texts = (await ada.fetchReplies(CHANNEL, card.ts)).map(({ text }) => text);
  expect(new Set(texts).size).toBe(texts.length);
});
