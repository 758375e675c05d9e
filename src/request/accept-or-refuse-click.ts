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
  readonly spec?: Terms | undefined;
  /** What {@link seenOf} gave when the card was shown. */
  readonly versionToken: string;
  readonly reason?: string | undefined;
  /** The OCPs that the question named as silent: each may already have the cluster. */
  readonly unreachableOcps?: readonly string[] | undefined;
}

/** Where the clusters of a part are now, in the order in which they would leave now. */
export interface Now {
  readonly locations: Places;
  readonly clusters: readonly string[];
  /** An OCP says what nobody expected, and has said so for less than a minute. */
  readonly isUnconfirmed?: boolean;
  /** The OCPs that may have a cluster by now, and do not answer. */
  readonly unreachableOcps?: readonly string[];
  /** The OCP of the last call is one of them. */
  readonly isOperationOcpUnreachable?: boolean;
}

export type Refusal =
  | NonNullable<ReturnType<typeof whyNot>>
  | 'stale-card'
  | 'reason-missing'
  | 'observation-unconfirmed'
  | 'requester-deactivated'
  | 'requester-unknown'
  | 'action-unavailable';

export type Decision = { readonly events: readonly EventBody[] } | { readonly refusal: Refusal };

/** What a button carries: the failures shown with it, and the parts that waited. If these have changed, the click is refused. */
export function seenOf({ migrations }: MoveRequest, kind: ActionKind): string {
  // Two people may vote at the same time.
  if (kind === 'approve' || kind === 'reject') return '';
  // One letter a part, since Slack allows 150 characters.
  const states = migrations.map((part) => {
    if (part.stallReason !== undefined) return 'h';
    return isWaiting(part) ? 'w' : '-';
  });
  const failures = migrations.flatMap(({ stallReason, history }) =>
    stallReason === undefined ? [] : (history.stall?.seq ?? []),
  );
  return [...states, Math.max(0, ...failures)].join('');
}

/** `now`: what was just read of each part that the action is about. */
export function decide(
  request: MoveRequest,
  action: Action,
  person: Person,
  now: ReadonlyMap<number, Now>,
): Decision {
  const { kind, versionToken, reason = '', spec = request.spec } = action;
  const { locations, unreachableOcps = [] } = now.get(partOnItsWay(request) ?? -1) ?? {};
  const refuse = (refusal: Refusal) => ({ refusal });
  const notAllowed = whyNot(request.spec.requester, kind, person);
  if (notAllowed !== undefined) return refuse(notAllowed);
  const isUnasked = unreachableOcps.some((ocp) => action.unreachableOcps?.includes(ocp) !== true);
  const isOther = JSON.stringify(spec) !== JSON.stringify(request.spec);
  if (isUnasked || isOther || versionToken !== seenOf(request, kind)) return refuse('stale-card');
  if ([...now.values()].some(({ isUnconfirmed }) => isUnconfirmed)) return refuse('observation-unconfirmed');
  // Slack may deliver a click twice.
  if (kind === 'approve' && hasApproved(request, person.id)) return { events: [] };
  if (!offers(request, locations).includes(kind)) return refuse('action-unavailable');
  if (kind === 'reject' && reason.trim() === '') return refuse('reason-missing');
  return { events: eventsOf(request, action, now) };
}

function eventsOf(
  request: MoveRequest,
  { kind, reason = '' }: Action,
  now: ReadonlyMap<number, Now>,
): EventBody[] {
  const at = partOnItsWay(request) ?? 0;
  const decided = (migration: number, action: Way, skip?: number[]): EventBody => {
    const {
      locations = {},
      clusters = request.migrations[migration]?.clusters ?? [],
      isOperationOcpUnreachable,
    } = now.get(migration) ?? {};
    const isGivenUp =
      isOperationOcpUnreachable && action !== 'retry' ? ({ isOcpAbandoned: true } as const) : {};
    return {
      migration,
      type: 'recovery-chosen',
      action,
      locations,
      clusters: [...clusters],
      ...(skip && { skip }),
      ...isGivenUp,
    };
  };
  switch (kind) {
    case 'approve':
      return [{ type: 'approved' }];
    case 'reject':
      return [{ type: 'closed', outcome: 'rejected', reason: reason.trim() }];
    case 'cancel':
      return [{ type: 'closed', outcome: 'canceled' }];
    case 'pause':
      return [{ type: 'paused' }];
    case 'resume':
      return [{ type: 'resumed' }];
    case 'retry':
    case 'roll-back':
    case 'roll-forward':
      return [decided(at, kind)];
    case 'skip': {
      const part = request.migrations[at];
      return [decided(at, 'retry', part && skippable(part).map(({ id }) => id))];
    }
    case 'retry-blocked':
      return heldUp(request).map((part) => decided(part, 'retry'));
    case 'hand-off':
      return [{ migration: at, type: 'ended', outcome: 'handed-off' }];
  }
}
