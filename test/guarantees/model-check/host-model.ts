/** The model checker's hosts. Each cluster has one host, which the production code classifies. */

import type { InventoryHost, OcpListing } from '../../../src/domain/cluster/cluster.ts';
import type { OcpRole } from '../../../src/domain/events/events.ts';
import { omitUnreadableThirdOcps } from '../../../src/domain/hosts/classification.ts';
import type { RemainingHost } from '../../../src/domain/hosts/deletion.ts';
import { listRemainingHosts } from '../../../src/domain/migration/approved-hosts.ts';
import { type MigrationState, mayHaveLeftSource } from '../../../src/domain/migration/migration.ts';
import { buildClusterSpec } from '../../support/domain/requests.ts';

/** The host faults that may occur in a scenario. Each number is how often the fault may occur. */
export interface HostFaults {
  /** The source's host list is unreadable for a while. */
  readonly hostOutages: number;
  /** A host goes offline or comes back. */
  readonly hostChanges: number;
  /** The third OCP is unreachable for a while. */
  readonly thirdOutages: number;
  /** A host gains another service, in the source or in the third OCP. */
  readonly hostSharings: number;
  /** The source may reject a deletion, delay it or ignore it. */
  readonly hasSlowDeletion: boolean;
}

export const NO_HOST_FAULTS: HostFaults = {
  hostOutages: 0,
  hostChanges: 0,
  thirdOutages: 0,
  hostSharings: 0,
  hasSlowDeletion: false,
};

interface ModelHost {
  readonly isOffline?: true | undefined;
  readonly sharedWith?: 'source' | 'third';
  /** Whether Moveout has received a response that shows the sharing. */
  readonly isReported?: true;
  /** Set if the host was deleted and added again, and Moveout has not observed that yet. */
  readonly isReadded?: true | undefined;
}

/** The truth about the hosts, which Moveout sees only through `observeHost`. */
export interface HostModel extends HostFaults {
  /** The hosts that the source lists, by cluster. */
  readonly listed: Readonly<Record<string, ModelHost>>;
  readonly unreadable?: 'inventory' | 'third' | undefined;
  /** The clusters for which an operator has accepted that a host may remain. */
  readonly overridden: readonly string[];
}

/** Creates the initial model, in which the host of every cluster is still listed. */
export function createHostModel(clusters: readonly string[], faults: HostFaults): HostModel {
  return { ...faults, listed: Object.fromEntries(clusters.map((cluster) => [cluster, {}])), overridden: [] };
}

export const getHostName = (cluster: string) => `${cluster}-host`;

/** Adds a cluster's host to the source again, after the source has taken the cluster back. */
export function withHost(model: HostModel, cluster: string): HostModel {
  const listed = { ...model.listed, [cluster]: model.listed[cluster] ?? { isReadded: true } };
  return { ...model, listed };
}

/** Returns the model after the hosts of the given clusters were deleted. */
export function withoutHosts(model: HostModel, clusters: readonly string[]): HostModel {
  const listed = Object.entries(model.listed).filter(([cluster]) => !clusters.includes(cluster));
  return { ...model, listed: Object.fromEntries(listed) };
}

/**
 * The takeover invariant: whether the source has an online host that nothing else uses and nobody has overridden.
 * A source that was seen without the host need not respond, so Moveout cannot know if it is added again.
 */
export function mustBeDeleted(model: HostModel, cluster: string, unreachableOcp?: OcpRole): boolean {
  const host = model.listed[cluster];
  if (host === undefined || model.overridden.includes(cluster)) return false;
  if (host.isReadded && !isInventoryReadable(model, unreachableOcp)) return false;
  return !host.isOffline && host.sharedWith === undefined;
}

const isInventoryReadable = (model: HostModel, unreachableOcp?: OcpRole) =>
  model.unreadable !== 'inventory' && unreachableOcp !== 'source';

/**
 * The deletion invariant: only an online host that nothing else uses is deleted.
 * After the move-out, the last response of an unreachable third OCP stands.
 */
export function isDeletable({ listed, unreadable }: HostModel, cluster: string): boolean {
  const host = listed[cluster];
  if (host === undefined || host.isOffline) return false;
  return (
    host.sharedWith === undefined ||
    (host.sharedWith === 'third' && unreadable === 'third' && !host.isReported)
  );
}

/** Notes that Moveout has just received these observations. */
export function withReported(model: HostModel, observed: readonly RemainingHost[]): HostModel {
  const listed = { ...model.listed };
  for (const { cluster, status, disposition } of observed) {
    const isInUse = disposition.kind === 'retain' && disposition.reason === 'in-use';
    if (status === 'unknown' || !(isInUse || listed[cluster]?.isReadded)) continue;
    listed[cluster] = { ...listed[cluster], isReadded: undefined, ...(isInUse && { isReported: true }) };
  }
  return { ...model, listed };
}

/** Classifies a cluster's host from what the OCPs report. The host is deleted only if it is online. */
export function observeHost(
  model: HostModel,
  cluster: string,
  migration: MigrationState,
  unreachableOcp?: OcpRole,
): RemainingHost[] {
  const hostRef = {
    id: 1,
    name: getHostName(cluster),
    address: cluster,
    zone: 'zone1',
    sqlPort: 2881,
    sshPort: 22,
  };
  const clusterSpec = buildClusterSpec({
    name: cluster,
    hostsToDelete: [],
    retainedHosts: [{ ...hostRef, deleteIfOnline: true }],
  });
  const host = model.listed[cluster];
  const listInventory = (role: 'source' | 'third'): InventoryHost[] => {
    if (host === undefined) return [];
    const services = host.sharedWith === role ? [{ type: 'OB_CLUSTER', name: 'guest:1' }] : [];
    return [{ ...hostRef, status: host.isOffline ? 'OFFLINE' : 'ONLINE', services }];
  };
  const third: OcpListing =
    model.unreadable === 'third'
      ? { kind: 'unreadable', ocp: 'third', failure: { message: 'Timed out.' } }
      : { kind: 'readable', ocp: 'third', clusters: [], hosts: listInventory('third') };
  const facts = {
    cluster: { ...clusterSpec, ocp: 'source' },
    listings: mayHaveLeftSource(migration) ? omitUnreadableThirdOcps([third], 'target') : [third],
  };
  const inventory = isInventoryReadable(model, unreachableOcp) ? listInventory('source') : undefined;
  const remaining = listRemainingHosts(
    { ...migration, clusterSpecs: [clusterSpec] },
    clusterSpec,
    inventory,
    facts,
  );
  return remaining.map((remainingHost) => ({ ...remainingHost, cluster }));
}

/**
 * Yields everything that can happen to the hosts next. `released` lists the clusters that the source no
 * longer manages.
 */
export function* generateHostTransitions(
  model: HostModel,
  released: readonly string[],
): Generator<readonly [string, HostModel]> {
  const { hostOutages, hostChanges, thirdOutages, hostSharings, unreadable } = model;
  if (unreadable !== undefined) {
    yield [`the ${unreadable} is readable again`, { ...model, unreadable: undefined }];
  }
  if (unreadable === undefined && hostOutages > 0) {
    yield [
      'the inventory is unreadable',
      { ...model, unreadable: 'inventory', hostOutages: hostOutages - 1 },
    ];
  }
  if (unreadable === undefined && thirdOutages > 0) {
    yield ['the third OCP is unreachable', { ...model, unreadable: 'third', thirdOutages: thirdOutages - 1 }];
  }
  for (const [cluster, host] of Object.entries(model.listed)) {
    const withChange = (next: ModelHost) => ({
      ...model,
      listed: { ...model.listed, [cluster]: { ...host, ...next } },
    });
    if (hostChanges > 0) {
      const label = `the host of ${cluster} is ${host.isOffline ? 'online' : 'offline'}`;
      yield [
        label,
        { ...withChange({ isOffline: !host.isOffline || undefined }), hostChanges: hostChanges - 1 },
      ];
    }
    if (hostSharings > 0 && unreadable === undefined) {
      for (const sharedWith of ['source', 'third'] as const) {
        yield [
          `the ${sharedWith} shares the host of ${cluster}`,
          { ...withChange({ sharedWith }), hostSharings: hostSharings - 1 },
        ];
      }
    }
    if (model.hasSlowDeletion && released.includes(cluster)) {
      yield [`the host of ${cluster} disappears`, withoutHosts(model, [cluster])];
    }
  }
}
