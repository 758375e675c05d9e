/** "Wait after the first one until somebody has looked": the first of several clusters moves alone. */

import type { MigrationState } from '../migration/migration.ts';
import { hasSucceeded } from '../migration/migration.ts';
import type { RequestSpec } from './events.ts';

/** True until the first part has moved. */
export function isCanaryPending({
  spec,
  migrations,
}: {
  readonly spec: RequestSpec;
  readonly migrations: readonly MigrationState[];
}): boolean {
  return spec.pauseAfterFirst === true && !migrations.some(hasSucceeded);
}

/** The box of the form is ticked for more clusters than this. */
export const MAX_CLUSTERS_WITHOUT_CANARY = 5;
