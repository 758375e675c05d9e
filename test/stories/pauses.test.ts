/**
 * When a request can be paused. `pauses.long.test.ts` shows for how long a pause pages.
 *
 * Stories run in virtual time from 23:59, and migrate `coupons` and `logistics`, which have no backups, from hz to sh.
 * `waitAndExpect` waits (four minutes by default), and compares each migration's state. `open` is waiting or running.
 * A migrated cluster that turns out to be unmanaged is an unapproved result, which pages. A canary pauses its request.
 * `isHealthy` is false while something pages. `listMentions` has the replies that mention the requester.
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
