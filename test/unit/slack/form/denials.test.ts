/** Denials appear in the audit log. */

import { expect, it, vi } from 'vitest';
import { populateForm } from '../../../../src/slack/form/loader.ts';
import { submitForm } from '../../../../src/slack/form/submission.ts';
import { createModalSessionStore } from '../../../../src/slack/modals/modal-sessions.ts';
import { buildClusterFacts } from '../../../fixtures/clusters.ts';
import { buildForm } from '../../../fixtures/forms.ts';
import { ADA } from '../../../fixtures/requests.ts';
import { runStory, type StoryDriver } from '../../../stories/story.ts';
import { createSlackContext } from '../../../support/slack-context.ts';

/** Opens Ada's form for a cluster in the view `V1`. */
async function openForm(story: StoryDriver, denial?: 'not-on-allowlist') {
  const checkRole = vi.spyOn(story.getContext().users, 'checkRole').mockResolvedValue(denial);
  const warn = vi.fn();
  const clients = { interactive: { views: { update: async () => ({}) } } };
  const baseContext = { channel: 'C0ONCALL', requiredApprovals: 1, modalSessions: createModalSessionStore() };
  const slack = createSlackContext(story.getContext(), { ...baseContext, log: { warn }, clients });
  await populateForm(slack, 'V1', {
    userId: ADA,
    selection: 'payments',
    values: { start: { kind: 'on-approval' } },
  });
  return { checkRole, slack, warn };
}

it('logs a user who may not open the form', () =>
  runStory({}, async (story) => {
    const { warn } = await openForm(story, 'not-on-allowlist');
    expect(warn.mock.calls).toEqual([
      ['denied', { user: ADA, action: 'open form', reason: 'not-on-allowlist' }],
    ]);
  }));

it('logs a submission by a user who lost the permission after opening the form', () =>
  runStory({}, async (story) => {
    const { checkRole, slack, warn } = await openForm(story);
    checkRole.mockResolvedValue('not-in-channel');
    const type = (value: string) => ({ input: { type: 'plain_text_input', value } });
    const state = { key: type('Correct-Horse-7'), reason: type('To retire hz'), phrase: type('move out') };
    await submitForm(slack, 'V1', buildForm([[buildClusterFacts()]], undefined, { userId: ADA }), state);
    expect(warn.mock.calls).toEqual([
      ['denied', { user: ADA, action: 'submit form', reason: 'not-in-channel' }],
    ]);
  }));
