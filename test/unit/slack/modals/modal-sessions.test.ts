import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { renderClusterPicker } from '../../../../src/slack/form/cluster-picker.ts';
import { renderLoadingView, renderNoticeModal } from '../../../../src/slack/form/view.ts';
import { createModalSessionStore } from '../../../../src/slack/modals/modal-sessions.ts';

const HALF_HOUR_MS = 30 * 60_000;
const DRAFT = { kind: 'draft', userId: 'U1', selection: '' } as const;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('leaves no timer that could hold a replaced or deleted session', () => {
  const sessions = createModalSessionStore();

  sessions.set('V1', DRAFT);
  sessions.set('V1', { ...DRAFT, selection: 'payments' });
  sessions.delete('V1');

  expect(vi.getTimerCount()).toBe(0);
});

it('expires a session an hour after it was last stored', () => {
  const sessions = createModalSessionStore();
  sessions.set('V1', DRAFT);
  vi.advanceTimersByTime(HALF_HOUR_MS);
  sessions.set('V1', DRAFT);

  vi.advanceTimersByTime(HALF_HOUR_MS);
  expect(sessions.get('V1')).toBe(DRAFT);

  vi.advanceTimersByTime(HALF_HOUR_MS);
  expect(sessions.get('V1')).toBeUndefined();
});

it.each([
  { name: 'loading view', view: renderLoadingView() },
  { name: 'cluster picker', view: renderClusterPicker([], 'Which clusters?').view },
  { name: 'notice', view: renderNoticeModal('No clusters are left.').view },
])('asks Slack to report a closed $name, so that its session is released', ({ view }) => {
  expect(view.notify_on_close).toBe(true);
});
