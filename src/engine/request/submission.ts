/** Opens the request that a person has submitted in the form. */
import { createHash } from 'node:crypto';
import type { RequestEvent, RequestSpec } from '../../domain/request/events.ts';
import type { EngineContext } from '../context.ts';
import { addSecrets, type RequestSecrets } from '../secrets/request-secrets.ts';

export interface RequestSubmission {
  readonly viewId: string;
  readonly spec: RequestSpec;
  readonly secrets: RequestSecrets;
}

/** Seals the key and opens the request; `busy` is the one that is open for that cluster. Throws when the store refuses; then nothing is kept. */
export async function submitRequest(world: EngineContext, { viewId, spec, secrets }: RequestSubmission) {
  const id = deriveRequestId(viewId);
  await addSecrets(world.secretStore, id, secrets);
  const at = world.clock.now().toISOString();
  const event: RequestEvent = { type: 'requested', at, actor: spec.requester, spec };
  // The error is rethrown below, unless the request was stored after all.
  const result = await world.requestStore.open(id, event).catch((fault: unknown) => ({ fault }));
  // Also when nobody knows yet whether it was stored.
  world.scheduler.enqueue(id);
  // The same form submitted twice: the first one has opened it, and needs the key.
  const opened = 'opened' in result ? result.opened : await world.requestStore.read(id);
  if (opened !== undefined) return { opened };
  await world.secretStore.delete(id);
  if ('fault' in result) throw result.fault;
  return result;
}

function deriveRequestId(viewId: string): string {
  const number = createHash('sha256').update(viewId).digest().readUIntBE(0, 6) % 36 ** 6;
  return `MO-${number.toString(36).toUpperCase().padStart(6, '0')}`;
}
