/** The one way in which the engine adds events to a request. */

import type { EventBody } from '../../domain/events/events.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { WriteOutcomeUnknownError } from '../../ports/errors.ts';
import type { EngineContext } from '../context.ts';

/** The events to store, which may be none, or the reason why they must not be stored. */
type AppendDecision<Reason> =
  | { readonly kind: 'allowed'; readonly events: readonly EventBody[] }
  | { readonly kind: 'denied'; readonly denial: Reason };

interface AppendOptions<Reason> {
  /** A Slack user ID. Defaults to Moveout itself. */
  readonly actor?: string;
  /** After a concurrent change, it is called again with the current state. */
  decide(request: MigrationRequest): AppendDecision<Reason> | Promise<AppendDecision<Reason>>;
}

/** The request as it is after an append, and the reason if its events were refused. */
export interface AppendOutcome<Reason> {
  readonly request: MigrationRequest;
  readonly denial?: Reason;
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
): Promise<AppendOutcome<Reason>> {
  const { actor = 'moveout', decide } = options;
  const decision = await decide(request);
  if (decision.kind === 'denied') return { request, denial: decision.denial };
  if (decision.events.length === 0) return { request };

  const at = engine.clock.now().toISOString();
  const events = decision.events.map((event) => ({ ...event, at, actor }));
  const result = await engine.requestStore.append(request, events).catch((error: unknown) => {
    // The events may have been stored after all, and the reconcilers must then act on them.
    if (error instanceof WriteOutcomeUnknownError) engine.scheduler.enqueue(request.id);
    throw error;
  });

  if (result.kind === 'conflict') return appendEvents(engine, result.stored.request, options);

  engine.scheduler.enqueue(request.id);
  return { request: result.stored.request };
}
