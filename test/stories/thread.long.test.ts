/** The thread during a restart, a full disk and a slow step. `thread.test.ts` describes the setup. */

import { describe, expect, it } from 'vitest';
import {
  runStory,
  stallOnRejectedTakeover,
  UNTIL_REPAIRED,
  waitAndExpect,
} from '../support/stories/story.ts';

describe('the thread', () => {
  it('gets nothing again after a restart, and only one reminder while the disk is full', () =>
    runStory({}, async (story) => {
      await stallOnRejectedTakeover(story);
      const { messages } = story.world.slack;
      const earlierCount = messages.length;

      await story.restart();
      expect(messages).toHaveLength(earlierCount);

      // The reminder comes due while Moveout cannot store that it has posted it.
      await story.cause({ do: 'storage', mode: 'full', ...UNTIL_REPAIRED });
      await story.waitMinutes(20);
      expect(messages).toHaveLength(earlierCount + 1);

      // It stores that once the disk has room, so the next process does not repeat it.
      await story.repair();
      await story.waitMinutes(2);
      await story.restart();
      expect(messages).toHaveLength(earlierCount + 1);
    }));

  it('gets one alert and one all-clear for a slow step, during which the card is kept current', () =>
    runStory({}, async (story) => {
      story.on('move-out-sent', { do: 'slow-subtask', seconds: 37 * 60 });
      const id = await story.request();
      await story.waitMinutes(29);
      const { blocks } = story.world.slack.findCard(id) ?? {};
      expect(story.listMentions('alert')).toEqual([]);

      await story.waitMinutes(3);
      expect(story.world.slack.findCard(id)?.blocks).not.toBe(blocks);

      await waitAndExpect(story, ['migrated'], { minutes: 10 });
      expect(story.listMentions('alert')).toMatchObject([{ topic: { code: 'slow-subtask' } }]);
      expect(story.listMentions('all-clear')).toHaveLength(1);
    }));
});
