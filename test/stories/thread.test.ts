/** What reaches Slack when it rejects content, or Moveout restarts. */

import { expect, it } from 'vitest';
import {
  runStory,
  stallOnRejectedTakeover,
  UNTIL_REPAIRED,
  waitAndExpect,
} from '../support/stories/story.ts';
import { APPROVER, REQUESTER, toResponse } from '../support/world/slack.ts';

it('posts nothing again after a restart, and only one reminder while the disk is full', () =>
  runStory({}, async (story) => {
    await stallOnRejectedTakeover(story);
    const { messages } = story.world.slack;
    const earlierCount = messages.length;
    await story.restart();
    expect(messages).toHaveLength(earlierCount);
    await story.cause({ do: 'storage', mode: 'full', ...UNTIL_REPAIRED });
    await story.waitMinutes(20);
    expect(messages).toHaveLength(earlierCount + 1);
    await story.repair();
    await story.waitMinutes(2);
    await story.restart();
    expect(messages).toHaveLength(earlierCount + 1);
  }));

it('finishes the thread in the channel although Slack rejects all blocks', () =>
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

it('keeps the card current during a slow subtask, alerts once, and gives the all-clear', () =>
  runStory({}, async (story) => {
    story.on('move-out-sent', { do: 'slow-subtask', seconds: 2_200 });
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
