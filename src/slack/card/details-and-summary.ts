/** The texts behind the buttons Details and Summary. */
import { hostName } from '../../request/cluster.ts';
import type { Move } from '../../request/events.ts';
import type { RequestPart } from '../../request/part-history.ts';
import type { MoveRequest } from '../../request/request.ts';
import { FIRST_ALONE } from '../words/card-text.ts';
import { counted } from '../words/elements.ts';
import { begunAt, DECISIONS, isAtGoal, leftOutLines, placeText } from '../words/how-it-ended.ts';
import { leftToDo } from '../words/left-to-do.ts';
import { code, escapeText, person, present } from '../words/mrkdwn.ts';
import { clusterCode, ocpName, partName, routeText } from '../words/names.ts';
import { type About, dayText, elapsed } from '../words/time.ts';
import { reasonText } from '../words/why-it-stopped.ts';

/** Dates have a year here: change tickets are read much later. */
const dateText = (when: string, about: About) => dayText(when, about, 'yyyy-MM-dd HH:mm');

export function detailLines(request: MoveRequest, about: About): string[] {
  const { spec } = request;
  return present([
    `*As it was asked for: ${routeText(spec)}*`,
    ...spec.migrations.flat().flatMap((move) => moveLines(move, ocpName(spec.source))),
    spec.pauseAfterFirst && FIRST_ALONE,
    spec.exportedInConsole && 'The requester exported the credentials in the OCP console.',
    spec.keepClusterInfo &&
      `${ocpName(spec.source)} keeps the address of each cluster, so that OBProxies find it.`,
    ...peopleLines(request, about),
  ]);
}

function moveLines(move: Move, ocp: string): string[] {
  const { type, status, obVersion = '', hostsToDelete, retainedHosts, warnings } = move;
  const all = [...hostsToDelete, ...retainedHosts];
  const hosts = (label: string, list: Move['retainedHosts']) =>
    list.length > 0 && `${label}: ${list.map((host) => code(hostName(host, all), 90)).join(', ')}`;
  return present([
    `*${clusterCode(move)}* · ${escapeText(`${type} · ${status} · OceanBase ${obVersion}`, 100)}`,
    hosts(`Hosts that leave ${ocp} with it`, hostsToDelete),
    hosts(
      `Hosts that stay in ${ocp}`,
      retainedHosts.filter(({ deleteIfOnline }) => !deleteIfOnline),
    ),
    hosts(
      `Hosts that stay in ${ocp} unless they are back online before the takeover`,
      retainedHosts.filter(({ deleteIfOnline }) => deleteIfOnline),
    ),
    hosts(
      'Offline',
      all.filter(({ isOffline }) => isOffline),
    ),
    ...warnings.map((text) => `⚠ ${escapeText(text, 1_000)}`),
  ]);
}

export function summaryLines(request: MoveRequest, about: About): string[] {
  const { id, spec, migrations, endedAt } = request;
  const begun = begunAt(request);
  const toDo = leftToDo(request, about);
  const isDone =
    endedAt !== undefined &&
    migrations.every((part) => part.outcome !== 'handed-off' || isAtGoal(request, part, about));
  const ended = endedAt === undefined ? '' : `, ended ${dateText(endedAt, about)}`;
  return present([
    `${id}: ${counted(spec.migrations.flat().length, 'cluster')} ${routeText(spec)}`,
    ...peopleLines(request, about),
    begun !== undefined && `Begun ${dateText(begun, about)}${ended}`,
    ...migrations.flatMap((part) => [
      `• ${partName(spec, part.clusterSpecs)} ${stateText(request, part, about)}${timesText(part, about)}`,
      ...part.history.decisions.map(
        ({ by, at, action }) => `  ${person(by)} ${DECISIONS[action]} the move, ${dateText(at, about)}`,
      ),
    ]),
    ...leftOutLines(spec).map((text) => `• ${text}`),
    toDo.length > 0 && 'Left to do:',
    ...toDo.map((text) => `• ${text}`),
    isDone && toDo.length === 0 && 'Nothing is left to do.',
  ]);
}

function stateText(request: MoveRequest, part: RequestPart, about: About): string {
  if (part.outcome !== undefined) return placeText(request, part, about);
  if (part.stallReason !== undefined) return `has stopped. ${reasonText(request, part)}`;
  return part.history.startedAt === undefined ? 'waits' : 'moves';
}

function timesText({ outcome, history }: RequestPart, about: About): string {
  const { startedAt, endedAt, movedOutAt } = history;
  if (startedAt === undefined || endedAt === undefined) return '';
  const isWatched = movedOutAt !== undefined && (outcome === 'migrated' || outcome === 'rolled-back');
  const alone = isWatched ? `; no OCP watched it for ${elapsed(movedOutAt, endedAt)}` : '';
  return ` (${dateText(startedAt, about)}, after ${elapsed(startedAt, endedAt)}${alone})`;
}

function peopleLines({ spec, approvals, requestedAt }: MoveRequest, about: About): string[] {
  return [
    `Reason: ${escapeText(spec.reason, 1_500)}`,
    `Asked by ${person(spec.requester)}, ${dateText(requestedAt, about)}`,
    ...approvals.map((one) => `Approved by ${person(one.user)}, ${dateText(one.at, about)}`),
  ];
}
