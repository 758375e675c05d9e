/** Decides the result of a user's action: events to store, or a denial. */

import type { ActionKind, EventBody, RequestSpec } from '../events/events.ts';
import type { FollowUpRef } from '../events/follow-up-ref.ts';
import { includesFollowUp } from '../follow-up/follow-up.ts';
import { needsReason } from '../follow-up/follow-up-rules.ts';
import { listFollowUps } from '../follow-up/open-follow-ups.ts';
import { isPending } from '../migration/migration.ts';
import { findActiveMigrationIndex, hasApproved, type MigrationRequest } from '../request/request.ts';
import type { CurrentLocations } from './actions.ts';
import { ACTIONS, getAvailableActions } from './actions.ts';
import { type Actor, checkPermission } from './permissions.ts';

/** An action that a user submitted, with what they had been shown at the time. */
export interface ActionInput {
  readonly kind: ActionKind;
  /** The spec that the user read before approving. */
  readonly spec?: RequestSpec | undefined;
  /** The result of {@link createVersionToken} when the card was rendered. */
  readonly versionToken: string;
  readonly reason?: string | undefined;
  /** Whether Continue Without Backups also applies to the rest of the request. */
  readonly coversRest?: boolean;
  /** The follow-ups to close. */
  readonly followUps?: readonly FollowUpRef[];
  /** The unreachable OCPs that the confirmation modal warned about. Each may already manage the cluster. */
  readonly unreachableOcps?: readonly string[] | undefined;
}

export type Denial =
  | NonNullable<ReturnType<typeof checkPermission>>
  | 'stale-card'
  | 'reason-missing'
  | 'observation-unconfirmed'
  | 'requester-deactivated'
  | 'requester-unknown'
  | 'action-unavailable';

export type ActionDecision = { readonly events: readonly EventBody[] } | { readonly denial: Denial };

/**
 * Creates the token that a button carries. It encodes which migrations are stalled or pending, which one the buttons
 * act on, and the latest failure. A click is denied if the token has changed since.
 */
export function createVersionToken({ migrations }: MigrationRequest, kind: ActionKind): string {
  // Approvers may decide at the same time without invalidating each other's cards, and follow-ups are closed by name.
  if (ACTIONS[kind].role === 'approver' || kind === 'close-follow-ups') return '';
  // Each migration gets one character, because Slack allows only 150.
  const states = migrations.map((migration) => {
    if (migration.stallReason !== undefined) return 'h';
    return isPending(migration) ? 'w' : '-';
  });
  const failureSeqs = migrations.flatMap(({ stallReason, history }) =>
    stallReason === undefined ? [] : (history.stall?.seq ?? []),
  );
  return [findActiveMigrationIndex({ migrations }), ...states, Math.max(0, ...failureSeqs)].join('');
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
  const { kind, versionToken, reason = '', spec = request.spec, unreachableOcps: waivedOcps = [] } = action;
  const { locations, unreachableOcps = [] } = observations.get(findActiveMigrationIndex(request) ?? -1) ?? {};
  const deny = (denial: Denial) => ({ denial });
  const permissionDenial = checkPermission(request.spec.requester, kind, actor);
  if (permissionDenial !== undefined) return deny(permissionDenial);
  const hasUnacknowledgedOcp = unreachableOcps.some((ocp) => !waivedOcps.includes(ocp));
  const hasSpecChanged = JSON.stringify(spec) !== JSON.stringify(request.spec);
  if (hasUnacknowledgedOcp || hasSpecChanged || versionToken !== createVersionToken(request, kind)) {
    return deny('stale-card');
  }
  if ([...observations.values()].some(({ isUnconfirmed }) => isUnconfirmed)) {
    return deny('observation-unconfirmed');
  }
  // Slack may deliver a click twice.
  if (kind === 'approve' && hasApproved(request, actor.id)) return { events: [] };
  if (!getAvailableActions(request, locations).includes(kind)) return deny('action-unavailable');
  const open = listFollowUps(request);
  const followUps = (action.followUps ?? []).filter((followUp) => includesFollowUp(open, followUp));
  if (kind === 'close-follow-ups' && followUps.length === 0) return deny('action-unavailable');
  const isReasonRequired = kind === 'reject' || followUps.some((followUp) => needsReason(followUp, spec));
  if (isReasonRequired && reason.trim() === '') return deny('reason-missing');

  const events = ACTIONS[kind].toEvents(request, {
    reason: reason.trim(),
    followUps,
    coversRest: action.coversRest,
    waivedOcps,
    observations,
  });
  return { events: events.map((event) => ({ action: kind, ...event })) };
}
