/**
 * Close Follow-Ups, from every place that offers it. A migrated cluster with backups has two routine
 * follow-ups, which only a user can close: `credential-import` and `backup-check`.
 */

import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { MessageSnapshot } from '../../src/simulators/slack/shared/protocol.ts';
import { PHASE_ICONS } from '../../src/slack/text/icons.ts';
import {
  type AppHarness,
  captureEphemeralReply,
  openForm,
  submitMigrationForm,
  submitMoveOutForm,
} from '../support/app/app-harness.ts';
import { serveExampleOcps, startApp } from '../support/app/test-app.ts';
import { listActionIds } from '../support/slack/button-finder.ts';
import {
  clickAndReadDenial,
  clickCardAction,
  getRequestId,
  openCardModal,
  waitForCardAction,
  waitForCardIcon,
  waitForConfirmation,
} from '../support/slack/card-driver.ts';
import { BUTTONS, CHANNEL, FIELDS } from '../support/slack/ids.ts';
import type { ModalDriver } from '../support/slack/modal-driver.ts';

const CLOSE = 'close-follow-ups';

/** Migrates clusters to OCP sh, and returns the card once it offers Close Follow-Ups. */
async function migrateUntilFollowUps(app: AppHarness, clusters: string) {
  await openForm(app.ada, clusters);
  await submitMigrationForm(app.ada);
  return approveAndFinish(app, await waitForCardAction(app.ada, 'approve', 'OCP sh'));
}

async function approveAndFinish({ ada, grace, reconcile }: AppHarness, card: MessageSnapshot) {
  await clickCardAction(grace, card, 'approve');
  await waitForCardAction(ada, 'summary', card);
  await reconcile(card);
  return waitForCardAction(ada, CLOSE, card);
}

/** Returns the reply that Ada receives. */
async function fetchReply({ ada }: AppHarness, text: string) {
  await captureEphemeralReply(ada, () => ada.runCommand(`/moveout ${text}`));
  return ada.waitForMessage(CHANNEL, ({ ephemeral }) => ephemeral === true);
}

/** Checks these kinds of follow-ups in the confirmation, and submits it. */
async function submitKinds(modal: ModalDriver, ...kinds: string[]) {
  for (const kind of kinds) await modal.check(FIELDS.followUpKinds, kind);
  await modal.submit();
}

const offersClosing = ({ blocks }: Pick<MessageSnapshot, 'blocks'>) =>
  listActionIds(blocks).includes(BUTTONS.closeFollowUps);

describe('Close Follow-Ups', () => {
  it('is offered by every `status` command after a restart, until nothing is open and the request is archived', async () => {
    // OCP masks the storage key of the tenant `ledger` of billing, so its missing backups are a third
    // follow-up.
    const app = await startApp();
    const card = await migrateUntilFollowUps(app, 'billing');
    await app.restart();

    for (const command of ['status billing', 'status hz', 'status sh', `status ${getRequestId(card)}`]) {
      expect(offersClosing(await fetchReply(app, command)), command).toBe(true);
    }
    const status = await fetchReply(app, 'status');

    // Someone sets up the missing backups in the console. Only the check that the click starts can notice
    // that, and it leaves the two routine follow-ups.
    await app.controls.runConsoleActions('set-up-backups/sh/billing:1010');
    const modal = await openCardModal(app.ada, status, CLOSE);
    expect(modal.listOptionValues(FIELDS.followUpKinds)).toEqual(['credential-import', 'backup-check']);

    await submitKinds(modal, 'backup-check', 'credential-import');
    await modal.waitUntilClosed();

    // The request is archived. A new status has no button, and that of the earlier status is denied.
    await expect.poll(() => readdir(join(app.dataDir, 'active'))).toEqual([]);
    expect(offersClosing(await fetchReply(app, 'status'))).toBe(false);
    await clickAndReadDenial(app.ada, status, CLOSE);
  });

  it('is denied to a guest in App Home, and disappears from there once a member has closed everything', async () => {
    const app = await startApp();
    const { ada, guest } = app;
    await migrateUntilFollowUps(app, 'payments');

    await (await guest.openHome()).click(BUTTONS.closeFollowUps);
    await expect.poll(app.log).toMatch(/denied.*U0GUEST.*close-follow-ups/);

    await (await ada.openHome()).click(BUTTONS.closeFollowUps);
    await submitKinds(await waitForConfirmation(ada, CLOSE), 'backup-check', 'credential-import');
    await ada.waitForHome(({ view }) => !offersClosing(view));
  });

  it('confirms a takeover without calling it an override if the only configured OCP is the source', async () => {
    const app = await startApp({
      env: { MOVEOUT_PRACTICE: 'yes', MOVEOUT_OCP_PACE_MS: '1', ...(await serveExampleOcps(['hz'])) },
    });
    const card = await approveAndFinish(app, await submitMoveOutForm(app.ada, 'payments'));

    // Moveout cannot see the OCP that takes the cluster over, so the user contradicts nothing that it
    // observes.
    const modal = await openCardModal(app.ada, card, CLOSE);
    expect(modal.text()).not.toMatch(/override/i);

    // These are all the follow-ups of a move-out without a target, and none of them needs a reason.
    await submitKinds(modal, 'unmanaged', 'backup-setup', 'credential-import');
    await waitForCardIcon(app.ada, PHASE_ICONS.completed, card);
    expect((await app.getStatus(card)).followUps).toEqual([]);
  });
});
