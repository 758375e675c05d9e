/** Encodes and parses the IDs and values that Slack sends back in clicks. Actions keep their domain names. */

import { ACTION_KINDS, type ActionKind } from '../domain/actions/recovery.ts';
import type { CredentialImport } from '../domain/follow-up/credential-import.ts';
import { type ImportResolution, REQUEST_ID_PATTERN } from '../domain/request/events.ts';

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

/** Whether an action changes the request, as opposed to only opening a modal. */
export function isDecision(action: CardAction): action is ActionKind {
  return ACTION_KINDS.some((kind) => kind === action);
}

/** The decoded value of a card button or menu item. */
export interface CardButtonValue {
  readonly action: CardAction;
  /** The request's ID. */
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

/** The action IDs of a credential import's buttons. */
export const IMPORT_ACTION_IDS: Readonly<Record<ImportResolution, string>> = {
  done: 'import.done',
  dismissed: 'import.dismiss',
};

/** The callback ID of the modal that dismisses a credential import. It matches {@link CARD_ACTION_PATTERN}. */
export const IMPORT_DISMISSAL_CALLBACK_ID = 'card.dismiss-import';

type ImportButtonValue = Pick<CredentialImport, 'requestId' | 'ocp' | 'versionToken'>;

/** Encodes the value of a credential import's buttons as `requestId|ocp|versionToken`. */
export function encodeImportValue({ requestId, ocp, versionToken }: ImportButtonValue): string {
  return `${requestId}|${ocp}|${versionToken}`;
}

/** Reverses {@link encodeImportValue}. Returns `undefined` for a value that no button carries. */
export function parseImportValue(value = ''): ImportButtonValue | undefined {
  const [requestId = '', ocp = '', versionToken = ''] = value.split('|');
  return REQUEST_ID_PATTERN.test(requestId) ? { requestId, ocp, versionToken } : undefined;
}
