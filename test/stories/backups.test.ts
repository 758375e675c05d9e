/**
 * A batch whose backups the target does not set up. Such a migration stalls as `backups-failed`, and the later ones wait.
 *
 * Stories run in virtual time, and migrate `payments` from OCP hz to OCP sh unless they name other clusters.
 * `waitAndExpect` waits (four minutes by default), and compares each migration's state. `open` is waiting or running.
 * `payments` has one backup strategy, and `logistics` none. The target rejects the strategy of `loyalty`, whose storage
 * it cannot reach until `story.repair()`. Moveout waits five minutes for a strategy that is neither done nor failed.
 * Moveout cannot recreate one strategy of `billing`, which causes no stall, because the approvers were warned. A stall
 * pages.
 *
 * `setUpBackups` creates the missing strategies in an OCP's console. `isHealthy` is false while something pages.
 * `restart` keeps Moveout down (a minute by default), and then lets it run for a minute. `listMentions` has the replies
 * that mention the requester.
 */

import { describe, expect, it, vi } from 'vitest';
import {
  buildAcceptance,
  patchData,
  rejectCall,
  respondWith,
  showTask,
} from '../support/stories/ocp-variation.ts';
import { breakOcp, runStory, type StoryState, waitAndExpect } from '../support/stories/story.ts';
import { MINUTE, sleep } from '../support/system/virtual-time.ts';

const STRATEGY_TASK_ID = 77;

describe('a strategy that the target rejects', () => {
  it('stalls the batch, is not sent again, and succeeds after a repair and Retry Backups', () =>
    runStory({ clusters: ['loyalty', 'payments'] }, async (story) => {
      await story.request();
      await waitAndExpect(story, ['backups-failed', 'open']);
      const backupsAwaitedAt = story.getRequest().migrations[0]?.history.backupsAwaitedAt;
      const sentCount = story.countWrites('backupStrategy');

      // Not even a restart sends anything. The second alert is the reminder after 15 minutes.
      await story.restart();
      await story.waitMinutes(20);
      expect(story.countWrites('backupStrategy')).toBe(sentCount);
      expect(story.listOperations()).toEqual(['hz moveOut', 'sh takeOver']);
      expect(story.listMentions('alert')).toHaveLength(2);
      expect(await story.isHealthy()).toBe(false);

      // The button helps only once the storage is reachable.
      await story.click('retry-backups');
      await waitAndExpect(story, ['backups-failed', 'open']);
      await story.repair();
      await story.click('retry-backups');
      await waitAndExpect(story, ['migrated', 'migrated']);

      // The cluster has been managed since the wait for its backups began, not only since the stall ended.
      expect(story.getStatus().clusters[0]?.managedAgainAt).toBe(backupsAwaitedAt);

      // Each of the two clusters is left with only the routine follow-ups.
      await story.checkFollowUps();
      expect(story.listFollowUps()).toEqual([
        'credential-import',
        'credential-import',
        'backup-check',
        'backup-check',
      ]);
    }));

  it('ends its stall without a click once someone has set the backups up in the console', () =>
    runStory({ clusters: ['loyalty', 'payments'] }, async (story) => {
      await story.request();
      await waitAndExpect(story, ['backups-failed', 'open']);

      await story.sh.setUpBackups();

      await waitAndExpect(story, ['migrated', 'migrated']);
      expect(story.listMentions('all-clear')).toHaveLength(1);
    }));

  it.each<{ title: string; coversRest: boolean; states: StoryState[] }>([
    {
      title: 'becomes a follow-up after Continue Without Backups, and the next cluster stalls on its own',
      coversRest: false,
      states: ['migrated', 'backups-failed'],
    },
    {
      title: 'stalls no later cluster after Continue Without Backups for the rest of the request',
      coversRest: true,
      states: ['migrated', 'migrated'],
    },
  ])('$title', ({ coversRest, states }) =>
    runStory({ clusters: ['loyalty', 'payments'] }, async (story) => {
      story.vary({ 'POST .*backupStrategy': rejectCall });
      await story.request();
      await waitAndExpect(story, ['backups-failed', 'open']);

      await story.attempt('skip-backups', { coversRest });

      await waitAndExpect(story, states);
      expect(story.listFollowUps()).toContain('backups-off');
      expect(story.listMentions('unapproved-result')).toEqual([]);
    }),
  );
});

describe('a strategy that the target does not show', () => {
  it('stalls five minutes after the wait began, even across a restart', () =>
    runStory({}, async (story) => {
      await story.cause(breakOcp('sh', 'refused', 'backups'));
      await story.request();
      await story.waitMinutes(2);

      // Moveout is down for a minute, and then runs for one.
      await story.restart();
      expect(story.listStates()).toEqual(['open']);

      // This is seven minutes after the approval, but only four after the new process has started.
      await waitAndExpect(story, ['backups-failed'], { minutes: 3 });
    }));

  it('stalls until Retry Backups if the target has accepted it, but never lists it', () =>
    runStory({ clusters: ['payments', 'billing', 'logistics'] }, async (story) => {
      story.vary({ 'POST .*backupStrategy': respondWith(buildAcceptance()) });
      await story.request();
      await waitAndExpect(story, ['backups-failed', 'open', 'open'], { minutes: 8 });

      await story.repair();
      await story.click('retry-backups');

      await waitAndExpect(story, ['migrated', 'migrated', 'migrated']);
    }));

  it('needs no click and no alert if the target lists it a minute after accepting it', () =>
    runStory({ clusters: ['payments', 'logistics'] }, async (story) => {
      story.vary({
        'POST .*backupStrategy'({ forward }) {
          void sleep(MINUTE).then(() => forward());
          return respondWith(buildAcceptance())();
        },
      });

      await story.request();

      await waitAndExpect(story, ['migrated', 'migrated']);
      expect(story.listMentions('alert')).toEqual([]);
    }));
});

describe('a strategy with a setup task', () => {
  it('stays stalled, although the target lists it, until its failed task has succeeded', () =>
    runStory({ clusters: ['payments', 'logistics'] }, async (story) => {
      // The target creates the strategy, but names a task that has failed.
      story.vary({
        'POST .*backupStrategy': patchData(() => buildAcceptance(STRATEGY_TASK_ID)),
        ...showTask(STRATEGY_TASK_ID, 'FAILED'),
      });
      await story.request();
      await waitAndExpect(story, ['backups-failed', 'open'], { minutes: 7 });

      // Retry Backups never overwrites a strategy, and a restart does not forget the task.
      await story.restart();
      await story.click('retry-backups');
      await waitAndExpect(story, ['backups-failed', 'open'], { minutes: 6 });
      expect(story.countWrites('backupStrategy')).toBe(1);

      story.vary(showTask(STRATEGY_TASK_ID, 'SUCCESSFUL'));
      await waitAndExpect(story, ['migrated', 'migrated']);
    }));

  it('is not sent again while its task runs, and gives way to one from the console once that task has failed', () =>
    runStory({}, async (story) => {
      // The target creates nothing, and names a task that keeps running.
      const create = vi.fn(respondWith(buildAcceptance(STRATEGY_TASK_ID)));
      story.vary({ 'POST .*backupStrategy': create, ...showTask(STRATEGY_TASK_ID, 'RUNNING') });
      await story.request();
      await waitAndExpect(story, ['backups-failed'], { minutes: 7 });

      await story.click('retry-backups');
      await waitAndExpect(story, ['backups-failed'], { minutes: 6 });
      expect(create).toHaveBeenCalledOnce();

      story.vary(showTask(STRATEGY_TASK_ID, 'FAILED'));
      await waitAndExpect(story, ['backups-failed']);

      await story.sh.setUpBackups();
      await waitAndExpect(story, ['migrated']);
    }));
});
