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
  bot: SlackContext,
  triggerId: string,
  head: ModalHeader,
  make: () => Promise<RenderedModal | readonly string[]>,
): Promise<void> {
  const opening = { trigger_id: triggerId, view: renderTextModal(head, head.loadingText ?? 'One moment …') };
  const { view } = await bot.clients.interactive.views.open(opening);
  if (view?.id === undefined) return;
  const made = await make().catch((error: unknown) => [escapeText(reportError(bot, 'modal', error))]);
  await updateModal(bot, view.id, 'view' in made ? made : { view: renderTextModal(head, ...made) });
}

/** False if the person has closed the modal. */
export function updateModal(
  bot: Pick<SlackContext, 'clients' | 'modalSessions'>,
  viewId: string,
  { view, session: open }: RenderedModal,
): Promise<boolean> {
  // First, since people may be quick.
  if (open !== undefined) bot.modalSessions.set(viewId, open);
  return updateView(bot.clients, viewId, view);
}

/** Moveout keeps `asked` itself. So a program with our bot token can change what the modal says, but not what it does. */
export function renderConfirmationModal(
  head: ModalHeader,
  blocks: KnownBlock[],
  open: ConfirmationSession,
): RenderedModal {
  const { title, submit = title, callbackId } = head;
  return {
    view: buildModal({ title, submit, callbackId, close: 'Not Now', notifyOnClose: true, blocks }),
    session: open,
  };
}

/** At the last field, right above the button: what was typed stays, and can be copied. */
function toErrorResponse({ blocks }: ViewOutput, text: string): ModalResponse {
  const field = blocks.findLast(({ type }) => type === 'input')?.block_id;
  return { text, errors: field === undefined ? undefined : { [field]: text } };
}

function renderResponseView(
  { title, callback_id: callbackId }: ViewOutput,
  { text, view }: ModalResponse,
): ModalView {
  return view ?? renderTextModal({ title: title.text, callbackId }, text);
}

function toResponseAction(view: ViewOutput, outcome: ModalResponse): ViewResponseAction {
  if (outcome.errors) return { response_action: 'errors', errors: { ...outcome.errors } };
  return { response_action: 'update', view: renderResponseView(view, outcome) };
}

/** By default the answer to a modal that nobody knows any more. */
export function buildErrorAction(view: ViewOutput, text = SESSION_EXPIRED_MESSAGE): ViewResponseAction {
  return toResponseAction(view, toErrorResponse(view, text));
}

type ViewSubmissionArgs = Pick<SlackViewMiddlewareArgs<ViewSubmitAction>, 'ack' | 'body' | 'view'>;

export async function handleModalSubmission(
  bot: SlackContext,
  { ack, body, view }: ViewSubmissionArgs,
  answer: ConfirmationSession['onSubmit'],
): Promise<void> {
  const person = body.user.id;
  if (bot.modalSessions.get(view.id)?.userId !== person) {
    bot.log.warn('refused', { person, what: 'submit form', why: 'not their form' });
    return ack(buildErrorAction(view, WRONG_USER_MESSAGE));
  }
  const work = async (): Promise<ModalResponse | undefined> => {
    try {
      const outcome = await answer(view.state.values);
      if (outcome?.session !== undefined) bot.modalSessions.set(view.id, outcome.session);
      return outcome;
    } catch (error) {
      reportError(bot, 'submission', error, { person });
      return toErrorResponse(view, formatActionError(wrapSlackError(error)));
    }
  };
  const worked = work();
  const late: ModalResponse = { text: 'One moment …' };
  const quick = await pTimeout(worked, { milliseconds: ACK_DEADLINE_MS, fallback: () => late });
  await (quick === undefined ? ack() : ack(toResponseAction(view, quick)));
  const outcome = await worked;
  const done = { text: `✓ Saved: see ${formatChannel(bot.channel)}.` };
  const isOpen =
    quick !== late || (await updateView(bot.clients, view.id, renderResponseView(view, outcome ?? done)));
  if (!isOpen || !(outcome?.errors || outcome?.view)) bot.modalSessions.delete(view.id);
  // A person who has closed the modal believes that it worked.
  if (!isOpen && outcome)
    await sendPrivateMessage(bot.clients, { userId: person, channel: bot.channel }, outcome.text);
}
