/** The proxy in front of Slack goes down during a migration. */

import { afterAll, expect, it } from 'vitest';
import { startAppHarness, submitMoveOutForm } from '../support/app/app-harness.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';
import { waitForClosingMessage } from '../support/slack/closing-message.ts';
import { startHttpProxy } from '../support/system/http-proxy.ts';

const proxy = await startHttpProxy('allow');
const app = await startAppHarness({ proxy: proxy.url });
afterAll(async () => {
  await app.stop();
  await proxy.stop();
});

it('restarts and continues a migration while Slack is unreachable, then posts the missed updates', async () => {
  const { ada, grace, faults } = app;
  faults.inject('hz.moveOut', { kind: 'preceded', action: async () => proxy.setMode('refuse') });
  const card = await submitMoveOutForm(ada, 'payments');
  expect(await ada.fetchDirectMessages()).toEqual([]);
  await clickCardAction(grace, card, 'approve');
  await expect.poll(() => proxy.tunnels.length, { timeout: 20_000 }).toBeGreaterThan(0);
  await expect
    .poll(app.listClusters, { timeout: 20_000 })
    .not.toContainEqual(expect.objectContaining({ name: 'payments', status: 'RUNNING' }));
  await app.restart();
  await expect
    .poll(app.listClusters, { timeout: 20_000 })
    .not.toContainEqual(expect.objectContaining({ name: 'payments' }));
  proxy.setMode('allow');
  await waitForCardAction(ada, 'close-follow-ups', card, { timeoutMs: 30_000 });
  await waitForClosingMessage(ada, card);
  expect(await ada.fetchDirectMessages()).toHaveLength(1);
});
