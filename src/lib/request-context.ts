import { AsyncLocalStorage } from 'node:async_hooks';

/** Holds the ID of the current migration request, which the logger adds to each line. */
export const currentRequestId = new AsyncLocalStorage<string>();

/** Runs `work`, and any asynchronous work that it starts, with `id` as the current request ID. */
export function withRequestId<T>(id: string, work: () => T): T {
  return currentRequestId.run(id, work);
}
