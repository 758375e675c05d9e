/** An OBProxy with more clusters than a request holds. `form-proxies.test.ts` describes the setup. */

import { describe, expect, it } from 'vitest';
import { BUTTONS } from '../support/slack/ids.ts';
import { runTrial } from '../support/stories/trial.ts';
import { buildProxiedInventory, listRequestedNames } from './form-proxy-steps.ts';

describe("the button for the OBProxy's other clusters", () => {
  it('adds no more than the 50 clusters that a request holds', () =>
    runTrial({ inventory: buildProxiedInventory(52) }, async (trial) => {
      const form = await trial.openForm('c0');
      await form.click(BUTTONS.addClusters);
      expect((await trial.settle(form)).hasButton(BUTTONS.addClusters)).toBe(false);

      await trial.complete(form);
      expect(listRequestedNames(trial)).toHaveLength(50);
    }));
});
