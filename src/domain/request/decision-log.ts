/** The one log of what users decided about a request. The thread, the summary and the audit log read it. */

import type { ActionKind, MissingBackup, RequestEvent } from '../events/events.ts';
import type { FollowUpRef } from '../events/follow-up-ref.ts';
import type { FailedSubtask } from '../failure/failure.ts';
import type { Migration } from '../migration/migration.ts';

/** An action that a user has taken. */
export interface Decision {
  readonly action: ActionKind;
  /** The sequence number of its event. */
  readonly seq: number;
  /** A Slack user ID. */
  readonly by: string;
  /** In ISO 8601. */
  readonly at: string;
  /** The keys of the clusters that it concerns. */
  readonly clusters: readonly string[];
  /** Why the request was rejected, or the follow-ups were closed. */
  readonly detail?: string | undefined;
  /** What was closed. */
  readonly followUps?: readonly FollowUpRef[] | undefined;
  /** The strategies that an operator chose to continue without. */
  readonly missingBackups?: readonly MissingBackup[] | undefined;
  readonly coversRest?: boolean;
  readonly skipped?: readonly Pick<FailedSubtask, 'name' | 'host'>[];
  /** The names of the unreachable OCPs that the operator chose to continue without. */
  readonly waivedOcps?: readonly string[] | undefined;
  /** For Take Over Anyway, the names of the hosts that the source may still list. */
  readonly remainingHosts?: readonly string[] | undefined;
}

/**
 * Returns the decision that an event records, or `undefined` if no action caused it.
 *
 * @param request The request before the event.
 */
export function toDecision(
  event: RequestEvent,
  request: { readonly seq: number; readonly migrations: readonly Migration[] },
): Decision | undefined {
  const { action, actor: by, at } = event;
  if (action === undefined) return undefined;
  const entry = { action, seq: request.seq + 1, by, at };
  if (event.type === 'follow-ups-closed') {
    const { followUps, reason: detail } = event;
    return {
      ...entry,
      clusters: [...new Set(followUps.flatMap(({ cluster }) => cluster ?? []))],
      followUps,
      detail,
    };
  }
  const migration = 'migration' in event ? request.migrations[event.migration] : undefined;
  const skip = (event.type === 'recovery-chosen' && event.skip) || [];
  const failed = migration?.history.stall?.task?.subtasks ?? [];
  return {
    ...entry,
    clusters: migration?.clusters ?? request.migrations.flatMap(({ clusters }) => clusters),
    detail: event.type === 'closed' ? event.reason : undefined,
    ...(action === 'skip-backups' && {
      missingBackups: migration?.history.stall?.missingBackups,
      coversRest: 'coversRest' in event,
    }),
    skipped: failed.filter(({ id }) => skip.includes(id)),
    waivedOcps: getWaivedOcps(event),
    remainingHosts: action === 'take-over-anyway' ? migration?.history.stall?.hosts : undefined,
  };
}

function getWaivedOcps(event: RequestEvent): readonly string[] | undefined {
  if (event.type !== 'recovery-chosen') return undefined;

  // A decision about backups only carries an earlier waiver along, which may be another operator's.
  if (event.action === 'retry-backups' || event.action === 'skip-backups') return undefined;

  return event.waivedOcps;
}
