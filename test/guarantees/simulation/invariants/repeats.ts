/** Guarantee 1: nothing is sent twice, unless an operator asks for another attempt. */

import type { Entry } from '../../../support/world/journal.ts';
import type { World } from '../../../support/world/world.ts';
import { findLastPosition, listEvents, listWrites } from './history.ts';
import type { Subject } from './subject.ts';

/** A call that OCP may have executed is repeated only after an operator's decision. */
export function sendsEachOperationOnce(write: Entry<'write'>, subject: Subject, world: World): boolean {
  if (write.call !== 'moveOut' && write.call !== 'takeOver') return true;
  return !wasSentSinceDecision(write, subject, world);
}

/** Each decision retries, skips, rolls back or aborts a task at most once, and nothing else does. */
export function sendsEachRecoveryOnce(write: Entry<'write'>, subject: Subject, world: World): boolean {
  if (!write.path.includes('/tasks/')) return true;
  return (
    findLastPosition(subject, world, 'recovery-chosen') >= 0 && !wasSentSinceDecision(write, subject, world)
  );
}

function wasSentSinceDecision(write: Entry<'write'>, subject: Subject, world: World): boolean {
  const decision = findLastPosition(subject, world, 'recovery-chosen');
  return listWrites([subject.key], world, write.call).some(
    (earlier) => earlier !== write && earlier.path === write.path && earlier.position > decision,
  );
}

/** Each stall takes one decision, so a second click on the same buttons is denied. */
export function decidesEachStallOnce({ event }: Entry<'event'>, subject: Subject, world: World): boolean {
  if (event.type !== 'recovery-chosen') return true;
  const types = [
    'recovery-chosen',
    'stalled',
    'operation-rejected',
    'operation-rolled-back',
    'stall-cleared',
  ] as const;
  const previous = listEvents(subject, world, ...types).at(-2)?.event.type;
  return previous !== 'recovery-chosen' && previous !== 'stall-cleared';
}
