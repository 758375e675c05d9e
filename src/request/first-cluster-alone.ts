/** "Wait after the first one until somebody has looked": the first of several clusters moves alone. */

import type { Terms } from './events.ts';
import type { Part } from './part.ts';
import { hasMoved } from './part.ts';

/** The first part that moves goes alone. Then the others wait until somebody has looked. */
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
