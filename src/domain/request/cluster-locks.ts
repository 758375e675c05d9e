/** Keeps a cluster from being in two requests at once. A request locks each of its clusters in the source and the target. */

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
  // A request without a target has only the source to lock its clusters in.
  const { source, target = source } = request.spec;

  // A follow-up about a cluster keeps it locked, but one about an OBProxy does not.
  const lockingFollowUps = listFollowUps(request).filter(
    (followUp) => getFollowUpRule(followUp, request.spec).locksCluster,
  );

  const lockKeys: string[] = [];
  for (const migration of request.migrations) {
    for (const clusterSpec of migration.clusterSpecs) {
      // A cluster is released once its migration has ended and it has no such follow-up left.
      const followUp = lockingFollowUps.find(({ cluster }) => cluster === getClusterKey(clusterSpec));
      if (followUp === undefined && !isUnfinished(migration)) continue;

      // A follow-up names the OCPs in which the last check found the cluster. If that is a third one, it is locked
      // there too.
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
