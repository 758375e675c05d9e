/** What the Close Follow-Ups modal passes to the engine. */
import { assert, expect, it, vi } from 'vitest';
import { parseButtonValue } from '../../../../src/slack/ids.ts';
import { prepareClosing } from '../../../../src/slack/listeners/decisions.ts';
import type { ViewState } from '../../../../src/slack/modals/view-state.ts';
import { renderCloseButton } from '../../../../src/slack/views/commands/follow-ups.ts';
import { GRACE, PAYMENTS } from '../../../fixtures/requests.ts';
import { createIdleSlack } from '../../../fixtures/slack.ts';
import { buildFixture } from '../../../gallery/requests.ts';

const STANDBY = 'payments-dr:1002';
const IMPORT = 'credential-import';

interface Submission {
  /** The cluster for which the modal is opened. */
  readonly only?: string;
  readonly kinds: string[];
  readonly clusters?: string[];
  readonly reason?: string;
}

const select = (values: string[]) => ({ input: { selected_options: values.map((value) => ({ value })) } });

/** Submits the modal for a pair. Only the check that opening it runs reveals that their backups are off. */
async function submit({ only, kinds, clusters, reason }: Submission) {
  let fixture = buildFixture('follow-up-credential-import', 'pair');
  const engine = {
    checkFollowUps: async () => (fixture = buildFixture('follow-up-backups-off', 'pair')),
    requireRequest: async () => fixture.request,
    getStatus: () => fixture.view.status,
    prepareAction: async () => ({}),
    handleAction: vi.fn().mockResolvedValue({}),
  };
  const slack = await createIdleSlack();
  Object.assign(slack.engine, engine);
  const decision = {
    kind: 'close-follow-ups',
    id: fixture.request.id,
    userId: GRACE,
    versionToken: '',
  } as const;
  const modal = await prepareClosing(
    slack,
    { header: { title: 'Close', callbackId: 'close' }, decision },
    only,
  );
  assert('session' in modal && modal.session?.kind === 'confirmation');
  const state = {
    kinds: select(kinds),
    clusters: clusters && select(clusters),
    reason: { input: { value: reason } },
  };
  const response = await modal.session.onSubmit(state as unknown as ViewState);
  return engine.handleAction.mock.lastCall?.[2] ?? { invalid: Object.keys(response?.errors ?? {}) };
}

it.each<[string, Submission, object]>([
  [
    'closes only the checked kinds of the selected clusters',
    { kinds: [IMPORT], clusters: [STANDBY] },
    { followUps: [{ kind: IMPORT, cluster: STANDBY }] },
  ],
  [
    'closes only the cluster for which it was opened, with the reason',
    { only: PAYMENTS, kinds: ['backups-off'], reason: 'Retired.' },
    { followUps: [{ kind: 'backups-off', cluster: PAYMENTS, scope: 'points' }], reason: 'Retired.' },
  ],
  [
    'rejects an override without a reason',
    { kinds: [IMPORT, 'backups-off'], reason: ' ' },
    { invalid: ['reason'] },
  ],
  ['rejects an empty selection of clusters', { kinds: [IMPORT], clusters: [] }, { invalid: ['kinds'] }],
])('Close Follow-Ups %s', async (_, submission, expected) => {
  expect(await submit(submission)).toMatchObject(expected);
});

it.each([
  ['single', PAYMENTS],
  ['pair', undefined],
] as const)('limits the button to a cluster only if no other is shown (%s)', (size, cluster) => {
  const { value } = renderCloseButton(buildFixture('follow-up-backups-off', size).view.status);
  expect(parseButtonValue(value)).toMatchObject({ cluster });
});
