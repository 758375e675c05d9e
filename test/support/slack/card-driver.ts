/** A card by what it offers: that tells how the request stands, whatever the texts say. */
import { filterObjects } from '../../../src/simulators/slack/shared/json.ts';
import type { MessageSnapshot, UserActionResult } from '../../../src/simulators/slack/shared/protocol.ts';
import { listElements } from '../../../src/simulators/slack/shared/state-values.ts';
import { parseButtonValue, toCardActionId } from '../../../src/slack/card/buttons.ts';
import type { CardAction } from '../../../src/slack/wire-ids.ts';
import type { WaitOptions } from '../wait-until.ts';
import { getMessageText, getVisibleText } from './block-text.ts';
import type { ModalDriver } from './modal-driver.ts';
import type { UserDriver } from './user-driver.ts';

function listCardButtons({ blocks = [] }: MessageSnapshot) {
  return blocks.flatMap(listElements).flatMap(({ element }) =>
    (element.type === 'overflow' ? filterObjects(element.options) : [element]).map(({ text, value }) => ({
      action: parseButtonValue(String(value))?.action,
      label: getVisibleText(text),
    })),
  );
}

export function listCardActions(card: MessageSnapshot): (string | undefined)[] {
  return listCardButtons(card).map(({ action }) => action);
}

/** Waits until a card offers that; `about` is the card, or what the first line of the newest one has. */
export function waitForCardAction(
  person: UserDriver,
  action: CardAction,
  about: MessageSnapshot | string,
  patience?: WaitOptions,
): Promise<MessageSnapshot> {
  const isMeant = ({ ts }: MessageSnapshot, text: string) =>
    typeof about === 'string' ? (text.split('\n')[0] ?? '').includes(about) : ts === about.ts;
  const channel = typeof about === 'string' ? 'C0ONCALL' : about.channel;
  return person.waitForMessage(
    channel,
    (message, text) => isMeant(message, text) && listCardActions(message).includes(action),
    patience,
  );
}

/** Behind these there is always a question. */
const ACTIONS_WITH_CONFIRMATION: CardAction[] = [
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
export async function clickCardAction(
  person: UserDriver,
  card: MessageSnapshot,
  action: CardAction,
): Promise<UserActionResult> {
  const offer = listCardButtons(card).find((one) => one.action === action);
  if (offer === undefined) throw new Error(`"${action}" is not offered:\n${getMessageText(card)}`);
  const outcome = await person.clickButton(card, offer.label);
  const question = ACTIONS_WITH_CONFIRMATION.includes(action)
    ? await waitForConfirmation(person, action)
    : undefined;
  const isYesOrNo = question?.view.blocks.every(({ type }) => type !== 'input');
  return question && isYesOrNo ? question.submit() : outcome;
}

/** The modal that asks before it is done: for a yes, a reason, or what an OCP needs. */
export function waitForConfirmation(person: UserDriver, action: CardAction): Promise<ModalDriver> {
  return person.waitForView(
    ({ view }) => view.submit !== undefined && view.callback_id === toCardActionId(action),
  );
}

/** What this person reads in place of the question. */
export async function clickAndReadDenial(
  person: UserDriver,
  card: MessageSnapshot,
  action: CardAction,
): Promise<string> {
  const offer = listCardButtons(card).find((one) => one.action === action);
  await person.clickButton(card, offer?.label ?? '');
  const modal = await person.waitForView(
    ({ view }, text) =>
      view.callback_id === toCardActionId(action) && !/One moment|Asking the OCPs/.test(text),
  );
  if (modal.view.submit !== undefined) throw new Error(`${person.id} may do that:\n${modal.text()}`);
  await modal.close();
  return modal.text();
}
