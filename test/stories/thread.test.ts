/**
 * What reaches Slack when it rejects content, a step is slow, or Moveout restarts. An open alert is repeated after 15
 * minutes, and then hourly. A task's step alerts after 30 minutes.
 */

import { describe, expect, it } from 'vitest';
import { breakOcp, runStory, waitAndExpect } from '../support/stories/story.ts';
import { APPROVER, REQUESTER, toResponse } from '../support/world/slack.ts';

describe('the thread', () => {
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
});
