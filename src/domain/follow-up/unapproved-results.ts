/** Finds the results that are worse than what was approved. They mention everyone, and pause the request. */

import { getClusterKey } from '../cluster/cluster.ts';
import type { FollowUp, FollowUpRef } from './follow-up.ts';
import type { FollowUpState } from './open-follow-ups.ts';
import { listFollowUps } from './open-follow-ups.ts';

/** Lists the open follow-ups that neither the approval nor an operator's choice has accepted. Unknown is never one. */
export function listUnapprovedResults(request: FollowUpState): FollowUp[] {
  return listFollowUps(request).filter(({ kind, cluster, scope = '' }) => {
    if (cluster === undefined) return false;
    const { outcome, clusterSpecs } =
      request.migrations.find(({ clusters }) => clusters.includes(cluster)) ?? {};
    if (kind === 'managed-twice') return true;
    if (kind === 'unmanaged') return outcome !== 'moved-out' && outcome !== 'handed-off';
    const forecast = clusterSpecs?.find((clusterSpec) => getClusterKey(clusterSpec) === cluster)?.backups;
    if (outcome !== 'migrated' || forecast?.manual.includes(scope)) return false;
    const isLeftToUser = !request.spec.startsFirstBackups && forecast?.firstBackups.includes(scope);
    return kind === 'backups-off' || (kind === 'first-backup' && !isLeftToUser);
  });
}

/** Identifies a result. A lost strategy that someone has set up, and that now needs its first backup, is no new one. */
export function getResultKey({ kind, cluster, scope }: FollowUpRef): string {
  return `${cluster} ${scope ?? kind}`;
}
