/**
 * The stories' own safeguards: a variation or a watch whose pattern is misspelled must not pass unnoticed.
 *
 * Submitting the form makes Moveout read the source's cluster list, whose path ends with `ob/clusters`.
 */

import { describe, expect, it } from 'vitest';
import { delayBySeconds, patchRows, rejectCall, type Variation } from '../support/stories/ocp-variation.ts';
import { runStory } from '../support/stories/story.ts';
import { runTrial } from '../support/stories/trial.ts';

function submitWith(variation: Variation) {
  return runStory({}, async (story) => {
    story.vary(variation);
    await story.submit();
  });
}

describe('a story fails', () => {
  it('if a pattern matches no call, even as one of two alternatives', async () => {
    await expect(submitWith({ 'ob/clusters|ob/clustres': delayBySeconds(1) })).rejects.toThrow(
      /no effect: ob\/clustres$/,
    );
  });

  it('if a pattern matches, but its responder changes nothing', async () => {
    await expect(submitWith({ 'ob/clusters': patchRows(() => false) })).rejects.toThrow(
      'no effect: ob/clusters',
    );
  });

  it('if a variation is replaced before it has had an effect', async () => {
    const run = runStory({}, async (story) => {
      story.vary({ takeOver: rejectCall });
      story.vary({ 'ob/clusters': delayBySeconds(1) });
      await story.submit();
    });

    await expect(run).rejects.toThrow(/no effect: takeOver$/);
  });

  it('if it watches for calls of a kind that it never makes', () =>
    runStory({}, async (story) => {
      const listCalls = story.watchCalls(/ob\/clustres$/);
      await story.submit();

      expect(listCalls).toThrow('No call of this story has matched');
    }));
});

describe('a trial fails', () => {
  it('if a variation that its script adds has no effect', async () => {
    const run = runTrial({}, async (trial) => trial.vary({ takeOver: rejectCall }));

    await expect(run).rejects.toThrow('no effect: takeOver');
  });
});
