/** Encodes and parses the IDs and values that Slack sends back in clicks. Actions keep their domain names. */

import type { ActionKind } from '../domain/request/events.ts';
import { ACTION_KINDS, REQUEST_ID_PATTERN } from '../domain/request/events.ts';

const MODAL_ACTIONS = ['task', 'details', 'summary', 'request-again'] as const;

/** What a card offers: an action that changes the request, or one that only opens a modal. */
export type CardAction = ActionKind | (typeof MODAL_ACTIONS)[number];

/** Parses the name of an action. Returns `undefined` for a name that no card carries. */
export function parseCardAction(name: string): CardAction | undefined {
  return [...ACTION_KINDS, ...MODAL_ACTIONS].find((action) => action === name);
}

/** Matches the action IDs of a card's buttons and menu, and the callback IDs of the modals that they open. */
export const CARD_ACTION_PATTERN = /^card\./;

/** Returns the action ID of a card button, which is also the callback ID of its modal. */
export function toCardActionId(action: CardAction): string {
  return `card.${action}`;
}

/** The decoded value of a card button or menu item. */
export interface CardButtonValue {
  readonly action: CardAction;
  readonly id: string;
  /** Detects a click on an outdated card. Empty for an action that only opens a modal. */
  readonly versionToken: string;
  /** The key of the only cluster whose follow-ups are to be closed. */
  readonly cluster?: string | undefined;
}

/** Encodes a button value as `action|requestId|versionToken`, with an optional `|cluster`. */
export function encodeButtonValue({ action, id, versionToken, cluster }: CardButtonValue): string {
  return `${action}|${id}|${versionToken}${cluster === undefined ? '' : `|${cluster}`}`;
}

/** Reverses {@link encodeButtonValue}. Returns `undefined` for a value that no card carries. */
export function parseButtonValue(value = ''): CardButtonValue | undefined {
  const [name = '', id = '', versionToken = '', cluster] = value.split('|');
  const action = parseCardAction(name);
  return action !== undefined && REQUEST_ID_PATTERN.test(id)
    ? { action, id, versionToken, cluster }
    : undefined;
}
