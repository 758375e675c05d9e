/** The thread's progress message, which is edited as a migration advances. */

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

/** Returns the index of the active migration, or else of the last one that started, or else 0. */
export function getDisplayedMigrationIndex(request: MigrationRequest): number {
  const lastStarted = request.migrations.findLastIndex(({ history }) => history.startedAt !== undefined);
  return findActiveMigrationIndex(request) ?? Math.max(0, lastStarted);
}

/** Formats one line per step of a migration, such as `✓ Rules checked` or `· In OCP sh`. */
export function formatProgress(
  { spec, migrations }: MigrationRequest,
  index: number,
  runtime: RuntimeState,
): string[] {
  const migration = migrations[index];
  if (migration === undefined) return [];
  const { clusters, destination, knownLocations, outcome, operation, stallReason, history } = migration;
  const [requester, sourceName, targetName] = [
    formatMention(spec.requester),
    formatOcpName(spec.source),
    formatOcpName(spec.target),
  ];
  const isSent = mayHaveLeftSource(migration) || history.delivered.length === clusters.length;
  const hasArrived =
    outcome === 'migrated' || Object.values(knownLocations).every((location) => location === 'target');
  const steps = compact([
    createProgressStep(history.startedAt !== undefined, 'Rules checked'),
    !spec.exportedInConsole &&
      createProgressStep(isSent, `Passwords sent to ${requester}`, `Sending passwords to ${requester}`),
    ...(destination === 'source'
      ? [createProgressStep(outcome === 'rolled-back', `Back in ${sourceName}`, `Back to ${sourceName}`)]
      : listMoveOutSteps(migration, sourceName)),
    destination === 'target' && createProgressStep(hasArrived, `In ${targetName}`, `Into ${targetName}`),
  ]);
  const pendingSteps = outcome === undefined ? steps.filter(({ isDone }) => !isDone) : [];
  const currentStep =
    pendingSteps.find(({ isHosts }) => isHosts && stallReason === 'hosts-not-deleted') ?? pendingSteps[0];
  const icon = stallReason === undefined || history.startedAt === undefined ? '▶' : '❌';
  const progress =
    operation.kind === 'task' && runtime.task?.id === operation.id
      ? formatTaskProgress(runtime.task)
      : undefined;
  return steps.map((step) =>
    step === currentStep ? `${icon} ${progress ?? step.doing}` : `${step.isDone ? '✓' : '·'} ${step.done}`,
  );
}

function createProgressStep(isDone: boolean, done: string, doing = done) {
  return { isDone, done, doing, isHosts: false };
}

/** Lists the steps in the source OCP: the move-out, and then the deletion of hosts. */
function listMoveOutSteps(migration: Migration, sourceName: string) {
  const { clusters, knownLocations, operation, clusterSpecs, history, hostDeletion } = migration;
  if (history.isMoveOutUnconfirmed) return [];
  const hasLeft = (key: string) => hasSucceeded(migration) || knownLocations[key] !== 'source';
  const hasMovedOut = clusters.every(hasLeft);
  const isCleared = (key: string) => key in hostDeletion.cleared || knownLocations[key] === 'target';
  const isTakingOver = operation.kind !== 'none' && operation.intent.kind === 'takeover';
  const areHostsDone =
    hasMovedOut &&
    !isStalledOnHosts(migration) &&
    (hasSucceeded(migration) || isTakingOver || clusters.every(isCleared));
  const deleted = areHostsDone ? listDeletedHostNames(migration) : [];
  const hasHosts = areHostsDone ? deleted.length > 0 : clusterSpecs.flatMap(listApprovedHosts).length > 0;
  const names = areHostsDone ? `: ${escapeText(formatSortedList(deleted), 400)}` : '';
  return [
    createProgressStep(
      hasMovedOut,
      `Gone from the cluster list of ${sourceName}`,
      `Moving out of ${sourceName}`,
    ),
    hasHosts && {
      ...createProgressStep(
        areHostsDone,
        `Hosts deleted in ${sourceName}${names}`,
        `Deleting hosts in ${sourceName}`,
      ),
      isHosts: true,
    },
  ];
}

function listDeletedHostNames(migration: Migration): string[] {
  const { clustersWithDeletedHosts, remainingHosts } = migration.history;
  const approvedHosts = clustersWithDeletedHosts.flatMap((key) =>
    listApprovedHosts(getClusterSpec(migration, key)),
  );
  const names = new Set(approvedHosts.map((host) => getUniqueHostName(migration, host)));
  return [...names].filter((name) => !remainingHosts.includes(name));
}

function formatTaskProgress({ subtasks }: Task): string | undefined {
  const find = (wantedStatus: string) => subtasks.find(({ status }) => status === wantedStatus);
  const current = find('FAILED') ?? find('RUNNING');
  if (current === undefined) return undefined;
  const host = current.host === undefined ? '' : ` on ${escapeText(current.host, 60)}`;
  const position = subtasks.indexOf(current) + 1;
  return `${position} of ${subtasks.length}: ${escapeText(current.name, 100)}${host}`;
}
