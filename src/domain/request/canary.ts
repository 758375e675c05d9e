import type { RequestSpec } from '../events/events.ts';
import type { MigrationState } from '../migration/migration.ts';
import { hasSucceeded } from '../migration/migration.ts';

/** Whether the request has a canary, and no migration has succeeded yet. */
export function isCanaryPending({
  spec,
  migrations,
}: {
  readonly spec: RequestSpec;
  readonly migrations: readonly MigrationState[];
}): boolean {
  return spec.pauseAfterFirst === true && !migrations.some(hasSucceeded);
}

/** The form preselects the canary option for requests with more clusters than this. */
export const MAX_CLUSTERS_WITHOUT_CANARY = 5;
