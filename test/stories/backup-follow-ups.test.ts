/** The follow-ups about backups that only a user can confirm. */

import { expect, it } from 'vitest';
import type { FollowUpKind } from '../../src/domain/events/follow-up-ref.ts';
import { patchData } from '../support/stories/ocp-variation.ts';
import {
  runAfterMigration,
  runStory,
  runWithoutBackups,
  type StoryDriver,
  waitAndExpect,
} from '../support/stories/story.ts';
import { REQUESTER } from '../support/world/slack.ts';
import { giveStrategies, PAYMENTS_SCOPES } from './backup-steps.ts';

async function closeWithoutReason(story: StoryDriver, ...kinds: FollowUpKind[]): Promise<void> {
  const followUps = story.getStatus().followUps.filter(({ kind }) => kinds.includes(kind));
  expect(await story.attempt('close-follow-ups', { followUps })).toBeUndefined();
}

it('asks once for each cluster with schedules to check its backups, and neither pages nor pauses', () =>
  runStory({ clusters: ['payments', 'logistics'] }, async (story) => {
    await giveStrategies(story, PAYMENTS_SCOPES);
    await story.request();
    await waitAndExpect(story, ['migrated', 'migrated']);
    await closeWithoutReason(story, 'credential-import');

    await story.waitHours(24);
    expect(story.getStatus()).toMatchObject({
      severity: 'none',
      followUps: [{ kind: 'backup-check', cluster: 'payments:1001' }],
      unapprovedResults: [],
    });
    expect(story.listMentions('daily-reminder')).toMatchObject([{ notified: [REQUESTER] }]);
    expect(await story.isHealthy()).toBe(true);

    await closeWithoutReason(story, 'backup-check');
    await story.waitHours(2);
    expect(story.isArchived()).toBe(true);
  }));

it('asks to check the backups that someone has set up in the console', () =>
  runWithoutBackups(async (story) => {
    expect(story.listFollowUps()).toEqual(['backups-off', 'credential-import']);

    await story.sh.setUpBackups();
    await story.checkFollowUps();
    expect(story.listFollowUps()).toEqual(['credential-import', 'backup-check']);
  }));

it('does not ask again for a confirmed backup while the import is open', () =>
  runAfterMigration({}, async (story) => {
    await closeWithoutReason(story, 'backup-check');
    await story.restart();
    await story.waitHours(2);

    expect(story.listFollowUps()).toEqual(['credential-import']);
  }));

it('warns that V4.3.5 needs a first backup, and leaves that to a user without pausing', () =>
  runStory({ clusters: ['payments', 'logistics'], targetVersion: '4.3.5' }, async (story) => {
    await story.submit();
    expect(
      story
        .getRequest()
        .spec.migrations.flat()
        .map(({ backups }) => backups.needsFirstBackup),
    ).toEqual([true, undefined]);

    await story.click('approve');
    await waitAndExpect(story, ['migrated', 'migrated']);
    await closeWithoutReason(story, 'credential-import');
    expect(story.getStatus()).toMatchObject({
      severity: 'warning',
      followUps: [{ kind: 'first-backup', cluster: 'payments:1001' }],
      unapprovedResults: [],
    });

    await closeWithoutReason(story, 'first-backup');
    expect(story.listFollowUps()).toEqual([]);
  }));

it('recreates a paused schedule as paused, and asks for no backup', () =>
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

it('keeps asking for the lost backups of a cluster without a target after its takeover is confirmed', () =>
  runStory({ clusters: ['payments', 'logistics'] }, async (story) => {
    await story.request({ hasNoTarget: true });
    await waitAndExpect(story, ['moved-out', 'moved-out']);

    await closeWithoutReason(story, 'unmanaged', 'credential-import');
    await story.waitHours(2);
    expect(story.getStatus()).toMatchObject({
      severity: 'warning',
      followUps: [{ kind: 'backup-setup', cluster: 'payments:1001' }],
      unapprovedResults: [],
    });

    await closeWithoutReason(story, 'backup-setup');
    await story.waitHours(2);
    expect(story.isArchived()).toBe(true);
  }));
