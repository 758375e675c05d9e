/** The lines in the thread of a request: one for each event that people should read, and whom it mentions. */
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

/** The line about an event, in mrkdwn; `request` is as it stood right after it. */
export function formatEventMessage(
  event: RequestEvent,
  request: MigrationRequest,
  about: RenderContext,
): string | undefined {
  // The event that ends the request gets the closing message instead of a line of its own.
  if (hasEnded(request) && request.endedAt === event.at) return formatClosingMessage(request, about);
  return 'migration' in event
    ? formatMigrationEvent(event, request, about)
    : formatRequestEvent(event, request, about);
}

function formatRequestEvent(
  event: StoredLifecycleEvent,
  request: MigrationRequest,
  about: RenderContext,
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
      // Only a person's pause was intended.
      return `⏸ ${event.actor === 'moveout' ? `${formatOperatorMentions(request)} ` : ''}${formatPause(request, about)}`;
    case 'resumed':
      return `▶ ${actor} continues.`;
  }
}

/** Undefined for events that need no line: the progress message shows them. */
function formatMigrationEvent(
  event: StoredMigrationEvent,
  request: MigrationRequest,
  about: RenderContext,
): string | undefined {
  const { spec, migrations } = request;
  const part = migrations[event.migration];
  if (part === undefined) return undefined;
  const { type } = event;
  const name = formatMigrationName(spec, part.clusterSpecs);
  if (type === 'scheduled' && migrations.some(hasSucceeded)) return formatOffPeakEnded(request, about);
  if (type === 'scheduled') return `🕙 ${name} moves on ${formatDayAndTime(event.until, about)}.`;
  if (type === 'started' && event.remainingHosts?.length)
    return formatRetainedHosts({ hosts: event.remainingHosts, reason: { code: 'in-use' } }, spec.source);
  if (type === 'hosts-retained') return formatRetainedHosts(event, spec.source);
  if (type === 'recovery-chosen') {
    const what = RECOVERY_ACTION_VERBS[part.history.decisions.at(-1)?.action ?? event.action];
    return `${formatMention(event.actor)} ${what} the move of ${name}.`;
  }
  if (type === 'ended') {
    // An arrival mentions nobody, unless the others wait: the list of what is left to do shows what it needs.
    const isNews =
      part.outcome === 'rolled-back' ||
      part.outcome === 'handed-off' ||
      request.paused?.migration === event.migration;
    return isNews ? `⏸ ${formatOperatorMentions(request)} ${formatPause(request, about, part)}` : undefined;
  }
  if (part.stallReason === undefined || !isStallEvent(event)) return undefined;
  // OCP's own cluster: its part ends right after this event.
  if (part.history.stall?.failure?.kind === 'metadata-cluster') return undefined;
  // An automatic retry has failed too. The card and the reminders show the latest reason.
  if (part.history.stall?.isRepeat) return undefined;
  // `stoppedText` repeats the card, whose headline may be about another part. So a part that has not left gets its own text.
  if (mayHaveLeftSource(part)) return formatStallAlert(request, about);
  const text = formatBlockedMigration(request, part, about);
  const alerted = listRecentlyBlocked(request, part);
  if (alerted.length === 0) return `❌ ${formatOperatorMentions(request)} ${name} ${text}`;
  // Users have just been mentioned. A line that would only repeat an earlier one is left out.
  const isDuplicate = alerted.some(
    (other) => formatStallReason(request, other) === formatStallReason(request, part),
  );
  return isDuplicate ? undefined : `❌ ${name} ${text}`;
}

/** Failures of the same type that are this close together share one mention. */
const SHARED_ALERT_MS = 5 * 60_000;

/** The other migrations that failed to start just before this one, with the same type of failure. */
function listRecentlyBlocked({ migrations }: MigrationRequest, part: Migration): readonly Migration[] {
  const { stall } = part.history;
  if (stall === undefined) return [];
  return migrations.filter((other) => {
    const earlier = other.history.stall;
    if (
      other === part ||
      earlier === undefined ||
      !isPending(other) ||
      other.stallReason !== part.stallReason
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
  const staying = `Staying in ${formatOcpName(source)}'s inventory: ${formatHostNames(hosts)}.`;
  if (reason.code === 'in-use') return `${staying} Hosts that now run another service are not deleted.`;
  const ocps = formatSortedList(reason.unreadableOcps.map(formatOcpName));
  return `${staying} Moveout could not check in ${ocps} whether other services use these hosts.`;
}

const isStallEvent = ({ type }: RequestEvent) =>
  ['operation-rejected', 'stalled', 'operation-rolled-back'].includes(type);

/** The others wait for the next night. */
function formatOffPeakEnded(request: MigrationRequest, about: RenderContext): string {
  const { icon: mark, headline, details: more } = formatRequestStatus(request, about);
  return [`${mark} ${formatOperatorMentions(request)} ${headline}`, ...more].join('\n');
}

export function formatStallAlert(
  request: MigrationRequest,
  about: RenderContext,
  others: readonly string[] = [],
): string {
  const { icon: mark, headline, lines } = formatRequestStatus(request, about);
  return [`${mark} ${formatOperatorMentions(request, others)} ${headline}`, ...lines].join('\n');
}

const formatMentions = (ids: readonly string[]) => ids.map(formatMention).join(' ');

export function formatOperatorMentions(
  { spec, approvals }: MigrationRequest,
  others: readonly string[] = [],
): string {
  return formatMentions([...new Set([spec.requester, ...approvals.map((one) => one.user), ...others])]);
}

function formatClosingMessage(request: MigrationRequest, about: RenderContext): string {
  const { migrations, endedAt = '' } = request;
  const { icon: mark, headline, lines } = formatRequestStatus(request, about);
  const begun = migrations.some(hasSucceeded) ? getRequestStartTime(request) : undefined;
  const took = begun === undefined ? [] : [`It took ${formatElapsed(begun, endedAt)}.`];
  const own = listRequestClusters(request, about).filter(({ cluster: kept }) => kept.strategies.length > 0);
  // Backups are checked only for clusters that have left their source.
  const isBackedUp =
    own.some(({ cluster: kept }) => hasLeftDuring(request, kept)) &&
    own.every(
      ({ followUps: needs, ocp, isUnconfirmed }) => needs.length === 0 && ocp !== undefined && !isUnconfirmed,
    );
  return [
    [
      mark,
      formatOperatorMentions(request),
      headline,
      ...took,
      ...(isBackedUp ? ['Backups are on.'] : []),
    ].join(' '),
    ...formatChecklistItems(
      request,
      about,
      migrations.length === 1 ? undefined : formatFollowUpSummary(request, about),
    ).map((text) => `• ${text}`),
    ...lines,
  ].join('\n');
}
