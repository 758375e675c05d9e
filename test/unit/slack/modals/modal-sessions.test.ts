import type { App } from '@slack/bolt';
import { WebAPIPlatformError } from '@slack/web-api';
import { expect, it, vi } from 'vitest';
import type { SlackContext } from '../../../../src/slack/context.ts';
import { registerFormListeners } from '../../../../src/slack/form/listeners.ts';
import { handleModalSubmission } from '../../../../src/slack/modals/lifecycle.ts';
import { createModalSessionStore } from '../../../../src/slack/modals/modal-sessions.ts';

type Submission = Parameters<typeof handleModalSubmission>[1];
type Listener = (event: object) => Promise<void>;

/** Creates a store in which the user has a form open in the view `V1`. */
function createStoreWithForm(userId: string) {
  const sessions = createModalSessionStore();
  sessions.set('V1', { userId, selection: '' });
  return sessions;
}

it('deletes the session when its form is closed', async () => {
  const listeners: [unknown, Listener][] = [];
  const view = (...registration: [unknown, Listener]) => listeners.push(registration);
  const modalSessions = createStoreWithForm('U1');
  registerFormListeners(
    { action: () => undefined, view } as unknown as App,
    { modalSessions } as unknown as SlackContext,
  );
  const [, onClosed] =
    listeners.find(([constraints]) => JSON.stringify(constraints).includes('view_closed')) ?? [];
  await onClosed?.({ ack: async () => undefined, view: { id: 'V1' } });
  expect(modalSessions.get('V1')).toBeUndefined();
});

it('shows a progress message and then "Saved" for a slow submission', async () => {
  vi.useFakeTimers();
  const responses: unknown[] = [];
  const views = {
    async update({ view, hash }: { view: unknown; hash?: string }) {
      // The ack has already replaced the submitted view.
      if (hash !== undefined) throw new WebAPIPlatformError({ ok: false, error: 'hash_conflict' });
      return responses.push(view);
    },
  };
  const modalSessions = createStoreWithForm('U1');
  const slack = { channel: 'C0ONCALL', modalSessions, clients: { interactive: { views } } };
  const view = {
    id: 'V1',
    hash: 'submitted',
    title: { text: 'Back to OCP hz' },
    callback_id: 'card.roll-back',
    blocks: [],
    state: { values: {} },
  };
  const submission = {
    ack: async (response: unknown) => responses.push(response),
    body: { user: { id: 'U1' } },
    view,
  };
  const slowHandler = async () => void (await new Promise((resolve) => setTimeout(resolve, 9_000)));
  const handled = handleModalSubmission(
    slack as unknown as SlackContext,
    submission as unknown as Submission,
    slowHandler,
  );
  await vi.advanceTimersByTimeAsync(9_000);
  vi.useRealTimers();
  await handled;
  expect(responses.map((response) => JSON.stringify(response))).toEqual([
    expect.stringContaining('Working'),
    expect.stringContaining('✓ Saved'),
  ]);
});

it('ignores a submission from a user who does not own the modal', async () => {
  const warn = vi.fn();
  const slack = {
    modalSessions: createStoreWithForm('UBOB'),
    log: { warn },
  } as unknown as SlackContext;
  const view = { id: 'V1', title: { text: 'Approve' }, callback_id: 'card.approve', blocks: [], state: {} };
  const decisions: string[] = [];
  const submission = { ack: async () => undefined, body: { user: { id: 'UEVE' } }, view };
  await handleModalSubmission(
    slack,
    submission as unknown as Submission,
    async () => void decisions.push('approved'),
  );
  expect(decisions).toEqual([]);
  expect(warn).toHaveBeenCalledWith('denied', expect.objectContaining({ user: 'UEVE' }));
});
