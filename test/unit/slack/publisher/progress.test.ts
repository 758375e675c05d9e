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
    'keeps an alert last until its all-clear, even if the progress cannot be edited',
    `migrate, move out, sh down => [✓🚨], alert
     1 min (locked) => [✓🚨], alert
     clear => [✓▶️], alert
     1 min => [✓], alert, all-clear, [▶️]`,
  ],
  [
    'starts no progress message below an alert',
    `migrate => [✓]
     start, run, disk full => [✓], alert
     restart, bug, confirm, finish, next, start => [✓], alert, all-clear, alert, [✓▶️]`,
  ],
  [
    'continues below the alert of a blockage, and lists results in the order of their ends',
    `busy, next, start => alert, [▶️]
     migrate, previous, previous, give up => alert, [✓⚠️]`,
  ],
  [
    'lists the results of a deleted message again, but not those of a locked one',
    `migrate => [✓]
     migrate (locked) => [✓], [✓]
     migrate (deleted) => [✓], [✓], [✓✓]`,
  ],
  [
    'marks an earlier result while its backups are off',
    `migrate, backups unknown => checklist, [✓]
     backups off, start => checklist, [⚠️], unapproved-result, [▶️]
     fixed => resolved checklist, [✓], unapproved-result, [▶️]`,
  ],
  [
    'continues below the alert of another migration',
    `migrate, start, next, moved by hand => [✓], alert, [▶️]`,
  ],
  ['starts a new message each night', `migrate, schedule, start => [✓], event, [▶️]`],
  ['lists a pair once', `migrate => [✓✓], event`, 'pair'],
  [
    'posts one checklist after the result, and none for a credential import',
    `migrate, fixed => [✓], event
     backups off => [⚠️], event, unapproved-result, checklist
     fixed => [✓], event, unapproved-result, resolved checklist`,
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
