/** An OCP that is fast enough for a migration is also fast enough for checks, clicks and doctor. */
import { expect, it } from 'vitest';
import { createOcpChecks } from '../../src/app/ocp-checks.ts';
import { groupResults, runChecks } from '../../src/lib/diagnostics.ts';
import { delayBySeconds } from '../support/stories/ocp-variation.ts';
import {
  breakOcp,
  runAfterMigration,
  runStory,
  stallOnRejectedTakeover,
  waitAndExpect,
} from '../support/stories/story.ts';

const SLOW_TARGET = { 'sh GET .*/ob/clusters': delayBySeconds(12) };

it('checks a migrated cluster in a slow target', () =>
  runStory({}, async (story) => {
    story.vary(SLOW_TARGET);
    await story.request();
    await waitAndExpect(story, ['migrated'], { minutes: 10 });

    expect(Object.values(story.getRequest().checks)).toMatchObject([{ ocps: ['sh'] }]);
    expect(story.listFollowUps()).toEqual(['credential-import', 'backup-check']);
  }));

it('rolls back without waiving a slow target', () =>
  runStory({}, async (story) => {
    await stallOnRejectedTakeover(story);
    story.vary(SLOW_TARGET);

    await story.click('roll-back');
    expect(story.world.journal.list('click').at(-1)).toMatchObject({ waivedOcps: [] });
    await waitAndExpect(story, ['rolled-back'], { minutes: 10 });
  }));

it('finds a migrated cluster in a slow target when it assesses the source', () =>
  runAfterMigration({}, async (story) => {
    await story.closeFollowUps('credential-import');
    story.vary(SLOW_TARGET);

    expect(await story.getEngine().assessOcp('hz')).toMatchObject({ strayClusters: [] });
  }));

it("passes doctor's checks of a slow target", () =>
  runStory({}, async (story) => {
    story.vary(SLOW_TARGET);
    const checks = createOcpChecks(story.getContext().ocps, {
      config: { isPractice: false },
      isLeader: true,
    });

    expect(groupResults(await runChecks(checks, String)).failed).toEqual([]);
  }));

it('names the setting to check when doctor gets no response at all', () =>
  runStory({}, async (story) => {
    await story.cause(breakOcp('sh', 'timeout'));
    const checks = createOcpChecks(story.getContext().ocps, {
      config: { isPractice: false },
      isLeader: true,
    });

    expect(groupResults(await runChecks(checks, String)).failed).toMatchObject([
      { message: expect.stringContaining('OCP_SH_URL') },
    ]);
  }));
