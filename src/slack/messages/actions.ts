/** The labels of a request's buttons. Each names its action and its scope. */
import type { ActionKind } from '../../domain/actions/recovery.ts';
import {
  type ClusterStatus,
  isUnmanaged,
  listClustersInPhase,
  listMigrationClusters,
  type RequestStatus,
} from '../../domain/status/status.ts';
import { formatPlainName, getTextLength, SLACK_LIMITS, toSingleLine, truncate } from '../blocks/mrkdwn.ts';

import { type CardAction, isDecision } from '../wire-ids.ts';
import { selectPlural } from './lists.ts';

const MODAL_LABELS = {
  task: 'View Task',
  details: 'Details',
  summary: 'Summary',
  'mark-taken-over': 'Mark as Taken Over',
} as const;

/** Formats the label of any button or menu item on a card, in plain text. */
export function formatCardActionLabel(action: CardAction, status: RequestStatus): string {
  if (isDecision(action)) return formatActionLabel(action, status);
  if (action !== 'request-again') return MODAL_LABELS[action];
  const { clusters, requestableClusters } = status;
  const isAll = clusters.every(({ key }) => requestableClusters.some((cluster) => cluster.key === key));
  return isAll ? 'New Request' : formatScopedLabel(requestableClusters, (name) => `New Request for ${name}`);
}

/** Formats the label of an action's button, in plain text. */
export function formatActionLabel(kind: ActionKind, status: RequestStatus): string {
  const { source, target } = status;
  const active = listMigrationClusters(status, status.activeMigrationIndex);
  const waiting = listClustersInPhase(status, 'queued', 'blocked');
  switch (kind) {
    case 'approve':
      return 'Approve';
    case 'reject':
      return 'Reject';
    case 'retry':
      return formatRetryLabel(status);
    case 'skip':
      return 'Skip Failed Step';
    case 'roll-back':
      return active.some(isUnmanaged)
        ? formatMigrationLabel(active, (name) => `Return ${name} to OCP ${source}`)
        : formatMigrationLabel(active, (name) => `Keep ${name} in OCP ${source}`);
    case 'roll-forward':
      return target === undefined ? 'Move Out Anyway' : `Continue to OCP ${target}`;
    case 'retry-blocked': {
      const blocked = listClustersInPhase(status, 'blocked');
      return blocked.length === status.clusters.length && blocked.length === 1
        ? 'Retry'
        : formatScopedLabel(blocked, (name) => `Retry ${name}`);
    }
    case 'pause':
      return formatMigrationLabel(active, (name) => `Pause After ${name}`);
    case 'resume':
      return waiting.length > 1 ? `Resume ${waiting.length} Clusters` : 'Resume Migration';
    case 'cancel':
      if (waiting.length === status.clusters.length) return 'Cancel Migration';
      return waiting.length === 1
        ? formatScopedLabel(waiting, (name) => `Cancel Migration of ${name}`)
        : `Cancel Remaining ${waiting.length}`;
    case 'hand-off':
      return 'Finish Manually';
  }
}

function formatRetryLabel({ problems }: RequestStatus): string {
  const stall = problems.find(({ state }) => state === 'stalled');
  if (stall?.code === 'hosts-not-deleted' || stall?.code === 'hosts-unreadable') return 'Take Over Anyway';
  if (stall?.code !== 'outcome-unknown') return 'Retry';
  return stall.operation === 'move-out' ? 'Resend Move-Out' : 'Resend Takeover';
}

/** Names the primary and mentions its standbys, because a count could be read as including queued clusters. */
function formatMigrationLabel(clusters: readonly ClusterStatus[], format: (name: string) => string): string {
  const standbys =
    clusters.length > 1 ? ` and ${selectPlural(clusters.length - 1, 'Standby', 'Standbys')}` : '';
  return formatScopedLabel(clusters.slice(0, 1), (name) => format(`${name}${standbys}`));
}

/** Formats a label that names one cluster or counts several. If it is too long, only the name is truncated. */
function formatScopedLabel(
  clusters: readonly Pick<ClusterStatus, 'label'>[],
  format: (name: string) => string,
): string {
  const [first] = clusters;
  if (first === undefined || clusters.length > 1) return format(`${clusters.length} Clusters`);
  const nameLimit = Math.max(8, SLACK_LIMITS.buttonText - getTextLength(format('')));
  return format(truncate(toSingleLine(first.label), nameLimit));
}

/** Refers to an action's button within a sentence, in bold. */
export function formatButtonReference(kind: ActionKind, status: RequestStatus): string {
  return `*${formatPlainName(formatActionLabel(kind, status))}*`;
}
