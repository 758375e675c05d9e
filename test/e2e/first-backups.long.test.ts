/** A generated cluster whose tenants back up to NFS, and a V4.3.5 target. */
import { expect, it } from 'vitest';
import { buildRehearsalInventory } from '../fixtures/large-inventory.ts';
import { captureEphemeralReply, openForm, submitMigrationForm } from '../support/app-harness.ts';
import { clickCardAction, confirmCredentialImport, waitForCardAction } from '../support/slack/card-driver.ts';
import { FIELDS } from '../support/slack/ids.ts';
import { startApp, writeInventory } from '../support/test-app.ts';

it('starts no backup if the box is unchecked, and lets the shutdown wait for one', async () => {
  const env = { MOVEOUT_INVENTORY: await writeInventory(buildRehearsalInventory(1)) };
  const { ada, grace, controls } = await startApp({ env });
  const form = await openForm(ada, 'shop01');
  await form.waitForChange(() => form.uncheck(FIELDS.firstBackups));
  await submitMigrationForm(ada);
  const card = await waitForCardAction(ada, 'approve', 'shop01');
  await clickCardAction(grace, card, 'approve');
  await confirmCredentialImport(ada, await waitForCardAction(ada, 'summary', card));

  const fetchVerdict = () => captureEphemeralReply(ada, () => ada.runCommand('/moveout status hz'));
  expect(await fetchVerdict()).not.toMatch(/^✅/);
  await controls.runConsoleActions('back-up-now/sh/shop01:1');
  await expect.poll(fetchVerdict, { interval: 500 }).toMatch(/^✅/);
});
