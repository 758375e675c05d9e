/** Handles Mark as Done and Dismiss for a credential import. */
import {
  type CredentialImport,
  decideImportAction,
  type ImportAction,
  type ImportDenial,
} from '../../domain/follow-up/credential-import.ts';
import type { EngineContext } from '../context.ts';
import { fetchActor, requireRequest } from '../request/action-handler.ts';

/** The import that an action applies to, or the reason why the action is denied. */
export type ImportActionResult = { readonly item: CredentialImport } | { readonly denial: ImportDenial };

/** Checks whether a user may resolve an import now. It stores nothing. */
export async function checkImportAction(engine: EngineContext, userId: string, action: ImportAction) {
  const actor = await fetchActor(engine, userId);
  const { request } = await requireRequest(engine, action.requestId);
  return { request, ...decideImportAction(request, action, actor) };
}

/**
 * Resolves a credential import, also of an archived request. The decision is stored when this returns.
 *
 * @throws {StorageError} If the request does not exist or the decision was not stored.
 * @throws {WriteOutcomeUnknownError} If it is unknown whether the decision was stored.
 */
export async function handleImportAction(
  engine: EngineContext,
  userId: string,
  action: ImportAction,
): Promise<ImportActionResult> {
  const decision = await checkImportAction(engine, userId, action);
  if ('denial' in decision) return { denial: decision.denial };
  const { request, item, event } = decision;
  const at = engine.clock.now().toISOString();
  try {
    const result = await engine.requestStore.append(request, [{ ...event, at, actor: userId }]);
    // After a concurrent change, the action is decided again on the current state.
    return 'conflict' in result ? handleImportAction(engine, userId, action) : { item };
  } finally {
    // The request is enqueued even after an error, because the event may have been stored anyway.
    engine.scheduler.enqueue(request.id);
  }
}
