/** Finds what the demo's arguments name in the inventory. It does no I/O. */
import { uniq } from 'es-toolkit';
import { getClusterKey, matchesClusterName, runsCluster } from '../../../src/domain/cluster/cluster.ts';
import { listManagedStandbys } from '../../../src/simulators/ocp/operations/clusters.ts';
import type { SimulatedCluster, SimulatedHost } from '../../../src/simulators/ocp/state/schemas.ts';
import type { DemoArguments } from './arguments.ts';

/** The cluster that the demo moves, and the hosts that it leaves behind. */
export interface DemoSubject {
  readonly cluster: SimulatedCluster;
  /** The cluster's name, or its key if the name is ambiguous. */
  readonly name: string;
  /** The standbys that move with it. */
  readonly standbys: readonly SimulatedCluster[];
  readonly keptHosts: readonly SimulatedHost[];
}

type SubjectLookup =
  | ({ readonly kind: 'found' } & DemoSubject)
  | {
      readonly kind:
        | 'no-clusters'
        | 'unknown-cluster'
        | 'ambiguous-cluster'
        | 'unknown-host'
        | 'ambiguous-host';
      readonly text: string;
    };

/** Finds the cluster and its kept hosts, or says what the user can choose instead. */
export function findDemoSubject(
  { cluster: query, keptHosts }: Pick<DemoArguments, 'cluster' | 'keptHosts'>,
  {
    clusters,
    hosts,
  }: { readonly clusters: readonly SimulatedCluster[]; readonly hosts: readonly SimulatedHost[] },
): SubjectLookup {
  if (clusters.length === 0) return { kind: 'no-clusters', text: 'The inventory has no clusters.' };

  const listMatches = (name: string) => clusters.filter((entry) => matchesClusterName(name, entry));
  const getName = (entry: SimulatedCluster) =>
    listMatches(entry.name).length > 1 ? getClusterKey(entry) : entry.name;

  const matches = query === undefined ? clusters.slice(0, 1) : listMatches(query);
  const [cluster] = matches;
  if (cluster === undefined) {
    return {
      kind: 'unknown-cluster',
      text: `There is no cluster named ${query}. ${formatChoices(clusters.map(getName))}`,
    };
  }
  if (matches.length > 1) {
    return {
      kind: 'ambiguous-cluster',
      text: `Several clusters are named ${query}. ${formatChoices(matches.map(getName))}`,
    };
  }

  const standbys = listManagedStandbys({ clusters }, cluster);
  return addKeptHosts({ cluster, name: getName(cluster), standbys }, keptHosts, hosts);
}

function addKeptHosts(
  { cluster, name, standbys }: Omit<DemoSubject, 'keptHosts'>,
  queries: readonly string[],
  hosts: readonly SimulatedHost[],
): SubjectLookup {
  const addresses = cluster.zones.flatMap(({ servers }) => servers.map(({ ip }) => ip));
  const clusterHosts = hosts.filter(
    (host) => addresses.includes(host.innerIpAddress) || runsCluster(host, getClusterKey(cluster)),
  );

  const keptHosts: SimulatedHost[] = [];
  for (const query of queries) {
    const matches = clusterHosts.filter(
      (host) => host.name.toLowerCase() === query.toLowerCase() || host.innerIpAddress === query,
    );
    if (matches.length === 0) {
      const choices = formatChoices(clusterHosts.map((host) => host.name));
      return { kind: 'unknown-host', text: `${query} is not a host of ${name}. ${choices}` };
    }
    if (matches.length > 1) {
      const choices = formatChoices(matches.map((host) => host.innerIpAddress));
      return { kind: 'ambiguous-host', text: `Several hosts are named ${query}. ${choices}` };
    }
    keptHosts.push(...matches);
  }
  return { kind: 'found', cluster, name, standbys, keptHosts: uniq(keptHosts) };
}

function formatChoices(names: readonly string[]): string {
  return names.length === 0 ? 'It has none.' : `Choose one of these: ${names.join(', ')}`;
}
