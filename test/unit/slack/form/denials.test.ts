/** Denials appear in the audit log. */

import { expect, it, onTestFinished, vi } from 'vitest';
import { populateForm } from '../../../../src/slack/form/loader.ts';
import { submitForm } from '../../../../src/slack/form/submission.ts';
import { handleModalSubmission } from '../../../../src/slack/modals/lifecycle.ts';
import { createModalSessionStore } from '../../../../src/slack/modals/modal-sessions.ts';
import { buildClusterFacts } from '../../../fixtures/clusters.ts';
import { buildForm } from '../../../fixtures/forms.ts';
import { ADA, createEngineHarness, GRACE } from '../../../support/engine-harness.ts';
import { createSlackContext } from '../../../support/slack-context.ts';

/** Opens Ada's form for a cluster in the view `V1`. */
async function openForm({ isAllowed = true } = {}) {
  const harness = await createEngineHarness();
  onTestFinished(harness.close);
  if (!isAllowed) harness.denials.set(`${ADA} as requester`, 'not-on-allowlist');
  const warn = vi.fn();
  const clients = { interactive: { views: { update: async () => ({}) } } };
  const baseContext = { channel: 'C0ONCALL', requiredApprovals: 1, modalSessions: createModalSessionStore() };
  const slack = createSlackContext(harness.engine(), { ...baseContext, log: { warn }, clients });
  await populateForm(slack, 'V1', {
    userId: ADA,
    selection: 'loyalty',
    values: { start: { kind: 'on-approval' } },
  });
  return { harness, slack, warn };
}

it('logs a user who may not open the form', async () => {
  const { warn } = await openForm({ isAllowed: false });
  expect(warn.mock.calls).toEqual([
    ['denied', { user: ADA, action: 'open form', reason: 'not-on-allowlist' }],
  ]);
});

it('logs a submission by a user who lost the permission after opening the form', async () => {
  const { harness, slack, warn } = await openForm();
  harness.denials.set(`${ADA} as requester`, 'not-in-channel');
  const type = (value: string) => ({ input: { type: 'plain_text_input', value } });
  const state = { key: type('Correct-Horse-7'), reason: type('To retire hz'), phrase: type('move out') };
  await submitForm(slack, 'V1', buildForm([[buildClusterFacts()]], undefined, { userId: ADA }), state);
  expect(warn.mock.calls).toEqual([
    ['denied', { user: ADA, action: 'submit form', reason: 'not-in-channel' }],
  ]);
});

it("logs a submission of another user's form", async () => {
  const { slack, warn } = await openForm();
  const view = { id: 'V1', blocks: [], title: { text: 'Moveout' }, callback_id: 'form' };
  const submission = { ack: vi.fn(), body: { user: { id: GRACE } }, view };
  await handleModalSubmission(
    slack,
    submission as unknown as Parameters<typeof handleModalSubmission>[1],
    vi.fn(),
  );
  expect(warn.mock.calls).toEqual([
    ['denied', { user: GRACE, action: 'submit form', reason: 'not their form' }],
  ]);
});
