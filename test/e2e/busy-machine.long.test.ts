/** The harness must tolerate a process that stands still for seconds, and yet report a click that is lost. */
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { submitMoveOutForm } from '../support/app/app-harness.ts';
import { startApp } from '../support/app/test-app.ts';
import { clickCardAction } from '../support/slack/card-driver.ts';

/** Longer than the five seconds that the bot waits for a pong, or for a response to `views.open`. */
const DELAY_MS = 5_500;

function blockEventLoop(durationMs: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, durationMs);
}

async function startWithRequest() {
  const app = await startApp();
  return { ...app, card: await submitMoveOutForm(app.ada, 'payments') };
}

describe("a test's click on Approve", () => {
  it('approves the request after the process has stood still', async () => {
    const { grace, card, waitForStatus } = await startWithRequest();
    // The socket's deadline applies only from its first pong, which comes after 1.7 seconds.
    await sleep(2_000);
    blockEventLoop(DELAY_MS);

    await clickCardAction(grace, card, 'approve');

    await waitForStatus(card, ({ progress }) => progress.done === 1);
  });

  it('approves the request although the modal opens late', async () => {
    const { grace, card, controls, waitForStatus } = await startWithRequest();
    await controls.injectFault({ kind: 'delay', method: 'views.open', ms: DELAY_MS });

    await clickCardAction(grace, card, 'approve');

    await waitForStatus(card, ({ progress }) => progress.done === 1);
  });

  it("fails with Slack's error if the bot does not receive it", async () => {
    const { grace, card, restart } = await startWithRequest();

    const clickWhileStopped = restart(undefined, () => clickCardAction(grace, card, 'approve'));

    await expect(clickWhileStopped).rejects.toThrow('dispatch_failed');
  });
});
