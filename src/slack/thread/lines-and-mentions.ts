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
  return 'part' in event ? partLine(event, request, about) : voteLine(event, request, about);
}

function voteLine(event: StampedVote, request: MoveRequest, about: About): string {
  const { terms } = request;
  const actor = person(event.actor);
  switch (event.type) {
    case 'requested':
    case 'reminded':
      return `${mentions(terms.ask.filter((id) => !hasApproved(request, id)))}, can you approve?`;
    case 'approved': {
      const missing = missingApprovals(request);
      return `👍 ${actor} approved.${missing > 0 ? ` ${counted(missing, 'more approval')} needed.` : ''}`;
    }
    case 'closed':
      return `${actor} keeps the others in ${ocpName(terms.ocp)}.`;
    case 'paused':
      // Only a person's pause was intended.
      return `⏸ ${event.actor === 'moveout' ? `${whoDecides(request)} ` : ''}${pausedText(request, about)}`;
    case 'resumed':
      return `▶ ${actor} continues.`;
  }
}

/** Undefined for events that need no line: the progress message shows them. */
function partLine(event: StampedPart, request: MoveRequest, about: About): string | undefined {
  const { terms, parts } = request;
  const part = parts[event.part];
  if (part === undefined) return undefined;
  const { type } = event;
  const name = partName(terms, part.moves);
  if (type === 'waits' && parts.some(hasMoved)) return nightIsOver(request, about);
  if (type === 'waits') return `🕙 ${name} moves on ${dayText(event.until, about)}.`;
  if (type === 'began' && event.keptHosts?.length)
    return formatRetainedHosts({ hosts: event.keptHosts, reason: { code: 'in-use' } }, terms.ocp);
  if (type === 'hosts retained') return formatRetainedHosts(event, terms.ocp);
  if (type === 'decided') {
    const what = DECISIONS[part.notes.decisions.at(-1)?.what ?? event.way];
    return `${person(event.actor)} ${what} the move of ${name}.`;
  }
  if (type === 'ended') {
    // An arrival mentions nobody, unless the others wait: the list of what is left to do shows what it needs.
    const isNews = part.end === 'back' || part.end === 'by hand' || request.paused?.part === event.part;
    return isNews ? `⏸ ${whoDecides(request)} ${pausedText(request, about, part)}` : undefined;
  }
  if (part.halt === undefined || !isStop(event)) return undefined;
  // OCP's own cluster: its part ends right after this event.
  if (part.notes.stop?.failure?.kind === 'metadata cluster') return undefined;
  // An automatic retry has failed too. The card and the reminders show the latest reason.
  if (part.notes.stop?.isRepeat) return undefined;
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
function listRecentlyBlocked({ parts }: MoveRequest, part: RequestPart): readonly RequestPart[] {
  const { stop } = part.notes;
  if (stop === undefined) return [];
  return parts.filter((other) => {
    const earlier = other.notes.stop;
    if (other === part || earlier === undefined || !isWaiting(other) || other.halt !== part.halt)
      return false;
    const isRecent = Date.parse(stop.at) - Date.parse(earlier.at) <= SHARED_ALERT_MS;
    return isRecent && earlier.failure?.kind === stop.failure?.kind;
  });
}

type Retention = Pick<Extract<StampedPart, { type: 'hosts retained' }>, 'hosts' | 'reason'>;

function formatRetainedHosts({ hosts, reason }: Retention, source: string): string {
  const staying = `Staying in ${ocpName(source)}'s inventory: ${formatHostNames(hosts)}.`;
  if (reason.code === 'in-use') return `${staying} Hosts that now run another service are not deleted.`;
  const ocps = enumerateNames(reason.unreadableOcps.map(ocpName));
  return `${staying} Moveout could not check in ${ocps} whether other services use these hosts.`;
}

const isStop = ({ type }: RequestEvent) => ['refused', 'stopped', 'undone'].includes(type);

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

export function whoDecides({ terms, approvals }: MoveRequest, others: readonly string[] = []): string {
  return mentions([...new Set([terms.requester, ...approvals.map((one) => one.person), ...others])]);
}

function endMessage(request: MoveRequest, about: About): string {
  const { parts, endedAt = '' } = request;
  const { mark, headline, lines } = describe(request, about);
  const begun = parts.some(hasMoved) ? begunAt(request) : undefined;
  const took = begun === undefined ? [] : [`It took ${elapsed(begun, endedAt)}.`];
  const own = checkedOf(request, about).filter(({ kept }) => kept.strategies.length > 0);
  // Backups are checked only for clusters that have left their source.
  const isBackedUp =
    own.some(({ kept }) => hasLeftDuring(request, kept)) &&
    own.every(({ needs, ocp, isUnsure }) => needs.length === 0 && ocp !== undefined && !isUnsure);
  return [
    [mark, whoDecides(request), headline, ...took, ...(isBackedUp ? ['Backups are on.'] : [])].join(' '),
    ...leftToDo(request, about, parts.length === 1 ? undefined : sharedNeeds(request, about)).map(
      (text) => `• ${text}`,
    ),
    ...lines,
  ].join('\n');
}
