/** A card by what it offers: that tells how the request stands, whatever the texts say. */
import { filterObjects } from '../../src/simulators/slack/page/json.ts';
import type { MessageSnapshot, UserActionResult } from '../../src/simulators/slack/page/protocol.ts';
import { listElements } from '../../src/simulators/slack/page/state-values.ts';
import { actionId, parseCardValue } from '../../src/slack/card/button-labels.ts';
import type { CardAction } from '../../src/slack/wire-ids.ts';
import { messageText, words } from './flatten-blocks.ts';
import type { Modal } from './modal.ts';
import type { Person } from './person.ts';
import type { Patience } from './wait-until.ts';

function offersOn({ blocks = [] }: MessageSnapshot) {
  return blocks.flatMap(listElements).flatMap(({ element }) =>
    (element.type === 'overflow' ? filterObjects(element.options) : [element]).map(({ text, value }) => ({
      action: parseCardValue(String(value))?.action,
      label: words(text),
    })),
  );
}

export function offered(card: MessageSnapshot): (string | undefined)[] {
  return offersOn(card).map(({ action }) => action);
}

/** Waits until a card offers that; `about` is the card, or what the first line of the newest one has. */
export function cardWith(
  person: Person,
  action: CardAction,
  about: MessageSnapshot | string,
  patience?: Patience,
): Promise<MessageSnapshot> {
  const isMeant = ({ ts }: MessageSnapshot, text: string) =>
    typeof about === 'string' ? (text.split('\n')[0] ?? '').includes(about) : ts === about.ts;
  const channel = typeof about === 'string' ? 'C0ONCALL' : about.channel;
  return person.waitForMessage(
    channel,
    (message, text) => isMeant(message, text) && offered(message).includes(action),
    patience,
  );
}

/** Behind these there is always a question. */
const ASKS: CardAction[] = [
  'approve',
  'cancel',
  'pause',
  'resume',
  'skip',
  'roll-back',
  'roll-forward',
  'hand-off',
];

/** Presses it on a button or in the menu, and says yes to what is asked; what has fields is left open. */
export async function press(
  person: Person,
  card: MessageSnapshot,
  action: CardAction,
): Promise<UserActionResult> {
  const offer = offersOn(card).find((one) => one.action === action);
  if (offer === undefined) throw new Error(`"${action}" is not offered:\n${messageText(card)}`);
  const outcome = await person.clickButton(card, offer.label);
  const question = ASKS.includes(action) ? await questionOf(person, action) : undefined;
  const isYesOrNo = question?.view.blocks.every(({ type }) => type !== 'input');
  return question && isYesOrNo ? question.submit() : outcome;
}

/** The modal that asks before it is done: for a yes, a reason, or what an OCP needs. */
export function questionOf(person: Person, action: CardAction): Promise<Modal> {
  return person.waitForView(({ view }) => view.submit !== undefined && view.callback_id === actionId(action));
}

/** What this person reads in place of the question. */
export async function refusedWith(
  person: Person,
  card: MessageSnapshot,
  action: CardAction,
): Promise<string> {
  const offer = offersOn(card).find((one) => one.action === action);
  await person.clickButton(card, offer?.label ?? '');
  const modal = await person.waitForView(
    ({ view }, text) => view.callback_id === actionId(action) && !/One moment|Asking the OCPs/.test(text),
  );
  if (modal.view.submit !== undefined) throw new Error(`${person.id} may do that:\n${modal.text()}`);
  await modal.close();
  return modal.text();
}
