import type { StrategyTraits } from '../backup/backup-obstacle.ts';
import type { Cluster, OcpListing } from '../cluster/cluster.ts';
import type { ListedProxy } from '../cluster/proxy.ts';
import type { Task } from '../cluster/task.ts';
import type { FailedTakeover } from '../cluster/warning.ts';

/** What the preflight checks know about one cluster. */
export interface ClusterFacts {
  readonly cluster: Cluster;
  /** The cluster's running or failed task. It is read only if the cluster's status is not stable. */
  readonly task?: Task | undefined;
  /** The listings of all configured OCPs, because a standby may be in any of them. */
  readonly listings: readonly OcpListing[];
  /** All OBProxies of the source; `undefined` if they could not be read. */
  readonly proxies?: readonly ListedProxy[] | undefined;
  /** Whether the source's version supports move-out options, such as skipping offline hosts. */
  readonly hasMoveOutOptions: boolean;
  /** The names of all of the cluster's tenants, or `undefined` if they could not be read. */
  readonly tenantNames: readonly string[] | undefined;
  /** The scope keys of the backup strategies that OCP did not report. */
  readonly unreadBackups: readonly string[];
  /** The backup strategies that OCP did report. */
  readonly backupStrategies?: readonly StrategyTraits[];
  /** The cluster's tenants that are standbys of a tenant in another cluster. */
  readonly standbyTenants?: readonly string[] | undefined;
  /** The keys of the clusters that earlier requests have moved out of any OCP. Only the form reads them. */
  readonly departedKeys?: readonly string[];
  /** The latest takeover of each OCP, and this cluster's latest one there, if they failed. Only the form reads them. */
  readonly failedTakeovers?: readonly FailedTakeover[];
  /** Whether an archived request could not be read. */
  readonly isArchiveIncomplete?: boolean;
}
