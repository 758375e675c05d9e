/** The confirmation modals behind a card's buttons. Each says what happens to this cluster and to the queued ones. */

import type { KnownBlock } from '@slack/types';
import { choosesDestination } from '../../../domain/migration/migration.ts';
import type { ActionKind } from '../../../domain/request/events.ts';
import { listRivalOcps } from '../../../domain/status/recovery-status.ts';
import {
  type ClusterStatus,
  findActiveStall,
  isManagedTwice,
  isUnmanaged,
  listActiveClusters,
  listClustersInPhase,
  listMigrationClusters,
  listWaitingClusters,
  type RequestStatus,
} from '../../../domain/status/status.ts';
import { formatButtonReference } from '../../text/actions.ts';
import { formatBackupForecast } from '../../text/backups.ts';
import { buildCheckbox, buildSections, buildTextInput } from '../../text/blocks.ts';
import { formatTime } from '../../text/dates.ts';
import { formatConnectionMode, formatExpectedDuration, formatImpact } from '../../text/facts.ts';
import { formatSkippedClusters, formatWarnings } from '../../text/findings.ts';
import { formatBackupScope } from '../../text/follow-up-names.ts';
import { formatChecklistLines, formatFollowUpGroup } from '../../text/follow-ups.ts';
import { formatHosts, formatOcpLink, formatTaskLink } from '../../text/links.ts';
import { formatClusters, formatCount, formatSubtaskName, joinItems, selectPlural } from '../../text/lists.ts';
import { compact, escapeText, formatMention, type TextParts } from '../../text/mrkdwn.ts';
import { DELETE_WARNING, formatSteps, listReleaseSteps } from '../../text/next-step.ts';
import { CANARY_NOTICE } from '../../text/pause.ts';
import { hasSeveralMigrations } from '../../text/progress-line.ts';
import type { RequestView } from '../../text/view-context.ts';

/** The block ID of the input in which an approver explains a rejection. */
export const REASON_BLOCK_ID = 'reason';

/** The block ID of the checkbox that extends Continue Without Backups to the rest of the request. */
export const REST_BLOCK_ID = 'rest';
export const CONFIRMATION_CLOSE_LABEL = 'Go Back';

/**
 * Renders the body of an action's confirmation, apart from any takeover inputs.
 *
 * @param unreachableOcps The OCPs that may manage the clusters by now, but did not respond.
 */
export function renderConfirmation(
  kind: ActionKind,
  view: RequestView,
  unreachableOcps: readonly string[] = [],
): KnownBlock[] {
  const ocpsInDoubt = [...new Set([...unreachableOcps, ...listRivalOcps(kind, view.status)])];
  const paragraphs = compact([
    ...ocpsInDoubt.map((ocp) => formatUnreachableWarning(ocp, view)),
    (kind === 'retry' || choosesDestination(kind)) &&
      findActiveStall(view.status)?.code === 'moved-externally' &&
      '⚠️ *Continue only if you know that no other OCP manages the cluster.* Moveout cannot see an OCP that is not in its settings.',
    ...DESCRIPTIONS[kind](view, unreachableOcps),
  ]);
  const blocks = buildSections(
    paragraphs.map((text, index) => (index === 0 ? text : `\n${text}`)),
    { maxBlocks: 20 },
  );
  if (kind === 'skip-backups' && listWaitingClusters(view.status).length > 0)
    return [
      ...blocks,
      buildCheckbox(
        { id: REST_BLOCK_ID, label: 'Remaining clusters', optional: true },
        'Also continue if their backups fail',
      ),
    ];
  if (kind !== 'reject') return blocks;
  return [
    ...blocks,
    buildTextInput({ id: REASON_BLOCK_ID, label: 'Reason', multiline: true, max_length: 500 }),
  ];
}

const DESCRIPTIONS: Readonly<
  Record<ActionKind, (view: RequestView, unreachableOcps: readonly string[]) => TextParts>
> = {
  approve: describeApproval,
  reject: ({ status, spec }) => [
    `${formatStaying(status.clusters, status.source)} ${formatMention(spec.requester)} will see your reason and can submit a new request.`,
  ],
  retry: (view) => [formatRetryEffect(view), formatQueueOutlook(view.status)],
  resend: describeResend,
  'take-over-anyway': describeTakeOverAnyway,
  'retry-blocked': ({ status }) => [
    `Moveout repeats the preflight checks for ${formatClusters(listClustersInPhase(status, 'blocked'))}, and starts the migration if they pass. Other clusters are not affected.`,
  ],
  'retry-backups': () => ['Moveout sets up the backups that are missing.'],
  'skip-backups': ({ status }) => [
    `⚠️ *The missing backups of ${formatClusters(listActiveClusters(status))} stay off until someone sets them up in OCP ${status.target}.* They become follow-ups, and Moveout can no longer recreate them.`,
    formatQueueOutlook(status),
  ],
  skip: describeSkip,
  'roll-back': describeRollBack,
  'roll-forward': describeRollForward,
  pause: ({ status }) => [
    `The migration of ${formatClusters(listActiveClusters(status))} continues to its end.`,
    formatQueuePause(status),
  ],
  resume: describeResume,
  cancel: describeCancellation,
  'hand-off': describeHandOff,
  'close-follow-ups': (view) => [formatChecklistLines(view, formatFollowUpGroup).join('\n')],
};

function formatUnreachableWarning(ocp: string, { status }: RequestView): string {
  const names = formatClusters(listActiveClusters(status));
  const advice =
    ocp === status.target && !status.recovery?.possibleManagers.includes(ocp)
      ? 'Moveout has no takeover open there. Continue unless someone has started one in its console.'
      : `Continue only if OCP ${ocp}'s administrator confirms that it does not, or will release the cluster there as soon as OCP ${ocp} is back.`;
  return `⚠️ *OCP ${ocp} gives no clear answer*, so Moveout cannot check whether it manages ${names}. If it does, two OCPs will manage the same cluster. ${advice} Do not shut down OCP ${ocp}: it may manage other clusters.`;
}

function formatStaying(clusters: readonly ClusterStatus[], source: string): string {
  const names = formatClusters(clusters);
  return selectPlural(clusters.length, `${names} stays in OCP ${source}.`, `${names} stay in OCP ${source}.`);
}

function formatQueuePause(status: RequestStatus): string | undefined {
  const waiting = listWaitingClusters(status);
  if (waiting.length === 0) return undefined;
  return `${formatClusters(waiting)} will stay queued in OCP ${status.source} until someone resumes the request.`;
}

/** Says what happens to the queued clusters once the active migration has succeeded. */
function formatQueueOutlook(status: RequestStatus): string | undefined {
  if (status.pause !== undefined || status.isCanaryPending || status.recovery?.isReturning)
    return formatQueuePause(status);
  const queued = listClustersInPhase(status, 'queued');
  return queued.length === 0 ? undefined : `The request then continues with ${formatClusters(queued)}.`;
}

function describeApproval(view: RequestView): TextParts {
  const { spec, status } = view;
  const { source, target, clusters } = status;
  // An approver must be able to read every name.
  const names = formatClusters(clusters, clusters.length);
  const missingAfterThis = (status.approval?.missing ?? 1) - 1;
  const immediateStart =
    missingAfterThis > 0
      ? `After ${formatCount(missingAfterThis, 'more approval')}`
      : 'As soon as you approve';
  const hostCount = spec.migrations.flat().flatMap(({ hostsToDelete }) => hostsToDelete).length;
  const facts = compact([
    `*Starts:* ${status.startsAt === undefined ? immediateStart : formatTime(status.startsAt, view)}`,
    formatExpectedDuration(view),
    `*Impact:* ${formatImpact(spec)}`,
    formatConnectionMode(spec),
    ...formatBackupForecast(spec),
    hostCount > 0 &&
      `*Hosts:* Moveout deletes ${formatCount(hostCount, 'host')} from OCP ${source}'s inventory. The servers keep running.`,
    spec.exportedInConsole
      ? `*Passwords:* ${formatMention(spec.requester)} confirmed the export. Moveout cannot verify it.`
      : `*Passwords:* ${formatMention(spec.requester)} receives them in an encrypted file.`,
  ]);
  return [
    target === undefined
      ? `Move ${names} out of OCP ${source}.\n> ${escapeText(spec.reason, 600)}`
      : `Migrate ${names} from OCP ${source} to OCP ${target}.\n> ${escapeText(spec.reason, 600)}`,
    facts.join('\n'),
    formatSequence(status),
    ...formatWarnings(view),
    ...formatSkippedClusters(spec),
  ];
}

function formatSequence(status: RequestStatus): string | undefined {
  if (!hasSeveralMigrations(status)) return undefined;
  return status.isCanaryPending ? CANARY_NOTICE : 'The clusters are migrated one after another.';
}

function describeResume(view: RequestView): TextParts {
  const { status, spec } = view;
  const queued = listClustersInPhase(status, 'queued');
  const next = formatClusters(listMigrationClusters(status, queued[0]?.migrationIndex));
  const later = queued.filter(({ migrationIndex }) => migrationIndex !== queued[0]?.migrationIndex);
  const blocked = listClustersInPhase(status, 'blocked');
  return [
    status.pause?.reason === 'downtime' &&
      `⚠️ Moveout may have missed a cancellation. Read the thread or ask ${formatMention(spec.requester)} before you resume.`,
    queued.length > 0 &&
      (status.startsAt === undefined
        ? `The migration of ${next} starts now.`
        : `The migration of ${next} is scheduled for ${formatTime(status.startsAt, view)}.`),
    later.length > 0 &&
      (status.isCanaryPending
        ? 'The request then pauses again, so that you can check the result.'
        : `The request then continues with ${formatClusters(later)}.`),
    blocked.length > 0 && `${formatClusters(blocked)} will start once the preflight checks pass.`,
    formatExpectedDuration(view),
  ];
}

function describeCancellation({ status }: RequestView): TextParts {
  const active = listActiveClusters(status);
  return [
    `${formatStaying(listWaitingClusters(status), status.source)} Migrating later requires a new request and a new approval.`,
    active.length > 0 &&
      `This does not stop the migration of ${formatClusters(active)}, which has already started.`,
    status.clusters.some(({ endedAt }) => endedAt !== undefined) && 'Finished migrations are not affected.',
  ];
}

function describeResend(view: RequestView): TextParts {
  const { status } = view;
  const { ocp, kind } = status.recovery?.operation ?? {};
  return [
    `*Resend only if the Task Center of ${formatOcpLink(ocp, view)} has no ${kind} task for ${formatClusters(listActiveClusters(status))}.* Moveout then sends the ${kind} request again. If the first one has arrived after all, OCP gets two.`,
    formatQueueOutlook(status),
  ];
}

function formatActiveHosts(hosts: readonly string[], { spec, status }: RequestView): string {
  return formatHosts(hosts, spec.migrations[status.activeMigrationIndex ?? -1]);
}

function describeTakeOverAnyway(view: RequestView): TextParts {
  const { status } = view;
  const hosts = status.recovery?.undeletedHosts ?? [];
  return [
    `OCP ${status.target} will take over ${formatClusters(listActiveClusters(status))} although OCP ${status.source}'s inventory may still list ${formatActiveHosts(hosts, view)}. *Two OCPs will then have agents on ${selectPlural(hosts.length, 'this host', 'these hosts')}.*`,
    formatQueueOutlook(status),
  ];
}

function formatRetryEffect(view: RequestView): string {
  const { status } = view;
  const { source, target = source, recovery } = status;
  const active = listActiveClusters(status);
  const names = formatClusters(active);
  const operation = recovery?.operation;
  if (operation?.taskId !== undefined)
    return `Moveout retries the ${recovery?.isReturning ? 'rollback' : operation.kind} of ${names}: ${formatTaskLink({ ...operation, id: operation.taskId }, view)}.`;
  return active.some(isUnmanaged)
    ? `OCP ${recovery?.isReturning ? source : target} tries again to take over ${names}.`
    : `Moveout retries the migration of ${names}.`;
}

function describeSkip(view: RequestView): TextParts {
  const { status } = view;
  const { skippableSubtasks: subtasks = [], operation } = status.recovery ?? {};
  const hosts = [...new Set(subtasks.flatMap(({ host }) => host ?? []))];
  const condition =
    hosts.length === 0
      ? '*Skip this step only if its host is permanently lost.*'
      : `*Skip this step only if ${formatActiveHosts(hosts, view)} ${selectPlural(hosts.length, 'is', 'are')} permanently lost.*`;
  return [
    `${condition} Otherwise, fix the cause and click ${formatButtonReference('retry', status)}.`,
    `OCP ${operation?.ocp ?? status.source} skips ${joinItems(subtasks.map(formatSubtaskName))}, and the migration of ${formatClusters(listActiveClusters(status))} continues.`,
    formatQueueOutlook(status),
  ];
}

function describeRollBack(view: RequestView, unreachableOcps: readonly string[]): TextParts {
  const { status } = view;
  const unsavedBackups = listActiveClusters(status).flatMap(({ label, strategies }) =>
    strategies.flatMap(({ scope, summary }) =>
      summary === undefined ? formatBackupScope(label, scope) : [],
    ),
  );
  const { source, clusters } = status;
  const active = listActiveClusters(status);
  const names = formatClusters(active);
  const operation = status.recovery?.operation;
  return [
    operation?.kind === 'takeover' &&
      operation.taskId !== undefined &&
      !unreachableOcps.includes(operation.ocp) &&
      `Moveout first rolls back ${formatTaskLink({ ...operation, id: operation.taskId }, view)}. If OCP does not allow that, Moveout aborts the task, which cannot be undone. OCP ${operation.ocp} then keeps an old record with the status Taking Over.`,
    active.some(isUnmanaged)
      ? `OCP ${source} takes over ${names} again, and monitoring resumes. That does not stop or restart the database. Moveout recreates the backup strategies there, and lists any that you must set up manually.`
      : `Moveout rolls back the move-out, so that OCP ${source} keeps monitoring and backing up ${names}.`,
    active.some(isUnmanaged) &&
      unsavedBackups.length > 0 &&
      `You must check the backups of ${joinItems(unsavedBackups)} manually, because Moveout could not read their settings.`,
    clusters.length > active.length && 'No other cluster is rolled back.',
    formatQueuePause(status),
  ];
}

function describeRollForward({ status }: RequestView): TextParts {
  const { source, target, recovery } = status;
  const names = formatClusters(listActiveClusters(status));
  const queueOutlook = formatQueueOutlook({ ...status, recovery: undefined });
  if (target === undefined)
    return [
      `Moveout moves ${names} out of OCP ${source}, as approved. *There is then no monitoring and there are no backups until someone performs the takeover.*`,
      queueOutlook,
    ];
  return [
    `Moveout continues migrating ${names} to OCP ${target}, as approved.`,
    recovery?.operation?.ocp === source &&
      `If OCP ${source} is unreachable, Moveout does not wait for it to delete the hosts from its inventory. Two OCPs may then have agents on these hosts.`,
    queueOutlook,
  ];
}

function listHandOffSteps(view: RequestView, awaitingTakeover: readonly ClusterStatus[]): string[] {
  const { status } = view;
  const { source, recovery } = status;
  const active = listActiveClusters(status);
  const backupStep = `Check the backup strategies in the OCP that manages ${formatClusters(active)}.`;
  const managedTwice = active.filter(isManagedTwice);
  const inSource = awaitingTakeover.filter(({ management }) => management.kind !== 'unmanaged');
  // A primary and its standbys must end up in the same OCP.
  const elsewhere = active.filter(({ management }) => management.kind === 'elsewhere');

  const destination =
    elsewhere.length > 0
      ? `the OCP that manages ${formatClusters(elsewhere)}`
      : formatOcpLink(status.target, view);
  const operation = recovery?.operation;
  return compact([
    ...(managedTwice.length > 0 ? listReleaseSteps(compact([source, status.target]), view) : []),
    managedTwice.length === 0 &&
      operation?.taskId !== undefined &&
      `Make sure that ${formatTaskLink({ ...operation, id: operation.taskId }, view)} finishes.`,
    inSource.length > 0 &&
      `If ${formatOcpLink(source, view)} still lists ${formatClusters(inSource)}, use Migrate Cluster there.`,
    awaitingTakeover.length > 0 &&
      `If no OCP lists ${formatClusters(awaitingTakeover)}, open Clusters in ${destination} and click Take over Cluster.`,
    backupStep,
  ]);
}

function describeHandOff(view: RequestView): TextParts {
  const { status } = view;
  const active = listActiveClusters(status);
  const names = formatClusters(active);
  const isTakenOver = ({ management }: ClusterStatus) =>
    management.kind === 'elsewhere' ||
    (management.kind === 'managed' && management.ocps.some((ocp) => ocp !== status.source));
  const awaitingTakeover = active.filter((cluster) => !isTakenOver(cluster));
  const steps = listHandOffSteps(view, awaitingTakeover);
  return [
    `Moveout stops migrating ${names}, and you finish in the OCP consoles:\n${formatSteps(steps)}`,
    DELETE_WARNING,
    awaitingTakeover.length > 0 &&
      `*Between the move-out and the takeover, there is no monitoring and there are no backups for ${formatClusters(awaitingTakeover)}.*`,
    formatQueuePause(status),
  ];
}
