/** Creates a request from a submitted form. */
import { createHash } from 'node:crypto';
import type { RequestEvent } from '../../domain/events/events.ts';
import type { RequestSubmission } from '../../ports/engine.ts';
import type { EngineContext } from '../context.ts';
import { addSecrets } from '../secrets/request-secrets.ts';

/**
 * Stores the secrets and opens the request.
 *
 * @returns The `opened` request, or as `busy` another request that has locked one of its clusters.
 * @throws {StorageError} If the request was not stored. Its secrets are deleted again.
 */
export async function submitRequest(engine: EngineContext, { viewId, spec, secrets }: RequestSubmission) {
  const id = deriveRequestId(viewId);
  await addSecrets(engine.secretStore, id, secrets);
  const at = engine.clock.now().toISOString();
  const event: RequestEvent = { type: 'requested', at, actor: spec.requester, spec };
  // The error is rethrown below, unless the request was stored after all.
  const result = await engine.requestStore.open(id, event).catch((error: unknown) => ({ error }));
  // A write that has failed may still have stored the request, which would get no card unless it is enqueued.
  engine.scheduler.enqueue(id);
  // If the form was submitted twice, the first submission has opened the request and still needs the secrets.
  const opened = 'opened' in result ? result.opened : await engine.requestStore.read(id);
  if (opened !== undefined) return { opened };
  await engine.secretStore.delete(id);
  if ('error' in result) throw result.error;
  return result;
}

function deriveRequestId(viewId: string): string {
  const hash = createHash('sha256').update(viewId).digest().readUIntBE(0, 6) % 36 ** 6;
  return `MO-${hash.toString(36).toUpperCase().padStart(6, '0')}`;
}
