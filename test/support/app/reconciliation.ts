import type { EngineContext } from '../../../src/engine/context.ts';
import type { QueueName } from '../../../src/engine/scheduler.ts';
import { waitUntil } from '../system/wait-until.ts';

/** Enqueues a request, and waits until each of its queues has run again and none is running. */
export async function reconcileUntilIdle(
  { internalErrors, scheduler }: EngineContext,
  id: string,
): Promise<void> {
  const busyQueues = new Set<QueueName>(['request', 'active', 'blocked', 'waiting', 'publish']);
  // Every reconciliation passes through `track`.
  const { track } = internalErrors;
  internalErrors.track = (queueName, requestId, reconcile) => {
    if (requestId !== id) return track(queueName, requestId, reconcile);
    busyQueues.add(queueName);
    return track(queueName, requestId, reconcile).finally(() => busyQueues.delete(queueName));
  };
  scheduler.enqueue(id);
  await waitUntil(
    () => busyQueues.size === 0 || undefined,
    () => `These queues of ${id} never became idle: ${[...busyQueues].join(', ')}`,
  );
  internalErrors.track = track;
}
