import type { App } from '@slack/bolt';
import type { ModalView } from '@slack/types';
import { WebAPIPlatformError } from '@slack/web-api';
import { expect, it, onTestFinished, vi } from 'vitest';
import { registerFormListeners } from '../../../../src/slack/form/listeners.ts';
import { populateForm } from '../../../../src/slack/form/loader.ts';
import {
  type FormModel,
  MANUAL_TAKEOVER,
  toRequestPreview,
  toRequestSpec,
} from '../../../../src/slack/form/model.ts';
import { FORM_CALLBACK_ID, renderForm } from '../../../../src/slack/form/view.ts';
import { SEVERITY_ICONS } from '../../../../src/slack/messages/icons.ts';
import { createModalSessionStore } from '../../../../src/slack/modals/modal-sessions.ts';
import { buildInventory } from '../../../fixtures/large-inventory.ts';
import { ADA, createEngineHarness } from '../../../support/engine-harness.ts';
import { alterResponse, NO_RESPONSE } from '../../../support/fault-injector.ts';
import { FIELDS } from '../../../support/slack/ids.ts';
import { createSlackContext } from '../../../support/slack-context.ts';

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

/** Connects the form to an OCP whose only cluster is `shop:1`. */
async function createShopContext() {
  const harness = await createEngineHarness({ inventory: buildInventory(['shop']) });
  onTestFinished(() => harness.close());
  const update = vi.fn(async (_: { view: ModalView }) => ({}));
  const slack = createSlackContext(harness.engine(), {
    clients: { interactive: { views: { update } } },
    modalSessions: createModalSessionStore(),
    requiredApprovals: 1,
    channel: 'C0ONCALL',
    fetchCardLink: async () => undefined,
  });
  return { harness, slack, update };
}

it('shows an error notice if Slack rejects a view', async () => {
  const { slack, update } = await createShopContext();
  update.mockRejectedValueOnce(new WebAPIPlatformError({ ok: false, error: 'invalid_arguments' }));
  await populateForm(slack, 'V1', { userId: ADA, selection: { ocp: 'hz' } });
  expect(JSON.stringify(update.mock.lastCall)).toContain(SEVERITY_ICONS.error);
});

it('lists a selected cluster that has left the OCP as skipped, even if no other can move', async () => {
  const { harness, slack, update } = await createShopContext();
  const draft = { userId: ADA, selection: { ocp: 'hz', clusters: ['gone:7', 'shop:1'] } };
  await populateForm(slack, 'V1', draft);
  const { spec, status } = toRequestPreview(slack.modalSessions.get('V1') as FormModel);
  expect(spec.excluded).toEqual([
    { name: 'gone', obClusterId: 7, reason: { cause: { code: 'not-listed', ocp: 'hz' } } },
  ]);
  expect(status.requestableClusters).toEqual([]);

  await harness.submitMoveOut('shop');
  await populateForm(slack, 'V1', draft);
  expect(JSON.stringify(update.mock.lastCall)).toContain('`gone`');
});

it.each([
  [5, false],
  [50, true],
])(
  'checks a start in 10 minutes when it is submitted %i minutes later (rejected: %s)',
  async (minutes, isRejected) => {
    const { harness, slack } = await createShopContext();
    const start = { kind: 'at', at: new Date(harness.now().getTime() + 600_000).toISOString() } as const;
    await populateForm(slack, 'V1', { userId: ADA, selection: 'shop', values: { start } });
    harness.advanceClock(minutes * 60_000);
    const listeners = new Map<unknown, (event: object) => Promise<void>>();
    registerFormListeners({ action: vi.fn(), view: listeners.set.bind(listeners) } as unknown as App, slack);
    const ack = vi.fn();
    const view = {
      ...renderForm(slack.modalSessions.get('V1') as FormModel).view,
      id: 'V1',
      state: { values: {} },
    };
    await listeners.get(FORM_CALLBACK_ID)?.({ ack, body: { user: { id: ADA } }, view });
    expect(Object.hasOwn(ack.mock.lastCall?.[0].errors, FIELDS.startAt)).toBe(isRejected);
  },
);
