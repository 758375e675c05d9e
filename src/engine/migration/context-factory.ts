import { getMigration, type MigrationRequest } from '../../domain/request/request.ts';
import type { StepContext } from '../../domain/step-rules/step-context.ts';
import { type EngineContext, getMemory } from '../context.ts';
import { isAwaitingSecondRead } from '../follow-up/follow-up-checker.ts';
import type { Reader } from '../observation/reader.ts';

export function readClocks({
  clock,
  monotonicClock,
  schedulePolicy,
}: EngineContext): Pick<StepContext, 'wallClock' | 'monotonicMs' | 'calendar'> {
  return {
    wallClock: clock.now(),
    monotonicMs: monotonicClock.now().getTime(),
    calendar: schedulePolicy.calendar,
  };
}

/** Collects what the rules need to know right now about the migration at this index. */
export function createStepContext(
  engine: EngineContext,
  request: MigrationRequest,
  index: number,
  reader: Reader,
): StepContext {
  return {
    ...readClocks(engine),
    request,
    index,
    migration: getMigration(request, index),
    memory: getMemory(engine, request.id, index),
    readAt: reader.startedAt,
    isAwaitingSecondRead: isAwaitingSecondRead(engine, request.id),
    ocpNames: engine.ocps.map(({ name }) => name),
    timeouts: engine.timeouts,
  };
}
