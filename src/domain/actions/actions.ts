/** The table of actions: who may take each one, when a request offers it, and what it stores. */

import {
  ACTION_KINDS,
  type ActionKind,
  type ClusterLocations,
  type EventBody,
  type RecoveryAction,
  type RecoveryChosenEvent,
} from '../events/events.ts';
import type { FollowUpRef } from '../events/follow-up-ref.ts';
import { isDue } from '../follow-up/follow-up.ts';
import { listFollowUps } from '../follow-up/open-follow-ups.ts';
import type { Migration } from '../migration/migration.ts';
import { choosesDestination, findCompetingOcp, isPending, isReadyToStart } from '../migration/migration.ts';
import {
  findActiveMigration,
  findActiveMigrationIndex,
  getMigration,
  isPausedAfterDowntime,
  type MigrationRequest,
} from '../request/request.ts';
import {
  findTakeoverNeedingInput,
  isMoveOutIrreversible,
  listBlockedIndexes,
  listRecoveryActions,
  listSkippableSubtasks,
} from './recovery.ts';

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

interface ActionContext {
  readonly request: MigrationRequest;
  /** The migration that has left the source, if there is one. */
  readonly active: Migration | undefined;
  readonly recoveryActions: readonly RecoveryAction[];
  /** Whether a migration has yet to start. */
  readonly hasPending: boolean;
}

interface ActionSubmission {
  /** What the user typed, or an empty string. */
  readonly reason: string;
  /** The follow-ups that the user has selected, and that are still open. */
  readonly followUps: FollowUpRef[];
  /** Whether Continue Without Backups also applies to the rest of the request. */
  readonly coversRest?: boolean | undefined;
  /** The silent or inconclusive OCPs that the confirmation named. */
  readonly waivedOcps: readonly string[];
  /** A fresh observation of each migration in {@link ActionRule.listObserved}, by index. */
  readonly observations: ReadonlyMap<number, CurrentLocations>;
}

interface ActionRule {
  /** An approver cannot be the requester. An operator is anyone who may request or approve. */
  readonly role: 'approver' | 'operator';
  isAvailable(context: ActionContext): boolean;
  /** Lists the indexes of the migrations that must be observed before the action is decided. */
  listObserved?(request: MigrationRequest): readonly number[];
  /** Whether the action has no risk and no input now, so that it needs no confirmation. */
  isHarmless?(request: MigrationRequest): boolean;
  toEvents(request: MigrationRequest, submission: ActionSubmission): EventBody[];
}

const isAwaitingApproval = ({ request }: ActionContext) =>
  !request.isApproved && request.termination === undefined;

/** The rule of each action. `decideAction` applies it to a click. */
export const ACTIONS: Readonly<Record<ActionKind, ActionRule>> = {
  approve: { role: 'approver', isAvailable: isAwaitingApproval, toEvents: () => [{ type: 'approved' }] },
  reject: {
    role: 'approver',
    isAvailable: isAwaitingApproval,
    toEvents: (_, { reason }) => [{ type: 'terminated', outcome: 'rejected', reason }],
  },
  retry: {
    ...defineRecovery('retry'),
    isHarmless: (request) =>
      !needsOcpCheck(request, 'retry') && findTakeoverNeedingInput('retry', request) === undefined,
  },
  resend: defineRecovery('resend'),
  'take-over-anyway': defineRecovery('take-over-anyway'),
  'roll-back': {
    ...defineRecovery('roll-back'),
    isAvailable: ({ active, recoveryActions }) =>
      recoveryActions.includes('roll-back') && !isMoveOutIrreversible(active),
  },
  'roll-forward': defineRecovery('roll-forward'),
  skip: {
    ...defineRecovery('skip'),
    isAvailable: ({ active }) => active !== undefined && listSkippableSubtasks(active).length > 0,
  },
  'retry-blocked': {
    ...defineRecovery('retry-blocked', listBlockedIndexes),
    isAvailable: ({ request }) => listBlockedIndexes(request).length > 0,
    isHarmless: (request) => findTakeoverNeedingInput('retry-blocked', request) === undefined,
  },
  'retry-backups': { ...defineBackupRecovery('retry-backups'), isHarmless: () => true },
  'skip-backups': defineBackupRecovery('skip-backups'),
  resume: {
    role: 'operator',
    isAvailable: ({ request, active, hasPending }) =>
      request.isApproved && hasPending && request.paused !== undefined && active === undefined,
    // Resume needs a confirmation if it would start a migration, or if the data may come from an old backup.
    isHarmless: (request) => !isPausedAfterDowntime(request) && !request.migrations.some(isReadyToStart),
    toEvents: () => [{ type: 'resumed' }],
  },
  pause: {
    role: 'operator',
    isAvailable: ({ request, hasPending }) =>
      request.isApproved && hasPending && request.paused === undefined,
    toEvents: () => [{ type: 'paused' }],
  },
  cancel: {
    role: 'operator',
    isAvailable: ({ hasPending }) => hasPending,
    toEvents: () => [{ type: 'terminated', outcome: 'canceled' }],
  },
  'hand-off': {
    role: 'operator',
    isAvailable: ({ active }) => active !== undefined,
    toEvents: (request) =>
      listActiveIndex(request).map((migrationIndex) => ({
        migrationIndex,
        type: 'ended',
        outcome: 'handed-off',
      })),
  },
  'close-follow-ups': {
    role: 'operator',
    isAvailable: ({ request }) => listFollowUps(request).some(isDue),
    toEvents: (_, { followUps, reason }) => [{ type: 'follow-ups-closed', followUps, reason }],
  },
};

/**
 * Lists the actions that a request currently offers.
 *
 * @param locations Where the clusters of the active migration were last observed.
 */
export function getAvailableActions(
  request: MigrationRequest,
  locations?: ClusterLocations,
): readonly ActionKind[] {
  // Several rules ask the same questions, so those are answered once.
  const active = findActiveMigration(request);
  const context = {
    request,
    active,
    recoveryActions: active === undefined ? [] : listRecoveryActions(active, locations),
    hasPending: request.migrations.some(isPending),
  };
  return ACTION_KINDS.filter((kind) => ACTIONS[kind].isAvailable(context));
}

/**
 * Whether the OCPs must be observed before an action is confirmed, because another one may manage the cluster by now.
 */
export function needsOcpCheck(request: MigrationRequest, kind: ActionKind): boolean {
  const observed = ACTIONS[kind].listObserved?.(request) ?? [];
  return observed.some((index) => findCompetingOcp(getMigration(request, index), kind) !== undefined);
}

function listActiveIndex(request: MigrationRequest): number[] {
  const index = findActiveMigrationIndex(request);
  return index === undefined ? [] : [index];
}

/**
 * Creates the rule of a recovery action. Any operator may take it when `listRecoveryActions` offers it. Each migration
 * that it applies to is observed first, and gets a `recovery-chosen` event.
 *
 * @param listIndexes Lists those migrations. By default, that is the active one.
 */
function defineRecovery(
  action: RecoveryAction,
  listIndexes: (request: MigrationRequest) => readonly number[] = listActiveIndex,
): ActionRule {
  return {
    role: 'operator',
    isAvailable: ({ recoveryActions }) => recoveryActions.includes(action),
    listObserved: listIndexes,
    toEvents: (request, { observations, waivedOcps }) =>
      listIndexes(request).map((index) => ({
        migrationIndex: index,
        ...toRecoveryEvent(getMigration(request, index), action, waivedOcps, observations.get(index)),
      })),
  };
}

/** Creates the rule of a recovery action for missing backups. It moves no cluster, so no OCP is observed for it. */
function defineBackupRecovery(action: RecoveryAction): ActionRule {
  return {
    ...defineRecovery(action),
    listObserved: () => [],
    toEvents: (request, { coversRest }) => {
      const index = findActiveMigrationIndex(request);
      if (index === undefined) return [];

      // Each decision replaces the waived OCPs. This one asks nothing about them, so it repeats the earlier waiver.
      const migration = getMigration(request, index);
      const event = {
        migrationIndex: index,
        ...toRecoveryEvent(migration, action, migration.waivedOcps ?? []),
      };
      return [coversRest ? { ...event, coversRest } : event];
    },
  };
}

/**
 * Builds the event that records an operator's choice for one migration.
 *
 * @param waivedOcps The names of the OCPs that the operator goes on without.
 * @param observation Where the clusters are now. Without it, the recorded locations and order stay.
 */
function toRecoveryEvent(
  migration: Migration,
  action: RecoveryAction,
  waivedOcps: readonly string[],
  observation?: CurrentLocations,
): RecoveryChosenEvent {
  // The move-out order is replaced too, because primary and standby may have switched roles.
  const locations = observation?.locations ?? {};
  const clusters = [...(observation?.clusters ?? migration.clusters)];
  let event: RecoveryChosenEvent = { type: 'recovery-chosen', action, locations, clusters };

  if (action === 'skip') event = { ...event, skip: listSkippableSubtasks(migration).map(({ id }) => id) };
  if (waivedOcps.length > 0) event = { ...event, waivedOcps };

  // An open operation normally keeps the migration waiting until its OCP reports the result. If that OCP is
  // unreachable, an operator who rolls back or forward goes on without it. A mere retry still waits for it.
  if (observation?.isOperationOcpUnreachable && choosesDestination(action)) {
    event = { ...event, isOcpAbandoned: true };
  }
  return event;
}
