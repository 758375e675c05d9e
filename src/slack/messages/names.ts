/** Formats the names of clusters, hosts and OCPs as mrkdwn. */
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { ClusterSpec, OcpRole, RequestSpec } from '../../domain/request/events.ts';
import { formatList, naturalCollator } from '../../lib/text.ts';
import { pluralize } from '../blocks/builders.ts';
import { escapeText, formatCode } from '../blocks/mrkdwn.ts';

/** The fields that identify a cluster to users. */
export type ClusterName = Pick<ClusterSpec, 'name' | 'obClusterId'>;
/** The clusters among which a name must be unambiguous, usually those of one request. */
export type NamingScope = {
  readonly migrations: readonly (readonly ClusterName[])[];
  readonly excluded: readonly ClusterName[];
};

/** Formats a cluster's key, such as `payments:1001`. */
export function formatClusterKey(cluster: ClusterName): string {
  return escapeText(getClusterKey(cluster));
}

/** Formats a cluster's bare name if it is unique among several clusters in scope, and otherwise its key. */
export function formatClusterName({ migrations, excluded }: NamingScope, cluster: ClusterName): string {
  const clusters = [...migrations.flat(), ...excluded];
  const isUnique = clusters.length > 1 && clusters.filter(({ name }) => name === cluster.name).length === 1;
  return isUnique ? escapeText(cluster.name) : formatClusterKey(cluster);
}

/** Names a migration by its primary and standbys, such as `orders` or `orders with orders2`. */
export function formatMigrationName(spec: NamingScope, clusterSpecs: readonly ClusterName[]): string {
  const names = clusterSpecs.map((clusterSpec) => formatClusterName(spec, clusterSpec));
  const standbys = names.slice(0, -1).join(' and ');
  return `${names.at(-1) ?? ''}${standbys === '' ? '' : ` with ${standbys}`}`;
}

/** The most cluster names that a card lists before it shows a count instead. */
export const MAX_LISTED_NAMES = 8;

/** Formats a list of cluster names, or only their count if there are more than `maxNames`. */
export function formatClusterNames(
  spec: NamingScope,
  clusters: readonly ClusterName[],
  maxNames = MAX_LISTED_NAMES,
): string {
  if (clusters.length > maxNames) return `${clusters.length} clusters`;
  return clusters.map((cluster) => formatClusterName(spec, cluster)).join(', ');
}

/** Formats an OCP's name, such as `OCP hz`. */
export function formatOcpName(name = ''): string {
  return `OCP ${name}`;
}

/** Formats the name of a request's source or target OCP. */
export function formatOcpByRole(
  { source, target }: Pick<RequestSpec, 'source' | 'target'>,
  role: OcpRole = 'source',
): string {
  return formatOcpName(role === 'source' ? source : target);
}

/** Formats `from OCP hz to OCP sh`, or `out of OCP hz` if there is no target. */
export function formatRoute({ source, target }: Pick<RequestSpec, 'source' | 'target'>): string {
  return target === undefined
    ? `out of ${formatOcpName(source)}`
    : `from ${formatOcpName(source)} to ${formatOcpName(target)}`;
}

/** Formats host names as code, sorted. Beyond five, the rest are counted. */
export function formatHostNames(names: readonly string[]): string {
  return formatList([...new Set(names)].sort(naturalCollator.compare).map((name) => formatCode(name)));
}

/** Formats how many hosts move with the clusters, such as `with 3 hosts` or `with 2 of 3 hosts`. */
export function formatHostCount(
  clusterSpecs: readonly Pick<ClusterSpec, 'hostsToDelete' | 'retainedHosts'>[],
): string {
  const leaving = clusterSpecs.flatMap(({ hostsToDelete }) => hostsToDelete).length;
  const total = leaving + clusterSpecs.flatMap(({ retainedHosts }) => retainedHosts).length;
  return `with ${leaving === total ? '' : `${leaving} of `}${pluralize(total, 'host')}`;
}
