/** The standby `orders:1003` has left the source, and its primary `orders:1002` has not. */

import { assert, expect, it } from 'vitest';
import { rejectWith, respondIf } from '../support/stories/ocp-variation.ts';
import { waitAndExpect } from '../support/stories/story.ts';
import { runTrial } from '../support/stories/trial.ts';

it("lets a user retry the primary's move-out after a rejected login, although the source still manages it", () =>
  runTrial({ requests: [{ migrations: ['orders'] }] }, async (trial) => {
    const rejectLogin = rejectWith(401, '401', 'Unauthorized');
    trial.vary({
      'hz .*moveOut': respondIf(({ secondsSince }) => secondsSince('moveOut') >= 0, rejectLogin),
    });
    await trial.request();
    await waitAndExpect(trial, ['rejected'], { minutes: 1 });
    trial.endVariation();

    const dialog = await trial.clickCard('retry');
    assert(dialog);
    expect(dialog.text()).toMatch(/moves \S*orders:1002\S* out once OCP hz answers/);
    expect(dialog.text()).not.toContain('does not manage');

    expect(await trial.complete(dialog)).toBeUndefined();
    await waitAndExpect(trial, ['migrated'], { minutes: 20 });
    expect(trial.listOperations()).toEqual(['hz moveOut', 'hz moveOut', 'sh takeOver', 'sh takeOver']);
  }));
