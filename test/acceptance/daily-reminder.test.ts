/** The sentence about the morning after. */
import { setTimeout as pause } from 'node:timers/promises';
import { DateTime } from 'luxon';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startAppHarness, submitMoveOutForm } from '../support/app-harness.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';

/** 09:00 there is 03:30 UTC, so a job that runs in UTC misses it. */
const zone = 'Asia/Kolkata';
const MORNING = /^@U0ADA @U0GRACE\n⚠ .*payments/;

it('At nine in the morning people read what a moved cluster still lacks (with the real node-cron and a set clock)', async () => {
  const scene = await startAppHarness({ useRealCron: true, env: { MOVEOUT_TIMEZONE: zone } });
  onTestFinished(async () => {
    vi.useRealTimers();
    await scene.stop();
  });
  const { ada, grace } = scene;
  const card = await submitMoveOutForm(ada, 'payments');
  await clickCardAction(grace, card, 'approve');
  await waitForCardAction(ada, 'mark-taken-over', card);
  const replies = async () => (await ada.fetchReplies(card.channel, card.ts)).map(getMessageText);
  await ada.waitForReply(card, /^⚠ @U0ADA .*payments/);

  const today = DateTime.fromObject({ hour: 9 }, { zone });
  const nine = today.plus({ days: today > DateTime.now() ? 0 : 1 }).toJSDate();
  // The clock stands still, and node-cron waits for it.
  vi.useFakeTimers({ toFake: ['Date'], now: nine.getTime() - 100 });
  await scene.restart();
  // Time for what the restart posts.
  await pause(700);
  expect(await replies()).not.toContainEqual(expect.stringMatching(MORNING));
  vi.setSystemTime(nine);
  await ada.waitForReply(card, MORNING);
});
