/** After a crash at any call, the engine resumes correctly and sends each operation exactly once. */
import { expect, it } from 'vitest';
import { ONE_OF_EACH, runStory } from '../../support/stories/story.ts';

it.each([
  ['a move-out', 'payments', 'moved-out', ['hz moveOut']],
  ['a migration', 'payments', 'migrated', ONE_OF_EACH],
  [
    'a migration of a primary and its standby',
    'orders',
    'migrated',
    ['hz moveOut', ...ONE_OF_EACH, 'sh takeOver'],
  ],
] as const)(
  'completes %s after a crash at any call',
  { timeout: 900_000 },
  async (_, cluster, outcome, operations) => {
    for (let crashPoint = 1, hasCrashed = true; hasCrashed; crashPoint += 1)
      hasCrashed = await runStory({ clusters: [cluster] }, async (story) => {
        const { journal } = story.world;
        await story.request({ hasNoTarget: outcome === 'moved-out' });
        await story.cause({ do: 'crash', crashPoint });
        story.on('ended', { do: 'crash', crashPoint: 0 });
        for (let round = 0; round < 10 && story.listStates()[0] !== outcome; round += 1) {
          await story.waitMinutes(10);
          if (story.listStates()[0] === 'outcome-unknown') await story.click('resend');
          if (story.listStates()[0] === 'backups-failed') await story.click('retry-backups');
        }
        expect([story.listStates()[0], story.listOperations()], `crash point ${crashPoint}`).toEqual([
          outcome,
          operations,
        ]);
        expect(story.sh.state().backups).toHaveLength(outcome === 'migrated' ? 1 : 0);
        const moveOut = journal.list('write').find(({ call }) => call === 'moveOut');
        expect(journal.list('file')[0]?.position).toBeLessThan(moveOut?.position ?? 0);
        return journal.list('process').some(({ state }) => state === 'killed');
      });
  },
);
