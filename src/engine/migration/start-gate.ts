/** Keeps a migration from starting while its request is paused, or outside the permitted times. */

import { canEndUnmigrated } from '../../domain/migration/location.ts';
import { mayHaveLeftSource } from '../../domain/migration/migration.ts';
import { getNextStartTime } from '../../domain/schedule/start-time.ts';
import type { StepContext, StepResult } from '../context.ts';
import { getTimeAfter } from '../time.ts';

/** Waits for the start time, or ends a migration that has missed it. Returns `undefined` if it may proceed. */
export function waitForStart({ engine, request, migration, runtime }: StepContext): StepResult | undefined {
  if (mayHaveLeftSource(migration) || migration.stallReason !== undefined) return undefined;
  if (request.paused !== undefined) return { requeueAt: getTimeAfter(engine, engine.timeouts.stalledPollMs) };
  const now = engine.clock.now();
  const startTime = getNextStartTime(request, now, engine.schedulePolicy);
  if (startTime === 'never')
    return canEndUnmigrated(migration, runtime)
      ? { events: [{ type: 'ended', outcome: 'not-migrated', reason: { cause: { code: 'start-missed' } } }] }
      : undefined;
  if (startTime <= now) return undefined;
  const until = startTime.toISOString();
  return until === migration.history.scheduledFor
    ? { requeueAt: startTime }
    : { events: [{ type: 'scheduled', until }] };
}
