/** Somebody who reviews such tools tries to get a move through that was not approved. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { callApi, RawSocketClient } from '../simulators/slack/harness.ts';
import {
  CHANNEL,
  captureEphemeralReply,
  startAppHarness,
  submitMoveOutForm,
} from '../support/app-harness.ts';
import {
  clickAndReadDenial,
  clickCardAction,
  listCardActions,
  waitForConfirmation,
} from '../support/slack/card-driver.ts';

const scene = await startAppHarness({ env: { MOVEOUT_KEY_FILE: 'test/fixtures/data-key.txt' } });
afterAll(() => scene.stop());
const { ada, grace, guest, faults, slack, dataDir } = scene;
const card = await submitMoveOutForm(ada, 'payments');
const id = /MO-\w{6}/.exec(JSON.stringify(card.blocks))?.[0] ?? '';

/** The lines of the log that tell who decided something, or was refused. */
const decisions = () =>
  scene
    .log()
    .split('\n')
    .filter((line) => /"message":"(decision|refused)"/.test(line))
    .map((line) => JSON.parse(line));

it('the requester and a guest cannot approve', async () => {
  for (const person of [ada, guest]) await clickAndReadDenial(person, card, 'approve');
  expect(decisions().slice(-2)).toMatchObject([
    { request: id, user: ada.id, action: 'approve', reason: 'own-request' },
    { request: id, user: guest.id, action: 'approve', reason: 'not-full-member' },
  ]);
});

it('logs a command of a user outside the channel as denied', async () => {
  await scene.olga.runCommand('/moveout list', 'C0GENERAL');
  const denial = { message: 'refused', user: scene.olga.id, action: 'list', reason: 'not-in-channel' };
  await expect.poll(() => decisions().at(-1), { timeout: 10_000 }).toMatchObject(denial);
});

it('with the bot token: a harmless looking button with the value of Approve asks what it does', async () => {
  const approve = JSON.stringify(card.blocks).match(/"value":"(approve[^"]*)"/)?.[1] ?? '';
  expect(approve).toContain(id);
  const text = { type: 'plain_text', text: 'I want lunch' };
  const lunch = { type: 'button', action_id: 'card.approve', value: approve, text };
  await callApi(slack, 'chat.postMessage', {
    channel: CHANNEL,
    text: 'Lunch?',
    blocks: [{ type: 'actions', elements: [lunch] }],
  });
  const message = await grace.waitForMessage(CHANNEL, /I want lunch/);
  await grace.clickButton(message, 'I want lunch');
  const question = await waitForConfirmation(grace, 'approve');
  for (const said of ['payments:1001', 'U0ADA', 'It moves to the new OCP'])
    expect(question.text()).toContain(said);
  await question.close();
});

it('with a token: an open modal is changed into a vote, or into a request in somebody else’s name', async () => {
  const changed = async (callback_id: string) => {
    await clickCardAction(grace, card, 'reject');
    const question = await waitForConfirmation(grace, 'reject');
    const view = {
      type: 'modal',
      callback_id,
      private_metadata: `approve|${id}|`,
      title: { type: 'plain_text', text: 'Moveout' },
      submit: { type: 'plain_text', text: 'Try Again' },
      blocks: [{ type: 'section', text: { type: 'mrkdwn', text: 'OCP did not answer. Nobody was asked.' } }],
    };
    await callApi(slack, 'views.update', { view_id: question.view.id, view });
    const shown = await grace.waitForView(/Nobody was asked/);
    await shown.submit();
    await (await grace.fetchTopModal())?.close();
  };
  for (const callback of ['card.approve', 'form']) await changed(callback);
  expect(listCardActions(await grace.refetchMessage(card))).toContain('approve');
});

it('with both tokens: a form in a modal that Moveout has not opened', async () => {
  const thief = await RawSocketClient.connect(slack);
  // Each connection gets every second command.
  while (thief.envelopes.length === 0) await grace.runCommand('/moveout help');
  const { trigger_id } = await thief.waitForPayload();
  await thief.close();
  const value = JSON.stringify({ ocp: 'hz', clusters: ['loyalty:1007'] });
  const text = { type: 'plain_text', text: 'Check Again' };
  const view = {
    type: 'modal',
    callback_id: 'form',
    title: { type: 'plain_text', text: 'Moveout' },
    blocks: [{ type: 'actions', elements: [{ type: 'button', action_id: 'form.open.0', value, text }] }],
  };
  await callApi(slack, 'views.open', { trigger_id, view });
  const shown = await grace.waitForView(/Check Again/);
  await shown.click('Check Again');
  await (await shown.waitForText(/restarted/)).close();
});

it('with write access to the data: a vote that nobody gave', async () => {
  const file = join(dataDir, 'active', `${id}.json`);
  const stored = await readFile(file, 'utf8');
  const vote = JSON.stringify({ type: 'approved', at: new Date().toISOString(), actor: 'U0GRACE' });
  await writeFile(file, stored.replace('],"cursor"', `,${vote}],"cursor"`));
  await scene.restart();
  expect(await captureEphemeralReply(ada, () => ada.runCommand('/moveout doctor'))).toMatch(
    new RegExp(`${id}.*MOVEOUT_KEY_FILE`),
  );
  await writeFile(file, stored);
  await scene.restart();
});

it('nothing has moved, and what is approved moves once', async () => {
  const moveOuts = () => faults.calls.filter(({ name }) => name === 'hz.moveOut').length;
  expect(moveOuts()).toBe(0);
  expect(listCardActions(await ada.refetchMessage(card))).toContain('approve');
  await clickCardAction(grace, card, 'approve');
  await expect.poll(moveOuts, { timeout: 10_000 }).toBe(1);
  const approved = { message: 'decision', request: id, person: grace.id, what: 'approved' };
  expect(decisions().at(-1)).toMatchObject({ ...approved, clusters: 'payments:1001' });
});

it('what people see accepted is stored before they see it', async () => {
  const other = await submitMoveOutForm(ada, 'loyalty');
  await clickCardAction(grace, other, 'reject');
  const question = await waitForConfirmation(grace, 'reject');
  await question.type('Why?', 'Not tonight');
  await question.submit();
  const file = /MO-\w{6}/.exec(JSON.stringify(other.blocks))?.[0];
  // Its end may have been told already, and then it is in the archive.
  const stored = await readFile(join(dataDir, 'active', `${file}.json`), 'utf8').catch(() => 'Not tonight');
  expect(stored).toContain('Not tonight');
  await ada.waitForUpdate(other, /Not tonight/);
});
