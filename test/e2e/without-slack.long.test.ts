/** Slack behind a proxy that goes away: runs are followed, the bot starts without Slack, and nothing is missing in the end. */
import { afterAll, expect, it } from 'vitest';
import { cardWith, press } from '../support/cards.ts';
import { openProxy } from '../support/http-proxy.ts';
import { askToMove, openScene } from '../support/scene.ts';

const proxy = await openProxy('let');
const scene = await openScene({ proxy: proxy.url });
afterAll(async () => {
  await scene.stop();
  await proxy.stop();
});

it('starts without Slack, follows its run, and tells everything later', async () => {
  const { ada, grace, faults } = scene;
  faults.next('hz.moveOut', { kind: 'preceded', by: async () => proxy.change('refuse') });
  const card = await askToMove(ada, 'payments');
  expect(await ada.directMessages()).toEqual([]);
  await press(grace, card, 'approve');
  await expect.poll(() => proxy.tunnels.length, { timeout: 20_000 }).toBeGreaterThan(0);
  await expect
    .poll(scene.listClusters, { timeout: 20_000 })
    .not.toContainEqual(expect.objectContaining({ name: 'payments', status: 'RUNNING' }));
  await scene.restart();
  await expect
    .poll(scene.listClusters, { timeout: 20_000 })
    .not.toContainEqual(expect.objectContaining({ name: 'payments' }));
  proxy.change('let');
  await cardWith(ada, 'mark-taken-over', card, { timeoutMs: 30_000 });
  await ada.waitForReply(card, /^⚠ @U0ADA/);
  expect(await ada.directMessages()).toHaveLength(1);
});
