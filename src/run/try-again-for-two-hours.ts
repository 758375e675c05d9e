/** A part that cannot begin is tried again for two hours. Then it stays in its OCP. */
import { mayHaveLeft } from '../request/part.ts';
import { hasTriedTooLong } from '../request/reminder-and-deadlines.ts';
import { canStay } from '../request/where-it-is.ts';
import { ignoreOperationalError } from './errors.ts';
import { checkPart } from './steps/check-again-before-start.ts';
import { isOver } from './time.ts';
import type { Job, StepResult } from './world.ts';

/** Checks every ten minutes whether a part that was blocked or refused can begin now. */
export async function canBeginNow(job: Job): Promise<boolean> {
  const { world, part, last } = job;
  if (mayHaveLeft(part) || (part.stallReason !== 'blocked' && part.stallReason !== 'rejected')) return false;
  last.triedAt ??= world.steady.now();
  if (!isOver(world, last.triedAt, world.pace.tryAgain)) return false;
  last.triedAt = undefined;
  // After an operational error the migration stays blocked, for the reason that is already on its card.
  return (await checkPart(job).catch(ignoreOperationalError)) !== undefined;
}

/** Ends a migration that is past its two hours, instead of letting it wait or try again. */
export function endIfTooLate({ world, part, last }: Job, result: StepResult): StepResult {
  const isRetrying = 'again' in result || result.events[0]?.type === 'stall-cleared';
  if (!isRetrying || !canStay(part, last) || !hasTriedTooLong(part, world.clock.now())) return result;
  return {
    events: [{ type: 'ended', outcome: 'not-migrated', reason: part.history.stall?.failure?.message }],
  };
}
