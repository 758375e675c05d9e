/** Slack behind a proxy that goes away: runs are followed, the bot starts without Slack, and nothing is missing in the end. */
import { afterAll, expect, it } from 'vitest';
import { startAppHarness, submitMoveOutForm } from '../support/app-harness.ts';
import { startHttpProxy } from '../support/http-proxy.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';

const proxy = await startHttpProxy('let');
const scene = await startAppHarness({ proxy: proxy.url });
afterAll(async () => {
  await scene.stop();
  await proxy.stop();
});

it('starts without Slack, follows its run, and tells everything later', async () => {
  const { ada, grace, faults } = scene;
  faults.inject('hz.moveOut', { kind: 'preceded', action: async () => proxy.setMode('refuse') });
  const card = await submitMoveOutForm(ada, 'payments');
  expect(await ada.fetchDirectMessages()).toEqual([]);
  await clickCardAction(grace, card, 'approve');
  await expect.poll(() => proxy.tunnels.length, { timeout: 20_000 }).toBeGreaterThan(0);
  await expect
    .poll(scene.listClusters, { timeout: 20_000 })
    .not.toContainEqual(expect.objectContaining({ name: 'payments', status: 'RUNNING' }));
  await scene.restart();
  await expect
    .poll(scene.listClusters, { timeout: 20_000 })
    .not.toContainEqual(expect.objectContaining({ name: 'payments' }));
  proxy.setMode('let');
  await waitForCardAction(ada, 'mark-taken-over', card, { timeoutMs: 30_000 });
  await ada.waitForReply(card, /^⚠ @U0ADA/);
  expect(await ada.fetchDirectMessages()).toHaveLength(1);
});
