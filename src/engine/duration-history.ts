/** Remembers how long past migrations took, for the estimates on cards. */

import type { MigrationRequest } from '../domain/request/request.ts';
import { listPastMigrations, type PastMigration } from '../domain/schedule/estimate.ts';
import type { RequestStore } from '../ports/storage.ts';

const MAX_LOADED_REQUESTS = 20;

/** The durations of past migrations. They are kept in memory, because the archive is too large to read for each card. */
export interface DurationHistory {
  /** Adds the migrations of an ended request. Idempotent. */
  record(request: MigrationRequest): void;
  /** Adds the requests that ended most recently. */
  load(requestStore: Pick<RequestStore, 'listEnded'>): Promise<void>;
  /** Lists the durations, oldest first. */
  list(): readonly PastMigration[];
}

export function createDurationHistory(): DurationHistory {
  const durationsByRequest = new Map<string, readonly PastMigration[]>();

  function record(request: MigrationRequest): void {
    durationsByRequest.set(request.id, listPastMigrations(request));
  }

  return {
    record,
    async load(requestStore) {
      const newestFirst = await requestStore.listEnded(MAX_LOADED_REQUESTS);
      for (const request of newestFirst.toReversed()) record(request);
    },
    list: () => [...durationsByRequest.values()].flat(),
  };
}
