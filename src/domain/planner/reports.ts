/** Asks the classifier what each OCP reports about a migration's clusters, and draws conclusions from that. */

import { sortBy } from '../../lib/sorting.ts';
import { getClusterKey, hasStableStatus } from '../cluster/cluster.ts';
import type { ClusterSpec } from '../cluster/cluster-spec.ts';
import type { ClusterLocation, MigrationEvent, OcpRole } from '../events/events.ts';
import type { Failure } from '../failure/failure.ts';
import { getFailureDescription } from '../failure/failure.ts';
import { isOcpRequired, resolveLocation, shouldListCluster } from '../migration/location.ts';
import type { Migration } from '../migration/migration.ts';
import { mayHaveLeftSource } from '../migration/migration.ts';
import type { Expectation } from '../observation/presence.ts';
import { classifyPresence, isManaging, mayHaveCluster } from '../observation/presence.ts';
import type { PresenceReport } from '../observation/sightings.ts';
import type { ReadSource } from '../observation/snapshot.ts';
import { deriveIfKnown, read, readEach } from '../observation/snapshot.ts';
import { getClusterSpec, getOcpName } from '../request/request.ts';
import type { PlannerContext } from './plan.ts';

/** Limits the wait for an OCP that need not respond, because it may be decommissioned, and for any while a user waits. */
export function toReadSource(
  { isForAction, timeouts }: PlannerContext,
  ocp: string,
  isRequired: boolean,
): ReadSource {
  return { ocp, timeoutMs: isRequired && !isForAction ? undefined : timeouts.ocpResponseMs };
}

/** Returns the reports of the source and the target about each cluster. */
export function askSourceAndTarget(context: PlannerContext): PresenceReport[] {
  const { request, migration, snapshot } = context;
  const roles = request.spec.target === undefined ? (['source'] as const) : (['source', 'target'] as const);
  return readEach(roles, (role) => {
    const ocp = getOcpName(request.spec, role);
    const source = toReadSource(context, ocp, isOcpRequired(migration, role));
    return readEach(migration.clusterSpecs, (clusterSpec) => {
      const key = getClusterKey(clusterSpec);
      const presence = classifyPresence(
        snapshot,
        source,
        clusterSpec,
        getExpectation(context, source, key, role),
      );
      return { ocp, role, key, presence };
    });
  }).flat();
}

function getExpectation(
  context: PlannerContext,
  source: ReadSource,
  key: string,
  role: OcpRole,
): Expectation {
  const { migration } = context;
  const { operation, knownLocations, history } = migration;
  const isOperating = operation.intent?.ocp === role;
  const isDone = isOperating && operation.kind === 'succeeded' && operation.intent.cluster === key;
  const isHere = isDone ? operation.intent.kind === 'takeover' : knownLocations[key] === role;
  const otherwise = role === 'target' && canTrustTargetHosts(context, source, key) ? 'elsewhere' : 'released';
  return {
    location: isHere ? 'here' : otherwise,
    isOperating,
    mayBeHidden: shouldListCluster(migration, key, role),
    // Only the target needs the ID, because the source still lists the servers that the spec names.
    id: role === 'target' ? history.ids[key]?.target : undefined,
  };
}

/**
 * Whether the target's hosts may reveal a takeover that its cluster list hides. Otherwise they prove nothing: they
 * may still name the cluster after a takeover was rolled back, even one of an earlier request.
 */
function canTrustTargetHosts(
  { migration, snapshot }: PlannerContext,
  target: ReadSource,
  key: string,
): boolean {
  const { operation, history, stallReason, destination } = migration;
  if (operation.kind === 'task' && operation.intent.ocp === 'target') {
    const task = deriveIfKnown(() => read(snapshot, { kind: 'task', ...target, id: operation.id }));
    return task?.state !== 'rolled-back';
  }
  const hasHadTakeover = history.ids[key]?.target !== undefined;
  // On the way to the target, outdated hosts would hold up the takeover. Ignoring them is safe, because the
  // target's precheck rejects a cluster that it already has.
  const isOnItsWay = stallReason === undefined && destination === 'target';
  return mayHaveLeftSource(migration) && !hasHadTakeover && !isOnItsWay;
}

/** Asks the OCPs outside the request, including any that was removed from the settings after a sighting. */
export function askThirdOcps(
  context: PlannerContext,
  clusterSpecs: readonly ClusterSpec[],
): PresenceReport[] {
  const { request, migration, snapshot, ocpNames } = context;
  const names = new Set([...ocpNames, ...(migration.sightings ?? []).map(({ ocp }) => ocp)]);
  const thirdOcps = [...names].filter((ocp) => ocp !== request.spec.source && ocp !== request.spec.target);
  return readEach(thirdOcps, (ocp) =>
    readEach(clusterSpecs, (clusterSpec) => {
      const source = toReadSource(context, ocp, false);
      const presence = classifyPresence(snapshot, source, clusterSpec, { location: 'elsewhere' });
      return { ocp, key: getClusterKey(clusterSpec), presence };
    }),
  ).flat();
}

/** Returns where the cluster with this key is, going by the reports. */
export function resolveReports(
  migration: Migration,
  reports: readonly PresenceReport[],
  key: string,
): ClusterLocation {
  const clusterReports = reports.filter((report) => report.key === key);
  // An OCP that shows a trace of the cluster may manage it. Treating it as decommissioned would allow a second manager.
  const isDoubtful = ({ ocp, role, presence }: PresenceReport) =>
    role !== undefined &&
    presence.kind === 'unknown' &&
    mayHaveCluster(presence) &&
    !migration.waivedOcps?.includes(ocp);
  if (clusterReports.some(isDoubtful)) return 'unknown';
  const isManagedBy = (role: OcpRole) => {
    const report = clusterReports.find((candidate) => candidate.role === role);
    return report !== undefined && isManaging(report.presence);
  };
  // After a move-out, the source may still list the entry that it removed, which would pass for a managed cluster.
  const isLagging = hasJustMovedOut(migration, key) && isResultListed(migration, clusterReports) === true;
  return resolveLocation(migration, key, {
    source: isLagging ? undefined : isManagedBy('source'),
    target: isManagedBy('target'),
    // Without a target, a takeover elsewhere is what the requester intends.
    other:
      migration.destination !== 'none' &&
      clusterReports.some(({ role, presence }) => role === undefined && isManaging(presence)),
  });
}

/** Whether this cluster's move-out has succeeded, and the source's list has yet to confirm that. */
export function hasJustMovedOut({ operation }: Migration, key: string): boolean {
  return (
    operation.kind === 'succeeded' && operation.intent.kind === 'move-out' && operation.intent.cluster === key
  );
}

/** Returns {@link Observation.isListed}. */
export function isResultListed(
  { operation, history }: Migration,
  reports: readonly PresenceReport[],
): boolean | undefined {
  if (operation.kind === 'none') return undefined;
  const { kind, cluster, ocp } = operation.intent;
  const presence = reports.find(({ key, role }) => key === cluster && role === ocp)?.presence;
  const isManaged = presence && isManaging(presence);
  if (presence?.entry === undefined || !isManaged) return isManaged;
  if (kind === 'takeover') {
    // If someone is already moving the cluster out again, a wait for a stable status would never end.
    if (hasStableStatus(presence.entry) || presence.entry.status === 'MOVINGOUT') return true;
    // While OCP is still operating on the cluster, the result of its task is not known.
    return operation.kind === 'task' ? undefined : false;
  }
  // After a successful move-out, a different ID means that the cluster was taken over again. Before that, it may
  // only mean that the OCP was reinstalled.
  const id = operation.kind === 'succeeded' ? history.ids[cluster]?.[ocp] : undefined;
  return id === undefined || presence.entry.id === id;
}

/**
 * Names the OCPs that have not confirmed whether they manage the clusters, and explains the first.
 *
 * @param contested The reports that leave a sighting unresolved.
 */
export function explainDoubts(
  migration: Migration,
  reports: readonly PresenceReport[],
  contested: readonly PresenceReport[],
) {
  const unknown = reports.filter(({ presence }) => presence.kind === 'unknown');
  // OCPs that must respond are named first. One that has released the cluster may have been decommissioned.
  const isOptional = ({ role }: PresenceReport) => role === undefined || !isOcpRequired(migration, role);
  const doubtful = [...contested, ...sortBy(unknown, (report) => Number(isOptional(report)))];
  const [first] = doubtful;
  return {
    inconclusiveOcps: [...new Set(doubtful.map(({ ocp }) => ocp))],
    explanation: first && explainReport(first, contested.includes(first)),
  };
}

function explainReport(report: PresenceReport, isContested: boolean): Failure {
  const { ocp, key: cluster, presence } = report;
  if (presence.kind === 'arriving') return describeStatus(report);
  const failure = presence.kind === 'unknown' ? getFailureDescription(presence.failure) : {};
  return { ...(isContested && { cause: { code: 'sighting-unresolved', ocp, cluster } }), ...failure, ocp };
}

/** Returns {@link Observation.busyState}. */
export function findBusyState(
  { knownLocations }: Migration,
  reports: readonly PresenceReport[],
): Failure | undefined {
  const busy = reports.find(
    ({ key, role, presence }) =>
      presence.kind === 'managed' && knownLocations[key] !== role && !hasStableStatus(presence.entry),
  );
  return busy && describeStatus(busy);
}

/** Returns the stable statuses, by cluster key. During an operation, OCP's status says nothing about the database. */
export function getDatabaseStates(reports: readonly PresenceReport[]): Record<string, string> {
  return Object.fromEntries(
    reports.flatMap(({ key, presence: { entry } }) =>
      entry && hasStableStatus(entry) ? [[key, entry.status]] : [],
    ),
  );
}

function describeStatus({ ocp, key, presence }: PresenceReport): Failure {
  return { cause: { code: 'cluster-busy', ocp, cluster: key, status: presence.entry?.status ?? '' }, ocp };
}

/** Finds what an aborted task has left behind. */
export function findLeftover(reports: readonly PresenceReport[]): Failure | undefined {
  const aborted = reports.find(
    ({ presence }) => presence.kind === 'managed' && presence.entry.status === 'MOVINGOUT',
  );
  if (aborted !== undefined) {
    return { cause: { code: 'move-out-aborted', ocp: aborted.ocp, cluster: aborted.key } };
  }
  const stale = reports.find(({ presence }) => presence.kind === 'stale-record');
  return (
    stale && {
      cause: { code: 'stale-record', ocp: stale.ocp, cluster: stale.key, status: 'taking-over', proxies: [] },
    }
  );
}

/** A new ID in the source shows that a cluster has left and returned, even if Moveout saw neither. */
export function listReturns(
  { clusterSpecs, history }: Migration,
  reports: readonly PresenceReport[],
): MigrationEvent[] {
  return reports.flatMap(({ key, role, presence }) => {
    if (role !== 'source' || presence.kind !== 'managed' || history.departed.includes(key)) return [];
    const { id } = getClusterSpec({ clusterSpecs }, key);
    return presence.entry.id === id ? [] : [{ type: 'cluster-returned', cluster: key }];
  });
}

/** Lists the keys of the clusters that are missing from their recorded location. */
export function listMissingClusters(
  { knownLocations }: Migration,
  reports: readonly PresenceReport[],
): string[] {
  return reports
    .filter(({ key, role, presence }) => knownLocations[key] === role && isManaging(presence) === false)
    .map(({ key }) => key);
}
