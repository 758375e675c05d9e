/** The one log of what users decided about a request. The thread, the summary and the audit log read it. */

import { uniq } from 'es-toolkit';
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
  /** Whether that choice also applies to the migrations that had not ended yet. */
  readonly coversRest?: boolean;
  /** For Skip Failed Step, the subtasks that the operator chose to skip. */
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
    const { followUps, reason } = event;
    const clusters = followUps.map(({ cluster }) => cluster).filter((cluster) => cluster !== undefined);
    return { ...entry, clusters: uniq(clusters), followUps, detail: reason };
  }

  const migration = 'migrationIndex' in event ? request.migrations[event.migrationIndex] : undefined;
  const clusters = migration?.clusters ?? request.migrations.flatMap((candidate) => candidate.clusters);

  // An override's event does not say what the operator has accepted, so that is taken from the stall.
  const stall = migration?.history.stall;
  const decision: Decision = {
    ...entry,
    clusters,
    detail: event.type === 'terminated' ? event.reason : undefined,
    skipped: listSkippedSubtasks(event, stall?.task?.subtasks ?? []),
    waivedOcps: getWaivedOcps(event),
    remainingHosts: action === 'take-over-anyway' ? stall?.hosts : undefined,
  };

  if (action !== 'skip-backups') return decision;
  return { ...decision, missingBackups: stall?.missingBackups, coversRest: 'coversRest' in event };
}

function listSkippedSubtasks(event: RequestEvent, failedSubtasks: readonly FailedSubtask[]): FailedSubtask[] {
  if (event.type !== 'recovery-chosen') return [];
  return failedSubtasks.filter(({ id }) => event.skip?.includes(id));
}

/** Returns the names of the OCPs that an operator chose to go on without in this very decision. */
function getWaivedOcps(event: RequestEvent): readonly string[] | undefined {
  if (event.type !== 'recovery-chosen') return undefined;

  // A decision about backups only carries an earlier waiver along, which may be another operator's.
  if (event.action === 'retry-backups' || event.action === 'skip-backups') return undefined;

  return event.waivedOcps;
}
