/** How clusters, hosts and OCPs are called. In mrkdwn; names that an OCP takes read the same in plain text. */
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { ClusterSpec, OcpRole, RequestSpec } from '../../domain/request/events.ts';
import { formatList, naturalCollator } from '../../lib/text.ts';
import { pluralize } from '../blocks/builders.ts';
import { escapeText, formatCode } from '../blocks/mrkdwn.ts';

export type ClusterName = Pick<ClusterSpec, 'name' | 'obClusterId'>;
export type NamingScope = {
  readonly migrations: readonly (readonly ClusterName[])[];
  readonly excluded: readonly ClusterName[];
};

export function formatClusterKey(cluster: ClusterName): string {
  return escapeText(getClusterKey(cluster));
}

/** The shortest unambiguous name in a request, such as `payments`. If the request has only one cluster, it comes with its number. */
export function formatClusterName({ migrations, excluded }: NamingScope, cluster: ClusterName): string {
  const clusters = [...migrations.flat(), ...excluded];
  const isUnique = clusters.length > 1 && clusters.filter(({ name }) => name === cluster.name).length === 1;
  return isUnique ? escapeText(cluster.name) : formatClusterKey(cluster);
}

/** What moves together: `orders`, or `orders with orders2`. */
export function formatMigrationName(spec: NamingScope, clusterSpecs: readonly ClusterName[]): string {
  const names = clusterSpecs.map((clusterSpec) => formatClusterName(spec, clusterSpec));
  const standbys = names.slice(0, -1).join(' and ');
  return `${names.at(-1) ?? ''}${standbys === '' ? '' : ` with ${standbys}`}`;
}

/** More names than this hide what else is on a card. */
export const MAX_LISTED_NAMES = 8;

export function formatClusterNames(
  spec: NamingScope,
  clusters: readonly ClusterName[],
  maxNames = MAX_LISTED_NAMES,
): string {
  if (clusters.length > maxNames) return `${clusters.length} clusters`;
  return clusters.map((cluster) => formatClusterName(spec, cluster)).join(', ');
}

export function formatOcpName(name = ''): string {
  return `OCP ${name}`;
}

/** The OCP that the clusters leave, or the one that takes them over. */
export function formatOcpByRole(
  { source, target }: Pick<RequestSpec, 'source' | 'target'>,
  role: OcpRole = 'source',
): string {
  return formatOcpName(role === 'source' ? source : target);
}

export function formatRoute({ source, target }: Pick<RequestSpec, 'source' | 'target'>): string {
  return target === undefined
    ? `out of ${formatOcpName(source)}`
    : `from ${formatOcpName(source)} to ${formatOcpName(target)}`;
}

/** Formats host names as code, sorted. Beyond five, the rest are counted. */
export function formatHostNames(names: readonly string[]): string {
  return formatList([...new Set(names)].sort(naturalCollator.compare).map((name) => formatCode(name)));
}

export function formatHostCount(
  clusterSpecs: readonly Pick<ClusterSpec, 'hostsToDelete' | 'retainedHosts'>[],
): string {
  const leaving = clusterSpecs.flatMap(({ hostsToDelete }) => hostsToDelete).length;
  const total = leaving + clusterSpecs.flatMap(({ retainedHosts }) => retainedHosts).length;
  return `with ${leaving === total ? '' : `${leaving} of `}${pluralize(total, 'host')}`;
}
