/** The preconditions of a migration's first move-out. They are checked in each attempt, and never inferred. */

import { sortBy } from '../../lib/sorting.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { getClusterKey } from '../cluster/cluster.ts';
import type { ClusterSpec } from '../cluster/cluster-spec.ts';
import type { OcpRole } from '../events/events.ts';
import type { Failure } from '../failure/failure.ts';
import { isFailedLogin } from '../failure/failure.ts';
import { listRemainingHosts, retainHostsInUse, retainUnknownHosts } from '../migration/approved-hosts.ts';
import type { Migration } from '../migration/migration.ts';
import { listSpecsInSource, mayHaveLeftSource } from '../migration/migration.ts';
import { readClusterFacts } from '../observation/cluster-facts.ts';
import type { PrecheckStage } from '../observation/precheck.ts';
import { findEntry } from '../observation/presence.ts';
import type { QueryResult } from '../observation/snapshot.ts';
import { deriveIfKnown, read, UnknownFactError } from '../observation/snapshot.ts';
import { isUnreadBackupApproved, listAddedHosts, listLinkedProxies } from '../preflight/cluster-plan.ts';
import type { ClusterFacts } from '../preflight/preflight.ts';
import { runPreflight } from '../preflight/preflight.ts';
import { assumeProxiesGone } from '../preflight/proxy-plan.ts';
import { getOcpName } from '../request/request.ts';
import type { Plan, PlannerContext } from './plan.ts';
import { planNewAttempt, REFRESH, store } from './plan.ts';
import type { Write } from './write.ts';

/**
 * Plans the next step of the preparation for a migration's first move-out.
 *
 * @returns `undefined` once everything is ready, in a snapshot that is newer than the precheck and the delivery.
 */
export function planPreparation(context: PlannerContext): Plan | undefined {
  const { request, migration, isRefreshed } = context;

  // The preflight checks and the target's precheck must pass for every cluster.
  const checks = runPreparationChecks(context);
  if (checks.kind === 'blocked') {
    return store({ type: 'stalled', reason: 'blocked', failure: checks.failure });
  }
  const { checkedClusters } = checks;

  // The migration starts when they pass for the first time. The event fixes the order of the move-outs, because primary
  // and standby may have switched since the approval.
  if (migration.history.startedAt === undefined) {
    return store({ type: 'started', clusters: orderStandbysFirst(migration, checkedClusters) });
  }

  // Some hosts that were approved for deletion may have to be retained, which means left in the source: those that now
  // run something else, and those whose use is unknown because an OCP is unreachable. The use can be unknown only in a
  // request without a target, because with a target the preflight checks have waited for that OCP.
  // Each of the two reasons is stored as its own event. `listRemainingHosts` omits the hosts that are recorded as
  // retained, so the next call gets further.
  const hosts = checkedClusters.flatMap(({ clusterSpec, facts }) =>
    listRemainingHosts(migration, clusterSpec, facts.cluster.hosts, facts),
  );
  const retention = retainHostsInUse(hosts) ?? retainUnknownHosts(hosts);
  if (retention !== undefined) return store(retention);

  // The move-out deletes the cluster's credentials from the source, so the requester gets them first, one cluster at a
  // time. `credentialFiles` has those already delivered. None is needed if they were exported in the console.
  const undelivered = checkedClusters.find(
    ({ clusterSpec }) => !(getClusterKey(clusterSpec) in migration.history.credentialFiles),
  );
  if (undelivered !== undefined && !request.spec.exportedInConsole) {
    const { clusterSpec, facts } = undelivered;
    const write: Write = {
      kind: 'deliver-credentials',
      ocp: request.spec.source,
      clusterSpec,
      entry: facts.cluster,
    };
    return { commands: [{ kind: 'send', write }] };
  }

  // The precheck and the delivery can take minutes, so the other reads are repeated once before the move-out.
  return isRefreshed ? undefined : REFRESH;
}

/**
 * Repeats the checks of a blocked or rejected migration every ten minutes, and lets it continue once they pass.
 *
 * @returns `undefined` if the migration is not one that is checked again.
 */
export function planRecheck(context: PlannerContext): Plan | undefined {
  const { migration, memory, timeouts, monotonicMs } = context;
  const { stallReason, history } = migration;
  const previousFailure = history.stall?.failure;

  // `blocked` means that a check has failed, and `rejected` that OCP has refused an operation. The checks say nothing
  // about any other stall.
  if (stallReason !== 'blocked' && stallReason !== 'rejected') return undefined;

  // An operator decides once a cluster may have left. The same goes if OCP has tried a wrong database password, because
  // each further precheck would try it again and could lock the account.
  if (mayHaveLeftSource(migration) || isFailedLogin(previousFailure)) return undefined;

  // Until the next check is due, the migration is only observed. The first such poll starts the timer.
  const { recheckTimerStartedAt = monotonicMs } = memory;
  if (monotonicMs - recheckTimerStartedAt < timeouts.blockedRecheckMs) {
    return { waitMs: timeouts.stalledPollMs, memory: { recheckTimerStartedAt } };
  }

  // After a failed read the migration stays blocked, for the reason that is already on its card.
  const checks = deriveIfKnown(() => runPreparationChecks(context));
  const restartTimer = { waitMs: timeouts.stalledPollMs, memory: { recheckTimerStartedAt: monotonicMs } };
  if (checks === undefined) return restartTimer;

  // Nothing blocks the migration anymore, so its stall ends, and the preparation begins again.
  if (checks.kind === 'passed') return planNewAttempt();

  // The same blocker is not reported twice. But a failed login is always recorded, because that stops these checks.
  const { failure } = checks;
  if (isSameBlocker(failure, previousFailure) && !isFailedLogin(failure)) return restartTimer;
  return store({ type: 'stalled', reason: 'blocked', failure });
}

/**
 * Compares failures by their kind, and by their cause only if they have no kind. One problem can have two causes: a
 * rejected SSH credential is deleted, and the next check reports it as missing.
 */
function isSameBlocker(failure: Failure, previous: Failure | undefined): boolean {
  if (failure.kind !== previous?.kind) return false;
  return failure.kind !== undefined || failure.cause?.code === previous?.cause?.code;
}

interface CheckedCluster {
  readonly clusterSpec: ClusterSpec;
  readonly facts: ClusterFacts;
}

/** The clusters that are still in the source if all of them pass their checks, or else the first blocker. */
type PreparationChecks =
  | { readonly kind: 'passed'; readonly checkedClusters: readonly CheckedCluster[] }
  | { readonly kind: 'blocked'; readonly failure: Failure };

/**
 * Runs the preflight checks and the target's precheck for each cluster that is still in the source.
 *
 * @throws {UnknownFactError} If the checks need something that cannot be read.
 */
export function runPreparationChecks(context: PlannerContext): PreparationChecks {
  const { request, migration, snapshot, ocpNames } = context;
  const { source } = request.spec;
  // All OCPs are read, because any of them may use one of the clusters' hosts.
  const readSources = ocpNames.map((ocpName) => ({ ocp: ocpName }));

  const checkedClusters: CheckedCluster[] = [];
  for (const clusterSpec of listSpecsInSource(migration)) {
    // The source must list the cluster, and have its details.
    const entry = findEntry(snapshot, { ocp: source }, clusterSpec);
    const facts = entry && readClusterFacts(snapshot, readSources, entry);
    if (facts === undefined) {
      const cluster = getClusterKey(clusterSpec);
      return { kind: 'blocked', failure: { cause: { code: 'not-listed', ocp: source, cluster } } };
    }

    const failure = findBlocker(context, { clusterSpec, facts });
    if (failure !== undefined) return { kind: 'blocked', failure };
    checkedClusters.push({ clusterSpec, facts });
  }
  return { kind: 'passed', checkedClusters };
}

/**
 * Finds what keeps one cluster from moving out; `undefined` if nothing does.
 *
 * @throws {UnknownFactError} If a check lacks a fact. The migration then retries instead of being blocked.
 */
function findBlocker(context: PlannerContext, { clusterSpec, facts }: CheckedCluster): Failure | undefined {
  const { source, target, proxies } = context.request.spec;

  // Repeat the form's preflight checks, which must know the clusters that move `together` with this one. The request's
  // `proxies` are to move out first, and `proxies.ts` waits for that, so the checks treat them as gone.
  const findings = runPreflight(assumeProxiesGone(facts, proxies), {
    together: context.migration.clusters,
    target,
  });

  // A blocker that `isUnread` may only be due to an OCP that cannot be read at the moment, so it is retried.
  const blocker = findings.find((finding) => finding.level === 'blocker');
  if (blocker?.isUnread) throw new UnknownFactError(blocker.failure);
  if (blocker !== undefined) return blocker.failure;

  // The move-out deletes the backup strategies, and Moveout cannot recreate one that it could not read. So the
  // migration waits while any is unreadable, unless the approvers were warned about each of those.
  if (!isUnreadBackupApproved(clusterSpec, facts.unreadBackups)) {
    throw new UnknownFactError({
      cause: { code: 'backups-unreported', ocp: source, cluster: getClusterKey(clusterSpec) },
      ocp: source,
    });
  }

  // The remaining checks are about the takeover, which a request without a target does not have.
  return target === undefined ? undefined : findTakeoverBlocker(context, clusterSpec, facts.cluster);
}

/**
 * Finds what would keep the target from taking a cluster over as it was approved.
 *
 * @param current The cluster as the source reports it now.
 */
function findTakeoverBlocker(
  context: PlannerContext,
  clusterSpec: ClusterSpec,
  current: Cluster,
): Failure | undefined {
  // The approval covers only the hosts and the OBProxies that the cluster had at the time.
  const addedHosts = listAddedHosts(clusterSpec, current);
  if (addedHosts.length > 0) {
    return { cause: { code: 'hosts-added', cluster: getClusterKey(clusterSpec), hosts: addedHosts } };
  }
  const proxyBlocker = findProxyBlocker(context, clusterSpec, current);
  if (proxyBlocker !== undefined) return proxyBlocker;

  // The target's precheck gets the cluster's current `type`, because primary and standby may have switched since the
  // approval. The target objects to a standby whose primary it lacks. That objection is ignored if the migration has
  // several clusters, because they then include the primary, which is taken over first.
  const stage: PrecheckStage = {
    kind: 'before-move-out',
    clusterCount: context.migration.clusterSpecs.length,
  };
  const precheck = readPrecheck(context, 'target', { ...clusterSpec, type: current.type }, stage);
  return precheck.kind === 'failed' ? precheck.failure : undefined;
}

/**
 * Blocks a cluster that uses an OBProxy that the approvers did not see, and that Moveout would therefore not watch.
 *
 * @throws {UnknownFactError} If the cluster had no OBProxy at the approval, and its OBProxies cannot be read now.
 */
function findProxyBlocker(
  { request: { spec } }: PlannerContext,
  clusterSpec: ClusterSpec,
  current: Cluster,
): Failure | undefined {
  const cluster = getClusterKey(clusterSpec);
  // Each of these is `undefined` if the OBProxies could not be read at that time.
  const approvedNames = clusterSpec.proxyClusters;
  const currentNames = listLinkedProxies([current]);

  // Normally, the spec names the approved OBProxies. A request from Moveout version 4 has no such names. If it involves
  // an OBProxy, it has `hasUnwatchedProxy`, and `proxied` lists the clusters that may use that OBProxy. Without this
  // flag, `proxied` approves nothing: it merely lists the clusters whose password for OBProxy's database account
  // (proxyro) was supplied.
  const hasUnnamedProxy = spec.hasUnwatchedProxy && spec.proxied?.includes(cluster);
  const hasNamedProxy = approvedNames !== undefined && approvedNames.length > 0;
  const hasApprovedProxy = hasNamedProxy || hasUnnamedProxy;

  if (currentNames === undefined) {
    // The OBProxies cannot be read now. If the form could not read them either, the approvers were warned, and waiting
    // might never end. If the approvers saw one, they already know that the cluster uses an OBProxy. Both cases pass.
    if (approvedNames === undefined || hasApprovedProxy) return undefined;

    // The approvers saw no OBProxy, and the unreadable list could hide a new one.
    const { ocp } = current;
    throw new UnknownFactError({ cause: { code: 'proxies-unreported', ocp, cluster }, ocp });
  }

  // Each current OBProxy must be one that the spec names. If the form could not read any names, only the approval of an
  // unnamed OBProxy covers it.
  const isApproved = (name: string) =>
    approvedNames === undefined ? hasUnnamedProxy : approvedNames.includes(name);
  return currentNames.every(isApproved) ? undefined : { cause: { code: 'proxy-linked', cluster } };
}

/** Returns the keys of all clusters in move-out order: those that have already left, the standbys, and the primary. */
function orderStandbysFirst({ clusters }: Migration, checkedClusters: readonly CheckedCluster[]): string[] {
  const inSource = checkedClusters.map(({ facts }) => facts.cluster);
  const keysInSource = sortBy(inSource, ({ type }) => (type === 'STANDBY' ? 0 : 1)).map(getClusterKey);
  const departedKeys = clusters.filter((key) => !keysInSource.includes(key));
  return [...departedKeys, ...keysInSource];
}

/** Returns the result of an OCP's precheck with the request's secrets: the takeover's parameters, or why it would fail. */
export function readPrecheck(
  { request, snapshot }: PlannerContext,
  role: OcpRole,
  clusterSpec: ClusterSpec,
  stage: PrecheckStage,
): QueryResult<'precheck'> {
  const ocpName = getOcpName(request.spec, role);
  // The ID tells the prechecks of different clusters and stages apart in the snapshot.
  const id = `${getClusterKey(clusterSpec)} ${stage.kind}`;
  return read(snapshot, { kind: 'precheck', ocp: ocpName, id, request, clusterSpec, stage });
}
