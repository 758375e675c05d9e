/** The record of what users decided about a request, for the thread and the change ticket. */
import type { FailedSubtask } from '../migration/failure.ts';
import type { Migration } from '../migration/history.ts';
import { isStalledOnHosts } from '../migration/migration.ts';
import type { ImportResolution, RecoveryAction, RequestEvent } from './events.ts';

/** What a user decided. */
type Choice =
  | { readonly action: 'approve' | 'cancel' | 'pause' | 'resume' }
  | { readonly action: 'reject'; readonly reason?: string | undefined }
  | {
      readonly action: RecoveryAction | 'resend' | 'take-over-anyway' | 'hand-off';
      readonly migrationIndex: number;
    }
  | {
      readonly action: 'resolve-import';
      readonly resolution: ImportResolution;
      readonly ocp: string;
      readonly clusters: readonly string[];
    }
  | {
      readonly action: 'skip';
      readonly migrationIndex: number;
      readonly subtasks: readonly Pick<FailedSubtask, 'name' | 'host'>[];
    };

/** A user's decision. `by` is a Slack user ID, and `at` is ISO 8601. */
export type Decision = Choice & { readonly by: string; readonly at: string };

/**
 * Returns the decision that an event records, or `undefined` if it records none.
 *
 * @param migrations The request's migrations before the event.
 */
export function toDecision(event: RequestEvent, migrations: readonly Migration[]): Decision | undefined {
  const choice = event.actor === 'moveout' ? undefined : toChoice(event, migrations);
  return choice && { ...choice, by: event.actor, at: event.at };
}

function toChoice(event: RequestEvent, migrations: readonly Migration[]): Choice | undefined {
  if (event.type === 'approved') return { action: 'approve' };
  if (event.type === 'paused') return { action: 'pause' };
  if (event.type === 'resumed') return { action: 'resume' };
  if (event.type === 'credential-import-resolved')
    return {
      action: 'resolve-import',
      resolution: event.resolution,
      ocp: event.ocp,
      clusters: event.clusters,
    };
  if (event.type === 'closed')
    return event.outcome === 'rejected' ? { action: 'reject', reason: event.reason } : { action: 'cancel' };
  if (event.type === 'ended' && event.outcome === 'handed-off')
    return { action: 'hand-off', migrationIndex: event.migration };
  if (event.type !== 'recovery-chosen') return undefined;
  const { action, skip, migration: migrationIndex } = event;
  const migration = migrations[migrationIndex];
  if (skip !== undefined) {
    const skipped = migration?.history.stall?.task?.subtasks?.filter(({ id }) => skip.includes(id)) ?? [];
    return { action: 'skip', migrationIndex, subtasks: skipped.map(({ name, host }) => ({ name, host })) };
  }
  if (action !== 'retry') return { action, migrationIndex };
  if (isStalledOnHosts(migration)) return { action: 'take-over-anyway', migrationIndex };
  return { action: migration?.stallReason === 'outcome-unknown' ? 'resend' : action, migrationIndex };
}
