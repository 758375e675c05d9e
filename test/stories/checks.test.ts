/** When Moveout checks a cluster for follow-ups, what that costs, and which results it believes. */

import { expect, it } from 'vitest';
import { getClusterKey } from '../../src/domain/cluster/cluster.ts';
import { getMemory } from '../../src/engine/context.ts';
import { PAYMENTS } from '../support/domain/requests.ts';
import { buildInventory } from '../support/ocp/large-inventory.ts';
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
import { fillForm } from '../support/world/actors/slack-user.ts';
import { OCP_SCOPES } from '../support/world/scenario.ts';

const IMPORT = 'credential-import';

it('adds no event in a month of hourly checks, and reports every morning', () =>
  runWithoutBackups(async (story) => {
    const eventCount = story.countEvents();
    const since = now();
    // Setting the clock forward spares a month of ticks.
    for (let hour = 0; hour < 30 * 24; hour++) {
      story.world.bot.settings.clockOffsetMs += HOUR;
      story.world.bot.runHourlyCheck();
      await sleep(2 * SECOND);
    }
    const listReads = story.world.network.listCalls(since).filter((call) => OCP_SCOPES.clusters.test(call));
    expect(listReads).toHaveLength(30 * 24 * story.world.ocps.backends.size);
    expect(story.countEvents()).toBe(eventCount);
    expect(story.listMentions('daily-reminder')).toHaveLength(30);
  }));

it("reads each OCP's lists once to check 50 clusters of several requests", () => {
  const inventory = buildInventory(Array.from({ length: 51 }, (_, index) => `shop${index}`));
  const migrations = inventory.clusters.map((cluster) => [getClusterKey(cluster)]);
  return runStory({ inventory }, async (story) => {
    const { world } = story;
    for (const batch of [migrations.slice(0, 25), migrations.slice(25, 50)]) {
      await story
        .getEngine()
        .submitRequest(await fillForm(world, { migrations: [], hasNoTarget: true }, batch));
      await story.click('approve');
      await story.waitHours(1);
      expect(story.listFollowUps().filter((kind) => kind === 'unmanaged')).toHaveLength(25);
    }
    const since = now();
    await story.checkFollowUps();
    const calls = world.network.listCalls(since);
    expect(calls.filter((call) => OCP_SCOPES.clusters.test(call))).toHaveLength(2);
    expect(calls.filter((call) => OCP_SCOPES.hosts.test(call)).length).toBeLessThanOrEqual(2);
  });
});

it('keeps the result and the time of the last successful read, and mentions no one, while reads fail', () =>
  runAfterMigration({}, async (story) => {
    await story.checkFollowUps();
    const checkedAt = story.world.bot.clock.now().toISOString();
    const mentions = story.listMentions();
    await story.cause(breakOcp('sh', 'refused'));
    await story.waitHours(3);
    expect(story.getStatus()).toMatchObject({
      clusters: [{ checkedAt }],
      followUps: [{ kind: IMPORT, ocps: ['sh'] }, { kind: 'backup-check' }],
    });
    expect(story.listMentions()).toEqual(mentions);
  }));

it('believes an empty list only after five minutes, even if the last follow-up is closed meanwhile', () =>
  runAfterMigration({}, async (story) => {
    await story.cause(breakOcp('sh', 'empty'));
    await story.checkFollowUps();
    await confirmImportAndBackups(story);
    await story.waitMinutes(4.5);
    expect([story.listFollowUps(), story.isArchived()]).toEqual([[], false]);
    await story.waitMinutes(1);
    expect(story.listFollowUps()).toEqual(['unmanaged']);
  }));

it('stores the result of two simultaneous checks once, with its time', () =>
  runWithoutBackups(async (story) => {
    await story.checkFollowUps();
    const eventCount = story.countEvents();
    await story.sh.setUpBackups();
    await Promise.all([story.checkFollowUps(), story.checkFollowUps()]);
    expect(story.world.journal.list('event').slice(eventCount)).toMatchObject([
      { event: { at: story.getStatus().clusters[0]?.checkedAt } },
    ]);
  }));

it('checks a cluster with the end of its migration, after the next migration, and at startup', () =>
  runStory({ clusters: ['loyalty', 'billing'] }, async (story) => {
    const listWithoutBackups = () => story.getStatus().followUps.filter(({ kind }) => kind === 'backups-off');
    await story.request({ hasCanary: true });
    await skipBackups(story);
    const findTime = (type: string) =>
      story.world.journal.list('event').find(({ event }) => event.type === type)?.at;
    expect(findTime('cluster-checked')).toBe(findTime('ended'));
    await story.sh.setUpBackups();
    await story.waitMinutes(3);
    expect(listWithoutBackups()).toMatchObject([{ cluster: 'loyalty:1007' }]);
    await story.click('resume');
    await waitAndExpect(story, ['migrated', 'migrated']);
    expect(listWithoutBackups()).toMatchObject([{ cluster: 'billing:1010' }]);
    await story.sh.setUpBackups();
    await story.restart();
    expect(listWithoutBackups()).toEqual([]);
  }));

it('makes follow-ups of the backups of a cluster that is moved by hand before its turn', () =>
  runStory({}, async (story) => {
    await story.request({ startsInMinutes: 10 });
    await story.useConsole('hz', 'move-out');
    await story.useConsole('sh', 'takeover');
    await story.waitMinutes(15);
    expect(story.listFollowUps()).toEqual(['backups-off', IMPORT]);
    expect(story.getStatus().clusters).toMatchObject([{ strategies: [{ summary: expect.any(String) }] }]);
    expect(story.listOperations()).toEqual([]);
  }));

it('follows only the cluster that was just seen to leave when a request is canceled', () =>
  runStory({ clusters: ['payments', 'billing'] }, async (story) => {
    await story.request({ startsInMinutes: 10 });
    await story.cause({ do: 'console', ocp: 'hz', action: 'move-out' });
    const { id } = story.getRequest();
    while (!getMemory(story.getContext(), id, 0).surprises?.length && now() < HOUR) await sleep(SECOND);
    await story.click('cancel');
    expect(story.listFollowUps()).toEqual(['location-unknown']);
    await story.restart();
    await waitAndExpect(story, ['not-migrated', 'not-migrated']);
    expect(story.getStatus().followUps).toMatchObject([
      { kind: 'unmanaged', cluster: PAYMENTS },
      { kind: 'backup-setup' },
      { kind: IMPORT },
    ]);
  }));

it('keeps checking a cluster until the source that an operator went on without has answered', () =>
  runStory({ isPermissive: true }, async (story) => {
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

it('does not take an empty list for the answer of a waived OCP that was seen with the cluster', () =>
  runStory({ isPermissive: true, hasThirdOcp: true }, async (story) => {
    await stallOnRejectedTakeover(story);
    await story.useConsole('bj', 'takeover');
    await story.cause(breakOcp('bj', 'empty'));
    await story.waitMinutes(7);
    await story.click('retry');
    await waitAndExpect(story, ['migrated']);
    expect(story.listFollowUps()).toContain('location-unknown');
  }));

it('confirms that a cluster has left, even if its last follow-up is closed and the second read fails', () =>
  runAfterMigration({}, async (story) => {
    await story.useConsole('sh', 'move-out');
    await story.checkFollowUps();
    await confirmImportAndBackups(story);
    await story.cause({ ...breakOcp('sh', 'refused'), seconds: 100 });
    await story.waitMinutes(8);
    expect(story.listFollowUps()).toEqual(['unmanaged']);
  }));

it('starts no cluster while a second read confirms that an earlier one has left the target', () =>
  runStory(
    { clusters: ['billing', 'logistics', 'payments'], durations: { takeoverMs: 5 * MINUTE } },
    async (story) => {
      await story.request();
      await waitAndExpect(story, ['migrated', 'open', 'open'], { minutes: 8 });
      await story.useConsole('sh', 'move-out');

      await waitAndExpect(story, ['migrated', 'migrated', 'open'], { minutes: 15 });
      expect(story.getStatus().pause?.reason).toBe('unapproved-result');
      expect(story.countWrites('moveOut')).toBe(2);
    },
  ));

it('starts no cluster on Resume if the canary has left the target since the last check', () =>
  runStory({ clusters: ['billing', 'payments'] }, async (story) => {
    await story.request({ hasCanary: true });
    await waitAndExpect(story, ['migrated', 'open']);
    await story.useConsole('sh', 'move-out');
    expect(story.listFollowUps()).not.toContain('unmanaged');

    await story.click('resume');
    await waitAndExpect(story, ['migrated', 'open'], { minutes: 8 });
    expect(story.getStatus().pause?.reason).toBe('unapproved-result');

    await story.click('resume');
    await waitAndExpect(story, ['migrated', 'migrated']);
  }));
