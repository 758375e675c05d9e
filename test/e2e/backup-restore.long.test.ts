/** Somebody puts an old copy of the data back: a move that was cancelled since must not begin. */
import { cp, rm } from 'node:fs/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startAppHarness, submitMoveOutForm } from '../support/app-harness.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';
import { createTempDir } from '../support/temp-directory.ts';

const atHour = (hour: number) => new Date(`2026-11-02T${hour}:10:00Z`);

it('what an old copy would begin waits until somebody presses Continue', async () => {
  vi.useFakeTimers({ toFake: ['Date'], now: atHour(10) });
  const scene = await startAppHarness({ env: { MOVEOUT_OFF_PEAK: 'Mon-Sun 22:00-23:30' } });
  onTestFinished(async () => {
    vi.useRealTimers();
    await scene.stop();
  });
  const { ada, grace, dataDir } = scene;
  const card = await submitMoveOutForm(ada, 'payments');
  await clickCardAction(grace, card, 'approve');
  await ada.waitForReply(card, /22:00/);
  const copy = await createTempDir();
  await cp(dataDir, copy, { recursive: true });
  await clickCardAction(ada, await waitForCardAction(ada, 'cancel', card), 'cancel');
  await waitForCardAction(ada, 'request-again', card);

  await scene.restart(undefined, async () => {
    vi.setSystemTime(atHour(22));
    await rm(dataDir, { recursive: true });
    await cp(copy, dataDir, { recursive: true });
  });
  await grace.waitForReply(card, /@U0ADA @U0GRACE .*10:10.*22:10/);
  const paused = await waitForCardAction(grace, 'resume', card);
  expect(scene.getOcpState().tasks).toEqual([]);
  expect(scene.log()).toMatch(/"person":"moveout","what":"paused"/);
  await clickCardAction(grace, paused, 'resume');
  await waitForCardAction(grace, 'mark-taken-over', card);
});
