/** The question behind each button of a card: what happens to this cluster, and to those that wait. */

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

/**
 * Empty if no question is needed.
 * `silent`: the OCPs that do not say whether they have the cluster; undefined if none was asked.
 */
export function formatConfirmation(
  action: CardAction,
  request: MigrationRequest,
  about: RenderContext,
  silent?: readonly string[],
): string {
  const scene = createLabelContext(request, about);
  const question =
    CONFIRMATION_TEXTS[action]?.({
      ...scene,
      waitingNotice: ` ${formatWaitingNotice(request)}`,
      wereOcpsQueried: silent !== undefined,
    }) ?? '';
  return [
    ...(silent ?? []).map((ocp) => formatUnreachableWarning(formatOcpName(ocp), scene)),
    question.trim(),
  ]
    .join('\n')
    .trim();
}

function formatUnreachableWarning(
  ocp: string,
  { request, migration: part, migrationName: name, renderContext: about }: LabelContext,
): string {
  const runs = part && areClustersRunning(request, part, about) ? ' The database keeps running.' : '';
  return `${ocp} does not say whether it has ${name}. If it has, or takes it over, two OCPs manage it. End its task for ${name} there first, if you can. Do not switch ${ocp} off: it watches other clusters.${runs}`;
}

/** `wait` begins with a space, or is empty. */
type ConfirmationContext = LabelContext & Readonly<{ waitingNotice: string; wereOcpsQueried: boolean }>;

const CONFIRMATION_TEXTS: Readonly<Partial<Record<CardAction, (scene: ConfirmationContext) => string>>> = {
  // The window shows the terms of the request below this text.
  approve: ({ request, renderContext: about }) => {
    const { migrations, target, pauseAfterFirst, exportedInConsole } = request.spec;
    const isOne = migrations.flat().length === 1;
    const [they, them, their] = isOne ? ['it is', 'it', 'its'] : ['they are', 'them', 'their'];
    const duration = formatEstimatedDuration(request, about);
    const row = migrations.length === 1 ? '' : ', one after another';
    return compact([
      `${formatMigrationHeadline(request, ` ${formatStartTime(request, about)}`)}${row}.`,
      duration && `This takes ${duration}.`,
      pauseAfterFirst && CANARY_NOTICE,
      target === undefined && `Until ${they} taken over, no OCP watches ${them}: alarms and backups are off.`,
      ...formatKnownRisks(request, about),
      !exportedInConsole && `The requester gets ${their} passwords in an encrypted file.`,
    ]).join(' ');
  },
  cancel: ({ request }) => {
    const waiting = listWaitingClusters(request);
    const move = waiting.length === 1 ? 'does not move' : 'do not move';
    return `${formatClusterNames(request.spec, waiting)} ${move}. Nothing else changes.`;
  },
  pause: ({ request, migrationName: name }) => `When ${name} has arrived, ${formatWaitingNotice(request)}`,
  resume: ({ request, renderContext: about, nextMigrationName: next }) => {
    const others = request.migrations.filter(isReadyToStart).length - 1;
    const isAlone = others > 0 && isCanaryPending(request);
    const then = others > 0 && !isAlone ? `, then ${others === 1 ? 'one other' : `${others} others`}` : '';
    const lead = next === '' ? '' : `${next} moves ${formatStartTime(request, about)}${then}.`;
    return compact([
      isPausedAfterDowntime(request) && 'Read the thread first: the move may have been cancelled since.',
      lead,
      isAlone && CANARY_NOTICE,
      ...formatKnownRisks(request, about),
    ]).join(' ');
  },
  retry: ({
    migration: part,
    migrationName: name,
    operationOcpName: asked,
    source,
    targetName: other,
    wereOcpsQueried,
  }) => {
    if (part?.stallReason === 'outcome-unknown')
      return `Press this only if the task list of ${asked} has no task for ${name}. Moveout then starts the move again.`;
    if (part === undefined || !wereOcpsQueried) return '';
    if (part.stallReason === 'hosts-not-deleted')
      return `${other} will take over ${name} although ${source}'s inventory may still list ${formatSortedList(part.history.stall?.hosts ?? [])}. Two OCPs will then have agents on these hosts.`;
    if (part.operation.kind === 'task') return `${asked} tries its task for ${name} again.`;
    return `${part.destination === 'source' ? source : other} tries again to take ${name} over.`;
  },
  skip: ({ request, migration: part, nextMigrationName: next, operationOcpName: asked }) => {
    const steps = part === undefined ? [] : listSkippableSubtasks(part);
    const hosts = [...new Set(steps.flatMap(({ host }) => host ?? []))];
    const lost =
      hosts.length === 0 ? 'its host is' : `${formatSortedList(hosts)} ${hosts.length === 1 ? 'is' : 'are'}`;
    const then = request.isPaused || isCanaryPending(request) || next === '' ? '' : ` Then ${next} follows.`;
    return `Press this only if ${lost} lost for good. ${asked} skips ${steps.map(formatSubtask).join(', ')}, and the move continues.${then}`;
  },
  'roll-back': ({ migrationName: name, source, isUnmanaged, waitingNotice: wait }) =>
    isUnmanaged
      ? `${source} takes ${name} over again and watches it, with its alarms. Moveout sets its backups there, too, and says what is missing.${wait}`
      : `${name} stays in ${source}, with its alarms and backups.${wait}`,
  'roll-forward': ({ request, migration: part, migrationName: name, source, targetName: other }) => {
    if (request.spec.target === undefined) return `${name} moves out of ${source}, as it was approved.`;
    const takeover = `${other} tries again to take ${name} over, as it was approved.`;
    if (part === undefined || part.operation.kind === 'none' || part.operation.intent.ocp !== 'source')
      return takeover;
    return `${takeover} If ${source} is unreachable, Moveout does not wait for it to delete the hosts from its inventory, and two OCPs may then have agents on them.`;
  },
  'hand-off': ({
    migration: part,
    migrationName: name,
    targetName: other,
    operationOcpName: asked,
    isUnmanaged,
    waitingNotice: wait,
  }) => {
    const task =
      part?.operation.kind === 'task' ? `task ${part.operation.id} in the console of ${asked}, then ` : '';
    const first = isUnmanaged
      ? `No OCP watches ${name}: alarms and backups are off until you take it over in the console of ${other}.`
      : `You finish the move of ${name} yourself: ${task}Take Over in the console of ${other}. Between the two no OCP watches it.`;
    return `${first} Moveout no longer moves ${name}.${wait}`;
  },
};

/** `now`, or `on Wednesday 22:00, in the next off-peak hours`: as if it were approved, or continued, now. */
export function formatStartTime(request: MigrationRequest, about: RenderContext): string {
  const { spec, isApproved, isPaused } = request;
  const since = isApproved && !isPaused ? request.since : about.now.toISOString();
  const approvals = isApproved ? request.approvals : [];
  const begin = getNextStartTime({ spec, approvals, since }, about.now, about.times);
  if (begin === 'never') return 'never: no time is left for it';
  if (begin <= about.now) return 'now';
  const isNight = spec.start.kind === 'off-peak';
  return `on ${formatDayAndTime(begin, about)}${isNight ? ', in the next off-peak hours' : ''}`;
}
