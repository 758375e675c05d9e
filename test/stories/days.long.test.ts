/** A request that stays paused for days. `days.test.ts` describes the setup. */

import { describe, expect, it } from 'vitest';
import { runStory, waitAndExpect } from '../support/stories/story.ts';

describe('the daily reminder', () => {
  it('reports an unmanaged canary every morning while its request is paused', () =>
    runStory({ clusters: ['payments', 'logistics'] }, async (story) => {
      await story.request({ hasNoTarget: true, hasCanary: true });
      await waitAndExpect(story, ['moved-out', 'open']);

      await story.waitHours(48);

      expect(story.listMentions('daily-reminder')).toHaveLength(2);
    }));
});
