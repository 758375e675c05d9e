/** Opens the request that a person has submitted in the form. */
import { createHash } from 'node:crypto';
import type { RequestEvent, Terms } from '../request/events.ts';
import { addSecrets, type Secrets } from './keep-and-delete-secrets.ts';
import type { World } from './world.ts';

export interface Asked {
  readonly viewId: string;
  readonly spec: Terms;
  readonly secrets: Secrets;
}

/** Seals the key and opens the request; `busy` is the one that is open for that cluster. Throws when the store refuses; then nothing is kept. */
export async function openRequest(world: World, { viewId, spec, secrets }: Asked) {
  const id = idOf(viewId);
  await addSecrets(world.vault, id, secrets);
  const at = world.clock.now().toISOString();
  const event: RequestEvent = { type: 'requested', at, actor: spec.requester, spec };
  // The error is rethrown below, unless the request was stored after all.
  const result = await world.store.open(id, event).catch((fault: unknown) => ({ fault }));
  // Also when nobody knows yet whether it was stored.
  world.jobs.wake(id);
  // The same form submitted twice: the first one has opened it, and needs the key.
  const opened = 'opened' in result ? result.opened : await world.store.read(id);
  if (opened !== undefined) return { opened };
  await world.vault.forget(id);
  if ('fault' in result) throw result.fault;
  return result;
}

function idOf(viewId: string): string {
  const number = createHash('sha256').update(viewId).digest().readUIntBE(0, 6) % 36 ** 6;
  return `MO-${number.toString(36).toUpperCase().padStart(6, '0')}`;
}
