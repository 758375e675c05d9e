/** The whole thread after the approval. A progress message appears as the icons of its clusters. */
import { it } from 'vitest';
import { MemoryThread } from '../../../support/memory-thread.ts';
import { playThread, type ScriptRow, startThreadStory } from '../../../support/thread-script.ts';

it.each<ScriptRow>([
  [
    'edits one progress message until the result',
    `start => [▶️]
     run, confirm, finish, next, start => [✓▶️]
     migrate the rest => [✓✓✓✓✓], event`,
  ],
  [
    'lists each cluster once, 20 to a message, even after a Slack outage',
    `migrate, start => [✓▶️]
     migrate ×19, start => [✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓], [▶️]
     migrate the rest => [✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓], [✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓], [✓✓✓✓✓✓✓✓✓✓], event`,
    'large',
  ],
  [
    'keeps the progress where it was posted',
    `migrate => [✓]
     schedule, move out, sh down => [✓🚨], alert, event
     retry => [✓▶️], alert, event, event`,
  ],
  [
    'posts the progress again if it cannot be edited',
    `migrate => [✓]
     migrate (locked) => [✓], [✓✓]
     migrate (deleted) => [✓], [✓✓], [✓✓✓]`,
  ],
  ['lists a pair once', `migrate => [✓✓], event`, 'pair'],
  [
    'posts one checklist after the result, and none for a credential import',
    `migrate, fixed => [✓], event
     backups off => [⚠️], event, unapproved-result, checklist
     fixed => [✓], event, alert, resolved checklist, all-clear`,
    'single',
  ],
])('%s', (_, script, size) => {
  const story = startThreadStory(size).approve();
  const thread = new MemoryThread();
  return playThread(script, story, async (condition) => {
    thread.editResult = condition === 'locked' || condition === 'deleted' ? condition : 'updated';
    await thread.sync(story);
    return thread.replies.slice(2).map(({ text, topic: { kind } = { kind: 'alert' } }) => {
      if (kind === 'progress') return `[${text.match(/^[^\w\s]+/gm)?.join('')}]`;
      return kind === 'checklist' && !text.includes('points') ? 'resolved checklist' : kind;
    });
  });
});
