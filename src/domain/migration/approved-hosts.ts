/** Applies the host classification to the hosts whose deletion a request's approval covers. */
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
  return listApprovedHosts(clusterSpec).flatMap((approved): RemainingHost[] => {
    const identity = { cluster: getClusterKey(clusterSpec), name: getUniqueHostName(migration, approved) };
    if (migration.hostDeletion.retained.includes(identity.name)) return [];
    const host = inventory?.find((listed) => mayBeSameHost(listed, approved));
    if (inventory === undefined || host?.address === UNREPORTED_ADDRESS) {
      const disposition = { kind: 'unknown', unreadableOcps: [facts.cluster.ocp] } as const;
      return [{ ...identity, id: approved.id, status: 'unknown', disposition }];
    }
    if (host === undefined) return [];
    const disposition = classifyHost({ ...host, deleteIfOnline: approved.deleteIfOnline }, facts);
    return [{ ...identity, id: host.id, status: toRemainingStatus(host), disposition }];
  });
}

function toRemainingStatus(host: InventoryHost): RemainingHost['status'] {
  if (isOffline(host)) return 'offline';
  return host.status === 'DELETING' ? 'deleting' : 'online';
}

/** With VPCs two hosts may share an address. A renamed host keeps its ID, and a re-added one its name. */
function mayBeSameHost(listed: InventoryHost, approved: HostRef): boolean {
  return (
    [approved.address, UNREPORTED_ADDRESS].includes(listed.address) &&
    (listed.id === approved.id || listed.name === approved.name)
  );
}

/** Builds the event that retains the hosts that now run another service; `undefined` if there are none. */
export function retainHostsInUse(hosts: readonly RemainingHost[]): MigrationEvent | undefined {
  const inUse = hosts.filter(
    ({ disposition }) => disposition.kind === 'retain' && disposition.reason === 'in-use',
  );
  if (inUse.length === 0) return undefined;
  return { type: 'hosts-retained', hosts: inUse.map(({ name }) => name), reason: { code: 'in-use' } };
}

/** Builds the event that retains the hosts whose use is unknown; `undefined` if there are none. */
export function retainUnknownHosts(hosts: readonly RemainingHost[]): MigrationEvent | undefined {
  const unknown = hosts.flatMap(({ name, disposition }) =>
    disposition.kind === 'unknown' ? [{ name, ocps: disposition.unreadableOcps }] : [],
  );
  if (unknown.length === 0) return undefined;
  const unreadableOcps = [...new Set(unknown.flatMap(({ ocps }) => ocps))];
  return {
    type: 'hosts-retained',
    hosts: unknown.map(({ name }) => name),
    reason: { code: 'unknown', unreadableOcps },
  };
}
