/**
 * What reaches Slack when it rejects content, a step is slow, or Moveout restarts.
 *
 * Stories run in virtual time, and migrate `payments` from OCP hz to OCP sh unless they name other clusters.
 * `waitAndExpect` waits (four minutes by default), and compares each migration's state. `open` is waiting or running.
 * An open alert is repeated after 15 minutes, and then hourly. A task's step alerts after 30 minutes.
 *
 * `stallOnRejectedTakeover` requests a migration whose takeover sh rejects. Afterward, sh works again, but the cluster
 * stays unmanaged until someone acts. `restart` keeps Moveout down (a minute by default), and then lets it run for a
 * minute. `listMentions` has the replies that mention the requester.
 */

import { describe, expect, it } from 'vitest';
import {
  breakOcp,
  runStory,
  stallOnRejectedTakeover,
  UNTIL_REPAIRED,
  waitAndExpect,
} from '../support/stories/story.ts';
import { APPROVER, REQUESTER, toResponse } from '../support/world/slack.ts';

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

  it('gets the result in a short form if Slack rejects all blocks', () =>
    runStory({}, async (story) => {
      await story.request();

      const { call } = story.world.slack;
      story.world.slack.call = (method, body) =>
        String(body).includes(`blocks=${encodeURIComponent('[{')}`)
          ? toResponse(200, { ok: false, error: 'msg_too_long' })
          : call(method, body);

      await waitAndExpect(story, ['migrated']);
      expect(story.listMentions().at(-1)).toMatchObject({ place: 'thread', notified: [REQUESTER, APPROVER] });
    }));

  it('gets one alert for an outage that the watchdog reports before it stalls the migration, and then its repeat', () =>
    runStory({}, async (story) => {
      story.on('move-out-accepted', breakOcp('hz', 'refused'));
      await story.request();

      await waitAndExpect(story, ['unreachable'], { minutes: 10 });
      expect(story.listMentions('alert')).toMatchObject([{ topic: { code: 'no-progress' } }]);

      await story.waitMinutes(10);
      expect(story.listMentions('alert').slice(1)).toMatchObject([{ topic: { code: 'ocp-unreachable' } }]);
    }));

  it.each([
    { title: 'ends with the result, which links to the checklist', hasLink: true },
    { title: 'ends with the result, which only names the checklist if Slack gives no link', hasLink: false },
  ])('$title', ({ hasLink }) =>
    runStory({ targetVersion: '4.3.5' }, async (story) => {
      const { call, messages } = story.world.slack;
      story.world.slack.call = (method, body) =>
        method === 'chat.getPermalink' && !hasLink
          ? toResponse(200, { ok: false, error: 'message_not_found' })
          : call(method, body);

      await story.request();
      await waitAndExpect(story, ['migrated']);

      const result = JSON.stringify(messages.at(-1));
      expect(result).toContain(`<@${APPROVER}>`);
      expect(result).toContain(hasLink ? '|Follow-ups>' : '*Follow-ups*');
    }),
  );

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
