/** A request's card: the headline, labeled facts, one next step, the buttons, and then everything else. */

import type { KnownBlock, SectionBlock } from '@slack/types';
import { uniqBy } from 'es-toolkit';
import type { RequestSpec } from '../../../domain/events/events.ts';
import { isRoutine } from '../../../domain/follow-up/follow-up-rules.ts';
import { describeProblemClusters } from '../../../domain/status/advice.ts';
import { getClusterLabel } from '../../../domain/status/cluster-status.ts';
import type { Problem } from '../../../domain/status/problem.ts';
import { isAboutProxy, omitAwaitedMoveOuts } from '../../../domain/status/proxy-status.ts';
import {
  findHeadlineProblem,
  getProblemSeverity,
  listUrgentFollowUps,
} from '../../../domain/status/severity.ts';
import {
  type ClusterStatus,
  findSetbackIndex,
  isManagedTwice,
  isUnmanaged,
  isWatchedCluster,
  listAffectedClusters,
  listClustersInPhase,
  listMigrationClusters,
  listMisplacedClusters,
  listPlacementFollowUps,
  listPressingFollowUps,
  type RequestStatus,
} from '../../../domain/status/status.ts';
import { formatBackupForecast } from '../../text/backups.ts';
import { buildContextBlock, buildSection, buildSections, type MessageContent } from '../../text/blocks.ts';
import { formatClosure, formatClusterNotes } from '../../text/cluster-notes.ts';
import { formatFullTime, formatTime } from '../../text/dates.ts';
import { formatDecision } from '../../text/decisions.ts';
import {
  formatDatabase,
  formatImpact,
  formatManagement,
  formatPerCluster,
  formatProxyPlan,
  formatStart,
} from '../../text/facts.ts';
import { formatSkippedClusters, formatWarnings } from '../../text/findings.ts';
import {
  formatFollowUpBriefs,
  formatFollowUpItem,
  formatFollowUpSteps,
  groupFollowUps,
  MAX_CARD_FOLLOW_UPS,
  needsChecklist,
} from '../../text/follow-ups.ts';
import { formatHeadline } from '../../text/headline.ts';
import { getStatusIcon } from '../../text/icons.ts';
import { formatClusters, formatCount, joinItems, selectPlural } from '../../text/lists.ts';
import {
  buildMrkdwn,
  compact,
  escapeText,
  formatCode,
  formatMention,
  type TextParts,
  toNotificationText,
} from '../../text/mrkdwn.ts';
import { formatManualOwner } from '../../text/next-step.ts';
import { formatPauseText, formatUpcomingPause } from '../../text/pause.ts';
import { formatProblem } from '../../text/problems.ts';
import {
  formatProgressBar,
  formatProgressLine,
  formatStepProgress,
  hasSeveralMigrations,
} from '../../text/progress-line.ts';
import { formatMoveOutRequest } from '../../text/proxies.ts';
import type { RequestView } from '../../text/view-context.ts';
import { renderCardButtons } from './buttons.ts';

/** What a card depends on besides its request. */
export interface CardOptions {
  /** A notice that no real cluster is affected, as in practice mode. */
  readonly notice?: string | undefined;
  /** Set if the card is shown to only one user, possibly outside the channel. */
  readonly isPrivate?: boolean;
}

type Field = readonly [label: string, value: string];

/** The parts of a card, from top to bottom. The buttons come between `remarks` and `notes`. */
interface CardBody {
  readonly subtitle?: string | undefined;
  readonly fields?: readonly Field[];
  readonly lines?: TextParts;
  readonly remarks?: TextParts;
  readonly notes?: TextParts;
}

/** Keeps the approval card short. Its confirmation and Details have the whole reason. */
const MAX_REASON_LENGTH = 150;
/** Limits the lines above the buttons, and also those below them. */
const TEXT_LIMIT = { maxBlocks: 10 };

/** Renders a request's card. {@link describeRequest} chooses what it says, and this lays that out. */
export function renderCard(view: RequestView, options: CardOptions = {}): MessageContent {
  const { subtitle, fields = [], lines = [], remarks = [], notes = [] } = describeRequest(view);
  const icon = getStatusIcon(view.status);
  const headline = formatHeadline(view);

  const blocks: KnownBlock[] = [
    buildSection(compact([`${icon} *${headline}*`, subtitle]).join('\n')),
    ...renderFields(fields),
    ...buildSections(compact(lines), TEXT_LIMIT),
    ...buildSections(compact(remarks), TEXT_LIMIT),
    renderCardButtons(view.status, options.isPrivate),
    ...buildSections(compact(notes), TEXT_LIMIT),
    buildContextBlock(formatFooter(view, options)),
  ];
  return { text: `${icon} ${toNotificationText(headline)}`, blocks };
}

/** Whether an open request's card lists its follow-ups. It does not while it runs, or has something more urgent to say. */
function hasRoomForFollowUps(status: RequestStatus): boolean {
  return (
    status.phase !== 'running' &&
    status.problems.length === 0 &&
    !(status.phase === 'paused' && status.unapprovedResults.length > 0) &&
    listMisplacedClusters(status).length === 0
  );
}

function renderFields(fields: readonly Field[]): SectionBlock[] {
  if (fields.length === 0) return [];
  return [{ type: 'section', fields: fields.map(([label, value]) => buildMrkdwn(`*${label}*\n${value}`)) }];
}

/** Chooses what the card says below its headline. */
function describeRequest(view: RequestView): CardBody {
  const { status } = view;
  if (status.endedAt !== undefined && findHeadlineProblem(status) === undefined) return describeEnded(view);

  // Applications depend on the OBProxies, so their follow-ups are above the buttons, whatever else the card says.
  const followUps = status.followUps.filter((followUp) => !isAboutProxy(followUp));
  return {
    ...describeMigrations({ ...view, status: { ...status, followUps } }),
    remarks: formatTasks(view, omitAwaitedMoveOuts(status).filter(isAboutProxy)),
  };
}

/** Describes the one thing that matters most: a problem, the approval, an urgent follow-up, a pause, or the progress. */
function describeMigrations(view: RequestView): CardBody {
  const { status } = view;
  const problem = findHeadlineProblem(status);
  if (problem !== undefined) return describeProblem(problem, view);
  if (status.phase === 'awaiting-approval') return describeApproval(view);

  // An urgent follow-up takes the place of the progress. It replaces a pause only if two OCPs manage a cluster.
  const isUrgent = status.severity === 'critical' || listUrgentFollowUps(status).length > 0;
  if (isUrgent && (status.phase !== 'paused' || status.clusters.some(isManagedTwice))) {
    return { ...describeOpenWork(view), notes: [formatProgressLine(view), ...formatOpenNotes(view)] };
  }

  return status.phase === 'paused' ? describePause(view) : describeProgress(view);
}

/** Describes the problem in the headline: its clusters, what is wrong and the next step. The rest goes below the buttons. */
function describeProblem(problem: Problem, view: RequestView): CardBody {
  const { status } = view;
  const text = formatProblem(problem, view);
  return {
    fields: listFacts(describeProblemClusters(problem, status)),
    lines: [`*Problem:* ${text.problem}`, text.nextStep],
    notes: [
      hasSeveralMigrations(status) && formatProgressLine(view),
      formatManualOwner(listMisplacedClusters(status), view),
      ...formatTasks(view, listPlacementFollowUps(status)),
      ...formatOpenNotes(view),
    ],
  };
}

/**
 * Lists the Database and Managed by fields, or none if Moveout watches none of these clusters.
 *
 * @param unmanagedText Replaces the plain `No OCP`.
 */
function listFacts(clusters: readonly ClusterStatus[], unmanagedText?: string): Field[] {
  if (!clusters.some(isWatchedCluster)) return [];

  const formatManager = (cluster: ClusterStatus) =>
    isUnmanaged(cluster) && unmanagedText !== undefined ? unmanagedText : formatManagement(cluster);
  return [
    ['Database', formatPerCluster(clusters, formatDatabase)],
    ['Managed by', formatPerCluster(clusters, formatManager)],
  ];
}

/** Describes a request that awaits approval: why it was made, when it starts, and what it will do. */
function describeApproval(view: RequestView): CardBody {
  const { spec, status } = view;
  const warnings = formatWarnings(view);
  const start =
    status.startsAt === undefined
      ? formatStart(view, 'As soon as approved', 'After the approval')
      : formatStart(view, formatTime(status.startsAt, view));

  return {
    subtitle: `> ${escapeText(spec.reason, MAX_REASON_LENGTH)}`,
    // A phone stacks fields and gives each label its own line, so these facts are lines.
    lines: [
      warnings.length === 0 ? '✓ The checks have passed.' : '✓ The checks have passed, with warnings.',
      `*Requested by:* ${formatMention(spec.requester)}`,
      `*Starts:* ${start}`,
      status.clusters.length > 1 && formatMigrationOrder(view),
      `*Impact:* ${formatImpact(spec)}`,
      formatHostCounts(spec),
      formatProxyPlan(spec),
      ...formatBackupForecast(spec),
      formatUpcomingPause(view),
      ...formatSkippedClusters(spec),
      ...warnings,
    ],
  };
}

/** Counts the hosts that are deleted and those that stay, each once even if clusters share it. Details has their names. */
function formatHostCounts({ migrations, source }: RequestSpec): string {
  const countHosts = (list: 'hostsToDelete' | 'retainedHosts') =>
    uniqBy(
      migrations.flat().flatMap((cluster) => cluster[list]),
      ({ id }) => id,
    ).length;
  const deleted = countHosts('hostsToDelete');
  const retained = countHosts('retainedHosts');

  return compact([
    `*Hosts:* Moveout deletes ${deleted === 0 ? 'no hosts' : formatCount(deleted, 'host')} from OCP ${source}'s inventory.`,
    deleted > 0 && selectPlural(deleted, 'The server keeps running.', 'The servers keep running.'),
    retained > 0 &&
      `${formatCount(retained, 'host')} ${selectPlural(retained, 'stays', 'stay')} in OCP ${source}.`,
  ]).join(' ');
}

/** Lists the clusters as they move out: in each migration, the standbys and then their primary. */
function formatMigrationOrder({ spec }: RequestView): string {
  const names = spec.migrations.flatMap((clusterSpecs) =>
    clusterSpecs.map((clusterSpec, index) => {
      const name = formatCode(getClusterLabel(spec, clusterSpec));
      return index < clusterSpecs.length - 1 ? `${name} (standby)` : name;
    }),
  );
  return `*In this order:* ${joinItems(names)}`;
}

/** Describes a request that is running or waiting, with no problem in its headline. */
function describeProgress(view: RequestView): CardBody {
  const { status } = view;
  const notes = [...formatFollowUpSteps(view), ...formatOpenNotes(view)];

  // While Moveout waits for the requester to move OBProxies out, the card says how to do that.
  if (status.proxyWait !== undefined) {
    return {
      lines: formatMoveOutRequest(view),
      notes: [hasSeveralMigrations(status) && formatProgressLine(view), ...notes],
    };
  }

  // Several migrations are only counted. The thread has their steps.
  if (hasSeveralMigrations(status)) {
    return { lines: [`${formatProgressBar(status.progress)} ${formatProgressLine(view)}`], notes };
  }

  // A single migration shows its step. Its cluster is unmanaged on the way, so the card says what that means.
  const unmanagedText =
    status.target === undefined ? 'No OCP: no monitoring or backups' : 'No OCP until the takeover finishes';
  return {
    subtitle: status.phase === 'running' ? formatStepProgress(view) : undefined,
    fields: listFacts(status.clusters, unmanagedText),
    notes,
  };
}

/** Describes a pause. If a rollback or a hand-off has caused it, the facts are about that migration's clusters alone. */
function describePause(view: RequestView): CardBody {
  const { status } = view;
  const setback = listMigrationClusters(status, findSetbackIndex(status));
  const clusters =
    setback.length > 0 ? setback : listClustersInPhase(status, 'migrated', 'moved-out', 'queued');
  return {
    fields: listFacts(clusters),
    lines: [formatPauseText(view)],
    notes: [hasSeveralMigrations(status) && formatProgressLine(view), ...formatOpenNotes(view)],
  };
}

/** Formats what an open request has to say about anything other than its headline. */
function formatOpenNotes(view: RequestView): TextParts {
  const { status } = view;
  const mainProblem = findHeadlineProblem(status);
  const otherProblems = status.problems.filter(
    (problem) => problem !== mainProblem && problem.state !== 'blocked',
  );

  return [
    ...otherProblems.map((problem) => formatOtherProblem(problem, view)),
    formatUpcomingPause(view),
    ...formatClusterNotes(view),
    formatClosure(view),
    ...(hasRoomForFollowUps(status) ? formatTopFollowUps(view, formatTasks) : []),
  ];
}

/** Mentions a problem that is not in the headline. Its next step is left to its alert, so that the card has only one. */
function formatOtherProblem(problem: Problem, view: RequestView): string {
  const names = formatClusters(listMigrationClusters(view.status, problem.migrationIndex));
  const icon = getStatusIcon({ ...view.status, severity: getProblemSeverity(problem, view.status) });
  return `${icon} The migration of ${names} also has a problem. ${formatProblem(problem, view).problem}`;
}

function formatTasks(view: RequestView, followUps: RequestStatus['followUps']): string[] {
  return groupFollowUps(followUps).map((group) => formatFollowUpItem(group, view));
}

/**
 * Formats the few follow-ups that the card has room for.
 *
 * @param format Words them with their instructions. It is not used if those are left to the thread's checklist.
 */
function formatTopFollowUps(view: RequestView, format: typeof formatTasks = formatFollowUpSteps): TextParts {
  const { status } = view;

  // While a cluster is not in the right OCP, or not only there, the routine follow-ups are left out.
  const hasMisplacedCluster = listPlacementFollowUps(status).length > 0;
  const candidates = hasMisplacedCluster ? listPressingFollowUps(status) : status.followUps;

  // Applications depend on the OBProxies, so their follow-ups are shown even beyond the limit.
  const shown = groupFollowUps(candidates)
    .filter(([followUp], index) => index < MAX_CARD_FOLLOW_UPS || isAboutProxy(followUp))
    .flat();

  // The instructions are usually left to the checklist. But someone who is paged opens the card, which must
  // then say what to do.
  const isPaging = status.severity === 'critical' || status.unapprovedResults.length > 0;
  if (needsChecklist(status) && !isPaging) return formatFollowUpBriefs(view, shown);

  return [
    ...format(view, shown),
    shown.length < status.followUps.length && 'The thread lists all follow-ups.',
  ];
}

/** Describes an ended request: its open follow-ups, and remarks on how it went. */
function describeEnded(view: RequestView): CardBody {
  // A decision that closes follow-ups has a reason in `detail` if it was an override.
  const overrides = view.status.decisions.filter(({ followUps, detail }) => followUps && detail);

  return {
    ...describeOpenWork(view),
    remarks: [
      ...overrides.slice(-MAX_CARD_FOLLOW_UPS).map((decision) => formatDecision(decision, view)),
      ...formatClusterNotes(view),
      formatClosure(view),
      ...formatSkippedClusters(view.spec),
    ],
  };
}

/** Describes the follow-ups, with the facts about the clusters that need more than routine work. */
function describeOpenWork(view: RequestView): CardBody {
  const { status } = view;
  const misplaced = listMisplacedClusters(status);
  const affected = listAffectedClusters(
    status,
    status.followUps.filter((followUp) => !isRoutine(followUp)),
  );
  return {
    fields: listFacts(misplaced.length > 0 ? misplaced : affected),
    lines: formatTopFollowUps(view),
  };
}

/** Formats the card's small print. Until the approval, it says what is still needed and when the request expires. */
function formatFooter(view: RequestView, { notice }: CardOptions): string {
  const { spec, status } = view;
  const { approval: pendingApproval, approvedBy, id } = status;
  const hasApprovers = approvedBy.length > 0;
  const approvers = hasApprovers && `Approved by ${joinItems(approvedBy.map(formatMention))}`;

  if (pendingApproval !== undefined) {
    const missing = formatCount(pendingApproval.missing, hasApprovers ? 'more approval' : 'approval');
    return compact([
      approvers,
      spec.requiredApprovals > 1 && `Needs ${missing}`,
      `Expires ${formatTime(pendingApproval.expiresAt, view)}`,
      notice && escapeText(notice, 300),
      id,
    ]).join(' · ');
  }

  // Afterward, the card's body no longer has the reason and the requester, so they move here.
  return compact([
    escapeText(spec.reason, 100),
    `Requested by ${formatMention(spec.requester)}`,
    approvers,
    status.endedAt && `Ended ${formatFullTime(status.endedAt, view)}`,
    id,
  ]).join(' · ');
}
