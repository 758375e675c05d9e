/** The backup strategies of the local OCP. */

import { getClusterKey } from '../../../domain/cluster/cluster.ts';
import { backupSettingsSchema } from '../../../ocp/api/backup-strategy.ts';
import { createOcpRejection } from '../errors.ts';
import { createBackupStrategy, createFileStorage } from '../state/example-backups.ts';
import type { SimulatedCluster } from '../state/schemas.ts';
import type { OcpSimulatorState, StoredBackup } from '../state/state.ts';
import { belongsToCluster, listClusterTenants } from './clusters.ts';

/** The cluster's, unless a tenant is named. */
export function findBackup(
  { backups }: OcpSimulatorState,
  cluster: SimulatedCluster,
  tenant?: string,
): StoredBackup | undefined {
  return backups.find(
    (backup) => belongsToCluster(cluster, backup) && (backup.tenantName ?? undefined) === tenant,
  );
}

/** Throws OcpFault when OCP refuses. Nothing can be written in folders under `/unmounted/`. */
export function withBackupStrategy(
  state: OcpSimulatorState,
  cluster: SimulatedCluster,
  tenantName: string | undefined,
  settings: unknown,
): OcpSimulatorState {
  if (findBackup(state, cluster, tenantName) !== undefined)
    throw createOcpRejection(
      'hasBackup',
      `${tenantName ?? getClusterKey(cluster)} has a backup strategy already.`,
    );
  const { data } = backupSettingsSchema.safeParse(settings);
  if (data === undefined)
    throw createOcpRejection('illegalArgument', 'A part of the backup strategy is missing.');
  const { storageUrl } = data.obBackupServiceStorageConfig.obBackupStorageBaseInfo;
  if (storageUrl.startsWith('/unmounted/'))
    throw createOcpRejection(
      'storageUnreachable',
      `The hosts of ${getClusterKey(cluster)} cannot reach ${storageUrl}.`,
    );
  const { name: clusterName, obClusterId } = cluster;
  return { ...state, backups: [...state.backups, { clusterName, obClusterId, tenantName, ...data }] };
}

type BackupOwner = Pick<StoredBackup, 'clusterName' | 'obClusterId' | 'tenantName'>;

/** The tenants that this OCP has taken over, and does not back up yet. */
export function listTenantsWithoutBackup(state: OcpSimulatorState): readonly BackupOwner[] {
  const taken = state.clusters.filter(({ isTakenOver, status }) => isTakenOver && status === 'RUNNING');
  return taken.flatMap((cluster) =>
    listClusterTenants(cluster)
      .filter(({ name }) => name !== 'sys' && findBackup(state, cluster, name)?.newestBackup == null)
      .map(({ name }) => ({ clusterName: cluster.name, obClusterId: cluster.obClusterId, tenantName: name })),
  );
}

/** Somebody sets up the backups of these tenants in the console, and presses Back Up Now. */
export function withCompletedBackups(
  state: OcpSimulatorState,
  owners: readonly BackupOwner[],
  newestBackup: string,
): OcpSimulatorState {
  const added = owners.map((owner) => ({
    ...createBackupStrategy(owner, createFileStorage(`/obbackup/${owner.tenantName}`)),
    newestBackup,
  }));
  const idOf = ({ clusterName, obClusterId, tenantName }: BackupOwner) =>
    `${clusterName}:${obClusterId} ${tenantName}`;
  const isNew = (one: BackupOwner) => added.some((two) => idOf(one) === idOf(two));
  return { ...state, backups: [...state.backups.filter((one) => !isNew(one)), ...added] };
}
