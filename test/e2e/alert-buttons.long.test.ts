/** Clicks on an alert, through Bolt. Ada requests, Grace approves, and a guest may not operate a request. */

import { afterAll, describe, expect, it } from 'vitest';
import type { MessageSnapshot } from '../../src/simulators/slack/shared/protocol.ts';
import { SEVERITY_ICONS } from '../../src/slack/text/icons.ts';
import { startAppHarness, submitMigrationForm } from '../support/app/app-harness.ts';
import { buildRejectionFault, NO_RESPONSE } from '../support/app/fault-injector.ts';
import {
  clickAndReadDenial,
  clickCardAction,
  listCardActions,
  openCardModal,
  waitForCardAction,
} from '../support/slack/card-driver.ts';
import { waitForClosingMessage } from '../support/slack/closing-message.ts';
import { FIELDS } from '../support/slack/ids.ts';

const app = await startAppHarness();
afterAll(() => app.stop());
const { ada, grace, guest, faults } = app;

const offersRollback = (message: MessageSnapshot) => listCardActions(message).includes('roll-back');

/** Migrates a cluster to OCP sh, which keeps rejecting the takeover. Returns the card and the alert. */
async function failTakeover(cluster: string) {
  faults.clear();
  faults.inject('sh.takeOver', buildRejectionFault('Its disk is full.'), 9);

  await ada.runCommand(`/moveout ${cluster}`);
  const form = await submitMigrationForm(ada);
  const card = await waitForCardAction(ada, 'approve', cluster);
  await form.close();
  await clickCardAction(grace, card, 'approve');
  return { card, alert: await ada.waitForReply(card, offersRollback) };
}

describe('the alert about a rejected takeover', () => {
  it('lets an operator roll the migration back, and then loses its buttons', async () => {
    const { card, alert } = await failTakeover('analytics');

    // The cluster is unmanaged, so the alert also goes to the channel. It links to the OCP's console.
    expect(alert.broadcast).toBe(true);
    expect(JSON.stringify(alert.blocks)).toContain(`<${app.slack.ocpPanelUrl}|`);

    await clickAndReadDenial(guest, alert, 'roll-back');

    // The confirmation warns that someone may have taken the cluster over in the unreachable target's
    // console.
    faults.inject('sh.listClusters', NO_RESPONSE, 99);
    const confirmation = await openCardModal(grace, alert, 'roll-back');
    expect(confirmation.text()).toMatch(new RegExp(`${SEVERITY_ICONS.warning}.*OCP sh`));
    faults.clear();

    // To take the cluster back, the source must add its hosts again, which needs an SSH credential.
    await confirmation.select(FIELDS.credential, /ops-ssh/);
    await confirmation.submit();
    await waitForClosingMessage(ada, card);

    expect((await app.getStatus(card)).phase).toBe('rolled-back');
    await ada.waitForReply(
      card,
      (message) => message.ts === alert.ts && listCardActions(message).length === 0,
    );
  });

  it('only points to the card, and stores no decision, if a newer alert has replaced it', async () => {
    const { card, alert } = await failTakeover('payments');

    // Slack refuses all edits, so the first alert keeps its buttons when a failed retry causes a second one.
    await app.controls.injectFault({
      kind: 'fail',
      method: 'chat.update',
      error: 'edit_window_closed',
      times: 1_000,
    });
    await (await openCardModal(ada, alert, 'retry')).submit();
    await ada.waitForMessage(card.channel, (message) => message.ts > alert.ts && offersRollback(message));
    const { id, decisions } = await app.getStatus(card);

    // The notice points to the card by its request's ID.
    expect(await clickAndReadDenial(ada, alert, 'roll-back')).toContain(id);
    expect((await app.getStatus(card)).decisions).toEqual(decisions);
  });
});
