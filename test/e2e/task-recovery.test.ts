/** The recovery actions for a failed move-out task. */

import { afterAll, expect, it } from 'vitest';
import type { MessageSnapshot } from '../../src/simulators/slack/shared/protocol.ts';
import { captureEphemeralReply, startAppHarness, submitMoveOutForm } from '../support/app-harness.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';
import { waitForClosingMessage } from '../support/slack/closing-message.ts';

const app = await startAppHarness({ env: { MOVEOUT_ADMINS: 'U0OUTSIDE' } });
afterAll(() => app.stop());
const { ada, linus, olga } = app;

/** Starts a move-out whose host goes offline after the preflight, and returns the stalled card. */
async function startStalledMigration(cluster: string, hostId: number) {
  const takeHostOffline = () => app.setHostStatus(hostId, 'OFFLINE');
  app.faults.inject('hz.moveOut', { kind: 'preceded', action: takeHostOffline });
  const card = await submitMoveOutForm(ada, cluster);
  await clickCardAction(app.grace, card, 'approve');
  return waitForCardAction(ada, 'retry', card);
}

/** Skips the failed subtask, and waits until the next one fails on the same offline host. */
async function skipSubtask(card: MessageSnapshot) {
  await clickCardAction(linus, card, 'skip');
  // A new failure changes the version token in the button's value.
  return app.grace.waitForMessage(
    card.channel,
    (message) =>
      message.ts === card.ts && ![undefined, getSkipButtonValue(card)].includes(getSkipButtonValue(message)),
  );
}
const getSkipButtonValue = ({ blocks }: MessageSnapshot) => /"skip\|[^"]*"/.exec(JSON.stringify(blocks))?.[0];

it('names a host that remains in the source after Skip in the checklist', async () => {
  const card = await startStalledMigration('logistics', 4402);
  await clickCardAction(linus, await skipSubtask(card), 'skip');
  await waitForClosingMessage(ada, card);
  await ada.waitForReply(card, /^• (?=.*OCP hz).*logistics-c1/m);
});

it('lets an administrator outside the channel hand off a migration', async () => {
  const card = await startStalledMigration('archive_2024', 4301);
  await captureEphemeralReply(
    olga,
    () => olga.runCommand('/moveout status archive_2024', 'C0GENERAL'),
    'C0GENERAL',
  );
  await clickCardAction(olga, await olga.waitForMessage('C0GENERAL', /archive_2024/), 'hand-off');
  expect(getMessageText(await waitForCardAction(ada, 'summary', card))).toContain('@U0OUTSIDE');
});
