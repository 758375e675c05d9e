/** After a backup is restored, a request that was canceled since the backup must not start. */

import { cp, rm } from 'node:fs/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startAppHarness, submitMoveOutForm } from '../support/app/app-harness.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';
import { createTempDir } from '../support/system/temp-directory.ts';

const atHour = (hour: number) => new Date(`2026-11-02T${hour}:10:00Z`);

it('pauses a due request from a restored backup until an operator resumes it', async () => {
  vi.useFakeTimers({ toFake: ['Date'], now: atHour(10) });
  const app = await startAppHarness({ env: { MOVEOUT_OFF_PEAK: 'Mon-Sun 22:00-23:30' } });
  onTestFinished(async () => {
    vi.useRealTimers();
    await app.stop();
  });
  const { ada, grace, dataDir } = app;
  const card = await submitMoveOutForm(ada, 'payments');
  await clickCardAction(grace, card, 'approve');
  await ada.waitForReply(card, /22:00/);
  const backupDir = await createTempDir();
  await cp(dataDir, backupDir, { recursive: true });
  await clickCardAction(ada, await waitForCardAction(ada, 'cancel', card), 'cancel');
  await waitForCardAction(ada, 'request-again', card);

  await app.restart(undefined, async () => {
    vi.setSystemTime(atHour(22));
    await rm(dataDir, { recursive: true });
    await cp(backupDir, dataDir, { recursive: true });
  });
  await grace.waitForReply(card, /@U0ADA @U0GRACE .*10:10.*22:10/s);
  const pausedCard = await waitForCardAction(grace, 'resume', card);
  expect(app.getOcpState().tasks).toEqual([]);
  expect(app.log()).toMatch(/"user":"moveout","action":"pause"/);
  await clickCardAction(grace, pausedCard, 'resume');
  await waitForCardAction(grace, 'close-follow-ups', card);
});
