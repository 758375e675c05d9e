/** The messages for denied and failed actions. */

import { ACTIONS } from '../../domain/actions/actions.ts';
import type { Denial } from '../../domain/actions/decision.ts';
import type { RoleDenial } from '../../domain/actions/permissions.ts';
import type { ActionKind } from '../../domain/events/events.ts';
import { isDue } from '../../domain/follow-up/follow-up.ts';
import type { RequestStatus } from '../../domain/status/status.ts';
import { SEVERITY_ICONS } from './icons.ts';
import { joinItems } from './lists.ts';
import { formatMention, truncate } from './mrkdwn.ts';

/** Formats why a user lacks a role. `channel` is the text that refers to Moveout's channel. */
export function formatAccessDenied(denial: RoleDenial, channel: string): string {
  switch (denial) {
    case 'not-full-member':
      return 'Only full members of this workspace can do that.';
    case 'not-in-channel':
      return `Only members of ${channel} can do that.`;
    case 'not-on-allowlist':
      return "You do not have permission to do that. Ask Moveout's administrator for access.";
    case 'channel-inaccessible':
      return 'Moveout cannot see its channel, so it cannot check your permissions. Invite @Moveout, or check MOVEOUT_CHANNEL.';
    case 'slack-app-misconfigured':
      return "Slack does not allow Moveout to check your permissions. Ask Moveout's administrator to run /moveout doctor, which shows the fix.";
    case 'unknown':
      return 'Moveout could not check your permissions with Slack. Try again in a minute.';
  }
}

/** Formats why the action `kind` was denied. `status` is the request's status after the denial. */
export function formatDenial(
  denial: Denial,
  kind: ActionKind,
  status: RequestStatus,
  channel: string,
): string {
  switch (denial) {
    case 'own-request':
      return 'You cannot approve or reject your own request. Someone else must review it.';
    case 'observation-unconfirmed':
      return 'Moveout is still checking an unexpected change in an OCP. Try again in a minute.';
    case 'requester-deactivated':
      return 'The requester has left Slack, and no one else has the credentials. Reject this request and submit a new one.';
    case 'requester-unknown':
      return 'Slack did not confirm that the requester is still active. Try again in a minute.';
    case 'reason-missing':
      return 'Enter a reason, so that the requester knows what to change.';
    case 'stale-card':
    case 'action-unavailable':
      return formatLateClick(kind, status);
    case 'not-full-member':
    case 'not-in-channel':
    case 'not-on-allowlist':
    case 'channel-inaccessible':
    case 'slack-app-misconfigured':
    case 'unknown':
      return formatAccessDenied(denial, channel);
  }
}

/** Explains a click on a button that no longer applies, by saying what has happened since the card was shown. */
function formatLateClick(
  kind: ActionKind,
  { id, termination, endedAt, approvedBy, phase, followUps }: RequestStatus,
): string {
  if (kind === 'close-follow-ups') {
    return followUps.every(isDue)
      ? 'These follow-ups are already closed. Run `/moveout status` to see any others.'
      : "Your click closed nothing. You can confirm an OBProxy only once this request's migrations of its clusters have ended. Run `/moveout status` to see the open follow-ups.";
  }

  if (endedAt !== undefined && termination !== undefined) {
    return termination.outcome === 'expired'
      ? 'This request has expired, so your click had no effect.'
      : `${formatMention(termination.by)} has already ${termination.outcome} this request, so your click had no effect.`;
  }
  if (endedAt !== undefined) return 'This request has already ended, so your click had no effect.';

  // An open request that no longer awaits approval has been approved.
  if (ACTIONS[kind].role === 'approver' && phase !== 'awaiting-approval') {
    return `This request was already approved by ${joinItems(approvedBy.map(formatMention))}, so your click had no effect.`;
  }
  return `The request has changed, so your click had no effect. Check the card again, or run \`/moveout status ${id}\`.`;
}

/** Shown instead of the message of an unexpected error. */
export const INTERNAL_ERROR_MESSAGE =
  'Moveout hit an internal error. Ask its administrator to check the log.';

/** Answers a click for a request that is not stored. Its card may still ask for that click. */
export const LOST_REQUEST_MESSAGE =
  'Nothing was done. Moveout has no record of this request, so its card is out of date. Check in the consoles that an OCP manages each of its clusters. A Moved Out record does not count, and must be kept. Ask whoever runs Moveout whether its data was restored.';

/** Formats a click or submission that the storage refused. `reason` is a sentence from the storage layer. */
export function formatNotSaved(reason: string): string {
  return `Nothing was saved. ${reason} Try again.`;
}

/** Formats why the inputs of a modal were not accepted. `reasons` are lines of mrkdwn. */
export function formatRejectedInput(reasons: readonly string[]): string {
  return [`${SEVERITY_ICONS.error} *Nothing was submitted.*`, ...reasons].join('\n');
}

const STATUS_ADVICE = 'Run `/moveout status` to see what was saved.';

/** The messages for a failed click or submission that may have been saved nevertheless. */
export const ACTION_FAILURES = {
  'maybe-saved': `Moveout lost the connection to its storage, so it is unclear whether your action was saved. ${STATUS_ADVICE}`,
  operational: `Moveout could not complete your action. ${STATUS_ADVICE}`,
  internal: `${INTERNAL_ERROR_MESSAGE} ${STATUS_ADVICE}`,
} as const;

/** Shown when a user interacts with a modal whose session no longer exists. */
export const SESSION_EXPIRED_MESSAGE = 'This dialog has expired. Close it and open it again.';

/** Shown in a modal whose content Slack has rejected. */
export const VIEW_REJECTED_MESSAGE =
  "Slack could not show this dialog. Close it and try again. If that fails too, ask Moveout's administrator to check the log.";

/** Shown when someone submits a modal that was opened for another user. */
export const WRONG_USER_MESSAGE = 'This dialog was opened by someone else, so you cannot submit it.';

/** Formats the text that replaces a duplicate card. `link` is the mrkdwn that refers to the current one. */
export function formatOutdatedCard(link: string): string {
  return `This card is no longer updated. Use the current card for ${link}.`;
}

/** Formats the short form of a message that Slack has rejected, from its notification text. */
export function formatRejectedMessage(notification: string): string {
  return `${truncate(notification, 500)}\nSlack rejected the full message. Run \`/moveout status\` for the details.`;
}
