/** Tracks the request that the current asynchronous work belongs to, for the log. */
import { AsyncLocalStorage } from 'node:async_hooks';

export const currentRequestId = new AsyncLocalStorage<string>();

export function withRequestId<T>(id: string, work: () => T): T {
  return currentRequestId.run(id, work);
}
