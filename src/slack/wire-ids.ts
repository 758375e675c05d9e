/**
 * Maps domain codes to the IDs that Slack sends back in clicks and submissions.
 *
 * Cards that were posted before an upgrade still carry these IDs, so they must never change.
 */

import type { ActionKind } from '../domain/actions/available-actions.ts';
import type { StartPolicy } from '../domain/request/events.ts';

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
