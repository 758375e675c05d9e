/** The one way in which the engine adds events to a request. */

import type { EventBody } from '../../domain/events/events.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { WriteOutcomeUnknownError } from '../../ports/errors.ts';
import type { EngineContext } from '../context.ts';

/** The events to store, which may be none, or the reason why they must not be stored. */
type Verdict<Reason> = { readonly events: readonly EventBody[] } | { readonly denial: Reason };

interface AppendOptions<Reason> {
  /** A Slack user ID. Defaults to Moveout itself. */
  readonly actor?: string;
  /** After a concurrent change, it is called again with the current state. */
  decide(request: MigrationRequest): Verdict<Reason> | Promise<Verdict<Reason>>;
}

/**
 * Stores the events that `decide` returns, and enqueues the request if they may have been stored.
 *
 * @returns The current request, and the denial if there was one.
 * @throws {StorageError} If the events were not stored.
 * @throws {WriteOutcomeUnknownError} If it is unknown whether they were.
 */
export async function appendEvents<Reason = never>(
  engine: Pick<EngineContext, 'requestStore' | 'scheduler' | 'clock'>,
  request: MigrationRequest,
  options: AppendOptions<Reason>,
): Promise<{ readonly request: MigrationRequest; readonly denial?: Reason }> {
  const { actor = 'moveout', decide } = options;
  const verdict = await decide(request);
  if ('denial' in verdict) return { request, denial: verdict.denial };
  if (verdict.events.length === 0) return { request };

  const at = engine.clock.now().toISOString();
  const events = verdict.events.map((event) => ({ ...event, at, actor }));
  const result = await engine.requestStore.append(request, events).catch((error: unknown) => {
    if (error instanceof WriteOutcomeUnknownError) engine.scheduler.enqueue(request.id);
    throw error;
  });
  if ('conflict' in result) return appendEvents(engine, result.conflict.request, options);
  engine.scheduler.enqueue(request.id);
  return { request: result.appended.request };
}
