/** The truth about where a cluster is, read from the simulators' states without any of Moveout's rules. */

import { CLUSTER_SCOPE } from '../../../src/domain/backup/backup-scope.ts';
import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import { isAbortedTakeover } from '../../../src/simulators/ocp/operations/clusters.ts';
import type { OcpSimulatorState } from '../../../src/simulators/ocp/state/state.ts';
import type { OcpName } from './scenario.ts';

/** The states of all OCPs at one moment. */
export type OcpStates = ReadonlyMap<OcpName, OcpSimulatorState>;

/** `arriving`: a takeover is running or has failed. `aborted`: only the record of such a takeover is left. */
export type TruePresence = 'managed' | 'arriving' | 'aborted' | 'absent';

export function findRecord(state: OcpSimulatorState | undefined, key: string) {
  return state?.clusters.find(
    (cluster) => getClusterKey(cluster) === key && cluster.status !== 'MOVED_OUT' && !cluster.isNamesake,
  );
}

export function getPresence(state: OcpSimulatorState | undefined, key: string): TruePresence {
  const record = findRecord(state, key);
  if (state === undefined || record === undefined) return 'absent';
  if (isAbortedTakeover(state, record)) return 'aborted';
  return record.status === 'TAKINGOVER' ? 'arriving' : 'managed';
}

/** Lists the OCPs in which the cluster has one of these presences. */
export function listOcpsWith(
  states: OcpStates,
  key: string,
  ...presences: readonly TruePresence[]
): OcpName[] {
  return [...states.keys()].filter((ocp) => presences.includes(getPresence(states.get(ocp), key)));
}

/** Finds the one OCP that manages all of these clusters, and is alone in that. */
export function findCommonManager(states: OcpStates, keys: readonly string[]): OcpName | undefined {
  return [...states.keys()].find((ocp) =>
    keys.every((key) => listOcpsWith(states, key, 'managed').join() === ocp),
  );
}

export function findProxyManager(states: OcpStates, name: string): OcpName | undefined {
  return [...states.keys()].find((ocp) =>
    states.get(ocp)?.proxyClusters.some((proxy) => proxy.name === name),
  );
}

/** Lists the tasks that all OCPs have for a cluster. */
export function listTasks(states: OcpStates, key: string) {
  return [...states].flatMap(([ocp, { tasks }]) =>
    tasks
      .filter(({ subject }) => getClusterKey(subject.cluster) === key)
      .map(({ record }) => ({ ocp, ...record })),
  );
}

/** A backup strategy, reduced to what tells it apart. `scope` is a tenant's name or `CLUSTER_SCOPE`. */
export interface Strategy {
  readonly scope: string;
  readonly storageUrl: string;
}

/** Reads the storage path from a strategy in OCP's shape. */
export function getStorageUrl(settings: unknown): string {
  return /"storageUrl":"(.*?)"/.exec(JSON.stringify(settings))?.[1] ?? '';
}

/** Returns the key of the cluster that a credential or a backup strategy belongs to. */
export function getOwnerKey({
  clusterName,
  obClusterId,
}: {
  clusterName: string;
  obClusterId: number;
}): string {
  return getClusterKey({ name: clusterName, obClusterId });
}

export function listStrategies(state: OcpSimulatorState | undefined, key: string): Strategy[] {
  return (state?.backups ?? [])
    .filter((backup) => getOwnerKey(backup) === key)
    .map((backup) => ({ scope: backup.tenantName ?? CLUSTER_SCOPE, storageUrl: getStorageUrl(backup) }));
}
