import { uniq } from 'es-toolkit';
import { getClusterKey, type InventoryHost, isOffline, UNREPORTED_ADDRESS } from '../cluster/cluster.ts';
import type { ClusterSpec, HostRef } from '../cluster/cluster-spec.ts';
import { getUniqueHostName } from '../cluster/spec-hosts.ts';
import type { MigrationEvent } from '../events/events.ts';
import { classifyHost, type HostFacts } from '../hosts/classification.ts';
import type { RemainingHost } from '../hosts/deletion.ts';
import type { Migration } from './migration.ts';

/** The hosts that may be deleted: the checked ones, and offline ones in case they come back online. */
export function listApprovedHosts({ hostsToDelete, retainedHosts }: ClusterSpec): HostRef[] {
  return [...hostsToDelete, ...retainedHosts.filter(({ deleteIfOnline }) => deleteIfOnline)];
}

/**
 * Classifies the approved hosts of one cluster that the source still lists, except those already retained.
 *
 * @param inventory The source's hosts, or `undefined` if they could not be read: every host may then remain.
 */
export function listRemainingHosts(
  migration: Pick<Migration, 'clusterSpecs' | 'hostDeletion'>,
  clusterSpec: ClusterSpec,
  inventory: readonly InventoryHost[] | undefined,
  facts: HostFacts,
): RemainingHost[] {
  const cluster = getClusterKey(clusterSpec);
  const remaining: RemainingHost[] = [];

  for (const approved of listApprovedHosts(clusterSpec)) {
    const name = getUniqueHostName(migration, approved);

    if (migration.hostDeletion.retained.includes(name)) continue;

    // Without the inventory, or without the address of the entry that matches, the host may or may not be there.
    const listed = inventory?.find((candidate) => mayBeSameHost(candidate, approved));
    if (inventory === undefined || listed?.address === UNREPORTED_ADDRESS) {
      const disposition = { kind: 'unknown', unreadableOcps: [facts.cluster.ocp] } as const;
      remaining.push({ cluster, name, id: approved.id, status: 'unknown', disposition });
      continue;
    }

    if (listed === undefined) continue;

    // The host is classified again, because it may have gained another service since the approval.
    const disposition = classifyHost({ ...listed, deleteIfOnline: approved.deleteIfOnline }, facts);
    remaining.push({ cluster, name, id: listed.id, status: toRemainingStatus(listed), disposition });
  }
  return remaining;
}

function toRemainingStatus(host: InventoryHost): RemainingHost['status'] {
  if (isOffline(host)) return 'offline';
  return host.status === 'DELETING' ? 'deleting' : 'online';
}

/**
 * Whether an entry of the inventory may be the approved host. The address alone does not tell, because hosts in two
 * VPCs can share one. So the ID must match too, as it does after a rename, or the name, as it does if the host was
 * added again.
 */
function mayBeSameHost(listed: InventoryHost, approved: HostRef): boolean {
  const mayHaveSameAddress = listed.address === approved.address || listed.address === UNREPORTED_ADDRESS;
  return mayHaveSameAddress && (listed.id === approved.id || listed.name === approved.name);
}

/** Builds the event that retains the hosts that now run another service; `undefined` if there are none. */
export function retainHostsInUse(hosts: readonly RemainingHost[]): MigrationEvent | undefined {
  const inUse = hosts.filter(
    ({ disposition }) => disposition.kind === 'retain' && disposition.reason === 'in-use',
  );
  if (inUse.length === 0) return undefined;
  return { type: 'hosts-retained', hosts: inUse.map(({ name }) => name), reason: { code: 'in-use' } };
}

/**
 * Builds the event that retains the hosts whose use is unknown, because an OCP that could not be read may run something
 * on them. Returns `undefined` if there are none.
 */
export function retainUnknownHosts(hosts: readonly RemainingHost[]): MigrationEvent | undefined {
  const hostNames: string[] = [];
  const ocpNames: string[] = [];
  for (const { name, disposition } of hosts) {
    if (disposition.kind !== 'unknown') continue;
    hostNames.push(name);
    ocpNames.push(...disposition.unreadableOcps);
  }

  if (hostNames.length === 0) return undefined;
  return {
    type: 'hosts-retained',
    hosts: hostNames,
    reason: { code: 'unknown', unreadableOcps: uniq(ocpNames) },
  };
}
