/**
 * A batch whose backups the target does not set up. Such a migration stalls as `backups-failed`, and the later ones
 * wait. Moveout waits five minutes for a strategy that is neither done nor failed. Moveout cannot recreate one strategy
 * of `billing`, which causes no stall, because the approvers were warned.
 */

import { describe, expect, it } from 'vitest';
import { rejectCall } from '../support/stories/ocp-variation.ts';
import { runStory, type StoryState, waitAndExpect } from '../support/stories/story.ts';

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

      await story.tryAction('skip-backups', { coversRest });

      await waitAndExpect(story, states);
      expect(story.listFollowUps()).toContain('backups-off');
      expect(story.listMentions('unapproved-result')).toEqual([]);
    }),
  );
});
