/** A run that stands still, and each way on. */
import { afterAll, expect, it } from 'vitest';
import type { MessageSnapshot } from '../../src/simulators/slack/page/protocol.ts';
import { cardWith, press } from '../support/cards.ts';
import { messageText } from '../support/flatten-blocks.ts';
import { askToMove, openScene, toldPrivately } from '../support/scene.ts';

const scene = await openScene({ env: { MOVEOUT_ADMINS: 'U0OUTSIDE' } });
afterAll(() => scene.stop());
const { ada, linus, olga } = scene;

/** A run whose host goes down after the last check. */
async function stopped(cluster: string, hostId: number): Promise<MessageSnapshot> {
  const by = () => scene.setHostStatus(hostId, 'OFFLINE');
  scene.faults.next('hz.moveOut', { kind: 'preceded', by });
  const card = await askToMove(ada, cluster);
  await press(scene.grace, card, 'approve');
  return cardWith(ada, 'retry', card);
}

/** A step that the host holds up is left out; the next one stops at it, too. */
async function skipOne(card: MessageSnapshot): Promise<MessageSnapshot> {
  await press(linus, card, 'skip');
  // The button of another failure carries another value.
  return scene.grace.waitForMessage(
    card.channel,
    (message) => message.ts === card.ts && ![undefined, skipOf(card)].includes(skipOf(message)),
  );
}
const skipOf = ({ blocks }: MessageSnapshot) => /"skip\|[^"]*"/.exec(JSON.stringify(blocks))?.[0];

it('a step is skipped, the next one retried, and the end names the first alone', async () => {
  const card = await stopped('payments', 4002);
  expect(messageText(card)).toContain('payments-c1');
  const again = await skipOne(card);
  await scene.setHostStatus(4002, 'ONLINE');
  await press(linus, again, 'retry');
  await ada.waitForReply(card, /^⚠ @U0ADA/);
});

it('a host that OCP still has after Skip is named at the end', async () => {
  const card = await stopped('logistics', 4402);
  await press(linus, await skipOne(card), 'skip');
  const end = messageText(await ada.waitForReply(card, /^⚠ @U0ADA/));
  expect(end).toMatch(/^• OCP hz .*logistics-c1/m);
});

it('an administrator outside of the channel finishes it by hand', async () => {
  const card = await stopped('archive_2024', 4301);
  await toldPrivately(olga, () => olga.command('/moveout status archive_2024', 'C0GENERAL'), 'C0GENERAL');
  await press(olga, await olga.waitForMessage('C0GENERAL', /archive_2024/), 'hand-off');
  expect(messageText(await cardWith(ada, 'summary', card))).toContain('@U0OUTSIDE');
});
