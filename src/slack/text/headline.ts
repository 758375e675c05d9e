/** The headline of a request. It states the impact, and works alone as a notification. */

import type { FollowUp } from '../../domain/follow-up/follow-up.ts';
import { isRoutine } from '../../domain/follow-up/follow-up-rules.ts';
import { describeProblemClusters } from '../../domain/status/advice.ts';
import type { Problem } from '../../domain/status/problem.ts';
import {
  isAboutProxy,
  listAffectedProxies,
  listClusterResults,
  mayHaveUnseenTakeover,
} from '../../domain/status/proxy-status.ts';
import {
  findHeadlineProblem,
  getProblemSeverity,
  isEndangering,
  listUrgentFollowUps,
} from '../../domain/status/severity.ts';
import {
  type ClusterStatus,
  isManagedTwice,
  isUnmanaged,
  listAffectedClusters,
  listClustersInPhase,
  listMigrationClusters,
  listMisplacedClusters,
  listWaitingClusters,
  type RequestStatus,
} from '../../domain/status/status.ts';
import { formatSetback } from './cluster-notes.ts';
import { formatTime, formatTimeAgo } from './dates.ts';
import { FOLLOW_UP_STATES } from './follow-up-names.ts';
import { formatClusters, formatCount, formatOcps, formatProxies, selectPlural } from './lists.ts';
import { formatMoveOutHeadline } from './proxies.ts';
import type { RequestView } from './view-context.ts';

const MAX_HEADLINE_NAMES = 2;

/** Formats a request's headline in mrkdwn, without its icon. */
export function formatHeadline(view: RequestView): string {
  const { status } = view;
  const headline = formatMainHeadline(view);

  // This explains the icon of an open request. A final headline already names its worst follow-up.
  const unmanagedProxy = status.unapprovedResults.find(isAboutProxy);
  if (unmanagedProxy === undefined || status.endedAt !== undefined) return headline;
  return `${headline} · ${formatFollowUpState(unmanagedProxy, status)}`;
}

function formatMainHeadline(view: RequestView): string {
  const { status } = view;
  const problem = findHeadlineProblem(status);
  // The facts below a headline concern the main problem, so the headline must not be about another cluster.
  const subjects =
    problem === undefined ? status.clusters : listMigrationClusters(status, problem.migrationIndex);
  const managedTwice = subjects.filter(isManagedTwice);
  if (managedTwice.length > 0 && status.severity === 'critical') return formatManagedTwice(managedTwice);
  if (problem !== undefined) return formatProblemHeadline(problem, view);
  return status.endedAt === undefined ? formatOpenHeadline(view) : formatFinalHeadline(view);
}

/** Names a few clusters, or counts them if there are more. */
export function formatHeadlineNames(clusters: readonly ClusterStatus[]): string {
  return clusters.length > MAX_HEADLINE_NAMES
    ? formatCount(clusters.length, 'cluster')
    : formatClusters(clusters);
}

function formatManagedTwice(clusters: readonly ClusterStatus[]): string {
  const ocps = new Set(
    clusters.flatMap(({ management }) => (management.kind === 'managed' ? management.ocps : [])),
  );
  return `${formatHeadlineNames(clusters)} ${selectPlural(clusters.length, 'is', 'are')} managed by both ${formatOcps([...ocps])}`;
}

function formatProblemHeadline(problem: Problem, view: RequestView): string {
  const { status } = view;
  const clusters = describeProblemClusters(problem, status);
  const unmanaged = clusters.filter(isUnmanaged);
  const management = unmanaged[0]?.management;
  // Someone may have deleted it, or taken it over in an OCP that is not configured.
  const missing = listMigrationClusters(status, problem.migrationIndex).filter(isUnmanaged);
  if (problem.code === 'moved-externally' && missing.length > 0) {
    return `${formatHeadlineNames(missing)} ${selectPlural(missing.length, 'is', 'are')} no longer in any OCP that Moveout knows`;
  }
  if (management?.kind === 'unmanaged') {
    const since = management.since === undefined ? '' : ` since ${formatTimeAgo(management.since, view)}`;
    return `${formatHeadlineNames(unmanaged)} ${selectPlural(unmanaged.length, 'has', 'have')} had no monitoring or backups${since}`;
  }
  if (problem.code !== 'managed-twice' && isEndangering(problem, status)) {
    return `${formatHeadlineNames(clusters)} may have no monitoring or backups`;
  }
  if (problem.code === 'host-offline') {
    return `${selectPlural(problem.hosts.length, 'A host', 'Hosts')} of ${formatHeadlineNames(clusters)} went offline`;
  }
  if (problem.code === 'backups-failed') {
    return `Moveout could not set up the backups of ${formatHeadlineNames(clusters)}`;
  }
  if (problem.code === 'slow-subtask') {
    return `Migration of ${formatHeadlineNames(clusters)} is taking longer than expected`;
  }
  if (problem.code === 'outcome-unknown') {
    return `It is unclear whether the ${problem.operation} of ${formatHeadlineNames(clusters)} has started`;
  }
  if (problem.state === 'blocked') return `Migration of ${formatHeadlineNames(clusters)} cannot start`;
  if (getProblemSeverity(problem, status) === 'critical') {
    return `${formatHeadlineNames(clusters)} may be left without monitoring or backups`;
  }
  return `Migration of ${formatHeadlineNames(clusters)} ${problem.state === 'delayed' ? 'is delayed' : 'needs attention'}`;
}

function formatOpenHeadline(view: RequestView): string {
  const { status } = view;
  const { phase, source, target, startsAt } = status;
  const all = formatHeadlineNames(status.clusters);
  const verb = target === undefined ? 'move' : 'migrate';
  const route = target === undefined ? `out of OCP ${source}` : `from OCP ${source} to OCP ${target}`;
  if (phase === 'awaiting-approval') return `Approval needed: ${verb} ${all} ${route}`;
  if (phase === 'paused') return formatPauseHeadline(view);
  const unmanaged = listMisplacedClusters(status).filter(isUnmanaged);
  if (listUrgentFollowUps(status).length > 0 && unmanaged.length > 0) return formatAwaitedTakeover(unmanaged);
  if (status.proxyWait !== undefined) return formatMoveOutHeadline(status.proxyWait.until, view);
  if (phase === 'scheduled' && startsAt !== undefined) {
    const queued = formatHeadlineNames(listClustersInPhase(status, 'queued'));
    return `Scheduled for ${formatTime(startsAt, view)}: ${verb} ${queued} ${route}`;
  }
  const returning = listClustersInPhase(status, 'rolling-back');
  if (returning.length > 0) return `Returning ${formatHeadlineNames(returning)} to OCP ${source}`;
  // A count matches the progress bar, but a name must not suggest that a canceled migration is running.
  const remaining = status.clusters.filter((cluster) => cluster.phase !== 'not-migrated');
  const subject =
    status.clusters.length > MAX_HEADLINE_NAMES || remaining.length === 0
      ? all
      : formatHeadlineNames(remaining);
  return `${target === undefined ? 'Moving' : 'Migrating'} ${subject} ${route}`;
}

function formatPauseHeadline({ status }: RequestView): string {
  const { pause } = status;
  const queued = formatHeadlineNames(listWaitingClusters(status));
  const unmanaged = listMisplacedClusters(status).filter(isUnmanaged);
  if (unmanaged.length > 0) return `Paused: ${formatAwaitedTakeover(unmanaged)}`;
  if (pause?.reason === 'unapproved-result') {
    const [worst] = listClusterResults(status);
    return worst === undefined
      ? 'Paused after a problem with a migrated cluster'
      : `Paused: ${formatFollowUpState(worst, status)}`;
  }
  if (pause?.reason === 'canary') return 'Paused after the first cluster';
  if (pause?.reason === 'manual-first-backups') return 'Paused: Moveout no longer starts first backups';
  if (pause?.reason === 'downtime') return `Paused: confirm that ${queued} should still be migrated`;
  if (pause?.reason === 'operator') return `Paused with ${queued} still queued`;
  const clusters = listMigrationClusters(status, pause?.migrationIndex);
  return `Paused after the migration of ${formatHeadlineNames(clusters)} was ${formatSetback(clusters)}`;
}

function formatFinalHeadline(view: RequestView): string {
  const outcome = formatOutcome(view);
  const { status } = view;
  // The outcome already says what a cluster that awaits its takeover lacks.
  const awaitingTakeover = listClustersInPhase(status, 'moved-out', 'handed-off').filter(isUnmanaged);
  const worst = status.followUps.find(({ cluster }) => !awaitingTakeover.some(({ key }) => key === cluster));
  if (worst === undefined || isRoutine(worst)) return outcome;
  // The outcome already names a single cluster.
  const isNamed = status.clusters.length === 1 && !isAboutProxy(worst);
  return `${outcome} · ${isNamed ? FOLLOW_UP_STATES[worst.kind] : formatFollowUpState(worst, status)}`;
}

/** Says what is missing, and in which clusters, such as `backups are off for 10 clusters`. */
export function formatFollowUpState(worst: FollowUp, status: RequestStatus): string {
  const sameKind = status.followUps.filter(({ kind }) => kind === worst.kind);
  if (isAboutProxy(worst)) {
    const proxies = listAffectedProxies(status, sameKind);
    const isUncertain = proxies.some(
      (proxy) => proxy.check?.isInSource === false && mayHaveUnseenTakeover(proxy),
    );
    const verb = isUncertain ? 'may be' : selectPlural(sameKind.length, 'is', 'are');
    return `${formatProxies(proxies, MAX_HEADLINE_NAMES)} ${verb} ${FOLLOW_UP_STATES[worst.kind]}`;
  }

  if (worst.cluster === undefined) return FOLLOW_UP_STATES[worst.kind];
  return `${FOLLOW_UP_STATES[worst.kind]} for ${formatHeadlineNames(listAffectedClusters(status, sameKind))}`;
}

function formatOutcome({ status }: RequestView): string {
  const { phase, source, target, clusters, progress } = status;
  const all = formatHeadlineNames(clusters);
  const destination = target === undefined ? `moved out of OCP ${source}` : `migrated to OCP ${target}`;
  const unmanaged = clusters.filter(isUnmanaged);
  if (phase === 'completed' && target === undefined && unmanaged.length > 0) {
    const subject = unmanaged.length === clusters.length ? 'and' : `· ${formatHeadlineNames(unmanaged)}`;
    return `${all} ${destination} ${subject} ${selectPlural(unmanaged.length, 'has', 'have')} no monitoring or backups`;
  }
  if (phase === 'completed') return `${all} ${destination}`;
  const notMigrated = `${all} ${selectPlural(clusters.length, 'was', 'were')} not migrated`;
  if (phase === 'rejected') return `Rejected: ${notMigrated}`;
  if (phase === 'canceled') return `Canceled: ${notMigrated}`;
  if (phase === 'expired') return `Expired: ${notMigrated}`;
  if (phase === 'rolled-back') {
    return `Migration of ${formatHeadlineNames(listClustersInPhase(status, 'rolled-back'))} rolled back to OCP ${source}`;
  }
  const awaitingTakeover = unmanaged.filter((cluster) => cluster.phase === 'handed-off');
  if (awaitingTakeover.length > 0) return formatAwaitedTakeover(awaitingTakeover);
  if (progress.done > 0) return `${progress.done} of ${progress.total} clusters ${destination}`;
  const handedOff = listClustersInPhase(status, 'handed-off');
  if (handedOff.length > 0) return `Moveout stopped migrating ${formatHeadlineNames(handedOff)}`;
  return notMigrated;
}

function formatAwaitedTakeover(clusters: readonly ClusterStatus[]): string {
  return `${formatHeadlineNames(clusters)} ${selectPlural(clusters.length, 'has', 'have')} no monitoring or backups until a manual takeover`;
}
