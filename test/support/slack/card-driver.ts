/** Drives request cards by their actions and icons, so that tests do not depend on the wording. */
import type { FollowUpKind } from '../../../src/domain/events/follow-up-ref.ts';
import type { MessageSnapshot, UserActionResult } from '../../../src/simulators/slack/shared/protocol.ts';
import { type CardAction, parseButtonValue, toCardActionId } from '../../../src/slack/ids.ts';
import type { WaitOptions } from '../system/wait-until.ts';
import { getMessageText } from './block-text.ts';
import { listButtons } from './button-finder.ts';
import { FIELDS } from './ids.ts';
import type { ModalDriver } from './modal-driver.ts';
import type { UserDriver } from './user-driver.ts';

/** A card that the test has seen, a request ID, or a name in the first line of a card in the main channel. */
export type CardReference = MessageSnapshot | string;

function listCardButtons({ blocks }: Pick<MessageSnapshot, 'blocks'>) {
  return listButtons(blocks).flatMap(({ value }) => parseButtonValue(value) ?? []);
}

/** Lists the action of each button and menu entry on a card. */
export function listCardActions(card: Pick<MessageSnapshot, 'blocks'>): CardAction[] {
  return listCardButtons(card).map(({ action }) => action);
}

/** Returns the ID of a card's request. Throws if the message is not a card. */
export function getRequestId(card: MessageSnapshot): string {
  const id = listCardButtons(card)[0]?.id;
  if (id === undefined) throw new Error(`This is not a card:\n${getMessageText(card)}`);
  return id;
}

/** Waits until a card satisfies the predicate. If several match the reference, the newest one is returned. */
export function waitForCard(
  user: UserDriver,
  card: CardReference,
  predicate: (card: MessageSnapshot, text: string) => boolean = () => true,
  waitOptions?: WaitOptions,
): Promise<MessageSnapshot> {
  function isExpectedCard(message: MessageSnapshot, text: string): boolean {
    if (typeof card !== 'string') return message.ts === card.ts;
    const id = listCardButtons(message)[0]?.id;
    if (id === undefined || message.thread_ts !== undefined) return false;
    return id === card || (text.split('\n')[0] ?? '').includes(card);
  }
  return user.waitForMessage(
    typeof card === 'string' ? 'C0ONCALL' : card.channel,
    (message, text) => isExpectedCard(message, text) && predicate(message, text),
    waitOptions,
  );
}

/** Waits until a card offers the action. */
export function waitForCardAction(
  user: UserDriver,
  action: CardAction,
  card: CardReference,
  waitOptions?: WaitOptions,
): Promise<MessageSnapshot> {
  return waitForCard(user, card, (message) => listCardActions(message).includes(action), waitOptions);
}

/**
 * Waits until a request has ended with follow-ups. Offering to close them does not show the end, because a plain
 * move-out already has a follow-up for its backups while it runs.
 */
export function waitForFinishedCard(
  user: UserDriver,
  card: CardReference,
  waitOptions?: WaitOptions,
): Promise<MessageSnapshot> {
  function isFinished(message: MessageSnapshot): boolean {
    const actions = listCardActions(message);
    return actions.includes('summary') && actions.includes('close-follow-ups');
  }
  return waitForCard(user, card, isFinished, waitOptions);
}

/** Waits until a card starts with an icon from `PHASE_ICONS` or `SEVERITY_ICONS`. */
export function waitForCardIcon(
  user: UserDriver,
  icon: string,
  card: CardReference,
  waitOptions?: WaitOptions,
): Promise<MessageSnapshot> {
  return waitForCard(user, card, (_message, text) => text.startsWith(icon), waitOptions);
}

/** Clicks a card's button or menu entry, and leaves any modal that it opens to the caller. */
export function clickCardButton(
  user: UserDriver,
  card: MessageSnapshot,
  action: CardAction,
): Promise<UserActionResult> {
  if (!listCardActions(card).includes(action)) {
    throw new Error(`"${action}" is not offered:\n${getMessageText(card)}`);
  }
  return user.clickButton(card, ({ value }) => parseButtonValue(value)?.action === action);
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
  const result = await clickCardButton(user, card, action);
  if (!ACTIONS_WITH_CONFIRMATION.includes(action)) return result;
  if (!result.ok) throw new Error(`${user.id}'s click on "${action}" failed: ${result.error}`);

  const confirmation = await waitForConfirmation(user, action);
  return confirmation.listFieldIds().length === 0 ? confirmation.submit() : result;
}

/** Waits for the action's confirmation modal. */
export function waitForConfirmation(user: UserDriver, action: CardAction): Promise<ModalDriver> {
  return user.waitForView(
    ({ view }) => view.submit !== undefined && view.callback_id === toCardActionId(action),
  );
}

/** Clicks a card action, and returns its modal once the content has loaded. */
export async function openCardModal(
  user: UserDriver,
  card: MessageSnapshot,
  action: CardAction,
): Promise<ModalDriver> {
  return user.openModal(toCardActionId(action), () => clickCardButton(user, card, action));
}

/** Closes the credential import of all clusters of a request. */
export function confirmCredentialImport(user: UserDriver, card: MessageSnapshot): Promise<void> {
  return confirmFollowUps(user, card, 'credential-import');
}

/**
 * Once a request has ended, closes its follow-ups of a kind that needs no reason. If several OBProxies have one, name
 * the `proxy`.
 */
export async function confirmFollowUps(
  user: UserDriver,
  card: MessageSnapshot,
  kind: FollowUpKind,
  proxy?: string,
): Promise<void> {
  const modal = await openCardModal(user, await waitForFinishedCard(user, card), 'close-follow-ups');
  await modal.check(FIELDS.followUpKinds, kind);
  if (modal.hasField(FIELDS.followUpProxies) && proxy !== undefined) {
    await modal.check(FIELDS.followUpProxies, proxy);
  }
  await modal.submit();
  await modal.waitUntilClosed();
}

/** Clicks an action that the user may not perform, and returns the text of the denial. */
export async function clickAndReadDenial(
  user: UserDriver,
  card: MessageSnapshot,
  action: CardAction,
): Promise<string> {
  const modal = await openCardModal(user, card, action);
  if (modal.view.submit !== undefined) throw new Error(`${user.id} was not denied:\n${modal.text()}`);
  await modal.close();
  return modal.text();
}
