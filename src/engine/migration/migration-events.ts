import { isDeepStrictEqual } from 'node:util';
import type { MigrationEvent } from '../../domain/events/events.ts';
import { isPending, type Migration } from '../../domain/migration/migration.ts';
import { getMigration, type MigrationRequest } from '../../domain/request/request.ts';
import type { EngineContext } from '../context.ts';
import { runDueChecks } from '../follow-up/follow-up-checker.ts';
import { writeHeartbeatAndPauseIfLate } from '../request/downtime-guard.ts';
import { type AppendOutcome, appendEvents } from '../request/event-writer.ts';

interface MigrationAppend {
  /** The position of the events' migration in the request. */
  readonly index: number;
  readonly events: readonly MigrationEvent[];
  /** Asked right before the write, with the request to which the events would be added. */
  isObsolete(current: MigrationRequest): boolean;
}

/**
 * Stores a migration's events, unless a concurrent change has made them obsolete.
 *
 * @param expected The request from which the events were decided.
 * @returns The current request, with the denial `superseded` if the events were not stored.
 */
export async function appendMigrationEvents(
  engine: EngineContext,
  expected: MigrationRequest,
  { index, events, isObsolete }: MigrationAppend,
): Promise<AppendOutcome<'superseded'>> {
  const migration = getMigration(expected, index);

  // After a long downtime, the data may be a restored backup that lacks a later cancellation. This call then pauses the
  // request, and that pause supersedes these events.
  if (isPending(migration)) await writeHeartbeatAndPauseIfLate(engine);

  // If the events end the migration, its clusters are checked now. The results are stored ahead of the events, so that
  // the migration ends with its follow-ups known.
  const bodies = events.map((event) => ({ ...event, migrationIndex: index }));
  const buildCheckEvents = await runDueChecks(engine, expected, bodies);

  const result = await appendEvents<'superseded'>(engine, expected, {
    decide(current) {
      if (isObsolete(current)) return { kind: 'denied', denial: 'superseded' };
      return { kind: 'allowed', events: [...buildCheckEvents(current), ...bodies] };
    },
  });

  if (result.denial === undefined) {
    logNewStall(engine, expected.id, migration, getMigration(result.request, index));
  }
  return result;
}

/** Logs a migration's stall, unless it had the same one before. */
function logNewStall({ log }: EngineContext, requestId: string, before: Migration, after: Migration): void {
  const { clusters, stallReason, history } = after;
  if (stallReason === undefined || isDeepStrictEqual(history.stall, before.history.stall)) return;

  const failure = history.stall?.failure;
  log.warn('migration stalled', {
    request: requestId,
    clusters: clusters.join(', '),
    reason: stallReason,
    ocp: failure?.ocp,
    cause: failure?.cause?.code ?? failure?.kind,
  });
}
