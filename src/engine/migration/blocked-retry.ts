/** Retries a migration that cannot start. After two hours it ends, and its clusters stay in the source. */

import { isFailedLogin } from '../../domain/migration/failure.ts';
import { canEndUnmigrated } from '../../domain/migration/location.ts';
import { mayHaveLeftSource } from '../../domain/migration/migration.ts';
import { isPastStartDeadline } from '../../domain/request/deadlines.ts';
import type { MigrationEvent } from '../../domain/request/events.ts';
import { ignoreOperationalError, PreconditionError } from '../../ports/errors.ts';
import type { StepContext, StepResult } from '../context.ts';
import { hasElapsed } from '../time.ts';
import { recheckPreflight } from './steps/preflight.ts';

/**
 * Repeats the preflight checks of a blocked or rejected migration every ten minutes. After a failed login, only
 * an operator repeats them.
 *
 * @returns The event to record if it can start now, or is blocked for another reason.
 */
export async function recheckBlocker(context: StepContext): Promise<MigrationEvent | undefined> {
  const { engine, migration, runtime } = context;
  if (
    mayHaveLeftSource(migration) ||
    isFailedLogin(migration.history.stall?.failure) ||
    (migration.stallReason !== 'blocked' && migration.stallReason !== 'rejected')
  )
    return undefined;
  runtime.recheckTimerStartedAt ??= engine.monotonicClock.now();
  if (!hasElapsed(engine, runtime.recheckTimerStartedAt, engine.timeouts.blockedRecheckMs)) return undefined;
  runtime.recheckTimerStartedAt = undefined;
  try {
    await recheckPreflight(context);
    return { type: 'stall-cleared' };
  } catch (error) {
    // After a failed read the migration stays blocked, for the reason that is already on its card.
    if (!(error instanceof PreconditionError)) return ignoreOperationalError(error);
    const { failure } = error;
    const { cause, kind } = migration.history.stall?.failure ?? {};
    // An SSH credential that was rejected and deleted is now reported as missing, with the same kind.
    const isSame = failure.kind === kind && (kind !== undefined || failure.cause?.code === cause?.code);
    // A failed login is always recorded, because that ends the retries.
    return isSame && !isFailedLogin(failure) ? undefined : { type: 'stalled', reason: 'blocked', failure };
  }
}

/** Replaces a wait or a retry with the outcome `not-migrated` once the start deadline has passed. */
export function endIfPastDeadline(
  { engine, migration, runtime }: StepContext,
  result: StepResult,
): StepResult {
  const isRetrying = 'requeueAt' in result || result.events[0]?.type === 'stall-cleared';
  if (
    !isRetrying ||
    !canEndUnmigrated(migration, runtime) ||
    !isPastStartDeadline(migration, engine.clock.now())
  )
    return result;
  return {
    events: [{ type: 'ended', outcome: 'not-migrated', reason: migration.history.stall?.failure }],
  };
}
