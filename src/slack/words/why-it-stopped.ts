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
  const isUnclear = part.stallReason === 'unreachable' || part.stallReason === 'outcome-unknown';
  return {
    mark: isUnclear ? '❓' : '❌',
    texts: [stopText(request, part, about), helpText(request, part, about)],
  };
}

function stopText(request: MoveRequest, part: RequestPart, about: About): string {
  const { spec } = request;
  const { stallReason, knownLocations, history, clusterSpecs } = part;
  const name = partName(spec, clusterSpecs);
  const runs = areRunning(request, part, about) ? ' Its database runs.' : '';
  if (stallReason === 'managed-twice') return `Both OCPs list ${name}.${runs}`;
  const alone = unwatchedNow(request, part, about);
  // Somebody else has moved or deleted the cluster, so Moveout does not know whether its database runs.
  if (alone.length > 0 && stallReason === 'moved-externally' && history.movedOutAt === undefined)
    return `${ocpName(spec.source)} does not list ${partName(spec, alone)} any more.`;
  if (alone.length > 0) return `${unwatchedText(request, part, about)}: alarms and backups are off.`;
  if (stallReason === 'outcome-unknown')
    return `It is not known whether the move of ${name} has begun.${runs}`;
  const { locations = {}, unclear = [] } = seenOfPart(request, part, about);
  if (Object.values(locations).includes('other')) return `The move of ${name} stopped.${runs}`;
  const isNew =
    takenOver(part)?.ocp === 'target' ||
    [...Object.values(locations), ...Object.values(knownLocations)].includes('target');
  const ocp = ocpNameAt(spec, isNew ? 'target' : 'source');
  const when = hourText(history.stall?.at ?? '', about);
  const lead = unclear.map(ocpName).includes(ocp) ? 'It is not known whether ' : '';
  return `The move of ${name} stopped at ${when}.${runs} ${lead}${ocp} still watches it.`;
}

/** `The database payments runs, but no OCP watches it`, or only what is known of that. */
export function unwatchedText(request: MoveRequest, part: RequestPart, about: About, watches = 'watches') {
  const names = partName(request.spec, unwatchedNow(request, part, about));
  return areRunning(request, part, about)
    ? `The database ${names} runs, but no OCP ${watches} it`
    : `No OCP ${watches} ${names}`;
}

function seenOfPart(request: MoveRequest, part: RequestPart, about: About): PartSeen {
  return about.seen?.(request, request.migrations.indexOf(part)) ?? {};
}

/** Whether OCP last listed all clusters of the part as RUNNING. */
export function areRunning(request: MoveRequest, part: RequestPart, about: About): boolean {
  const { records = {} } = seenOfPart(request, part, about);
  return part.clusterSpecs.every((move) => {
    const key = clusterKey(move);
    return (records[key]?.status ?? part.history.statuses[key] ?? move.status) === 'RUNNING';
  });
}

/** The take-over whose task has succeeded. Its OCP has the cluster, even if the list does not show it. */
function takenOver({ operation }: RequestPart): Step | undefined {
  return operation.kind === 'succeeded' && operation.intent.kind === 'takeover'
    ? operation.intent
    : undefined;
}

/** The clusters that no OCP has, by the last look at the OCPs. If that did not tell, by what Moveout's calls have done. */
export function unwatchedNow(request: MoveRequest, part: RequestPart, about: About): readonly Move[] {
  const { knownLocations, operation, history, clusterSpecs } = part;
  const { locations = {} } = seenOfPart(request, part, about);
  const isGone =
    operation.kind === 'succeeded' || (operation.kind === 'task' && history.stall?.task?.isGone === true);
  const left = isGone && operation.intent.kind === 'move-out' ? operation.intent.cluster : undefined;
  return clusterSpecs.filter((move) => {
    const key = clusterKey(move);
    const place = locations[key] ?? 'unknown';
    if (place !== 'unknown') return place === 'none';
    return key === left || (knownLocations[key] === 'none' && takenOver(part)?.cluster !== key);
  });
}

function contextOf({ spec }: Pick<MoveRequest, 'spec'>, { history: { stall } }: RequestPart): ReasonContext {
  const hosts = stall?.hosts ?? stall?.task?.subtasks.flatMap(({ host }) => host ?? []) ?? [];
  return {
    ocp: stall?.failure?.ocp ? ocpName(stall.failure.ocp) : ocpNameAt(spec, stall?.ocp),
    host: formatHostNames(hosts),
    hostCount: hosts.length,
    why: escapeText(stall?.failure?.message ?? '', 500),
  };
}

export function reasonText(request: Pick<MoveRequest, 'spec'>, part: RequestPart): string {
  return stopReason(part)?.says(contextOf(request, part)) ?? '';
}

export function helpsText(request: Pick<MoveRequest, 'spec'>, part: RequestPart): string {
  return stopReason(part)?.helps(contextOf(request, part)) ?? '';
}

function helpText(request: MoveRequest, part: RequestPart, about: About): string {
  const { history } = part;
  // The instruction about hosts must end the text: anything appended would read as part of "Do not delete the cluster".
  if (isStalledOnHosts(part)) return `${reasonText(request, part)} ${helpsText(request, part)}.`;
  const can = offers(request, seenOfPart(request, part, about).locations);
  const on = can.includes('roll-forward') ? `On to ${ocpName(request.spec.target)}` : '';
  const way = can.includes('roll-back') ? backLabel(request, part, about) : on;
  // Without this, Retry seems to have done nothing. If the cluster has left since, the trouble is another one.
  const last = history.decisions.at(-1);
  const again =
    last?.action === 'retry' && (history.movedOutAt ?? '') < last.at
      ? `Retried at ${hourText(last.at, about)}. `
      : '';
  return `${again}${reasonText(request, part)} ${helpsText(request, part)}${way && `, or press ${way}`}.`;
}

/** The label of the button that undoes a move. A cluster that has not left cannot go back, so there it says Keep. */
export function backLabel(request: MoveRequest, part: RequestPart, about: About): string {
  const { spec } = request;
  const isOut = unwatchedNow(request, part, about).length > 0;
  return isOut
    ? `Back to ${ocpName(spec.source)}`
    : `Keep ${partName(spec, part.clusterSpecs)} in ${ocpName(spec.source)}`;
}
