/** What each alert in the thread has become. */
import { expect, it } from 'vitest';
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
     15 min => 🚨 @operators @admin #channel with buttons, 🚨 @operators @admin with buttons
     60 min => 🚨 @operators @admin #channel with buttons, closed, 🚨 @operators @admin with buttons
     retry => closed, closed, closed`,
  ],
  [
    'reopens an alert whose problem recurs before the all-clear',
    `start, run, task fails => ❌ @operators with buttons
     clear => closed
     task fails => ❌ @operators with buttons
     hand off => closed`,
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
