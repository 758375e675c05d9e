/** Opens and updates modals, and responds to their submissions. */
import type { SlackViewMiddlewareArgs, ViewOutput, ViewResponseAction, ViewSubmitAction } from '@slack/bolt';
import type { KnownBlock, ModalView } from '@slack/types';
import pTimeout from 'p-timeout';
import type { Bot } from '../bot.ts';
import { QUICK_MS, tellPrivately, updateView, wrapSlackError } from '../connection/clients.ts';
import { reportError } from '../errors.ts';
import type { Outcome, Question, Shown } from '../modal-sessions.ts';
import { lines, modal } from '../words/elements.ts';
import { channel, escapeText } from '../words/mrkdwn.ts';
import { faultText } from '../words/why-refused.ts';

export const FORGOTTEN =
  'Moveout was restarted, or this has been open for an hour. Close it, and open it again.';

const NOT_YOURS = 'Moveout has asked another person here.';

export interface Head {
  readonly title: string;
  readonly callbackId: string;
  /** What its button says; else its title. */
  readonly submit?: string;
  /** What it says until it is filled. */
  readonly opening?: string | undefined;
}

function saying({ title, callbackId }: Head, ...texts: readonly string[]): ModalView {
  return modal({ title, callbackId, blocks: lines(texts, { blocks: 40 }) });
}

/** Opens the modal at once, since Slack's trigger expires after three seconds. Then shows what `make` gives: a view, or texts in mrkdwn. */
export async function openModal(
  bot: Bot,
  triggerId: string,
  head: Head,
  make: () => Promise<Shown | readonly string[]>,
): Promise<void> {
  const opening = { trigger_id: triggerId, view: saying(head, head.opening ?? 'One moment …') };
  const { view } = await bot.clients.interactive.views.open(opening);
  if (view?.id === undefined) return;
  const made = await make().catch((error: unknown) => [escapeText(reportError(bot, 'modal', error))]);
  await showIn(bot, view.id, 'view' in made ? made : { view: saying(head, ...made) });
}

/** False if the person has closed the modal. */
export function showIn(
  bot: Pick<Bot, 'clients' | 'openViews'>,
  viewId: string,
  { view, open }: Shown,
): Promise<boolean> {
  // First, since people may be quick.
  if (open !== undefined) bot.openViews.set(viewId, open);
  return updateView(bot.clients, viewId, view);
}

/** Moveout keeps `asked` itself. So a program with our bot token can change what the modal says, but not what it does. */
export function questionView(head: Head, blocks: KnownBlock[], open: Question): Shown {
  const { title, submit = title, callbackId } = head;
  return { view: modal({ title, submit, callbackId, close: 'Not Now', isKept: true, blocks }), open };
}

/** At the last field, right above the button: what was typed stays, and can be copied. */
function faultIn({ blocks }: ViewOutput, text: string): Outcome {
  const field = blocks.findLast(({ type }) => type === 'input')?.block_id;
  return { text, errors: field === undefined ? undefined : { [field]: text } };
}

function viewFor({ title, callback_id: callbackId }: ViewOutput, { text, view }: Outcome): ModalView {
  return view ?? saying({ title: title.text, callbackId }, text);
}

function responseTo(view: ViewOutput, outcome: Outcome): ViewResponseAction {
  if (outcome.errors) return { response_action: 'errors', errors: { ...outcome.errors } };
  return { response_action: 'update', view: viewFor(view, outcome) };
}

/** By default the answer to a modal that nobody knows any more. */
export function refusing(view: ViewOutput, text = FORGOTTEN): ViewResponseAction {
  return responseTo(view, faultIn(view, text));
}

type Submission = Pick<SlackViewMiddlewareArgs<ViewSubmitAction>, 'ack' | 'body' | 'view'>;

export async function answerView(
  bot: Bot,
  { ack, body, view }: Submission,
  answer: Question['answer'],
): Promise<void> {
  const person = body.user.id;
  if (bot.openViews.get(view.id)?.person !== person) {
    bot.log.warn('refused', { person, what: 'submit form', why: 'not their form' });
    return ack(refusing(view, NOT_YOURS));
  }
  const work = async (): Promise<Outcome | undefined> => {
    try {
      const outcome = await answer(view.state.values);
      if (outcome?.open !== undefined) bot.openViews.set(view.id, outcome.open);
      return outcome;
    } catch (error) {
      reportError(bot, 'submission', error, { person });
      return faultIn(view, faultText(wrapSlackError(error)));
    }
  };
  const worked = work();
  const late: Outcome = { text: 'One moment …' };
  const quick = await pTimeout(worked, { milliseconds: QUICK_MS, fallback: () => late });
  await (quick === undefined ? ack() : ack(responseTo(view, quick)));
  const outcome = await worked;
  const done = { text: `✓ Saved: see ${channel(bot.channel)}.` };
  const isOpen = quick !== late || (await updateView(bot.clients, view.id, viewFor(view, outcome ?? done)));
  if (!isOpen || !(outcome?.errors || outcome?.view)) bot.openViews.delete(view.id);
  // A person who has closed the modal believes that it worked.
  if (!isOpen && outcome) await tellPrivately(bot.clients, { person, channel: bot.channel }, outcome.text);
}
