/** Encodes and parses the IDs and values that Slack sends back in clicks. Actions keep their domain names. */

import type { FollowUpAction } from '../domain/follow-up/follow-up-action.ts';
import type { ActionKind, FollowUpActionKind } from '../domain/request/events.ts';
import { ACTION_KINDS, FOLLOW_UP_ACTION_KINDS, REQUEST_ID_PATTERN } from '../domain/request/events.ts';

const MODAL_ACTIONS = ['task', 'details', 'summary', 'request-again', 'mark-taken-over'] as const;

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
}

/** Encodes a button value as `action|requestId|versionToken`. */
export function encodeButtonValue({ action, id, versionToken }: CardButtonValue): string {
  return `${action}|${id}|${versionToken}`;
}

/** Reverses {@link encodeButtonValue}. Returns `undefined` for a value that no card carries. */
export function parseButtonValue(value = ''): CardButtonValue | undefined {
  const [name = '', id = '', versionToken = ''] = value.split('|');
  const action = parseCardAction(name);
  return action !== undefined && REQUEST_ID_PATTERN.test(id) ? { action, id, versionToken } : undefined;
}

export const FOLLOW_UP_ACTION_PATTERN = /^follow-up\./;

/** The callback ID of their confirmations. It matches {@link CARD_ACTION_PATTERN}. */
export const FOLLOW_UP_CALLBACK_ID = 'card.follow-up';

export function toFollowUpActionId(kind: FollowUpActionKind): string {
  return `follow-up.${kind}`;
}

/** Encodes a button value as `kind|requestId|clusterIds|detail`. With 50 clusters, it has about 900 of Slack's 2,000 characters. */
export function encodeFollowUpValue({ kind, requestId, clusterIds, detail }: FollowUpAction): string {
  return [kind, requestId, clusterIds.join(), detail].join('|');
}

/** Reverses {@link encodeFollowUpValue}. Returns `undefined` for a value that no button carries. */
export function parseFollowUpValue(value = ''): FollowUpAction | undefined {
  const [name, requestId = '', ids = '', ...detail] = value.split('|');
  const kind = FOLLOW_UP_ACTION_KINDS.find((candidate) => candidate === name);
  if (kind === undefined || !REQUEST_ID_PATTERN.test(requestId)) return undefined;
  return { kind, requestId, clusterIds: ids.split(','), detail: detail.join('|') };
}
