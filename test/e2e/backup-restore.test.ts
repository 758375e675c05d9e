/**
 * After Moveout's own data is restored from a backup, a request that was canceled since the backup must not
 * start. Moveout notices the restore because its stored heartbeat is more than 15 minutes old.
 */

import { cp, rm } from 'node:fs/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { startAppHarness, submitMoveOutForm } from '../support/app/app-harness.ts';
import { clickCardAction, waitForCardAction, waitForFinishedCard } from '../support/slack/card-driver.ts';
import { createTempDir } from '../support/system/temp-directory.ts';

/** Returns ten minutes past the hour, in UTC, which is also the time zone of the off-peak hours. */
const getTenPast = (hour: number) => new Date(`2026-11-02T${hour}:10:00Z`);

describe('a restored backup', () => {
  it('pauses a request that is due until an operator resumes it, because it may have been canceled', async () => {
    vi.useFakeTimers({ toFake: ['Date'], now: getTenPast(10) });
    const app = await startAppHarness({ env: { MOVEOUT_OFF_PEAK: 'Mon-Sun 22:00-23:30' } });
    onTestFinished(async () => {
      vi.useRealTimers();
      await app.stop();
    });
    const { ada, grace, dataDir } = app;

    // At 10:10, the request is approved for 22:00, backed up, and then canceled.
    const card = await submitMoveOutForm(ada, 'payments');
    await clickCardAction(grace, card, 'approve');
    await ada.waitForReply(card, /22:00/);
    const backupDir = await createTempDir();
    // A running bot may still be recording that reply, and rename a file in the middle of the copy.
    await app.restart(undefined, () => cp(dataDir, backupDir, { recursive: true }));
    await clickCardAction(ada, await waitForCardAction(ada, 'cancel', card), 'cancel');
    await waitForCardAction(ada, 'request-again', card);

    // At 22:10, Moveout starts on the backup, in which the request is due.
    await app.restart(undefined, async () => {
      vi.setSystemTime(getTenPast(22));
      await rm(dataDir, { recursive: true });
      await cp(backupDir, dataDir, { recursive: true });
    });

    // The alert tells the requester and the approver which time is missing, and OCP has started no task.
    await grace.waitForReply(card, /@U0ADA @U0GRACE .*10:10.*22:10/s);
    const pausedCard = await waitForCardAction(grace, 'resume', card);
    expect(app.getOcpState().tasks).toEqual([]);
    expect(app.log()).toMatch(/"user":"moveout","action":"pause"/);

    await clickCardAction(grace, pausedCard, 'resume');
    await waitForFinishedCard(grace, card);
  });
});
