/** What a thread gets, and when. Only the stored cursor survives between two syncs, as in a restart. */
import { describe, expect, it } from 'vitest';
import { renderReply } from '../../../../src/slack/views/thread/reply-blocks.ts';
import { MemoryThread } from '../../../support/views/memory-thread.ts';
import {
  buildThreadRequest,
  describeReply,
  playThread,
  type ScriptRow,
} from '../../../support/views/thread-script.ts';

/** Plays each script on an approved request. After each line, `observe` reduces the thread to what the line expects. */
function testScripts(observe: (thread: MemoryThread, now: Date) => string[], rows: ScriptRow[]) {
  it.each(rows)('%s', (_, script, size) => {
    const builder = buildThreadRequest(size).approve();
    const thread = new MemoryThread();
    return playThread(script, builder, async (condition) => {
      thread.editResult = condition === 'locked' || condition === 'deleted' ? condition : 'updated';
      await thread.sync(builder);
      return observe(thread, new Date(builder.now));
    });
  });
}

describe('new alerts, reminders and all-clears', () => {
  const listNewAlerts = ({ posts }: MemoryThread) =>
    posts
      .splice(0)
      .filter(({ topic }) => topic?.kind !== 'progress')
      .map(describeReply)
      .filter((marks) => /@operators|ADA|❌|✅/.test(marks));

  testScripts(listNewAlerts, [
    ['treats a move-out without an answer as critical', `start, send, no answer => 🚨 @operators #channel`],
    [
      'alerts when a task is rolled back in OCP',
      `move out, run takeover, rolled back in OCP => 🚨 @operators #channel`,
    ],
    [
      'shares no alert between a blockage and an earlier stall',
      `move out, hz down, next, hz down => 🚨 @operators #channel, ❌ @operators`,
    ],
    [
      'alerts again, once, when one cluster of a stalled pair is seen gone',
      `start, run, task fails => ❌ @operators
       failed read => nothing
       seen gone => 🚨 @operators #channel
       1 min => nothing`,
      'pair',
    ],
    [
      'alerts again when a stalled cluster is seen in two OCPs',
      `start, run, task fails => ❌ @operators
       seen twice => 🚨 @operators #channel`,
    ],
    [
      'reminds after 15 minutes and then hourly, and starts over after a decision',
      `move out, sh down => 🚨 @operators #channel
       14 min => nothing
       1 min => 🚨 @operators @admin
       59 min => nothing
       1 min => 🚨 @operators @admin
       retry => nothing
       5 min => nothing
       sh down => 🚨 @operators #channel
       15 min => 🚨 @operators @admin
       retry, sh down => 🚨 @operators
       15 min => 🚨 @operators @admin`,
    ],
    [
      'counts the 15 minutes from an alert that is posted late',
      `busy, 20 min => ❌ @operators
       14 min => nothing
       1 min => ❌ @operators @admin`,
      'single',
    ],
    [
      "counts the 15 minutes from the alert about a stall, not from the watchdog's",
      `move out, watch, 3 min => 🚨 @operators #channel
       10 min, sh down => 🚨 @operators
       14 min => nothing
       1 min => 🚨 @operators @admin`,
    ],
    [
      'reminds of a pause after downtime until the request is resumed',
      `downtime => ⏸️ @operators
       14 min => nothing
       1 min => ⏸️ @operators @admin
       59 min => nothing
       1 min => ⏸️ @operators @admin
       resume, 60 min => nothing`,
    ],
    [
      'announces the pause after a hand-off once no migration is in progress, but not to the user who clicked',
      `start, run, next, moved by hand => 🚨 @operators #channel
       hand off, unmanaged => nothing
       previous, confirm, finish => 🚨 <@U0ADA>`,
    ],
    [
      'gives no all-clear while an attempt is unanswered, or the migration has another problem',
      `busy => ❌ @operators
       clear, start, send => nothing
       2 min => nothing
       no answer, 2 min => 🚨 @operators #channel
       2 min => nothing`,
    ],
    [
      'mentions everyone once for a result and its pause, and asks for Resume once it is fixed',
      `migrate, backups off => ⚠️ @operators @admin
       15 min => ⚠️ @operators @admin
       fixed => ⏸️ @operators
       1 min => ✅ @operators`,
    ],
    [
      'gives no all-clear for backups that have only become unknown',
      `migrate, backups off => ⚠️ @operators @admin
       backups unknown => ⚠️ @operators
       2 min => nothing
       fixed => nothing
       1 min => ✅ @operators`,
    ],
    [
      'reminds when the clock was set back',
      `move out, sh down => 🚨 @operators #channel
       -480 min => 🚨 @operators @admin
       -50 min => 🚨 @operators @admin
       clear => nothing
       -50 min => ✅ @operators`,
    ],
    [
      "ends the watchdog's alert and the stall after it with one all-clear",
      `move out, watch, 3 min => 🚨 @operators #channel
       1 min => nothing
       sh down => 🚨 @operators
       clear, 2 min => nothing
       run takeover => nothing
       1 min => ✅ @operators`,
    ],
    [
      "counts the watchdog's two minutes from the end of a long task after a restart",
      `start, run, 10 min, confirm, watch, 0.5 min => nothing
       2 min => 🚨 @operators #channel`,
    ],
    [
      'gives the all-clear once a stall has been gone for a minute without a break',
      `move out, sh down => 🚨 @operators #channel
       clear => nothing
       sh down, 3 min => nothing
       clear => nothing
       0.9 min => nothing
       0.1 min => ✅ @operators
       5 min => nothing`,
    ],
    [
      'reminds of a recurring stall as if it had never cleared',
      `move out, sh down => 🚨 @operators #channel
       10 min, clear, sh down => nothing
       4 min => 🚨 @operators @admin
       clear, sh down, 20 min => nothing
       40 min => 🚨 @operators @admin`,
    ],
    [
      'alerts again when a stall recurs in another OCP, or for another reason',
      `move out, hz down => 🚨 @operators #channel
       clear, sh down => 🚨 @operators
       clear, run takeover, task fails => 🚨 @operators`,
    ],
    [
      'gives all blockages one alert, which mentions everyone again only for a new kind of cause',
      `busy, next, upgrading => ❌ @operators
       next, busy => nothing
       next, wrong password => ❌ @operators
       clear => nothing
       1 min => nothing`,
    ],
    [
      'does not repeat the alert about a blockage while other migrations proceed',
      `busy => ❌ @operators
       next, start, run, 61 min => nothing
       previous, give up, 2 min => nothing`,
    ],
    [
      'keeps the alerts of two migrations apart',
      `busy, next, start, run, task fails => ❌ @operators, ❌ @operators
       retry, task fails => ❌ @operators
       previous, clear => nothing
       1 min => ✅ @operators`,
    ],
    [
      'clears a blockage while another migration awaits an answer',
      `busy, next, start, send => ❌ @operators
       previous, clear => nothing
       1 min => ✅ @operators`,
    ],
    [
      'sends the first critical alert of each migration to the channel',
      `move out, sh down, next, moved by hand => 🚨 @operators #channel, 🚨 @operators #channel`,
    ],
    [
      'mentions no one for a metadata cluster or a brief outage',
      `metadata cluster, give up, next, brief outage => nothing`,
    ],
    [
      'reminds of a storage failure, and clears it',
      `start, run, disk full => 🚨 @operators #channel
       15 min => 🚨 @operators @admin
       restart => nothing
       1 min => ✅ @operators`,
    ],
    [
      'gives no all-clear for a slow subtask that fails',
      `start, run, slow subtask => ⚠️ @operators
       next subtask, task fails, 2 min => ❌ @operators
       retry, 2 min => nothing`,
    ],
    [
      'tells the channel when two OCPs manage a migrated cluster, and closes that alert once one does',
      `migrate => ✅ @operators
       managed twice => 🚨 @operators @admin #channel
       managed twice => nothing
       fixed => ✅ @operators
       managed twice => 🚨 @operators @admin #channel
       unmanaged => 🚨 @operators @admin`,
      'single',
    ],
  ]);

  it('leaves a migration that Moveout gave up out of the all-clear for the other blocked ones', async () => {
    const builder = buildThreadRequest().approve();
    const thread = new MemoryThread();
    const sync = () => thread.sync(builder).then(() => []);
    await playThread(
      `busy, next, busy => nothing
       clear, previous, give up => nothing
       1 min => nothing`,
      builder,
      sync,
    );
    expect(thread.posts.at(-1)?.topic).toEqual({ kind: 'all-clear', migrations: [1] });
  });
});

describe('earlier alerts', () => {
  const listAllAlerts = ({ posts, replies }: MemoryThread, now: Date) =>
    replies
      .filter((_, index) => posts[index]?.alert)
      .map((reply) => {
        const hasButtons = renderReply(reply).blocks.some(({ type }) => type === 'actions');
        // Buttons from an earlier view would carry an outdated version token.
        if (hasButtons) expect(reply.alert?.view.now).toEqual(now);
        return `${describeReply(reply) || 'closed'}${hasButtons ? ' with buttons' : ''}`;
      });

  testScripts(listAllAlerts, [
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
  ]);
});

describe('progress and checklist', () => {
  /** Lists the whole thread after the approval. A progress message appears as the icons of its clusters. */
  const listReplies = ({ replies }: MemoryThread) =>
    replies.slice(2).map(({ text, topic: { kind } = { kind: 'alert' } }) => {
      if (kind === 'progress') return `[${text.match(/^[^\w\s>]+/gm)?.join('')}]`;
      return kind === 'checklist' && !text.includes('points') ? 'resolved checklist' : kind;
    });

  testScripts(listReplies, [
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
  ]);
});

// Each builder starts at 21:00.
describe('daily reminder', () => {
  const listMentions = ({ posts }: MemoryThread) =>
    posts
      .splice(0)
      .filter(({ topic }) => topic?.kind === 'daily-reminder')
      .map(({ notification }) => `[${notification?.match(/(?<=@U0)\w+/g)?.join(' ') ?? ''}]`);

  testScripts(listMentions, [
    [
      'reminds once from 09:00, even after a month, until the follow-ups are closed',
      `migrate, unmanaged, 700 min => nothing
       15 min => [ADA GRACE ADMIN]
       60 min => nothing
       43200 min => [ADA GRACE ADMIN]
       close follow-ups, 1440 min => nothing`,
      'single',
    ],
    [
      'reminds only the requester of routine work, and mentions no one before the end',
      `migrate, 1440 min => []
       cancel, 1440 min => [ADA]`,
    ],
    [
      'reminds everyone of missing backups while the request is running or paused',
      `migrate, backups off, 1440 min => [ADA GRACE ADMIN]
       downtime, backups unknown, 1440 min => [ADA GRACE ADMIN]`,
    ],
    [
      'leaves a follow-up that opens after 09:00 for the next morning',
      `780 min => nothing
       migrate => nothing
       1440 min => [ADA]`,
      'single',
    ],
  ]);
});
