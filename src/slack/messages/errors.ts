/** The messages for denied and failed actions. */
import type { Denial } from '../../domain/actions/decision.ts';
import type { RoleDenial } from '../../domain/actions/permissions.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { OperationalError, StorageError, WriteOutcomeUnknownError } from '../../ports/errors.ts';
import { formatMention } from '../blocks/mrkdwn.ts';

const getAccessDeniedTexts = (channel: string): Readonly<Record<RoleDenial, string>> => ({
  'not-full-member': 'Only full members of this workspace can do that.',
  'not-in-channel': `Only members of ${channel} can do that.`,
  'not-on-allowlist': 'You are not on the list of those who may do that. Ask who runs Moveout.',
  unknown: 'Slack does not say who you are right now. Try again in a minute.',
});

/** Formats why a user lacks a role. `channel` is the text that refers to Moveout's channel. */
export function formatAccessDenied(denial: RoleDenial, channel: string): string {
  return getAccessDeniedTexts(channel)[denial];
}

/** Formats why an action on a request was denied. */
export function formatDenial(denial: Denial, request: MigrationRequest, channel: string): string {
  const texts: Readonly<Record<Denial, string>> = {
    ...getAccessDeniedTexts(channel),
    'own-request': 'This is your own request. Somebody else must approve it.',
    'observation-unconfirmed':
      'An OCP has just changed what it says of it. Moveout looks once more: try again in a minute.',
    'requester-deactivated':
      'The requester has left Slack, and only they hold the credentials. Reject this request and submit a new one.',
    'requester-unknown': 'Slack did not confirm that the requester is still active. Try again in a minute.',
    'stale-card': `Something else has happened since. Look at the card again, or type \`/moveout status ${request.id}\`.`,
    'reason-missing': 'Say why, so that the requester knows what to change.',
    'action-unavailable': formatActionUnavailable(request),
  };
  return texts[denial];
}

function formatActionUnavailable({ approvals, isApproved, migrations }: MigrationRequest): string {
  const lastApprover = approvals.at(-1)?.user;
  return isApproved &&
    lastApprover !== undefined &&
    migrations.every(({ history }) => history.startedAt === undefined)
    ? `${formatMention(lastApprover)} approved it a moment ago.`
    : 'That is not possible any more. The card shows where it stands.';
}

/** Shown instead of the message of an unexpected error. */
export const INTERNAL_ERROR_MESSAGE =
  'Moveout hit an internal error. Ask its administrator to check the log.';

/** Formats the error of a failed click or submission, without claiming that an uncertain write failed. */
export function formatActionError(error: unknown): string {
  if (error instanceof StorageError) return `Nothing was saved: ${error.message} Try again.`;
  const generalText = error instanceof OperationalError ? 'That did not work.' : INTERNAL_ERROR_MESSAGE;
  const summary = error instanceof WriteOutcomeUnknownError ? error.message : generalText;
  return `${summary} \`/moveout status\` shows what was saved.`;
}
