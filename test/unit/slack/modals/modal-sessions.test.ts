import type { App } from '@slack/bolt';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { SlackContext } from '../../../../src/slack/context.ts';
import { registerFormListeners } from '../../../../src/slack/form/listeners.ts';
import { createModalSessionStore } from '../../../../src/slack/modals/modal-sessions.ts';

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

it('expires a session an hour after its last change', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const sessions = createStoreWithForm('U1');
  vi.advanceTimersByTime(60_000);
  sessions.set('V1', { userId: 'U1', selection: 'payments' });
  vi.advanceTimersByTime(3_599_999);
  expect(sessions.get('V1')).toBeDefined();
  vi.advanceTimersByTime(1);
  expect(sessions.get('V1')).toBeUndefined();
});
