/** The message in the thread that shows the steps of a move. Moveout edits it as the move continues. */

import { getUniqueHostName } from '../../domain/cluster/cluster-plan.ts';
import type { Task } from '../../domain/cluster/task.ts';
import { listApprovedHosts } from '../../domain/hosts/approved-hosts.ts';
import type { Migration } from '../../domain/migration/history.ts';
import { hasSucceeded, isStalledOnHosts, mayHaveLeftSource } from '../../domain/migration/migration.ts';
import {
  findActiveMigrationIndex,
  getClusterSpec,
  type MigrationRequest,
} from '../../domain/request/request.ts';
import type { RuntimeState } from '../../engine/runtime-state.ts';
import { formatSortedList } from '../../lib/text.ts';
import { compact, escapeText, formatMention } from '../blocks/mrkdwn.ts';
import { formatOcpName } from '../messages/names.ts';

/** The part that is on its way; else the last one that has begun. */
export function getDisplayedMigrationIndex(request: MigrationRequest): number {
  const last = request.migrations.findLastIndex(({ history }) => history.startedAt !== undefined);
  return findActiveMigrationIndex(request) ?? Math.max(0, last);
}

/** `✓ Rules checked`, `▶ 7 of 10: Unreserve host on payments-b1`, `· In OCP sh`: a line each, in their order. */
export function formatProgress(
  { spec, migrations }: MigrationRequest,
  at: number,
  seen: RuntimeState,
): string[] {
  const part = migrations[at];
  if (part === undefined) return [];
  const { clusters, destination, knownLocations, outcome, operation, stallReason, history } = part;
  const [requester, old, to] = [
    formatMention(spec.requester),
    formatOcpName(spec.source),
    formatOcpName(spec.target),
  ];
  const isSent = mayHaveLeftSource(part) || history.delivered.length === clusters.length;
  const hasArrived =
    outcome === 'migrated' || Object.values(knownLocations).every((place) => place === 'target');
  const steps = compact([
    createProgressStep(history.startedAt !== undefined, 'Rules checked'),
    !spec.exportedInConsole &&
      createProgressStep(isSent, `Passwords sent to ${requester}`, `Sending passwords to ${requester}`),
    ...(destination === 'source'
      ? [createProgressStep(outcome === 'rolled-back', `Back in ${old}`, `Back to ${old}`)]
      : listMoveOutSteps(part, old)),
    destination === 'target' && createProgressStep(hasArrived, `In ${to}`, `Into ${to}`),
  ]);
  const open = outcome === undefined ? steps.filter(({ isDone }) => !isDone) : [];
  const now = open.find(({ isHosts }) => isHosts && stallReason === 'hosts-not-deleted') ?? open[0];
  const mark = stallReason === undefined || history.startedAt === undefined ? '▶' : '❌';
  const progress =
    operation.kind === 'task' && seen.task?.id === operation.id ? formatTaskProgress(seen.task) : undefined;
  return steps.map((one) =>
    one === now ? `${mark} ${progress ?? one.doing}` : `${one.isDone ? '✓' : '·'} ${one.done}`,
  );
}

function createProgressStep(isDone: boolean, done: string, doing = done) {
  return { isDone, done, doing, isHosts: false };
}

/** The clusters leave the list of the old OCP, and then their hosts. */
function listMoveOutSteps(part: Migration, old: string) {
  const { clusters, knownLocations, operation, clusterSpecs, history, hostDeletion } = part;
  if (history.isMoveOutUnconfirmed) return [];
  const hasLeft = (key: string) => hasSucceeded(part) || knownLocations[key] !== 'source';
  const isOut = clusters.every(hasLeft);
  const isCleared = (key: string) => key in hostDeletion.cleared || knownLocations[key] === 'target';
  const isTakingOver = operation.kind !== 'none' && operation.intent.kind === 'takeover';
  const areHostsDone =
    isOut && !isStalledOnHosts(part) && (hasSucceeded(part) || isTakingOver || clusters.every(isCleared));
  const deleted = areHostsDone ? listDeletedHostNames(part) : [];
  const hasHosts = areHostsDone ? deleted.length > 0 : clusterSpecs.flatMap(listApprovedHosts).length > 0;
  const names = areHostsDone ? `: ${escapeText(formatSortedList(deleted), 400)}` : '';
  return [
    createProgressStep(isOut, `Gone from the cluster list of ${old}`, `Moving out of ${old}`),
    hasHosts && {
      ...createProgressStep(areHostsDone, `Hosts deleted in ${old}${names}`, `Deleting hosts in ${old}`),
      isHosts: true,
    },
  ];
}

function listDeletedHostNames(part: Migration): string[] {
  const { clustersWithDeletedHosts, remainingHosts } = part.history;
  const chosen = clustersWithDeletedHosts.flatMap((key) => listApprovedHosts(getClusterSpec(part, key)));
  const names = new Set(chosen.map((host) => getUniqueHostName(part, host)));
  return [...names].filter((name) => !remainingHosts.includes(name));
}

function formatTaskProgress({ subtasks }: Task): string | undefined {
  const find = (wanted: string) => subtasks.find(({ status }) => status === wanted);
  const current = find('FAILED') ?? find('RUNNING');
  if (current === undefined) return undefined;
  const host = current.host === undefined ? '' : ` on ${escapeText(current.host, 60)}`;
  const place = subtasks.indexOf(current) + 1;
  return `${place} of ${subtasks.length}: ${escapeText(current.name, 100)}${host}`;
}
