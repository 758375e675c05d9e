/** Finds the results that are worse than what was approved. They mention everyone, and pause the request. */

import { CLUSTER_SCOPE } from '../backup/backup-scope.ts';
import { getClusterKey } from '../cluster/cluster.ts';
import type { FollowUpRef } from '../events/follow-up-ref.ts';
import { areBackupsOff, type FollowUp } from '../follow-up/follow-up.ts';
import type { FollowUpState } from '../follow-up/open-follow-ups.ts';
import { listFollowUps } from '../follow-up/open-follow-ups.ts';
import type { Migration } from '../migration/migration.ts';
import type { Decision } from './decision-log.ts';

interface ApprovedRequest extends FollowUpState {
  readonly decisions: readonly Decision[];
}

/** Lists the open follow-ups that neither the approval nor an operator's choice has accepted. Unknown is never one. */
export function listUnapprovedResults(request: ApprovedRequest): FollowUp[] {
  return listFollowUps(request).filter((followUp) => {
    const { kind, cluster = '' } = followUp;
    const migration = request.migrations.find(({ clusters }) => clusters.includes(cluster));
    if (kind === 'managed-twice') return true;
    if (kind === 'unmanaged')
      return migration?.outcome !== 'moved-out' && migration?.outcome !== 'handed-off';
    return (
      migration?.outcome === 'migrated' &&
      (areBackupsOff(followUp) || kind === 'backup-overdue') &&
      !isBackupWaived(request, migration, followUp)
    );
  });
}

/** Whether the approvers were warned that this backup would be missing, or an operator has accepted that. */
export function isBackupWaived(
  { spec, decisions }: ApprovedRequest,
  { clusterSpecs, history }: Migration,
  missing: FollowUpRef,
): boolean {
  const { kind, cluster, scope = '' } = missing;
  const forecast = clusterSpecs.find((clusterSpec) => getClusterKey(clusterSpec) === cluster)?.backups;
  // A tenant that had no strategy of its own shares the fate of the cluster's.
  const hadOwn = (history.strategies?.[cluster ?? ''] ?? forecast?.strategies)?.some(
    (strategy) => strategy.scope === scope,
  );
  const scopes = hadOwn ? [scope] : [scope, CLUSTER_SCOPE];
  const keys = scopes.map((covering) => getResultKey({ ...missing, scope: covering }));
  if (forecast?.manual.some((manual) => scopes.includes(manual))) return true;
  if (kind === 'first-backup' && !spec.startsFirstBackups && forecast?.firstBackups.includes(scope))
    return true;
  return decisions
    .filter(({ action, at }) => action === 'skip-backups' && at <= (history.endedAt ?? at))
    .some(
      ({ coversRest, followUps = [] }) =>
        coversRest || followUps.some((followUp) => keys.includes(getResultKey(followUp))),
    );
}

/** Identifies a result. A lost strategy that someone has set up, and that now needs its first backup, is no new one. */
export function getResultKey({ kind, cluster, scope }: FollowUpRef): string {
  return `${cluster} ${scope ?? kind}`;
}
