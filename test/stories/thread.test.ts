/** What reaches Slack when messages are deleted, the channel is closed, or Moveout restarts. */

import { expect, it, vi } from 'vitest';
import { ADMIN, APPROVER, NOMINEE, REQUESTER, toResponse } from '../simulation/world/slack.ts';
import { expectState, runStory, type StoryDriver, stallOnRejectedTakeover, UNTIL_REPAIRED } from './story.ts';

const listPosts = ({ world }: StoryDriver, place: 'card' | 'thread' | 'direct') =>
  world.journal.list('post').filter((post) => post.place === place);

it('replaces a deleted card, and asks for the approval again', () =>
  runStory({}, async (story) => {
    await story.submit();
    await story.waitMinutes(1);
    await story.cause({ do: 'delete-card' });
    await story.waitMinutes(12);
    expect(listPosts(story, 'card')).toHaveLength(2);
    expect(listPosts(story, 'thread').map(({ notified }) => notified)).toEqual([[NOMINEE], [NOMINEE]]);
  }));

it('replaces a locked card only when there is news', () =>
  runStory({}, async (story) => {
    const id = await story.submit();
    await story.waitMinutes(1);
    Object.assign(story.world.slack.findCard(id) ?? {}, { isLocked: true });
    await story.restart();
    expect(listPosts(story, 'card')).toHaveLength(1);
    await story.click('approve');
    await story.waitMinutes(1);
    expect(listPosts(story, 'card')).toHaveLength(2);
  }));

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

it('tells everyone by direct message once that the channel rejects posts, and then of each update', () =>
  runStory({}, async (story) => {
    const everyone = [REQUESTER, ADMIN, NOMINEE, APPROVER];
    const listRecipients = () => listPosts(story, 'direct').flatMap(({ notified }) => notified);
    await story.request({ startsInMinutes: 60 });
    await story.waitMinutes(1);
    await story.cause({ do: 'slack', mode: 'channel-rejects', ...UNTIL_REPAIRED });
    await story.waitMinutes(20);
    expect(listRecipients()).toEqual(everyone);

    // One unreachable recipient must not make the others get the update again.
    const { call } = story.world.slack;
    vi.spyOn(story.world.slack, 'call').mockImplementation((method, body) =>
      method === 'conversations.open' && String(body).includes(REQUESTER)
        ? toResponse(200, { ok: false, error: 'user_disabled' })
        : call(method, body),
    );
    await story.click('cancel');
    await story.waitMinutes(5);
    expect(listRecipients()).toEqual([...everyone, ...everyone.slice(1)]);
  }));

it('keeps a reply that neither the channel nor a direct message accepts', () =>
  runStory({}, async (story) => {
    await story.request({ startsInMinutes: 2 });
    await story.waitMinutes(1);
    await story.click('cancel');
    const rejection = toResponse(200, { ok: false, error: 'restricted_action' });
    const call = vi.spyOn(story.world.slack, 'call').mockReturnValue(rejection);
    await story.waitMinutes(2);
    call.mockRestore();
    await story.waitMinutes(2);
    expect(listPosts(story, 'thread').at(-1)?.topic).toEqual({ kind: 'event', seq: story.getRequest().seq });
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
    await expectState(story, 'migrated', { afterMinutes: 10 });
    expect(story.listMentions('alert')).toMatchObject([{ topic: { code: 'slow-subtask' } }]);
    expect(story.listMentions('all-clear')).toHaveLength(1);
  }));
