/** Every wait for an OCP ends or alerts in time, even across a restart. */

import { expect, it } from 'vitest';
import { breakOcp, runStory, stallOnRejectedTakeover, waitAndExpect } from '../support/stories/story.ts';
import { MINUTE } from '../support/system/virtual-time.ts';

it('offers the rollback within five minutes of a hanging precheck, and starts it at once', () =>
  runStory({}, async (story) => {
    story.on('moved-out', breakOcp('sh', 'timeout', 'precheck'));
    await story.request();
    await waitAndExpect(story, ['unreachable'], { minutes: 5 });
    await story.click('roll-back');
    await waitAndExpect(story, ['rolled-back'], { minutes: 1 });
  }));

it('counts a wait from the start of the first call that hangs', () =>
  runStory({}, async (story) => {
    await story.submit();
    await story.cause(breakOcp('sh', 'timeout', 'precheck'));
    await story.click('approve');
    await waitAndExpect(story, ['unreachable'], { minutes: 10 });
  }));

it('reports a slow takeover in the console, instead of recommending a button', () =>
  runStory({}, async (story) => {
    await stallOnRejectedTakeover(story);
    story.world.ocps.delayNextSubtask(25 * MINUTE);
    await story.useConsole('sh', 'takeover');
    await story.waitMinutes(15);
    expect(story.getStatus()).toMatchObject({
      problems: [{ code: 'console-task', task: { ocp: 'sh' } }],
      recommendedAction: undefined,
    });
    await waitAndExpect(story, ['migrated'], { minutes: 15 });
  }));

it('counts downtime during a move-out as time without an OCP', () =>
  runStory({}, async (story) => {
    story.on('move-out-accepted', { do: 'restart', seconds: 600 });
    await story.request();
    await waitAndExpect(story, ['migrated'], { minutes: 14 });
    const { moveOutSentAt = '', managedAgainAt = '' } = story.getStatus().clusters[0] ?? {};
    expect(Math.ceil((Date.parse(managedAgainAt) - Date.parse(moveOutSentAt)) / MINUTE)).toBe(11);
  }));

it('keeps the time limit of a subtask across a restart', () =>
  runStory({}, async (story) => {
    story.on('move-out-sent', { do: 'slow-subtask', seconds: 2_200 });
    await story.request();
    await story.waitMinutes(29);
    await story.restart();
    expect(story.listMentions('alert')).toMatchObject([{ topic: { code: 'slow-subtask' } }]);
  }));
