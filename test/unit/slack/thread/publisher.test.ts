import { expect, it, vi } from 'vitest';
import { createPublisher } from '../../../../src/slack/thread/publisher.ts';
import { APPROVER, REQUESTER, toResponse } from '../../../simulation/world/slack.ts';
import { expectState, runStory, type StoryDriver, stallOnRejectedTakeover } from '../../../stories/story.ts';
import { createSlackContext } from '../../../support/slack-context.ts';

/** Runs a second publisher from the first event on, and returns whether each post and edit was urgent. */
async function listUrgencies(story: StoryDriver): Promise<boolean[]> {
  const urgencies: boolean[] = [];
  const cursors = { loadCursor: async () => ({ postedSeq: 0 }), saveCursor: async () => undefined };
  const interactive = { conversations: { open: async () => ({}) }, chat: { postMessage: async () => ({}) } };
  const slack = createSlackContext(story.getContext(), {
    channel: 'C0ONCALL',
    cursors,
    clients: { interactive },
  });
  const publish = createPublisher(slack, {
    post: async (_channel, _render, _thread, isUrgent) => `1.${urgencies.push(isUrgent?.() === true)}`,
    async edit({ isUrgent }) {
      urgencies.push(isUrgent?.() === true);
      return { ok: true };
    },
    stop: () => undefined,
  });
  await publish(story.getRequest().id);
  return urgencies;
}

it('posts the messages of a stalled request as urgent, until its migration is handed off', () =>
  runStory({ clusters: ['payments', 'logistics'] }, async (story) => {
    await stallOnRejectedTakeover(story);
    expect(new Set(await listUrgencies(story))).toEqual(new Set([true]));
    await story.click('hand-off');
    await story.click('resume');
    expect(new Set(await listUrgencies(story))).toEqual(new Set([false]));
  }));

it.each([
  ['chat.update', 'msg_too_long'],
  ['chat.postMessage', 'invalid_blocks'],
])('finishes the thread in the channel although each %s with blocks fails with %s', (failingMethod, error) =>
  runStory({}, async (story) => {
    await story.request();
    const { call } = story.world.slack;
    vi.spyOn(story.world.slack, 'call').mockImplementation((method, body) => {
      const hasBlocks = new URLSearchParams(String(body)).get('blocks')?.startsWith('[{');
      return method === failingMethod && hasBlocks
        ? toResponse(200, { ok: false, error })
        : call(method, body);
    });
    await expectState(story, 'migrated');
    expect(story.listMentions().at(-1)).toMatchObject({ place: 'thread', notified: [REQUESTER, APPROVER] });
  }),
);
