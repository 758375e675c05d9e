/** The message in the thread that shows the steps of a move. Moveout edits it as the move continues. */
import { listApprovedHosts } from '../../request/approved-hosts.ts';
import type { Task } from '../../request/cluster.ts';
import { hostNameIn } from '../../request/move.ts';
import { hasMoved, isStalledOnHosts, mayHaveLeft } from '../../request/part.ts';
import type { RequestPart } from '../../request/part-history.ts';
import { type MoveRequest, moveIn, partOnItsWay } from '../../request/request.ts';
import { enumerateNames } from '../../request/sentence.ts';
import type { PartSeen } from '../../run/runtime-state.ts';
import { escapeText, person, present } from '../words/mrkdwn.ts';
import { ocpName } from '../words/names.ts';

/** The part that is on its way; else the last one that has begun. */
export function shownPart(request: MoveRequest): number {
  const last = request.migrations.findLastIndex(({ history }) => history.startedAt !== undefined);
  return partOnItsWay(request) ?? Math.max(0, last);
}

/** `✓ Rules checked`, `▶ 7 of 10: Unreserve host on payments-b1`, `· In OCP sh`: a line each, in their order. */
export function stepLines({ spec, migrations }: MoveRequest, at: number, seen: PartSeen): string[] {
  const part = migrations[at];
  if (part === undefined) return [];
  const { clusters, destination, knownLocations, outcome, operation, stallReason, history } = part;
  const [requester, old, to] = [person(spec.requester), ocpName(spec.source), ocpName(spec.target)];
  const isSent = mayHaveLeft(part) || history.delivered.length === clusters.length;
  const hasArrived =
    outcome === 'migrated' || Object.values(knownLocations).every((place) => place === 'target');
  const steps = present([
    stepOf(history.startedAt !== undefined, 'Rules checked'),
    !spec.exportedInConsole &&
      stepOf(isSent, `Passwords sent to ${requester}`, `Sending passwords to ${requester}`),
    ...(destination === 'source'
      ? [stepOf(outcome === 'rolled-back', `Back in ${old}`, `Back to ${old}`)]
      : stepsOut(part, old)),
    destination === 'target' && stepOf(hasArrived, `In ${to}`, `Into ${to}`),
  ]);
  const open = outcome === undefined ? steps.filter(({ isDone }) => !isDone) : [];
  const now = open.find(({ isHosts }) => isHosts && stallReason === 'hosts-not-deleted') ?? open[0];
  const mark = stallReason === undefined || history.startedAt === undefined ? '▶' : '❌';
  const progress =
    operation.kind === 'task' && seen.task?.id === operation.id ? taskText(seen.task) : undefined;
  return steps.map((one) =>
    one === now ? `${mark} ${progress ?? one.doing}` : `${one.isDone ? '✓' : '·'} ${one.done}`,
  );
}

function stepOf(isDone: boolean, done: string, doing = done) {
  return { isDone, done, doing, isHosts: false };
}

/** The clusters leave the list of the old OCP, and then their hosts. */
function stepsOut(part: RequestPart, old: string) {
  const { clusters, knownLocations, operation, clusterSpecs, history, hostDeletion } = part;
  if (history.isMoveOutUnconfirmed) return [];
  const hasLeft = (key: string) => hasMoved(part) || knownLocations[key] !== 'source';
  const isOut = clusters.every(hasLeft);
  const isCleared = (key: string) => key in hostDeletion.cleared || knownLocations[key] === 'target';
  const isTakingOver = operation.kind !== 'none' && operation.intent.kind === 'takeover';
  const areHostsDone =
    isOut && !isStalledOnHosts(part) && (hasMoved(part) || isTakingOver || clusters.every(isCleared));
  const deleted = areHostsDone ? deletedHosts(part) : [];
  const hasHosts = areHostsDone ? deleted.length > 0 : clusterSpecs.flatMap(listApprovedHosts).length > 0;
  const names = areHostsDone ? `: ${escapeText(enumerateNames(deleted), 400)}` : '';
  return [
    stepOf(isOut, `Gone from the cluster list of ${old}`, `Moving out of ${old}`),
    hasHosts && {
      ...stepOf(areHostsDone, `Hosts deleted in ${old}${names}`, `Deleting hosts in ${old}`),
      isHosts: true,
    },
  ];
}

function deletedHosts(part: RequestPart): string[] {
  const { clustersWithDeletedHosts, remainingHosts } = part.history;
  const chosen = clustersWithDeletedHosts.flatMap((key) => listApprovedHosts(moveIn(part, key)));
  const names = new Set(chosen.map((host) => hostNameIn(part, host)));
  return [...names].filter((name) => !remainingHosts.includes(name));
}

function taskText({ subtasks }: Task): string | undefined {
  const find = (wanted: string) => subtasks.find(({ status }) => status === wanted);
  const current = find('FAILED') ?? find('RUNNING');
  if (current === undefined) return undefined;
  const host = current.host === undefined ? '' : ` on ${escapeText(current.host, 60)}`;
  const place = subtasks.indexOf(current) + 1;
  return `${place} of ${subtasks.length}: ${escapeText(current.name, 100)}${host}`;
}
