/** What users see in Slack when Moveout cannot classify or delete a cluster's hosts. */

import { expect, it, onTestFinished } from 'vitest';
import { getOcpByName } from '../../src/engine/ocp-lookup.ts';
import type { OcpClient } from '../../src/ports/ocp-client.ts';
import { formatDecision } from '../../src/slack/text/decisions.ts';
import { failWith, NO_RESPONSE } from '../fixtures/engine.ts';
import {
  fillRequestForm,
  openMoveOutForm,
  startAppHarness,
  submitMigrationForm,
} from '../support/app-harness.ts';
import { getMessageText, stripMrkdwn } from '../support/slack/block-text.ts';
import {
  clickCardAction,
  clickCardButton,
  openCardModal,
  waitForCardAction,
  waitForConfirmation,
} from '../support/slack/card-driver.ts';
import { waitForClosingMessage } from '../support/slack/closing-message.ts';
import { FIELDS } from '../support/slack/ids.ts';

it('allows no target while a third OCP is unreachable, tells approvers why the hosts stay, and lists them at the end', async () => {
  const app = await startAppHarness({
    otherOcps: [{ ...getOcpByName({ ocps: [] }, 'bj'), listClusters: failWith(NO_RESPONSE) }],
  });
  onTestFinished(app.stop);
  const { ada, grace } = app;
  const form = await openMoveOutForm(ada, 'payments');
  await form.select(FIELDS.target, 'sh');
  await form.waitFor(() => !form.hasField(FIELDS.phrase));
  await form.submit();
  expect(form.errors).toEqual({ [FIELDS.target]: expect.stringMatching(/OCP bj.*OCP_NAMES/) });
  await form.close();

  const formWithoutTarget = await openMoveOutForm(ada, 'payments');
  await fillRequestForm(formWithoutTarget);
  await formWithoutTarget.submit();
  const card = await waitForCardAction(grace, 'approve', 'payments');
  expect.soft(getMessageText(card)).toMatch(/payments-a1.*OCP bj/);
  await clickCardAction(grace, card, 'approve');
  await waitForClosingMessage(ada, card);
  await ada.waitForReply(card, /^• (?=.*OCP hz).*payments-a1/m);
});

it('records Take Over Anyway as an override in the thread, the summary and the audit log', async () => {
  const ignoreDeletions = (ocp: OcpClient): OcpClient => ({
    ...ocp,
    deleteHosts: async () => undefined,
    moveOut: (id, params) => ocp.moveOut(id, { ...params, deleteHostIds: [] }),
  });
  const app = await startAppHarness({ timeouts: { hostDeletionMs: 200 }, wrapOcp: ignoreDeletions });
  onTestFinished(app.stop);
  const { ada, grace } = app;
  await ada.runCommand('/moveout payments');
  await submitMigrationForm(ada);
  const card = await waitForCardAction(grace, 'approve', 'payments');
  await clickCardAction(grace, card, 'approve');
  await clickCardButton(grace, await waitForCardAction(grace, 'take-over-anyway', card), 'take-over-anyway');
  await (await waitForConfirmation(grace, 'take-over-anyway')).submit();

  await waitForClosingMessage(ada, card);
  // Moveout has not read the inventory since the override.
  await ada.waitForReply(card, /^• .*\bmay\b.*payments-a1/m);
  const status = await app.getStatus(card);
  const override = status.decisions.find(({ action }) => action === 'take-over-anyway');
  if (override === undefined) throw new Error('The override was not recorded.');
  const decision = stripMrkdwn(formatDecision(override, { status }));
  expect.soft(decision).toContain('@U0GRACE');
  const thread = (await ada.fetchReplies(card.channel, card.ts)).map(getMessageText);
  expect.soft(thread).toContainEqual(expect.stringContaining(decision));
  expect.soft(app.log()).toContain('"user":"U0GRACE","action":"take-over-anyway"');
  const summary = await openCardModal(ada, await waitForCardAction(ada, 'summary', card), 'summary');
  expect(summary.text()).toContain(decision);
});
