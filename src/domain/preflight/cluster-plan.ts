/** Builds and queries the spec of a cluster: its hosts, status and warnings as the approvers see them. */

import { coversBackupScope } from '../backup/backup-scope.ts';
import {
  type Cluster,
  formatHostName,
  isOffline,
  matchesClusterName,
  sortHosts,
} from '../cluster/cluster.ts';
import type { ClusterSpec, HostRef } from '../cluster/cluster-spec.ts';
import { listSpecHosts } from '../cluster/spec-hosts.ts';
import type { ExcludedCluster, RequestSpec } from '../events/events.ts';
import type { Failure } from '../failure/failure.ts';
import { classifyHost } from '../hosts/classification.ts';
import { createBackupSpec } from './backup-forecast.ts';
import { type ClusterFacts, type MigrationPlan, runPreflight } from './preflight.ts';
import { listProxiesMovingFirst } from './proxy-plan.ts';

/** Builds the spec for one cluster. Of the checked hosts, only those classified as `delete` are deleted. */
export function createClusterSpec(
  facts: ClusterFacts,
  deleteHostIds: readonly number[],
  plan: MigrationPlan,
): ClusterSpec {
  const { cluster } = facts;
  const { id, name, obClusterId, type, status, obVersion, proxyClusters } = cluster;
  const hosts = sortHosts(cluster).map((host) => ({ ...host, isOffline: isOffline(host) || undefined }));
  const deletable = hosts.filter((host) => classifyHost(host, facts).kind === 'delete');
  const chosen = deletable.filter((host) => deleteHostIds.includes(host.id));
  const markRetained = (host: (typeof hosts)[number]): HostRef => {
    if (classifyHost(host, facts).kind === 'unknown') return { ...host, isUseUnknown: true };
    const isDeletedIfOnline = plan.target !== undefined && isOffline(host) && deletable.includes(host);
    return isDeletedIfOnline ? { ...host, deleteIfOnline: true } : host;
  };
  const retainedHosts = hosts.filter((host) => !chosen.includes(host)).map(markRetained);
  const warnings = runPreflight(facts, plan).flatMap((finding) =>
    finding.level === 'warning' ? [finding.warning] : [],
  );
  const mayDeleteHosts = chosen.length > 0 || retainedHosts.some((host) => host.deleteIfOnline);
  if (mayDeleteHosts && plan.hasSourceSshCredential === false) {
    warnings.push({ code: 'rollback-needs-credential', ocp: cluster.ocp });
  }
  return {
    id,
    name,
    obClusterId,
    type,
    status,
    obVersion,
    proxyClusters,
    hostsToDelete: chosen,
    retainedHosts,
    backups: createBackupSpec(facts, plan),
    warnings,
  };
}

/** Lists the names of the hosts that were added to a cluster since the request was made. */
export function listAddedHosts(clusterSpec: ClusterSpec, { hosts }: Cluster): readonly string[] {
  const knownAddresses = listSpecHosts(clusterSpec).map(({ address }) => address);
  return hosts
    .filter(({ address }) => !knownAddresses.includes(address))
    .map((host) => formatHostName(host, hosts));
}

/**
 * Whether the approvers were warned about each of these unreadable backup strategies.
 *
 * @param unread Scope keys; see `backup-scope.ts`.
 */
export function isUnreadBackupApproved({ warnings }: ClusterSpec, unread: readonly string[]): boolean {
  const warned = warnings.flatMap((warning) => (warning.code === 'backups-unread' ? warning.scopes : []));
  return unread.every((key) => warned.some((scope) => coversBackupScope(scope, key)));
}

/** Marks clusters as excluded for a reason. Returns none if `reason` is `undefined`. */
export function toExcludedClusters(
  clusters: readonly Omit<ExcludedCluster, 'reason'>[],
  reason: Failure | undefined,
): ExcludedCluster[] {
  if (reason === undefined) return [];
  return clusters.map(({ name, obClusterId }) => ({ name, obClusterId, reason }));
}

/**
 * Lists the OBProxy clusters linked to these clusters, ignoring standbys; `undefined` if OCP did not report
 * them.
 */
export function listLinkedProxies(clusters: readonly Pick<Cluster, 'type' | 'proxyClusters'>[]) {
  const primaries = clusters.filter(({ type }) => type !== 'STANDBY');
  if (primaries.some(({ proxyClusters }) => proxyClusters === undefined)) return undefined;
  return primaries.flatMap(({ proxyClusters }) => proxyClusters ?? []);
}

/** Whether the source should retain a cluster's address, for an OBProxy that may still ask for it. A standby's never is. */
export function shouldKeepClusterInfo(spec: RequestSpec, approved: ClusterSpec, current: Cluster): boolean {
  if (!spec.keepClusterInfo || current.type === 'STANDBY') return false;
  if (approved.proxyClusters === undefined) return true;

  const gone = listProxiesMovingFirst(spec.proxies).map(({ name }) => name);
  return approved.proxyClusters.some((name) => !gone.includes(name));
}

/** Finds the cluster of a request that user input names; see {@link matchesClusterName}. */
export function findClusterByName({ migrations }: RequestSpec, input: string): ClusterSpec | undefined {
  return migrations.flat().find((cluster) => matchesClusterName(input, cluster));
}

/** The options of a move-out. OCPs before V4.3.5 do not support them. */
export interface MoveOutParams {
  readonly deleteHostIds: readonly number[];
  /** The hosts on which OCP must not run anything. */
  readonly skipHostIds: readonly number[];
  /** Whether the source's config server keeps serving the cluster. Defaults to `false`. */
  readonly keepClusterInfo?: boolean | undefined;
}
