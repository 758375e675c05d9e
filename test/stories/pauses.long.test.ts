/** Pauses that last a weekend. `pauses.test.ts` describes the setup. */

import { describe, expect, it } from 'vitest';
import { runStory, type StoryDriver, waitAndExpect } from '../support/stories/story.ts';
import { MINUTE } from '../support/system/virtual-time.ts';

/** Lets 60 hours pass, in which the request must stay paused without mentioning or paging anyone. */
async function expectQuietWeekend(story: StoryDriver): Promise<void> {
  const mentionCount = story.listMentions().length;
  await story.waitHours(60);

  expect(story.getStatus().phase).toBe('paused');
  expect(story.listMentions()).toHaveLength(mentionCount);
  expect(await story.isHealthy()).toBe(true);
}

describe('a request', () => {
  it('stays paused, and stops paging, once an unapproved result is fixed', () =>
    runStory({ clusters: ['coupons', 'logistics'] }, async (story) => {
      await story.request({ hasCanary: true });
      await waitAndExpect(story, ['migrated', 'open']);

      // Someone leaves the canary unmanaged.
      await story.useConsole('sh', 'move-out');
      await story.checkFollowUps();
      await story.waitMinutes(10);
      expect(await story.isHealthy()).toBe(false);

      await story.useConsole('sh', 'takeover');
      await story.checkFollowUps();
      await story.waitMinutes(5);
      await expectQuietWeekend(story);
    }));

  it('can be paused between two nights, and continues in the off-peak hours after Resume', () =>
    runStory(
      {
        clusters: ['coupons', 'logistics'],
        calendar: 'off-peak-ends',
        durations: { takeoverMs: 2 * MINUTE },
      },
      async (story) => {
        // The off-peak hours are 22:00 to 00:30, and no migration starts in their last 30 minutes.
        await story.request();
        await waitAndExpect(story, ['migrated', 'open'], { minutes: 10 });
        await story.click('pause');
        await expectQuietWeekend(story);

        // It is now just after noon, so the next off-peak hours are ten hours away.
        await story.click('resume');
        await waitAndExpect(story, ['migrated', 'open']);
        await story.waitHours(11);
        expect(story.listStates()).toEqual(['migrated', 'migrated']);
      },
    ));
});
