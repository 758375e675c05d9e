/**
 * An OCP that is fast enough for a migration is also fast enough for checks, clicks and doctor. All of them wait 20
 * seconds for a read.
 */

import { describe, expect, it } from 'vitest';
import { createOcpChecks } from '../../src/doctor/ocp-checks.ts';
import { groupResults, runChecks } from '../../src/lib/diagnostics.ts';
import { delayBySeconds } from '../support/stories/ocp-variation.ts';
import {
  breakOcp,
  runAfterMigration,
  runStory,
  type StoryDriver,
  stallOnRejectedTakeover,
  waitAndExpect,
} from '../support/stories/story.ts';

const SLOW_TARGET = { 'sh GET .*/ob/clusters': delayBySeconds(12) };

async function listFailedDoctorChecks(story: StoryDriver) {
  const checks = createOcpChecks(story.getContext().ocps, { config: { isPractice: false }, isLeader: true });
  return groupResults(await runChecks(checks, String)).failed;
}

describe('a target whose cluster list takes 12 seconds', () => {
  it('is seen to have a migrated cluster, which is left with only the routine follow-ups', () =>
    runStory({}, async (story) => {
      story.vary(SLOW_TARGET);

      await story.request();

      await waitAndExpect(story, ['migrated'], { minutes: 10 });
      expect(Object.values(story.getRequest().checks)).toMatchObject([{ ocps: ['sh'] }]);
      expect(story.listFollowUps()).toEqual(['credential-import', 'backup-check']);
    }));

  it('need not be waived as unreachable for a rollback', () =>
    runStory({}, async (story) => {
      await stallOnRejectedTakeover(story);
      story.vary(SLOW_TARGET);

      await story.click('roll-back');

      expect(story.world.journal.list('confirm').at(-1)).toMatchObject({ waivedOcps: [] });
      await waitAndExpect(story, ['rolled-back'], { minutes: 10 });
    }));

  it("is read for the source's decommissioning verdict, so that a migrated cluster does not seem lost", () =>
    runAfterMigration({}, async (story) => {
      await story.closeFollowUps('credential-import');
      story.vary(SLOW_TARGET);

      expect(await story.getEngine().assessOcp('hz')).toMatchObject({ strayClusters: [] });
    }));

  it("passes doctor's checks", () =>
    runStory({}, async (story) => {
      story.vary(SLOW_TARGET);

      expect(await listFailedDoctorChecks(story)).toEqual([]);
    }));
});

describe('a target that never responds', () => {
  it("fails one of doctor's checks, which names the setting with its URL", () =>
    runStory({}, async (story) => {
      await story.cause(breakOcp('sh', 'timeout'));

      expect(await listFailedDoctorChecks(story)).toMatchObject([
        { message: expect.stringContaining('OCP_SH_URL') },
      ]);
    }));
});
