/** The texts of the confirmation modals behind a card's buttons. */

import { listSkippableSubtasks } from '../../domain/actions/available-actions.ts';
import { isReadyToStart } from '../../domain/migration/migration.ts';
import { isCanaryPending } from '../../domain/request/canary.ts';
import { isPausedAfterDowntime, type MigrationRequest } from '../../domain/request/request.ts';
import { getNextStartTime } from '../../domain/schedule/start-time.ts';
import { formatSortedList, formatSubtask } from '../../lib/text.ts';
import { compact } from '../blocks/mrkdwn.ts';
import { formatClusterNames, formatOcpName } from '../messages/names.ts';
import type { RenderContext } from '../messages/render-context.ts';
import { areClustersRunning } from '../messages/stall.ts';
import {
  CANARY_NOTICE,
  formatKnownRisks,
  formatMigrationHeadline,
  formatWaitingNotice,
  listWaitingClusters,
} from '../messages/status.ts';
import { formatDayAndTime, formatEstimatedDuration } from '../messages/time.ts';
import type { CardAction } from '../wire-ids.ts';
import { createLabelContext, type LabelContext } from './buttons.ts';

/** Formats what an action will do, or returns `''`. `unreachableOcps` is `undefined` if no OCP was queried. */
export function formatConfirmation(
  action: CardAction,
  request: MigrationRequest,
  context: RenderContext,
  unreachableOcps?: readonly string[],
): string {
  const labels = createLabelContext(request, context);
  const question =
    CONFIRMATION_TEXTS[action]?.({
      ...labels,
      waitingNotice: ` ${formatWaitingNotice(request)}`,
      wereOcpsQueried: unreachableOcps !== undefined,
    }) ?? '';
  return [
    ...(unreachableOcps ?? []).map((ocp) => formatUnreachableWarning(formatOcpName(ocp), labels)),
    question.trim(),
  ]
    .join('\n')
    .trim();
}

function formatUnreachableWarning(
  ocp: string,
  { request, migration, migrationName, renderContext }: LabelContext,
): string {
  const runningNote =
    migration && areClustersRunning(request, migration, renderContext) ? ' The database keeps running.' : '';
  return `${ocp} does not say whether it has ${migrationName}. If it has, or takes it over, two OCPs manage it. End its task for ${migrationName} there first, if you can. Do not switch ${ocp} off: it watches other clusters.${runningNote}`;
}

/** `waitingNotice` starts with a space. */
type ConfirmationContext = LabelContext & Readonly<{ waitingNotice: string; wereOcpsQueried: boolean }>;

const CONFIRMATION_TEXTS: Readonly<Partial<Record<CardAction, (labels: ConfirmationContext) => string>>> = {
  // The modal shows the request's spec below this text.
  approve: ({ request, renderContext }) => {
    const { migrations, target, pauseAfterFirst, exportedInConsole } = request.spec;
    const isSingleCluster = migrations.flat().length === 1;
    const [they, them, their] = isSingleCluster ? ['it is', 'it', 'its'] : ['they are', 'them', 'their'];
    const duration = formatEstimatedDuration(request, renderContext);
    const sequenceNote = migrations.length === 1 ? '' : ', one after another';
    return compact([
      `${formatMigrationHeadline(request, ` ${formatStartTime(request, renderContext)}`)}${sequenceNote}.`,
      duration && `This takes ${duration}.`,
      pauseAfterFirst && CANARY_NOTICE,
      target === undefined && `Until ${they} taken over, no OCP watches ${them}: alarms and backups are off.`,
      ...formatKnownRisks(request, renderContext),
      !exportedInConsole && `The requester gets ${their} passwords in an encrypted file.`,
    ]).join(' ');
  },
  cancel: ({ request }) => {
    const waiting = listWaitingClusters(request);
    const verb = waiting.length === 1 ? 'does not move' : 'do not move';
    return `${formatClusterNames(request.spec, waiting)} ${verb}. Nothing else changes.`;
  },
  pause: ({ request, migrationName }) => `When ${migrationName} has arrived, ${formatWaitingNotice(request)}`,
  resume: ({ request, renderContext, nextMigrationName }) => {
    const otherCount = request.migrations.filter(isReadyToStart).length - 1;
    const isCanary = otherCount > 0 && isCanaryPending(request);
    const nextNote =
      otherCount > 0 && !isCanary ? `, then ${otherCount === 1 ? 'one other' : `${otherCount} others`}` : '';
    const lead =
      nextMigrationName === ''
        ? ''
        : `${nextMigrationName} moves ${formatStartTime(request, renderContext)}${nextNote}.`;
    return compact([
      isPausedAfterDowntime(request) && 'Read the thread first: the move may have been cancelled since.',
      lead,
      isCanary && CANARY_NOTICE,
      ...formatKnownRisks(request, renderContext),
    ]).join(' ');
  },
  retry: ({ migration, migrationName, operationOcpName, source, targetName, wereOcpsQueried }) => {
    if (migration?.stallReason === 'outcome-unknown')
      return `Press this only if the task list of ${operationOcpName} has no task for ${migrationName}. Moveout then starts the move again.`;
    if (migration === undefined || !wereOcpsQueried) return '';
    if (migration.stallReason === 'hosts-not-deleted')
      return `${targetName} will take over ${migrationName} although ${source}'s inventory may still list ${formatSortedList(migration.history.stall?.hosts ?? [])}. Two OCPs will then have agents on these hosts.`;
    if (migration.operation.kind === 'task')
      return `${operationOcpName} tries its task for ${migrationName} again.`;
    return `${migration.destination === 'source' ? source : targetName} tries again to take ${migrationName} over.`;
  },
  skip: ({ request, migration, nextMigrationName, operationOcpName }) => {
    const subtasks = migration === undefined ? [] : listSkippableSubtasks(migration);
    const hosts = [...new Set(subtasks.flatMap(({ host }) => host ?? []))];
    const lost =
      hosts.length === 0 ? 'its host is' : `${formatSortedList(hosts)} ${hosts.length === 1 ? 'is' : 'are'}`;
    const nextNote =
      request.isPaused || isCanaryPending(request) || nextMigrationName === ''
        ? ''
        : ` Then ${nextMigrationName} follows.`;
    return `Press this only if ${lost} lost for good. ${operationOcpName} skips ${subtasks.map(formatSubtask).join(', ')}, and the move continues.${nextNote}`;
  },
  'roll-back': ({ migrationName, source, isUnmanaged, waitingNotice }) =>
    isUnmanaged
      ? `${source} takes ${migrationName} over again and watches it, with its alarms. Moveout sets its backups there, too, and says what is missing.${waitingNotice}`
      : `${migrationName} stays in ${source}, with its alarms and backups.${waitingNotice}`,
  'roll-forward': ({ request, migration, migrationName, source, targetName }) => {
    if (request.spec.target === undefined)
      return `${migrationName} moves out of ${source}, as it was approved.`;
    const takeover = `${targetName} tries again to take ${migrationName} over, as it was approved.`;
    if (
      migration === undefined ||
      migration.operation.kind === 'none' ||
      migration.operation.intent.ocp !== 'source'
    )
      return takeover;
    return `${takeover} If ${source} is unreachable, Moveout does not wait for it to delete the hosts from its inventory, and two OCPs may then have agents on them.`;
  },
  'hand-off': ({ migration, migrationName, targetName, operationOcpName, isUnmanaged, waitingNotice }) => {
    const task =
      migration?.operation.kind === 'task'
        ? `task ${migration.operation.id} in the console of ${operationOcpName}, then `
        : '';
    const intro = isUnmanaged
      ? `No OCP watches ${migrationName}: alarms and backups are off until you take it over in the console of ${targetName}.`
      : `You finish the move of ${migrationName} yourself: ${task}Take Over in the console of ${targetName}. Between the two no OCP watches it.`;
    return `${intro} Moveout no longer moves ${migrationName}.${waitingNotice}`;
  },
};

/** Formats when the request would start if approved or resumed now, such as `on Wednesday 22:00`. */
export function formatStartTime(request: MigrationRequest, context: RenderContext): string {
  const { spec, isApproved, isPaused } = request;
  const since = isApproved && !isPaused ? request.since : context.now.toISOString();
  const approvals = isApproved ? request.approvals : [];
  const startTime = getNextStartTime({ spec, approvals, since }, context.now, context.schedulePolicy);
  if (startTime === 'never') return 'never: no time is left for it';
  if (startTime <= context.now) return 'now';
  const isOffPeak = spec.start.kind === 'off-peak';
  return `on ${formatDayAndTime(startTime, context)}${isOffPeak ? ', in the next off-peak hours' : ''}`;
}
