/** The confirmation modals behind a card's buttons. Each says what its button does, and what that risks. */

import type { KnownBlock } from '@slack/types';
import { uniq } from 'es-toolkit';
import type { ActionKind } from '../../../domain/events/events.ts';
import { choosesDestination } from '../../../domain/migration/migration.ts';
import { listRivalOcps } from '../../../domain/status/recovery-status.ts';
import {
  type ClusterStatus,
  findActiveStall,
  isManagedTwice,
  isUnmanaged,
  listActiveClusters,
  listClustersInPhase,
  listWaitingClusters,
  type RequestStatus,
} from '../../../domain/status/status.ts';
import { formatButtonReference, formatRetriedStep } from '../../text/actions.ts';
import { formatBackupForecast } from '../../text/backups.ts';
import { buildCheckbox, buildSections, buildTextInput } from '../../text/blocks.ts';
import { formatTime } from '../../text/dates.ts';
import { formatExpectedDuration, formatImpact, formatProxyPlan, formatStart } from '../../text/facts.ts';
import { formatSkippedClusters, formatWarnings } from '../../text/findings.ts';
import { formatBackupScope } from '../../text/follow-up-names.ts';
import { formatChecklistLines, formatFollowUpParagraph } from '../../text/follow-ups.ts';
import { formatHosts, formatOcpLink, formatTaskLink } from '../../text/links.ts';
import {
  formatClusters,
  formatCount,
  formatOcps,
  formatSubtaskName,
  joinItems,
  selectPlural,
} from '../../text/lists.ts';
import { compact, escapeText, formatMention, type TextParts } from '../../text/mrkdwn.ts';
import { DELETE_WARNING, formatSteps, listReleaseSteps } from '../../text/next-step.ts';
import { CANARY_NOTICE } from '../../text/pause.ts';
import { formatConnectionTest, formatRestartWarning } from '../../text/proxies.ts';
import type { RequestView } from '../../text/view-context.ts';

/** The block ID of the input in which an approver explains a rejection. */
export const REASON_BLOCK_ID = 'reason';

/** The block ID of the checkbox that extends Continue Without Backups to the rest of the request. */
export const REST_BLOCK_ID = 'rest';
export const CONFIRMATION_CLOSE_LABEL = 'Go Back';

/** The actions that keep an OBProxy that has moved out waiting for longer. */
const INTERRUPTIONS: readonly ActionKind[] = ['pause', 'cancel', 'roll-back', 'hand-off'];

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
  // The warnings that another OCP may manage the clusters come before the description of the action.
  const ocpsInDoubt = uniq([...unreachableOcps, ...listRivalOcps(kind, view.status)]);
  const continuesAfterExternalMove =
    (kind === 'retry' || choosesDestination(kind)) &&
    findActiveStall(view.status)?.code === 'moved-externally';
  const paragraphs = compact([
    ocpsInDoubt.length > 0 && formatUnreachableWarning(ocpsInDoubt, view),
    continuesAfterExternalMove &&
      '⚠️ *Continue only if you know that no other OCP manages the cluster.* Moveout cannot see an OCP that is not in its settings.',
    ...DESCRIPTIONS[kind](view, unreachableOcps),
    INTERRUPTIONS.includes(kind) && formatRestartWarning(view),
  ]);

  // An empty line separates the paragraphs.
  const lines = paragraphs.map((text, index) => (index === 0 ? text : `\n${text}`));
  const blocks: KnownBlock[] = buildSections(lines, { maxBlocks: 20 });

  // Two actions also have an input.
  if (kind === 'skip-backups' && listWaitingClusters(view.status).length > 0) {
    blocks.push(
      buildCheckbox(
        { id: REST_BLOCK_ID, label: 'Remaining clusters', optional: true },
        'Also continue if their backups fail',
      ),
    );
  }
  if (kind === 'reject') {
    blocks.push(buildTextInput({ id: REASON_BLOCK_ID, label: 'Reason', multiline: true, max_length: 500 }));
  }
  return blocks;
}

/** The paragraphs that describe each action. */
const DESCRIPTIONS: Readonly<
  Record<ActionKind, (view: RequestView, unreachableOcps: readonly string[]) => TextParts>
> = {
  approve: describeApproval,
  reject: ({ status, spec }) => [
    `${formatStaying(status.clusters, status.source)} ${formatMention(spec.requester)} will see your reason and can submit a new request.`,
  ],
  retry: describeRetry,
  resend: describeResend,
  'take-over-anyway': describeTakeOverAnyway,
  'retry-blocked': ({ status }) => [
    `Moveout repeats the preflight checks for ${formatClusters(listClustersInPhase(status, 'blocked'))}, and starts the migration if they pass.`,
  ],
  'retry-backups': () => ['Moveout sets up the backups that are missing.'],
  'skip-backups': ({ status }) => [
    `⚠️ *The missing backups of ${formatClusters(listActiveClusters(status))} stay off until someone sets them up in OCP ${status.target}.* Moveout can no longer recreate them after this.`,
  ],
  skip: describeSkip,
  'roll-back': describeRollBack,
  'roll-forward': describeRollForward,
  pause: ({ status }) => [
    status.activeMigrationIndex !== undefined &&
      `Moveout first finishes the migration of ${formatClusters(listActiveClusters(status))}.`,
    formatQueuePause(status),
  ],
  resume: describeResume,
  cancel: describeCancellation,
  'hand-off': describeHandOff,
  'close-follow-ups': (view) => [formatChecklistLines(view, formatFollowUpParagraph).join('\n').trimStart()],
};

/** Warns that OCPs without a clear answer may manage the clusters, and says what to make sure of before continuing. */
function formatUnreachableWarning(ocpNames: readonly string[], { status }: RequestView): string {
  // If nothing suggests that the target has the clusters, only a takeover in its console can have put them there.
  const idleTarget = ocpNames.find(
    (ocpName) => ocpName === status.target && !status.recovery?.possibleManagers.includes(ocpName),
  );
  const possibleManagers = ocpNames.filter((ocpName) => ocpName !== idleTarget);

  return compact([
    `⚠️ *Two OCPs could end up managing ${formatClusters(listActiveClusters(status))}*, because Moveout gets no clear answer from ${formatOcps(ocpNames)}.`,
    possibleManagers.length > 0 &&
      `Ask whoever runs ${formatOcps(possibleManagers)}. Continue only if they confirm that their OCP does not manage the cluster, or that they will release it as soon as their OCP is back.`,
    idleTarget && `Do not continue if someone has started a takeover in OCP ${idleTarget}'s console.`,
    'Do not shut down an OCP that gives no answer: it may manage other clusters.',
  ]).join('\n');
}

function formatStaying(clusters: readonly ClusterStatus[], source: string): string {
  const names = formatClusters(clusters);
  return selectPlural(clusters.length, `${names} stays in OCP ${source}.`, `${names} stay in OCP ${source}.`);
}

/** Says that the clusters that have not started will wait for Resume; `undefined` if there are none. */
function formatQueuePause(status: RequestStatus): string | undefined {
  const waiting = listWaitingClusters(status);
  if (waiting.length === 0) return undefined;
  return `${formatClusters(waiting)} will wait in OCP ${status.source} until someone resumes the request.`;
}

/** Describes what an approver agrees to: the clusters and the reason, the facts, and then the warnings. */
function describeApproval(view: RequestView): TextParts {
  const { spec, status } = view;
  const { source, target, clusters } = status;

  // An approver must be able to read every name, so the list is not shortened.
  const names = formatClusters(clusters, clusters.length);
  const goal =
    target === undefined
      ? `Move ${names} out of OCP ${source}.`
      : `Migrate ${names} from OCP ${source} to OCP ${target}.`;

  const hostCount = spec.migrations.flat().flatMap(({ hostsToDelete }) => hostsToDelete).length;
  const facts = compact([
    `*Starts:* ${formatStartAfterApproval(view)}`,
    formatExpectedDuration(view),
    `*Impact:* ${formatImpact(spec)}`,
    formatProxyPlan(spec),
    ...formatBackupForecast(spec),
    hostCount > 0 &&
      `*Hosts:* Moveout deletes ${formatCount(hostCount, 'host')} from OCP ${source}'s inventory. The servers keep running.`,
    spec.exportedInConsole
      ? `*Passwords:* ${formatMention(spec.requester)} confirmed the export. Moveout cannot verify it.`
      : `*Passwords:* ${formatMention(spec.requester)} receives them in an encrypted file.`,
  ]);

  return [
    `${goal}\n> ${escapeText(spec.reason, 600)}`,
    facts.join('\n'),
    status.isCanaryPending && CANARY_NOTICE,
    ...formatWarnings(view),
    ...formatSkippedClusters(spec),
  ];
}

/** Says when the request starts if the reader approves it. */
function formatStartAfterApproval(view: RequestView): string {
  const { startsAt, approval } = view.status;
  if (startsAt !== undefined) return formatStart(view, formatTime(startsAt, view));

  const missingAfterThis = approval === undefined ? 0 : approval.missing - 1;
  if (missingAfterThis > 0)
    return formatStart(view, `After ${formatCount(missingAfterThis, 'more approval')}`);
  return formatStart(view, 'As soon as you approve', 'After your approval');
}

/** Describes Resume: which clusters follow, and when. After downtime, it first warns of a missed cancellation. */
function describeResume(view: RequestView): TextParts {
  const { status, spec } = view;
  const queued = listClustersInPhase(status, 'queued');
  const blocked = listClustersInPhase(status, 'blocked');
  const start =
    status.startsAt === undefined
      ? formatStart(view, 'starts now', 'starts later')
      : `is scheduled for ${formatTime(status.startsAt, view)}`;

  return [
    status.pause?.reason === 'downtime' &&
      `⚠️ Moveout may have missed a cancellation. Read the thread or ask ${formatMention(spec.requester)} before you resume.`,
    queued.length > 0 && `The request resumes with ${formatClusters(queued)}. The next migration ${start}.`,
    blocked.length > 0 && `${formatClusters(blocked)} will start once the preflight checks pass.`,
    status.isCanaryPending && queued.length + blocked.length > 1 && CANARY_NOTICE,
    formatExpectedDuration(view),
  ];
}

function describeCancellation({ status }: RequestView): TextParts {
  const active = listActiveClusters(status);
  return [
    `${formatStaying(listWaitingClusters(status), status.source)} To migrate later, you need a new request.`,
    active.length > 0 &&
      `This does not stop the migration of ${formatClusters(active)}, which has already started.`,
  ];
}

function describeResend(view: RequestView): TextParts {
  const { status } = view;
  const { ocp, kind } = status.recovery?.operation ?? {};
  return [
    `Moveout asks ${formatOcpLink(ocp, view)} again for the ${kind} of ${formatClusters(listActiveClusters(status))}.`,
    '⚠️ *Resend only if its Task Center has no such task.* If the first request did arrive, OCP receives it twice.',
  ];
}

function formatActiveHosts(hosts: readonly string[], { spec, status }: RequestView): string {
  const index = status.activeMigrationIndex;
  const clusterSpecs = index === undefined ? [] : spec.migrations[index];
  return formatHosts(hosts, clusterSpecs);
}

function describeTakeOverAnyway(view: RequestView): TextParts {
  const { status } = view;
  const hosts = status.recovery?.undeletedHosts ?? [];
  return [
    `OCP ${status.target} takes over ${formatClusters(listActiveClusters(status))}, although OCP ${status.source} may still list ${formatActiveHosts(hosts, view)}.`,
    `⚠️ *Two OCPs will then have agents on ${selectPlural(hosts.length, 'this host', 'these hosts')}.*`,
  ];
}

function describeRetry(view: RequestView): TextParts {
  const { status } = view;
  const effect = `Moveout retries the ${formatRetriedStep(status).toLowerCase()} of ${formatClusters(listActiveClusters(status))}`;
  const operation = status.recovery?.operation;
  if (operation?.taskId === undefined) return [`${effect}.`];
  return [`${effect} (${formatTaskLink({ ...operation, id: operation.taskId }, view)}).`];
}

function describeSkip(view: RequestView): TextParts {
  const { status } = view;
  const { skippableSubtasks: subtasks = [], operation } = status.recovery ?? {};
  const hosts = uniq(subtasks.flatMap(({ host }) => host ?? []));
  const subject = hosts.length === 0 ? 'its host' : formatActiveHosts(hosts, view);
  return [
    `OCP ${operation?.ocp ?? status.source} skips ${joinItems(subtasks.map(formatSubtaskName))}, and the migration of ${formatClusters(listActiveClusters(status))} continues.`,
    `⚠️ *Skip this step only if ${subject} ${hosts.length > 1 ? 'are' : 'is'} permanently lost.* Otherwise, fix the cause and click ${formatButtonReference('retry', status)}.`,
  ];
}

/** Describes Roll Back: how the clusters return to the source, and what becomes of their backups and of a takeover. */
function describeRollBack(view: RequestView, unreachableOcps: readonly string[]): TextParts {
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

  // A takeover task is undone first, unless its OCP does not respond.
  const operation = status.recovery?.operation;
  const takeoverTaskLink =
    operation?.kind === 'takeover' &&
    operation.taskId !== undefined &&
    !unreachableOcps.includes(operation.ocp)
      ? formatTaskLink({ ...operation, id: operation.taskId }, view)
      : undefined;

  return [
    hasLeftSource
      ? `OCP ${source} takes over ${names} again, without stopping the database. Monitoring resumes, and Moveout recreates the backup strategies or tells you which to set up.`
      : `Moveout rolls back the move-out, so that OCP ${source} keeps monitoring and backing up ${names}.`,
    takeoverTaskLink !== undefined &&
      `Moveout first rolls back ${takeoverTaskLink}. If OCP does not allow that, Moveout aborts the task. An abort cannot be undone, and leaves an old record there with the status Taking Over.`,
    hasLeftSource &&
      unsavedBackups.length > 0 &&
      `You must check the backups of ${joinItems(unsavedBackups)} manually, because Moveout could not read their settings.`,
    formatConnectionTest(active, view, 'Afterward, open'),
    formatQueuePause(status),
  ];
}

/** Describes continuing as approved: to the target or, if the request has none, just out of the source. */
function describeRollForward({ status }: RequestView): TextParts {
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
    recovery?.operation?.ocp === source &&
      `⚠️ *Two OCPs may then have agents on the hosts.* If OCP ${source} is unreachable, Moveout does not wait for it to delete them from its inventory.`,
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

  // If two OCPs manage a cluster, one of them must release it. Otherwise, the task that was started must finish.
  if (active.some(isManagedTwice)) {
    steps.push(...listReleaseSteps(compact([source, target]), view));
  } else if (operation?.taskId !== undefined) {
    steps.push(`Make sure that ${formatTaskLink({ ...operation, id: operation.taskId }, view)} finishes.`);
  }

  // A cluster that is not known to be unmanaged may still need its move-out.
  const maybeInSource = awaitingTakeover.filter(({ management }) => management.kind !== 'unmanaged');
  if (maybeInSource.length > 0) {
    steps.push(
      `If ${formatOcpLink(source, view)} still lists ${formatClusters(maybeInSource)}, click Migrate Cluster there.`,
    );
  }

  // A primary and its standbys must end up in the same OCP. If one of them has gone elsewhere, the others follow it.
  if (awaitingTakeover.length > 0) {
    const elsewhere = active.filter(({ management }) => management.kind === 'elsewhere');
    const destination =
      elsewhere.length > 0
        ? `the OCP that manages ${formatClusters(elsewhere)}`
        : formatOcpLink(target, view);
    steps.push(
      `If no OCP lists ${formatClusters(awaitingTakeover)}, open Clusters in ${destination} and click Take over Cluster.`,
    );
  }

  steps.push(`Set up any missing backups of ${formatClusters(active)}. A takeover does not restore them.`);
  return steps;
}

/** Describes a hand-off: the steps that are left to the operator, and what is at risk until they are done. */
function describeHandOff(view: RequestView): TextParts {
  const { status } = view;
  const active = listActiveClusters(status);
  const names = formatClusters(active);

  // A cluster counts as taken over once any OCP other than the source manages it.
  const isTakenOver = ({ management }: ClusterStatus) =>
    management.kind === 'elsewhere' ||
    (management.kind === 'managed' && management.ocps.some((ocpName) => ocpName !== status.source));
  const awaitingTakeover = active.filter((cluster) => !isTakenOver(cluster));
  const steps = listHandOffSteps(view, awaitingTakeover);

  return [
    `Moveout stops migrating ${names}. You must finish in the OCP consoles:\n${formatSteps(steps)}`,
    DELETE_WARNING,
    awaitingTakeover.length > 0 &&
      `⚠️ *Monitoring and backups of ${formatClusters(awaitingTakeover)} are off between the move-out and the takeover.*`,
    formatQueuePause(status),
  ];
}
