/** The names, links and sentences from which each problem's description and advice are built. */

import { uniq } from 'es-toolkit';
import { listSpecHosts } from '../../domain/cluster/spec-hosts.ts';
import type { ActionKind, MissingBackup } from '../../domain/events/events.ts';
import { listProblemActions, WAIT_LIMIT_MINUTES } from '../../domain/status/advice.ts';
import { getProblemOcp, type Problem, type ProblemCode } from '../../domain/status/problem.ts';
import { isOverride } from '../../domain/status/recovery-status.ts';
import { getProblemSeverity, isEndangering } from '../../domain/status/severity.ts';
import { type ClusterStatus, listMigrationClusters, type RequestStatus } from '../../domain/status/status.ts';
import { formatButtonReference } from './actions.ts';
import { formatStandbyRule, formatTakeoverClick, TAKEOVER_ADVICE } from './console-operations.ts';
import { formatTime } from './dates.ts';
import { findEntryAdvice } from './entry-advice.ts';
import { formatFailureWithoutRemedy } from './failures.ts';
import { formatHosts, formatOcpLink, formatTaskLink } from './links.ts';
import { formatClusters, formatNames, formatTarget } from './lists.ts';
import type { TextPart, TextParts } from './mrkdwn.ts';
import { DELETE_WARNING, formatRecordRule } from './next-step.ts';
import { formatMissingBackups } from './strategies.ts';
import type { RequestView } from './view-context.ts';

/**
 * What to do, and a warning that gets a line of its own. All parts are sentences. The steps are one action and at most
 * one alternative.
 */
export type Advice = [steps: TextParts, warning?: TextPart];
export type ProblemWith<Code extends ProblemCode> = Problem & { readonly code: Code };

/** The parts of a problem's description, in mrkdwn. None of them changes with the request's status. */
export interface DescriptionPhrases {
  readonly source: string;
  /** The name of the problem's cluster, or else the names of all clusters of its migration. */
  readonly names: string;
  /** Why it happened, in whole sentences. Empty if nothing is known. */
  readonly detail: string;
  readonly ocpLink: string;
  /** A link to the problem's task, or else to the Task Center. */
  readonly taskLink: string;
  /** The hosts on which subtasks have failed. Empty if there are none. */
  readonly failedHosts: string;
  /** Names missing backups, with one line for each reason. */
  readonly formatBackups: (missing: readonly MissingBackup[]) => string;
}

/** What a problem is about. All texts are mrkdwn. */
interface SubjectPhrases extends DescriptionPhrases {
  /** The clusters of the problem's migration. */
  readonly clusters: readonly ClusterStatus[];
  /** What to do about an entry under Clusters, if one is in the way. */
  readonly remedy: string | undefined;
  /** The names of all hosts of the migration. */
  readonly allHosts: string;
  /** Names some hosts of the migration with their addresses. */
  readonly formatHostList: (hostNames: readonly string[]) => string;
}

/** What the reader can do, in mrkdwn. A phrase that refers to a button is `false` if the migration does not have it. */
interface AdvicePhrases {
  readonly formatButton: (kind: ActionKind) => string | false;
  readonly retryButton: string | false;
  /** The button that sends the clusters to the other OCP. */
  readonly alternativeButton: string | false;
  /** The time until which the reader should wait for the problem to end. */
  readonly waitLimit: string;
  /** The sentence that asks for a retry after the fix. */
  readonly retry: string | false;
  /** The sentence that says what to do if the fix does not work. */
  readonly alternative: string | false;
  /** The sentence that sends the reader to the OCP's administrator if the fix does not work. */
  readonly escalate: string;
  /** The sentence that says what to do about a task that makes no progress. */
  readonly ifStuck: string;
  /** How to take the cluster over in the consoles if Moveout cannot. `false` unless the problem is critical. */
  readonly manualTakeover: string | false;
}

/** Everything that the wording of a problem can use. */
export interface ProblemPhrases extends SubjectPhrases, AdvicePhrases {
  readonly view: RequestView;
  readonly status: RequestStatus;
}

export function createProblemPhrases(problem: Problem, view: RequestView): ProblemPhrases {
  return {
    view,
    status: view.status,
    ...createSubjectPhrases(problem, view),
    ...createAdvicePhrases(problem, view),
  };
}

/** Returns the OCP that the phrases refer to: the one that the problem or its failure names, or else the source. */
function getBlamedOcp(problem: Problem, { spec }: RequestView): string {
  return getProblemOcp(problem) ?? findFailureOcp(problem.failure) ?? spec.source;
}

function findFailureOcp({ ocp, cause, kind }: Problem['failure'] = {}): string | undefined {
  // An unrecognized objection to a cluster that is down is probably about that, and users start it in the source.
  if (cause?.code === 'precheck-failed' && cause.isStopped && kind === undefined) return undefined;
  return cause !== undefined && 'ocp' in cause ? cause.ocp : ocp;
}

export function createSubjectPhrases(problem: Problem, view: RequestView): SubjectPhrases {
  const ocpName = getBlamedOcp(problem, view);
  const clusters = listMigrationClusters(view.status, problem.migrationIndex);
  const subject = 'cluster' in problem ? clusters.find(({ key }) => key === problem.cluster) : undefined;

  const clusterSpecs = view.spec.migrations[problem.migrationIndex] ?? [];
  const allHostNames = uniq(clusterSpecs.flatMap(listSpecHosts).map(({ name }) => name));
  const failedSubtasks = 'subtasks' in problem ? problem.subtasks : [];
  const failedHostNames = uniq(failedSubtasks.flatMap(({ host }) => host ?? []));
  const formatHostList = (hostNames: readonly string[]) => formatHosts(hostNames, clusterSpecs);

  return {
    source: view.spec.source,
    clusters,
    names: formatClusters(subject === undefined ? clusters : [subject]),
    detail: formatFailureWithoutRemedy(problem.failure),
    remedy: findEntryAdvice(problem.failure)?.remedy,
    ocpLink: formatOcpLink(ocpName, view),
    taskLink: formatTaskLink(problem.task ?? { ocp: ocpName }, view),
    allHosts: formatNames(allHostNames),
    failedHosts: formatHostList(failedHostNames),
    formatHostList,
    formatBackups: (missing) => formatMissingBackups(missing, view),
  };
}

/** Formats the buttons that answer a problem, and the sentences that say when to use them or whom to ask. */
function createAdvicePhrases(problem: Problem, view: RequestView): AdvicePhrases {
  const ocpName = getBlamedOcp(problem, view);
  const { status } = view;
  const isBlocked = problem.state === 'blocked';

  const offeredActions = listProblemActions(problem, status);
  const formatButton = (kind: ActionKind) =>
    offeredActions.includes(kind) && formatButtonReference(kind, status);
  const retryButton = formatButton(isBlocked ? 'retry-blocked' : 'retry');

  // An override skips a safeguard, so it is never suggested as the alternative to a retry.
  const rollBackButton = !isOverride('roll-back', status) && formatButton('roll-back');
  const rollForwardButton = !isOverride('roll-forward', status) && formatButton('roll-forward');
  const alternativeButton = rollBackButton || rollForwardButton;

  // While a cluster is in danger, the reader gets a time limit for the fix. It counts from the first stall, so
  // that a retry does not extend it.
  const waitingSince = new Date(problem.firstStallAt ?? problem.since ?? view.now);
  const waitLimit = formatTime(new Date(waitingSince.getTime() + WAIT_LIMIT_MINUTES * 60_000), view);
  const ifNotFixed = isEndangering(problem, status)
    ? `If this lasts past ${waitLimit}`
    : 'If you cannot fix this';
  const escalate = `${ifNotFixed}, contact OCP ${ocpName}'s administrator.`;

  // Without such a button, the alternative is to ask for help. A blocked migration has not started, and gets none.
  let alternative: string | false = false;
  if (alternativeButton) alternative = `${ifNotFixed}, click ${alternativeButton}.`;
  else if (!isBlocked) alternative = escalate;

  // The start of an internal error is not recorded, so a clock time would move with each rendering.
  const takeoverTime =
    problem.code === 'internal-error'
      ? `${WAIT_LIMIT_MINUTES} minutes after this error's first alert`
      : `at ${waitLimit}`;

  const hasStandby = listMigrationClusters(status, problem.migrationIndex).length > 1;
  const takeoverAdvice = hasStandby
    ? `${formatStandbyRule(status.source)} ${TAKEOVER_ADVICE}`
    : TAKEOVER_ADVICE;

  const isCritical = getProblemSeverity(problem, status) === 'critical';
  return {
    formatButton,
    retryButton,
    alternativeButton,
    waitLimit,
    retry: retryButton && `Then click ${retryButton}.`,
    alternative,
    escalate,
    ifStuck: `If its log shows no progress, contact OCP ${ocpName}'s administrator.`,
    manualTakeover:
      isCritical &&
      `If neither console lists the cluster ${takeoverTime}${formatRecordRule(view.spec)}, open Hosts in OCP ${status.source} and delete the cluster's remaining hosts from the inventory, except those that run another service or that another OCP lists. Then ${formatTakeoverClick(formatTarget(status))}. ${takeoverAdvice} Finally, set up the backups.\n${DELETE_WARNING}`,
  };
}
