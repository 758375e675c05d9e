/** The lines of the card: how a request stands, where its clusters are, and what is at risk. Thread and lists use them, too. */
import type { Move } from '../../request/events.ts';
import { isWrongAnswer } from '../../request/failure.ts';
import { goesAlone } from '../../request/first-cluster-alone.ts';
import { nextPart } from '../../request/next-part-and-pause.ts';
import { hasMoved, isBetween, isReady, isWaiting } from '../../request/part.ts';
import type { RequestPart } from '../../request/part-history.ts';
import { MAX_DELAY_MS } from '../../request/reminder-and-deadlines.ts';
import { hasEnded, type MoveRequest, movingPart } from '../../request/request.ts';
import { afterColon } from '../../request/sentence.ts';
import { clockRisk, WARNINGS } from '../../request/stop-reasons.ts';
import { recordOfOcp } from '../../request/trouble-for-next-cluster.ts';
import { beginOfNext } from '../../request/when-it-begins.ts';
import { heldUp } from '../../request/which-buttons.ts';
import type { Warning } from '../../run/warnings.ts';
import { countText, describeEnd, isAtGoal, placeText, together } from './how-it-ended.ts';
import { escapeText, person, present } from './mrkdwn.ts';
import { hostsAlong, namesOf, ocpName, ocpNameAt, partName, routeText } from './names.ts';
import { sharedNeeds } from './needs.ts';
import { type About, dayText, endTimeText, hourText, nightText, planNow } from './time.ts';
import { describeStop, helpsText, reasonText, unwatchedNow, unwatchedText } from './why-it-stopped.ts';

/** Texts of one line. The headline tells everything that matters by itself; `lines`: why, and what to do; `more`: where the clusters are, and what is at risk. */
export function describe(request: MoveRequest, about: About) {
  const { terms, parts, isApproved } = request;
  const { mark, texts } = stateOf(request, about);
  const held = heldUp(request).flatMap((at) => parts[at] ?? []);
  const heldTexts = together(terms, held, (part) => heldText(request, part, about));
  const [headline = '', ...lines] = [...texts, ...heldTexts];
  const isRow = parts.length > 1 && isApproved && !hasEnded(request);
  const risks = [
    ...troublesAhead(request, about),
    ...lastingWarnings(request, about).map((one) => warningText(request, one, about)),
    ...sharedNeeds(request, about),
  ];
  const more = [...(isRow ? rowLines(request, about) : []), ...risks.map((text) => `⚠ ${text}`)];
  const hasInternalError = about.warnings?.(request).some(({ is }) => is === 'internal error');
  return { mark: hasInternalError && mark === '▶' ? '⚠' : mark, headline, lines, more };
}

/** Where the clusters of a request are, and why some are not where it should take them. */
function rowLines(request: MoveRequest, about: About): string[] {
  const { terms, parts } = request;
  const hasMovedAgain = (part: RequestPart) => hasMoved(part) && !isAtGoal(request, part, about);
  const others = parts.filter((part) => staysWithReason(part) || hasMovedAgain(part));
  return present([
    whereLine(request, about),
    goesAlone(request) && parts.some(isWaiting) && FIRST_ALONE,
    ...together(terms, others, (part) => placeText(request, part, about)),
  ]);
}

/** An OCP does not answer. The headline of the card says so at once; the thread mentions people only if that lasts. */
const isSilence = ({ is }: Warning) => is === 'no OCP' || is === 'OCP is silent';

/** The part stays in its OCP because it could not begin, not because a person has decided that. */
const staysWithReason = ({ end, notes }: RequestPart) => end === 'stays' && notes.reason !== undefined;

export function lastingWarnings(request: MoveRequest, { warnings }: About): readonly Warning[] {
  return warnings?.(request).filter((one) => !isSilence(one)) ?? [];
}

function stateOf(request: MoveRequest, about: About): { readonly mark: string; readonly texts: string[] } {
  if (hasEnded(request)) return describeEnd(request, about);
  const next = nextPart(request);
  const part = movingPart(request);
  if (next === 'approval') return { mark: '⏳', texts: [questionText(request)] };
  if (part?.halt !== undefined) return describeStop(request, part, about);
  if (next === 'Continue') return { mark: '⏸', texts: [pausedText(request, about)] };
  // No text here: `describe` adds one for each part that could not begin.
  if (next === 'people') return { mark: '❌', texts: [] };
  const silence = about.warnings?.(request).find(isSilence);
  if (silence !== undefined) return { mark: '⚠', texts: [warningText(request, silence, about)] };
  if (part?.goal === 'old') {
    const [name, ocp] = [partName(request.terms, part.moves), ocpName(request.terms.ocp)];
    const isOut = part.notes.outAt !== undefined;
    const text = isOut ? `${name} moves back to ${ocp}` : `${ocp} undoes the move of ${name}`;
    return { mark: '▶', texts: [text] };
  }
  const begin = part === undefined ? beginOfNext(request, about.now, about.times) : 'stays';
  if (begin === 'stays' || begin <= about.now) return { mark: '▶', texts: [movesText(request)] };
  const lead = request.parts.some(({ end }) => end !== undefined) ? ', the next one' : '';
  return { mark: '🕙', texts: [movesText(request, `${lead} on ${dayText(begin, about)}`)] };
}

/** `The database prices runs, but no OCP has watched it since 13:48: OCP sh does not answer. Moveout tries again.` */
export function warningText(request: MoveRequest, { is, part: at, why }: Warning, about: About): string {
  const { terms, parts } = request;
  const part = parts[at];
  const ocp = ocpNameAt(terms, part === undefined || part.call.is === 'none' ? 'new' : part.call.step.ocp);
  const text = WARNINGS[is].says({ ocp, host: '', why: escapeText(why, 800) });
  if (part === undefined) return text;
  const isUnmanaged =
    is === 'internal error' && isBetween(part) && unwatchedNow(request, part, about).length > 0;
  if (is !== 'no OCP' && !isUnmanaged) return text;
  const since = hourText(part.notes.outAt ?? about.now, about);
  return `${unwatchedText(request, part, about, 'has watched')} since ${since}: ${text}`;
}

function questionText({ terms }: MoveRequest): string {
  const [only = [], ...others] = terms.parts;
  const all = terms.parts.flat();
  const many = `${all.length} clusters, ${hostsAlong(all)},`;
  return `Move ${others.length > 0 ? many : partName(terms, only)} ${routeText(terms)}?`;
}

export function movesText({ terms }: MoveRequest, when = ''): string {
  const [only = [], ...others] = terms.parts;
  const isOne = others.length === 0;
  const who = isOne ? `${partName(terms, only)} moves` : `${terms.parts.flat().length} clusters move`;
  return `${who} ${routeText(terms)}${when}`;
}

/** What the next cluster would meet in the new OCP, as others have. */
export function troublesAhead(request: MoveRequest, { ocpRecords = [] }: About): string[] {
  const { terms, parts } = request;
  const next = parts.find((part) => isWaiting(part) && part.moves.some(({ addsHosts }) => addsHosts));
  const failedFor = recordOfOcp(ocpRecords, terms.to)?.clocksFailedFor;
  const stopped = movingPart(request);
  // The card says already why that one has stopped.
  const isSaid = stopped?.halt !== undefined && stopped.notes.stop?.failure?.kind === 'clocks differ';
  if (next === undefined || failedFor === undefined || isSaid) return [];
  return [escapeText(clockRisk(ocpName(terms.to), failedFor, partName(terms, next.moves)), 600)];
}

export function waitingOf({ parts }: MoveRequest): readonly Move[] {
  return parts.filter(isWaiting).flatMap(({ moves }) => moves);
}

export const FIRST_ALONE = 'After the first one the others wait until somebody presses Continue.';

/** `39 clusters wait`; empty if none does. */
function waitText(request: MoveRequest): string {
  const waiting = waitingOf(request);
  if (waiting.length === 0) return '';
  return `${namesOf(request.terms, waiting)} ${waiting.length === 1 ? 'waits' : 'wait'}`;
}

export function othersWait(request: MoveRequest): string {
  const wait = waitText(request);
  return wait && `${wait} until somebody presses Continue.`;
}

/** `last`: the part after which the others wait, if that is the reason. */
export function pausedText(
  request: MoveRequest,
  about: About,
  last = request.parts[request.paused?.part ?? -1],
): string {
  if (last === undefined) return `${whyPaused(request, about)} ${othersWait(request)}`.trim();
  const end = `${partName(request.terms, last.moves)} ${placeText(request, last, about)}`;
  // The first one has gone alone.
  if (hasMoved(last)) return `${end} Look at it, then press Continue: ${waitText(request)}.`;
  return `${end} ${othersWait(request)}`.trim();
}

function whyPaused({ paused }: MoveRequest, about: About): string {
  const { by = '', at = '', awaySince } = paused ?? {};
  if (by !== 'moveout') return `${person(by)} has paused the move.`;
  const when = awaySince && ` from ${hourText(awaySince, about)} to ${hourText(at, about)}`;
  return `Paused: Moveout was away${when ?? ''}, or its data are an old copy.`;
}

/** `stays in OCP hz for now: another task works on it there.` The other parts go on. */
export function heldText(request: MoveRequest, part: RequestPart, about: About): string {
  const { terms } = request;
  const { stop } = part.notes;
  const why = afterColon(reasonText(request, part));
  const until = new Date(Date.parse(stop?.at ?? '') + MAX_DELAY_MS);
  // Waiting rarely fixes a wrong password or SSH credential, so the card points to Retry, which asks for another one.
  const isLeftToPeople = part.halt === 'silent' || isWrongAnswer(stop?.failure);
  const next = isLeftToPeople
    ? `${helpsText(request, part)}.`
    : `Moveout tries again until ${hourText(until, about)}.`;
  return `stays in ${ocpName(terms.ocp)} for now: ${why} ${next}`;
}

/** `11 of 40 are in OCP sh · Now: loans, since 02:31 · Tonight: 7 more · Done on Thursday about 01:20`. View Task has the names of those that have arrived. */
function whereLine(request: MoveRequest, about: About): string {
  const { terms, parts } = request;
  const now = movingPart(request);
  const named = (label: string, isMeant: (part: RequestPart) => boolean) => {
    const moves = parts.filter(isMeant).flatMap((part) => part.moves);
    return moves.length > 0 && `${label}: ${namesOf(terms, moves)}`;
  };
  const since = hourText(now?.notes.begunAt ?? about.now, about);
  const isBehind = ({ end }: RequestPart) => end === 'stays' || end === 'back';
  // Those that have stopped, or stay for a reason, have a line of their own.
  return present([
    countText(request, about),
    now !== undefined && !now.halt && `Now: ${partName(terms, now.moves)}, since ${since}`,
    named('By hand', (part) => part.end === 'by hand' && !isAtGoal(request, part, about)),
    named(`Stays in ${ocpName(terms.ocp)}`, (part) => isBehind(part) && !staysWithReason(part)),
    ...laterTexts(request, about, (label) => named(label, isReady)),
  ]).join(' · ');
}

/** What follows, and when all is done. `waiting`: the names of those that wait, behind a label. */
function laterTexts(request: MoveRequest, about: About, waiting: (label: string) => string | false) {
  const { isPaused } = request;
  const now = movingPart(request);
  const isTrouble = now?.goal === 'old' || (about.warnings?.(request) ?? []).length > 0;
  const isHeld = isPaused || goesAlone(request) || isTrouble || typeof nextPart(request) !== 'number';
  const plan = planNow(request, about);
  const [night, ...others] = plan?.nights ?? [];
  const end = plan && `Done ${endTimeText(plan.end, about)}${isHeld ? ' at the earliest' : ''}`;
  // Another line says who waits.
  if (goesAlone(request) || (isPaused && now === undefined)) return [end];
  if (isHeld || night === undefined || others.length === 0) return [waiting(isHeld ? 'Waits' : 'Then'), end];
  const more = night.clusters - (now?.moves.length ?? 0);
  return [more > 0 && `${nightText(night.begin, about)}: ${more} more`, end];
}
