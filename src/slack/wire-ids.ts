/**
 * Maps domain codes to the IDs that Slack sends back in clicks and submissions.
 *
 * Cards that were posted before an upgrade still carry these IDs, so they must never change.
 */

import { ACTION_KINDS, type ActionKind } from '../domain/actions/recovery.ts';
import type { CredentialImport } from '../domain/follow-up/credential-import.ts';
import { type ImportResolution, REQUEST_ID_PATTERN, type StartPolicy } from '../domain/request/events.ts';

/** What a card offers: an action that changes the request, or one that only opens a modal. */
export type CardAction = ActionKind | 'task' | 'details' | 'summary' | 'request-again' | 'mark-taken-over';

const CARD_ACTION_WIRE_IDS: Readonly<Record<CardAction, string>> = {
  approve: 'approve',
  reject: 'reject',
  retry: 'retry',
  'roll-back': 'back',
  'roll-forward': 'on',
  skip: 'skip',
  'retry-blocked': 'retry others',
  resume: 'continue',
  pause: 'pause',
  cancel: 'cancel',
  'hand-off': 'finish',
  task: 'task',
  details: 'details',
  summary: 'summary',
  'request-again': 'again',
  'mark-taken-over': 'elsewhere',
};

/** The option values of the form's Start select. */
export const START_WIRE_IDS: Readonly<Record<StartPolicy['kind'], string>> = {
  'on-approval': 'when approved',
  'off-peak': 'off-peak',
  at: 'at',
};

/** Returns the name of an action in button values and action IDs. */
export function encodeCardAction(action: CardAction): string {
  return CARD_ACTION_WIRE_IDS[action];
}

/** Reverses {@link encodeCardAction}. Returns `undefined` for a name that no card carries. */
export function parseCardAction(wireId: string): CardAction | undefined {
  return findCode(CARD_ACTION_WIRE_IDS, wireId);
}

/** Matches the action IDs of a card's buttons and menu, and the callback IDs of the modals that they open. */
export const CARD_ACTION_PATTERN = /^card\./;

/** Returns the action ID of a card button, which is also the callback ID of its modal. */
export function toCardActionId(action: CardAction): string {
  return `card.${encodeCardAction(action).replaceAll(' ', '-')}`;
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
  return `${encodeCardAction(action)}|${id}|${versionToken}`;
}

/** Reverses {@link encodeButtonValue}. Returns `undefined` for a value that no card carries. */
export function parseButtonValue(value = ''): CardButtonValue | undefined {
  const [wireId = '', id = '', versionToken = ''] = value.split('|');
  const action = parseCardAction(wireId);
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

/** Parses the selected option of the Start select. Returns `undefined` if it is missing or unknown. */
export function parseStartKind(wireId: string | undefined): StartPolicy['kind'] | undefined {
  return findCode(START_WIRE_IDS, wireId);
}

function findCode<Code extends string>(
  wireIds: Readonly<Record<Code, string>>,
  wireId: string | undefined,
): Code | undefined {
  return (Object.keys(wireIds) as Code[]).find((code) => wireIds[code] === wireId);
}
