/** Retry, Back and On ask for passwords again if an OCP is to take a cluster over. Retry of a failed task does not. */
import { clusterKey } from './cluster.ts';
import { isWrongAnswer } from './failure.ts';
import { isStalledOnHosts } from './part.ts';
import type { RequestPart } from './part-history.ts';
import { type MoveRequest, movingPart } from './request.ts';
import { type ActionKind, heldUp } from './which-buttons.ts';

/** The OCP that may need new answers before it takes clusters over, and these clusters. Undefined if there is none. */
export function askedFirst(kind: ActionKind, request: MoveRequest) {
  if (kind === 'retry others') {
    const held = heldUp(request).flatMap((at) => request.parts[at] ?? []);
    const wrong = held.filter(({ notes }) => isWrongAnswer(notes.stop?.failure));
    if (wrong.length === 0) return undefined;
    return { side: 'new' as const, moves: wrong.flatMap(({ moves }) => moves) };
  }
  const part = movingPart(request);
  if (part === undefined || !Object.values(part.knownPlaces).includes('neither')) return undefined;
  const goals: Partial<Record<ActionKind, RequestPart['goal']>> = {
    // Retry continues a failed task, which needs no passwords, and Take Over Anyway follows no rejection.
    ...(part.call.is === 'task' || isStalledOnHosts(part) ? {} : { retry: part.goal }),
    back: 'old',
    on: part.approved,
  };
  const side = goals[kind] ?? 'neither';
  if (side === 'neither') return undefined;
  return { side, moves: part.moves.filter((move) => part.knownPlaces[clusterKey(move)] !== side) };
}
