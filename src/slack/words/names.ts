/** How clusters, hosts and OCPs are called. In mrkdwn; names that an OCP takes read the same in plain text. */
import { clusterKey } from '../../request/cluster.ts';
import type { Move, Side, Terms } from '../../request/events.ts';
import { byName, enumerate } from '../../request/sentence.ts';
import { counted } from './elements.ts';
import { code, escapeText } from './mrkdwn.ts';

export type ClusterName = Pick<Move, 'name' | 'obClusterId'>;
export type Among = {
  readonly migrations: readonly (readonly ClusterName[])[];
  readonly excluded: readonly ClusterName[];
};

export function clusterCode(cluster: ClusterName): string {
  return escapeText(clusterKey(cluster));
}

/** The shortest unambiguous name in a request, such as `payments`. If the request has only one cluster, it comes with its number. */
export function shortName({ migrations, excluded }: Among, cluster: ClusterName): string {
  const all = [...migrations.flat(), ...excluded];
  const isClear = all.length > 1 && all.filter(({ name }) => name === cluster.name).length === 1;
  return isClear ? escapeText(cluster.name) : clusterCode(cluster);
}

/** What moves together: `orders`, or `orders with orders2`. */
export function partName(spec: Among, moves: readonly ClusterName[]): string {
  const names = moves.map((move) => shortName(spec, move));
  const standbys = names.slice(0, -1).join(' and ');
  return `${names.at(-1) ?? ''}${standbys === '' ? '' : ` with ${standbys}`}`;
}

/** More names than this hide what else is on a card. */
export const MAX_NAMES = 8;

export function namesOf(spec: Among, clusters: readonly ClusterName[], most = MAX_NAMES): string {
  if (clusters.length > most) return `${clusters.length} clusters`;
  return clusters.map((one) => shortName(spec, one)).join(', ');
}

export function ocpName(name = ''): string {
  return `OCP ${name}`;
}

/** The OCP that the clusters leave, or the one that takes them over. */
export function ocpNameAt(
  { source, target }: Pick<Terms, 'source' | 'target'>,
  side: Side = 'source',
): string {
  return ocpName(side === 'source' ? source : target);
}

export function routeText({ source, target }: Pick<Terms, 'source' | 'target'>): string {
  return target === undefined ? `out of ${ocpName(source)}` : `from ${ocpName(source)} to ${ocpName(target)}`;
}

/** Formats host names as code, sorted. Beyond five, the rest are counted. */
export function formatHostNames(names: readonly string[]): string {
  return enumerate([...new Set(names)].sort(byName.compare).map((name) => code(name)));
}

export function hostsAlong(moves: readonly Pick<Move, 'hostsToDelete' | 'retainedHosts'>[]): string {
  const leaving = moves.flatMap(({ hostsToDelete }) => hostsToDelete).length;
  const all = leaving + moves.flatMap(({ retainedHosts }) => retainedHosts).length;
  return `with ${leaving === all ? '' : `${leaving} of `}${counted(all, 'host')}`;
}
