/** The lines in the thread of a request: one for each event that people should read, and whom it mentions. */
import { hasLeftDuring } from '../../request/cluster-record.ts';
import type { RequestEvent, StampedPart, StampedVote } from '../../request/events.ts';
import { hasMoved, isWaiting, mayHaveLeft } from '../../request/part.ts';
import type { RequestPart } from '../../request/part-history.ts';
import { hasEnded, type MoveRequest } from '../../request/request.ts';
import { enumerateNames } from '../../request/sentence.ts';
import { hasApproved, missingApprovals } from '../../request/vote.ts';
import { describe, heldText, pausedText } from '../words/card-text.ts';
import { counted } from '../words/elements.ts';
import { begunAt, DECISIONS } from '../words/how-it-ended.ts';
import { leftToDo } from '../words/left-to-do.ts';
import { person } from '../words/mrkdwn.ts';
import { formatHostNames, ocpName, partName } from '../words/names.ts';
import { checkedOf, sharedNeeds } from '../words/needs.ts';
import { type About, dayText, elapsed } from '../words/time.ts';
import { reasonText } from '../words/why-it-stopped.ts';

/** The line about an event, in mrkdwn; `request` is as it stood right after it. */
export function threadLine(event: RequestEvent, request: MoveRequest, about: About): string | undefined {
  // The event that ends the request gets the closing message instead of a line of its own.
  if (hasEnded(request) && request.endedAt === event.at) return endMessage(request, about);
  return 'migration' in event ? partLine(event, request, about) : voteLine(event, request, about);
}

function voteLine(event: StampedVote, request: MoveRequest, about: About): string {
  const { spec } = request;
  const actor = person(event.actor);
  switch (event.type) {
    case 'requested':
    case 'reminded':
      return `${mentions(spec.approvers.filter((id) => !hasApproved(request, id)))}, can you approve?`;
    case 'approved': {
      const missing = missingApprovals(request);
      return `👍 ${actor} approved.${missing > 0 ? ` ${counted(missing, 'more approval')} needed.` : ''}`;
    }
    case 'closed':
      return `${actor} keeps the others in ${ocpName(spec.source)}.`;
    case 'paused':
      // Only a person's pause was intended.
      return `⏸ ${event.actor === 'moveout' ? `${whoDecides(request)} ` : ''}${pausedText(request, about)}`;
    case 'resumed':
      return `▶ ${actor} continues.`;
  }
}

/** Undefined for events that need no line: the progress message shows them. */
function partLine(event: StampedPart, request: MoveRequest, about: About): string | undefined {
  const { spec, migrations } = request;
  const part = migrations[event.migration];
  if (part === undefined) return undefined;
  const { type } = event;
  const name = partName(spec, part.clusterSpecs);
  if (type === 'scheduled' && migrations.some(hasMoved)) return nightIsOver(request, about);
  if (type === 'scheduled') return `🕙 ${name} moves on ${dayText(event.until, about)}.`;
  if (type === 'started' && event.remainingHosts?.length)
    return formatRetainedHosts({ hosts: event.remainingHosts, reason: { code: 'in-use' } }, spec.source);
  if (type === 'hosts-retained') return formatRetainedHosts(event, spec.source);
  if (type === 'recovery-chosen') {
    const what = DECISIONS[part.history.decisions.at(-1)?.action ?? event.action];
    return `${person(event.actor)} ${what} the move of ${name}.`;
  }
  if (type === 'ended') {
    // An arrival mentions nobody, unless the others wait: the list of what is left to do shows what it needs.
    const isNews =
      part.outcome === 'rolled-back' ||
      part.outcome === 'handed-off' ||
      request.paused?.migration === event.migration;
    return isNews ? `⏸ ${whoDecides(request)} ${pausedText(request, about, part)}` : undefined;
  }
  if (part.stallReason === undefined || !isStop(event)) return undefined;
  // OCP's own cluster: its part ends right after this event.
  if (part.history.stall?.failure?.kind === 'metadata-cluster') return undefined;
  // An automatic retry has failed too. The card and the reminders show the latest reason.
  if (part.history.stall?.isRepeat) return undefined;
  // `stoppedText` repeats the card, whose headline may be about another part. So a part that has not left gets its own text.
  if (mayHaveLeft(part)) return stoppedText(request, about);
  const text = heldText(request, part, about);
  const alerted = listRecentlyBlocked(request, part);
  if (alerted.length === 0) return `❌ ${whoDecides(request)} ${name} ${text}`;
  // Users have just been mentioned. A line that would only repeat an earlier one is left out.
  const isDuplicate = alerted.some((other) => reasonText(request, other) === reasonText(request, part));
  return isDuplicate ? undefined : `❌ ${name} ${text}`;
}

/** Failures of the same type that are this close together share one mention. */
const SHARED_ALERT_MS = 5 * 60_000;

/** The other migrations that failed to start just before this one, with the same type of failure. */
function listRecentlyBlocked({ migrations }: MoveRequest, part: RequestPart): readonly RequestPart[] {
  const { stall } = part.history;
  if (stall === undefined) return [];
  return migrations.filter((other) => {
    const earlier = other.history.stall;
    if (
      other === part ||
      earlier === undefined ||
      !isWaiting(other) ||
      other.stallReason !== part.stallReason
    )
      return false;
    const isRecent = Date.parse(stall.at) - Date.parse(earlier.at) <= SHARED_ALERT_MS;
    return isRecent && earlier.failure?.kind === stall.failure?.kind;
  });
}

type Retention = Pick<Extract<StampedPart, { type: 'hosts-retained' }>, 'hosts' | 'reason'>;

function formatRetainedHosts({ hosts, reason }: Retention, source: string): string {
  const staying = `Staying in ${ocpName(source)}'s inventory: ${formatHostNames(hosts)}.`;
  if (reason.code === 'in-use') return `${staying} Hosts that now run another service are not deleted.`;
  const ocps = enumerateNames(reason.unreadableOcps.map(ocpName));
  return `${staying} Moveout could not check in ${ocps} whether other services use these hosts.`;
}

const isStop = ({ type }: RequestEvent) =>
  ['operation-rejected', 'stalled', 'operation-rolled-back'].includes(type);

/** The others wait for the next night. */
function nightIsOver(request: MoveRequest, about: About): string {
  const { mark, headline, more } = describe(request, about);
  return [`${mark} ${whoDecides(request)} ${headline}`, ...more].join('\n');
}

export function stoppedText(request: MoveRequest, about: About, others: readonly string[] = []): string {
  const { mark, headline, lines } = describe(request, about);
  return [`${mark} ${whoDecides(request, others)} ${headline}`, ...lines].join('\n');
}

const mentions = (ids: readonly string[]) => ids.map(person).join(' ');

export function whoDecides({ spec, approvals }: MoveRequest, others: readonly string[] = []): string {
  return mentions([...new Set([spec.requester, ...approvals.map((one) => one.user), ...others])]);
}

function endMessage(request: MoveRequest, about: About): string {
  const { migrations, endedAt = '' } = request;
  const { mark, headline, lines } = describe(request, about);
  const begun = migrations.some(hasMoved) ? begunAt(request) : undefined;
  const took = begun === undefined ? [] : [`It took ${elapsed(begun, endedAt)}.`];
  const own = checkedOf(request, about).filter(({ kept }) => kept.strategies.length > 0);
  // Backups are checked only for clusters that have left their source.
  const isBackedUp =
    own.some(({ kept }) => hasLeftDuring(request, kept)) &&
    own.every(({ needs, ocp, isUnconfirmed }) => needs.length === 0 && ocp !== undefined && !isUnconfirmed);
  return [
    [mark, whoDecides(request), headline, ...took, ...(isBackedUp ? ['Backups are on.'] : [])].join(' '),
    ...leftToDo(request, about, migrations.length === 1 ? undefined : sharedNeeds(request, about)).map(
      (text) => `• ${text}`,
    ),
    ...lines,
  ].join('\n');
}
