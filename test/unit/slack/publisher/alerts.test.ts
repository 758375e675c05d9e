/**
 * When a thread gets an alert, a reminder or an all-clear. Ada has requested five migrations from OCP hz to OCP sh.
 * Grace has approved them, and makes every later decision.
 *
 * Only what the request waits for gets reminders. The first is due after 15 minutes, and later ones hourly. An
 * all-clear is due once the problem has been gone for a minute. An alert that ends with a decision gets none, because
 * the decision has its own reply.
 */
import { describe, expect, it } from 'vitest';
import type { ClusterCheck } from '../../../../src/domain/cluster/cluster-check.ts';
import { renderReply } from '../../../../src/slack/views/thread/reply-blocks.ts';
import { MemoryThread } from '../../../support/views/memory-thread.ts';
import {
  buildThreadRequest,
  describeReply,
  testThreadScripts,
} from '../../../support/views/thread-script.ts';

/**
 * Lists the marks of the alerts, reminders and all-clears that were posted since the last call. A failure is an error
 * while its cluster is known to be in the source. The notice of a pause has the icon of the request as a whole, which
 * is ⏸️ only if nothing else is wrong. The administrator is mentioned in reminders, and for a result that no one
 * approved. The first critical message of each alert also appears in the channel.
 */
function listNewAlerts({ posts }: MemoryThread): string[] {
  return posts
    .splice(0)
    .filter(({ topic }) => topic?.kind !== 'progress')
    .map(describeReply)
    .filter((marks) => /@operators|ADA|❌|✅/.test(marks));
}

/** Lists every message that was posted as an alert or a reminder, as it reads now. */
function listAllAlerts({ posts, replies }: MemoryThread, now: Date): string[] {
  return replies
    .filter((_, index) => posts[index]?.alert)
    .map((reply) => {
      const hasButtons = renderReply(reply).blocks.some(({ type }) => type === 'actions');
      // Buttons from an earlier view would carry an outdated version token.
      if (hasButtons) expect(reply.alert?.view.now).toEqual(now);
      return `${describeReply(reply) || 'closed'}${hasButtons ? ' with buttons' : ''}`;
    });
}

// Up to "earlier alerts", a result lists only the messages that its line has added.
describe('a new alert', () => {
  testThreadScripts(listNewAlerts, [
    {
      title: 'is critical for a move-out without a response, because the cluster may have left',
      script: `start, send move-out, no response => 🚨 @operators #channel`,
    },
    {
      title: 'is critical if someone rolls the takeover back in OCP, which leaves the cluster unmanaged',
      script: `move out, takeover runs, rolled back in OCP => 🚨 @operators #channel`,
    },
    {
      title: 'follows, once, when one cluster of a stalled pair is seen gone, but not when a read fails',
      size: 'pair',
      script: `start, move-out runs, task fails => ❌ @operators
               one read fails => nothing
               one cluster seen gone => 🚨 @operators #channel
               1 min => nothing`,
    },
    {
      title: 'follows when the cluster of a stalled migration is seen in two OCPs, which is critical',
      script: `start, move-out runs, task fails => ❌ @operators
               seen in both OCPs => 🚨 @operators #channel`,
    },
    {
      title:
        'follows when a stall recurs in another OCP or for another reason, but goes to the channel only once',
      script: `move out, hz down => 🚨 @operators #channel
               problem clears, sh down => 🚨 @operators
               problem clears, takeover runs, task fails => 🚨 @operators`,
    },
    {
      title:
        "follows two minutes after the watchdog has started, however long the move-out's task took before",
      script: `start, move-out runs, 10 min, task succeeds, watchdog starts, 30 s => nothing
               2 min => 🚨 @operators #channel`,
    },
    {
      // The hand-off pauses the request. Grace has clicked it, so the notice mentions only Ada. It has 🚨
      // because the cluster that was handed off is unmanaged.
      title:
        'announces the pause after a hand-off once no migration is in progress, but not to the user who clicked',
      script: `start, move-out runs, next migration, moved out by hand => 🚨 @operators ⚠️ #channel
               hand off, unmanaged => nothing
               previous migration, task succeeds, finish => 🚨 <@U0ADA>`,
    },
    {
      title: 'is not posted for a metadata cluster that Moveout gives up at once, or for a brief outage',
      script: `blocked as metadata cluster, give up, next migration, brief outage => nothing`,
    },
  ]);
});

describe('a reminder', () => {
  testThreadScripts(listNewAlerts, [
    {
      // After a decision, the same failure is a new alert. In the next-to-last line, the old alert is still open,
      // and has already been in the channel.
      title: 'follows a stall after 15 minutes and then hourly, and the count starts over after a decision',
      script: `move out, sh down => 🚨 @operators #channel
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
    },
    {
      // With no other migration to run, the request waits for the blocked one.
      title: 'is due 15 minutes after the alert was posted, even if the problem began 20 minutes before that',
      size: 'single',
      script: `blocked as busy, 20 min => ❌ @operators
               14 min => nothing
               1 min => ❌ @operators @admin`,
    },
    {
      title: "is due 15 minutes after the alert about another OCP, not after the watchdog's earlier one",
      script: `move out, watchdog starts, 3 min => 🚨 @operators #channel
               10 min, hz down => 🚨 @operators
               14 min => nothing
               1 min => 🚨 @operators @admin`,
    },
    {
      title: 'follows a pause after downtime after 15 minutes and then hourly, until the request is resumed',
      script: `pause after downtime => ⏸️ @operators
               14 min => nothing
               1 min => ⏸️ @operators @admin
               59 min => nothing
               1 min => ⏸️ @operators @admin
               resume, 60 min => nothing`,
    },
    {
      title:
        'is due at once, as is an all-clear, when the clock was set back, because early is better than never',
      script: `move out, sh down => 🚨 @operators #channel
               -8 h => 🚨 @operators @admin
               -50 min => 🚨 @operators @admin
               problem clears => nothing
               -50 min => ✅ @operators`,
    },
    {
      // The 15 minutes have passed after 10 minutes, two events of 40 seconds, and 4 minutes.
      title: 'keeps its schedule if a stall clears and recurs at once',
      script: `move out, sh down => 🚨 @operators #channel
               10 min, problem clears, sh down => nothing
               4 min => 🚨 @operators @admin
               problem clears, sh down, 20 min => nothing
               40 min => 🚨 @operators @admin`,
    },
    {
      title: 'follows a storage failure, which is critical during a move-out, until the failure is gone',
      script: `start, move-out runs, disk full => 🚨 @operators #channel
               15 min => 🚨 @operators @admin
               restart => nothing
               1 min => ✅ @operators`,
    },
    {
      title:
        'does not follow a blockage while another migration proceeds, nor an all-clear once Moveout gives it up',
      script: `blocked as busy => ❌ @operators
               next migration, start, move-out runs, 61 min => nothing
               previous migration, give up, 2 min => nothing`,
    },
  ]);
});

describe('an all-clear', () => {
  testThreadScripts(listNewAlerts, [
    {
      title: 'is posted once, when a stall has been gone for a minute without a break',
      script: `move out, sh down => 🚨 @operators #channel
               problem clears => nothing
               sh down, 3 min => nothing
               problem clears => nothing
               54 s => nothing
               6 s => ✅ @operators
               5 min => nothing`,
    },
    {
      title:
        'is withheld while OCP has not responded to the next attempt, or the migration has another problem',
      script: `blocked as busy => ❌ @operators
               problem clears, start, send move-out => nothing
               2 min => nothing
               no response, 2 min => 🚨 @operators #channel
               2 min => nothing`,
    },
    {
      // The watchdog's alert lasts until the takeover runs, because the cluster makes no progress before that.
      title: "ends both the watchdog's alert and the stall that followed it",
      script: `move out, watchdog starts, 3 min => 🚨 @operators #channel
               1 min => nothing
               sh down => nothing
               problem clears, 2 min => nothing
               takeover runs => nothing
               1 min => ✅ @operators`,
    },
    {
      title: 'is not posted for a slow subtask whose task then fails, nor after the decision to retry that',
      script: `start, move-out runs, slow subtask => ⚠️ @operators
               next subtask, task fails, 2 min => ❌ @operators
               retry, 2 min => nothing`,
    },
    {
      // The hand-off pauses the request, and Ada gets the notice of that.
      title: 'is posted when a blockage ends, even if another migration is handed off right afterward',
      script: `blocked as busy => ❌ @operators
               next migration, start, move-out runs => nothing
               previous migration, problem clears => nothing
               next migration, hand off => ⏸️ <@U0ADA>
               1 min => ✅ @operators`,
    },
  ]);
});

describe("an internal error's all-clear", () => {
  const listNewAllClears = ({ posts }: MemoryThread) =>
    posts
      .splice(0)
      .filter(({ topic }) => topic?.kind === 'all-clear')
      .map(describeReply);

  testThreadScripts(listNewAllClears, [
    {
      title: 'is not posted after a hand-off, which only stops the failing step',
      size: 'single',
      script: `move out, internal error => nothing
               hand off, error ends => nothing`,
    },
    {
      // The error is shown until the call that was running at the hand-off has returned.
      title: "is not posted if the alert is repeated between a hand-off and the error's end",
      script: `start, move-out runs, internal error => nothing
               hand off => nothing
               unmanaged => nothing
               error ends => nothing
               2 min => nothing`,
    },
    {
      title: 'is posted if the error has ended before a cancellation',
      size: 'single',
      script: `internal error => nothing
               error ends => nothing
               cancel => ✅ @operators`,
    },
    {
      title: 'is posted if another migration was handed off before the alert',
      script: `move out, hand off, resume, next migration, start, move-out runs, internal error => nothing
               error ends => nothing
               1 min => ✅ @operators`,
    },
  ]);
});

describe('a result that no one approved', () => {
  testThreadScripts(listNewAlerts, [
    {
      // Backups that are off pause the request, and it stays paused after they are fixed.
      title:
        'shares one alert with the pause that it causes, which gets its own notice once the result is fixed',
      script: `migrate, backups off => ⚠️ @operators @admin
               15 min => ⚠️ @operators @admin
               fixed => ⏸️ @operators
               1 min => ✅ @operators`,
    },
    {
      // The second message is the notice of the pause, which the alert about the backups no longer explains. It has
      // ⚠️ because of the unknown backups.
      title: 'gets no all-clear while backups that were off have only become unknown',
      script: `migrate, backups off => ⚠️ @operators @admin
               backups unknown => ⚠️ @operators
               2 min => nothing
               fixed => nothing
               1 min => ✅ @operators`,
    },
    {
      // The first ✅ is the request's result. Once a request has ended, an all-clear does not wait for a minute.
      title:
        'alerts the channel whenever two OCPs begin to manage a migrated cluster, and the thread if then none does',
      size: 'single',
      script: `migrate => ✅ @operators
               managed twice => 🚨 @operators @admin #channel
               managed twice => nothing
               fixed => ✅ @operators
               managed twice => 🚨 @operators @admin #channel
               unmanaged => 🚨 @operators @admin`,
    },
  ]);
});

describe('the alerts of several migrations', () => {
  testThreadScripts(listNewAlerts, [
    {
      title: 'are separate for a stalled migration and a blocked one, even if the same outage causes both',
      script: `move out, hz down, next migration, hz down => 🚨 @operators #channel, ❌ @operators ⚠️`,
    },
    {
      // "Busy" and "upgrading" are the same kind of cause: a failed check. At the end, three are still blocked.
      title: 'are one for all blocked migrations, which mentions everyone again only for a new kind of cause',
      script: `blocked as busy, next migration, blocked as upgrading => ❌ @operators
               next migration, blocked as busy => nothing
               next migration, blocked by password => ❌ @operators
               problem clears => nothing
               1 min => nothing`,
    },
    {
      title: 'are repeated and cleared separately for a blocked migration and a stalled one',
      script: `blocked as busy, next migration, start, move-out runs, task fails => ❌ @operators, ❌ @operators
               retry, task fails => ❌ @operators
               previous migration, problem clears => nothing
               1 min => ✅ @operators`,
    },
    {
      title: "give a blockage its all-clear even while OCP has not responded to another migration's move-out",
      script: `blocked as busy, next migration, start, send move-out => ❌ @operators
               previous migration, problem clears => nothing
               1 min => ✅ @operators`,
    },
    {
      title: 'each go to the channel if they are critical',
      script: `move out, sh down, next migration, moved out by hand => 🚨 @operators ⚠️ #channel, 🚨 @operators ⚠️ ⚠️ #channel`,
    },
  ]);

  it.each<{ trouble: string; finding: Partial<ClusterCheck> }>([
    { trouble: 'has unknown backups', finding: { backups: { points: { kind: 'unreadable' } } } },
    { trouble: 'is managed twice', finding: { ocps: ['hz', 'sh'] } },
  ])('give a stall its all-clear even while an earlier cluster $trouble', async ({ finding }) => {
    const builder = buildThreadRequest().approve().migrate().nextMigration();
    builder.start().startTask('move-out').stall({ reason: 'task-failed' }).recheck(finding);
    const thread = new MemoryThread();
    await thread.sync(builder);

    await thread.sync(builder.record({ type: 'stall-cleared' }));
    await thread.sync(builder.waitMinutes(1));

    expect(thread.posts.at(-1)?.topic).toEqual({ kind: 'all-clear', migrationIndexes: [1] });
  });

  it('leave a blocked migration that Moveout gave up out of the all-clear for the other one', async () => {
    const builder = buildThreadRequest().approve();
    const thread = new MemoryThread();
    await thread.sync(builder.stall({ reason: 'blocked' }).nextMigration().stall({ reason: 'blocked' }));

    // The second migration, whose index is 1, recovers. The first is given up.
    await thread.sync(builder.record({ type: 'stall-cleared' }).previousMigration().end('not-migrated'));
    await thread.sync(builder.waitMinutes(1));

    expect(thread.posts.at(-1)?.topic).toEqual({ kind: 'all-clear', migrationIndexes: [1] });
  });

  it('end with a decision only for the migration that it is about, so the other still gets its all-clear', async () => {
    // `ledger` is the first migration, and is blocked. The task of `loyalty`, the second, has failed.
    const builder = buildThreadRequest().approve().stall({ reason: 'blocked' });
    builder.nextMigration().start().startTask('move-out').stall({ reason: 'task-failed' });
    const thread = new MemoryThread();
    await thread.sync(builder);

    // Grace retries `loyalty`, and the blockage of `ledger` ends by itself.
    builder.chooseRecovery('retry').previousMigration().record({ type: 'stall-cleared' });
    await thread.sync(builder);
    await thread.sync(builder.waitMinutes(1));

    const allClears = thread.posts.map(({ topic }) => topic).filter((topic) => topic?.kind === 'all-clear');
    expect(allClears).toEqual([{ kind: 'all-clear', migrationIndexes: [0] }]);
    expect(thread.texts.filter((text) => text.startsWith('*Earlier alert.*'))).toEqual([
      expect.stringMatching(/`loyalty`.*Someone has responded/s),
      expect.stringMatching(/`ledger`.*It is resolved/s),
    ]);
  });
});

// Here, a result lists all alerts and reminders so far, the oldest first. A `closed` one has been edited into a note
// without mentions or buttons.
describe('earlier alerts', () => {
  testThreadScripts(listAllAlerts, [
    {
      title:
        'are closed by the next reminder, except that the one in the channel stays current until a decision',
      script: `move out, sh down => 🚨 @operators #channel with buttons
               15 min => 🚨 @operators @admin #channel with buttons, 🚨 @operators @admin with buttons
               60 min => 🚨 @operators @admin #channel with buttons, closed, 🚨 @operators @admin with buttons
               retry => closed, closed, closed`,
    },
    {
      title: 'are reopened, not posted again, if their problem recurs before the all-clear',
      size: 'single',
      script: `start, move-out runs, task fails => ❌ @operators with buttons
               problem clears => closed
               task fails => ❌ @operators with buttons
               hand off => closed`,
    },
    {
      title: 'are closed and replaced when their problem becomes critical',
      script: `start, move-out runs, task fails => ❌ @operators with buttons
               one cluster seen gone => closed, 🚨 @operators #channel with buttons`,
    },
    {
      title: 'are a single message with buttons for two migrations that a failed check blocks',
      script: `blocked as busy, next migration, blocked as upgrading => ❌ @operators with buttons`,
    },
    {
      // The ❌ is about the blockage, and each ⚠️ about the pause. Only the pause gets a reminder, because the request
      // waits for Resume, not for the blocked migration.
      title: "about a pause are closed by its reminder and by Resume, which leave a problem's alert open",
      script: `blocked as busy, pause after downtime => ❌ @operators with buttons, ⚠️ @operators with buttons
               15 min => ❌ @operators with buttons, closed, ⚠️ @operators @admin with buttons
               resume => ❌ @operators with buttons, closed, closed`,
    },
  ]);
});
