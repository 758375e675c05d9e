/** "Wait after the first one until somebody has looked": the first of several clusters moves alone. */

import type { Terms } from './events.ts';
import type { Part } from './part.ts';
import { hasMoved } from './part.ts';

/** True until the first part has moved. */
export function goesAlone({
  spec,
  migrations,
}: {
  readonly spec: Terms;
  readonly migrations: readonly Part[];
}): boolean {
  return spec.pauseAfterFirst === true && !migrations.some(hasMoved);
}

/** The box of the form is ticked for more clusters than this. */
export const MAX_WITHOUT_PAUSE = 5;
