/**
 * When a request can be paused. `pauses.long.test.ts` shows for how long a pause pages. These stories begin at 23:59,
 * and migrate `coupons` and `logistics`, which have no backups, from hz to sh.
 */

import { describe, expect, it } from 'vitest';
import { runStory } from '../support/stories/story.ts';

describe('a request', () => {
  it('can be paused before its canary has started, but not before its approval', () =>
    runStory({ clusters: ['coupons', 'logistics'] }, async (story) => {
      await story.submit({ hasCanary: true, startsInMinutes: 10 });
      expect(await story.tryAction('pause')).toBe('action-unavailable');

      await story.click('approve');
      await story.click('pause');
      await story.waitMinutes(20);
      expect(story.listOperations()).toEqual([]);
    }));
});
