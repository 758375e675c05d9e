/** Moveout's checks before a move-out. They follow "Migrate a cluster" in the OCP documentation. */

import { formatList, formatSortedList } from '../../lib/text.ts';
import { classifyHost } from '../hosts/classification.ts';
import {
  type Cluster,
  type ClusterIdentity,
  formatHostName,
  getClusterKey,
  hasStableStatus,
  isOffline,
  listManagedClusters,
  listOtherServices,
  type OcpListing,
} from './cluster.ts';
import type { Task } from './task.ts';

/** Everything that the preflight checks need to know about a cluster. */
export interface ClusterFacts {
  readonly cluster: Cluster;
  /** The cluster's running or failed task. It is read only if the cluster's status is not stable. */
  readonly task?: Task | undefined;
  /** The listings of all configured OCPs, because a standby may be in any of them. */
  readonly listings: readonly OcpListing[];
  /** Whether the source's version supports move-out options, such as skipping offline hosts. */
  readonly hasMoveOutOptions: boolean;
  /** Whether the cluster is known to store its OCP's own data. */
  readonly isMetadataCluster?: boolean;
  /** The scope keys of the backup strategies that OCP did not report; see `backup-scope.ts`. */
  readonly unreadBackups: readonly string[];
  /** The cluster's tenants that are standbys of a tenant in another cluster. */
  readonly standbyTenants?: readonly string[] | undefined;
}

/** The result of a check: a blocker or a warning. `text` is user-facing and contains unescaped names. */
export interface Finding {
  readonly level: 'blocker' | 'warning';
  readonly text: string;
  /** The standby that must move first, if that is the blocker. */
  readonly standby?: ClusterIdentity | undefined;
  /** Set if the finding may be due only to an OCP that cannot be read at the moment. */
  readonly isUnread?: true;
  /** The OCP that could not be read, if it is not the source. */
  readonly unreadableOcp?: string;
}

/** Where a cluster is going, and with which other clusters. */
export interface MigrationPlan {
  /** The keys of all clusters in the same migration, including this one. */
  readonly together: readonly string[];
  /** The keys of the other clusters in the request. */
  readonly others?: readonly string[];
  readonly target?: string | undefined;
}

/** Runs all preflight checks for a cluster and returns their blockers and warnings. */
export function runPreflight(facts: ClusterFacts, plan: MigrationPlan): Finding[] {
  if (facts.isMetadataCluster) return [createBlocker(formatMetadataClusterMessage(facts.cluster.ocp))];
  return [
    ...checkClusterStatus(facts),
    ...checkStandbys(facts, plan),
    ...(plan.target === undefined
      ? []
      : [...checkColocatedProxies(facts.cluster), ...checkNameConflict(facts, plan.target)]),
    ...checkSharedHosts(facts.cluster, plan),
    ...checkHostsAreKnown(facts, plan),
    ...checkOfflineHosts(facts, plan),
    ...checkUnmigratedSettings(facts),
  ];
}

/** Prefixes a text with the cluster's key if the migration has several clusters. */
export function prefixClusterKey(together: readonly unknown[], cluster: Cluster, text: string): string {
  return together.length === 1 ? text : `${getClusterKey(cluster)}: ${text}`;
}

const createBlocker = (text: string, details: Partial<Finding> = {}): Finding => ({
  level: 'blocker',
  text,
  ...details,
});
const createWarning = (text: string): Finding => ({ level: 'warning', text });

/** Explains an aborted move-out. The cluster stays MOVINGOUT, so OCP rejects every further move-out. */
export const ABORTED_MOVE_OUT_MESSAGE =
  'Somebody has aborted its move-out there, and OCP still lists it as MOVINGOUT.';

/** Formats the explanation that an OCP's metadata cluster cannot move out. */
export function formatMetadataClusterMessage(ocp: string): string {
  return `It holds the data of OCP ${ocp} itself, and must stay there.`;
}

function checkClusterStatus({ cluster, task }: ClusterFacts): Finding[] {
  const { status, ocp } = cluster;
  if (hasStableStatus(cluster)) return [];
  if (status === 'MOVINGOUT' && task?.state === 'aborted')
    return [createBlocker(`${ABORTED_MOVE_OUT_MESSAGE} Ask OceanBase's support.`)];
  if (task?.state === 'failed')
    return [createBlocker(`Its task ${task.id} has failed there. End that first: OCP ${ocp}, Task Center.`)];
  if (status === 'OPERATING') return [createBlocker('Another task works on it there.')];
  return [createBlocker(`It is ${status} there. Only a RUNNING, STOPPED or UNAVAILABLE cluster can move.`)];
}

function checkStandbys({ cluster, listings }: ClusterFacts, { together }: MigrationPlan): Finding[] {
  const standbys = cluster.standbys.map(getClusterKey).filter((key) => !together.includes(key));
  if (cluster.type === 'STANDBY' || standbys.length === 0) return [];
  const managedStandbys = listManagedClusters(listings).filter(
    // After a failover, two primaries may list each other as standbys.
    (listed) => standbys.includes(getClusterKey(listed)) && listed.type !== 'PRIMARY',
  );
  const unreadableListings = listings.flatMap((listing) => ('unreadable' in listing ? [listing] : []));
  const names = formatSortedList(standbys);
  return [
    ...managedStandbys.map((standby) =>
      createBlocker(`Its standby ${getClusterKey(standby)} in OCP ${standby.ocp} must move first.`, {
        standby,
      }),
    ),
    ...unreadableListings.map(({ ocp, unreadable: reason }) =>
      createBlocker(`OCP ${ocp} may still have its standby ${names}, and cannot be read: ${reason}`, {
        isUnread: true,
      }),
    ),
  ];
}

function listColocatedServices(cluster: Cluster, type: 'OB_PROXY' | 'OB_CLUSTER'): readonly string[] {
  const services = cluster.hosts.flatMap((host) => listOtherServices(host, cluster));
  return [...new Set(services.filter((service) => service.type === type).map(({ name }) => name))];
}

/** An OBProxy on the cluster's hosts must move out first, or two OCPs would manage the same host. */
function checkColocatedProxies(cluster: Cluster): Finding[] {
  return listColocatedServices(cluster, 'OB_PROXY').map((name) =>
    createBlocker(
      `The OBProxy ${name} is on its hosts. Move it out first: OCP ${cluster.ocp}, OBProxy > ${name} > More > Migrate Cluster.`,
    ),
  );
}

/** An OCP cannot manage two clusters with the same key. */
function checkNameConflict({ cluster, listings }: ClusterFacts, target: string): Finding[] {
  const addresses = cluster.hosts.map(({ address }) => address);
  const conflicting = listManagedClusters(listings).find(
    (listed) =>
      listed.ocp === target &&
      getClusterKey(listed) === getClusterKey(cluster) &&
      !listed.addresses.some((address) => addresses.includes(address)),
  );
  return conflicting === undefined
    ? []
    : [createBlocker(`OCP ${target} already has a ${getClusterKey(cluster)}.`)];
}

function checkSharedHosts(cluster: Cluster, { together, others = [] }: MigrationPlan): Finding[] {
  return listColocatedServices(cluster, 'OB_CLUSTER')
    .filter((name) => !together.includes(name) && !others.includes(name))
    .map((name) => createWarning(`${name} is on one of its hosts, too. Move it in the same night.`));
}

/** With a target, every host must be either deleted or retained, so the migration waits for an unknown one. */
function checkHostsAreKnown(facts: ClusterFacts, { target }: MigrationPlan): Finding[] {
  const { cluster, listings } = facts;
  const createUnreadBlocker = (text: string) => createBlocker(text, { isUnread: true });
  if (cluster.hosts.length === 0)
    return [createUnreadBlocker(`OCP ${cluster.ocp} reports no hosts for this cluster.`)];
  if (target === undefined) return warnOfUnknownHosts(facts);
  const unreadableOcps = cluster.hosts.flatMap((host) => {
    const disposition = classifyHost(host, facts);
    return disposition.kind === 'unknown' ? disposition.unreadableOcps : [];
  });
  return [...new Set(unreadableOcps)].map((ocp) => {
    const listing = listings.find((candidate) => candidate.ocp === ocp);
    if (ocp === cluster.ocp || listing === undefined || 'clusters' in listing)
      return createUnreadBlocker(`OCP ${ocp} does not report which services run on the cluster's hosts.`);
    const text =
      ocp === target
        ? listing.unreadable
        : `Moveout cannot check whether OCP ${ocp} uses the cluster's hosts. ${listing.unreadable} If OCP ${ocp} was decommissioned, remove it from OCP_NAMES.`;
    return { ...createUnreadBlocker(text), unreadableOcp: ocp };
  });
}

/** Without a target, unknown hosts are retained. The warning gives approvers the reason. */
function warnOfUnknownHosts(facts: ClusterFacts): Finding[] {
  const { ocp: source, hosts } = facts.cluster;
  const unknown = hosts.flatMap((host) => {
    const disposition = classifyHost(host, facts);
    return disposition.kind === 'unknown' ? [{ host, ocps: disposition.unreadableOcps }] : [];
  });
  if (unknown.length === 0) return [];
  const names = formatSortedList(unknown.map(({ host }) => formatHostName(host, hosts)));
  const unreadable = formatList([...new Set(unknown.flatMap(({ ocps }) => ocps))].map((ocp) => `OCP ${ocp}`));
  return [
    createWarning(
      `Staying in OCP ${source}'s inventory: ${names}. Moveout could not check in ${unreadable} whether other services use these hosts.`,
    ),
  ];
}

function checkOfflineHosts(facts: ClusterFacts, { target }: MigrationPlan): Finding[] {
  const {
    cluster: { ocp, hosts, status },
    hasMoveOutOptions,
  } = facts;
  const offline = hosts.filter(isOffline).map((host) => formatHostName(host, hosts));
  if (offline.length === 0) return [];
  const text = `OCP ${ocp} reaches none of its hosts, and says that it runs. Is that OCP being upgraded?`;
  if (offline.length === hosts.length && status === 'RUNNING')
    return [createBlocker(text, { isUnread: true })];
  const [are, them] = offline.length === 1 ? ['is', 'it'] : ['are', 'them'];
  const cannotSkip = hasMoveOutOptions ? '' : `, or the task of OCP ${ocp} fails`;
  const deletable = hosts
    .filter((host) => target !== undefined && isOffline(host) && classifyHost(host, facts).kind === 'delete')
    .map((host) => formatHostName(host, hosts));
  const deletion = `A host that is back online before the takeover is deleted from OCP ${ocp}'s inventory, and its server keeps running: ${formatSortedList(deletable)}.`;
  return [
    createWarning(`${formatSortedList(offline)} ${are} down: start ${them} first${cannotSkip}.`),
    ...(deletable.length > 0 ? [createWarning(deletion)] : []),
  ];
}

function checkUnmigratedSettings({ cluster, unreadBackups, standbyTenants = [] }: ClusterFacts): Finding[] {
  const { ocp, type, hasArbitration } = cluster;
  const backupWarning = `Write down how ${formatList(unreadBackups)} is backed up: OCP ${ocp} does not tell it, and forgets it.`;
  return [
    ...(hasArbitration
      ? [createWarning('Its arbitration service must be in the new OCP before it: Arbitration Service.')]
      : []),
    // In a standby cluster every tenant is a standby, so that needs no warning.
    ...(type === 'STANDBY' ? [] : standbyTenants).map((tenant) =>
      createWarning(
        `Its tenant ${tenant} is the standby of one in another cluster. OCP ${ocp} forgets that: set it up again in the new one.`,
      ),
    ),
    ...(unreadBackups.length === 0 ? [] : [{ ...createWarning(backupWarning), isUnread: true as const }]),
  ];
}
