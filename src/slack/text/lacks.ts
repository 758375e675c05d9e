/** The lines below a headline that name the other clusters without an OCP or backups. */

import { differenceBy } from 'es-toolkit';
import { listLackingClusters } from '../../domain/status/advice.ts';
import {
  type ClusterStatus,
  isTakeoverNeeded,
  isUnmanaged,
  type RequestStatus,
} from '../../domain/status/status.ts';
import { groupBy } from '../../lib/grouping.ts';
import { formatClusters, selectPlural } from './lists.ts';
import { compact } from './mrkdwn.ts';
import { formatWarning, type Warning } from './warning.ts';

/**
 * Formats one line for each lack of a request that is held up. Empty for any other request.
 *
 * @param covered The clusters whose lack the message states anyway, usually in its headline.
 */
export function formatLacks(status: RequestStatus, covered: readonly ClusterStatus[] = []): string[] {
  const clusters = differenceBy(listLackingClusters(status), covered, ({ key }) => key);
  const groups = groupBy(clusters, (cluster) => [cluster.lack, isSurelyUnmanaged(cluster)]);
  return compact(groups.map(describeLack)).map(formatWarning);
}

/** After a plain move-out, an OCP that Moveout cannot see may have the cluster. */
function isSurelyUnmanaged(cluster: ClusterStatus): boolean {
  return isUnmanaged(cluster) && !isTakeoverNeeded(cluster);
}

/** Moveout may not notice strategies that someone has set up by hand, so each sentence must stay true then. */
function describeLack(clusters: readonly [ClusterStatus, ...ClusterStatus[]]): Warning | undefined {
  const [first] = clusters;
  const names = formatClusters(clusters);

  switch (first.lack) {
    case undefined:
      return undefined;
    case 'ocp': {
      const verb = isSurelyUnmanaged(first) ? selectPlural(clusters.length, 'has', 'have') : 'may have';
      return `*${names} ${verb} no monitoring or backups.*`;
    }
    case 'backups-pending':
      return `*Moveout has not yet recreated the backups of ${names}.*`;
    case 'backups-off':
      return `*Backups of ${names} stay off* until someone sets them up again.`;
    case 'backups-unknown':
      return `*Backups of ${names} may be off.*`;
  }
}
