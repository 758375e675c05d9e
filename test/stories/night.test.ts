/** Slow OCPs, batches and requests that run side by side, within one night. */

import { expect, it } from 'vitest';
import { measureMigrations } from '../support/stories/migration-benchmark.ts';
import { rejectCall, rejectWith, type Variation } from '../support/stories/ocp-variation.ts';
import { breakOcp, ONE_OF_EACH, runStory, waitAndExpect } from '../support/stories/story.ts';
import { MINUTE, now, SECOND, sleep } from '../support/system/virtual-time.ts';
import { type Action, OCP_SCOPES } from '../support/world/scenario.ts';
import { ADMIN, APPROVER } from '../support/world/slack.ts';

it('alerts no one if calls, prechecks and takeovers are slow, and Moveout restarts', () =>
  runStory(
    {
      clusters: ['orders', 'payments'],
      sourceVersion: '4.3.3',
      durations: { callMs: 2 * SECOND, precheckMs: MINUTE, takeoverMs: 29 * MINUTE },
    },
    async (story) => {
      await story.request();
      await waitAndExpect(story, ['open', 'open'], { minutes: 6 });
      await story.restart(10 * SECOND);
      // One long wait would tick only once a minute, which the watchdog would take for a delay.
      for (let count = 0; count < 5; count += 1) await story.waitMinutes(20);
      expect(story.listStates()).toEqual(['migrated', 'migrated']);
      expect(story.listMentions('alert')).toEqual([]);
    },
  ));

it('pauses once after the canary, adds downtime to that pause, and then migrates two clusters of one host in turn', () =>
  runStory({ clusters: ['payments', 'coupons', 'loyalty'] }, async (story) => {
    await story.repair();
    await story.request({ hasCanary: true });
    await waitAndExpect(story, ['migrated', 'open', 'open']);
    expect(story.listMentions().at(-1)?.notified).toContain(APPROVER);
    await story.restart(20 * MINUTE);
    expect(story.getStatus().pauses).toMatchObject([{ reason: 'downtime' }, { reason: 'canary' }]);
    await story.click('resume');
    await waitAndExpect(story, ['migrated', 'migrated', 'migrated']);
    expect(story.listOperations()).toEqual([...ONE_OF_EACH, ...ONE_OF_EACH, ...ONE_OF_EACH]);
  }));

it('finishes a migration after the off-peak hours, and leaves the next for the following night', () =>
  runStory(
    {
      clusters: ['payments', 'logistics'],
      calendar: 'off-peak-ends',
      durations: { takeoverMs: 29 * MINUTE },
    },
    async (story) => {
      await story.request();
      await waitAndExpect(story, ['migrated', 'open'], { minutes: 40 });
      expect(story.getStatus().startsAt).toBe('2026-11-03T22:00:00.000Z');
      expect(story.listMentions().at(-1)?.notified).toContain(APPROVER);
      await story.waitHours(22);
      expect(story.getStatus().clusters[1]).toMatchObject({
        phase: 'migrated',
        startedAt: expect.stringContaining('T22:0'),
      });
    },
  ));

it('finishes the running migration of a canceled batch, and frees the other clusters at once', () =>
  runStory({ clusters: ['logistics', 'payments'], durations: { takeoverMs: 10 * MINUTE } }, async (story) => {
    const batch = await story.request();
    await story.waitMinutes(2);
    await story.click('cancel');
    await story.request({ migrations: ['payments'] });
    await waitAndExpect(story, ['migrated'], { minutes: 20 });
    expect(story.listStates(batch)).toEqual(['migrated', 'not-migrated']);
  }));

it('accepts an empty source once two requests have together deleted its last hosts', () =>
  runStory({ clusters: ['payments', 'billing'], isSourceBare: true }, async (story) => {
    const [first] = await Promise.all([
      story.submit({ migrations: ['payments'] }),
      story.submit({ migrations: ['billing'] }),
    ]);
    await Promise.all([story.click('approve', first), story.click('approve')]);
    await waitAndExpect(story, ['migrated'], { minutes: 9 });
    expect(story.listStates(first)).toEqual(['migrated']);
  }));

it.each<[string, Action]>([
  ['a second OCP takes its cluster over', { do: 'console', ocp: 'sh', action: 'second-takeover' }],
  ['the source goes down', breakOcp('hz', 'refused')],
])('alerts again about a failed move-out when %s', (_, action) =>
  runStory({ isPermissive: true }, async (story) => {
    await story.cause({ do: 'fail-task', ocp: 'hz' });
    await story.request();
    await waitAndExpect(story, ['task-failed']);
    expect(story.listMentions('alert')).toHaveLength(1);
    await story.repair();
    await story.cause(action);
    await story.waitMinutes(9);
    expect(story.listMentions('alert').length).toBeGreaterThan(1);
  }),
);

it.each<[string, Variation, 'blocked' | 'rejected']>([
  ['precheck', { PreCheck: rejectCall }, 'blocked'],
  ['move-out', { moveOut: () => rejectWith(400, 'OBE19999', `Task ${now()} is running.`)() }, 'rejected'],
])('repeats a rejected %s for two hours, with one alert for the batch', (_, variation, state) =>
  runStory({ clusters: ['payments', 'logistics'] }, async (story) => {
    story.vary(variation);
    await story.request();
    await waitAndExpect(story, [state, state], { minutes: 14 });
    expect(story.listMentions('alert')).toHaveLength(1);
    await waitAndExpect(story, [state, state], { minutes: 104 });
    await waitAndExpect(story, ['not-migrated', 'not-migrated'], { minutes: 15 });
  }),
);

it('watches all waiting clusters with one call to each OCP a minute', () =>
  runStory({ clusters: ['payments', 'orders', 'billing'] }, async (story) => {
    await story.request({ startsInMinutes: 60 });
    await story.waitMinutes(2.5);
    const since = now();
    await sleep(10 * MINUTE);
    expect(story.world.network.listCalls(since)).toHaveLength(20);
  }));

it('migrates a cluster with at most 60 calls, of which 20 are lists and 2 are prechecks', async () => {
  const [result] = await measureMigrations([0]);
  const count = (pattern: RegExp) => result?.calls.filter((call) => pattern.test(call)).length;
  expect(count(/./)).toBeLessThanOrEqual(60);
  expect(count(OCP_SCOPES.lists)).toBeLessThanOrEqual(20);
  expect(count(OCP_SCOPES.precheck)).toBe(2);
});

it('gives up at once on a cluster that OCP rejects as its metadata cluster', () =>
  runStory({ clusters: ['ocp_meta'] }, async (story) => {
    await story.request({ hasNoTarget: true });
    await waitAndExpect(story, ['not-migrated']);
  }));

it('goes on without a click if the approvers were warned about the missing backups', () =>
  runStory({ clusters: ['billing', 'payments'] }, async (story) => {
    await story.request();
    await waitAndExpect(story, ['migrated', 'migrated'], { minutes: 10 });
    expect(story.listFollowUps()).toEqual(expect.arrayContaining(['backups-off', 'backup-check']));
    expect(story.listMentions('unapproved-result')).toEqual([]);
  }));

it('finishes the running migration and then pauses, if an earlier cluster turns out to be unmanaged', () =>
  runStory(
    { clusters: ['payments', 'logistics', 'billing'], durations: { takeoverMs: 20 * MINUTE } },
    async (story) => {
      await story.request();
      await waitAndExpect(story, ['migrated', 'open', 'open'], { minutes: 25 });
      await story.useConsole('sh', 'move-out');
      await story.checkFollowUps();
      await waitAndExpect(story, ['migrated', 'open', 'open']);
      expect(await story.isHealthy()).toBe(false);
      await waitAndExpect(story, ['migrated', 'migrated', 'open'], { minutes: 21 });
      expect(story.getStatus()).toMatchObject({ phase: 'paused', pause: { reason: 'unapproved-result' } });
      // The second one is the reminder of the pause.
      expect(story.listMentions('unapproved-result')).toHaveLength(2);
    },
  ));

it('reminds about an unmanaged earlier cluster while a later migration is stalled', () =>
  runStory({ clusters: ['payments', 'loyalty', 'billing'] }, async (story) => {
    await story.request();
    await waitAndExpect(story, ['migrated', 'backups-failed', 'open']);
    await story.useConsole('sh', 'move-out');
    await story.checkFollowUps();
    await story.waitMinutes(20);
    expect(story.listMentions('unapproved-result')).toHaveLength(2);
  }));

it.each([{ isStalled: true }, { isStalled: false }])(
  'gives an unmanaged cluster the buttons, the reminders and the pager (the earlier migration is stalled: $isStalled)',
  ({ isStalled }) =>
    runStory(
      { clusters: ['payments', 'logistics'], durations: { takeoverMs: 25 * MINUTE } },
      async (story) => {
        if (isStalled) await story.cause({ do: 'fail-task', ocp: 'hz' });
        await story.request();
        await story.waitMinutes(3);
        await story.cause({ do: 'console', ocp: 'hz', action: 'move-out', cluster: 'logistics:1005' });
        await story.waitMinutes(5);
        if (isStalled) await story.cause(breakOcp('hz', 'refused'));
        await story.waitMinutes(15);
        const reminders = story.listMentions('alert').filter(({ notified }) => notified.includes(ADMIN));
        expect(reminders).toMatchObject([{ topic: { migrationIndex: 1 } }]);
        expect(story.getStatus().activeMigrationIndex).toBe(1);
        expect(await story.isHealthy()).toBe(false);
      },
    ),
);
