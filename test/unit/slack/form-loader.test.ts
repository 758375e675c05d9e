import type { ModalView } from '@slack/types';
import { expect, it } from 'vitest';
import { populateForm } from '../../../src/slack/form/loader.ts';
import { MANUAL_TAKEOVER } from '../../../src/slack/form/model.ts';
import { createModalSessionStore } from '../../../src/slack/modals/modal-sessions.ts';
import { buildInventory } from '../../fixtures/large-inventory.ts';
import { ADA, createEngineHarness } from '../../support/engine-harness.ts';
import { FIELDS } from '../../support/slack/ids.ts';
import { createSlackContext } from '../../support/slack-context.ts';

/** Loads the modal for `count` clusters that were named in the command or picked, and returns its last field. */
async function loadLastField(count: number, source: 'named' | 'picked'): Promise<string | undefined> {
  const names = Array.from({ length: count }, (_, index) => `c${index}`);
  const harness = await createEngineHarness({ inventory: buildInventory(names) });
  const shown: ModalView[] = [];
  const views = { update: async ({ view }: { view: ModalView }) => shown.push(view) };
  const slack = createSlackContext(harness.engine(), {
    clients: { interactive: { views } },
    modalSessions: createModalSessionStore(),
    requiredApprovals: 1,
  });
  const selection =
    source === 'named' ? names.join(' ') : { ocp: 'hz', clusters: names.map((name) => `${name}:1`) };
  await populateForm(slack, 'V1', { userId: ADA, selection, values: { target: MANUAL_TAKEOVER } });
  await harness.close();
  return shown.at(-1)?.blocks.at(-1)?.block_id;
}

it.each(['named', 'picked'] as const)(
  'opens the form for 50 %s clusters, and the picker for 51',
  async (source) => {
    expect(await loadLastField(50, source)).toBe(FIELDS.phrase);
    expect(await loadLastField(51, source)).toBe(FIELDS.picker);
  },
);
