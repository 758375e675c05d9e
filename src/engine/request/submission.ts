import { createHash } from 'node:crypto';
import type { RequestEvent } from '../../domain/events/events.ts';
import type { RequestSubmission } from '../../ports/engine.ts';
import type { OpenResult } from '../../ports/storage.ts';
import type { EngineContext } from '../context.ts';
import { addSecrets } from '../secrets/request-secrets.ts';

/** The number of characters after `MO-`. */
const ID_CODE_LENGTH = 6;

/**
 * Stores the secrets and opens the request.
 *
 * @returns The opened request, or another request that has locked one of its clusters.
 * @throws {StorageError} If the request was not stored. Its secrets are deleted again.
 */
export async function submitRequest(
  engine: EngineContext,
  { viewId, spec, secrets }: RequestSubmission,
): Promise<OpenResult> {
  // The secrets come first, so that the request never exists without them.
  const id = deriveRequestId(viewId);
  await addSecrets(engine.secretStore, id, secrets);

  // An error is held back until it is clear whether the request exists all the same.
  const at = engine.clock.now().toISOString();
  const event: RequestEvent = { type: 'requested', at, actor: spec.requester, spec };
  const result = await engine.requestStore
    .open(id, event)
    .catch((error: unknown) => ({ kind: 'failed', error }) as const);

  // A write that has failed may still have stored the request, which would get no card unless it is enqueued.
  engine.scheduler.enqueue(id);

  // The request may exist although this call has not opened it: the form was submitted twice, or only the write's
  // acknowledgment was lost. That counts as a success, and the secrets stay.
  const stored = result.kind === 'opened' ? result.stored : await engine.requestStore.read(id);
  if (stored !== undefined) return { kind: 'opened', stored };

  // There is no request, because a cluster is locked or the write has failed, so nothing needs the secrets.
  await engine.secretStore.delete(id);
  if (result.kind === 'failed') throw result.error;
  return result;
}

/** Derives an ID such as `MO-7K2Q9X` from a modal's ID, so that submitting a form twice opens only one request. */
function deriveRequestId(viewId: string): string {
  const hash = createHash('sha256').update(viewId).digest().readUIntBE(0, 6);

  const code = (hash % 36 ** ID_CODE_LENGTH).toString(36).toUpperCase();
  return `MO-${code.padStart(ID_CODE_LENGTH, '0')}`;
}
