import type { MigrationRequest } from '../../domain/request/request.ts';
import { hasEnded } from '../../domain/request/request.ts';
import { StorageError } from '../../ports/errors.ts';
import type { EngineContext } from '../context.ts';

/**
 * Loads a request that must exist.
 *
 * @throws {StorageError} If it is missing, so that an action on it is never reported as successful.
 */
export async function requireRequest(
  { requestStore }: Pick<EngineContext, 'requestStore'>,
  requestId: string,
): Promise<MigrationRequest> {
  const stored = await requestStore.read(requestId);
  if (stored === undefined) throw new StorageError(`There is no request ${requestId}.`);
  return stored.request;
}

/** Loads the requests that have not ended, oldest first. */
export async function loadOpenRequests({
  requestStore,
}: Pick<EngineContext, 'requestStore'>): Promise<MigrationRequest[]> {
  return (await requestStore.listActive()).filter((request) => !hasEnded(request));
}
