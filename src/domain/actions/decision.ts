import type { ActionKind, EventBody, RequestSpec } from '../events/events.ts';
import type { FollowUpRef } from '../events/follow-up-ref.ts';
import { includesFollowUp, isDue } from '../follow-up/follow-up.ts';
import { needsReason } from '../follow-up/follow-up-rules.ts';
import { listFollowUps } from '../follow-up/open-follow-ups.ts';
import { isPending } from '../migration/migration.ts';
import { findActiveMigrationIndex, hasApproved, type MigrationRequest } from '../request/request.ts';
import type { CurrentLocations } from './actions.ts';
import { ACTIONS, getAvailableActions } from './actions.ts';
import { type Actor, checkPermission, type PermissionDenial } from './permissions.ts';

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
  | PermissionDenial
  | 'stale-card'
  | 'reason-missing'
  | 'observation-unconfirmed'
  | 'requester-deactivated'
  | 'requester-unknown'
  | 'action-unavailable';

/** The events to store for an action, which may be none if it has been taken already, or why it is denied. */
export type ActionDecision =
  | { readonly kind: 'allowed'; readonly events: readonly EventBody[] }
  | { readonly kind: 'denied'; readonly denial: Denial };

/**
 * Creates the token that a button carries, which stands for the state that the user saw. A click is denied if the token
 * has changed since. Posted buttons keep their tokens across upgrades, so the format must not change.
 *
 * @returns The index of the active migration if there is one, a letter for each migration, and the sequence number of
 * the latest failure. In `1-hw17`, the first migration has ended, the second stalled at event 17, and the third waits.
 */
export function createVersionToken({ migrations }: MigrationRequest, kind: ActionKind): string {
  // These actions need no token. Approvers decide about the spec, which never changes, and must not invalidate each
  // other's cards. Follow-ups are closed by name, so a click cannot apply to one that the user has not seen.
  if (ACTIONS[kind].role === 'approver' || kind === 'close-follow-ups') return '';

  const activeIndex = findActiveMigrationIndex({ migrations }) ?? '';

  // Each migration gets one character, because Slack allows only 150 in a menu option's value.
  const letters = migrations.map((migration) => {
    if (migration.stallReason !== undefined) return 'h';
    return isPending(migration) ? 'w' : '-';
  });

  // If a task fails again after a retry, only this number tells the new stall from the one that the user saw.
  const stalled = migrations.filter(({ stallReason }) => stallReason !== undefined);
  const latestFailureSeq = Math.max(0, ...stalled.map(({ history }) => history.stall?.seq ?? 0));

  return `${activeIndex}${letters.join('')}${latestFailureSeq}`;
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
  const { kind, coversRest } = action;
  const permissionDenial = checkPermission(request.spec.requester, kind, actor);
  if (permissionDenial !== undefined) return { kind: 'denied', denial: permissionDenial };

  const activeIndex = findActiveMigrationIndex(request);
  const activeObservation = activeIndex === undefined ? undefined : observations.get(activeIndex);
  if (hasChangedSinceShown(request, action, activeObservation)) {
    return { kind: 'denied', denial: 'stale-card' };
  }

  // An unexpected observation may come from a stale cluster list, so no action builds on it until it has lasted.
  if ([...observations.values()].some(({ isUnconfirmed }) => isUnconfirmed)) {
    return { kind: 'denied', denial: 'observation-unconfirmed' };
  }

  // Slack may deliver a click twice. The second approval is no error, but must not count.
  if (kind === 'approve' && hasApproved(request, actor.id)) return { kind: 'allowed', events: [] };

  const availableActions = getAvailableActions(request, activeObservation?.locations);
  if (!availableActions.includes(kind)) return { kind: 'denied', denial: 'action-unavailable' };

  const dueFollowUps = listFollowUps(request).filter(isDue);
  const followUps = (action.followUps ?? []).filter((followUp) => includesFollowUp(dueFollowUps, followUp));
  if (kind === 'close-follow-ups' && followUps.length === 0) {
    return { kind: 'denied', denial: 'action-unavailable' };
  }

  const reason = action.reason?.trim() ?? '';
  const isReasonRequired =
    kind === 'reject' || followUps.some((followUp) => needsReason(followUp, request.spec));
  if (isReasonRequired && reason === '') return { kind: 'denied', denial: 'reason-missing' };

  // By confirming, the user has agreed to go on without the OCPs that the dialog named.
  const waivedOcps = action.unreachableOcps ?? [];
  const events = ACTIONS[kind].toEvents(request, { reason, followUps, coversRest, waivedOcps, observations });

  // Each event names its action, which makes it an entry of the decision log.
  return { kind: 'allowed', events: events.map((event) => ({ action: kind, ...event })) };
}

/**
 * Whether the situation differs from what the card or the confirmation showed the user.
 *
 * @param observation A fresh observation of the active migration, if the action needs one.
 */
function hasChangedSinceShown(
  request: MigrationRequest,
  action: ActionInput,
  observation: CurrentLocations | undefined,
): boolean {
  // The user has not agreed to go on without an OCP that the confirmation did not name.
  const unreachableOcps = observation?.unreachableOcps ?? [];
  if (unreachableOcps.some((ocpName) => !action.unreachableOcps?.includes(ocpName))) return true;

  // An approval is checked against the spec that the user read, because its token is always empty.
  if (action.spec !== undefined && JSON.stringify(action.spec) !== JSON.stringify(request.spec)) return true;

  return action.versionToken !== createVersionToken(request, action.kind);
}
