/** The texts that replace the request form when there is nothing to request. All of them are mrkdwn. */
import { type ClusterIdentity, getClusterKey } from '../../../domain/cluster/cluster.ts';
import { findClusterByName } from '../../../domain/cluster/cluster-plan.ts';
import { type ClusterStatus, isManagedTwice, isUnmanaged } from '../../../domain/status/status.ts';
import { formatLink } from '../../blocks/builders.ts';
import { formatCode, formatMention } from '../../blocks/mrkdwn.ts';
import { formatFullTime } from '../../messages/dates.ts';
import { formatManagement } from '../../messages/facts.ts';
import { formatHeadline } from '../../messages/headline.ts';
import { getStatusIcon, PHASE_ICONS, SEVERITY_ICONS } from '../../messages/icons.ts';
import type { RequestView } from '../../messages/view-context.ts';

/**
 * Explains why a cluster cannot move out.
 *
 * @param blockers Whole sentences in mrkdwn.
 */
export function formatBlockedCluster(cluster: ClusterIdentity, blockers: readonly string[]): string {
  const headline = `${formatCode(getClusterKey(cluster))} cannot move out of OCP ${cluster.ocp} right now.`;
  return [`${SEVERITY_ICONS.error} *${headline}*`, ...blockers].join('\n');
}

/**
 * Says when a request moved the named cluster out, or else where that request stands, and who requested it.
 *
 * @param query A cluster's name or key. Without it, the text describes the whole request.
 */
export function formatExistingRequest(view: RequestView, cardLink: string | undefined, query = ''): string {
  const { spec, status } = view;
  const match = findClusterByName(spec, query);
  const cluster = match && status.clusters.find(({ key }) => key === getClusterKey(match));
  const footer = `Requested by ${formatMention(spec.requester)} · ${formatLink(cardLink, status.id)}`;
  const departure = cluster && formatDeparture(cluster, view);
  if (departure !== undefined) return `${departure}\n${footer}`;
  const lines = [`${getStatusIcon(status)} ${formatHeadline(view)}`, footer];
  if ((cluster?.endedAt ?? status.endedAt) !== undefined) return lines.join('\n');
  const subject = cluster === undefined ? 'One of these clusters' : formatCode(cluster.key);
  return [`*${subject} is already part of an open request.*`, ...lines].join('\n');
}

function formatDeparture(cluster: ClusterStatus, view: RequestView): string | undefined {
  const { phase, key, endedAt } = cluster;
  if (endedAt === undefined || (phase !== 'migrated' && phase !== 'moved-out')) return undefined;
  const { status } = view;
  const time = formatFullTime(endedAt, view);
  const headline =
    phase === 'migrated'
      ? `${formatCode(key)} was migrated from OCP ${status.source} to OCP ${status.target} on ${time}.`
      : `${formatCode(key)} was moved out of OCP ${status.source} on ${time}.`;
  return `${getDepartureIcon(cluster)} *${headline}*\nManaged by: ${formatManagement(cluster)}`;
}

function getDepartureIcon(cluster: ClusterStatus): string {
  if (isManagedTwice(cluster)) return SEVERITY_ICONS.critical;
  if (isUnmanaged(cluster)) return SEVERITY_ICONS[cluster.phase === 'migrated' ? 'critical' : 'warning'];
  return cluster.management.kind === 'unknown' ? SEVERITY_ICONS.warning : PHASE_ICONS.completed;
}
