/** Which buttons a request has now. Who may press them is in who-may.ts. */
import type { Place, Places, Way } from './events.ts';
import type { FailedSubtask } from './failure.ts';
import { goesAlone } from './first-cluster-alone.ts';
import { isWaiting, mayHaveLeft, type Part } from './part.ts';
import type { RequestPart } from './part-history.ts';
import { hasEnded, type MoveRequest, movingPart } from './request.ts';
import { isTakenBefore } from './where-it-is.ts';

/** In the order in which a card has them. */
export const ACTION_KINDS = [
  'approve',
  'reject',
  'retry',
  'back',
  'on',
  /** OCP leaves out the steps that failed. */
  'skip',
  /** Those that could not begin are tried again. */
  'retry others',
  'continue',
  'pause',
  /** What has not left stays where it is. */
  'cancel',
  'finish',
] as const;
export type ActionKind = (typeof ACTION_KINDS)[number];

/** `places`: where the clusters of the part that is on its way were last seen. */
export function offers(request: MoveRequest, places?: Places): readonly ActionKind[] {
  const { parts, isApproved, isClosed, isPaused } = request;
  const part = movingPart(request);
  const ways = part === undefined ? [] : waysOf(part, places);
  const isVote = !isApproved && !isClosed;
  const isAnyWaiting = parts.some(isWaiting);
  const can: Readonly<Record<ActionKind, boolean>> = {
    approve: isVote,
    reject: isVote,
    retry: ways.includes('retry'),
    back: ways.includes('back') && !isHalfOut(part),
    on: ways.includes('on'),
    skip: part !== undefined && skippable(part).length > 0,
    'retry others': heldUp(request).length > 0,
    continue: isAnyWaiting && isPaused && part === undefined,
    pause: isAnyWaiting && !isPaused && !goesAlone(request) && part !== undefined,
    cancel: isAnyWaiting,
    finish: part !== undefined,
  };
  return hasEnded(request) ? [] : ACTION_KINDS.filter((kind) => can[kind]);
}

/** What can be done about a part that has stopped. Finish by Hand is always there. */
export function waysOf(part: Part, places: Places = {}): readonly Way[] {
  const { call, halt, goal, clusters, knownPlaces } = part;
  const seen = Object.entries(places).filter(([, place]) => place !== 'unknown');
  const placesNow = { ...knownPlaces, ...Object.fromEntries(seen) };
  const isAny = (place: Place) => clusters.some((cluster) => placesNow[cluster] === place);
  if (halt === undefined || halt === 'in both' || isAny('both') || isAny('elsewhere')) return [];
  const isLeaving = call.is !== 'none' && call.step.name === 'leave';
  const isTaken = call.is !== 'none' && isTakenBefore(call.step, placesNow);
  const can: Readonly<Record<Way, boolean>> = {
    // Not for one that left and is still listed: the list may be late.
    retry: !isTaken && !(call.is === 'succeeded' && isLeaving),
    // Not if a cluster may have arrived in the new OCP: then both would have it.
    back: goal !== 'old' && mayHaveLeft(part) && !isAny('new') && call.is !== 'succeeded',
    // Also if the old OCP has stopped answering during the move-out: the person goes on without it.
    on: (goal === 'old' && call.is !== 'succeeded') || (isLeaving && halt === 'silent'),
  };
  return (['retry', 'back', 'on'] as const).filter((way) => can[way]);
}

/** There is no way back from a move-out that OCP cannot roll back. A take-over can be aborted instead. */
function isHalfOut(part?: RequestPart): boolean {
  const isFinal = part?.notes.stop?.task?.prohibitRollback === true;
  return isFinal && part.call.is === 'task' && part.call.step.name === 'leave';
}

/** The parts that could not begin. The others go on without them. */
export function heldUp({ parts }: Pick<MoveRequest, 'parts'>): readonly number[] {
  return parts.flatMap((part, at) => (isWaiting(part) && part.halt !== undefined ? [at] : []));
}

export function skippable({ halt, notes }: RequestPart): readonly FailedSubtask[] {
  const subtasks = halt === 'failed' ? (notes.stop?.task?.subtasks ?? []) : [];
  return subtasks.filter(({ prohibitSkip }) => prohibitSkip !== true);
}
