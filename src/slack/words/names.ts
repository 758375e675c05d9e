/** How clusters, hosts and OCPs are called. In mrkdwn; names that an OCP takes read the same in plain text. */
import { clusterKey } from '../../request/cluster.ts';
import type { Move, Side, Terms } from '../../request/events.ts';
import { byName, enumerate } from '../../request/sentence.ts';
import { counted } from './elements.ts';
import { code, escapeText } from './mrkdwn.ts';

export type ClusterName = Pick<Move, 'name' | 'obClusterId'>;
export type Among = {
  readonly parts: readonly (readonly ClusterName[])[];
  readonly leftOut: readonly ClusterName[];
};

export function clusterCode(cluster: ClusterName): string {
  return escapeText(clusterKey(cluster));
}

/** The shortest unambiguous name in a request, such as `payments`. If the request has only one cluster, it comes with its number. */
export function shortName({ parts, leftOut }: Among, cluster: ClusterName): string {
  const all = [...parts.flat(), ...leftOut];
  const isClear = all.length > 1 && all.filter(({ name }) => name === cluster.name).length === 1;
  return isClear ? escapeText(cluster.name) : clusterCode(cluster);
}

/** What moves together: `orders`, or `orders with orders2`. */
export function partName(terms: Among, moves: readonly ClusterName[]): string {
  const names = moves.map((move) => shortName(terms, move));
  const standbys = names.slice(0, -1).join(' and ');
  return `${names.at(-1) ?? ''}${standbys === '' ? '' : ` with ${standbys}`}`;
}

/** More names than this hide what else is on a card. */
export const MAX_NAMES = 8;

export function namesOf(terms: Among, clusters: readonly ClusterName[], most = MAX_NAMES): string {
  if (clusters.length > most) return `${clusters.length} clusters`;
  return clusters.map((one) => shortName(terms, one)).join(', ');
}

export function ocpName(name = ''): string {
  return `OCP ${name}`;
}

/** The OCP that the clusters leave, or the one that takes them over. */
export function ocpNameAt({ ocp, to }: Pick<Terms, 'ocp' | 'to'>, side: Side = 'old'): string {
  return ocpName(side === 'old' ? ocp : to);
}

export function routeText({ ocp, to }: Pick<Terms, 'ocp' | 'to'>): string {
  return to === undefined ? `out of ${ocpName(ocp)}` : `from ${ocpName(ocp)} to ${ocpName(to)}`;
}

/** Formats host names as code, sorted. Beyond five, the rest are counted. */
export function formatHostNames(names: readonly string[]): string {
  return enumerate([...new Set(names)].sort(byName.compare).map((name) => code(name)));
}

export function hostsAlong(moves: readonly Pick<Move, 'deleteHosts' | 'keepHosts'>[]): string {
  const leaving = moves.flatMap(({ deleteHosts }) => deleteHosts).length;
  const all = leaving + moves.flatMap(({ keepHosts }) => keepHosts).length;
  return `with ${leaving === all ? '' : `${leaving} of `}${counted(all, 'host')}`;
}
