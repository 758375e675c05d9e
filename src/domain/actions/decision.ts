/** Decides the result of a user's action: events to store, or a denial. */

import { isPending } from '../migration/migration.ts';
import type { ClusterLocations, EventBody, RecoveryAction, RequestSpec } from '../request/events.ts';
import { findActiveMigrationIndex, hasApproved, type MigrationRequest } from '../request/request.ts';
import { type Actor, checkPermission } from './permissions.ts';
import {
  type ActionKind,
  getAvailableActions,
  listBlockedIndexes,
  listSkippableSubtasks,
} from './recovery.ts';

/** An action that a user submitted, with what they had been shown at the time. */
export interface ActionInput {
  readonly kind: ActionKind;
  /** The spec that the user read before approving. */
  readonly spec?: RequestSpec | undefined;
  /** The result of {@link createVersionToken} when the card was rendered. */
  readonly versionToken: string;
  readonly reason?: string | undefined;
  /** The unreachable OCPs that the confirmation modal warned about. Each may already manage the cluster. */
  readonly unreachableOcps?: readonly string[] | undefined;
}

/** A fresh observation of a migration's clusters. `clusters` is in the current move-out order. */
export interface CurrentLocations {
  readonly locations: ClusterLocations;
  readonly clusters: readonly string[];
  /** Whether the observation is unexpected and has lasted less than a minute. */
  readonly isUnconfirmed?: boolean;
  /** The unreachable OCPs that may manage one of the clusters by now. */
  readonly unreachableOcps?: readonly string[];
  /** Whether the OCP of the open operation is among them. */
  readonly isOperationOcpUnreachable?: boolean;
}

/** Why an action was denied. */
export type Denial =
  | NonNullable<ReturnType<typeof checkPermission>>
  | 'stale-card'
  | 'reason-missing'
  | 'observation-unconfirmed'
  | 'requester-deactivated'
  | 'requester-unknown'
  | 'action-unavailable';

/** The events that an action produces, or the reason why it is denied. */
export type ActionDecision = { readonly events: readonly EventBody[] } | { readonly denial: Denial };

/**
 * Creates the token that a button carries. It encodes which migrations are stalled or pending, and the latest
 * failure. A click is denied if the token has changed since.
 */
export function createVersionToken({ migrations }: MigrationRequest, kind: ActionKind): string {
  // Approvers may decide at the same time without invalidating each other's cards.
  if (kind === 'approve' || kind === 'reject') return '';
  // Each migration gets one character, because Slack allows only 150.
  const states = migrations.map((migration) => {
    if (migration.stallReason !== undefined) return 'h';
    return isPending(migration) ? 'w' : '-';
  });
  const failureSeqs = migrations.flatMap(({ stallReason, history }) =>
    stallReason === undefined ? [] : (history.stall?.seq ?? []),
  );
  return [...states, Math.max(0, ...failureSeqs)].join('');
}

/**
 * Checks an action against the user's permissions and the request's current state.
 *
 * @param observations A fresh observation of each migration that the action affects, by index.
 */
export function decideAction(
  request: MigrationRequest,
  action: ActionInput,
  actor: Actor,
  observations: ReadonlyMap<number, CurrentLocations>,
): ActionDecision {
  const { kind, versionToken, reason = '', spec = request.spec } = action;
  const { locations, unreachableOcps = [] } = observations.get(findActiveMigrationIndex(request) ?? -1) ?? {};
  const deny = (denial: Denial) => ({ denial });
  const permissionDenial = checkPermission(request.spec.requester, kind, actor);
  if (permissionDenial !== undefined) return deny(permissionDenial);
  const hasUnacknowledgedOcp = unreachableOcps.some((ocp) => action.unreachableOcps?.includes(ocp) !== true);
  const hasSpecChanged = JSON.stringify(spec) !== JSON.stringify(request.spec);
  if (hasUnacknowledgedOcp || hasSpecChanged || versionToken !== createVersionToken(request, kind))
    return deny('stale-card');
  if ([...observations.values()].some(({ isUnconfirmed }) => isUnconfirmed))
    return deny('observation-unconfirmed');
  // Slack may deliver a click twice.
  if (kind === 'approve' && hasApproved(request, actor.id)) return { events: [] };
  if (!getAvailableActions(request, locations).includes(kind)) return deny('action-unavailable');
  if (kind === 'reject' && reason.trim() === '') return deny('reason-missing');
  return { events: toActionEvents(request, action, observations) };
}

function toActionEvents(
  request: MigrationRequest,
  { kind, reason = '' }: ActionInput,
  observations: ReadonlyMap<number, CurrentLocations>,
): EventBody[] {
  const activeIndex = findActiveMigrationIndex(request) ?? 0;
  const toRecoveryEvent = (migration: number, action: RecoveryAction, skip?: number[]): EventBody => {
    const {
      locations = {},
      clusters = request.migrations[migration]?.clusters ?? [],
      isOperationOcpUnreachable,
    } = observations.get(migration) ?? {};
    const abandonment =
      isOperationOcpUnreachable && action !== 'retry' ? ({ isOcpAbandoned: true } as const) : {};
    return {
      migration,
      type: 'recovery-chosen',
      action,
      locations,
      clusters: [...clusters],
      ...(skip && { skip }),
      ...abandonment,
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
      return [toRecoveryEvent(activeIndex, kind)];
    case 'skip': {
      const migration = request.migrations[activeIndex];
      return [
        toRecoveryEvent(
          activeIndex,
          'retry',
          migration && listSkippableSubtasks(migration).map(({ id }) => id),
        ),
      ];
    }
    case 'retry-blocked':
      return listBlockedIndexes(request).map((index) => toRecoveryEvent(index, 'retry'));
    case 'hand-off':
      return [{ migration: activeIndex, type: 'ended', outcome: 'handed-off' }];
  }
}
