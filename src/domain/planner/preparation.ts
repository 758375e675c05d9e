/** The preconditions of a migration's first move-out. They are checked in each attempt, and never inferred. */

import { sortBy } from '../../lib/sorting.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { getClusterKey } from '../cluster/cluster.ts';
import type { ClusterSpec } from '../cluster/cluster-spec.ts';
import type { OcpRole } from '../events/events.ts';
import type { FailedCheck, Failure } from '../failure/failure.ts';
import { isFailedLogin } from '../failure/failure.ts';
import { listRemainingHosts, retainHostsInUse, retainUnknownHosts } from '../migration/approved-hosts.ts';
import type { Migration } from '../migration/migration.ts';
import { listSpecsInSource, mayHaveLeftSource } from '../migration/migration.ts';
import { readClusterFacts } from '../observation/cluster-facts.ts';
import type { PrecheckStage } from '../observation/precheck.ts';
import { findEntry } from '../observation/presence.ts';
import { deriveIfKnown, read, UnknownFactError } from '../observation/snapshot.ts';
import { isUnreadBackupApproved, listAddedHosts, listLinkedProxies } from '../preflight/cluster-plan.ts';
import type { ClusterFacts } from '../preflight/preflight.ts';
import { runPreflight } from '../preflight/preflight.ts';
import { assumeProxiesGone } from '../preflight/proxy-plan.ts';
import { getOcpName } from '../request/request.ts';
import type { Plan, PlannerContext } from './plan.ts';
import { planNewAttempt, REFRESH, store } from './plan.ts';

/**
 * Advances the preparation: preflight checks, precheck, host retention and credential delivery.
 *
 * @returns `undefined` once everything is ready, in a snapshot that is newer than the precheck and the delivery.
 */
export function planPreparation(context: PlannerContext): Plan | undefined {
  const { request, migration, isRefreshed } = context;
  const checked = runPreparationChecks(context);
  if ('failure' in checked) return store({ type: 'stalled', reason: 'blocked', failure: checked.failure });
  if (migration.history.startedAt === undefined) {
    return store({ type: 'started', clusters: orderStandbysFirst(migration, checked) });
  }

  const hosts = checked.flatMap(({ clusterSpec, facts }) =>
    listRemainingHosts(migration, clusterSpec, facts.cluster.hosts, facts),
  );
  // A host whose use is unknown may run another cluster. With a target, the preflight checks have waited for it.
  const retention = retainHostsInUse(hosts) ?? retainUnknownHosts(hosts);
  if (retention !== undefined) return store(retention);

  const undelivered = checked.find(
    ({ clusterSpec }) => !(getClusterKey(clusterSpec) in migration.history.credentialFiles),
  );
  if (undelivered !== undefined && !request.spec.exportedInConsole) {
    const { clusterSpec, facts } = undelivered;
    const write = {
      kind: 'deliver-credentials',
      ocp: request.spec.source,
      clusterSpec,
      entry: facts.cluster,
    } as const;
    return { commands: [{ kind: 'send', write }] };
  }
  return isRefreshed ? undefined : REFRESH;
}

/**
 * Repeats the checks of a blocked or rejected migration every ten minutes. After a failed login, only an operator
 * repeats them.
 *
 * @returns `undefined` if the migration is stalled for another reason.
 */
export function planRecheck(context: PlannerContext): Plan | undefined {
  const { migration, memory, timeouts, monotonicMs } = context;
  const { stallReason, history } = migration;
  const previous = history.stall?.failure;
  if (mayHaveLeftSource(migration) || isFailedLogin(previous)) return undefined;
  if (stallReason !== 'blocked' && stallReason !== 'rejected') return undefined;
  const waitFrom = (time: number) => ({
    waitMs: timeouts.stalledPollMs,
    memory: { recheckTimerStartedAt: time },
  });
  const { recheckTimerStartedAt = monotonicMs } = memory;
  if (monotonicMs - recheckTimerStartedAt < timeouts.blockedRecheckMs) return waitFrom(recheckTimerStartedAt);

  const checked = deriveIfKnown(() => runPreparationChecks(context));
  // After a failed read the migration stays blocked, for the reason that is already on its card.
  if (checked === undefined) return waitFrom(monotonicMs);
  if (!('failure' in checked)) return planNewAttempt();
  const { failure } = checked;
  // A rejected SSH credential is deleted and then reported as missing. Comparing the causes would report it twice.
  const isSame =
    failure.kind === previous?.kind &&
    (failure.kind !== undefined || failure.cause?.code === previous?.cause?.code);
  // A failed login is always recorded. Otherwise the checks would repeat it, and could lock the account.
  return isSame && !isFailedLogin(failure)
    ? waitFrom(monotonicMs)
    : store({ type: 'stalled', reason: 'blocked', failure });
}

interface CheckedCluster {
  readonly clusterSpec: ClusterSpec;
  readonly facts: ClusterFacts;
}

/**
 * Checks each cluster that is still in the source. User permissions are not checked again.
 *
 * @throws {UnknownFactError} If the checks need something that cannot be read.
 */
export function runPreparationChecks(context: PlannerContext): readonly CheckedCluster[] | FailedCheck {
  const { request, migration, snapshot } = context;
  const sources = context.ocpNames.map((ocp) => ({ ocp }));
  const { source: ocp } = request.spec;
  const checked: CheckedCluster[] = [];
  for (const clusterSpec of listSpecsInSource(migration)) {
    const listed = findEntry(snapshot, { ocp }, clusterSpec);
    const facts = listed && readClusterFacts(snapshot, sources, listed);
    if (facts === undefined) {
      return { failure: { cause: { code: 'not-listed', ocp, cluster: getClusterKey(clusterSpec) } } };
    }
    const failure = findBlocker(context, { clusterSpec, facts });
    if (failure !== undefined) return { failure };
    checked.push({ clusterSpec, facts });
  }
  return checked;
}

function findBlocker(context: PlannerContext, { clusterSpec, facts }: CheckedCluster): Failure | undefined {
  const { source: ocp, target } = context.request.spec;
  const findings = runPreflight(assumeProxiesGone(facts, context.request.spec.proxies), {
    together: context.migration.clusters,
    target,
  });
  const blocker = findings.find((finding) => finding.level === 'blocker');
  if (blocker?.isUnread) throw new UnknownFactError(blocker.failure);
  if (blocker !== undefined) return blocker.failure;
  // The move-out deletes the strategies, so it waits for one that is unreadable, unless the approvers knew that.
  if (!isUnreadBackupApproved(clusterSpec, facts.unreadBackups)) {
    throw new UnknownFactError({
      cause: { code: 'backups-unreported', ocp, cluster: getClusterKey(clusterSpec) },
      ocp,
    });
  }
  return target === undefined ? undefined : findTakeoverBlocker(context, clusterSpec, facts.cluster);
}

function findTakeoverBlocker(
  context: PlannerContext,
  clusterSpec: ClusterSpec,
  current: Cluster,
): Failure | undefined {
  const { request, migration } = context;
  const { ocp, type } = current;
  const cluster = getClusterKey(clusterSpec);
  const addedHosts = listAddedHosts(clusterSpec, current);
  if (addedHosts.length > 0) return { cause: { code: 'hosts-added', cluster, hosts: addedHosts } };
  // `proxied` alone approves no OBProxy, because it has every cluster whose proxyro password was supplied.
  const hasUnwatchedProxy = request.spec.hasUnwatchedProxy && request.spec.proxied?.includes(cluster);
  const hasKnownProxies = clusterSpec.proxyClusters?.length || hasUnwatchedProxy;
  const proxies = listLinkedProxies([current]);
  // An unreadable list could hide an OBProxy that nobody approved. If the form could not read it either, the
  // approvers were warned, and waiting for it might never end.
  if (proxies === undefined && clusterSpec.proxyClusters !== undefined && !hasKnownProxies) {
    throw new UnknownFactError({ cause: { code: 'proxies-unreported', ocp, cluster }, ocp });
  }
  // Moveout would not watch an OBProxy that the request has not recorded.
  const isApproved = (name: string) => clusterSpec.proxyClusters?.includes(name) ?? hasKnownProxies;
  if (proxies !== undefined && !proxies.every(isApproved)) {
    return { cause: { code: 'proxy-linked', cluster } };
  }
  // Primary and standby may have changed roles since the approval.
  const stage = { kind: 'before-move-out', clusterCount: migration.clusterSpecs.length } as const;
  const precheck = readPrecheck(context, 'target', { ...clusterSpec, type }, stage);
  return 'failure' in precheck ? precheck.failure : undefined;
}

/** Returns the keys of all clusters in move-out order, according to their current roles. */
function orderStandbysFirst({ clusters }: Migration, checked: readonly CheckedCluster[]): string[] {
  const inSource = checked.map(({ facts }) => facts.cluster);
  const sorted = sortBy(inSource, ({ type }) => Number(type !== 'STANDBY')).map(getClusterKey);
  return [...clusters.filter((key) => !sorted.includes(key)), ...sorted];
}

/** Returns the result of an OCP's precheck with the request's secrets. */
export function readPrecheck(
  { request, snapshot }: PlannerContext,
  role: OcpRole,
  clusterSpec: ClusterSpec,
  stage: PrecheckStage,
) {
  const [ocp, id] = [getOcpName(request.spec, role), `${getClusterKey(clusterSpec)} ${stage.kind}`];
  return read(snapshot, { kind: 'precheck', ocp, id, request, clusterSpec, stage });
}
