/** Follows the README's quick start with the built program. CI also runs this on Windows and macOS. */
import { describe, expect, it } from 'vitest';
import { SEVERITY_ICONS } from '../../../src/slack/text/icons.ts';
import { openForm, submitMigrationForm } from '../../support/app/app-harness.ts';
import { getMessageText } from '../../support/slack/block-text.ts';
import { clickCardAction, openCardModal, waitForCardAction } from '../../support/slack/card-driver.ts';
import { SlackSimulatorControls } from '../../support/slack/control-client.ts';
import { FIELDS } from '../../support/slack/ids.ts';
import { UserDriver } from '../../support/slack/user-driver.ts';
import { startCommand } from './command.ts';

async function startDemo() {
  const demo = await startCommand('start', { MOVEOUT_OCP_PACE_MS: '0' });
  const url = await demo.waitForOutput(/http:\/\/127\.0\.0\.1:\d+\//);
  return {
    demo,
    url,
    ada: new UserDriver(url, 'U0ADA'),
    grace: new UserDriver(url, 'U0GRACE'),
    controls: new SlackSimulatorControls(url),
  };
}

describe('the quick start', () => {
  it('migrates payments from hz to sh in the demo, without a warning', async () => {
    const { demo, url, ada, grace, controls } = await startDemo();
    expect((await fetch(`${url}page.js`)).status).toBe(200);

    // Ada requests the migration. Neither the form nor the card may scare a newcomer with a warning.
    const form = await openForm(ada, 'payments');
    // The SSH credential and the approver are preselected.
    await form.type(FIELDS.key, 'Demo-Key-2026');
    await form.type(FIELDS.reason, 'Trying it out');
    await form.type(FIELDS.phrase, 'move out');
    expect(form.text()).not.toContain(SEVERITY_ICONS.warning);
    await form.submit();

    const card = await waitForCardAction(ada, 'approve', 'payments');
    expect(getMessageText(card)).not.toContain(SEVERITY_ICONS.warning);

    // Grace approves. Both follow-ups, about the credential import and the backups, need no real work in the demo.
    await clickCardAction(grace, card, 'approve');
    const finishedCard = await waitForCardAction(ada, 'summary', card);
    const followUps = await openCardModal(grace, finishedCard, 'close-follow-ups');
    expect(followUps.text().match(/The demo only needs/g)).toHaveLength(1);

    // Only OCP sh lists the cluster now, and the terminal shows no warning either.
    const { ocps } = await controls.fetchOcpPanel();
    const managers = ocps.filter(({ clusters }) => clusters.some(({ key }) => key === 'payments:1001'));
    expect(managers).toMatchObject([{ name: 'sh', clusters: [{ status: 'RUNNING' }] }]);
    expect(demo.stderr()).toBe('');
  });

  it('offers the broken SSH credential only after the user has asked for that failure', async () => {
    const { ada, controls } = await startDemo();
    const ordinaryForm = await openForm(ada, 'payments');
    expect(ordinaryForm.listOptionValues(FIELDS.credential)).toHaveLength(1);
    await ordinaryForm.close();

    await controls.runConsoleActions('add-broken-credential/sh');

    const form = await openForm(ada, 'payments');
    expect(form.listOptionValues(FIELDS.credential)).toHaveLength(2);
  });

  it('stalls the takeover of payments while OCP sh cannot ping its hosts, and completes it on a retry afterward', async () => {
    const { ada, grace, controls } = await startDemo();
    await controls.runConsoleActions('block-icmp/sh');

    await openForm(ada, 'payments');
    await submitMigrationForm(ada);
    const card = await waitForCardAction(ada, 'approve', 'payments');
    await clickCardAction(grace, card, 'approve');
    // The card offers Retry only while the migration is stalled.
    const stalledCard = await waitForCardAction(ada, 'retry', card);

    await controls.runConsoleActions('undo-block-icmp/sh');
    const retryForm = await openCardModal(grace, stalledCard, 'retry');
    await retryForm.submit();

    // It offers Summary only once the request has ended.
    await waitForCardAction(ada, 'summary', card);
  });
});
