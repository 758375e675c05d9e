/**
 * A thread's progress messages, checklist and daily reminder. Its alerts are in `alerts.test.ts`. At 21:00, Ada has
 * requested five migrations from OCP hz to OCP sh, and Grace has approved them. Each stored event takes 40 seconds, and
 * so a whole migration about ten minutes.
 */
import { describe } from 'vitest';
import type { MemoryThread } from '../../../support/views/memory-thread.ts';
import { testThreadScripts } from '../../../support/views/thread-script.ts';

describe('the progress and the checklist', () => {
  /**
   * Lists the whole thread after the approval. `[✓▶️]` is a progress message, with an icon for each cluster that has
   * started: ✓ migrated, ▶️ running, 🚨 stalled, ⚠️ without backups. `event` is a reply that is posted once, such as a
   * decision or the request's result. `unapproved-result` is the alert about the backups.
   */
  function listReplies({ replies }: MemoryThread): string[] {
    return replies.slice(2).map(({ text, topic }) => {
      if (topic === undefined) return 'closed alert';
      if (topic.kind === 'progress') return `[${text.match(/^[^\w\s>]+/gm)?.join('')}]`;

      // `points` is the tenant whose backups were off.
      return topic.kind === 'checklist' && !text.includes('points') ? 'resolved checklist' : topic.kind;
    });
  }

  testThreadScripts(listReplies, [
    {
      title: "edits one progress message as the clusters advance, and then posts the request's result",
      script: `start => [▶️]
               move-out runs, task succeeds, finish, next migration, start => [✓▶️]
               migrate the rest => [✓✓✓✓✓], event`,
    },
    {
      title: 'lists each of 50 clusters once, 20 to a message, even if many finish between two updates',
      size: 'large',
      script: `migrate, start => [✓▶️]
               migrate ×19, start => [✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓], [▶️]
               migrate the rest => [✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓], [✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓✓], [✓✓✓✓✓✓✓✓✓✓], event`,
    },
    {
      // The two events are the postponed start and the decision to retry. An alert is posted before other new replies.
      title: 'keeps editing the progress message where it was posted, even after later replies',
      script: `migrate => [✓]
               start is postponed, move out, sh down => [✓🚨], alert, event
               retry => [✓▶️], closed alert, event, event`,
    },
    {
      // The result still lists the earlier messages, as they last read.
      title: 'posts a new progress message whenever the last one cannot be edited',
      script: `migrate => [✓]
               migrate (locked) => [✓], [✓✓]
               migrate (deleted) => [✓], [✓✓], [✓✓✓]`,
    },
    {
      title: 'lists a primary and its standby once each, in one progress message',
      size: 'pair',
      script: `migrate => [✓✓], event`,
    },
    {
      title:
        'posts no checklist for a credential import, but one for missing backups, and edits it once they are on',
      size: 'single',
      script: `migrate, fixed => [✓], event
               backups off => [⚠️], event, unapproved-result, checklist
               fixed => [✓], event, closed alert, resolved checklist, all-clear`,
    },
  ]);
});

describe('the daily reminder of open follow-ups', () => {
  /**
   * Lists the reminders that a line has added, each as the users whom it mentions. `[]` is one that mentions no one.
   */
  function listMentions({ posts }: MemoryThread): string[] {
    return posts
      .splice(0)
      .filter(({ topic }) => topic?.kind === 'daily-reminder')
      .map(({ notification }) => `[${notification?.match(/(?<=@U0)\w+/g)?.join(' ') ?? ''}]`);
  }

  testThreadScripts(listMentions, [
    {
      // The first line ends at about 08:50.
      title:
        'is posted once from 09:00, and only once after a gap of a month, until the follow-ups are closed',
      size: 'single',
      script: `migrate, unmanaged, 11 h, 40 min => nothing
               15 min => [ADA GRACE ADMIN]
               60 min => nothing
               30 days => [ADA GRACE ADMIN]
               close follow-ups, 24 h => nothing`,
    },
    {
      title:
        'mentions no one for a routine credential import while the request is open, and then only the requester',
      script: `migrate, 24 h => []
               cancel, 24 h => [ADA]`,
    },
    {
      title: 'mentions everyone for backups that are off or unknown, even while the request is open',
      script: `migrate, backups off, 24 h => [ADA GRACE ADMIN]
               pause after downtime, backups unknown, 24 h => [ADA GRACE ADMIN]`,
    },
    {
      // The first line ends at 10:00.
      title: 'leaves a follow-up that opens after 09:00 for the next morning',
      size: 'single',
      script: `13 h => nothing
               migrate => nothing
               24 h => [ADA]`,
    },
  ]);
});
