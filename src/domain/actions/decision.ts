/** Decides what a click on a button leads to: events to store, or a refusal. */

import { isPending } from '../migration/migration.ts';
import type { ClusterLocations, EventBody, RecoveryAction, RequestSpec } from '../request/events.ts';
import { findActiveMigrationIndex, hasApproved, type MigrationRequest } from '../request/request.ts';
import {
  type ActionKind,
  getAvailableActions,
  listBlockedIndexes,
  listSkippableSubtasks,
} from './available-actions.ts';
import { type Actor, checkPermission } from './permissions.ts';

export interface ActionInput {
  readonly kind: ActionKind;
  /** The terms that the person read before approving. */
  readonly spec?: RequestSpec | undefined;
  /** What {@link createVersionToken} gave when the card was shown. */
  readonly versionToken: string;
  readonly reason?: string | undefined;
  /** The OCPs that the question named as silent: each may already have the cluster. */
  readonly unreachableOcps?: readonly string[] | undefined;
}

/** Where the clusters of a part are now, in the order in which they would leave now. */
export interface CurrentLocations {
  readonly locations: ClusterLocations;
  readonly clusters: readonly string[];
  /** An OCP says what nobody expected, and has said so for less than a minute. */
  readonly isUnconfirmed?: boolean;
  /** The OCPs that may have a cluster by now, and do not answer. */
  readonly unreachableOcps?: readonly string[];
  /** The OCP of the last call is one of them. */
  readonly isOperationOcpUnreachable?: boolean;
}

export type Denial =
  | NonNullable<ReturnType<typeof checkPermission>>
  | 'stale-card'
  | 'reason-missing'
  | 'observation-unconfirmed'
  | 'requester-deactivated'
  | 'requester-unknown'
  | 'action-unavailable';

export type ActionDecision = { readonly events: readonly EventBody[] } | { readonly refusal: Denial };

/** What a button carries: the failures shown with it, and the parts that waited. If these have changed, the click is refused. */
export function createVersionToken({ migrations }: MigrationRequest, kind: ActionKind): string {
  // Two people may vote at the same time.
  if (kind === 'approve' || kind === 'reject') return '';
  // One letter a part, since Slack allows 150 characters.
  const states = migrations.map((part) => {
    if (part.stallReason !== undefined) return 'h';
    return isPending(part) ? 'w' : '-';
  });
  const failures = migrations.flatMap(({ stallReason, history }) =>
    stallReason === undefined ? [] : (history.stall?.seq ?? []),
  );
  return [...states, Math.max(0, ...failures)].join('');
}

/** `now`: what was just read of each part that the action is about. */
export function decideAction(
  request: MigrationRequest,
  action: ActionInput,
  person: Actor,
  now: ReadonlyMap<number, CurrentLocations>,
): ActionDecision {
  const { kind, versionToken, reason = '', spec = request.spec } = action;
  const { locations, unreachableOcps = [] } = now.get(findActiveMigrationIndex(request) ?? -1) ?? {};
  const refuse = (refusal: Denial) => ({ refusal });
  const notAllowed = checkPermission(request.spec.requester, kind, person);
  if (notAllowed !== undefined) return refuse(notAllowed);
  const isUnasked = unreachableOcps.some((ocp) => action.unreachableOcps?.includes(ocp) !== true);
  const isOther = JSON.stringify(spec) !== JSON.stringify(request.spec);
  if (isUnasked || isOther || versionToken !== createVersionToken(request, kind)) return refuse('stale-card');
  if ([...now.values()].some(({ isUnconfirmed }) => isUnconfirmed)) return refuse('observation-unconfirmed');
  // Slack may deliver a click twice.
  if (kind === 'approve' && hasApproved(request, person.id)) return { events: [] };
  if (!getAvailableActions(request, locations).includes(kind)) return refuse('action-unavailable');
  if (kind === 'reject' && reason.trim() === '') return refuse('reason-missing');
  return { events: toActionEvents(request, action, now) };
}

function toActionEvents(
  request: MigrationRequest,
  { kind, reason = '' }: ActionInput,
  now: ReadonlyMap<number, CurrentLocations>,
): EventBody[] {
  const at = findActiveMigrationIndex(request) ?? 0;
  const decided = (migration: number, action: RecoveryAction, skip?: number[]): EventBody => {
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
      return [decided(at, 'retry', part && listSkippableSubtasks(part).map(({ id }) => id))];
    }
    case 'retry-blocked':
      return listBlockedIndexes(request).map((part) => decided(part, 'retry'));
    case 'hand-off':
      return [{ migration: at, type: 'ended', outcome: 'handed-off' }];
  }
}
