/** What each alert in the thread has become. */
import { expect, it } from 'vitest';
import { isAlertReplaced } from '../../../../src/slack/publisher/open-alerts.ts';
import { renderReply } from '../../../../src/slack/views/thread/reply-blocks.ts';
import { MemoryThread } from '../../../support/memory-thread.ts';
import {
  describeReply,
  playThread,
  type ScriptRow,
  startThreadStory,
} from '../../../support/thread-script.ts';

it.each<ScriptRow>([
  [
    'moves the buttons to each reminder, and keeps the alert in the channel open until a decision',
    `move out, sh down => 🚨 @operators #channel with buttons
     15 min => 🚨 @operators #channel, 🚨 @operators @admin with buttons
     60 min => 🚨 @operators #channel, closed, 🚨 @operators @admin with buttons
     retry => closed, closed, closed`,
  ],
  [
    'reopens an alert whose problem recurs before the all-clear',
    `move out, sh down, clear => closed
     sh down => 🚨 @operators #channel with buttons
     clear, 2 min => closed
     sh down => closed, 🚨 @operators #channel with buttons
     hand off => closed, closed`,
    'single',
  ],
  [
    'replaces an alert when it becomes critical',
    `start, run, task fails => ❌ @operators with buttons
     seen gone => closed, 🚨 @operators #channel with buttons`,
  ],
  ['gives similar blockages one alert with buttons', `busy, next, upgrading => ❌ @operators with buttons`],
  [
    'gives the newest notice of a pause the buttons, apart from the alert of a problem',
    `busy, downtime => ❌ @operators with buttons, ⚠️ @operators with buttons
     15 min => ❌ @operators with buttons, closed, ⚠️ @operators @admin with buttons
     resume => ❌ @operators with buttons, closed, closed`,
  ],
])('%s', (_, script, size) => {
  const story = startThreadStory(size).approve();
  const thread = new MemoryThread();
  return playThread(script, story, async () => {
    await thread.sync(story);
    return thread.replies
      .filter((_, index) => thread.posts[index]?.alert)
      .map((reply) => {
        const hasButtons = renderReply(reply).blocks.some(({ type }) => type === 'actions');
        // Buttons from an earlier view would carry an outdated version token.
        if (hasButtons) expect(reply.alert?.view.now).toEqual(new Date(story.now));
        return `${describeReply(reply) || 'closed'}${hasButtons ? ' with buttons' : ''}`;
      });
  });
});

it('counts every alert as replaced but the newest, and one that is not stored yet', async () => {
  const story = startThreadStory().approve().moveOut().stall({ reason: 'unreachable' });
  const thread = new MemoryThread();
  for (const minutes of [0, 15, 60]) await thread.sync(story.wait(minutes));
  expect(['3', '4', '5', '6'].filter((ts) => isAlertReplaced(ts, thread.getCursor()))).toEqual(['3', '4']);
});
