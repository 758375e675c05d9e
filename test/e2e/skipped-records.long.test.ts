/**
 * Moveout skips a stored request that it cannot parse. Whatever lists requests or follow-ups may then be
 * incomplete, and must say so.
 */

import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { SKIPPED_RECORDS_WARNING } from '../../src/slack/views/commands/commands.ts';
import { captureEphemeralReply, submitMoveOutForm } from '../support/app/app-harness.ts';
import { startApp } from '../support/app/test-app.ts';
import {
  clickCardAction,
  clickCardButton,
  getRequestId,
  openCardModal,
  waitForCardAction,
} from '../support/slack/card-driver.ts';

/** The bold part of the warning. */
const [, HEADLINE] = SKIPPED_RECORDS_WARNING.split('*');

describe('a corrupt record', () => {
  it.each(['active', 'archive'])(
    'causes a warning in every list and in App Home if it is in %s/',
    async (folder) => {
      const { ada, dataDir, restart } = await startApp();
      const run = (command: string) =>
        captureEphemeralReply(ada, () => ada.runCommand(`/moveout ${command}`));
      expect(await run('status')).not.toContain(HEADLINE);

      // The file is damaged while Moveout is stopped.
      await restart(undefined, async () => {
        await mkdir(join(dataDir, folder), { recursive: true });
        await writeFile(join(dataDir, folder, 'MO-AAAAAA.json'), '{');
      });

      // A typed action, such as `pause`, lists the open requests too.
      for (const command of ['status', 'status payments', 'list', 'history', 'pause']) {
        expect(await run(command), command).toContain(HEADLINE);
      }
      expect((await ada.openHome()).text()).toContain(HEADLINE);
    },
  );

  it('causes a warning in the summary of another request', async () => {
    const { ada, grace, dataDir, restart } = await startApp();
    await clickCardAction(grace, await submitMoveOutForm(ada, 'payments'), 'approve');
    const card = await waitForCardAction(ada, 'summary', 'payments');
    expect((await openCardModal(grace, card, 'summary')).text()).not.toContain(HEADLINE);

    await restart(undefined, () => writeFile(join(dataDir, 'active', 'MO-AAAAAA.json'), '{'));

    expect((await openCardModal(ada, card, 'summary')).text()).toContain(HEADLINE);
  });
});

it('says that a card is out of date if its request is no longer stored', async () => {
  const { ada, grace, dataDir, restart } = await startApp();
  const card = await submitMoveOutForm(ada, 'payments');

  await restart(undefined, () => rm(join(dataDir, 'active', `${getRequestId(card)}.json`)));

  expect(await captureEphemeralReply(grace, () => clickCardButton(grace, card, 'approve'))).toContain(
    'out of date',
  );
});
