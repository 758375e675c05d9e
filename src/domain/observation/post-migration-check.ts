/** Checks where a cluster is after its migration, and whether it has its backups. */

import { getRecordedStates } from '../backup/backup-setup.ts';
import { getVerdict } from '../backup/strategy-state.ts';
import { type ClusterSummary, getClusterKey } from '../cluster/cluster.ts';
import type { ClusterCheck } from '../cluster/cluster-check.ts';
import type { ClusterSpec } from '../cluster/cluster-spec.ts';
import { listPreviousStrategies } from '../migration/history.ts';
import { LOCATION_BY_OUTCOME, listOcpsAt } from '../migration/location.ts';
import type { Migration } from '../migration/migration.ts';
import type { MigrationRequest } from '../request/request.ts';
import { checkBackups } from './backup-check.ts';
import { classifyPresence, hasEmptyList, isManaging, mayHaveCluster } from './presence.ts';
import type { ReadSource, Snapshot } from './snapshot.ts';
import { readEach } from './snapshot.ts';

/** A cluster whose migration has ended. */
export interface CheckSubject {
  readonly request: MigrationRequest;
  readonly migration: Migration;
  readonly clusterSpec: ClusterSpec;
}

/** A successful read of a cluster. */
export interface CheckReading {
  readonly check: ClusterCheck;
  /** OCP's lists can be stale, so a change that may be for the worse counts only once it has lasted. */
  readonly needsSecondRead: boolean;
  /** Whether an OCP that should have the cluster lists none at all. */
  readonly isListEmpty: boolean;
}

/**
 * Checks a cluster in all configured OCPs.
 *
 * @returns `undefined` if a read that matters has failed, and no other one contradicts the last result.
 */
export function checkCluster(
  snapshot: Snapshot,
  sources: readonly ReadSource[],
  subject: CheckSubject,
): CheckReading | undefined {
  const { request, migration, clusterSpec } = subject;
  const { source } = request.spec;
  const key = getClusterKey(clusterSpec);
  const last = request.checks[key];
  const { ocps, silentOcps, entry, hasMoved, isListEmpty } = readManagers(snapshot, sources, subject);
  if (ocps === undefined && !hasMoved) return undefined;

  // A takeover assigns a new ID, which reveals a cluster that has left and returned between two checks.
  const isOriginal =
    entry === undefined
      ? ocps === undefined || ocps.includes(source)
      : entry.ocp === source && entry.id === clusterSpec.id;
  const hasLeft = last?.hasLeft || migration.history.departed.includes(key) || !isOriginal;
  const hasNewEntry = entry !== undefined && last?.clusterId !== undefined && last.clusterId !== entry.id;
  const earlier = hasMoved || hasNewEntry ? undefined : last;
  const observed = hasLeft && entry ? checkEntry(snapshot, subject, entry, earlier) : { backups: {} };
  const hasArrived = listExpectedOcps(subject).length === 0 && entry !== undefined && entry.ocp !== source;
  return {
    check: { ...(ocps && { ocps }), ...(silentOcps.length > 0 && { silentOcps }), hasLeft, ...observed },
    needsSecondRead: hasMoved ? !hasArrived : hasNewEntry,
    isListEmpty,
  };
}

/**
 * Checks the backups of a cluster that exactly one OCP has taken over.
 *
 * @param lastCheck `undefined` if there is none, or if the cluster has moved since.
 */
function checkEntry(
  snapshot: Snapshot,
  { migration: { history }, clusterSpec }: CheckSubject,
  entry: ClusterSummary,
  lastCheck: ClusterCheck | undefined,
): Pick<ClusterCheck, 'clusterId' | 'backups' | 'needsFirstBackup'> {
  const lastStates = { ...getRecordedStates(history.backupSetups[getClusterKey(clusterSpec)], entry) };
  for (const [scope, state] of Object.entries(lastCheck?.backups ?? {})) {
    // A failed read must not hide what the migration has stored, such as a task that is still running.
    if (getVerdict(state) !== 'backups-unknown') lastStates[scope] = state;
  }

  const strategies = listPreviousStrategies(history, clusterSpec);
  return { clusterId: entry.id, ...checkBackups(snapshot, { entry, strategies, lastStates }, lastCheck) };
}

/** Lists the OCPs that managed a cluster at its last check, or else at the end of its migration. */
export function listExpectedOcps({
  request: { spec, checks },
  migration,
  clusterSpec,
}: CheckSubject): readonly string[] {
  const { outcome = 'handed-off', knownLocations, history } = migration;
  const key = getClusterKey(clusterSpec);
  const lastSeen = history.stall?.locations?.[key] === 'both' ? 'both' : knownLocations[key];
  return (
    checks[key]?.ocps ?? listOcpsAt(spec, outcome === 'handed-off' ? lastSeen : LOCATION_BY_OUTCOME[outcome])
  );
}

function listDoubtedOcps({ request, migration, clusterSpec }: CheckSubject): readonly string[] {
  const last = request.checks[getClusterKey(clusterSpec)];
  return (last ? last.silentOcps : migration.history.doubtedOcps) ?? [];
}

function readManagers(snapshot: Snapshot, sources: readonly ReadSource[], subject: CheckSubject) {
  const expected = listExpectedOcps(subject);
  const reports = readEach(sources, (source) => {
    const { ocp } = source;
    const otherwise = ocp === subject.request.spec.source ? 'released' : 'elsewhere';
    const location = expected.includes(ocp) ? 'here' : otherwise;
    const presence = classifyPresence(snapshot, source, subject.clusterSpec, { location });
    // An OCP that has released the cluster may have been decommissioned since.
    const isGone = hasEmptyList(presence) || (location === 'released' && !mayHaveCluster(presence));
    return { ocp, presence, isManaged: isGone ? false : isManaging(presence) };
  });
  const answers = reports.filter(({ isManaged }) => isManaged !== undefined);
  const managers = answers.filter(({ isManaged }) => isManaged);
  const mustAnswer = managers.length > 0 ? expected : [...expected, ...sources.map(({ ocp }) => ocp)];
  const isCertain = mustAnswer.every((name) => answers.some(({ ocp }) => ocp === name));
  return {
    ocps: isCertain ? managers.map(({ ocp }) => ocp) : undefined,
    silentOcps: listDoubtedOcps(subject).filter(
      (name) =>
        !reports.some(
          ({ ocp, presence }) => ocp === name && presence.kind !== 'unknown' && !hasEmptyList(presence),
        ),
    ),
    entry: isCertain && managers.length === 1 ? managers[0]?.presence.entry : undefined,
    hasMoved: answers.some(({ ocp, isManaged }) => isManaged !== expected.includes(ocp)),
    isListEmpty: reports.some(({ ocp, presence }) => expected.includes(ocp) && hasEmptyList(presence)),
  };
}
