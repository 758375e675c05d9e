/** Opens a request's thread for its approver. Slack does not do this, but a newcomer would miss the progress. */

import type { JsonObject, ViewSnapshot } from '../shared/protocol.ts';
import { type PageState, toHref } from './state.ts';

/** The action ID of Moveout's Approve button, and the callback ID of its confirmation. */
const APPROVE_ID = 'card.approve';

let threadHref: string | undefined;

/** Remembers the thread of a clicked Approve button, because the confirmation does not identify it. */
export function rememberApprovalThread(element: JsonObject, { messages, route }: PageState): void {
  if (element.action_id !== APPROVE_ID) return;

  // The click may be on a copy of the card's button, as in a reply to `/moveout status`.
  const value = JSON.stringify(element.value);
  const card = [...messages.values()]
    .flat()
    .find(({ ephemeral, blocks = [] }) => !ephemeral && JSON.stringify(blocks).includes(value));
  threadHref = card && toHref({ as: route.as, channel: card.channel, thread: card.thread_ts ?? card.ts });
}

/** Opens the remembered thread without reloading the page, if the submitted view confirms an approval. */
export function openApprovalThread(submitted: ViewSnapshot): void {
  if (submitted.callback_id !== APPROVE_ID || threadHref === undefined) return;

  history.pushState(null, '', threadHref);
  dispatchEvent(new PopStateEvent('popstate'));
}
