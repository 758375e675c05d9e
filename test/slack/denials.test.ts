/** Denials appear in the audit log. */
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Bot } from '../../src/slack/bot.ts';
import type { Form } from '../../src/slack/form/form.ts';
import { fillForm } from '../../src/slack/form/open.ts';
import { answerView } from '../../src/slack/form/open-views.ts';
import { submitForm } from '../../src/slack/form/submit-or-come-back.ts';
import { createModalSessionStore } from '../../src/slack/modal-sessions.ts';
import { ADA, createRunWorld, GRACE } from '../support/run-world.ts';

/** Opens Ada's form for a cluster in the view `V1`. */
async function openForm({ isAllowed = true } = {}) {
  const run = await createRunWorld();
  onTestFinished(run.close);
  if (!isAllowed) run.notAllowed.set(`${ADA} as requester`, 'not-on-allowlist');
  const warn = vi.fn();
  const clients = { interactive: { views: { update: async () => ({}) } } };
  const shared = { channel: 'C0ONCALL', approvals: 1, openViews: createModalSessionStore() };
  const bot = { ...shared, world: run.world(), log: { warn }, clients } as unknown as Bot;
  await fillForm(bot, 'V1', {
    person: ADA,
    target: 'loyalty',
    typed: { start: { kind: 'on-approval' } },
  });
  return { run, bot, warn };
}

it('logs a user who may not open the form', async () => {
  const { warn } = await openForm({ isAllowed: false });
  expect(warn.mock.calls).toEqual([['refused', { person: ADA, what: 'open form', why: 'not-on-allowlist' }]]);
});

it('logs a submission by a user who lost the permission after opening the form', async () => {
  const { run, bot, warn } = await openForm();
  run.notAllowed.set(`${ADA} as requester`, 'not-in-channel');
  await submitForm(bot, 'V1', bot.openViews.get('V1') as Form, {});
  expect(warn.mock.calls).toEqual([['refused', { person: ADA, what: 'submit form', why: 'not-in-channel' }]]);
});

it("logs a submission of another user's form", async () => {
  const { bot, warn } = await openForm();
  const view = { id: 'V1', blocks: [], title: { text: 'Moveout' }, callback_id: 'form' };
  const submission = { ack: vi.fn(), body: { user: { id: GRACE } }, view };
  await answerView(bot, submission as unknown as Parameters<typeof answerView>[1], vi.fn());
  expect(warn.mock.calls).toEqual([
    ['refused', { person: GRACE, what: 'submit form', why: 'not their form' }],
  ]);
});
