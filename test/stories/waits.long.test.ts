/**
 * Every wait for an OCP ends or alerts in time, even across a restart. A migration stalls after five minutes of failed
 * calls, or two while its cluster is unmanaged. A precheck that hangs first runs into its own limit of four and a half
 * minutes.
 */

import { describe, expect, it } from 'vitest';
import { breakOcp, runStory, stallOnRejectedTakeover, waitAndExpect } from '../support/stories/story.ts';
import { MINUTE } from '../support/system/virtual-time.ts';

describe('a precheck that hangs', () => {
  // The first call gives up after four and a half minutes, which is beyond the two for an unmanaged cluster.
  it('after the move-out offers the rollback within five minutes, which then starts at once', () =>
    runStory({}, async (story) => {
      story.on('moved-out', breakOcp('sh', 'timeout', 'precheck'));
      await story.request();
      await waitAndExpect(story, ['unreachable'], { minutes: 5 });

      await story.click('roll-back');
      await waitAndExpect(story, ['rolled-back'], { minutes: 1 });
    }));

  it('before the move-out counts as failing from the start of the first call', () =>
    runStory({}, async (story) => {
      await story.submit();
      await story.cause(breakOcp('sh', 'timeout', 'precheck'));

      await story.click('approve');

      // The second attempt fails after nine minutes. Counting from the end of the first would take a third.
      await waitAndExpect(story, ['unreachable'], { minutes: 10 });
    }));
});

describe('a slow task', () => {
  it('from the console is reported instead of a recommended button, and completes the migration', () =>
    runStory({}, async (story) => {
      await stallOnRejectedTakeover(story);
      // The takeover in the console takes 25 minutes, so it runs at the first look, and has ended by the second.
      story.world.ocps.delayNextSubtask(25 * MINUTE);

      await story.useConsole('sh', 'takeover');
      await story.waitMinutes(15);
      expect(story.getStatus()).toMatchObject({
        problems: [{ code: 'console-task', task: { ocp: 'sh' } }],
        recommendedAction: undefined,
      });

      await waitAndExpect(story, ['migrated'], { minutes: 15 });
    }));

  it("alerts at its step's time limit of 30 minutes, which a restart does not reset", () =>
    runStory({}, async (story) => {
      story.on('move-out-sent', { do: 'slow-subtask', seconds: 37 * 60 });
      await story.request();
      await story.waitMinutes(29);

      // This takes two minutes.
      await story.restart();

      expect(story.listMentions('alert')).toMatchObject([{ topic: { code: 'slow-subtask' } }]);
    }));
});

describe("Moveout's downtime during a move-out", () => {
  it('counts toward the time for which the cluster had no OCP', () =>
    runStory({}, async (story) => {
      story.on('move-out-accepted', { do: 'restart', seconds: 10 * 60 });

      await story.request();

      // The ten minutes of downtime, and part of a minute for the takeover.
      await waitAndExpect(story, ['migrated'], { minutes: 14 });
      const { moveOutSentAt = '', managedAgainAt = '' } = story.getStatus().clusters[0] ?? {};
      expect(Math.ceil((Date.parse(managedAgainAt) - Date.parse(moveOutSentAt)) / MINUTE)).toBe(10 + 1);
    }));
});
