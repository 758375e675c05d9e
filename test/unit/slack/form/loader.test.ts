import type { App } from '@slack/bolt';
import type { ModalView } from '@slack/types';
import { WebAPIPlatformError } from '@slack/web-api';
import { expect, it, vi } from 'vitest';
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
import { ADA } from '../../../fixtures/requests.ts';
import { reject, replaceRows, type Variation } from '../../../stories/ocp-variation.ts';
import { runStory, type StoryDriver } from '../../../stories/story.ts';
import { FIELDS } from '../../../support/slack/ids.ts';
import { createSlackContext } from '../../../support/slack-context.ts';

/** Connects the form to a story's engine. `update` receives each view. */
function connectForm(story: StoryDriver) {
  const update = vi.fn(async (_: { view: ModalView }) => ({}));
  const slack = createSlackContext(story.getContext(), {
    clients: { interactive: { views: { update } } },
    modalSessions: createModalSessionStore(),
    requiredApprovals: 1,
    channel: 'C0ONCALL',
    fetchCardLink: async () => undefined,
  });
  return { slack, update };
}

/** Loads the modal for `count` clusters that were named in the command or picked, and returns its last field. */
function loadLastField(count: number, source: 'named' | 'picked'): Promise<string | undefined> {
  const names = Array.from({ length: count }, (_, index) => `c${index}`);
  const selection =
    source === 'named' ? names.join(' ') : { ocp: 'hz', clusters: names.map((name) => `${name}:1`) };
  return runStory({ inventory: buildInventory(names) }, async (story) => {
    const { slack, update } = connectForm(story);
    await populateForm(slack, 'V1', { userId: ADA, selection, values: { target: MANUAL_TAKEOVER } });
    return update.mock.lastCall?.[0].view.blocks.at(-1)?.block_id;
  });
}

it.each(['named', 'picked'] as const)(
  'opens the form for 50 %s clusters, and the picker for 51',
  async (source) => {
    expect(await loadLastField(50, source)).toBe(FIELDS.phrase);
    expect(await loadLastField(51, source)).toBe(FIELDS.picker);
  },
);

it.each<[string, Variation, boolean]>([
  [
    'warns about a rollback if the source lists no SSH credential',
    { 'hz .*credentials': replaceRows(() => []) },
    true,
  ],
  ['does not warn if the source lists an SSH credential', {}, false],
  [
    'does not warn if the source withholds its SSH credentials',
    { 'hz .*credentials': reject(403, 'IAM11000', 'No permission.') },
    false,
  ],
  ["does not warn if the source's host options cannot be read", { 'hz .*hostTypes': () => '<html>' }, false],
])('%s', (_, variation, isWarned) =>
  runStory({}, async (story) => {
    story.vary(variation);
    const { slack } = connectForm(story);
    await populateForm(slack, 'V1', { userId: ADA, selection: 'payments' });
    const [cluster] = toRequestSpec(slack.modalSessions.get('V1') as FormModel).migrations.flat();
    expect(cluster?.warnings.some(({ code }) => code === 'rollback-needs-credential')).toBe(isWarned);
  }),
);

it('shows an error notice if Slack rejects a view', () =>
  runStory({}, async (story) => {
    const { slack, update } = connectForm(story);
    update.mockRejectedValueOnce(new WebAPIPlatformError({ ok: false, error: 'invalid_arguments' }));
    await populateForm(slack, 'V1', { userId: ADA, selection: { ocp: 'hz' } });
    expect(JSON.stringify(update.mock.lastCall)).toContain(SEVERITY_ICONS.error);
  }));

it('lists a selected cluster that has left the OCP as skipped, even if no other can move', () =>
  runStory({}, async (story) => {
    const { slack, update } = connectForm(story);
    const draft = { userId: ADA, selection: { ocp: 'hz', clusters: ['gone:7', 'payments:1001'] } };
    await populateForm(slack, 'V1', draft);
    const { spec, status } = toRequestPreview(slack.modalSessions.get('V1') as FormModel);
    expect(spec.excluded).toEqual([
      { name: 'gone', obClusterId: 7, reason: { cause: { code: 'not-listed', ocp: 'hz' } } },
    ]);
    expect(status.requestableClusters).toEqual([]);

    await story.submit();
    await populateForm(slack, 'V1', draft);
    expect(JSON.stringify(update.mock.lastCall)).toContain('`gone`');
  }));

it.each([
  [5, false],
  [50, true],
])(
  'checks a start in 10 minutes when it is submitted %i minutes later (rejected: %s)',
  (minutes, isRejected) =>
    runStory({}, async (story) => {
      const { slack } = connectForm(story);
      const start = {
        kind: 'at',
        at: new Date(slack.clock.now().getTime() + 600_000).toISOString(),
      } as const;
      await populateForm(slack, 'V1', { userId: ADA, selection: 'payments', values: { start } });
      await story.waitMinutes(minutes);
      const listeners = new Map<unknown, (event: object) => Promise<void>>();
      registerFormListeners(
        { action: vi.fn(), view: listeners.set.bind(listeners) } as unknown as App,
        slack,
      );
      const ack = vi.fn();
      const view = {
        ...renderForm(slack.modalSessions.get('V1') as FormModel).view,
        id: 'V1',
        state: { values: {} },
      };
      await listeners.get(FORM_CALLBACK_ID)?.({ ack, body: { user: { id: ADA } }, view });
      expect(Object.hasOwn(ack.mock.lastCall?.[0].errors, FIELDS.startAt)).toBe(isRejected);
    }),
);

it('discards a load that a later choice has overtaken', () =>
  runStory({}, async (story) => {
    const { slack, update } = connectForm(story);
    const load = (target: string) =>
      populateForm(slack, 'V1', { userId: ADA, selection: 'payments', values: { target } });
    await Promise.all([load('sh'), load(MANUAL_TAKEOVER)]);
    expect(update).toHaveBeenCalledOnce();
    expect(slack.modalSessions.get('V1')).toMatchObject({ values: { target: MANUAL_TAKEOVER } });
  }));
