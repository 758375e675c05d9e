/** Decides what a click on a button leads to: events to store, or a refusal. */
import type { EventBody, Places, Terms, Way } from './events.ts';
import { isWaiting } from './part.ts';
import { type MoveRequest, partOnItsWay } from './request.ts';
import { hasApproved } from './vote.ts';
import { type ActionKind, heldUp, offers, skippable } from './which-buttons.ts';
import { type Person, whyNot } from './who-may.ts';

export interface Action {
  readonly kind: ActionKind;
  /** The terms that the person read before approving. */
  readonly terms?: Terms | undefined;
  /** What {@link seenOf} gave when the card was shown. */
  readonly seen: string;
  readonly reason?: string | undefined;
  /** The OCPs that the question named as silent: each may already have the cluster. */
  readonly silent?: readonly string[] | undefined;
}

/** Where the clusters of a part are now, in the order in which they would leave now. */
export interface Now {
  readonly places: Places;
  readonly clusters: readonly string[];
  /** An OCP says what nobody expected, and has said so for less than a minute. */
  readonly isUnsure?: boolean;
  /** The OCPs that may have a cluster by now, and do not answer. */
  readonly silent?: readonly string[];
  /** The OCP of the last call is one of them. */
  readonly isCallUnread?: boolean;
}

export type Refusal =
  | NonNullable<ReturnType<typeof whyNot>>
  | 'card is old'
  | 'reason missing'
  | 'not sure'
  | 'requester deactivated'
  | 'requester unknown'
  | 'not now';

export type Decision = { readonly events: readonly EventBody[] } | { readonly refusal: Refusal };

/** What a button carries: the failures shown with it, and the parts that waited. If these have changed, the click is refused. */
export function seenOf({ parts }: MoveRequest, kind: ActionKind): string {
  // Two people may vote at the same time.
  if (kind === 'approve' || kind === 'reject') return '';
  // One letter a part, since Slack allows 150 characters.
  const states = parts.map((part) => {
    if (part.halt !== undefined) return 'h';
    return isWaiting(part) ? 'w' : '-';
  });
  const failures = parts.flatMap(({ halt, notes }) => (halt === undefined ? [] : (notes.stop?.seq ?? [])));
  return [...states, Math.max(0, ...failures)].join('');
}

/** `now`: what was just read of each part that the action is about. */
export function decide(
  request: MoveRequest,
  action: Action,
  person: Person,
  now: ReadonlyMap<number, Now>,
): Decision {
  const { kind, seen, reason = '', terms = request.terms } = action;
  const { places, silent = [] } = now.get(partOnItsWay(request) ?? -1) ?? {};
  const refuse = (refusal: Refusal) => ({ refusal });
  const notAllowed = whyNot(request.terms.requester, kind, person);
  if (notAllowed !== undefined) return refuse(notAllowed);
  const isUnasked = silent.some((ocp) => action.silent?.includes(ocp) !== true);
  const isOther = JSON.stringify(terms) !== JSON.stringify(request.terms);
  if (isUnasked || isOther || seen !== seenOf(request, kind)) return refuse('card is old');
  if ([...now.values()].some(({ isUnsure }) => isUnsure)) return refuse('not sure');
  // Slack may deliver a click twice.
  if (kind === 'approve' && hasApproved(request, person.id)) return { events: [] };
  if (!offers(request, places).includes(kind)) return refuse('not now');
  if (kind === 'reject' && reason.trim() === '') return refuse('reason missing');
  return { events: eventsOf(request, action, now) };
}

function eventsOf(
  request: MoveRequest,
  { kind, reason = '' }: Action,
  now: ReadonlyMap<number, Now>,
): EventBody[] {
  const at = partOnItsWay(request) ?? 0;
  const decided = (part: number, way: Way, skip?: number[]): EventBody => {
    const { places = {}, clusters = request.parts[part]?.clusters ?? [], isCallUnread } = now.get(part) ?? {};
    const isGivenUp = isCallUnread && way !== 'retry' ? ({ isGivenUp: true } as const) : {};
    return {
      part,
      type: 'decided',
      way,
      places,
      clusters: [...clusters],
      ...(skip && { skip }),
      ...isGivenUp,
    };
  };
  switch (kind) {
    case 'approve':
      return [{ type: 'approved' }];
    case 'reject':
      return [{ type: 'closed', how: 'rejected', reason: reason.trim() }];
    case 'cancel':
      return [{ type: 'closed', how: 'cancelled' }];
    case 'pause':
      return [{ type: 'paused' }];
    case 'continue':
      return [{ type: 'resumed' }];
    case 'retry':
    case 'back':
    case 'on':
      return [decided(at, kind)];
    case 'skip': {
      const part = request.parts[at];
      return [decided(at, 'retry', part && skippable(part).map(({ id }) => id))];
    }
    case 'retry others':
      return heldUp(request).map((part) => decided(part, 'retry'));
    case 'finish':
      return [{ part: at, type: 'ended', how: 'by hand' }];
  }
}
