/** Users stay informed when the channel changes or an OCP is unavailable. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { SEVERITY_ICONS } from '../../src/slack/text/icons.ts';
import {
  type AppHarness,
  CHANNEL,
  captureEphemeralReply,
  startAppHarness,
  submitMoveOutForm,
} from '../support/app-harness.ts';
import { NO_RESPONSE } from '../support/fault-injector.ts';
import {
  clickAndReadDenial,
  clickCardAction,
  listCardActions,
  waitForCardAction,
  waitForCardIcon,
} from '../support/slack/card-driver.ts';

let app: AppHarness;
afterEach(() => app.stop());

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
  await waitForCardAction(ada, 'close-follow-ups', card);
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
  const finishedCard = await waitForCardAction(ada, 'close-follow-ups', card);
  // The modal warns that it shows the last known state of the task.
  faults.inject('hz.fetchTask', NO_RESPONSE, 99);
  await clickCardAction(ada, finishedCard, 'task');
  await ada.waitForView(new RegExp(`^${SEVERITY_ICONS.warning} `, 'm'));
});
