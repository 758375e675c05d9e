/**
 * Slow OCPs, batches and requests that run side by side, within one night. Stories begin at 23:59 on November 2. The
 * alert that a request waits for is repeated after 15 minutes, and then hourly.
 */

import { describe, expect, it } from 'vitest';
import {
  breakOcp,
  ONE_OF_EACH,
  runStory,
  type StoryDriver,
  type StorySetup,
  waitAndExpect,
} from '../support/stories/story.ts';
import { MINUTE, sleep } from '../support/system/virtual-time.ts';
import { ADMIN, APPROVER } from '../support/world/slack.ts';

describe('a batch', () => {
  it('pauses once after the canary, adds downtime to that pause, and then migrates two clusters of one host in turn', () =>
    runStory({ clusters: ['payments', 'coupons', 'loyalty'] }, async (story) => {
      await story.repair();
      await story.request({ hasCanary: true });
      await waitAndExpect(story, ['migrated', 'open', 'open']);
      expect(story.listMentions().at(-1)?.notified).toContain(APPROVER);

      // More than 15 minutes of downtime are a reason of their own to pause.
      await story.restart(20 * MINUTE);
      expect(story.getStatus().pauses).toMatchObject([{ reason: 'downtime' }, { reason: 'canary' }]);

      // One click ends both pauses.
      await story.click('resume');
      await waitAndExpect(story, ['migrated', 'migrated', 'migrated']);
      expect(story.listOperations()).toEqual([...ONE_OF_EACH, ...ONE_OF_EACH, ...ONE_OF_EACH]);
    }));

  // `logistics` is in its takeover when the batch is canceled. `payments` has not started, so a new request can have
  // it.
  it('finishes its running migration after a cancellation, and frees the other clusters at once', () =>
    runStory(
      { clusters: ['logistics', 'payments'], durations: { takeoverMs: 10 * MINUTE } },
      async (story) => {
        const batch = await story.request();
        await story.waitMinutes(2);

        await story.click('cancel');
        await story.request({ migrations: ['payments'] });

        await waitAndExpect(story, ['migrated'], { minutes: 20 });
        expect(story.listStates(batch)).toEqual(['migrated', 'not-migrated']);
      },
    ));

  it('goes on without a click if the approvers were warned about the missing backups', () =>
    runStory({ clusters: ['billing', 'payments'] }, async (story) => {
      // One strategy of `billing` has masked storage keys, so the request says that Moveout cannot recreate it.
      await story.request();

      await waitAndExpect(story, ['migrated', 'migrated'], { minutes: 10 });
      expect(story.listFollowUps()).toEqual(expect.arrayContaining(['backups-off', 'backup-check']));
      expect(story.listMentions('unapproved-result')).toEqual([]);
    }));

  it('watches all waiting clusters with one call a minute to each of the two OCPs', () =>
    runStory({ clusters: ['payments', 'orders', 'billing'] }, async (story) => {
      // The count begins halfway between two polls.
      await story.request({ startsInMinutes: 60 });
      await story.waitMinutes(2.5);
      const listCalls = story.watchCalls(/./);

      await sleep(10 * MINUTE);

      expect(listCalls()).toHaveLength(10 * 2);
    }));
});

describe('two requests that run side by side', () => {
  it('accept an empty source once they have together deleted its last hosts', () =>
    runStory({ clusters: ['payments', 'billing'], isSourceBare: true }, async (story) => {
      const [first, second] = await Promise.all([
        story.submit({ migrations: ['payments'] }),
        story.submit({ migrations: ['billing'] }),
      ]);

      await Promise.all([story.click('approve', first), story.click('approve', second)]);

      // An empty host list counts as unreadable unless Moveout has deleted the last hosts, which neither did alone.
      await story.waitMinutes(9);
      expect(story.listStates(first)).toEqual(['migrated']);
      expect(story.listStates(second)).toEqual(['migrated']);
    }));
});

describe('a migrated cluster that turns out to be unmanaged', () => {
  it('pages at once, and pauses the batch once the running migration has finished', () =>
    runStory(
      { clusters: ['payments', 'logistics', 'billing'], durations: { takeoverMs: 20 * MINUTE } },
      async (story) => {
        await story.request();
        await waitAndExpect(story, ['migrated', 'open', 'open'], { minutes: 25 });

        // `payments` leaves the target during the takeover of `logistics`.
        await story.useConsole('sh', 'move-out');
        await story.checkFollowUps();
        await waitAndExpect(story, ['migrated', 'open', 'open']);
        expect(await story.isHealthy()).toBe(false);

        // The second mention is the reminder of the pause.
        await waitAndExpect(story, ['migrated', 'migrated', 'open'], { minutes: 21 });
        expect(story.getStatus()).toMatchObject({ phase: 'paused', pause: { reason: 'unapproved-result' } });
        expect(story.listMentions('unapproved-result')).toHaveLength(2);
      },
    ));

  it('gets its reminder even while a later migration is stalled', () =>
    runStory({ clusters: ['payments', 'loyalty', 'billing'] }, async (story) => {
      await story.request();
      await waitAndExpect(story, ['migrated', 'backups-failed', 'open']);

      await story.useConsole('sh', 'move-out');
      await story.checkFollowUps();
      await story.waitMinutes(20);

      // These are the alert, and its reminder after 15 minutes.
      expect(story.listMentions('unapproved-result')).toHaveLength(2);
    }));
});

describe('a waiting cluster that someone moves out in the console', () => {
  const SETUP: StorySetup = { clusters: ['payments', 'logistics'], durations: { takeoverMs: 25 * MINUTE } };

  /** Moves `logistics` out during the migration of `payments`, and waits for its alert. */
  async function moveSecondClusterOut(story: StoryDriver): Promise<void> {
    await story.request();
    await story.waitMinutes(3);
    await story.cause({ do: 'console', ocp: 'hz', action: 'move-out', cluster: 'logistics:1005' });
    await story.waitMinutes(5);
  }

  /** Waits for the reminder, which also mentions the administrator, and expects everything to be about `logistics`. */
  async function expectSecondMigrationToLead(story: StoryDriver): Promise<void> {
    await story.waitMinutes(15);
    const reminders = story.listMentions('alert').filter(({ notified }) => notified.includes(ADMIN));
    expect(reminders).toMatchObject([{ topic: { migrationIndex: 1 } }]);
    expect(story.getStatus().activeMigrationIndex).toBe(1);
    expect(await story.isHealthy()).toBe(false);
  }

  it('gets the buttons, the reminders and the pager while the earlier migration runs, because it is unmanaged', () =>
    runStory(SETUP, async (story) => {
      await moveSecondClusterOut(story);

      await expectSecondMigrationToLead(story);
    }));

  it('gets them too if the earlier migration has stalled first, and then has a newer problem', () =>
    runStory(SETUP, async (story) => {
      await story.cause({ do: 'fail-task', ocp: 'hz' });
      await moveSecondClusterOut(story);
      await story.cause(breakOcp('hz', 'refused'));

      await expectSecondMigrationToLead(story);
    }));
});
