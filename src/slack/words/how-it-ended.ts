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
  const { spec, migrations } = request;
  const [mark = '', ...otherMarks] = new Set(migrations.map((part) => markOf(request, part, about)));
  const others = migrations.filter((part) => migrations.length === 1 || !isAtGoal(request, part, about));
  const texts = [
    ...(others.length === migrations.length ? [] : [`${countText(request, about)}.`]),
    ...together(spec, others, (part) => placeText(request, part, about)),
    ...leftOutLines(spec),
  ];
  return { mark: otherMarks.length === 0 ? mark : '⚠', texts };
}

/** `4 of 5 are in OCP sh`, or `5 clusters are in OCP sh` if all have moved. */
export function countText(request: MoveRequest, about: About): string {
  const { spec, migrations } = request;
  const all = spec.migrations.flat().length;
  const count = migrations
    .filter((part) => isAtGoal(request, part, about))
    .flatMap(({ clusterSpecs }) => clusterSpecs).length;
  const [have, are] = count === 1 ? ['has', 'is'] : ['have', 'are'];
  const place =
    spec.target === undefined ? `${have} moved ${routeText(spec)}` : `${are} in ${ocpName(spec.target)}`;
  return `${count === all ? `${count} clusters` : `${count} of ${all}`} ${place}`;
}

/** Where a part that has moved is by now, if a later request or somebody in a console has moved it again. */
function movedAgain({ id, spec }: MoveRequest, { clusterSpecs }: RequestPart, { checked = [] }: About) {
  const own = checked.filter(({ kept }) => clusterSpecs.some((move) => isSameCluster(move, kept)));
  // Not if that request was cancelled.
  const later = own.find(
    ({ kept }) => kept.request !== id && !kept.isMigrating && kept.locations[kept.source] === false,
  );
  if (later !== undefined) return `has moved again since: see ${later.kept.request}.`;
  const gone = own.find(({ kept }) => kept.locations[spec.target ?? ''] === false);
  return gone && `is no longer in ${ocpName(spec.target)}.`;
}

/** Whether it has moved. If people finish that by hand, the new OCP was seen with all its clusters. */
function hasMovedByNow(request: MoveRequest, part: RequestPart, { checked = [] }: About): boolean {
  const { target } = request.spec;
  const isSeen = (move: Move) =>
    checked.some(({ kept, ocp }) => ocp === target && isSameCluster(move, kept) === true);
  return (
    hasMoved(part) ||
    (part.outcome === 'handed-off' && target !== undefined && part.clusterSpecs.every(isSeen))
  );
}

/** The end of a sentence about a part that has ended: where its clusters are now. */
export function placeText(request: MoveRequest, part: RequestPart, about: About): string {
  if (!hasMovedByNow(request, part, about))
    return describeConsoleMove(request, part, about) ?? endText(request, part);
  const again = movedAgain(request, part, about);
  return (
    again ??
    (part.outcome === 'handed-off' ? `is in ${ocpName(request.spec.target)}.` : endText(request, part))
  );
}

/** The clusters that Moveout left in the source, and that someone has since moved out in a console. */
function listMovedInConsole(request: MoveRequest, part: RequestPart, about: About) {
  if (part.outcome !== 'not-migrated') return [];
  return listTracked(request, part, about).filter(
    ({ kept, ocp }) => hasLeftDuring(request, kept) && ocp !== request.spec.source,
  );
}

function listTracked(request: MoveRequest, { clusterSpecs }: RequestPart, about: About) {
  return checkedOf(request, about).filter(({ kept }) =>
    clusterSpecs.some((move) => isSameCluster(move, kept)),
  );
}

/** Where the clusters of an unstarted migration really are; undefined if nothing contradicts the source. */
function describeConsoleMove(request: MoveRequest, part: RequestPart, about: About): string | undefined {
  if (part.outcome !== 'not-migrated') return undefined;
  const { spec } = request;
  const lead = `was not migrated by Moveout: ${whyItStays(request, part)}`;
  const locations = listMovedInConsole(request, part, about).map(({ kept, ocp }) => {
    const location = ocp === undefined ? `no longer in ${ocpName(spec.source)}` : `in ${ocpName(ocp)}`;
    return `Someone moved ${namesOf(spec, [kept])} in a console, and it is ${location}.`;
  });
  if (locations.length > 0) return [lead, ...locations].join(' ');
  const isUnconfirmed = listTracked(request, part, about).some(({ isUnconfirmed: isUnsure }) => isUnsure);
  return isUnconfirmed ? `${lead} It may have been moved in a console; Moveout is checking.` : undefined;
}

/** It is where this request should take it. */
export function isAtGoal(request: MoveRequest, part: RequestPart, about: About): boolean {
  return hasMovedByNow(request, part, about) && movedAgain(request, part, about) === undefined;
}

/** The clusters that were chosen and cannot go, all by their names. */
export function leftOutLines(spec: Terms): string[] {
  const all = spec.excluded.map((one) => ({ clusterSpecs: [one], why: one.reason }));
  const textOf = ({ why }: { readonly why: string }) =>
    `stays in ${ocpName(spec.source)}: ${escapeText(afterColon(why), 300)}`;
  return together(spec, all, textOf, all.length);
}

/** A line for each text, with all parts that have it: `archive, crm: each stays in OCP hz: OCP sh is full.` More than `most` are counted. */
export function together<P extends { readonly clusterSpecs: readonly ClusterName[] }>(
  spec: Terms,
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
    const moves = own.flatMap((part) => part.clusterSpecs);
    return `${own.length === 1 ? partName(spec, moves) : `${namesOf(spec, moves, most)}: each`} ${text}`;
  });
}

export function markOf(request: MoveRequest, part: RequestPart, about: About): string {
  if (hasMovedByNow(request, part, about)) return openNeeds(request, about, part).length > 0 ? '⚠' : '✅';
  if (part.outcome === 'handed-off') return '⚠';
  if (part.outcome === 'not-migrated' && openNeeds(request, about, part).length > 0) return '⚠';
  if (part.outcome === 'rolled-back') return '↩️';
  return request.closed?.outcome === 'expired' ? '⌛' : '🚫';
}

/** The end of a sentence about the clusters of a part. */
function endText(request: MoveRequest, part: RequestPart): string {
  const { spec } = request;
  const { movedOutAt, by = '' } = part.history;
  if (part.outcome === 'migrated') return `is in ${ocpName(spec.target)}.`;
  if (part.outcome === 'moved-out') return `has moved ${routeText(spec)}.`;
  if (part.outcome === 'handed-off')
    return `is being moved by hand, by ${person(by)}.${failedTaskText(spec, part)}`;
  if (movedOutAt !== undefined) return `is back in ${ocpName(spec.source)}${whyItCameBack(request, part)}`;
  return `stays in ${ocpName(spec.source)}: ${whyItStays(request, part)}`;
}

/** The reason, if the new OCP gave one: the next cluster may have the same problem. */
function whyItCameBack(request: MoveRequest, part: RequestPart): string {
  const why = part.history.stall?.ocp === 'target' ? afterColon(reasonText(request, part)) : '';
  return why === '' ? '.' : `: ${why}`;
}

function failedTaskText(spec: Terms, { operation, history }: RequestPart): string {
  if (operation.kind !== 'task' || history.stall?.reason !== 'task-failed') return '';
  return ` Task ${operation.id} in ${ocpNameAt(spec, operation.intent.ocp)} has failed.`;
}

export const DECISIONS = {
  retry: 'retries',
  skip: 'skips a step of',
  'roll-back': 'undoes',
  'roll-forward': 'continues',
  'take-over-anyway': 'chooses Take Over Anyway for',
};

export function begunAt({ migrations }: Pick<MoveRequest, 'migrations'>): string | undefined {
  return migrations.flatMap(({ history }) => history.startedAt ?? []).toSorted()[0];
}

/** `Ada has cancelled the move.`, as it stands behind a colon. */
function whyItStays(request: MoveRequest, part: RequestPart): string {
  const { closed, isApproved } = request;
  const { endedAt, reason } = part.history;
  if (endedAt !== undefined || closed === undefined) {
    const why = reason === undefined ? reasonText(request, part) : escapeText(reason, 400);
    return afterColon(why || 'It did not move.');
  }
  const who = person(closed.by);
  if (closed.outcome === 'canceled') return `${who} has cancelled the move.`;
  if (closed.outcome === 'rejected') return `${who} has rejected it. ${escapeText(closed.reason ?? '', 400)}`;
  return isApproved ? 'it did not begin in 30 days.' : 'nobody approved in time.';
}

/** The clusters that are in the old OCP at the end and may leave it, also those that were left out at first. */
export function stayingOf(request: MoveRequest, about: About) {
  const { spec, migrations } = request;
  const { checked = [] } = about;
  const moved = migrations.flatMap((part) => listMovedInConsole(request, part, about));
  const stay = migrations
    .filter(({ outcome }) => outcome === 'not-migrated' || outcome === 'rolled-back')
    .flatMap(({ clusterSpecs }) => clusterSpecs)
    .filter((move) => !moved.some(({ kept }) => isSameCluster(move, kept)));
  const records = checked.map(({ kept }) => kept);
  return [...stay, ...spec.excluded].filter((one) => !isOcpsOwn(records, { ...one, ocp: spec.source }));
}
