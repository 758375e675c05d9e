import { sortBy } from '../../lib/sorting.ts';
import type { TrackedCluster } from '../follow-up/cluster-record.ts';
import { hasLeftDuring } from '../follow-up/cluster-record.ts';
import type { FollowUp } from '../follow-up/follow-up.ts';
import type { MigrationRequest } from '../request/request.ts';
import { mayNeedFollowUp } from '../request/request.ts';

/** A tracked cluster and its open follow-ups. */
export interface ClusterFollowUps {
  readonly cluster: TrackedCluster;
  readonly followUps: readonly FollowUp[];
  /** The name of the OCP that manages the cluster, if one is known to. */
  readonly ocp?: string | undefined;
  /** When the cluster was last observed; `undefined` if it has not been since this process started. */
  readonly observedAt?: Date | undefined;
  /** An OCP has since reported an unexpected location, which a second observation must confirm. */
  readonly isUnconfirmed?: boolean;
}

/** A single follow-up, together with its cluster. */
export interface OpenFollowUp extends Pick<ClusterFollowUps, 'cluster' | 'ocp'> {
  readonly followUp: FollowUp;
}

const URGENCY_RANK: Readonly<Record<FollowUp['kind'], number>> = {
  'managed-twice': 0,
  unmanaged: 1,
  'handoff-task-failed': 2,
  'location-unknown': 3,
  'backups-off': 4,
  'first-backup': 5,
  'shared-host': 6,
  'backups-unknown': 7,
  'backup-pending': 8,
};

export const FOLLOW_UP_KINDS: readonly string[] = [...Object.keys(URGENCY_RANK), 'credential-import'];

/** Lists each follow-up of these clusters, the most urgent first. */
export function listFollowUpsByUrgency(clusters: readonly ClusterFollowUps[]): OpenFollowUp[] {
  const open = clusters.flatMap(({ cluster, ocp, followUps }) =>
    followUps.map((followUp) => ({ cluster, ocp, followUp })),
  );
  return sortBy(open, ({ followUp }) => URGENCY_RANK[followUp.kind]);
}

/** Whether a request has follow-ups or can get some: one of its clusters has left its source, or was handed off. */
export function canHaveFollowUps(
  request: MigrationRequest,
  trackedClusters: readonly ClusterFollowUps[],
): boolean {
  return (
    request.migrations.some(mayNeedFollowUp) ||
    trackedClusters.some(
      ({ cluster, followUps }) =>
        hasLeftDuring(request, cluster) || (cluster.request === request.id && followUps.length > 0),
    )
  );
}

/** Whether two OCPs manage a cluster, or did so when one of them last responded. */
export function mayBeManagedTwice({ cluster, followUps }: ClusterFollowUps): boolean {
  const managerCount = Object.values(cluster.locations).filter((isManaged) => isManaged).length;
  return managerCount > 1 || followUps.some(({ kind }) => kind === 'managed-twice');
}
