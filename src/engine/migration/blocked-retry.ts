/** A part that cannot begin is tried again for two hours. Then it stays in its OCP. */

import { canEndUnmigrated } from '../../domain/migration/location.ts';
import { mayHaveLeftSource } from '../../domain/migration/migration.ts';
import { isPastStartDeadline } from '../../domain/request/deadlines.ts';
import { ignoreOperationalError } from '../../ports/errors.ts';
import type { StepContext, StepResult } from '../context.ts';
import { hasElapsed } from '../time.ts';
import { recheckPreflight } from './steps/preflight.ts';

/** Checks every ten minutes whether a part that was blocked or refused can begin now. */
export async function isUnblocked(context: StepContext): Promise<boolean> {
  const { engine: world, migration: part, runtime: last } = context;
  if (mayHaveLeftSource(part) || (part.stallReason !== 'blocked' && part.stallReason !== 'rejected'))
    return false;
  last.recheckTimerStartedAt ??= world.monotonicClock.now();
  if (!hasElapsed(world, last.recheckTimerStartedAt, world.timeouts.blockedRecheckMs)) return false;
  last.recheckTimerStartedAt = undefined;
  // After an operational error the migration stays blocked, for the reason that is already on its card.
  return (await recheckPreflight(context).catch(ignoreOperationalError)) !== undefined;
}

/** Ends a migration that is past its two hours, instead of letting it wait or try again. */
export function endIfPastDeadline(
  { engine: world, migration: part, runtime: last }: StepContext,
  result: StepResult,
): StepResult {
  const isRetrying = 'requeueAt' in result || result.events[0]?.type === 'stall-cleared';
  if (!isRetrying || !canEndUnmigrated(part, last) || !isPastStartDeadline(part, world.clock.now()))
    return result;
  return {
    events: [{ type: 'ended', outcome: 'not-migrated', reason: part.history.stall?.failure?.message }],
  };
}
