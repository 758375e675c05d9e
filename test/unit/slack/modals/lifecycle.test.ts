import type { ModalView } from '@slack/types';
import { WebAPIPlatformError } from '@slack/web-api';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ACK_DEADLINE_MS } from '../../../../src/slack/client/web-client.ts';
import { encodeSelection } from '../../../../src/slack/form/model.ts';
import { renderLoadingView } from '../../../../src/slack/form/view.ts';
import { handlePickerSubmission } from '../../../../src/slack/listeners/form.ts';
import { handleModalSubmission, rejectInputs, updateModal } from '../../../../src/slack/modals/lifecycle.ts';
import type { ModalResponse } from '../../../../src/slack/modals/modal-sessions.ts';
import { VIEW_REJECTED_MESSAGE } from '../../../../src/slack/text/errors.ts';
import { failWith } from '../../../support/app/idle-engine.ts';
import { createIdleSlack } from '../../../support/app/idle-slack.ts';
import { FIELDS } from '../../../support/slack/ids.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Creates a submitted modal whose ack Slack applies after `ackDelayMs`, or never. */
async function createSubmission(ackDelayMs: number | 'never', values = {}) {
  const shown: ModalView[] = [];
  const update = vi.fn(async ({ view, hash }: { view: ModalView; hash?: string }) => {
    if (hash !== undefined && hash !== String(shown.length))
      throw new WebAPIPlatformError({ ok: false, error: 'hash_conflict' });
    return { view: { hash: String(shown.push(view)) } };
  });
  const ack = async ({ view }: { view: ModalView }) => {
    if (ackDelayMs !== 'never') setTimeout(() => shown.push(view), ackDelayMs);
  };
  const slack = await createIdleSlack();
  slack.modalSessions.set('V1', { kind: 'draft', userId: 'U1', selection: '' });
  Object.assign(slack.clients.interactive.views, { update });
  vi.mocked(slack.users.checkRole).mockResolvedValue('not-in-channel');
  const view = {
    id: 'V1',
    hash: '0',
    title: { text: 'Approve' },
    callback_id: 'form',
    blocks: [],
    submit: null,
    close: null,
    state: { values },
  };
  const args = { ack, body: { user: { id: 'U1' } }, view };
  return { slack, shown, update, args: args as unknown as Parameters<typeof handleModalSubmission>[1] };
}

it.each([0, 600, 2_500, 'never'] as const)(
  'shows the result of a submission (ack delay: %s)',
  async (delay) => {
    const { slack, shown, update, args } = await createSubmission(delay);
    // A failed check says nothing about the ack.
    update.mockRejectedValueOnce(new Error('Timed out.'));
    const handled = handleModalSubmission(slack, args, async () => {
      await new Promise((resolve) => setTimeout(resolve, ACK_DEADLINE_MS + 1));
      return undefined;
    });
    await vi.advanceTimersByTimeAsync(10_000);
    await handled;
    expect(JSON.stringify(shown.at(-1))).toContain(slack.channel);
    expect(slack.modalSessions.get('V1')).toBeUndefined();
  },
);

it('replaces the loading view that follows the cluster picker', async () => {
  const value = encodeSelection({ ocp: 'hz', clusters: ['payments:1001'] });
  const { slack, shown, args } = await createSubmission(600, {
    [FIELDS.picker]: { [FIELDS.picker]: { selected_options: [{ value }] } },
  });
  const handled = handlePickerSubmission(slack, args);
  await vi.advanceTimersByTimeAsync(10_000);
  await handled;
  expect(shown).toContainEqual(renderLoadingView());
  expect(shown.at(-1)).not.toEqual(renderLoadingView());
});

it("ignores and logs a submission of another user's modal", async () => {
  const { slack, args } = await createSubmission(0);
  slack.modalSessions.set('V1', { kind: 'draft', userId: 'U2', selection: '' });
  await handleModalSubmission(slack, args, () => expect.unreachable());
  expect(slack.log.warn).toHaveBeenCalledWith('denied', expect.objectContaining({ user: 'U1' }));
});

it('stores the session before it shows a view, and shows an error only if Slack rejects that view', async () => {
  const { slack, shown, update } = await createSubmission(0);
  update.mockRejectedValueOnce(new WebAPIPlatformError({ ok: false, error: 'invalid_arguments' }));
  const session = { kind: 'draft', userId: 'U1', selection: 'payments' } as const;
  const updated = updateModal(slack, 'V1', { view: renderLoadingView(), session });
  expect(slack.modalSessions.get('V1')).toBe(session);
  await updated;
  expect(JSON.stringify(shown)).toContain(VIEW_REJECTED_MESSAGE);
  update.mockRejectedValueOnce(new Error('Timed out.'));
  await expect(updateModal(slack, 'V1', { view: renderLoadingView() })).rejects.toThrow();
});

it('shows errors in a notice, in place of an earlier one, if one of them has no input', async () => {
  const { slack, shown, args } = await createSubmission(0);
  const blocks = [{ type: 'input', block_id: 'key' }, { block_id: 'hosts' }, { block_id: 'notice' }];
  Object.assign(args.view, { blocks, submit: { text: 'Send' }, close: { text: 'Close' } });
  await handleModalSubmission(slack, args, async () => rejectInputs({ key: 'Short.', hosts: '<!here>' }));
  await vi.advanceTimersByTimeAsync(1);
  expect(shown).toMatchObject([{ blocks, notify_on_close: true }]);
  expect(JSON.stringify(shown)).toContain('&lt;!here');
});

/** Creates an `onSubmit` that responds too late for the ack. */
function respondSlowly(response: ModalResponse | undefined): () => Promise<ModalResponse | undefined> {
  return () => new Promise((resolve) => setTimeout(resolve, ACK_DEADLINE_MS + 1, response));
}

it('shows a late rejection at both ends of a long form, in place of earlier notices', async () => {
  const { slack, shown, args } = await createSubmission(0);
  const inputs = ['key', 'reason', 'phrase'].map((id) => ({ type: 'input', block_id: id }));
  const blocks = [{ block_id: 'top-notice' }, ...inputs, { block_id: 'notice' }];
  Object.assign(args.view, { blocks, submit: { text: 'Send' }, close: { text: 'Close' } });
  const response = rejectInputs({ key: 'Short.' });

  await Promise.all([
    handleModalSubmission(slack, args, respondSlowly(response)),
    vi.advanceTimersByTimeAsync(10_000),
  ]);

  const notice = { text: { text: response.text } };
  expect(shown.at(-1)).toMatchObject({
    title: { text: response.title },
    blocks: [notice, ...inputs, notice],
  });
});

it('accepts another submission after the ack of a slow one has failed', async () => {
  const { slack, args } = await createSubmission(0);
  const ack = failWith(new Error('The socket is closed.'));
  const onSubmit = vi.fn(async () => undefined);

  await Promise.allSettled([
    handleModalSubmission(slack, { ...args, ack }, respondSlowly(rejectInputs({ key: 'Short.' }))),
    vi.advanceTimersByTimeAsync(10_000),
  ]);
  await handleModalSubmission(slack, { ...args, ack: vi.fn() }, onSubmit);

  expect(onSubmit).toHaveBeenCalledOnce();
});

it('shows that a slow submission was saved although its ack has failed', async () => {
  const { slack, shown, args } = await createSubmission(0);
  const ack = failWith(new Error('The socket is closed.'));

  await Promise.allSettled([
    handleModalSubmission(slack, { ...args, ack }, respondSlowly(undefined)),
    vi.advanceTimersByTimeAsync(10_000),
  ]);

  expect(JSON.stringify(shown)).toContain(slack.channel);
  expect(slack.modalSessions.get('V1')).toBeUndefined();
});

it('accepts another submission after one has thrown synchronously', async () => {
  const { slack, args } = await createSubmission(0);
  Object.assign(args.view, { blocks: [{ type: 'input', block_id: 'key' }] });
  const onSubmit = vi.fn(() => {
    throw new TypeError('A bug.');
  });

  await Promise.allSettled([handleModalSubmission(slack, args, onSubmit)]);
  await handleModalSubmission(slack, args, onSubmit);

  expect(onSubmit).toHaveBeenCalledTimes(2);
});

it('does not restore the session of a modal that was closed during its submission', async () => {
  const { slack, args } = await createSubmission(0);

  await handleModalSubmission(slack, args, async () => {
    slack.modalSessions.delete('V1');
    return rejectInputs({ key: 'Short.' });
  });

  expect(slack.modalSessions.get('V1')).toBeUndefined();
});

it('keeps no session for a modal that was closed while it loaded', async () => {
  const { slack, update } = await createSubmission(0);
  update.mockRejectedValueOnce(new WebAPIPlatformError({ ok: false, error: 'not_found' }));
  const session = { kind: 'draft', userId: 'U1', selection: 'payments' } as const;

  await updateModal(slack, 'V1', { view: renderLoadingView(), session });

  expect(slack.modalSessions.get('V1')).toBeUndefined();
});
