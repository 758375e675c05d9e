/** Drives request cards by their available actions, so that tests do not depend on the wording. */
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

/** Lists the action of each button on a card. */
export function listCardActions(card: MessageSnapshot): (string | undefined)[] {
  return listCardButtons(card).map(({ action }) => action);
}

/** Waits until a card offers the action. A string selects the newest card whose first line contains it. */
export function waitForCardAction(
  user: UserDriver,
  action: CardAction,
  cardOrTitle: MessageSnapshot | string,
  waitOptions?: WaitOptions,
): Promise<MessageSnapshot> {
  const isExpectedCard = ({ ts }: MessageSnapshot, text: string) =>
    typeof cardOrTitle === 'string'
      ? (text.split('\n')[0] ?? '').includes(cardOrTitle)
      : ts === cardOrTitle.ts;
  const channel = typeof cardOrTitle === 'string' ? 'C0ONCALL' : cardOrTitle.channel;
  return user.waitForMessage(
    channel,
    (message, text) => isExpectedCard(message, text) && listCardActions(message).includes(action),
    waitOptions,
  );
}

/** The actions that always open a confirmation modal. */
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

/** Clicks a card action and confirms it. A confirmation modal with input fields is left open. */
export async function clickCardAction(
  user: UserDriver,
  card: MessageSnapshot,
  action: CardAction,
): Promise<UserActionResult> {
  const button = listCardButtons(card).find((candidate) => candidate.action === action);
  if (button === undefined) throw new Error(`"${action}" is not offered:\n${getMessageText(card)}`);
  const result = await user.clickButton(card, button.label);
  const confirmation = ACTIONS_WITH_CONFIRMATION.includes(action)
    ? await waitForConfirmation(user, action)
    : undefined;
  const hasNoInputs = confirmation?.view.blocks.every(({ type }) => type !== 'input');
  return confirmation && hasNoInputs ? confirmation.submit() : result;
}

/** Waits for the action's confirmation modal. */
export function waitForConfirmation(user: UserDriver, action: CardAction): Promise<ModalDriver> {
  return user.waitForView(
    ({ view }) => view.submit !== undefined && view.callback_id === toCardActionId(action),
  );
}

/** Clicks an action that the user may not perform, and returns the text of the denial. */
export async function clickAndReadDenial(
  user: UserDriver,
  card: MessageSnapshot,
  action: CardAction,
): Promise<string> {
  const button = listCardButtons(card).find((candidate) => candidate.action === action);
  await user.clickButton(card, button?.label ?? '');
  const modal = await user.waitForView(
    ({ view }, text) =>
      view.callback_id === toCardActionId(action) && !/One moment|Asking the OCPs/.test(text),
  );
  if (modal.view.submit !== undefined) throw new Error(`${user.id} was not denied:\n${modal.text()}`);
  await modal.close();
  return modal.text();
}
