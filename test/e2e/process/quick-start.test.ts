/** Follows the README's quick start with the built program. CI also runs this on Windows and macOS. */
import { describe, expect, it } from 'vitest';
import { SEVERITY_ICONS } from '../../../src/slack/text/icons.ts';
import { openForm } from '../../support/app/app-harness.ts';
import { getMessageText } from '../../support/slack/block-text.ts';
import { clickCardAction, openCardModal, waitForCardAction } from '../../support/slack/card-driver.ts';
import { FIELDS } from '../../support/slack/ids.ts';
import { startDemo } from './demo.ts';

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

    const { ocps } = await controls.fetchOcpPanel();
    const managers = ocps.filter(({ clusters }) => clusters.some(({ key }) => key === 'payments:1001'));
    expect(managers).toMatchObject([{ name: 'sh', clusters: [{ status: 'RUNNING' }] }]);
    expect(demo.stderr()).toBe('');
  });
});
