/** Opens and updates modals, and responds to their submissions. */

import type { SlackViewMiddlewareArgs, ViewOutput, ViewResponseAction, ViewSubmitAction } from '@slack/bolt';
import type { KnownBlock, ModalView } from '@slack/types';
import pTimeout from 'p-timeout';
import { formatActionError, reportError } from '../client/error-reporter.ts';
import { getPlatformErrorCode, isPermanentSlackError } from '../client/errors.ts';
import { ACK_DEADLINE_MS, sendPrivateMessage, updateView } from '../client/web-client.ts';
import type { ListenerContext } from '../context.ts';
import { buildModal, buildSections } from '../text/blocks.ts';
import {
  formatRejectedInput,
  SESSION_EXPIRED_MESSAGE,
  VIEW_REJECTED_MESSAGE,
  WRONG_USER_MESSAGE,
} from '../text/errors.ts';
import { SEVERITY_ICONS } from '../text/icons.ts';
import { escapeText, formatChannel, SLACK_LIMITS } from '../text/mrkdwn.ts';
import type { ConfirmationSession, ModalResponse, RenderedModal } from './modal-sessions.ts';

/** The fixed parts of a modal, which are known before its content has loaded. */
export interface ModalHeader {
  readonly title: string;
  readonly callbackId: string;
  /** The placeholder that is shown while the content loads. */
  readonly loadingText?: string | undefined;
  /** The ID of the modal in which the user has clicked, and whose place this one takes. */
  readonly replacedViewId?: string | undefined;
}

/** What a modal shows once it has loaded: a view of its own, or only lines of mrkdwn. */
export type ModalContent = RenderedModal | readonly string[];

function renderTextModal({ title, callbackId }: ModalHeader, ...texts: readonly string[]): ModalView {
  return buildModal({ title, callbackId, blocks: buildSections(texts, { maxBlocks: 40 }) });
}

/**
 * Opens a modal with a placeholder, and replaces it with the result of `loadContent`. If loading fails, the modal
 * shows the error.
 *
 * The modal opens first because Slack's trigger ID expires after three seconds.
 */
export async function openModal(
  slack: ListenerContext,
  triggerId: string,
  header: ModalHeader,
  loadContent: () => Promise<ModalContent>,
): Promise<void> {
  const { views } = slack.clients.interactive;
  const placeholder = renderTextModal(header, header.loadingText ?? 'Loading…');
  const { view } = await (header.replacedViewId === undefined
    ? views.open({ trigger_id: triggerId, view: placeholder })
    : views.update({ view_id: header.replacedViewId, view: placeholder }));
  if (view?.id === undefined) return;

  const content = await loadContent().catch((error: unknown) => [
    escapeText(reportError(slack, 'modal', error)),
  ]);
  const modal = 'view' in content ? content : { view: renderTextModal(header, ...content) };
  await updateModal(slack, view.id, modal);
}

/**
 * Replaces the view and session of an open modal. Resolves to `false` if the user has closed it.
 * If Slack rejects the view, the modal shows an error, because it would otherwise seem to load forever.
 */
export async function updateModal(
  slack: ListenerContext,
  viewId: string,
  { view, session }: RenderedModal,
): Promise<boolean> {
  // The session is stored first, because the user may submit as soon as the view appears.
  if (session !== undefined) slack.modalSessions.set(viewId, session);

  const isOpen = await updateView(slack.clients, viewId, view).catch((error: unknown) => {
    if (!isPermanentSlackError(error)) throw error;

    reportError(slack, 'modal', error);
    const header = { title: view.title.text, callbackId: 'notice' };
    const notice = renderTextModal(header, `${SEVERITY_ICONS.error} ${VIEW_REJECTED_MESSAGE}`);
    return updateView(slack.clients, viewId, notice);
  });

  if (!isOpen) slack.modalSessions.delete(viewId);
  return isOpen;
}

/** Attaches an error to the last input, right above the submit button, so that the user's input is kept. */
function toErrorResponse({ blocks }: ViewOutput, text: string): ModalResponse {
  const blockId = blocks.findLast(({ type }) => type === 'input')?.block_id;
  return { text, errors: blockId === undefined ? undefined : { [blockId]: text } };
}

/** The title of a modal whose submission was rejected, and so has certainly changed nothing. */
export const REJECTED_TITLE = 'Not Submitted';

/** Builds the response that rejects these inputs. `errors` is plain text by block ID. */
export function rejectInputs(errors: Readonly<Record<string, string>>): ModalResponse {
  return {
    title: REJECTED_TITLE,
    text: formatRejectedInput(Object.values(errors).map((error) => escapeText(error, 1_000))),
    errors,
  };
}

const NOTICE_BLOCK_ID = 'notice';
const TOP_NOTICE_BLOCK_ID = 'top-notice';
/** A modal with more inputs than this is assumed to scroll. */
const MAX_INPUTS_ON_SCREEN = 2;

function renderNotice(text: string, blockId: string): KnownBlock[] {
  return buildSections(text.split('\n'), { maxBlocks: 1 }).map((block) => ({ ...block, block_id: blockId }));
}

/** Shows a response in a modal's title and below its inputs, in place of any earlier one. */
export function withNotice(
  view: ModalView,
  { text, title = 'Something Went Wrong' }: ModalResponse,
): ModalView {
  const blocks = view.blocks.filter(
    ({ block_id }) => block_id !== NOTICE_BLOCK_ID && block_id !== TOP_NOTICE_BLOCK_ID,
  );

  return {
    ...view,
    title: { type: 'plain_text', text: title },
    blocks: [...blocks, ...renderNotice(text, NOTICE_BLOCK_ID)],
  };
}

/**
 * Like {@link withNotice}, but a long modal also starts with the notice. An app cannot scroll a modal, and it is
 * unconfirmed whether Slack's clients keep the scroll position after an update, so either end may be on screen.
 */
export function withNoticeAtBothEnds(view: ModalView, response: ModalResponse): ModalView {
  const updated = withNotice(view, response);
  const inputs = view.blocks.filter(({ type }) => type === 'input');
  if (inputs.length <= MAX_INPUTS_ON_SCREEN) return updated;

  return { ...updated, blocks: [...renderNotice(response.text, TOP_NOTICE_BLOCK_ID), ...updated.blocks] };
}

/**
 * Renders a response as a view. Slack keeps what was typed for as long as the inputs keep their IDs, so nothing
 * is lost, and no secret has to be sent back.
 */
function renderResponseView(submitted: ViewOutput, response: ModalResponse): ModalView {
  const { text, view, errors } = response;

  // The response brings a view of its own. A form also gets the text as a notice, whereas any other view already says
  // it.
  if (view !== undefined) return view.submit === undefined ? view : withNotice(view, response);

  // Without errors, the user has nothing to correct, so the text replaces the inputs.
  const { callback_id: callbackId, blocks, submit, close } = submitted;
  const header = { title: 'Moveout', callbackId };
  if (errors === undefined || submit === null || close === null) return renderTextModal(header, text);

  const buttons = { submit: submit.text, close: close.text };
  return withNoticeAtBothEnds(buildModal({ ...header, ...buttons, blocks }), response);
}

/** Slack shows field errors only for inputs of the submitted view, so any other reason becomes a notice. */
function toResponseAction(view: ViewOutput, response: ModalResponse): ViewResponseAction {
  const errors = { ...response.errors };
  const blockIds = Object.keys(errors);
  const isInput = (id: string) =>
    view.blocks.some(({ type, block_id }) => type === 'input' && block_id === id);

  if (blockIds.length > 0 && blockIds.every(isInput)) return { response_action: 'errors', errors };
  return { response_action: 'update', view: renderResponseView(view, response) };
}

/** Builds the `ack` payload that shows an error in a submitted modal; by default, that its session expired. */
export function buildErrorAction(view: ViewOutput, text = SESSION_EXPIRED_MESSAGE): ViewResponseAction {
  return toResponseAction(view, toErrorResponse(view, text));
}

export type ViewSubmissionArgs = Pick<SlackViewMiddlewareArgs<ViewSubmitAction>, 'ack' | 'body' | 'view'>;

const PENDING_MESSAGE = '⏳ Working on it… Editing or closing this dialog does not undo your submission.';
/** Slack may keep showing this field error, so it must stay true once the result has appeared. */
const SEE_BELOW_MESSAGE = 'The status of your submission appears below.';
const IGNORED_CLICK_MESSAGE = 'This click was ignored, because Moveout was still checking the previous one.';

/** The pauses between checks for a placeholder. They add up to more than Slack waits for an ack. */
const PLACEHOLDER_POLL_MS = [100, 200, 400, 800, 1_600];

/**
 * Acknowledges a submission with a placeholder, and resolves once a later update cannot be overwritten by it.
 *
 * Slack does not confirm an ack, and may apply it after a `views.update` that was sent later. The placeholder would
 * then replace the result, and stay forever. To find out when the ack has been applied, this keeps sending the same
 * placeholder with the view's last known hash: Slack reports a conflict once something else has changed the view.
 *
 * That an ack changes the hash is an unconfirmed assumption. If it is wrong, the result appears three seconds later.
 */
export async function ackWithPlaceholder(
  slack: ListenerContext,
  { ack, view }: Pick<ViewSubmissionArgs, 'ack' | 'view'>,
  placeholder: ModalView,
): Promise<void> {
  await ack({ response_action: 'update', view: placeholder });

  let { hash } = view;
  for (const pauseMs of PLACEHOLDER_POLL_MS) {
    try {
      const response = await slack.clients.interactive.views.update({
        view_id: view.id,
        hash,
        view: placeholder,
      });
      // The update has succeeded, so the ack is still to come. The update itself has changed the hash.
      hash = response.view?.hash ?? hash;
    } catch (error) {
      // A conflict means that the ack has been applied, and `not_found` that the user has closed the modal.
      const code = getPlatformErrorCode(error);
      if (code === 'hash_conflict' || code === 'not_found') return;
      reportError(slack, 'modal', error);
    }
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
  }
}

function canFitInAck(action: ViewResponseAction): boolean {
  return Buffer.byteLength(JSON.stringify(action)) <= SLACK_LIMITS.ackPayloadBytes;
}

/**
 * Acknowledges a submission, and then shows a view that the ack cannot carry.
 *
 * An empty ack would close the modal, and a smaller view would lose what was typed. Only a field error keeps both.
 */
async function ackThenUpdate(
  slack: ListenerContext,
  { ack, view }: Pick<ViewSubmissionArgs, 'ack' | 'view'>,
  nextView: ModalView,
): Promise<void> {
  if (view.blocks.some(({ type }) => type === 'input')) {
    await ack(buildErrorAction(view, SEE_BELOW_MESSAGE));
  } else {
    await ackWithPlaceholder(slack, { ack, view }, renderResponseView(view, { text: PENDING_MESSAGE }));
  }
  await updateModal(slack, view.id, { view: nextView });
}

/** Runs `onSubmit`, and turns any error into a response for the user. */
async function runSubmission(
  slack: ListenerContext,
  { body, view }: Pick<ViewSubmissionArgs, 'body' | 'view'>,
  onSubmit: ConfirmationSession['onSubmit'],
): Promise<ModalResponse | undefined> {
  try {
    return await onSubmit(view.state.values);
  } catch (error) {
    reportError(slack, 'submission', error, { user: body.user.id });
    return toErrorResponse(view, formatActionError(error));
  }
}

/**
 * Runs `onSubmit` for the modal's owner, and acknowledges the submission within Slack's deadline.
 *
 * If `onSubmit` is too slow, the modal says so, and is updated when the result is available.
 */
export async function handleModalSubmission(
  slack: ListenerContext,
  { ack, body, view }: ViewSubmissionArgs,
  onSubmit: ConfirmationSession['onSubmit'],
): Promise<void> {
  const userId = body.user.id;
  const session = slack.modalSessions.get(view.id);
  if (session?.userId !== userId) {
    slack.log.warn('denied', { user: userId, action: 'submit form', reason: 'not their form' });
    return ack(buildErrorAction(view, WRONG_USER_MESSAGE));
  }

  // The modal is locked while the submission runs, so that a second click cannot submit it again.
  if (session.isSubmitting) return ack(buildErrorAction(view, IGNORED_CLICK_MESSAGE));
  slack.modalSessions.set(view.id, { ...session, isSubmitting: true });

  // Slack waits only three seconds for the ack. If the result takes longer, the ack asks the user to wait.
  const submission = runSubmission(slack, { body, view }, onSubmit);
  const finished = submission.then(() => 'finished');
  const isInTime =
    (await pTimeout(finished, { milliseconds: ACK_DEADLINE_MS, message: false })) === 'finished';
  if (!isInTime) {
    const placeholder = renderResponseView(view, {
      ...toErrorResponse(view, PENDING_MESSAGE),
      title: 'Please Wait…',
    });
    const showPlaceholder = canFitInAck({ response_action: 'update', view: placeholder })
      ? ackWithPlaceholder
      : ackThenUpdate;
    // The submission continues even if the ack fails, so its result must still unlock the modal and be shown.
    await showPlaceholder(slack, { ack, view }, placeholder).catch((error: unknown) =>
      reportError(slack, 'modal', error, { user: userId }),
    );
  }

  // If the user can try again, the modal gets an unlocked session. Otherwise it needs none anymore.
  const response = await submission;
  const isClosed = slack.modalSessions.get(view.id) === undefined;
  const canTryAgain = response?.errors !== undefined || response?.view !== undefined;
  if (!isClosed && canTryAgain) {
    slack.modalSessions.set(view.id, response.session ?? session);
  } else {
    slack.modalSessions.delete(view.id);
  }

  if (!isInTime) return showLateResponse(slack, userId, view, response);

  // An empty ack closes the modal.
  if (response === undefined) return ack();

  const action = toResponseAction(view, response);
  if (canFitInAck(action)) return ack(action);
  return ackThenUpdate(slack, { ack, view }, renderResponseView(view, response));
}

/** Shows the result of a submission that was already acknowledged. `response` is `undefined` if it has succeeded. */
async function showLateResponse(
  slack: ListenerContext,
  userId: string,
  view: ViewOutput,
  response: ModalResponse | undefined,
): Promise<void> {
  // Only an ack can close a modal, so a success needs a message too.
  const saved = { text: `✓ Saved. You can follow the request in ${formatChannel(slack.channel)}.` };
  const isOpen = await updateModal(slack, view.id, { view: renderResponseView(view, response ?? saved) });

  // A user who has closed the modal would otherwise assume that the submission succeeded.
  if (!isOpen && response !== undefined) {
    await sendPrivateMessage(slack.clients, { userId, channel: slack.channel }, response.text);
  }
}
