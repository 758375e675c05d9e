/**
 * When Moveout checks a cluster for follow-ups, and which results it believes.
 *
 * A migrated `payments` has two routine follow-ups, `credential-import` and `backup-check`, and is checked while any is
 * open. A change for the worse counts only after a second read a minute later, or five if the OCP lists nothing. Checks
 * run hourly, and open follow-ups are reported at 09:00.
 */

import { describe, expect, it } from 'vitest';
import { getMemory } from '../../src/engine/context.ts';
import { PAYMENTS } from '../support/domain/requests.ts';
import {
  breakOcp,
  confirmImportAndBackups,
  runAfterMigration,
  runStory,
  runWithoutBackups,
  skipBackups,
  stallOnRejectedTakeover,
  waitAndExpect,
} from '../support/stories/story.ts';
import { HOUR, MINUTE, now, SECOND, sleep } from '../support/system/virtual-time.ts';

describe('the result of a check', () => {
  it('stays, with the time of the last successful read, and no one is mentioned, while reads fail', () =>
    runAfterMigration({}, async (story) => {
      await story.checkFollowUps();
      const checkedAt = story.world.bot.clock.now().toISOString();
      const mentions = story.listMentions();

      await story.cause(breakOcp('sh', 'refused'));
      await story.waitHours(3);

      expect(story.getStatus()).toMatchObject({
        clusters: [{ checkedAt }],
        followUps: [{ kind: 'credential-import', ocps: ['sh'] }, { kind: 'backup-check' }],
      });
      expect(story.listMentions()).toEqual(mentions);
    }));

  it('follows an empty list only after five minutes, even if the last follow-up is closed meanwhile', () =>
    runAfterMigration({}, async (story) => {
      await story.cause(breakOcp('sh', 'empty'));
      await story.checkFollowUps();
      await confirmImportAndBackups(story);

      // The doubt keeps the request from being archived.
      await story.waitMinutes(4.5);
      expect(story.listFollowUps()).toEqual([]);
      expect(story.isArchived()).toBe(false);

      await story.waitMinutes(1);
      expect(story.listFollowUps()).toEqual(['unmanaged']);
    }));

  it('is stored once, with its time, if two checks run at the same time', () =>
    runWithoutBackups(async (story) => {
      await story.checkFollowUps();
      const eventCount = story.countEvents();
      await story.sh.setUpBackups();

      await Promise.all([story.checkFollowUps(), story.checkFollowUps()]);

      expect(story.world.journal.list('event').slice(eventCount)).toMatchObject([
        { event: { at: story.getStatus().clusters[0]?.checkedAt } },
      ]);
    }));

  it('confirms that a cluster has left, even if its last follow-up is closed and the second read fails', () =>
    runAfterMigration({}, async (story) => {
      await story.useConsole('sh', 'move-out');
      await story.checkFollowUps();
      await confirmImportAndBackups(story);

      // The second read is due after 60 seconds.
      await story.cause({ ...breakOcp('sh', 'refused'), seconds: 100 });
      await story.waitMinutes(8);

      expect(story.listFollowUps()).toEqual(['unmanaged']);
    }));
});

describe('a cluster is checked', () => {
  // The target rejects the backup storage of `loyalty`, and Moveout cannot recreate one strategy of `billing`.
  it('with the end of its migration, after the next migration, and at startup', () =>
    runStory({ clusters: ['loyalty', 'billing'] }, async (story) => {
      const listWithoutBackups = () =>
        story.getStatus().followUps.filter(({ kind }) => kind === 'backups-off');
      const findEventTime = (type: string) =>
        story.world.journal.list('event').find(({ event }) => event.type === type)?.at;

      // The first check is stored together with the end.
      await story.request({ hasCanary: true });
      await skipBackups(story);
      expect(findEventTime('ended')).toBeDefined();
      expect(findEventTime('cluster-checked')).toBe(findEventTime('ended'));

      // No check is due during the canary's pause, so the fix of `loyalty` goes unnoticed.
      await story.sh.setUpBackups();
      await story.waitMinutes(3);
      expect(listWithoutBackups()).toMatchObject([{ cluster: 'loyalty:1007' }]);

      // It has been noticed by the end of the next migration.
      await story.click('resume');
      await waitAndExpect(story, ['migrated', 'migrated']);
      expect(listWithoutBackups()).toMatchObject([{ cluster: 'billing:1010' }]);

      // The fix of `billing` is noticed at startup.
      await story.sh.setUpBackups();
      await story.restart();
      expect(listWithoutBackups()).toEqual([]);
    }));

  it('if it is moved by hand before its turn, which makes follow-ups of its backups', () =>
    runStory({}, async (story) => {
      await story.request({ startsInMinutes: 10 });

      // The migration ends once the target lists its cluster, although Moveout has sent nothing.
      await story.useConsole('hz', 'move-out');
      await story.useConsole('sh', 'takeover');
      await story.waitMinutes(15);

      // Moveout has saved no settings to recreate, but can still describe the old strategy.
      expect(story.listFollowUps()).toEqual(['backups-off', 'credential-import']);
      expect(story.getStatus().clusters).toMatchObject([{ strategies: [{ summary: expect.any(String) }] }]);
      expect(story.listOperations()).toEqual([]);
    }));

  it('after a cancellation only if it was just seen to leave', () =>
    runStory({ clusters: ['payments', 'billing'] }, async (story) => {
      const id = await story.request({ startsInMinutes: 10 });
      await story.cause({ do: 'console', ocp: 'hz', action: 'move-out', cluster: PAYMENTS });

      // Cancel after Moveout has first missed `payments`, but before a second read confirms that.
      const hasNoticed = () => Boolean(getMemory(story.getContext(), id, 0).surprises?.length);
      while (!hasNoticed() && now() < HOUR) {
        await sleep(SECOND);
      }
      await story.click('cancel');
      expect(story.listFollowUps()).toEqual(['location-unknown']);

      // `payments` is now known to be in no OCP, and has lost its backups. `billing` has stayed, and gets no follow-up.
      await story.restart();
      await waitAndExpect(story, ['not-migrated', 'not-migrated']);
      expect(story.getStatus().followUps).toMatchObject([
        { kind: 'unmanaged', cluster: PAYMENTS },
        { kind: 'backup-setup' },
        { kind: 'credential-import' },
      ]);
    }));
});

describe('after an operator has gone on without an OCP', () => {
  it('keeps checking the cluster until that OCP has answered', () =>
    runStory({ isPermissive: true }, async (story) => {
      // The move-out fails unseen, because the source goes down. So the source still has the cluster.
      await story.cause({ do: 'fail-task', ocp: 'hz' });
      story.on('move-out-accepted', breakOcp('hz', 'refused'));
      await story.request();
      await waitAndExpect(story, ['unreachable'], { minutes: 7 });

      await story.click('roll-forward');
      await waitAndExpect(story, ['migrated']);
      await confirmImportAndBackups(story);
      expect(story.listFollowUps()).toEqual(['location-unknown']);

      await story.repair();
      await story.waitHours(2);
      expect(story.listFollowUps()).toEqual(['managed-twice']);
    }));

  it('does not take an empty list for its answer, if it was seen with the cluster', () =>
    runStory({ isPermissive: true, hasThirdOcp: true }, async (story) => {
      await stallOnRejectedTakeover(story);
      await story.useConsole('bj', 'takeover');
      await story.cause(breakOcp('bj', 'empty'));
      await story.waitMinutes(7);

      // The confirmation names bj, so the click continues without it.
      await story.click('retry');

      await waitAndExpect(story, ['migrated']);
      expect(story.listFollowUps()).toContain('location-unknown');
    }));
});

describe('the next migration of a batch', () => {
  it('does not start while a second read confirms that an earlier cluster has left the target', () =>
    runStory(
      { clusters: ['billing', 'logistics', 'payments'], durations: { takeoverMs: 5 * MINUTE } },
      async (story) => {
        await story.request();
        await waitAndExpect(story, ['migrated', 'open', 'open'], { minutes: 8 });

        // `billing` leaves while `logistics` is under way. The check after that migration is the first to miss it.
        await story.useConsole('sh', 'move-out');

        await waitAndExpect(story, ['migrated', 'migrated', 'open'], { minutes: 15 });
        expect(story.getStatus().pause?.reason).toBe('unapproved-result');
        expect(story.countWrites('moveOut')).toBe(2);
      },
    ));

  it('does not start on Resume if the canary has left the target since the last check', () =>
    runStory({ clusters: ['billing', 'payments'] }, async (story) => {
      await story.request({ hasCanary: true });
      await waitAndExpect(story, ['migrated', 'open']);
      await story.useConsole('sh', 'move-out');
      expect(story.listFollowUps()).not.toContain('unmanaged');

      // Resume checks the canary, and the request pauses again.
      await story.click('resume');
      await waitAndExpect(story, ['migrated', 'open'], { minutes: 8 });
      expect(story.getStatus().pause?.reason).toBe('unapproved-result');

      // This time, the operator knows.
      await story.click('resume');
      await waitAndExpect(story, ['migrated', 'migrated']);
    }));
});
