/** Passwords that were right wait in memory for the others, and go with the form. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { App } from '@slack/bolt';
import { expect, it, vi } from 'vitest';
import type { SlackContext } from '../../../src/slack/context.ts';
import { registerFormListeners } from '../../../src/slack/form/listeners.ts';
import { handleModalSubmission } from '../../../src/slack/modals/lifecycle.ts';
import { createModalSessionStore } from '../../../src/slack/modals/modal-sessions.ts';

type Submission = Parameters<typeof handleModalSubmission>[1];
type Listener = (event: object) => Promise<void>;

/** Creates a store in which the user has a form open in the view `V1`. */
function createStoreWithForm(person: string) {
  const sessions = createModalSessionStore();
  sessions.set('V1', { userId: person, selection: '' });
  return sessions;
}

it('what is kept for a form goes when it is closed', async () => {
  const listeners: [unknown, Listener][] = [];
  const view = (...one: [unknown, Listener]) => listeners.push(one);
  const modalSessions = createStoreWithForm('U1');
  registerFormListeners(
    { action: () => undefined, view } as unknown as App,
    { modalSessions } as unknown as SlackContext,
  );
  const [, closed] = listeners.find(([to]) => JSON.stringify(to).includes('view_closed')) ?? [];
  await closed?.({ ack: async () => undefined, view: { id: 'V1' } });
  expect(modalSessions.get('V1')).toBeUndefined();
});

it('nothing holds the passwords of a form that was closed', async () => {
  const modalSessions = createStoreWithForm('U1');
  const form = new WeakRef(modalSessions.get('V1') ?? expect.unreachable());
  modalSessions.delete('V1');
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc');
  const isForgotten = () => {
    collect();
    return form.deref() === undefined;
  };
  await expect.poll(isForgotten).toBe(true);
});

it('an answer that takes its time is saved, and not yet done', async () => {
  vi.useFakeTimers();
  const shown: unknown[] = [];
  const views = { update: async ({ view }: { view: unknown }) => shown.push(view) };
  const modalSessions = createStoreWithForm('U1');
  const bot = { channel: 'C0ONCALL', modalSessions, clients: { interactive: { views } } };
  const view = {
    id: 'V1',
    title: { text: 'Back to OCP hz' },
    callback_id: 'card.back',
    state: { values: {} },
  };
  const submission = {
    ack: async (answer: unknown) => shown.push(answer),
    body: { user: { id: 'U1' } },
    view,
  };
  const slow = async () => void (await new Promise((resolve) => setTimeout(resolve, 9_000)));
  const answered = handleModalSubmission(
    bot as unknown as SlackContext,
    submission as unknown as Submission,
    slow,
  );
  await vi.advanceTimersByTimeAsync(9_000);
  vi.useRealTimers();
  await answered;
  expect(shown.map((one) => JSON.stringify(one))).toEqual([
    expect.stringContaining('One moment'),
    expect.stringContaining('✓ Saved'),
  ]);
});

it('what somebody else answers in a modal does not count', async () => {
  const warn = vi.fn();
  const bot = {
    modalSessions: createStoreWithForm('UBOB'),
    log: { warn },
  } as unknown as SlackContext;
  const view = { id: 'V1', title: { text: 'Approve' }, callback_id: 'card.approve', blocks: [], state: {} };
  const answered: string[] = [];
  const submission = { ack: async () => undefined, body: { user: { id: 'UEVE' } }, view };
  await handleModalSubmission(
    bot,
    submission as unknown as Submission,
    async () => void answered.push('approved'),
  );
  expect(answered).toEqual([]);
  expect(warn).toHaveBeenCalledWith('refused', expect.objectContaining({ user: 'UEVE' }));
});
