/** Folds the events of a request into its current state. */

import { formatError } from '../../lib/errors.ts';
import { getClusterKey } from '../cluster/cluster.ts';
import type {
  MigrationEvent,
  PauseCause,
  RequestEvent,
  StoredLifecycleEvent,
  StoredMigrationEvent,
} from '../events/events.ts';
import { includesFollowUp } from '../follow-up/follow-up.ts';
import { deriveFollowUps } from '../follow-up/open-follow-ups.ts';
import { EMPTY_HISTORY } from '../migration/history.ts';
import { foldHistory } from '../migration/history-fold.ts';
import {
  createMigrationState,
  hasSucceeded,
  isPending,
  isUnfinished,
  type Migration,
  mayHaveLeftSource,
} from '../migration/migration.ts';
import { foldMigration } from '../migration/migration-fold.ts';
import { isCanaryPending } from './canary.ts';
import { toDecision } from './decision-log.ts';
import { countMissingApprovals, getClusterSpec, getMigration, type MigrationRequest } from './request.ts';
import { selectNextMigration, shouldPauseRequest } from './sequencing.ts';
import { getResultKey, listUnapprovedResults } from './unapproved-results.ts';

/** Thrown for a sequence of events that Moveout never writes. The data is corrupt or from another version. */
export class InvalidHistoryError extends Error {
  override readonly name = 'InvalidHistoryError';
}

/**
 * Builds a request from its complete event log.
 *
 * @throws {InvalidHistoryError} If the sequence of events is impossible.
 */
export function foldRequest(id: string, events: readonly RequestEvent[]): MigrationRequest {
  const [first, ...rest] = events;
  if (first?.type !== 'requested') throw new InvalidHistoryError(`${id}: the first event is not "requested"`);
  const { at, spec } = first;
  const destination = spec.target === undefined ? 'none' : 'target';
  const migrations = spec.migrations.map((clusterSpecs) => ({
    ...createMigrationState(clusterSpecs.map(getClusterKey), destination),
    clusterSpecs,
    history: EMPTY_HISTORY,
  }));

  return rest.reduce(applyEvent, {
    id,
    seq: 1,
    spec,
    requestedAt: at,
    since: at,
    migrations,
    isApproved: false,
    isReminded: false,
    approvals: [],
    decisions: [],
    checks: {},
    proxyChecks: {},
    requestedProxies: [],
    closedFollowUps: [],
  });
}

/**
 * Applies one event to a request.
 *
 * @throws {InvalidHistoryError} If the event is impossible in the request's state.
 */
export function applyEvent(before: MigrationRequest, event: RequestEvent): MigrationRequest {
  const decision = toDecision(event, before);
  const decisions = decision === undefined ? before.decisions : [...before.decisions, decision];
  const request = { ...before, seq: before.seq + 1, decisions };
  try {
    const after =
      'migration' in event ? applyMigrationEvent(request, event) : applyLifecycleEvent(request, event);
    const settled = endIfComplete(pauseIfWorse(before, after, event), event.at);
    return updateProxyWait(settled, event);
  } catch (error) {
    const reason = formatError(error);
    throw new InvalidHistoryError(
      `${before.id}: event ${request.seq} "${event.type}" is invalid (${reason})`,
      {
        cause: error,
      },
    );
  }
}

function pauseIfWorse(
  before: MigrationRequest,
  after: MigrationRequest,
  { type, at }: RequestEvent,
): MigrationRequest {
  const mayPause = (type === 'ended' || type === 'cluster-checked') && after.migrations.some(isPending);
  if (!mayPause || after.paused?.some(({ isUnapproved }) => isUnapproved)) return after;
  const known = listUnapprovedResults(before).map(getResultKey);
  // A pause would only keep an OBProxy out for longer.
  const isWorse = listUnapprovedResults(after).some(
    (result) => result.proxy === undefined && !known.includes(getResultKey(result)),
  );
  return isWorse ? addPause(after, { by: 'moveout', at, isUnapproved: true }) : after;
}

/** Begins the wait for OBProxies, or ends it once they have left or its migration is no longer due. */
function updateProxyWait(request: MigrationRequest, event: RequestEvent): MigrationRequest {
  if (event.type === 'proxy-move-out-requested') return beginProxyWait(request, event);
  if (request.proxyWait === undefined) return request;

  const isDue = event.type !== 'scheduled' && selectNextMigration(request) === request.proxyWait.migration;
  if (isDue && event.type !== 'proxies-left') return request;
  // The wait was planned, so it does not count as a late start of the migrations that follow.
  return { ...request, proxyWait: undefined, since: event.at };
}

function beginProxyWait(
  request: MigrationRequest,
  { migration, migrations, proxies, at, until }: Extract<RequestEvent, { type: 'proxy-move-out-requested' }>,
): MigrationRequest {
  // Earlier checks and confirmations say nothing about the move-out that is now asked for.
  const otherChecks = Object.entries(request.proxyChecks).filter(([name]) => !proxies.includes(name));
  return {
    ...request,
    since: at,
    proxyWait: { migration, proxies, since: at, until },
    currentGroup: migrations,
    requestedProxies: [...new Set([...request.requestedProxies, ...proxies])],
    proxyChecks: Object.fromEntries(otherChecks),
    closedFollowUps: request.closedFollowUps.filter(
      ({ proxy }) => proxy === undefined || !proxies.includes(proxy),
    ),
  };
}

function endIfComplete(request: MigrationRequest, at: string): MigrationRequest {
  const migrations = request.closed === undefined ? request.migrations : request.migrations.map(endIfPending);
  const hasJustEnded = request.endedAt === undefined && !migrations.some(isUnfinished);
  return { ...request, migrations, ...(hasJustEnded && { endedAt: at }) };
}

/** Ends a pending migration of a closed request as `not-migrated`, so that no button can start it. */
function endIfPending(migration: Migration): Migration {
  return isPending(migration) ? { ...migration, outcome: 'not-migrated' } : migration;
}

function applyLifecycleEvent(request: MigrationRequest, event: StoredLifecycleEvent): MigrationRequest {
  const { at, actor } = event;
  switch (event.type) {
    case 'requested':
      throw new Error('the request already exists');
    case 'approved': {
      const approvals = [...request.approvals, { user: actor, at }];
      const isApproved = countMissingApprovals({ ...request, approvals }) === 0;
      return { ...request, approvals, since: at, isApproved };
    }
    case 'reminded':
      return { ...request, isReminded: true };
    case 'closed':
      return { ...request, closed: { ...event, by: actor } };
    case 'paused':
      return addPause(request, { by: actor, at, downSince: event.downSince });
    case 'cluster-checked':
      return applyCheck(request, event);
    case 'proxy-checked':
      return applyProxyCheck(request, event);
    case 'follow-ups-closed':
      return { ...request, closedFollowUps: [...request.closedFollowUps, ...event.followUps] };
    case 'upgraded':
      return {
        ...request,
        paused: event.pauses.length > 0 ? event.pauses : undefined,
        closedFollowUps: [...request.closedFollowUps, ...event.settledFollowUps],
      };
    case 'resumed':
      return {
        ...request,

        paused: undefined,
        since: at,
        migrations: request.migrations.map(resetFailures),
      };
  }
}

function applyCheck(
  before: MigrationRequest,
  { cluster, check, at }: Extract<RequestEvent, { type: 'cluster-checked' }>,
): MigrationRequest {
  const last = before.checks[cluster];
  const since = last !== undefined && last.ocps?.join() === check.ocps?.join() ? last.since : at;
  return forgetFixedFollowUps({
    ...before,
    checks: { ...before.checks, [cluster]: { ...check, at, since } },
  });
}

function applyProxyCheck(
  request: MigrationRequest,
  { proxy, check }: Extract<RequestEvent, { type: 'proxy-checked' }>,
): MigrationRequest {
  // While Moveout still asks for its move-out, an OBProxy that reappears in the source does not count as taken over.
  const isStillAwaited = check.isInSource && request.proxyWait?.proxies.includes(proxy);
  const current = isStillAwaited ? { ...check, hasLeft: false } : check;
  return forgetFixedFollowUps({ ...request, proxyChecks: { ...request.proxyChecks, [proxy]: current } });
}

/** A user closes what they see. If that is fixed and later recurs, it is news. */
function forgetFixedFollowUps(request: MigrationRequest): MigrationRequest {
  const remaining = deriveFollowUps(request);
  return {
    ...request,
    closedFollowUps: request.closedFollowUps.filter((closed) => includesFollowUp(remaining, closed)),
  };
}

/** A migration that recovered during a pause gets two new hours if it fails again after Resume. */
function resetFailures(migration: Migration): Migration {
  if (migration.stallReason !== undefined || migration.history.firstFailureAt === undefined) return migration;
  return { ...migration, history: { ...migration.history, firstFailureAt: undefined } };
}

function applyMigrationEvent(request: MigrationRequest, event: StoredMigrationEvent): MigrationRequest {
  const before = getMigration(request, event.migration);
  const state = foldMigration(before, event);
  const clusterSpecs = state.clusters.map((key) => getClusterSpec(before, key));
  const history = { ...before.history, ...foldHistory(before, state, event, request.seq) };
  const after: Migration = { ...state, clusterSpecs, history };
  const migrations = request.migrations.with(event.migration, after);
  const hasCanarySucceeded = isCanaryPending(request) && hasSucceeded(after) && migrations.some(isPending);
  // The pause after the canary is attributed to the requester, who asked for it.
  const canaryPausedBy = hasCanarySucceeded ? request.spec.requester : undefined;
  const pausedBy = shouldPauseRequest(before, after) ? 'moveout' : canaryPausedBy;
  const since = releasesNextMigration(event, before) ? event.at : request.since;
  const updated = { ...request, migrations, since };
  if (pausedBy === undefined) return updated;
  return addPause(updated, { by: pausedBy, at: event.at, migration: event.migration });
}

function addPause(request: MigrationRequest, cause: PauseCause): MigrationRequest {
  return { ...request, paused: [...(request.paused ?? []), cause] };
}

/** Whether an event resets the next migration's earliest start. The end of one that never started does not. */
function releasesNextMigration({ type }: MigrationEvent, before: Migration): boolean {
  return (
    type === 'operation-rejected' ||
    type === 'recovery-chosen' ||
    (type === 'ended' && mayHaveLeftSource(before))
  );
}
