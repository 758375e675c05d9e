/** "Wait after the first one until somebody has looked": the first of several clusters moves alone. */

import type { Terms } from './events.ts';
import type { Part } from './part.ts';
import { hasMoved } from './part.ts';

/** True until the first part has moved. */
export function goesAlone({
  terms,
  parts,
}: {
  readonly terms: Terms;
  readonly parts: readonly Part[];
}): boolean {
  return terms.pauseAfterFirst === true && !parts.some(hasMoved);
}

/** The box of the form is ticked for more clusters than this. */
export const MAX_WITHOUT_PAUSE = 5;
