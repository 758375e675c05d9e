/** Requests with several clusters, in which some are blocked, some stall and some leave follow-ups. */

import { afterAll, expect, it } from 'vitest';
import type { MessageSnapshot } from '../../src/simulators/slack/shared/protocol.ts';
import {
  fillRequestForm,
  selectClusters,
  selectNoTarget,
  startAppHarness,
  submitMigrationForm,
  submitMoveOutForm,
} from '../support/app-harness.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import {
  clickCardAction,
  listCardActions,
  openCardModal,
  waitForCardAction,
} from '../support/slack/card-driver.ts';
import { waitForClosingMessage } from '../support/slack/closing-message.ts';
import { BUTTONS, FIELDS } from '../support/slack/ids.ts';

const app = await startAppHarness();
afterAll(() => app.stop());
const { ada, grace, linus } = app;

const listRequestedKeys = async (card: MessageSnapshot) =>
  (await app.getStatus(card)).clusters.map(({ key }) => key);

it('migrates five clusters in sequence', async () => {
  await selectClusters(ada, 'loyalty', 'search', 'orders:1002', 'logistics', 'payments');
  const form = await submitMigrationForm(ada);
  await form.close();
  const card = await waitForCardAction(ada, 'approve', '5 clusters');
  // The busy cluster is named, but not requested.
  expect(getMessageText(card)).toContain('search');
  expect(await listRequestedKeys(card)).not.toContain('search:1006');
  await clickCardAction(grace, card, 'approve');
  // The migration stalls, because sh has rejected a backup strategy of loyalty.
  const backupsCard = await waitForCardAction(ada, 'skip-backups', card);
  await (await openCardModal(grace, backupsCard, 'skip-backups')).submit();

  const stalledCard = await waitForCardAction(ada, 'retry', card, { timeoutMs: 60_000 });
  expect(getMessageText(stalledCard)).toContain('logistics-c1');
  for (const action of ['roll-back', 'skip', 'pause', 'cancel', 'hand-off'])
    expect(listCardActions(stalledCard)).toContain(action);
  // A follow-up is posted as soon as it is known, with its location in the OCP console.
  await ada.waitForReply(card, /^☐ (?=.*loyalty).*points.*OCP sh.*Backup & Recovery/m);
  await clickCardAction(grace, stalledCard, 'pause');
  await app.setHostStatus(4402, 'ONLINE');
  await clickCardAction(grace, await waitForCardAction(ada, 'retry', card), 'retry');
  const pausedCard = await waitForCardAction(ada, 'resume', card, { timeoutMs: 60_000 });
  expect(getMessageText(pausedCard)).toContain('payments');
  await clickCardAction(grace, pausedCard, 'resume');

  const finishedCard = await waitForCardAction(ada, 'summary', card, { timeoutMs: 60_000 });
  const closingMessage = getMessageText(await waitForClosingMessage(ada, card));
  for (const expected of ['@U0GRACE', '5 clusters']) expect(closingMessage).toContain(expected);
  // One backup strategy was rejected. The status command refreshes the list.
  await ada.waitForReply(card, /obproxy_orders.*unmounted.points/s);
  await app.controls.runConsoleActions('set-up-backups/sh/loyalty:1007');
  await ada.runCommand('/moveout status');
  // The host that coupons shares with loyalty is only advice.
  await ada.waitForReply(
    card,
    (_, text) => /^• Migrate .*coupons/m.test(text) && !/points|Back Up Now/.test(text),
  );
  expect((await app.getStatus(card)).followUps).toMatchObject([
    { kind: 'obproxy-takeover' },
    ...Array(5).fill({ kind: 'credential-import' }),
  ]);
  const [parentMessage, ...fileMessages] = await ada.fetchDirectMessages();
  expect(fileMessages.map(({ thread_ts }) => thread_ts)).toEqual(Array(5).fill(parentMessage?.ts));

  await clickCardAction(ada, finishedCard, 'request-again');
  const reopenedForm = await ada.waitForView(/search:1006/);
  expect(reopenedForm.text()).not.toContain('loyalty');
  await reopenedForm.close();
  expect(await app.controls.listRejectedCalls()).toEqual([]);
});

it('rejects the form when another user has requested one of its clusters, and Check Again excludes that cluster', async () => {
  await selectClusters(ada, 'coupons', 'archive_2024', 'billing');
  const form = await selectNoTarget(await ada.waitForView((modal) => modal.hasField(FIELDS.target)));
  await submitMoveOutForm(linus, 'coupons');
  await fillRequestForm(form);
  await form.submit();
  await form.click(BUTTONS.checkAgain);
  await form.waitForField(FIELDS.phrase);
  await fillRequestForm(form);
  await form.submit();
  const card = await waitForCardAction(ada, 'approve', 'billing');
  expect(getMessageText(card)).toContain('coupons');
  expect(await listRequestedKeys(card)).toEqual(['archive_2024:1004', 'billing:1010']);
});
