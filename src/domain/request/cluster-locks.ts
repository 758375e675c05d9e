/** Keeps a cluster out of two requests. Each locks its cluster keys in the source and the target. */

import { getClusterKey } from '../cluster/cluster.ts';
import { getFollowUpRule } from '../follow-up/follow-up-rules.ts';
import { listFollowUps } from '../follow-up/open-follow-ups.ts';
import { isUnfinished } from '../migration/migration.ts';
import type { MigrationRequest } from './request.ts';

/** Returns the key that locks a cluster in one OCP. */
export function toLockKey(
  cluster: { readonly name: string; readonly obClusterId: number },
  ocp: string,
): string {
  return `${getClusterKey(cluster)} in ${ocp}`;
}

/** Lists the locks that a request holds. A cluster's locks end once its migration has ended and its follow-ups are closed. */
export function listLockKeys(request: MigrationRequest): string[] {
  const { source, target = source } = request.spec;
  const followUps = listFollowUps(request).filter(
    (followUp) => getFollowUpRule(followUp, request.spec).locksCluster,
  );
  return request.migrations.flatMap((migration) =>
    migration.clusterSpecs.flatMap((clusterSpec) => {
      const followUp = followUps.find(({ cluster }) => cluster === getClusterKey(clusterSpec));
      if (followUp === undefined && !isUnfinished(migration)) return [];
      return [source, target, ...(followUp?.ocps ?? [])].map((ocp) => toLockKey(clusterSpec, ocp));
    }),
  );
}

/** Whether a request holds one of these locks. */
export function holdsAnyLock(request: MigrationRequest, lockKeys: readonly string[]): boolean {
  return listLockKeys(request).some((key) => lockKeys.includes(key));
}
