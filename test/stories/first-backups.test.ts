/** What Moveout observes of first backups, and what it says about them. */

import { expect, it } from 'vitest';
import { HOUR } from '../simulation/virtual-time.ts';
import { type ApiData, accepting, patchRows, respondWith, showTask } from './ocp-variation.ts';
import { refuse, runStory, type StoryDriver } from './story.ts';

/** Migrates `payments`, with these changes to its only strategy, and waits for the next check. */
async function migrate(story: StoryDriver, change = (_: ApiData): ApiData => ({ tenantName: 'checkout' })) {
  await story.hz.updateState((state) => ({
    ...state,
    backups: state.backups.map((backup) => ({ ...backup, ...change(backup) })),
  }));
  await story.request();
  await story.waitHours(2);
  expect(story.getState()).toBe('migrated');
}

const readThread = ({ world }: StoryDriver) => JSON.stringify(world.slack.messages);

it('reports once that the last first backup has succeeded', () =>
  runStory({}, async (story) => {
    await migrate(story);
    await story.restart();
    expect(story.getStatus().backupCounts).toMatchObject({ recreated: 1, succeeded: 1, pending: 0 });
    expect(
      story.world.slack.messages.filter((message) =>
        JSON.stringify(message).includes('1 first backup succeeded'),
      ),
    ).toHaveLength(1);
  }));

it('does not count a backup that began before the takeover and ended after it', () =>
  runStory({}, async (story) => {
    const startTime = story.world.bot.clock.now();
    story.vary({ dataBackupTasks: patchRows(() => ({ startTime })) });
    await migrate(story);
    expect(story.listFollowUps()).toContain('first-backup');
  }));

it('mentions everyone once a first backup has run for a day, and starts no second one', () =>
  runStory({ durations: { backupMs: 7 * 24 * HOUR } }, async (story) => {
    await migrate(story);
    await story.waitHours(21);
    expect(story.listMentions('unapproved-result')).toEqual([]);
    await story.waitHours(4);
    expect(story.getStatus().unapprovedResults).toMatchObject([{ kind: 'backup-overdue' }]);
    expect(story.listMentions('unapproved-result')).toHaveLength(1);
    expect(story.countWrites('backupNow')).toBe(1);
  }));

it('stops waiting for a first backup that it still cannot read after a day', () =>
  runStory({ durations: { backupMs: 7 * 24 * HOUR } }, async (story) => {
    await migrate(story);
    story.vary({ dataBackupTasks: refuse });
    await story.waitHours(21);
    expect(story.listFollowUps()).toContain('backup-pending');
    await story.waitHours(4);
    expect(story.listFollowUps()).toContain('backups-unknown');
  }));

it('pages about a failed first backup, and shows why without the keys of its storage', () =>
  runStory({ hasFailingBackups: true }, async (story) => {
    story.vary({ dataBackupTasks: patchRows(() => ({ errorMsg: 'OB-9011 s3://pay?access_id=hidden' })) });
    await migrate(story);
    expect(readThread(story)).toContain('OB-9011');
    expect(readThread(story)).not.toContain('hidden');
    expect(await story.isHealthy()).toBe(false);
    await story.closeFollowUps('first-backup');
    expect(await story.isHealthy()).toBe(true);
  }));

it('links the failed task of a first backup that never began', () =>
  runStory({}, async (story) => {
    story.vary({
      backupNow: respondWith(accepting(77)),
      ...showTask(77, 'FAILED'),
      '77/subtasks/1/log': respondWith({ log: '2026-01-06 02:41:00.000 ERROR OB-9011' }),
    });
    await migrate(story);
    expect(readThread(story)).toMatch(/task 77[^"]*Start log backup[^"]*OB-9011/);
  }));

it('counts a first backup as running while its task prepares it', () =>
  runStory({}, async (story) => {
    story.vary({ backupNow: respondWith(accepting(77)), ...showTask(77, 'RUNNING') });
    await migrate(story);
    expect(story.listFollowUps()).toContain('backup-pending');
    await story.waitHours(25);
    expect(story.listFollowUps()).toContain('backup-overdue');
  }));

it('recreates a paused schedule as paused, without a first backup', () =>
  runStory({}, async (story) => {
    await migrate(story, ({ obBackupScheduleConfig }) => ({
      tenantName: 'checkout',
      obBackupScheduleConfig: { ...obBackupScheduleConfig, backupScheduleEnabled: false },
    }));
    expect(story.countWrites('backupNow')).toBe(0);
    expect(story.getStatus().backupCounts).toMatchObject({ recreated: 1, paused: 1, needed: 0 });
    expect(readThread(story)).toContain('1 paused');
  }));

it.each([[[]], [['checkout', 'ledger']]])(
  "backs up the tenants to which the target gives the cluster's strategy: %j",
  (tenants) =>
    runStory({}, async (story) => {
      story.vary({
        async 'sh POST .*backupStrategy'({ forward }) {
          const response = await forward();
          if (tenants.length > 0)
            await story.sh.updateState((state) => ({
              ...state,
              backups: state.backups.flatMap((backup) =>
                tenants.map((tenantName) => ({ ...backup, tenantName })),
              ),
            }));
          return response;
        },
      });
      await migrate(story, () => ({}));
      expect(story.countWrites('backupNow')).toBe(tenants.length);
      expect(story.getStatus().backupCounts).toMatchObject({ recreated: 1, succeeded: tenants.length });
      expect(story.listFollowUps()).toEqual(['credential-import']);
    }),
);
