/** The summary of the largest request. `summary.test.ts` describes the setup. */

import { describe, expect, it } from 'vitest';
import { buildBatchInventory } from '../support/ocp/large-inventory.ts';
import { rejectWith } from '../support/stories/ocp-variation.ts';
import { waitAndExpect } from '../support/stories/story.ts';
import { runTrial, type Trial } from '../support/stories/trial.ts';
import { now } from '../support/system/virtual-time.ts';
import { fillForm } from '../support/world/actors/slack-user.ts';
import { APPROVER } from '../support/world/slack.ts';
import { countStorages, moveFirstClusterOut } from './summary-steps.ts';

/** Returns a list that receives the text of each file that is uploaded from now on. */
function recordUploads({ world }: Trial): string[] {
  const uploads: string[] = [];
  const { call } = world.slack;
  world.slack.call = async (method, body) => {
    if (body instanceof FormData) uploads.push(await new Blob([...body.values()]).text());
    return call(method, body);
  };
  return uploads;
}

describe('the settings of the old strategies', () => {
  it('are sent as a file if 50 clusters have 20 each, for the command and for the button', () =>
    runTrial({ inventory: buildBatchInventory(50, 20) }, async (trial) => {
      const id = await moveFirstClusterOut(trial);
      const uploads = recordUploads(trial);
      const file = { user: APPROVER, name: `${id}-summary.txt` };

      expect(await trial.slack.ask(`history ${id}`)).toContain(file.name);

      // Only the card of an ended request has the button.
      await trial.tryAction('cancel');
      expect((await trial.clickCard('summary'))?.text()).toContain(file.name);

      expect(trial.world.journal.list('file')).toMatchObject([file, file]);
      expect(uploads.map(countStorages)).toEqual([50 * 20, 50 * 20]);
    }));
});

describe('the timeline of 50 clusters', () => {
  it('has one line if a precheck blocks them all, with a different error text each time', () =>
    runTrial({ inventory: buildBatchInventory(50, 1) }, async (trial) => {
      const migrations = trial.hz.state().clusters.map(({ name, obClusterId }) => [`${name}:${obClusterId}`]);
      await trial.getEngine().submitRequest(await fillForm(trial.world, { migrations: [] }, migrations));
      trial.vary({ PreCheck: () => rejectWith(400, 'OBE19999', `No license at ${now()}.`)() });
      await trial.tryAction('approve');
      await waitAndExpect(trial, Array(50).fill('blocked'), { minutes: 15 });
      const uploads = recordUploads(trial);

      const summary = (await trial.slack.ask(`history ${trial.getStatus().id}`)) + uploads.join();

      expect(summary.match(/Problem/g)).toHaveLength(1);
      expect(summary).toMatch(/The migrations of \S*shop1\b.*shop50\S* have been blocked/);
    }));
});
