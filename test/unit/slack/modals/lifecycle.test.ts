/**
 * The submission and the update of a modal. Slack needs an ack within three seconds. A submission that takes longer is
 * acknowledged with a placeholder, and its result follows as an update. Slack may apply an ack late, when it would
 * overwrite that update.
 */
import type { ModalView } from '@slack/types';
import { WebAPIPlatformError } from '@slack/web-api';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { isAckTooLarge } from '../../../../src/simulators/slack/socket-mode/ack.ts';
import { ACK_DEADLINE_MS } from '../../../../src/slack/client/web-client.ts';
import { encodeSelection } from '../../../../src/slack/form/model.ts';
import { renderLoadingView } from '../../../../src/slack/form/view.ts';
import { handlePickerSubmission } from '../../../../src/slack/listeners/form.ts';
import { handleModalSubmission, rejectInputs, updateModal } from '../../../../src/slack/modals/lifecycle.ts';
import type { ModalResponse } from '../../../../src/slack/modals/modal-sessions.ts';
import { buildSection } from '../../../../src/slack/text/blocks.ts';
import { failWith } from '../../../support/app/idle-engine.ts';
import { createIdleSlack } from '../../../support/app/idle-slack.ts';
import { FIELDS } from '../../../support/slack/ids.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

interface SubmissionOptions {
  /** How long Slack takes to apply an ack. Defaults to no time. */
  readonly ackDelayMs?: number | 'never';
  /** The state of the modal's inputs. */
  readonly values?: object;
}

/** Creates a submitted modal. `update` is Slack's `views.update`. */
async function createSubmission({ ackDelayMs = 0, values = {} }: SubmissionOptions = {}) {
  const shown: ModalView[] = [];
  const update = vi.fn(async ({ view, hash }: { view: ModalView; hash?: string }) => {
    if (hash !== undefined && hash !== String(shown.length)) {
      throw new WebAPIPlatformError({ ok: false, error: 'hash_conflict' });
    }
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

/** Creates an `onSubmit` that responds too late for the ack. `undefined` means that it has succeeded. */
function respondSlowly(response: ModalResponse | undefined): () => Promise<ModalResponse | undefined> {
  return () => new Promise((resolve) => setTimeout(resolve, ACK_DEADLINE_MS + 1, response));
}

describe('a submission', () => {
  it("is ignored and logged if the modal is another user's", async () => {
    const { slack, args } = await createSubmission();
    slack.modalSessions.set('V1', { kind: 'draft', userId: 'U2', selection: '' });

    await handleModalSubmission(slack, args, () => expect.unreachable());

    expect(slack.log.warn).toHaveBeenCalledWith('denied', expect.objectContaining({ user: 'U1' }));
  });

  it('shows its errors, escaped, in a notice that replaces the earlier one if an error has no input to appear at', async () => {
    const { slack, shown, args } = await createSubmission();
    // The block `hosts` is not an input.
    const blocks = [{ type: 'input', block_id: 'key' }, { block_id: 'hosts' }, { block_id: 'notice' }];
    Object.assign(args.view, { blocks, submit: { text: 'Send' }, close: { text: 'Close' } });

    await handleModalSubmission(slack, args, async () => rejectInputs({ key: 'Short.', hosts: '<!here>' }));
    await vi.advanceTimersByTimeAsync(1);

    // The new notice has the block ID of the old one, so the list of blocks looks the same.
    expect(shown).toMatchObject([{ blocks, notify_on_close: true }]);
    expect(JSON.stringify(shown)).toContain('Short.');
    expect(JSON.stringify(shown)).toContain('&lt;!here');
  });

  it('of the cluster picker shows a loading view, and replaces it even if Slack applies the ack late', async () => {
    const value = encodeSelection({ ocp: 'hz', clusters: ['payments:1001'] });
    const values = { [FIELDS.picker]: { [FIELDS.picker]: { selected_options: [{ value }] } } };
    const { slack, shown, args } = await createSubmission({ ackDelayMs: 600, values });

    await Promise.all([handlePickerSubmission(slack, args), vi.advanceTimersByTimeAsync(10_000)]);

    // It does not matter here which view follows the loading view.
    expect(shown).toContainEqual(renderLoadingView());
    expect(shown.at(-1)).not.toEqual(renderLoadingView());
  });

  it('can be repeated after it has thrown synchronously', async () => {
    const { slack, args } = await createSubmission();
    Object.assign(args.view, { blocks: [{ type: 'input', block_id: 'key' }] });
    const onSubmit = vi.fn(() => {
      throw new TypeError('A bug.');
    });

    await Promise.allSettled([handleModalSubmission(slack, args, onSubmit)]);
    await handleModalSubmission(slack, args, onSubmit);

    expect(onSubmit).toHaveBeenCalledTimes(2);
  });

  it('does not restore the session of a modal that was closed meanwhile, even if it is rejected', async () => {
    const { slack, args } = await createSubmission();

    await handleModalSubmission(slack, args, async () => {
      slack.modalSessions.delete('V1');
      return rejectInputs({ key: 'Short.' });
    });

    expect(slack.modalSessions.get('V1')).toBeUndefined();
  });
});

describe('a submission that is too slow for the ack', () => {
  it.each<{ timing: string; ackDelayMs: number | 'never' }>([
    { timing: 'applies the ack at once', ackDelayMs: 0 },
    { timing: 'applies the ack after 0.6 seconds', ackDelayMs: 600 },
    { timing: 'applies the ack after 2.5 seconds', ackDelayMs: 2_500 },
    { timing: 'never applies the ack', ackDelayMs: 'never' },
  ])('ends with its confirmation, not the placeholder, if Slack $timing', async ({ ackDelayMs }) => {
    const { slack, shown, update, args } = await createSubmission({ ackDelayMs });
    // The first check whether Slack has applied the ack fails, which says nothing about the ack.
    update.mockRejectedValueOnce(new Error('Timed out.'));

    await Promise.all([
      handleModalSubmission(slack, args, respondSlowly(undefined)),
      vi.advanceTimersByTimeAsync(10_000),
    ]);

    // The confirmation links to the channel.
    expect(JSON.stringify(shown.at(-1))).toContain(slack.channel);
    expect(slack.modalSessions.get('V1')).toBeUndefined();
  });

  it('shows its rejection at both ends of a form that is long enough to scroll, in place of earlier notices', async () => {
    const { slack, shown, args } = await createSubmission();
    // A form with more than two inputs is assumed to scroll.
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

  it('can be repeated after its rejection, even if its ack has failed', async () => {
    const { slack, args } = await createSubmission();
    const ack = failWith(new Error('The socket is closed.'));
    const onSubmit = vi.fn(async () => undefined);

    await Promise.allSettled([
      handleModalSubmission(slack, { ...args, ack }, respondSlowly(rejectInputs({ key: 'Short.' }))),
      vi.advanceTimersByTimeAsync(10_000),
    ]);
    await handleModalSubmission(slack, { ...args, ack: vi.fn() }, onSubmit);

    expect(onSubmit).toHaveBeenCalledOnce();
  });

  it('shows that it was saved, even if its ack has failed', async () => {
    const { slack, shown, args } = await createSubmission();
    const ack = failWith(new Error('The socket is closed.'));

    await Promise.allSettled([
      handleModalSubmission(slack, { ...args, ack }, respondSlowly(undefined)),
      vi.advanceTimersByTimeAsync(10_000),
    ]);

    // The confirmation links to the channel.
    expect(JSON.stringify(shown)).toContain(slack.channel);
    expect(slack.modalSessions.get('V1')).toBeUndefined();
  });
});

describe('a response that is too large for the ack', () => {
  // Ten of these texts have only 9,000 characters, but 27,000 bytes.
  const text = '错'.repeat(900);
  const ids = [...'abcdefghij'];
  const inputs = ids.map((id) => ({ type: 'input', block_id: id }));
  const view = { ...renderLoadingView(), blocks: ids.map(() => buildSection(text)) };
  const errors = Object.fromEntries(ids.map((id) => [id, text]));

  it.each<{ content: string; blocks: object[]; response: ModalResponse }>([
    { content: 'field errors', blocks: inputs, response: rejectInputs(errors) },
    { content: 'a view for a form', blocks: inputs, response: { text, view } },
    { content: 'a view for a modal without inputs', blocks: [], response: { text, view } },
  ])('follows a small ack that keeps the modal open, if it has $content', async ({ blocks, response }) => {
    const { slack, shown, args } = await createSubmission();
    Object.assign(args.view, { blocks, submit: { text: 'Send' }, close: { text: 'Close' } });
    const ack = vi.fn();

    await Promise.all([
      handleModalSubmission(slack, { ...args, ack }, async () => response),
      vi.advanceTimersByTimeAsync(10_000),
    ]);

    expect(ack.mock.calls).toMatchObject([[{ response_action: expect.any(String) }]]);
    expect(isAckTooLarge(JSON.stringify(ack.mock.calls))).toBe(false);
    expect(JSON.stringify(shown.at(-1))).toContain(text);
  });
});

describe('the update of a modal', () => {
  it('stores the session before it shows the view, because the user may submit that at once', async () => {
    const { slack } = await createSubmission();
    const session = { kind: 'draft', userId: 'U1', selection: 'payments' } as const;

    const updating = updateModal(slack, 'V1', { view: renderLoadingView(), session });

    expect(slack.modalSessions.get('V1')).toBe(session);
    await updating;
  });

  it('shows an error if Slack rejects the view, because the modal would otherwise seem to load forever', async () => {
    const { slack, shown, update } = await createSubmission();
    update.mockRejectedValueOnce(new WebAPIPlatformError({ ok: false, error: 'invalid_arguments' }));

    await updateModal(slack, 'V1', { view: renderLoadingView() });

    expect(JSON.stringify(shown)).toContain('Slack could not show this dialog.');
  });

  it('fails after a timeout, which does not mean that Slack has rejected the view', async () => {
    const { slack, update } = await createSubmission();
    update.mockRejectedValueOnce(new Error('Timed out.'));

    await expect(updateModal(slack, 'V1', { view: renderLoadingView() })).rejects.toThrow();
  });

  it('keeps no session for a modal that was closed while it loaded', async () => {
    const { slack, update } = await createSubmission();
    update.mockRejectedValueOnce(new WebAPIPlatformError({ ok: false, error: 'not_found' }));
    const session = { kind: 'draft', userId: 'U1', selection: 'payments' } as const;

    await updateModal(slack, 'V1', { view: renderLoadingView(), session });

    expect(slack.modalSessions.get('V1')).toBeUndefined();
  });
});
