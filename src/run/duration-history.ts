/** Remembers how long past migrations took, for the estimates on cards. */
import { type PastMove, pastMovesOf } from '../request/how-long.ts';
import type { MoveRequest } from '../request/request.ts';
import type { Store } from './ports/storage.ts';

const MAX_LOADED_REQUESTS = 20;

/** The durations of past migrations. They are kept in memory, because the archive is too large to read for each card. */
export interface DurationHistory {
  /** Adds the migrations of an ended request. Idempotent. */
  record(request: MoveRequest): void;
  /** Adds the requests that ended most recently. */
  load(requestStore: Pick<Store, 'ended'>): Promise<void>;
  /** Lists the durations, oldest first. */
  list(): readonly PastMove[];
}

/** Creates an empty {@link DurationHistory}. */
export function createDurationHistory(): DurationHistory {
  const durationsByRequest = new Map<string, readonly PastMove[]>();

  function record(request: MoveRequest): void {
    durationsByRequest.set(request.id, pastMovesOf(request));
  }

  return {
    record,
    async load(requestStore) {
      const newestFirst = await requestStore.ended(MAX_LOADED_REQUESTS);
      for (const { request } of newestFirst.toReversed()) record(request);
    },
    list: () => [...durationsByRequest.values()].flat(),
  };
}
