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
  const { spec, migrations, isApproved } = request;
  const { mark, texts } = stateOf(request, about);
  const held = heldUp(request).flatMap((at) => migrations[at] ?? []);
  const heldTexts = together(spec, held, (part) => heldText(request, part, about));
  const [headline = '', ...lines] = [...texts, ...heldTexts];
  const isRow = migrations.length > 1 && isApproved && !hasEnded(request);
  const risks = [
    ...troublesAhead(request, about),
    ...lastingWarnings(request, about).map((one) => warningText(request, one, about)),
    ...sharedNeeds(request, about),
  ];
  const more = [...(isRow ? rowLines(request, about) : []), ...risks.map((text) => `⚠ ${text}`)];
  const hasInternalError = about.warnings?.(request).some(({ kind }) => kind === 'internal-error');
  return { mark: hasInternalError && mark === '▶' ? '⚠' : mark, headline, lines, more };
}

/** Where the clusters of a request are, and why some are not where it should take them. */
function rowLines(request: MoveRequest, about: About): string[] {
  const { spec, migrations } = request;
  const hasMovedAgain = (part: RequestPart) => hasMoved(part) && !isAtGoal(request, part, about);
  const others = migrations.filter((part) => staysWithReason(part) || hasMovedAgain(part));
  return present([
    whereLine(request, about),
    goesAlone(request) && migrations.some(isWaiting) && FIRST_ALONE,
    ...together(spec, others, (part) => placeText(request, part, about)),
  ]);
}

/** An OCP does not answer. The headline of the card says so at once; the thread mentions people only if that lasts. */
const isSilence = ({ kind }: Warning) => kind === 'unmanaged' || kind === 'ocp-unreachable';

/** The part stays in its OCP because it could not begin, not because a person has decided that. */
const staysWithReason = ({ outcome, history }: RequestPart) =>
  outcome === 'not-migrated' && history.reason !== undefined;

export function lastingWarnings(request: MoveRequest, { warnings }: About): readonly Warning[] {
  return warnings?.(request).filter((one) => !isSilence(one)) ?? [];
}

function stateOf(request: MoveRequest, about: About): { readonly mark: string; readonly texts: string[] } {
  if (hasEnded(request)) return describeEnd(request, about);
  const next = nextPart(request);
  const part = movingPart(request);
  if (next === 'approval') return { mark: '⏳', texts: [questionText(request)] };
  if (part?.stallReason !== undefined) return describeStop(request, part, about);
  if (next === 'Continue') return { mark: '⏸', texts: [pausedText(request, about)] };
  // No text here: `describe` adds one for each part that could not begin.
  if (next === 'people') return { mark: '❌', texts: [] };
  const silence = about.warnings?.(request).find(isSilence);
  if (silence !== undefined) return { mark: '⚠', texts: [warningText(request, silence, about)] };
  if (part?.destination === 'source') {
    const [name, ocp] = [partName(request.spec, part.clusterSpecs), ocpName(request.spec.source)];
    const isOut = part.history.movedOutAt !== undefined;
    const text = isOut ? `${name} moves back to ${ocp}` : `${ocp} undoes the move of ${name}`;
    return { mark: '▶', texts: [text] };
  }
  const begin = part === undefined ? beginOfNext(request, about.now, about.times) : 'never';
  if (begin === 'never' || begin <= about.now) return { mark: '▶', texts: [movesText(request)] };
  const lead = request.migrations.some(({ outcome }) => outcome !== undefined) ? ', the next one' : '';
  return { mark: '🕙', texts: [movesText(request, `${lead} on ${dayText(begin, about)}`)] };
}

/** `The database prices runs, but no OCP has watched it since 13:48: OCP sh does not answer. Moveout tries again.` */
export function warningText(request: MoveRequest, { kind, part: at, why }: Warning, about: About): string {
  const { spec, migrations } = request;
  const part = migrations[at];
  const ocp = ocpNameAt(
    spec,
    part === undefined || part.operation.kind === 'none' ? 'target' : part.operation.intent.ocp,
  );
  const text = WARNINGS[kind].says({ ocp, host: '', why: escapeText(why, 800) });
  if (part === undefined) return text;
  const isUnmanaged =
    kind === 'internal-error' && isBetween(part) && unwatchedNow(request, part, about).length > 0;
  if (kind !== 'unmanaged' && !isUnmanaged) return text;
  const since = hourText(part.history.movedOutAt ?? about.now, about);
  return `${unwatchedText(request, part, about, 'has watched')} since ${since}: ${text}`;
}

function questionText({ spec }: MoveRequest): string {
  const [only = [], ...others] = spec.migrations;
  const all = spec.migrations.flat();
  const many = `${all.length} clusters, ${hostsAlong(all)},`;
  return `Move ${others.length > 0 ? many : partName(spec, only)} ${routeText(spec)}?`;
}

export function movesText({ spec }: MoveRequest, when = ''): string {
  const [only = [], ...others] = spec.migrations;
  const isOne = others.length === 0;
  const who = isOne ? `${partName(spec, only)} moves` : `${spec.migrations.flat().length} clusters move`;
  return `${who} ${routeText(spec)}${when}`;
}

/** What the next cluster would meet in the new OCP, as others have. */
export function troublesAhead(request: MoveRequest, { ocpRecords = [] }: About): string[] {
  const { spec, migrations } = request;
  const next = migrations.find(
    (part) => isWaiting(part) && part.clusterSpecs.some(({ addsHosts }) => addsHosts),
  );
  const failedFor = recordOfOcp(ocpRecords, spec.target)?.clockCheckFailedFor;
  const stopped = movingPart(request);
  // The card says already why that one has stopped.
  const isSaid = stopped?.stallReason !== undefined && stopped.history.stall?.failure?.kind === 'clock-skew';
  if (next === undefined || failedFor === undefined || isSaid) return [];
  return [escapeText(clockRisk(ocpName(spec.target), failedFor, partName(spec, next.clusterSpecs)), 600)];
}

export function waitingOf({ migrations }: MoveRequest): readonly Move[] {
  return migrations.filter(isWaiting).flatMap(({ clusterSpecs }) => clusterSpecs);
}

export const FIRST_ALONE = 'After the first one the others wait until somebody presses Continue.';

/** `39 clusters wait`; empty if none does. */
function waitText(request: MoveRequest): string {
  const waiting = waitingOf(request);
  if (waiting.length === 0) return '';
  return `${namesOf(request.spec, waiting)} ${waiting.length === 1 ? 'waits' : 'wait'}`;
}

export function othersWait(request: MoveRequest): string {
  const wait = waitText(request);
  return wait && `${wait} until somebody presses Continue.`;
}

/** `last`: the part after which the others wait, if that is the reason. */
export function pausedText(
  request: MoveRequest,
  about: About,
  last = request.migrations[request.paused?.migration ?? -1],
): string {
  if (last === undefined) return `${whyPaused(request, about)} ${othersWait(request)}`.trim();
  const end = `${partName(request.spec, last.clusterSpecs)} ${placeText(request, last, about)}`;
  // The first one has gone alone.
  if (hasMoved(last)) return `${end} Look at it, then press Continue: ${waitText(request)}.`;
  return `${end} ${othersWait(request)}`.trim();
}

function whyPaused({ paused }: MoveRequest, about: About): string {
  const { by = '', at = '', downSince } = paused ?? {};
  if (by !== 'moveout') return `${person(by)} has paused the move.`;
  const when = downSince && ` from ${hourText(downSince, about)} to ${hourText(at, about)}`;
  return `Paused: Moveout was away${when ?? ''}, or its data are an old copy.`;
}

/** `stays in OCP hz for now: another task works on it there.` The other parts go on. */
export function heldText(request: MoveRequest, part: RequestPart, about: About): string {
  const { spec } = request;
  const { stall } = part.history;
  const why = afterColon(reasonText(request, part));
  const until = new Date(Date.parse(stall?.at ?? '') + MAX_DELAY_MS);
  // Waiting rarely fixes a wrong password or SSH credential, so the card points to Retry, which asks for another one.
  const isLeftToPeople = part.stallReason === 'unreachable' || isWrongAnswer(stall?.failure);
  const next = isLeftToPeople
    ? `${helpsText(request, part)}.`
    : `Moveout tries again until ${hourText(until, about)}.`;
  return `stays in ${ocpName(spec.source)} for now: ${why} ${next}`;
}

/** `11 of 40 are in OCP sh · Now: loans, since 02:31 · Tonight: 7 more · Done on Thursday about 01:20`. View Task has the names of those that have arrived. */
function whereLine(request: MoveRequest, about: About): string {
  const { spec, migrations } = request;
  const now = movingPart(request);
  const named = (label: string, isMeant: (part: RequestPart) => boolean) => {
    const moves = migrations.filter(isMeant).flatMap((part) => part.clusterSpecs);
    return moves.length > 0 && `${label}: ${namesOf(spec, moves)}`;
  };
  const since = hourText(now?.history.startedAt ?? about.now, about);
  const isBehind = ({ outcome }: RequestPart) => outcome === 'not-migrated' || outcome === 'rolled-back';
  // Those that have stopped, or stay for a reason, have a line of their own.
  return present([
    countText(request, about),
    now !== undefined && !now.stallReason && `Now: ${partName(spec, now.clusterSpecs)}, since ${since}`,
    named('By hand', (part) => part.outcome === 'handed-off' && !isAtGoal(request, part, about)),
    named(`Stays in ${ocpName(spec.source)}`, (part) => isBehind(part) && !staysWithReason(part)),
    ...laterTexts(request, about, (label) => named(label, isReady)),
  ]).join(' · ');
}

/** What follows, and when all is done. `waiting`: the names of those that wait, behind a label. */
function laterTexts(request: MoveRequest, about: About, waiting: (label: string) => string | false) {
  const { isPaused } = request;
  const now = movingPart(request);
  const isTrouble = now?.destination === 'source' || (about.warnings?.(request) ?? []).length > 0;
  const isHeld = isPaused || goesAlone(request) || isTrouble || typeof nextPart(request) !== 'number';
  const plan = planNow(request, about);
  const [night, ...others] = plan?.nights ?? [];
  const end = plan && `Done ${endTimeText(plan.end, about)}${isHeld ? ' at the earliest' : ''}`;
  // Another line says who waits.
  if (goesAlone(request) || (isPaused && now === undefined)) return [end];
  if (isHeld || night === undefined || others.length === 0) return [waiting(isHeld ? 'Waits' : 'Then'), end];
  const more = night.clusters - (now?.clusterSpecs.length ?? 0);
  return [more > 0 && `${nightText(night.begin, about)}: ${more} more`, end];
}
