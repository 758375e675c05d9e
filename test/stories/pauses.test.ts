/** Who can pause a request, and for how long a pause pages. */

import { expect, it } from 'vitest';
import { runStory, type StoryDriver, waitAndExpect } from '../support/stories/story.ts';

/** Lets a weekend pass, in which the request must stay paused without mentioning or paging anyone. */
async function expectQuietWeekend(story: StoryDriver): Promise<void> {
  const mentionCount = story.listMentions().length;
  await story.waitHours(60);

  expect(story.getStatus().phase).toBe('paused');
  expect(story.listMentions()).toHaveLength(mentionCount);
  expect(await story.isHealthy()).toBe(true);
}

it('stays paused, and stops paging, once an unapproved result is fixed', () =>
  runStory({ clusters: ['coupons', 'logistics'] }, async (story) => {
    await story.request({ hasCanary: true });
    await waitAndExpect(story, ['migrated', 'open']);
    await story.useConsole('sh', 'move-out');
    await story.checkFollowUps();
    await story.waitMinutes(10);
    expect(await story.isHealthy()).toBe(false);

    await story.useConsole('sh', 'takeover');
    await story.checkFollowUps();
    await story.waitMinutes(5);
    await expectQuietWeekend(story);
  }));

it('pauses an off-peak batch between two nights, and continues in the night after Resume', () =>
  runStory(
    { clusters: ['coupons', 'logistics'], calendar: 'off-peak-ends', durations: { takeoverMs: 120_000 } },
    async (story) => {
      await story.request();
      await waitAndExpect(story, ['migrated', 'open'], { minutes: 10 });
      await story.click('pause');
      await expectQuietWeekend(story);

      await story.click('resume');
      await waitAndExpect(story, ['migrated', 'open']);
      await story.waitHours(11);
      expect(story.listStates()).toEqual(['migrated', 'migrated']);
    },
  ));

it('can pause a request before its canary has started, but not before its approval', () =>
  runStory({ clusters: ['coupons', 'logistics'] }, async (story) => {
    await story.submit({ hasCanary: true, startsInMinutes: 10 });
    expect(await story.attempt('pause')).toBe('action-unavailable');

    await story.click('approve');
    await story.click('pause');
    await story.waitMinutes(20);
    expect(story.listOperations()).toEqual([]);
  }));
