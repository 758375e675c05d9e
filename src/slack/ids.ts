/** Encodes and parses the IDs and values that Slack sends back in clicks. Actions keep their domain names. */

import * as z from 'zod';
import { ACTION_KINDS, REQUEST_ID_PATTERN } from '../domain/events/events.ts';

const cardActionSchema = z.enum([...ACTION_KINDS, 'task', 'details', 'summary', 'request-again']);

/** What a card offers: an action that changes the request, or one that only opens a modal. */
export type CardAction = z.infer<typeof cardActionSchema>;

/** Matches the action IDs of a card's buttons and menu, and the callback IDs of the modals that they open. */
export const CARD_ACTION_PATTERN = /^card\./;

/** Returns the action ID of a card button, which is also the callback ID of its modal. */
export function toCardActionId(action: CardAction): string {
  return `card.${action}`;
}

const buttonValueSchema = z.object({
  action: cardActionSchema,
  id: z.string().regex(REQUEST_ID_PATTERN),
  /** Detects a click on an outdated card. Empty for an action that only opens a modal. */
  versionToken: z.string().default(''),
  /** The key of the only cluster whose follow-ups are to be closed. */
  cluster: z.string().optional(),
});

/** The decoded value of a card button or menu item. */
export type CardButtonValue = Readonly<z.infer<typeof buttonValueSchema>>;

/** Encodes a button value as `action|requestId|versionToken`, with an optional `|cluster`. */
export function encodeButtonValue({ action, id, versionToken, cluster }: CardButtonValue): string {
  const value = `${action}|${id}|${versionToken}`;
  return cluster === undefined ? value : `${value}|${cluster}`;
}

/** Reverses {@link encodeButtonValue}. Returns `undefined` for a value that no card carries. */
export function parseButtonValue(value = ''): CardButtonValue | undefined {
  const [action, id, versionToken, cluster] = value.split('|');
  return buttonValueSchema.safeParse({ action, id, versionToken, cluster }).data;
}
