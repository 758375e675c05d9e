/** MOVEOUT_PASSWORD_COMMAND: nobody types a password into Slack. */
import { resolve } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { TRANSITIONS } from '../../src/domain/migration/state-machine.ts';
import {
  CHANNEL,
  fillRequestForm,
  openMoveOutForm,
  selectClusters,
  startAppHarness,
} from '../support/app-harness.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { clickCardAction } from '../support/slack/card-driver.ts';
import type { ModalDriver } from '../support/slack/modal-driver.ts';

const scene = await startAppHarness({
  env: { MOVEOUT_PASSWORD_COMMAND: resolve('test/fixtures/password.sh') },
});
afterAll(() => scene.stop());
const { ada, grace } = scene;

async function openIntoSh(cluster: string) {
  const form = await openMoveOutForm(ada, cluster);
  await form.select('OCP sh', { label: 'To' });
  return form;
}

async function ask(form: ModalDriver) {
  await form.waitForText(/Applications reach/);
  expect(form.text()).not.toMatch(/Password of/);
  await form.select('directly', { label: /Applications/ });
  await fillRequestForm(form);
  await form.submit();
  return form;
}

it('a program that fails is told at the form, before anybody approves', async () => {
  const form = await ask(await openIntoSh('loyalty'));
  expect(form.errors).toEqual({ To: expect.stringMatching(/root@sys.*loyalty:1007.*OCP hz.*code 3/) });
  await form.close();
});

it('the cluster arrives with the password that the program gave, which is in no log; the rows of the table are', async () => {
  await ask(await openIntoSh('payments'));
  const card = await ada.waitForMessage(CHANNEL, /^⏳/);
  await clickCardAction(grace, card, 'approve');
  await ada.waitForMessage(CHANNEL, /payments:1001 is in OCP sh/);
  expect(scene.log()).not.toMatch(/example-sys|secret-2/);
  const logged = TRANSITIONS.filter(([call, sees]) => scene.log().includes(`"${call}: ${sees}"`));
  expect(new Set(logged.map(([call]) => call))).toEqual(new Set(['none', 'task', 'succeeded']));
});

it('of several clusters one without a password stays, with the reason', async () => {
  await selectClusters(ada, 'analytics', 'loyalty');
  const form = await ask(await ada.waitForView(/Type move out/));
  await form.waitForText(/^loyalty stays .*code 3/m);
  await form.submit();
  const card = await ada.waitForMessage(CHANNEL, /^⏳.*analytics/);
  expect(getMessageText(card)).toMatch(/loyalty stays in OCP hz.*root@sys.*code 3/);
});
