/**
 * Follow-ups, second requests and archiving, over several days. Stories begin at 23:59. Open follow-ups are checked
 * hourly, and reported at 09:00: routine ones (`credential-import` and `backup-check`) to the requester, and others
 * also to the approvers and the administrators.
 */

import { describe, expect, it } from 'vitest';
import { PAYMENTS } from '../support/domain/requests.ts';
import {
  confirmImportAndBackups,
  runAfterMigration,
  runStory,
  runWithoutBackups,
  type StoryDriver,
  stallOnRejectedTakeover,
  waitAndExpect,
} from '../support/stories/story.ts';
import { HOUR, MINUTE, SECOND } from '../support/system/virtual-time.ts';
import { listStrategies } from '../support/world/presence.ts';
import { ADMIN, APPROVER, REQUESTER, USER_IDS } from '../support/world/slack.ts';

const TO_EVERYONE = { notified: expect.arrayContaining([APPROVER, ADMIN]) };

/** Returns `payments` to the source after a rejected takeover. hz is V4.3.5, so it then needs a first backup. */
async function rollBack(story: StoryDriver): Promise<void> {
  await stallOnRejectedTakeover(story);
  await story.click('roll-back');
  await waitAndExpect(story, ['rolled-back']);
}

describe('the daily reminder', () => {
  it('reports a rolled-back cluster that is moved out by hand the next night, while its import is open', () =>
    runStory({}, async (story) => {
      await rollBack(story);
      await story.closeFollowUps('first-backup');
      await story.waitHours(22);

      await story.useConsole('hz', 'move-out');
      await story.waitHours(24);

      // On the first morning, only the import was open.
      expect(story.listFollowUps()).toEqual(['unmanaged', 'credential-import']);
      expect(story.listMentions('daily-reminder')).toMatchObject([{ notified: [REQUESTER] }, TO_EVERYONE]);
      expect(await story.fetchVerdict()).toBe('no');
    }));

  it('is the only news after a restart across 09:00 with slow OCPs', () =>
    runStory({ durations: { callMs: 2 * SECOND } }, async (story) => {
      await story.request();
      await waitAndExpect(story, ['migrated'], { minutes: 10 });
      const eventCount = story.countEvents();
      const mentionCount = story.listMentions().length;

      await story.restart(12 * HOUR);
      await story.waitMinutes(5);

      // The slow check at startup has raised no follow-up, so the reminder is a routine one.
      expect(story.countEvents()).toBe(eventCount);
      expect(story.listMentions().slice(mentionCount)).toMatchObject([{ notified: [REQUESTER] }]);
    }));

  it('reports missing backups every morning, until they are set up and the request is archived', () =>
    runWithoutBackups(async (story) => {
      await story.closeFollowUps('credential-import');
      await story.waitHours(48);
      expect(story.listMentions('daily-reminder')).toHaveLength(2);
      expect(story.isArchived()).toBe(false);
      expect(await story.fetchVerdict()).toBe('no');

      // The fix is noticed even after the source has been removed from the settings.
      await story.cause({ do: 'remove-ocp', ocp: 'hz' });
      await story.sh.setUpBackups();
      await story.waitHours(2);
      await story.closeFollowUps('backup-check');

      // Two more mornings bring no further reminder.
      await story.waitHours(48);
      expect(story.listMentions('daily-reminder')).toHaveLength(2);
      expect(story.isArchived()).toBe(true);
      expect(await story.getContext().secretStore.listIds()).toEqual([]);
    }));
});

describe('closing a follow-up', () => {
  it('reports missing backups as closed by that user, and nothing is said the next morning', () =>
    runWithoutBackups(async (story) => {
      const { journal, slack } = story.world;
      await story.closeFollowUps('credential-import');

      // The strategy that is missing belongs to the tenant `points`.
      await story.closeFollowUps('backups-off', ADMIN);
      await story.waitMinutes(1);
      expect(slack.messages.at(-1)?.text).toMatch(/closed/i);
      expect(story.getStatus().decisions.at(-1)).toMatchObject({
        by: ADMIN,
        followUps: [{ kind: 'backups-off' }],
      });
      expect(story.listLogged('decision').at(-1)).toMatchObject({
        user: ADMIN,
        followUps: 'backups-off loyalty:1007 points',
      });

      const posts = journal.list('post');
      await story.waitHours(24);
      expect(journal.list('post')).toEqual(posts);
    }));

  it('is up to an operator, and a double click is recorded once', () =>
    runAfterMigration({}, async (story) => {
      await story.closeFollowUps('credential-import', USER_IDS.stranger);
      expect(story.listFollowUps()).toEqual(['credential-import', 'backup-check']);

      await Promise.all([
        story.closeFollowUps('credential-import', ADMIN),
        story.closeFollowUps('credential-import', ADMIN),
      ]);
      await story.restart();

      // The first decision is the approval.
      expect(story.listFollowUps()).toEqual(['backup-check']);
      expect(story.getStatus().decisions).toMatchObject([{ by: APPROVER }, { by: ADMIN }]);
    }));
});

describe('a second request for a cluster', () => {
  it('waits for the follow-ups of the first, and takes the current strategy back to the source, not the old one', () =>
    runAfterMigration({}, async (story) => {
      await story.sh.updateState((state) => ({ ...state, backups: [] }));
      await story.sh.setUpBackups();
      const replacement = listStrategies(story.sh.state(), PAYMENTS);

      await expect(story.submit({ isWayBack: true })).rejects.toThrow('not opened');

      await confirmImportAndBackups(story);
      await story.request({ isWayBack: true });
      await waitAndExpect(story, ['migrated']);
      expect(listStrategies(story.hz.state(), PAYMENTS)).toEqual(replacement);
    }));

  it('waits for the follow-ups of a rollback, keeps the backups, and names its credential file differently', () =>
    runStory({}, async (story) => {
      const strategies = listStrategies(story.hz.state(), PAYMENTS);
      await rollBack(story);
      const firstId = story.getRequest().id;
      expect(listStrategies(story.hz.state(), PAYMENTS)).toEqual(strategies);

      await story.waitHours(23);
      await expect(story.submit()).rejects.toThrow('not opened');

      // It starts on time across a restart, which takes two minutes.
      await confirmImportAndBackups(story);
      const secondId = await story.request({ startsInMinutes: 60 });
      await story.restart();
      await waitAndExpect(story, ['open'], { minutes: 55 });
      await waitAndExpect(story, ['migrated'], { minutes: 10 });

      expect(listStrategies(story.sh.state(), PAYMENTS)).toEqual(strategies);
      // Each request has sent the requester one credential file, named after that request.
      expect(story.world.journal.list('file')).toMatchObject([
        { name: expect.stringContaining(firstId) },
        { name: expect.stringContaining(secondId) },
      ]);
    }));
});

describe('the settings of a strategy', () => {
  it('are recreated as they were right before the move-out, and kept only until that migration ends', () =>
    runStory({ clusters: ['payments', 'billing'], durations: { takeoverMs: 5 * MINUTE } }, async (story) => {
      const listClustersWithSavedSettings = async () =>
        Object.keys((await story.loadSecrets()).strategies ?? {});

      // Someone edits the strategy of `payments` between the approval and the start.
      await story.request({ startsInMinutes: 5, hasCanary: true });
      await story.waitMinutes(2);
      expect(await listClustersWithSavedSettings()).toEqual([]);
      await story.cause({ do: 'change', change: 'backup-edited' });
      const edited = listStrategies(story.hz.state(), PAYMENTS);

      // Now the takeover is running.
      await story.waitMinutes(5);
      expect(await listClustersWithSavedSettings()).toEqual([PAYMENTS]);

      // The request is still open, because it pauses after the canary.
      await story.restart();
      await waitAndExpect(story, ['migrated', 'open'], { minutes: 6 });
      expect(await listClustersWithSavedSettings()).toEqual([]);
      expect(listStrategies(story.sh.state(), PAYMENTS)).toEqual(edited);
    }));
});

describe('after a migration has ended, Moveout', () => {
  // Without follow-ups, the cluster is no longer checked. Only the verdict looks it up again, and asks for a manual
  // check.
  it('names a cluster of an archived request in the verdict if no OCP lists it', () =>
    runStory({}, async (story) => {
      await rollBack(story);
      await confirmImportAndBackups(story);
      await story.waitHours(22);

      await story.useConsole('hz', 'move-out');

      expect(story.isArchived()).toBe(true);
      expect(await story.getEngine().assessOcp('hz')).toMatchObject({
        verdict: 'check-clusters',
        strayClusters: [{ key: PAYMENTS, ocps: [] }],
      });
    }));

  it('follows a move-out without a target until its takeover, backups and import are done', () =>
    runStory({}, async (story) => {
      await story.request({ hasNoTarget: true });
      await waitAndExpect(story, ['moved-out']);
      // No configured OCP has the cluster, and the move-out has deleted its backup strategy.
      expect(story.listFollowUps()).toEqual(['unmanaged', 'backup-setup', 'credential-import']);

      // Once a configured OCP has the cluster, Moveout can see for itself that its backups are off.
      await story.waitHours(12);
      await story.restart();
      await story.useConsole('sh', 'takeover');
      await story.waitHours(2);
      expect(story.listFollowUps()).toEqual(['backups-off', 'credential-import']);

      // Even routine follow-ups keep the source from being shut down.
      await story.sh.setUpBackups();
      await story.checkFollowUps();
      expect(story.listFollowUps()).toEqual(['credential-import', 'backup-check']);
      expect(await story.fetchVerdict()).toBe('no');

      await confirmImportAndBackups(story);
      expect(await story.fetchVerdict()).toBe('one-cluster-left');
    }));

  it('follows a handed-off cluster, and sends nothing, while an operator finishes in the console', () =>
    runStory({}, async (story) => {
      await story.cause({ do: 'fail-task', ocp: 'hz' });
      await story.request();
      await waitAndExpect(story, ['task-failed']);

      // The move-out has failed, so the source still has the cluster.
      await story.click('hand-off');
      expect(story.listFollowUps()).toEqual(['hand-off']);

      // The operator completes the move-out, but takes the cluster over nowhere.
      await story.repair();
      await story.useConsole('hz', 'retry');
      await story.waitHours(2);
      expect(story.listFollowUps()).toEqual(['unmanaged', 'backup-setup', 'hand-off', 'credential-import']);
      expect(story.listOperations()).toEqual(['hz moveOut']);
    }));

  it('reports a cluster as managed twice only after a second read of a restored source', () =>
    runStory({}, async (story) => {
      const stateBeforeMigration = story.hz.state();
      await story.request();
      await waitAndExpect(story, ['migrated']);

      await story.hz.updateState(() => stateBeforeMigration);
      await story.checkFollowUps();
      expect(story.listFollowUps()).not.toContain('managed-twice');

      // The second read comes a minute later.
      await story.waitMinutes(3);
      expect(story.listFollowUps()).toContain('managed-twice');
      expect(story.listMentions('unapproved-result')).toHaveLength(1);
    }));
});
