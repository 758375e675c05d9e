/** Says what to ask each OCP about a migration's clusters, and draws conclusions from their reports. */

import { uniq } from 'es-toolkit';
import { sortBy } from '../../lib/sorting.ts';
import { hasStableStatus } from '../cluster/cluster.ts';
import type { Task } from '../cluster/task.ts';
import type { ClusterLocation, MigrationEvent, OcpRole } from '../events/events.ts';
import { type Failure, getFailureDescription } from '../failure/failure.ts';
import { isOcpRequired, resolveLocation, shouldListCluster } from '../migration/location.ts';
import { type Migration, mayHaveLeftSource } from '../migration/migration.ts';
import { type Expectation, isKnownToManage, isManaging, mayHaveCluster } from '../observation/presence.ts';
import type { PresenceReport } from '../observation/sightings.ts';
import { getClusterSpec } from '../request/request.ts';
import type { StepContext } from './step-context.ts';

/**
 * Returns the limit for a read. There is one while a user is waiting, and for an OCP that the migration does not
 * require, which may have been decommissioned.
 */
export function getReadTimeoutMs(
  { isForAction, timeouts }: StepContext,
  { isRequired }: { readonly isRequired: boolean },
): number | undefined {
  return isForAction || !isRequired ? timeouts.ocpResponseMs : undefined;
}

/**
 * Tells the classifier what Moveout expects of the source or the target, so that it knows which responses to doubt.
 *
 * @param task That of the open operation, if it could be read.
 */
export function getExpectation(
  migration: Migration,
  key: string,
  role: OcpRole,
  task: Task | undefined,
): Expectation {
  const { operation, knownLocations, history } = migration;

  const isOperating = operation.intent?.role === role;

  // The cluster is expected at its recorded location, unless a task that has just succeeded has moved it in or out.
  const hasJustMoved = isOperating && operation.kind === 'succeeded' && operation.intent.cluster === key;
  const isExpectedHere = hasJustMoved ? operation.intent.kind === 'takeover' : knownLocations[key] === role;

  // The source's hosts are never trusted, because they may still name the cluster after the move-out.
  const areHostsTrusted = role === 'target' && canTrustTargetHosts(migration, key, task);
  const locationIfAbsent = areHostsTrusted ? 'elsewhere' : 'released';

  return {
    location: isExpectedHere ? 'here' : locationIfAbsent,
    isOperating,
    mayBeHidden: shouldListCluster(migration, key, role),
    // The ID that Moveout's takeover has returned identifies the cluster in the target, even before its entry is
    // complete. In the source, the cluster is recognized by the servers that the spec names.
    id: role === 'target' ? history.ids[key]?.target : undefined,
  };
}

/**
 * Whether a host in the target that names the cluster is evidence of a takeover that the cluster list hides.
 *
 * It is not always: a host may still name the cluster after a takeover was rolled back, even one of an earlier request.
 */
function canTrustTargetHosts(migration: Migration, key: string, task: Task | undefined): boolean {
  const { operation, history, stallReason, destination } = migration;

  // A takeover task in the target may have put the cluster there. So the hosts count, even if that task is unreadable,
  // unless it is known to be rolled back.
  if (operation.kind === 'task' && operation.intent.role === 'target') {
    return task?.state !== 'rolled-back';
  }

  // Before the cluster has left the source, or after an earlier takeover in the target, such a host may be a leftover.
  // The history has an ID in the target only if a takeover was accepted there.
  const hasHadTakeover = history.ids[key]?.target !== undefined;
  if (!mayHaveLeftSource(migration) || hasHadTakeover) return false;

  // From here on, the cluster may have left the source, so someone may have taken it over in the target's console, and
  // the hosts count. That matters during a stall, when people work in the consoles, and in a rollback, which would give
  // the cluster a second manager. The exception is a migration that is on its way to the target. It is about to run the
  // target's precheck, which rejects a cluster that the target already has. The hosts add no safety there, and outdated
  // ones would only hold up the takeover.
  const isOnItsWay = stallReason === undefined && destination === 'target';
  return !isOnItsWay;
}

/** Lists the names of the OCPs to ask besides the source and the target. */
export function listThirdOcps({ request, migration, ocpNames }: StepContext): string[] {
  // An OCP that was seen with a cluster is asked even if it has since been removed from the settings. It then counts
  // as unreachable, so its sighting still holds up the takeover.
  const sightedOcpNames = (migration.sightings ?? []).map(({ ocp }) => ocp);
  return uniq([...ocpNames, ...sightedOcpNames]).filter(
    (ocpName) => ocpName !== request.spec.source && ocpName !== request.spec.target,
  );
}

export function resolveReports(
  migration: Migration,
  reports: readonly PresenceReport[],
  key: string,
): ClusterLocation {
  const clusterReports = reports.filter((report) => report.key === key);

  // Continuing without an OCP that shows a sign of the cluster could give the cluster a second manager. A third OCP's
  // signs are tracked as sightings instead.
  const isDoubtful = ({ ocp, role, presence }: PresenceReport) =>
    role !== undefined &&
    presence.kind === 'unknown' &&
    mayHaveCluster(presence) &&
    !migration.waivedOcps?.includes(ocp);
  if (clusterReports.some(isDoubtful)) return 'unknown';

  function isManagedBy(role: OcpRole): boolean | undefined {
    // A request without a target has no report for that role, which counts as `false`.
    const report = clusterReports.find((candidate) => candidate.role === role);
    return report !== undefined && isManaging(report.presence);
  }

  // Right after a move-out, the source may still list the entry that it has removed. That must not look as if the
  // cluster had returned, so the source's report then counts as unknown.
  const isSourceLagging =
    hasJustMovedOut(migration, key) && isOperationClusterListed(migration, clusterReports) === true;

  // A third OCP does not count in a request without a target, which intends a takeover elsewhere.
  const isInThirdOcp = clusterReports.some(
    ({ role, presence }) => role === undefined && isManaging(presence),
  );

  return resolveLocation(migration, key, {
    source: isSourceLagging ? undefined : isManagedBy('source'),
    target: isManagedBy('target'),
    other: isInThirdOcp && migration.destination !== 'none',
  });
}

/** Whether this cluster's move-out has succeeded, and the source's list has yet to confirm that. */
export function hasJustMovedOut({ operation }: Migration, key: string): boolean {
  return (
    operation.kind === 'succeeded' && operation.intent.kind === 'move-out' && operation.intent.cluster === key
  );
}

/**
 * Whether the OCP of the open operation lists that operation's cluster. A takeover is confirmed once it does, and a
 * move-out once it does not.
 *
 * @returns `undefined` if that is unknown, or no operation is open.
 */
export function isOperationClusterListed(
  { operation, history }: Migration,
  reports: readonly PresenceReport[],
): boolean | undefined {
  if (operation.kind === 'none') return undefined;
  const { kind, cluster, role } = operation.intent;
  const presence = reports.find((report) => report.key === cluster && report.role === role)?.presence;
  if (presence === undefined) return undefined;

  if (presence.kind === 'unknown') return undefined;
  if (!isKnownToManage(presence)) return false;

  if (kind === 'takeover') {
    // A takeover is complete once the cluster's status is stable. If someone is already moving the cluster out again,
    // the status would never become stable, so that counts as complete too.
    if (hasStableStatus(presence.entry) || presence.entry.status === 'MOVINGOUT') return true;

    // OCP is still busy with the cluster, so it does not count as listed yet. But the result of an unreadable task is
    // inferred from this answer, and `false` would mean that it was rolled back. So during a task, it is unknown.
    return operation.kind === 'task' ? undefined : false;
  }

  // Each takeover assigns a new ID, so after a successful move-out, an ID other than the recorded one means that the
  // old entry is gone and someone has taken the cluster over again. Before the success, it may only mean that the OCP
  // was reinstalled, so any entry counts.
  const id = operation.kind === 'succeeded' ? history.ids[cluster]?.[role] : undefined;
  return id === undefined || presence.entry.id === id;
}

/** Names the OCPs that have not confirmed whether they manage the clusters, and explains why the first one has not. */
export function explainDoubts(
  migration: Migration,
  reports: readonly PresenceReport[],
  contested: readonly PresenceReport[],
): { readonly inconclusiveOcps: string[]; readonly explanation: Failure | undefined } {
  // Only the first report is explained, so the OCPs that hold up the migration come first: the contested ones, and then
  // the required ones. The rest come last, because an OCP that has released the cluster may simply be decommissioned.
  const isRequired = ({ role }: PresenceReport) => role !== undefined && isOcpRequired(migration, role);
  const unknownReports = reports.filter(({ presence }) => presence.kind === 'unknown');
  const doubtfulReports = [...contested, ...sortBy(unknownReports, (report) => (isRequired(report) ? 0 : 1))];

  const [firstReport] = doubtfulReports;
  return {
    inconclusiveOcps: uniq(doubtfulReports.map(({ ocp }) => ocp)),
    explanation: firstReport && explainReport(firstReport, contested.includes(firstReport)),
  };
}

/** Says why a report leaves it open whether its OCP manages the cluster. */
function explainReport(report: PresenceReport, isContested: boolean): Failure {
  const { ocp, key: cluster, presence } = report;
  if (presence.kind === 'arriving') return explainStatus(report);

  const readFailure = presence.kind === 'unknown' ? getFailureDescription(presence.failure) : {};
  if (!isContested) return { ...readFailure, ocp };

  // The unresolved sighting is the cause, unless the read has a cause of its own.
  return { cause: { code: 'sighting-unresolved', ocp, cluster }, ...readFailure, ocp };
}

/** Describes a cluster that has just arrived in an OCP, and whose status there is not stable yet. */
export function findBusyState(
  { knownLocations }: Migration,
  reports: readonly PresenceReport[],
): Failure | undefined {
  const busy = reports.find(
    ({ key, role, presence }) =>
      presence.kind === 'managed' && knownLocations[key] !== role && !hasStableStatus(presence.entry),
  );
  return busy && explainStatus(busy);
}

/** Returns the stable statuses, by cluster key. During an operation, OCP's status says nothing about the database. */
export function getDatabaseStates(reports: readonly PresenceReport[]): Record<string, string> {
  const states: Record<string, string> = {};
  for (const { key, presence } of reports) {
    const { entry } = presence;
    if (entry !== undefined && hasStableStatus(entry)) states[key] = entry.status;
  }
  return states;
}

function explainStatus({ ocp, key, presence }: PresenceReport): Failure {
  return { cause: { code: 'cluster-busy', ocp, cluster: key, status: presence.entry?.status ?? '' }, ocp };
}

/** Describes what an aborted task has left behind in an OCP, so that the migration's result can mention it. */
export function findLeftover(reports: readonly PresenceReport[]): Failure | undefined {
  // After an aborted move-out, the OCP still manages the cluster, but keeps showing it as moving out. A move-out that
  // is running or has only failed does not match, because its presence is `leaving`.
  const aborted = reports.find(
    ({ presence }) => presence.kind === 'managed' && presence.entry.status === 'MOVINGOUT',
  );
  if (aborted !== undefined) {
    return { cause: { code: 'move-out-aborted', ocp: aborted.ocp, cluster: aborted.key } };
  }

  const stale = reports.find(({ presence }) => presence.kind === 'stale-record');
  if (stale === undefined) return undefined;
  return {
    cause: { code: 'stale-record', ocp: stale.ocp, cluster: stale.key, status: 'taking-over' },
  };
}

/**
 * Returns an event for each cluster that has left the source and returned without Moveout seeing either. The source
 * then lists it under another ID than the approved one, because each takeover assigns a new ID. The event matters
 * because that move-out has deleted the cluster's backup strategies.
 */
export function listReturns(
  { clusterSpecs, history }: Migration,
  reports: readonly PresenceReport[],
): MigrationEvent[] {
  const events: MigrationEvent[] = [];
  for (const { key, role, presence } of reports) {
    if (role !== 'source' || presence.kind !== 'managed') continue;
    if (history.everLeftSource.includes(key)) continue;

    const approvedId = getClusterSpec({ clusterSpecs }, key).id;
    if (presence.entry.id !== approvedId) events.push({ type: 'cluster-returned', cluster: key });
  }
  return events;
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
