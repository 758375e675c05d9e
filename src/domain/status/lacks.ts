/** Derives each cluster's {@link Lack}, which guarantee 7 promises to show. */

import type { PreviousStrategy } from '../backup/previous-strategy.ts';
import { isDone } from '../backup/strategy-state.ts';
import { getClusterKey } from '../cluster/cluster.ts';
import type { FollowUp } from '../follow-up/follow-up.ts';
import { listPreviousStrategies } from '../migration/history.ts';
import { isEveryClusterIn, type Migration } from '../migration/migration.ts';
import type { CheckSubject } from '../observation/post-migration-check.ts';
import { listManualScopes } from '../preflight/backup-forecast.ts';
import { isBackupExcused } from '../request/unapproved-results.ts';
import type { Lack, Management } from './status.ts';

/**
 * Derives what a cluster lacks during its migration.
 *
 * @param hasInternalError Whether the engine has stopped observing, so that a move-out may have finished unseen.
 */
export function deriveLack(
  subject: CheckSubject,
  management: Management,
  hasInternalError = false,
): Lack | undefined {
  const { request, migration, clusterSpec } = subject;
  const key = getClusterKey(clusterSpec);
  const { intent } = migration.operation;
  const isMovingOut = intent?.kind === 'move-out' && intent.cluster === key;
  const hasLeft = migration.history.everLeftSource.includes(key);

  if (management.kind === 'unmanaged' || (isMovingOut && hasInternalError)) return 'ocp';
  if (management.kind === 'unknown') return hasLeft || isMovingOut ? 'ocp' : undefined;

  const ocpNames = management.kind === 'elsewhere' ? [] : management.ocps;
  if (!hasLeft && ocpNames.includes(request.spec.source)) return undefined;
  return deriveBackupLack(subject, ocpNames);
}

/** @param ocpNames The OCPs that have taken the cluster over. Empty if only one outside the request has. */
function deriveBackupLack(subject: CheckSubject, ocpNames: readonly string[]): Lack | undefined {
  const { history, destination, knownLocations } = subject.migration;
  const key = getClusterKey(subject.clusterSpec);

  const setup = history.backupSetups[key];
  const records = setup !== undefined && ocpNames.includes(setup.entry.ocp) ? setup.records : {};
  const missing = listExpectedStrategies(subject).filter(({ scope }) => !isDone(records[scope]?.state));

  // Moveout creates nothing while a third OCP has a cluster of the migration.
  const isThirdOcpInvolved = ocpNames.length === 0 || Object.values(knownLocations).includes('other');
  if (destination === 'none' || isThirdOcpInvolved || !hasSavedSettings(subject.migration, key)) {
    return classifyMissing(missing, 'backups-off');
  }

  // In the last step, OCP may have accepted a strategy that Moveout has not seen or stored yet.
  const isRecreating = isEveryClusterIn(destination, knownLocations);
  return classifyMissing(missing, isRecreating ? 'backups-unknown' : 'backups-pending');
}

/** Moveout saves the settings only before a move-out of its own, but then also for the clusters that follow. */
function hasSavedSettings({ clusters, history }: Migration, key: string): boolean {
  const keysUpToCluster = clusters.slice(0, clusters.indexOf(key) + 1);
  return keysUpToCluster.some((other) => history.statusesBeforeMoveOut[other] !== undefined);
}

/** Like {@link deriveLack}, once the migration has ended. `followUps` are the request's open ones. */
export function deriveCheckedLack(subject: CheckSubject, followUps: readonly FollowUp[]): Lack | undefined {
  const { request, migration, clusterSpec } = subject;
  const cluster = getClusterKey(clusterSpec);
  const isAccepted = ({ scope }: FollowUp) =>
    scope !== undefined &&
    request.spec.target !== undefined &&
    isBackupExcused(request, migration, { cluster, scope });
  const kinds = followUps
    .filter((followUp) => followUp.cluster === cluster && !isAccepted(followUp))
    .map(({ kind }) => kind);

  if (kinds.includes('unmanaged') || kinds.includes('location-unknown')) return 'ocp';
  if (kinds.includes('backups-off')) return 'backups-off';
  if (kinds.includes('backup-setup')) return classifyMissing(listExpectedStrategies(subject), 'backups-off');
  return kinds.includes('backups-unknown') ? 'backups-unknown' : undefined;
}

/** Leaves out the strategies whose loss the approvers have accepted. A plain move-out means to set them all up again. */
function listExpectedStrategies({ request, migration, clusterSpec }: CheckSubject): PreviousStrategy[] {
  const accepted = request.spec.target === undefined ? [] : listManualScopes(clusterSpec);
  return listPreviousStrategies(migration.history, clusterSpec).filter(
    ({ scope }) => !accepted.includes(scope),
  );
}

/** Returns `lack` only if a missing strategy is known to have existed. One that the source did not report may not. */
function classifyMissing(missing: readonly PreviousStrategy[], lack: Lack): Lack | undefined {
  if (missing.length === 0) return undefined;
  return missing.some(({ summary }) => summary !== undefined) ? lack : 'backups-unknown';
}
