/** The thread messages for a request's events. */
import { hasLeftDuring } from '../../domain/follow-up/cluster-record.ts';
import type { Migration } from '../../domain/migration/history.ts';
import { hasSucceeded, isPending, mayHaveLeftSource } from '../../domain/migration/migration.ts';
import type {
  RequestEvent,
  StoredLifecycleEvent,
  StoredMigrationEvent,
} from '../../domain/request/events.ts';
import {
  countMissingApprovals,
  hasApproved,
  hasEnded,
  type MigrationRequest,
} from '../../domain/request/request.ts';
import { formatSortedList } from '../../lib/text.ts';
import { pluralize } from '../blocks/builders.ts';
import { formatMention } from '../blocks/mrkdwn.ts';
import { formatChecklistItems } from '../follow-up/checklist.ts';
import { formatFollowUpSummary, listRequestClusters } from '../follow-up/messages.ts';
import { formatHostNames, formatMigrationName, formatOcpName } from '../messages/names.ts';
import { getRequestStartTime, RECOVERY_ACTION_VERBS } from '../messages/outcome.ts';
import type { RenderContext } from '../messages/render-context.ts';
import { formatStallReason } from '../messages/stall.ts';
import { formatBlockedMigration, formatPause, formatRequestStatus } from '../messages/status.ts';
import { formatDayAndTime, formatElapsed } from '../messages/time.ts';

/**
 * Formats an event's thread message, or returns `undefined` if it has none. `request` is the state after it.
 */
export function formatEventMessage(
  event: RequestEvent,
  request: MigrationRequest,
  context: RenderContext,
): string | undefined {
  // The event that ends the request gets the closing message instead of a line of its own.
  if (hasEnded(request) && request.endedAt === event.at) return formatClosingMessage(request, context);
  return 'migration' in event
    ? formatMigrationEvent(event, request, context)
    : formatRequestEvent(event, request, context);
}

function formatRequestEvent(
  event: StoredLifecycleEvent,
  request: MigrationRequest,
  context: RenderContext,
): string {
  const { spec } = request;
  const actor = formatMention(event.actor);
  switch (event.type) {
    case 'requested':
    case 'reminded':
      return `${formatMentions(spec.approvers.filter((id) => !hasApproved(request, id)))}, can you approve?`;
    case 'approved': {
      const missing = countMissingApprovals(request);
      return `👍 ${actor} approved.${missing > 0 ? ` ${pluralize(missing, 'more approval')} needed.` : ''}`;
    }
    case 'closed':
      return `${actor} keeps the others in ${formatOcpName(spec.source)}.`;
    case 'paused':
      // An automatic pause mentions the operators, because none of them asked for it.
      return `⏸ ${event.actor === 'moveout' ? `${formatOperatorMentions(request)} ` : ''}${formatPause(request, context)}`;
    case 'resumed':
      return `▶ ${actor} continues.`;
  }
}

/** Returns `undefined` for events that the progress message already shows. */
function formatMigrationEvent(
  event: StoredMigrationEvent,
  request: MigrationRequest,
  context: RenderContext,
): string | undefined {
  const { spec, migrations } = request;
  const migration = migrations[event.migration];
  if (migration === undefined) return undefined;
  const { type } = event;
  const name = formatMigrationName(spec, migration.clusterSpecs);
  if (type === 'scheduled' && migrations.some(hasSucceeded)) return formatOffPeakEnded(request, context);
  if (type === 'scheduled') return `🕙 ${name} moves on ${formatDayAndTime(event.until, context)}.`;
  if (type === 'started' && event.remainingHosts?.length)
    return formatRetainedHosts({ hosts: event.remainingHosts, reason: { code: 'in-use' } }, spec.source);
  if (type === 'hosts-retained') return formatRetainedHosts(event, spec.source);
  if (type === 'recovery-chosen') {
    const verb = RECOVERY_ACTION_VERBS[migration.history.decisions.at(-1)?.action ?? event.action];
    return `${formatMention(event.actor)} ${verb} the move of ${name}.`;
  }
  if (type === 'ended') {
    // A successful migration gets no message unless the request pauses after it.
    const needsAttention =
      migration.outcome === 'rolled-back' ||
      migration.outcome === 'handed-off' ||
      request.paused?.migration === event.migration;
    return needsAttention
      ? `⏸ ${formatOperatorMentions(request)} ${formatPause(request, context, migration)}`
      : undefined;
  }
  if (migration.stallReason === undefined || !isStallEvent(event)) return undefined;
  // The migration of a metadata cluster ends right after this event.
  if (migration.history.stall?.failure?.kind === 'metadata-cluster') return undefined;
  // An automatic retry has failed too. The card and the reminders show the latest reason.
  if (migration.history.stall?.isRepeat) return undefined;
  // `formatStallAlert` repeats the card's headline, which may be about another migration, so a blocked one
  // gets its own text.
  if (mayHaveLeftSource(migration)) return formatStallAlert(request, context);
  const text = formatBlockedMigration(request, migration, context);
  const alerted = listRecentlyBlocked(request, migration);
  if (alerted.length === 0) return `❌ ${formatOperatorMentions(request)} ${name} ${text}`;
  // Users have just been mentioned. A line that would only repeat an earlier one is left out.
  const isDuplicate = alerted.some(
    (other) => formatStallReason(request, other) === formatStallReason(request, migration),
  );
  return isDuplicate ? undefined : `❌ ${name} ${text}`;
}

/** Failures of the same type that are this close together share one mention. */
const SHARED_ALERT_MS = 5 * 60_000;

/** The other migrations that failed to start just before this one, with the same type of failure. */
function listRecentlyBlocked({ migrations }: MigrationRequest, migration: Migration): readonly Migration[] {
  const { stall } = migration.history;
  if (stall === undefined) return [];
  return migrations.filter((other) => {
    const earlier = other.history.stall;
    if (
      other === migration ||
      earlier === undefined ||
      !isPending(other) ||
      other.stallReason !== migration.stallReason
    )
      return false;
    const isRecent = Date.parse(stall.at) - Date.parse(earlier.at) <= SHARED_ALERT_MS;
    return isRecent && earlier.failure?.kind === stall.failure?.kind;
  });
}

type RetainedHostsNotice = Pick<
  Extract<StoredMigrationEvent, { type: 'hosts-retained' }>,
  'hosts' | 'reason'
>;

function formatRetainedHosts({ hosts, reason }: RetainedHostsNotice, source: string): string {
  const intro = `Staying in ${formatOcpName(source)}'s inventory: ${formatHostNames(hosts)}.`;
  if (reason.code === 'in-use') return `${intro} Hosts that now run another service are not deleted.`;
  const ocps = formatSortedList(reason.unreadableOcps.map(formatOcpName));
  return `${intro} Moveout could not check in ${ocps} whether other services use these hosts.`;
}

const isStallEvent = ({ type }: RequestEvent) =>
  ['operation-rejected', 'stalled', 'operation-rolled-back'].includes(type);

/** Says that the remaining migrations wait for the next off-peak hours. */
function formatOffPeakEnded(request: MigrationRequest, context: RenderContext): string {
  const { icon, headline, details } = formatRequestStatus(request, context);
  return [`${icon} ${formatOperatorMentions(request)} ${headline}`, ...details].join('\n');
}

/** Formats the alert for a stalled request: its status, with mentions of the operators and `extraUserIds`. */
export function formatStallAlert(
  request: MigrationRequest,
  context: RenderContext,
  extraUserIds: readonly string[] = [],
): string {
  const { icon, headline, lines } = formatRequestStatus(request, context);
  return [`${icon} ${formatOperatorMentions(request, extraUserIds)} ${headline}`, ...lines].join('\n');
}

const formatMentions = (ids: readonly string[]) => ids.map(formatMention).join(' ');

/** Mentions the requester, everyone who approved, and `extraUserIds`, each once. */
export function formatOperatorMentions(
  { spec, approvals }: MigrationRequest,
  extraUserIds: readonly string[] = [],
): string {
  return formatMentions([
    ...new Set([spec.requester, ...approvals.map((approval) => approval.user), ...extraUserIds]),
  ]);
}

function formatClosingMessage(request: MigrationRequest, context: RenderContext): string {
  const { migrations, endedAt = '' } = request;
  const { icon, headline, lines } = formatRequestStatus(request, context);
  const startedAt = migrations.some(hasSucceeded) ? getRequestStartTime(request) : undefined;
  const durationNote = startedAt === undefined ? [] : [`It took ${formatElapsed(startedAt, endedAt)}.`];
  const clusters = listRequestClusters(request, context).filter(
    ({ cluster }) => cluster.strategies.length > 0,
  );
  // Backups are checked only for clusters that have left their source.
  const isBackedUp =
    clusters.some(({ cluster }) => hasLeftDuring(request, cluster)) &&
    clusters.every(
      ({ followUps, ocp, isUnconfirmed }) => followUps.length === 0 && ocp !== undefined && !isUnconfirmed,
    );
  return [
    [
      icon,
      formatOperatorMentions(request),
      headline,
      ...durationNote,
      ...(isBackedUp ? ['Backups are on.'] : []),
    ].join(' '),
    ...formatChecklistItems(
      request,
      context,
      migrations.length === 1 ? undefined : formatFollowUpSummary(request, context),
    ).map((text) => `• ${text}`),
    ...lines,
  ].join('\n');
}
