/** Acceptance test for the daily reminder about open follow-ups. */
import { DateTime } from 'luxon';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startAppHarness, submitMoveOutForm } from '../support/app/app-harness.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { clickCardAction, waitForFinishedCard } from '../support/slack/card-driver.ts';

/** 09:00 in this time zone is 03:30 UTC, so a cron job that runs on the hour in UTC would miss it. */
const zone = 'Asia/Kolkata';

it('At 09:00 open follow-ups are reported (with the real node-cron and a controlled clock)', async () => {
  const app = await startAppHarness({ useRealCron: true, env: { MOVEOUT_TIMEZONE: zone } });
  onTestFinished(async () => {
    vi.useRealTimers();
    await app.stop();
  });
  const { ada, grace } = app;

  // A move-out without a target leaves payments unmanaged, which is an open follow-up. The thread tells Ada
  // the result.
  const card = await submitMoveOutForm(ada, 'payments');
  await clickCardAction(grace, card, 'approve');
  await waitForFinishedCard(ada, card);
  await ada.waitForReply(card, (_reply, text) => text.includes('@U0ADA') && text.includes('payments'));
  const fetchReplies = () => ada.fetchReplies(card.channel, card.ts);

  const todayAtNine = DateTime.fromObject({ hour: 9 }, { zone });
  const reminderTime = todayAtNine.plus({ days: todayAtNine > DateTime.now() ? 0 : 1 }).toJSDate();
  // Let the thread settle, so that any later reply is the reminder.
  await app.reconcile(card);
  const earlierReplies = await fetchReplies();

  // The clock is frozen just before 09:00, so node-cron does not fire yet.
  vi.useFakeTimers({ toFake: ['Date'], now: reminderTime.getTime() - 100 });
  await app.restart();
  // The work at startup must be over, so that only node-cron can cause the reminder.
  await app.reconcile(card);
  expect(await fetchReplies()).toHaveLength(earlierReplies.length);

  vi.setSystemTime(reminderTime);
  const reminder = await ada.waitForReply(card, ({ ts }) => earlierReplies.every((reply) => reply.ts !== ts));
  for (const expected of ['@U0ADA', '@U0GRACE', 'payments']) {
    expect(getMessageText(reminder)).toContain(expected);
  }
});
