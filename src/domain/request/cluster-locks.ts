/**
 * Keeps a cluster from being in two requests at once. A request locks each of its clusters in the source and the
 * target.
 */

import { getClusterKey } from '../cluster/cluster.ts';
import { getFollowUpRule } from '../follow-up/follow-up-rules.ts';
import { listFollowUps } from '../follow-up/open-follow-ups.ts';
import { isUnfinished } from '../migration/migration.ts';
import type { MigrationRequest } from './request.ts';

/** Returns the key that locks a cluster in one OCP. */
export function toLockKey(
  cluster: { readonly name: string; readonly obClusterId: number },
  ocpName: string,
): string {
  return `${getClusterKey(cluster)} in ${ocpName}`;
}

/** Lists the locks that a request holds, such as `payments:1 in hz`. A lock may be listed more than once. */
export function listLockKeys(request: MigrationRequest): string[] {
  const { source, target = source } = request.spec;

  const lockingFollowUps = listFollowUps(request).filter(
    (followUp) => getFollowUpRule(followUp, request.spec).locksCluster,
  );

  const lockKeys: string[] = [];
  for (const migration of request.migrations) {
    for (const clusterSpec of migration.clusterSpecs) {
      const followUp = lockingFollowUps.find(({ cluster }) => cluster === getClusterKey(clusterSpec));
      if (followUp === undefined && !isUnfinished(migration)) continue;

      // If the last check found the cluster in a third OCP, it is locked there too.
      const ocpNames = [source, target, ...(followUp?.ocps ?? [])];
      lockKeys.push(...ocpNames.map((ocpName) => toLockKey(clusterSpec, ocpName)));
    }
  }
  return lockKeys;
}

/** Whether a request holds one of these locks. */
export function holdsAnyLock(request: MigrationRequest, lockKeys: readonly string[]): boolean {
  return listLockKeys(request).some((key) => lockKeys.includes(key));
}
