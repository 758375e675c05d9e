/** The catalog of preflight findings, and the warnings that the requester and the approvers both see. */
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import { listLinkedProxies } from '../../domain/cluster/cluster-plan.ts';
import type { ClusterSpec, RequestSpec } from '../../domain/request/events.ts';
import { mayMissOffPeak } from '../../domain/schedule/start-time.ts';
import { compact, escapeText } from '../blocks/mrkdwn.ts';
import { SEVERITY_ICONS } from './icons.ts';
import { formatNames } from './lists.ts';

type NamedCluster = Pick<ClusterSpec, 'name' | 'obClusterId'>;

/** The warning for a start time that may be outside the configured off-peak hours. */
export const OFF_PEAK_WARNING = 'This migration may run outside off-peak hours.';

/** Formats all warnings about a request as mrkdwn lines with their icon. Clusters with the same warning share a line. */
export function formatSpecWarnings(
  spec: Pick<RequestSpec, 'migrations' | 'keepClusterInfo' | 'start' | 'hours'>,
): string[] {
  const clusters = spec.migrations.flat();
  const findings = [...new Set(clusters.flatMap(({ warnings }) => warnings))].map((text) => {
    const affected = clusters.filter(({ warnings }) => warnings.includes(text));
    return `${clusters.length === 1 ? '' : `${formatClusterNames(affected, clusters)}: `}${escapeText(text, 1_000)}`;
  });
  return compact([
    spec.keepClusterInfo !== true && formatProxyWarning(clusters),
    mayMissOffPeak(spec.start, spec.hours?.offPeak) && OFF_PEAK_WARNING,
    ...findings,
  ]).map((warning) => `${SEVERITY_ICONS.warning} ${warning}`);
}

/** Formats the clusters that were left out of a request as mrkdwn lines, one per reason. */
export function formatSkippedClusters({ excluded }: Pick<RequestSpec, 'excluded'>): string[] {
  return [...new Set(excluded.map(({ reason }) => reason))].map((reason) => {
    const clusters = excluded.filter((cluster) => cluster.reason === reason);
    return `Skipped: ${formatClusterNames(clusters, excluded)} (${escapeText(reason, 300)})`;
  });
}

function formatProxyWarning(clusters: readonly ClusterSpec[]): string | undefined {
  const proxies = listLinkedProxies(clusters);
  if (proxies === undefined)
    return 'OCP did not report the linked OBProxies. Applications that connect through an OBProxy may lose their connection unless that OBProxy is moved out first.';
  if (proxies.length === 0) return undefined;
  return `Applications that connect through OBProxy ${formatNames([...new Set(proxies)])} may lose their connection unless the OBProxy is moved out first.`;
}

/** Joins the names of clusters. A name that several of `all` share gets its cluster ID. */
function formatClusterNames(clusters: readonly NamedCluster[], all: readonly NamedCluster[]): string {
  const isAmbiguous = ({ name }: NamedCluster) => all.filter((other) => other.name === name).length > 1;
  return formatNames(
    clusters.map((cluster) => (isAmbiguous(cluster) ? getClusterKey(cluster) : cluster.name)),
  );
}
