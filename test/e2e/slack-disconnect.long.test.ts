/** The proxy in front of Slack goes down during a migration. */

import { afterAll, describe, expect, it } from 'vitest';
import { startAppHarness, submitMoveOutForm } from '../support/app/app-harness.ts';
import { clickCardAction, waitForFinishedCard } from '../support/slack/card-driver.ts';
import { waitForClosingMessage } from '../support/slack/closing-message.ts';
import { startHttpProxy } from '../support/system/http-proxy.ts';

const proxy = await startHttpProxy('allow');
const app = await startAppHarness({ proxy: proxy.url });
afterAll(async () => {
  await app.stop();
  await proxy.stop();
});

describe('Moveout', () => {
  it('restarts and continues a migration while Slack is unreachable, then posts the missed updates', async () => {
    const { ada, grace, faults } = app;

    // Slack becomes unreachable right before the move-out, after Ada has received the credential file.
    faults.inject('hz.moveOut', { kind: 'preceded', action: async () => proxy.setMode('refuse') });
    const card = await submitMoveOutForm(ada, 'payments');
    expect(await ada.fetchDirectMessages()).toEqual([]);
    await clickCardAction(grace, card, 'approve');

    // Moveout uses the proxy, and the move-out starts: payments is no longer listed as RUNNING.
    await expect.poll(() => proxy.tunnels.length).toBeGreaterThan(0);
    await expect
      .poll(app.listClusters)
      .not.toContainEqual(expect.objectContaining({ name: 'payments', status: 'RUNNING' }));

    // Without Slack, Moveout starts again and continues until the source no longer lists the cluster.
    await app.restart();
    await expect.poll(app.listClusters).not.toContainEqual(expect.objectContaining({ name: 'payments' }));

    // The card and the thread catch up. The credential file stays the only direct message.
    proxy.setMode('allow');
    await waitForFinishedCard(ada, card);
    await waitForClosingMessage(ada, card);
    expect(await ada.fetchDirectMessages()).toHaveLength(1);
  });
});
