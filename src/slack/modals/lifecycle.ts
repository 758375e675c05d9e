/** Opens and updates modals, and responds to their submissions. */
import type { SlackViewMiddlewareArgs, ViewOutput, ViewResponseAction, ViewSubmitAction } from '@slack/bolt';
import type { KnownBlock, ModalView } from '@slack/types';
import pTimeout from 'p-timeout';
import { buildModal, buildSections } from '../blocks/builders.ts';
import { escapeText, formatChannel } from '../blocks/mrkdwn.ts';
import { wrapSlackError } from '../client/errors.ts';
import { ACK_DEADLINE_MS, sendPrivateMessage, updateView } from '../client/web-client.ts';
import type { SlackContext } from '../context.ts';
import { reportError } from '../error-reporter.ts';
import { formatActionError } from '../messages/errors.ts';
import type { ConfirmationSession, ModalResponse, RenderedModal } from './modal-sessions.ts';

export const SESSION_EXPIRED_MESSAGE =
  'Moveout was restarted, or this has been open for an hour. Close it, and open it again.';

const WRONG_USER_MESSAGE = 'Moveout has asked another person here.';

export interface ModalHeader {
  readonly title: string;
  readonly callbackId: string;
  /** What its button says; else its title. */
  readonly submit?: string;
  /** What it says until it is filled. */
  readonly loadingText?: string | undefined;
}

function renderTextModal({ title, callbackId }: ModalHeader, ...texts: readonly string[]): ModalView {
  return buildModal({ title, callbackId, blocks: buildSections(texts, { maxBlocks: 40 }) });
}

/** Opens the modal at once, since Slack's trigger expires after three seconds. Then shows what `make` gives: a view, or texts in mrkdwn. */
export async function openModal(
  slack: SlackContext,
  triggerId: string,
  header: ModalHeader,
  loadContent: () => Promise<RenderedModal | readonly string[]>,
): Promise<void> {
  const openArgs = {
    trigger_id: triggerId,
    view: renderTextModal(header, header.loadingText ?? 'One moment …'),
  };
  const { view } = await slack.clients.interactive.views.open(openArgs);
  if (view?.id === undefined) return;
  const content = await loadContent().catch((error: unknown) => [
    escapeText(reportError(slack, 'modal', error)),
  ]);
  await updateModal(
    slack,
    view.id,
    'view' in content ? content : { view: renderTextModal(header, ...content) },
  );
}

/** False if the person has closed the modal. */
export function updateModal(
  slack: Pick<SlackContext, 'clients' | 'modalSessions'>,
  viewId: string,
  { view, session }: RenderedModal,
): Promise<boolean> {
  // First, since people may be quick.
  if (session !== undefined) slack.modalSessions.set(viewId, session);
  return updateView(slack.clients, viewId, view);
}

/** Moveout keeps `asked` itself. So a program with our bot token can change what the modal says, but not what it does. */
export function renderConfirmationModal(
  header: ModalHeader,
  blocks: KnownBlock[],
  session: ConfirmationSession,
): RenderedModal {
  const { title, submit = title, callbackId } = header;
  return {
    view: buildModal({ title, submit, callbackId, close: 'Not Now', notifyOnClose: true, blocks }),
    session,
  };
}

/** At the last field, right above the button: what was typed stays, and can be copied. */
function toErrorResponse({ blocks }: ViewOutput, text: string): ModalResponse {
  const blockId = blocks.findLast(({ type }) => type === 'input')?.block_id;
  return { text, errors: blockId === undefined ? undefined : { [blockId]: text } };
}

function renderResponseView(
  { title, callback_id: callbackId }: ViewOutput,
  { text, view }: ModalResponse,
): ModalView {
  return view ?? renderTextModal({ title: title.text, callbackId }, text);
}

function toResponseAction(view: ViewOutput, response: ModalResponse): ViewResponseAction {
  if (response.errors) return { response_action: 'errors', errors: { ...response.errors } };
  return { response_action: 'update', view: renderResponseView(view, response) };
}

/** By default the answer to a modal that nobody knows any more. */
export function buildErrorAction(view: ViewOutput, text = SESSION_EXPIRED_MESSAGE): ViewResponseAction {
  return toResponseAction(view, toErrorResponse(view, text));
}

type ViewSubmissionArgs = Pick<SlackViewMiddlewareArgs<ViewSubmitAction>, 'ack' | 'body' | 'view'>;

export async function handleModalSubmission(
  slack: SlackContext,
  { ack, body, view }: ViewSubmissionArgs,
  onSubmit: ConfirmationSession['onSubmit'],
): Promise<void> {
  const userId = body.user.id;
  if (slack.modalSessions.get(view.id)?.userId !== userId) {
    slack.log.warn('refused', { person: userId, what: 'submit form', why: 'not their form' });
    return ack(buildErrorAction(view, WRONG_USER_MESSAGE));
  }
  const submit = async (): Promise<ModalResponse | undefined> => {
    try {
      const response = await onSubmit(view.state.values);
      if (response?.session !== undefined) slack.modalSessions.set(view.id, response.session);
      return response;
    } catch (error) {
      reportError(slack, 'submission', error, { person: userId });
      return toErrorResponse(view, formatActionError(wrapSlackError(error)));
    }
  };
  const submission = submit();
  const pendingResponse: ModalResponse = { text: 'One moment …' };
  const ackResponse = await pTimeout(submission, {
    milliseconds: ACK_DEADLINE_MS,
    fallback: () => pendingResponse,
  });
  await (ackResponse === undefined ? ack() : ack(toResponseAction(view, ackResponse)));
  const response = await submission;
  const savedResponse = { text: `✓ Saved: see ${formatChannel(slack.channel)}.` };
  const isOpen =
    ackResponse !== pendingResponse ||
    (await updateView(slack.clients, view.id, renderResponseView(view, response ?? savedResponse)));
  if (!isOpen || !(response?.errors || response?.view)) slack.modalSessions.delete(view.id);
  // A person who has closed the modal believes that it worked.
  if (!isOpen && response)
    await sendPrivateMessage(slack.clients, { userId, channel: slack.channel }, response.text);
}
