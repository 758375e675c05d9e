/** Retries a migration that cannot start. After two hours it ends, and its clusters stay in the source. */

import { canEndUnmigrated } from '../../domain/migration/location.ts';
import { mayHaveLeftSource } from '../../domain/migration/migration.ts';
import { isPastStartDeadline } from '../../domain/request/deadlines.ts';
import { ignoreOperationalError } from '../../ports/errors.ts';
import type { StepContext, StepResult } from '../context.ts';
import { hasElapsed } from '../time.ts';
import { recheckPreflight } from './steps/preflight.ts';

/** Whether a blocked or rejected migration can start now. Repeats the preflight checks every ten minutes. */
export async function isUnblocked(context: StepContext): Promise<boolean> {
  const { engine, migration, runtime } = context;
  if (
    mayHaveLeftSource(migration) ||
    (migration.stallReason !== 'blocked' && migration.stallReason !== 'rejected')
  )
    return false;
  runtime.recheckTimerStartedAt ??= engine.monotonicClock.now();
  if (!hasElapsed(engine, runtime.recheckTimerStartedAt, engine.timeouts.blockedRecheckMs)) return false;
  runtime.recheckTimerStartedAt = undefined;
  // After an operational error the migration stays blocked, for the reason that is already on its card.
  return (await recheckPreflight(context).catch(ignoreOperationalError)) !== undefined;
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
