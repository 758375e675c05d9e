/** The text about a move that has ended: where its clusters are now, and why some stay. */
import { hasLeftDuring, isOcpsOwn } from '../../request/cluster-record.ts';
import type { Move, Terms } from '../../request/events.ts';
import { hasMoved } from '../../request/part.ts';
import type { RequestPart } from '../../request/part-history.ts';
import type { MoveRequest } from '../../request/request.ts';
import { isSameCluster } from '../../request/same-cluster.ts';
import { afterColon } from '../../request/sentence.ts';
import { escapeText, person } from './mrkdwn.ts';
import { type ClusterName, namesOf, ocpName, ocpNameAt, partName, routeText } from './names.ts';
import { checkedOf, openNeeds } from './needs.ts';
import type { About } from './time.ts';
import { reasonText } from './why-it-stopped.ts';

export function describeEnd(request: MoveRequest, about: About) {
  const { terms, parts } = request;
  const [mark = '', ...otherMarks] = new Set(parts.map((part) => markOf(request, part, about)));
  const others = parts.filter((part) => parts.length === 1 || !isAtGoal(request, part, about));
  const texts = [
    ...(others.length === parts.length ? [] : [`${countText(request, about)}.`]),
    ...together(terms, others, (part) => placeText(request, part, about)),
    ...leftOutLines(terms),
  ];
  return { mark: otherMarks.length === 0 ? mark : '⚠', texts };
}

/** `4 of 5 are in OCP sh`, or `5 clusters are in OCP sh` if all have moved. */
export function countText(request: MoveRequest, about: About): string {
  const { terms, parts } = request;
  const all = terms.parts.flat().length;
  const count = parts.filter((part) => isAtGoal(request, part, about)).flatMap(({ moves }) => moves).length;
  const [have, are] = count === 1 ? ['has', 'is'] : ['have', 'are'];
  const place =
    terms.to === undefined ? `${have} moved ${routeText(terms)}` : `${are} in ${ocpName(terms.to)}`;
  return `${count === all ? `${count} clusters` : `${count} of ${all}`} ${place}`;
}

/** Where a part that has moved is by now, if a later request or somebody in a console has moved it again. */
function movedAgain({ id, terms }: MoveRequest, { moves }: RequestPart, { checked = [] }: About) {
  const own = checked.filter(({ kept }) => moves.some((move) => isSameCluster(move, kept)));
  // Not if that request was cancelled.
  const later = own.find(
    ({ kept }) => kept.request !== id && !kept.isMoving && kept.places[kept.from] === false,
  );
  if (later !== undefined) return `has moved again since: see ${later.kept.request}.`;
  const gone = own.find(({ kept }) => kept.places[terms.to ?? ''] === false);
  return gone && `is no longer in ${ocpName(terms.to)}.`;
}

/** Whether it has moved. If people finish that by hand, the new OCP was seen with all its clusters. */
function hasMovedByNow(request: MoveRequest, part: RequestPart, { checked = [] }: About): boolean {
  const { to } = request.terms;
  const isSeen = (move: Move) =>
    checked.some(({ kept, ocp }) => ocp === to && isSameCluster(move, kept) === true);
  return hasMoved(part) || (part.end === 'by hand' && to !== undefined && part.moves.every(isSeen));
}

/** The end of a sentence about a part that has ended: where its clusters are now. */
export function placeText(request: MoveRequest, part: RequestPart, about: About): string {
  if (!hasMovedByNow(request, part, about))
    return describeConsoleMove(request, part, about) ?? endText(request, part);
  const again = movedAgain(request, part, about);
  return again ?? (part.end === 'by hand' ? `is in ${ocpName(request.terms.to)}.` : endText(request, part));
}

/** The clusters that Moveout left in the source, and that someone has since moved out in a console. */
function listMovedInConsole(request: MoveRequest, part: RequestPart, about: About) {
  if (part.end !== 'stays') return [];
  return listTracked(request, part, about).filter(
    ({ kept, ocp }) => hasLeftDuring(request, kept) && ocp !== request.terms.ocp,
  );
}

function listTracked(request: MoveRequest, { moves }: RequestPart, about: About) {
  return checkedOf(request, about).filter(({ kept }) => moves.some((move) => isSameCluster(move, kept)));
}

/** Where the clusters of an unstarted migration really are; undefined if nothing contradicts the source. */
function describeConsoleMove(request: MoveRequest, part: RequestPart, about: About): string | undefined {
  if (part.end !== 'stays') return undefined;
  const { terms } = request;
  const lead = `was not migrated by Moveout: ${whyItStays(request, part)}`;
  const locations = listMovedInConsole(request, part, about).map(({ kept, ocp }) => {
    const location = ocp === undefined ? `no longer in ${ocpName(terms.ocp)}` : `in ${ocpName(ocp)}`;
    return `Someone moved ${namesOf(terms, [kept])} in a console, and it is ${location}.`;
  });
  if (locations.length > 0) return [lead, ...locations].join(' ');
  const isUnconfirmed = listTracked(request, part, about).some(({ isUnsure }) => isUnsure);
  return isUnconfirmed ? `${lead} It may have been moved in a console; Moveout is checking.` : undefined;
}

/** It is where this request should take it. */
export function isAtGoal(request: MoveRequest, part: RequestPart, about: About): boolean {
  return hasMovedByNow(request, part, about) && movedAgain(request, part, about) === undefined;
}

/** The clusters that were chosen and cannot go, all by their names. */
export function leftOutLines(terms: Terms): string[] {
  const all = terms.leftOut.map((one) => ({ moves: [one], why: one.why }));
  const textOf = ({ why }: { readonly why: string }) =>
    `stays in ${ocpName(terms.ocp)}: ${escapeText(afterColon(why), 300)}`;
  return together(terms, all, textOf, all.length);
}

/** A line for each text, with all parts that have it: `archive, crm: each stays in OCP hz: OCP sh is full.` More than `most` are counted. */
export function together<P extends { readonly moves: readonly ClusterName[] }>(
  terms: Terms,
  parts: readonly P[],
  textOf: (part: P) => string,
  most?: number,
): string[] {
  const groups = new Map<string, P[]>();
  for (const part of parts) {
    const text = textOf(part);
    groups.set(text, [...(groups.get(text) ?? []), part]);
  }
  return [...groups].map(([text, own]) => {
    const moves = own.flatMap((part) => part.moves);
    return `${own.length === 1 ? partName(terms, moves) : `${namesOf(terms, moves, most)}: each`} ${text}`;
  });
}

export function markOf(request: MoveRequest, part: RequestPart, about: About): string {
  if (hasMovedByNow(request, part, about)) return openNeeds(request, about, part).length > 0 ? '⚠' : '✅';
  if (part.end === 'by hand') return '⚠';
  if (part.end === 'stays' && openNeeds(request, about, part).length > 0) return '⚠';
  if (part.end === 'back') return '↩️';
  return request.closed?.how === 'expired' ? '⌛' : '🚫';
}

/** The end of a sentence about the clusters of a part. */
function endText(request: MoveRequest, part: RequestPart): string {
  const { terms } = request;
  const { outAt, by = '' } = part.notes;
  if (part.end === 'arrived') return `is in ${ocpName(terms.to)}.`;
  if (part.end === 'out') return `has moved ${routeText(terms)}.`;
  if (part.end === 'by hand')
    return `is being moved by hand, by ${person(by)}.${failedTaskText(terms, part)}`;
  if (outAt !== undefined) return `is back in ${ocpName(terms.ocp)}${whyItCameBack(request, part)}`;
  return `stays in ${ocpName(terms.ocp)}: ${whyItStays(request, part)}`;
}

/** The reason, if the new OCP gave one: the next cluster may have the same problem. */
function whyItCameBack(request: MoveRequest, part: RequestPart): string {
  const why = part.notes.stop?.ocp === 'new' ? afterColon(reasonText(request, part)) : '';
  return why === '' ? '.' : `: ${why}`;
}

function failedTaskText(terms: Terms, { call, notes }: RequestPart): string {
  if (call.is !== 'task' || notes.stop?.why !== 'failed') return '';
  return ` Task ${call.id} in ${ocpNameAt(terms, call.step.ocp)} has failed.`;
}

export const DECISIONS = {
  retry: 'retries',
  skip: 'skips a step of',
  back: 'undoes',
  on: 'continues',
  'take over anyway': 'chooses Take Over Anyway for',
};

export function begunAt({ parts }: Pick<MoveRequest, 'parts'>): string | undefined {
  return parts.flatMap(({ notes }) => notes.begunAt ?? []).toSorted()[0];
}

/** `Ada has cancelled the move.`, as it stands behind a colon. */
function whyItStays(request: MoveRequest, part: RequestPart): string {
  const { closed, isApproved } = request;
  const { endedAt, reason } = part.notes;
  if (endedAt !== undefined || closed === undefined) {
    const why = reason === undefined ? reasonText(request, part) : escapeText(reason, 400);
    return afterColon(why || 'It did not move.');
  }
  const who = person(closed.by);
  if (closed.how === 'cancelled') return `${who} has cancelled the move.`;
  if (closed.how === 'rejected') return `${who} has rejected it. ${escapeText(closed.reason ?? '', 400)}`;
  return isApproved ? 'it did not begin in 30 days.' : 'nobody approved in time.';
}

/** The clusters that are in the old OCP at the end and may leave it, also those that were left out at first. */
export function stayingOf(request: MoveRequest, about: About) {
  const { terms, parts } = request;
  const { checked = [] } = about;
  const moved = parts.flatMap((part) => listMovedInConsole(request, part, about));
  const stay = parts
    .filter(({ end }) => end === 'stays' || end === 'back')
    .flatMap(({ moves }) => moves)
    .filter((move) => !moved.some(({ kept }) => isSameCluster(move, kept)));
  const records = checked.map(({ kept }) => kept);
  return [...stay, ...terms.leftOut].filter((one) => !isOcpsOwn(records, { ...one, ocp: terms.ocp }));
}
