/** Batches that are slow, or blocked for hours. `night.test.ts` describes the setup. */

import { describe, expect, it } from 'vitest';
import { rejectCall, rejectWith, type Variation } from '../support/stories/ocp-variation.ts';
import { breakOcp, runStory, type StoryState, waitAndExpect } from '../support/stories/story.ts';
import { MINUTE, now, SECOND } from '../support/system/virtual-time.ts';
import type { Action } from '../support/world/scenario.ts';
import { APPROVER } from '../support/world/slack.ts';

describe('a batch', () => {
  it('alerts no one if calls, prechecks and takeovers are slow, and Moveout restarts', () =>
    runStory(
      {
        clusters: ['orders', 'payments'],
        sourceVersion: '4.3.3',
        // Each takeover stays just below the 30 minutes after which a step alerts.
        durations: { callMs: 2 * SECOND, precheckMs: MINUTE, takeoverMs: 29 * MINUTE },
      },
      async (story) => {
        await story.request();
        await waitAndExpect(story, ['open', 'open'], { minutes: 6 });
        await story.restart(10 * SECOND);

        // Three takeovers fit into 100 minutes. One long wait would tick only once a minute,
        // which the watchdog would take for a delay.
        for (let count = 0; count < 5; count += 1) {
          await story.waitMinutes(20);
        }

        expect(story.listStates()).toEqual(['migrated', 'migrated']);
        expect(story.listMentions('alert')).toEqual([]);
      },
    ));

  // The off-peak hours are 22:00 to 00:30, and a migration starts only while more than 30 minutes of them are left.
  it('finishes a migration at the end of the off-peak hours, and leaves the next for the following night', () =>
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
});

describe('a migration that cannot move out', () => {
  // Each new cause gets an alert of its own. These 13 minutes are too few for the reminder of the first.
  it.each<[string, Action]>([
    ['a second OCP takes its cluster over', { do: 'console', ocp: 'sh', action: 'second-takeover' }],
    ['the source goes down', breakOcp('hz', 'refused')],
  ])('alerts again, before its reminder is due, when %s', (_, action) =>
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

  it.each<{ title: string; variation: Variation; state: StoryState }>([
    // A failed check is `blocked`, and a refused move-out `rejected`. Nothing has moved, so the batch goes on to its
    // next migration.
    { title: 'a rejected precheck', variation: { takeOverPreCheck: rejectCall }, state: 'blocked' },
    {
      title: 'a move-out that is rejected in ever new words',
      variation: { moveOut: () => rejectWith(400, 'OBE19999', `Task ${now()} is running.`)() },
      state: 'rejected',
    },
  ])('repeats $title for two hours, with one alert for the batch', ({ variation, state }) =>
    runStory({ clusters: ['payments', 'logistics'] }, async (story) => {
      story.vary(variation);
      await story.request();

      // By now, each migration has failed twice, ten minutes apart, and no reminder is due yet.
      await waitAndExpect(story, [state, state], { minutes: 14 });
      expect(story.listMentions('alert')).toHaveLength(1);

      // They are still open after 118 minutes, and have ended after 133.
      await waitAndExpect(story, [state, state], { minutes: 104 });
      await waitAndExpect(story, ['not-migrated', 'not-migrated'], { minutes: 15 });
    }),
  );

  it('ends at once, instead of after two hours, if OCP rejects the cluster as its metadata cluster', () =>
    runStory({ clusters: ['ocp_meta'] }, async (story) => {
      await story.request({ hasNoTarget: true });

      await waitAndExpect(story, ['not-migrated']);
    }));
});
