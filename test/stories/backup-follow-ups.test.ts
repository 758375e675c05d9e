/**
 * The follow-ups about backups that only a user can confirm. The target is V4.4.1. Stories begin at 23:59, and open
 * follow-ups are reported at 09:00.
 */

import { describe, expect, it } from 'vitest';
import { CLUSTER_SCOPE } from '../../src/domain/backup/backup-scope.ts';
import type { FollowUpKind } from '../../src/domain/events/follow-up-ref.ts';
import { getFollowUpSeverity } from '../../src/domain/status/severity.ts';
import { patchData } from '../support/stories/ocp-variation.ts';
import {
  runAfterMigration,
  runStory,
  runWithoutBackups,
  type StoryDriver,
  waitAndExpect,
} from '../support/stories/story.ts';
import { REQUESTER } from '../support/world/slack.ts';
import { giveStrategies } from './backup-steps.ts';

/** Closes the open follow-ups of these kinds, and fails if Moveout asks for a reason. */
async function closeWithoutReason(story: StoryDriver, ...kinds: FollowUpKind[]): Promise<void> {
  const followUps = story.getStatus().followUps.filter(({ kind }) => kinds.includes(kind));
  expect(await story.tryAction('close-follow-ups', { followUps })).toBeUndefined();
}

describe('the backup check', () => {
  it('is asked for once for each cluster with schedules, and neither pages nor pauses', () =>
    runStory({ clusters: ['payments', 'logistics'] }, async (story) => {
      await giveStrategies(story, [CLUSTER_SCOPE, 'checkout', 'ledger']);
      await story.request();
      await waitAndExpect(story, ['migrated', 'migrated']);
      await closeWithoutReason(story, 'credential-import');

      // The check is routine, so the morning's reminder mentions only the requester.
      await story.waitHours(24);
      expect(story.getStatus()).toMatchObject({
        severity: 'none',
        followUps: [{ kind: 'backup-check', cluster: 'payments:1001' }],
        unapprovedResults: [],
      });
      expect(story.listMentions('daily-reminder')).toMatchObject([{ notified: [REQUESTER] }]);
      expect(await story.isHealthy()).toBe(true);

      // An ended request is archived once its last follow-up is closed.
      await closeWithoutReason(story, 'backup-check');
      await story.waitHours(2);
      expect(story.isArchived()).toBe(true);
    }));

  it('replaces the follow-up for missing backups once someone has set them up in the console', () =>
    runWithoutBackups(async (story) => {
      expect(story.listFollowUps()).toEqual(['backups-off', 'credential-import']);

      await story.sh.setUpBackups();
      await story.checkFollowUps();

      expect(story.listFollowUps()).toEqual(['credential-import', 'backup-check']);
    }));

  it('stays closed through a restart and the hourly checks, while the import is still open', () =>
    runAfterMigration({}, async (story) => {
      await closeWithoutReason(story, 'backup-check');

      await story.restart();
      await story.waitHours(2);

      expect(story.listFollowUps()).toEqual(['credential-import']);
    }));
});

describe('a V4.3.5 target, whose scheduled backups can fail until someone starts the first', () => {
  it('causes a warning and a follow-up for each cluster with a schedule, but no pause', () =>
    runStory({ clusters: ['payments', 'logistics'], targetVersion: '4.3.5' }, async (story) => {
      await story.submit();
      const [payments, logistics] = story.getRequest().spec.migrations.flat();
      expect(payments?.backups.needsFirstBackup).toBe(true);
      expect(logistics?.backups.needsFirstBackup).toBeUndefined();

      await story.click('approve');
      await waitAndExpect(story, ['migrated', 'migrated']);
      await closeWithoutReason(story, 'credential-import');
      expect(story.getStatus()).toMatchObject({
        severity: 'warning',
        // In V4.3.5, this replaces `backup-check`. It is not routine, and so is a warning.
        followUps: [{ kind: 'first-backup', cluster: 'payments:1001' }],
        unapprovedResults: [],
      });

      await closeWithoutReason(story, 'first-backup');
      expect(story.listFollowUps()).toEqual([]);
    }));

  it('gets a paused schedule as paused, which needs no first backup', () =>
    runStory({ targetVersion: '4.3.5' }, async (story) => {
      story.vary({
        'hz GET .*clusters/\\d+/backup/config/backupStrategy': patchData(({ obBackupScheduleConfig }) => ({
          obBackupScheduleConfig: { ...obBackupScheduleConfig, backupScheduleEnabled: false },
        })),
      });

      await story.request();

      await waitAndExpect(story, ['migrated']);
      expect(story.getStatus().backupCounts).toEqual({ recreated: 1, paused: 1, off: 0, unknown: 0 });
      expect(story.listFollowUps()).toEqual(['credential-import']);
    }));
});

describe('a move-out without a target', () => {
  it('keeps asking for the setup of the lost backups after a user has confirmed the takeover', () =>
    runStory({ clusters: ['payments', 'logistics'] }, async (story) => {
      await story.request({ hasNoTarget: true });
      await waitAndExpect(story, ['moved-out', 'moved-out']);

      // Closing `unmanaged` confirms that an OCP unknown to Moveout has taken the clusters over.
      await closeWithoutReason(story, 'unmanaged', 'credential-import');
      await story.waitHours(2);
      expect(getFollowUpSeverity(story.getStatus())).toBe('warning');
      expect(story.getStatus()).toMatchObject({
        // Only `payments` had backups to lose. This follow-up is not routine, and so is a warning.
        followUps: [{ kind: 'backup-setup', cluster: 'payments:1001' }],
        unapprovedResults: [],
      });

      await closeWithoutReason(story, 'backup-setup');
      await story.waitHours(2);
      expect(story.isArchived()).toBe(true);
    }));
});
