import { type ClusterSummary, hasStableStatus } from '../cluster/cluster.ts';
import { isSameCluster } from '../cluster/identity.ts';

/** Whether an entry is left over from an unfinished takeover of a cluster that one of the `others` shows as managed. */
export function isStaleRecord(
  entry: ClusterSummary,
  others: readonly Pick<ClusterSummary, 'name' | 'obClusterId' | 'addresses' | 'status'>[],
): boolean {
  return (
    entry.status === 'TAKINGOVER' &&
    others.some((other) => hasStableStatus(other) && isSameCluster(other, entry))
  );
}
