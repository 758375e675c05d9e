/** The text about a move that has stopped: whether its database runs, which OCP watches it, why it stopped, and what helps. */
import { clusterKey } from '../../request/cluster.ts';
import type { Move, Step } from '../../request/events.ts';
import { isStalledOnHosts } from '../../request/part.ts';
import type { RequestPart } from '../../request/part-history.ts';
import type { MoveRequest } from '../../request/request.ts';
import { type ReasonContext, stopReason } from '../../request/stop-reasons.ts';
import { offers } from '../../request/which-buttons.ts';
import type { PartSeen } from '../../run/runtime-state.ts';
import { escapeText } from './mrkdwn.ts';
import { formatHostNames, ocpName, ocpNameAt, partName } from './names.ts';
import { type About, hourText } from './time.ts';

export function describeStop(request: MoveRequest, part: RequestPart, about: About) {
  const isUnclear = part.halt === 'silent' || part.halt === 'no answer';
  return {
    mark: isUnclear ? '❓' : '❌',
    texts: [stopText(request, part, about), helpText(request, part, about)],
  };
}

function stopText(request: MoveRequest, part: RequestPart, about: About): string {
  const { terms } = request;
  const { halt, knownPlaces, notes, moves } = part;
  const name = partName(terms, moves);
  const runs = areRunning(request, part, about) ? ' Its database runs.' : '';
  if (halt === 'in both') return `Both OCPs list ${name}.${runs}`;
  const alone = unwatchedNow(request, part, about);
  // Somebody else has moved or deleted the cluster, so Moveout does not know whether its database runs.
  if (alone.length > 0 && halt === 'moved by somebody' && notes.outAt === undefined)
    return `${ocpName(terms.ocp)} does not list ${partName(terms, alone)} any more.`;
  if (alone.length > 0) return `${unwatchedText(request, part, about)}: alarms and backups are off.`;
  if (halt === 'no answer') return `It is not known whether the move of ${name} has begun.${runs}`;
  const { places = {}, unclear = [] } = seenOfPart(request, part, about);
  if (Object.values(places).includes('elsewhere')) return `The move of ${name} stopped.${runs}`;
  const isNew =
    takenOver(part)?.ocp === 'new' ||
    [...Object.values(places), ...Object.values(knownPlaces)].includes('new');
  const ocp = ocpNameAt(terms, isNew ? 'new' : 'old');
  const when = hourText(notes.stop?.at ?? '', about);
  const lead = unclear.map(ocpName).includes(ocp) ? 'It is not known whether ' : '';
  return `The move of ${name} stopped at ${when}.${runs} ${lead}${ocp} still watches it.`;
}

/** `The database payments runs, but no OCP watches it`, or only what is known of that. */
export function unwatchedText(request: MoveRequest, part: RequestPart, about: About, watches = 'watches') {
  const names = partName(request.terms, unwatchedNow(request, part, about));
  return areRunning(request, part, about)
    ? `The database ${names} runs, but no OCP ${watches} it`
    : `No OCP ${watches} ${names}`;
}

function seenOfPart(request: MoveRequest, part: RequestPart, about: About): PartSeen {
  return about.seen?.(request, request.parts.indexOf(part)) ?? {};
}

/** Whether OCP last listed all clusters of the part as RUNNING. */
export function areRunning(request: MoveRequest, part: RequestPart, about: About): boolean {
  const { records = {} } = seenOfPart(request, part, about);
  return part.moves.every((move) => {
    const key = clusterKey(move);
    return (records[key]?.status ?? part.notes.statuses[key] ?? move.status) === 'RUNNING';
  });
}

/** The take-over whose task has succeeded. Its OCP has the cluster, even if the list does not show it. */
function takenOver({ call }: RequestPart): Step | undefined {
  return call.is === 'succeeded' && call.step.name === 'arrive' ? call.step : undefined;
}

/** The clusters that no OCP has, by the last look at the OCPs. If that did not tell, by what Moveout's calls have done. */
export function unwatchedNow(request: MoveRequest, part: RequestPart, about: About): readonly Move[] {
  const { knownPlaces, call, notes, moves } = part;
  const { places = {} } = seenOfPart(request, part, about);
  const isGone = call.is === 'succeeded' || (call.is === 'task' && notes.stop?.task?.isGone === true);
  const left = isGone && call.step.name === 'leave' ? call.step.cluster : undefined;
  return moves.filter((move) => {
    const key = clusterKey(move);
    const place = places[key] ?? 'unknown';
    if (place !== 'unknown') return place === 'neither';
    return key === left || (knownPlaces[key] === 'neither' && takenOver(part)?.cluster !== key);
  });
}

function contextOf({ terms }: Pick<MoveRequest, 'terms'>, { notes: { stop } }: RequestPart): ReasonContext {
  const hosts = stop?.hosts ?? stop?.task?.subtasks.flatMap(({ host }) => host ?? []) ?? [];
  return {
    ocp: stop?.failure?.ocp ? ocpName(stop.failure.ocp) : ocpNameAt(terms, stop?.ocp),
    host: formatHostNames(hosts),
    hostCount: hosts.length,
    why: escapeText(stop?.failure?.message ?? '', 500),
  };
}

export function reasonText(request: Pick<MoveRequest, 'terms'>, part: RequestPart): string {
  return stopReason(part)?.says(contextOf(request, part)) ?? '';
}

export function helpsText(request: Pick<MoveRequest, 'terms'>, part: RequestPart): string {
  return stopReason(part)?.helps(contextOf(request, part)) ?? '';
}

function helpText(request: MoveRequest, part: RequestPart, about: About): string {
  const { notes } = part;
  // The instruction about hosts must end the text: anything appended would read as part of "Do not delete the cluster".
  if (isStalledOnHosts(part)) return `${reasonText(request, part)} ${helpsText(request, part)}.`;
  const can = offers(request, seenOfPart(request, part, about).places);
  const on = can.includes('on') ? `On to ${ocpName(request.terms.to)}` : '';
  const way = can.includes('back') ? backLabel(request, part, about) : on;
  // Without this, Retry seems to have done nothing. If the cluster has left since, the trouble is another one.
  const last = notes.decisions.at(-1);
  const again =
    last?.what === 'retry' && (notes.outAt ?? '') < last.at ? `Retried at ${hourText(last.at, about)}. ` : '';
  return `${again}${reasonText(request, part)} ${helpsText(request, part)}${way && `, or press ${way}`}.`;
}

/** The label of the button that undoes a move. A cluster that has not left cannot go back, so there it says Keep. */
export function backLabel(request: MoveRequest, part: RequestPart, about: About): string {
  const { terms } = request;
  const isOut = unwatchedNow(request, part, about).length > 0;
  return isOut
    ? `Back to ${ocpName(terms.ocp)}`
    : `Keep ${partName(terms, part.moves)} in ${ocpName(terms.ocp)}`;
}
