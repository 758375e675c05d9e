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
  const { terms } = request;
  return present([
    `*As it was asked for: ${routeText(terms)}*`,
    ...terms.parts.flat().flatMap((move) => moveLines(move, ocpName(terms.ocp))),
    terms.pauseAfterFirst && FIRST_ALONE,
    terms.exportedInConsole && 'The requester exported the credentials in the OCP console.',
    terms.keepClusterInfo &&
      `${ocpName(terms.ocp)} keeps the address of each cluster, so that OBProxies find it.`,
    ...peopleLines(request, about),
  ]);
}

function moveLines(move: Move, ocp: string): string[] {
  const { type, status, obVersion = '', deleteHosts, keepHosts, warnings } = move;
  const all = [...deleteHosts, ...keepHosts];
  const hosts = (label: string, list: Move['keepHosts']) =>
    list.length > 0 && `${label}: ${list.map((host) => code(hostName(host, all), 90)).join(', ')}`;
  return present([
    `*${clusterCode(move)}* · ${escapeText(`${type} · ${status} · OceanBase ${obVersion}`, 100)}`,
    hosts(`Hosts that leave ${ocp} with it`, deleteHosts),
    hosts(
      `Hosts that stay in ${ocp}`,
      keepHosts.filter(({ deleteIfOnline }) => !deleteIfOnline),
    ),
    hosts(
      `Hosts that stay in ${ocp} unless they are back online before the takeover`,
      keepHosts.filter(({ deleteIfOnline }) => deleteIfOnline),
    ),
    hosts(
      'Offline',
      all.filter(({ isOffline }) => isOffline),
    ),
    ...warnings.map((text) => `⚠ ${escapeText(text, 1_000)}`),
  ]);
}

export function summaryLines(request: MoveRequest, about: About): string[] {
  const { id, terms, parts, endedAt } = request;
  const begun = begunAt(request);
  const toDo = leftToDo(request, about);
  const isDone =
    endedAt !== undefined && parts.every((part) => part.end !== 'by hand' || isAtGoal(request, part, about));
  const ended = endedAt === undefined ? '' : `, ended ${dateText(endedAt, about)}`;
  return present([
    `${id}: ${counted(terms.parts.flat().length, 'cluster')} ${routeText(terms)}`,
    ...peopleLines(request, about),
    begun !== undefined && `Begun ${dateText(begun, about)}${ended}`,
    ...parts.flatMap((part) => [
      `• ${partName(terms, part.moves)} ${stateText(request, part, about)}${timesText(part, about)}`,
      ...part.notes.decisions.map(
        ({ by, at, what }) => `  ${person(by)} ${DECISIONS[what]} the move, ${dateText(at, about)}`,
      ),
    ]),
    ...leftOutLines(terms).map((text) => `• ${text}`),
    toDo.length > 0 && 'Left to do:',
    ...toDo.map((text) => `• ${text}`),
    isDone && toDo.length === 0 && 'Nothing is left to do.',
  ]);
}

function stateText(request: MoveRequest, part: RequestPart, about: About): string {
  if (part.end !== undefined) return placeText(request, part, about);
  if (part.halt !== undefined) return `has stopped. ${reasonText(request, part)}`;
  return part.notes.begunAt === undefined ? 'waits' : 'moves';
}

function timesText({ end, notes }: RequestPart, about: About): string {
  const { begunAt, endedAt, outAt } = notes;
  if (begunAt === undefined || endedAt === undefined) return '';
  const isWatched = outAt !== undefined && (end === 'arrived' || end === 'back');
  const alone = isWatched ? `; no OCP watched it for ${elapsed(outAt, endedAt)}` : '';
  return ` (${dateText(begunAt, about)}, after ${elapsed(begunAt, endedAt)}${alone})`;
}

function peopleLines({ terms, approvals, requestedAt }: MoveRequest, about: About): string[] {
  return [
    `Reason: ${escapeText(terms.reason, 1_500)}`,
    `Asked by ${person(terms.requester)}, ${dateText(requestedAt, about)}`,
    ...approvals.map((one) => `Approved by ${person(one.person)}, ${dateText(one.at, about)}`),
  ];
}
