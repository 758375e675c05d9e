/** The paragraphs with which a confirmation describes an action that recovers a stalled migration. */

import { uniq } from 'es-toolkit';
import { listRecordsInTheWay } from '../../../domain/status/recovery-status.ts';
import {
  type ClusterStatus,
  findActiveStall,
  isManagedTwice,
  isUnmanaged,
  listActiveClusters,
  listManagingOcps,
  listWaitingClusters,
  type RequestStatus,
  sortForTakeover,
} from '../../../domain/status/status.ts';
import { formatButtonReference, formatRetriedStep } from '../../text/actions.ts';
import { formatHandOffMoveOut } from '../../text/console-operations.ts';
import { ENTRY_WARNING } from '../../text/entry-advice.ts';
import { formatBackupScope } from '../../text/follow-up-names.ts';
import { formatHosts, formatOcpLink, formatTaskLink } from '../../text/links.ts';
import { formatClusters, formatSubtaskName, joinItems, selectPlural } from '../../text/lists.ts';
import type { TextParts } from '../../text/mrkdwn.ts';
import { DELETE_WARNING, formatRecordRule, formatSteps } from '../../text/next-step.ts';
import { formatConnectionTest } from '../../text/proxies.ts';
import { findReleasableCause, listUndecidedReleaseSteps } from '../../text/release-steps.ts';
import { describeTakeoverRecords } from '../../text/takeover-records.ts';
import type { RequestView } from '../../text/view-context.ts';
import { formatWarning } from '../../text/warning.ts';

export function describeRetry(view: RequestView): TextParts {
  const { status } = view;
  const effect = `Moveout retries the ${formatRetriedStep(status).toLowerCase()} of ${formatActiveClusters(status)}`;
  const operation = status.recovery?.operation;
  if (operation?.taskId === undefined) return [`${effect}.`];
  return [`${effect} (${formatTaskLink({ ...operation, id: operation.taskId }, view)}).`];
}

export function describeResend(view: RequestView): TextParts {
  const { status } = view;
  const { ocp, kind } = status.recovery?.operation ?? {};
  return [
    `Moveout asks ${formatOcpLink(ocp, view)} again for the ${kind} of ${formatActiveClusters(status)}.`,
    '⚠️ *Resend only if its Task Center has no such task.* If the first request did arrive, OCP receives it twice.',
  ];
}

export function describeSkip(view: RequestView): TextParts {
  const { status } = view;
  const { skippableSubtasks: subtasks = [], operation } = status.recovery ?? {};
  const hosts = uniq(subtasks.flatMap(({ host }) => host ?? []));
  const subject = hosts.length === 0 ? 'its host' : formatActiveHosts(hosts, view);
  return [
    `OCP ${operation?.ocp ?? status.source} skips ${joinItems(subtasks.map(formatSubtaskName))}, and the migration of ${formatClusters(listActiveClusters(status))} continues.`,
    `⚠️ *Skip this step only if ${subject} ${hosts.length > 1 ? 'are' : 'is'} permanently lost.* Otherwise, fix the cause and click ${formatButtonReference('retry', status)}.`,
  ];
}

export function describeTakeOverAnyway(view: RequestView): TextParts {
  const { status } = view;
  const hosts = status.recovery?.undeletedHosts ?? [];
  return [
    `OCP ${status.target} takes over ${formatClusters(sortForTakeover(listActiveClusters(status)))}, although OCP ${status.source} may still list ${formatActiveHosts(hosts, view)}.`,
    `⚠️ *Two OCPs will then have agents on ${selectPlural(hosts.length, 'this host', 'these hosts')}.*`,
  ];
}

/** Names the active migration's clusters in the order of its next step, which is a takeover once they have all left. */
function formatActiveClusters(status: RequestStatus): string {
  const clusters = listActiveClusters(status);
  const isTakeover = status.recovery?.operation?.kind === 'takeover' || clusters.every(isUnmanaged);
  return formatClusters(isTakeover ? sortForTakeover(clusters) : clusters);
}

function formatActiveHosts(hosts: readonly string[], { spec, status }: RequestView): string {
  const index = status.activeMigrationIndex;
  const clusterSpecs = index === undefined ? [] : spec.migrations[index];
  return formatHosts(hosts, clusterSpecs);
}

/** Describes Roll Back: how the clusters return to the source, and what becomes of their backups and of a takeover. */
export function describeRollBack(view: RequestView, unreachableOcps: readonly string[]): TextParts {
  const { status } = view;
  const { source } = status;
  const active = listActiveClusters(status);
  const names = formatClusters(active);

  // A cluster that has left needs a takeover by the source, which by then has deleted its backup strategies.
  // Moveout cannot recreate those whose settings it could not read.
  const hasLeftSource = active.some(isUnmanaged);
  const unsavedBackups = active.flatMap(({ label, strategies }) =>
    strategies
      .filter(({ summary }) => summary === undefined)
      .map(({ scope }) => formatBackupScope(label, scope)),
  );

  return [
    hasLeftSource
      ? `OCP ${source} takes over ${formatClusters(sortForTakeover(active))} again, without stopping the database. Monitoring resumes, and Moveout recreates the backup strategies or tells you which to set up.`
      : `Moveout rolls back the move-out, so that OCP ${source} keeps monitoring and backing up ${names}.`,
    ...describeAbortRisks('roll-back', view, unreachableOcps),
    hasLeftSource &&
      unsavedBackups.length > 0 &&
      `You must check the backups of ${joinItems(unsavedBackups)} manually, because Moveout could not read their settings.`,
    formatConnectionTest(active, view, 'Afterward, open'),
    formatQueuePause(status),
  ];
}

/** Warns that turning to the other OCP may meet the record of an earlier abort, and may abort the open takeover too. */
function describeAbortRisks(
  kind: 'roll-back' | 'roll-forward',
  view: RequestView,
  unreachableOcps: readonly string[],
): TextParts {
  const { status } = view;
  const records = listRecordsInTheWay(kind, status);
  const recordWarning = records.length > 0 && formatWarning(describeTakeoverRecords(records));

  // Continuing to the target undoes only a takeover by the source.
  const { kind: operationKind, ocp = '', taskId } = status.recovery?.operation ?? {};
  const isUndone = operationKind === 'takeover' && (kind === 'roll-back' || ocp === status.source);
  if (!isUndone || taskId === undefined || unreachableOcps.includes(ocp)) return [recordWarning];

  const retry = formatButtonReference('retry', status);
  return [
    recordWarning,
    `Moveout first rolls back ${formatTaskLink({ ocp, id: taskId }, view)}. If OCP does not allow that, Moveout aborts the task. An abort cannot be undone, and leaves an entry there with the status Taking Over.`,
    recordWarning
      ? `⚠️ *After an abort, both OCPs may refuse the cluster*, and it stays unmanaged. Fix the cause and click ${retry} instead.`
      : `⚠️ *After an abort, OCP ${ocp} may refuse this cluster* until OceanBase support has cleared the entry. ${ENTRY_WARNING} If you can fix the cause soon, do that and click ${retry} instead.`,
  ];
}

/** Describes continuing as approved: to the target or, if the request has none, just out of the source. */
export function describeRollForward(view: RequestView, unreachableOcps: readonly string[]): TextParts {
  const { status } = view;
  const { source, target, recovery } = status;
  const names = formatClusters(listActiveClusters(status));
  if (target === undefined) {
    return [
      `Moveout moves ${names} out of OCP ${source}, as approved.`,
      '⚠️ *Monitoring stops until the takeover. Backups stay off until someone sets them up again.*',
    ];
  }

  return [
    `Moveout continues migrating ${names} to OCP ${target}, as approved.`,
    ...describeAbortRisks('roll-forward', view, unreachableOcps),
    recovery?.operation?.ocp === source &&
      `⚠️ *Two OCPs may then have agents on the hosts.* If OCP ${source} is unreachable, Moveout does not wait for it to delete them from its inventory.`,
  ];
}

/** Describes a hand-off: the steps that are left to the operator, and what is at risk until they are done. */
export function describeHandOff(view: RequestView): TextParts {
  const { status } = view;
  const active = listActiveClusters(status);
  const names = formatClusters(active);

  const otherManager = findReleasableCause(findActiveStall(status)?.failure);
  const isTakenOver = ({ key, management }: ClusterStatus) =>
    key === otherManager?.cluster ||
    management.kind === 'elsewhere' ||
    (management.kind === 'managed' && management.ocps.some((ocpName) => ocpName !== status.source));
  const awaitingTakeover = active.filter((cluster) => !isTakenOver(cluster));
  const steps = listHandOffSteps(view, awaitingTakeover);

  return [
    `Moveout stops migrating ${names}. You must finish in the OCP consoles:\n${formatSteps(steps)}`,
    DELETE_WARNING,
    awaitingTakeover.length > 0 &&
      `⚠️ *Monitoring and backups of ${formatClusters(awaitingTakeover)} are off from the move-out until you have done these steps.*`,
    formatQueuePause(status),
  ];
}

/**
 * Lists, in order, what an operator must do in the consoles to finish the active migration.
 *
 * @param awaitingTakeover Its clusters that no OCP other than the source is known to manage.
 */
function listHandOffSteps(view: RequestView, awaitingTakeover: readonly ClusterStatus[]): string[] {
  const { status } = view;
  const { source, target } = status;
  const active = listActiveClusters(status);
  const operation = status.recovery?.operation;
  const steps: string[] = [];

  // A hand-off is also the way to keep the cluster in the source, so the approved target is not assumed.
  const conflictingOcps = listConflictingOcps(status);
  if (conflictingOcps.length > 0) {
    const releaseSteps = listUndecidedReleaseSteps(conflictingOcps, view);
    if (awaitingTakeover.length === 0) return releaseSteps;

    // The steps below replace the last one, because they lead to the takeover's whole procedure.
    steps.push(...releaseSteps.slice(0, -1));
  } else if (operation?.taskId !== undefined) {
    steps.push(`Make sure that ${formatTaskLink({ ...operation, id: operation.taskId }, view)} finishes.`);
  }

  // A cluster that is not known to be unmanaged may still need its move-out, unless the release covers that.
  const maybeInSource = awaitingTakeover.filter(({ management }) => management.kind !== 'unmanaged');
  if (maybeInSource.length > 0 && !conflictingOcps.includes(source)) {
    const condition = `If ${formatOcpLink(source, view)} still manages ${formatClusters(maybeInSource)}`;
    const keys = maybeInSource.map(({ key }) => key);
    steps.push(formatHandOffMoveOut(condition, keys, view.spec));
  }

  // A primary and its standbys must end up in the same OCP. If one of them has gone elsewhere, the others follow it.
  if (awaitingTakeover.length > 0) {
    const elsewhere = active.filter(({ management }) => management.kind === 'elsewhere');
    const chosenOcp =
      conflictingOcps.length > 0 ? 'the OCP that keeps the cluster' : formatOcpLink(target, view);
    const destination =
      elsewhere.length > 0 ? `the OCP that manages ${formatClusters(elsewhere)}` : chosenOcp;
    steps.push(
      `If no OCP manages ${formatClusters(sortForTakeover(awaitingTakeover))}${formatRecordRule(view.spec)}, run \`/moveout status\`. Then follow the numbered steps under *Follow-ups* in the thread, for the takeover in ${destination}. They appear once Moveout has seen that no OCP has the cluster, which can take a few minutes.`,
    );
  }

  if (conflictingOcps.length > 0) {
    steps.push('In the OCP that keeps the cluster, import the credentials.');
  }
  steps.push(`Set up any missing backups of ${formatClusters(active)}. A takeover does not restore them.`);
  return steps;
}

/** Lists the OCPs that all manage one of the active migration's clusters. Empty if there is no such cluster. */
function listConflictingOcps(status: RequestStatus): readonly string[] {
  const cluster = listActiveClusters(status).find(isManagedTwice);
  if (cluster !== undefined) return listManagingOcps(cluster.management);

  // While the source has a cluster, only a blocker tells of a third OCP.
  const cause = findReleasableCause(findActiveStall(status)?.failure);
  return cause === undefined ? [] : [cause.ocp, cause.manager];
}

/** Says that the clusters that have not started will wait for Resume; `undefined` if there are none. */
export function formatQueuePause(status: RequestStatus): string | undefined {
  const waiting = listWaitingClusters(status);
  if (waiting.length === 0) return undefined;
  return `${formatClusters(waiting)} will wait in OCP ${status.source} until someone resumes the request.`;
}
