/** A run that stands still, and each way on. */
import { afterAll, expect, it } from 'vitest';
import type { MessageSnapshot } from '../../src/simulators/slack/shared/protocol.ts';
import { captureEphemeralReply, startAppHarness, submitMoveOutForm } from '../support/app-harness.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';

const scene = await startAppHarness({ env: { MOVEOUT_ADMINS: 'U0OUTSIDE' } });
afterAll(() => scene.stop());
const { ada, linus, olga } = scene;

/** A run whose host goes down after the last check. */
async function stopped(cluster: string, hostId: number): Promise<MessageSnapshot> {
  const by = () => scene.setHostStatus(hostId, 'OFFLINE');
  scene.faults.inject('hz.moveOut', { kind: 'preceded', action: by });
  const card = await submitMoveOutForm(ada, cluster);
  await clickCardAction(scene.grace, card, 'approve');
  return waitForCardAction(ada, 'retry', card);
}

/** A step that the host holds up is left out; the next one stops at it, too. */
async function skipOne(card: MessageSnapshot): Promise<MessageSnapshot> {
  await clickCardAction(linus, card, 'skip');
  // The button of another failure carries another value.
  return scene.grace.waitForMessage(
    card.channel,
    (message) => message.ts === card.ts && ![undefined, skipOf(card)].includes(skipOf(message)),
  );
}
const skipOf = ({ blocks }: MessageSnapshot) => /"skip\|[^"]*"/.exec(JSON.stringify(blocks))?.[0];

it('a step is skipped, the next one retried, and the end names the first alone', async () => {
  const card = await stopped('payments', 4002);
  expect(getMessageText(card)).toContain('payments-c1');
  const again = await skipOne(card);
  await scene.setHostStatus(4002, 'ONLINE');
  await clickCardAction(linus, again, 'retry');
  await ada.waitForReply(card, /^⚠ @U0ADA/);
});

it('a host that OCP still has after Skip is named at the end', async () => {
  const card = await stopped('logistics', 4402);
  await clickCardAction(linus, await skipOne(card), 'skip');
  const end = getMessageText(await ada.waitForReply(card, /^⚠ @U0ADA/));
  expect(end).toMatch(/^• OCP hz .*logistics-c1/m);
});

it('an administrator outside of the channel finishes it by hand', async () => {
  const card = await stopped('archive_2024', 4301);
  await captureEphemeralReply(
    olga,
    () => olga.runCommand('/moveout status archive_2024', 'C0GENERAL'),
    'C0GENERAL',
  );
  await clickCardAction(olga, await olga.waitForMessage('C0GENERAL', /archive_2024/), 'hand-off');
  expect(getMessageText(await waitForCardAction(ada, 'summary', card))).toContain('@U0OUTSIDE');
});
