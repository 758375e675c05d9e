import type { ModalView } from '@slack/types';
import { expect, it } from 'vitest';
import { populateForm } from '../../../src/slack/form/loader.ts';
import { type FormModel, MANUAL_TAKEOVER, toRequestSpec } from '../../../src/slack/form/model.ts';
import { createModalSessionStore } from '../../../src/slack/modals/modal-sessions.ts';
import { buildInventory } from '../../fixtures/large-inventory.ts';
import { ADA, createEngineHarness } from '../../support/engine-harness.ts';
import { alterResponse, NO_RESPONSE } from '../../support/fault-injector.ts';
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

const listCredentials = (credentials?: readonly object[]) =>
  alterResponse<object>((options) => ({ ...options, credentials }));

it.each([
  [
    'warns about a rollback if the source lists no SSH credential',
    listCredentials([]),
    [{ code: 'rollback-needs-credential', ocp: 'hz' }],
  ],
  ['does not warn if the source lists an SSH credential', listCredentials([{ id: 1, name: 'ssh' }]), []],
  ['does not warn if the source withholds its SSH credentials', listCredentials(), []],
  ["opens the form without a warning if the source's host options cannot be read", NO_RESPONSE, []],
])('%s', async (_, fault, warnings) => {
  const harness = await createEngineHarness({ inventory: buildInventory(['shop']) });
  harness.faults.inject('ocp.fetchHostOptions', fault);
  const slack = createSlackContext(harness.engine(), {
    clients: { interactive: { views: { update: async () => ({}) } } },
    modalSessions: createModalSessionStore(),
    requiredApprovals: 1,
  });
  await populateForm(slack, 'V1', { userId: ADA, selection: 'shop' });
  await harness.close();
  expect(toRequestSpec(slack.modalSessions.get('V1') as FormModel).migrations).toMatchObject([
    [{ warnings }],
  ]);
});
