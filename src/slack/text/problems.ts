/** The wording of each problem code: what is wrong, what to do next, and the all-clear. */

import type { ActionKind } from '../../domain/request/events.ts';
import { getUrgency, listProblemActions, mayNeedHandOff } from '../../domain/status/advice.ts';
import { getProblemOcp, type Problem, type ProblemCode } from '../../domain/status/problem.ts';
import { isRetriedAutomatically, PROBLEMS } from '../../domain/status/problem-rules.ts';
import { isOverride } from '../../domain/status/recovery-status.ts';
import {
  isAtRisk,
  isUnmanaged,
  listActiveClusters,
  listClustersInPhase,
  listMigrationClusters,
  listUnsettledClusters,
  type RequestStatus,
} from '../../domain/status/status.ts';
import { ACTION_TEXTS, formatButtonReference } from './actions.ts';
import { formatTime, formatTimeAgo } from './dates.ts';
import { formatFailure } from './failures.ts';
import { formatMissingBackups } from './follow-ups.ts';
import { SEVERITY_ICONS } from './icons.ts';
import { formatHosts, formatOcpLink, formatTaskLink } from './links.ts';
import {
  formatClusters,
  formatCount,
  formatNames,
  formatSubtaskName,
  joinItems,
  selectPlural,
} from './lists.ts';
import { compact, type TextParts } from './mrkdwn.ts';
import {
  DELETE_WARNING,
  formatActNow,
  formatCanWait,
  formatSteps,
  formatWaitLimit,
  listReleaseSteps,
  OLD_RECORD_WARNING,
} from './next-step.ts';
import type { RequestView } from './view-context.ts';

/** The wording of a problem, in mrkdwn. `nextStep` has several lines, and the first says who must act and when. */
export interface ProblemText {
  readonly problem: string;
  readonly nextStep: string;
}

/** The description is in sentences. Each step and each warning gets a line. */
type Explanation = [description: TextParts, steps: TextParts, warnings?: TextParts];
type ProblemWith<Code extends ProblemCode> = Problem & { readonly code: Code };
type Phrases = ReturnType<typeof createPhrases>;

interface ProblemWording<Code extends ProblemCode = ProblemCode> {
  describe(problem: ProblemWith<Code>, phrases: Phrases): Explanation;
  /** Says what has changed when the problem is over, if there is more to say than that it is resolved. */
  allClear?(subject: { readonly ocp: string | undefined; readonly names: string }): string;
}

const NO_RESTART = 'That does not stop or restart the database.';
const CHECK_MOVEOUT = "Run `/moveout doctor`, and ask Moveout's administrator to check its log.";

const PROBLEM_TEXTS: { readonly [Code in ProblemCode]: ProblemWording<Code> } = {
  'preflight-failed': {
    describe: ({ task }, { names, detail, ocpLink, taskLink, retry, alternative }) => [
      [detail || `A preflight check of ${names} failed.`],
      [
        `Open ${task ? taskLink : ocpLink}, and see what blocks ${names}. Let any running task finish.`,
        retry,
        alternative,
      ],
    ],
  },
  rejected: {
    describe: ({ ocp, operation }, { names, detail, ocpLink, retry, alternative }) => [
      [`OCP ${ocp} did not accept the ${operation} of ${names}.`, detail],
      [`Fix what ${ocpLink} reported.`, retry, alternative],
    ],
  },
  'credentials-rejected': {
    describe: ({ ocp, failure }, { names, detail, retryButton, alternative }) => [
      [`OCP ${ocp} cannot take over ${names} with the current credentials.`, detail],
      [
        retryButton &&
          `Click ${retryButton} and ${failure?.kind === 'wrong-ssh-credential' ? 'choose a working SSH credential' : 'enter the correct password'}.`,
        // The other OCP would ask for the same password.
        failure?.kind === 'wrong-proxyro-password'
          ? 'If you do not know that password, see `docs/runbook.md`.'
          : alternative,
      ],
    ],
  },
  'record-exists': { describe: describeOldRecord },
  'host-offline': {
    describe(problem, { failedAt, hostList, taskLink, retry, alternative }) {
      const { hosts } = problem;
      const subject = selectPlural(
        hosts.length,
        `Host ${formatNames(hosts)} is`,
        `Hosts ${formatNames(hosts)} are`,
      );
      return [
        [`${subject} offline, so the ${nameTask(problem)} failed${failedAt}. See ${taskLink}.`],
        [`Start ${hostList(hosts)}.`, retry, alternative],
      ];
    },
  },
  'clock-skew': {
    describe: ({ ocp, task }, { names, detail, failedHosts, ocpLink, taskLink, retry, alternative }) => [
      [`The clock check of ${task ? taskLink : ocpLink} failed for the hosts of ${names}.`, detail],
      [
        `Check the time on ${failedHosts || 'these hosts'}. ${formatClockCheckAdvice(ocp)}`,
        retry,
        alternative,
      ],
    ],
  },
  'host-check-failed': {
    describe: ({ ocp }, { names, detail, failedHosts, taskLink, retry, alternative }) => [
      [`OCP ${ocp} could not add ${failedHosts || 'the hosts'} for ${names}.`, detail],
      [
        `Open ${taskLink}, and fix the cause in its log. If it names none, the network may be blocking OCP's clock check.`,
        retry,
        alternative,
      ],
    ],
  },
  'task-failed': {
    describe(problem, { detail, failedAt, failedHosts, taskLink, retry, alternative }) {
      const { subtasks, ocp } = problem;
      const names = [...new Set(subtasks.map(({ name }) => name))].map((name) => formatSubtaskName({ name }));
      const steps =
        names.length > 0 && `Failed step: ${joinItems(names, 3)}${failedHosts && ` on ${failedHosts}`}.`;
      return [
        [`The ${nameTask(problem)} task in OCP ${ocp} failed${failedAt}.`, steps, detail],
        [`Open ${taskLink}, and fix the cause.`, retry, alternative],
      ];
    },
  },
  'task-rolled-back': {
    describe: ({ operation, ocp }, { taskLink, retryButton, alternative }) => [
      [`The ${operation} task was rolled back or aborted in OCP ${ocp}, but not by Moveout.`],
      [
        `Open ${taskLink}, and find out who stopped it and why.`,
        retryButton && `If the ${operation} is still wanted, click ${retryButton}.`,
        alternative,
      ],
    ],
  },
  'outcome-unknown': {
    describe({ ocp, operation }, { names, button, ocpLink, limit }) {
      const resendButton = button('resend');
      return [
        [`OCP ${ocp} did not respond to the ${operation} request, and shows no task for it.`],
        [
          `In ${ocpLink}, look in the Task Center for a ${operation} task for ${names}. If one appears, Moveout resumes by itself.`,
          resendButton && `If there is none by ${limit}, choose ${resendButton} from the ⋯ menu.`,
        ],
      ];
    },
    allClear: ({ ocp }) => `Moveout has found out what happened to its request in OCP ${ocp}.`,
  },
  'listing-mismatch': {
    describe: ({ operation, ocp }, { names, detail, ocpLink, escalate }) => [
      detail
        ? [detail, 'The migration ends once the cluster is RUNNING, STOPPED or UNAVAILABLE.']
        : [
            `The ${operation} task in OCP ${ocp} has finished, but OCP's cluster list ${operation === 'takeover' ? 'does not show the cluster as managed' : 'still shows the cluster'}.`,
          ],
      [
        `Check the state of ${names} in ${ocpLink}. Moveout resumes as soon as it is listed as expected.`,
        escalate,
      ],
    ],
    allClear: ({ ocp }) => `OCP ${ocp}'s cluster list now shows the expected state.`,
  },
  'ocp-unreachable': {
    describe: describeUnreachableOcp,
    allClear: ({ ocp }) => `Moveout can read OCP ${ocp} again.`,
  },
  'ocp-inconclusive': {
    describe: describeInconclusiveOcp,
    allClear: ({ ocp }) => `OCP ${ocp} gives a clear answer again.`,
  },
  'non-ocp-failure': { describe: (_, { detail, manualLimit }) => [[detail], [CHECK_MOVEOUT, manualLimit]] },
  'hosts-not-deleted': {
    describe: ({ hosts }, { source, names, detail, ocpLink, hostList, escalate }) => [
      [
        `OCP ${source} still lists ${formatCount(hosts.length, 'host')} of ${names}, so the takeover has not started.`,
        detail,
      ],
      [
        `In ${ocpLink}, open the *Hosts* page and delete ${hostList(hosts)} from the inventory. That is safe: the servers keep running, and Moveout then resumes.`,
        escalate,
      ],
      ['*Delete nothing on the Clusters page: that destroys the data.*'],
    ],
    allClear: () => 'The hosts no longer delay the takeover.',
  },
  'hosts-unreadable': {
    describe: ({ hosts }, { source, detail, ocpLink, hostList, escalate }) => [
      [
        `Moveout cannot check whether OCP ${source}'s inventory still lists ${hostList(hosts)}, so the takeover has not started.`,
        detail,
      ],
      [
        `Check that Hosts opens in ${ocpLink}. Moveout resumes as soon as it can read the host list.`,
        escalate,
      ],
    ],
    allClear: () => 'Moveout can read the host list again.',
  },
  'backups-failed': {
    describe: ({ missingBackups }, { status, ocpLink, button }) => [
      [formatMissingBackups(missingBackups, status)],
      [
        button('retry-backups') && `Fix the cause, and click ${button('retry-backups')}.`,
        `If that fails, set up the backups in ${ocpLink}, under Backup & Recovery. Moveout then continues.`,
      ],
    ],
    allClear: ({ names }) => `The backups of ${names} are set up.`,
  },
  'managed-twice': {
    describe: (_, { view, status: { source, target = source } }) => [
      ['Two OCPs can run conflicting tasks on the cluster. Moveout waits until one of them has released it.'],
      listReleaseSteps([source, target], view),
      [DELETE_WARNING],
    ],
    allClear: ({ names }) => `Two OCPs no longer manage ${names} at the same time.`,
  },
  'managed-by-other-ocp': { describe: describeOtherOcp },
  'moved-externally': {
    describe: (_, { names, ocpLink, retryButton, alternativeButton }) => [
      [`Someone moved, renamed or deleted ${names} in an OCP console.`],
      [
        `Check that ${names} accepts connections. If it does not, treat that as a database outage first.`,
        `In ${ocpLink}, look in the Task Center for who made the change, and ask them.`,
        retryButton &&
          `*Click no button until you know that the cluster runs and that no OCP manages it, under any name.* Then click ${retryButton} if the migration is still wanted${alternativeButton ? `, or else ${alternativeButton}` : ''}.`,
      ],
    ],
  },
  'console-task': {
    describe: ({ ocp }, { names, taskLink }) => [
      [`A task for ${names} is running in OCP ${ocp}. Moveout is waiting for its result.`],
      [
        `Open ${taskLink}, and let it finish.`,
        `If its log shows no progress, contact OCP ${ocp}'s administrator.`,
      ],
    ],
  },
  'slow-subtask': {
    describe: ({ subtask, ocp }, { hostList, taskLink }) => [
      [
        subtask
          ? `Step ${formatSubtaskName({ name: subtask.name })}${subtask.host ? ` on ${hostList([subtask.host])}` : ''} has exceeded its time limit in OCP ${ocp}.`
          : `The task in OCP ${ocp} is taking longer than expected.`,
      ],
      [
        `Open ${taskLink}, and read the step's log. The migration continues when the step finishes.`,
        `If the log shows no progress, contact OCP ${ocp}'s administrator now.`,
      ],
    ],
    allClear: ({ ocp }) => `The slow step in OCP ${ocp} has ended.`,
  },
  'no-progress': { describe: describeIdleMigration },
  'storage-failed': {
    describe: (_, { detail, manualLimit }) => [
      [
        'Moveout cannot save its own data, so it cannot start a takeover. A cluster that has moved out stays without monitoring or backups.',
        detail,
      ],
      [
        "Ask Moveout's administrator to fix its storage, which `/moveout doctor` checks. Moveout then resumes by itself.",
        manualLimit,
      ],
    ],
    allClear: () => 'Moveout can save its data again.',
  },
  'internal-error': {
    describe: (_, { manualLimit }) => [
      ['Moveout hit an internal error and keeps retrying.'],
      [CHECK_MOVEOUT, manualLimit],
    ],
    allClear: () => 'The internal error has stopped.',
  },
};

/** Formats a problem and its next step. The text refers only to buttons that the request offers for its migration. */
export function formatProblem(problem: Problem, view: RequestView): ProblemText {
  const { status } = view;
  const wording: ProblemWording = PROBLEM_TEXTS[problem.code];
  const phrases = createPhrases(problem, view);
  const [description, steps, warnings = []] = wording.describe(problem, phrases);
  const retried = problem.retriedAt && `Retried at ${phrases.time(problem.retriedAt)} without success.`;
  const risks = PROBLEMS[problem.code].likely
    .filter((kind) => phrases.button(kind) && isOverride(kind, status))
    .map(
      (kind) =>
        `${SEVERITY_ICONS.warning} *The red button is not safe:* ${ACTION_TEXTS[kind].risk?.(status)}`,
    );
  // The problem may be older than the outage.
  const needsFix = PROBLEMS[problem.code].recommended.length > 0;
  const silentOcp = status.recovery?.ocpsInDoubt.find((ocp) => ocp === getProblemOcp(problem));
  const outageStep =
    needsFix &&
    silentOcp &&
    `OCP ${silentOcp} now gives no clear answer. Check whether ${phrases.ocpLink} is running.`;
  const urgency = getUrgency(problem, status);
  const atRisk = urgency === 'now' ? [] : listUnsettledClusters(status).filter(isAtRisk);
  const precedence =
    atRisk.length > 0 &&
    `*First get* ${formatClusters(atRisk)} *into exactly one OCP, now.* The request's card shows how, below its buttons. As for ${phrases.names}:`;
  const hostIncident =
    urgency !== 'now' &&
    problem.code === 'host-offline' &&
    '*Whoever is on call must check the offline host now*, because the database may lack a replica. As for the migration:';
  const lines =
    urgency === 'automatic'
      ? ['*No one needs to act yet.* Moveout is retrying, and posts an alert if this lasts five minutes.']
      : [
          hostIncident,
          urgency === 'now' ? formatActNow(view) : formatCanWait(view, formatWaitingCost(problem, view)),
          // A reader may follow a step's link without reading further.
          ...warnings,
          formatSteps([outageStep, ...steps]),
          ...risks,
          formatUnansweredRollback(phrases),
          formatButtonWait(problem, status),
        ];
  return {
    problem: compact([...description, retried]).join(' '),
    nextStep: compact([precedence, ...lines]).join('\n'),
  };
}

/** Explains the rollback button while it is unknown whether the source has released the clusters. */
function formatUnansweredRollback({ button, clusters, status, source }: Phrases): string | false {
  const isUnanswered =
    status.recovery?.operation?.kind === 'move-out' &&
    clusters.some(({ management }) => management.kind === 'unknown');
  const rollBack = isUnanswered && button('roll-back');
  return rollBack && `${rollBack} is safe, but fixes nothing until OCP ${source} responds.`;
}

/** Says what happens if no one acts on a problem that puts no cluster at risk. */
export function formatWaitingCost(problem: Problem, view: RequestView): string {
  if (problem.retryUntil !== undefined) {
    const activity = isRetriedAutomatically(problem) ? 'retries by itself' : 'waits';
    return `Moveout ${activity} until ${formatTime(problem.retryUntil, view)}. After that, the migration needs a new request.`;
  }
  const count = listClustersInPhase(view.status, 'queued').filter(
    ({ migrationIndex }) => migrationIndex !== problem.migrationIndex,
  ).length;
  return `Waiting delays this migration${count > 0 ? ` and ${formatCount(count, 'queued cluster')}` : ''}.`;
}

/** Says when a stalled migration gets its buttons; `undefined` unless they now act on another one. */
function formatButtonWait({ state, migrationIndex }: Problem, status: RequestStatus): string | undefined {
  if (state !== 'stalled' || migrationIndex === status.activeMigrationIndex) return undefined;
  const names = formatClusters(listMigrationClusters(status, migrationIndex));
  return `*No button acts on* ${names} *yet.* The buttons for ${names} appear once the problem with ${formatClusters(listActiveClusters(status))} has been dealt with. Do the steps above now, and then those for that problem.`;
}

/** Formats the sentence of an all-clear that says what has changed. The code was stored, so it may be unknown. */
export function formatProblemEnd(
  { code, ocp }: { readonly code: string; readonly ocp?: string | undefined },
  names: string,
): string {
  const wordings: Partial<Record<string, ProblemWording>> = PROBLEM_TEXTS;
  return wordings[code]?.allClear?.({ ocp, names }) ?? `The problem with ${names} is resolved.`;
}

/** Formats the instruction for an OCP whose clock check fails although the clocks agree. */
function formatClockCheckAdvice(ocp: string): string {
  return `If the clocks are correct and your network blocks ping, set OCP ${ocp}'s system parameter \`ocp.host.check.clock-diff.enable\` to false.`;
}

/** Creates the parts that the wordings share. One that refers to a button is `false` if the migration does not have it. */
function createPhrases(problem: Problem, view: RequestView) {
  const { status, spec } = view;
  const { migrationIndex, state, since, failure, task } = problem;
  const clusters = listMigrationClusters(status, migrationIndex);
  const subject = clusters.find(({ key }) => 'cluster' in problem && key === problem.cluster);
  // The description of an ended migration's problem must not depend on what has happened since.
  const hasEnded = clusters.some(({ endedAt }) => endedAt !== undefined);
  const time = (date: string) => (hasEnded ? formatTime : formatTimeAgo)(date, view);
  const ocp = getProblemOcp(problem) ?? findFailureOcp(failure) ?? status.source;
  const hostList = (names: readonly string[]) => formatHosts(names, spec.migrations[migrationIndex]);
  const failedHosts = 'subtasks' in problem ? problem.subtasks.flatMap(({ host }) => host ?? []) : [];
  const button = (kind: ActionKind) =>
    listProblemActions(problem, status).includes(kind) && formatButtonReference(kind, status);
  const retryButton = button(state === 'blocked' ? 'retry-blocked' : 'retry');
  const rollBackButton = !isOverride('roll-back', status) && button('roll-back');
  const forwardButton = !isOverride('roll-forward', status) && button('roll-forward');
  const alternativeButton = rollBackButton || forwardButton;
  const limit = formatWaitLimit(problem.firstStallAt ?? since, view);
  const isUrgent = getUrgency(problem, status) === 'now';
  const ifNotFixed = isUrgent ? `If this is not fixed by ${limit}` : 'If you cannot fix this';
  const escalate = `${ifNotFixed}, contact OCP ${ocp}'s administrator.`;
  return {
    view,
    status,
    source: status.source,
    clusters,
    names: formatClusters(subject === undefined ? clusters : [subject]),
    detail: formatFailure(failure),
    hasEnded,
    time,
    failedAt: since === undefined ? '' : ` at ${time(since)}`,
    limit,
    ocpLink: formatOcpLink(ocp, view),
    taskLink: formatTaskLink(task ?? { ocp }, view),
    hostList,
    failedHosts: hostList([...new Set(failedHosts)]),
    button,
    retryButton,
    alternativeButton,
    retry:
      retryButton &&
      (isRetriedAutomatically(problem)
        ? `Click ${retryButton}, or leave that to Moveout.`
        : `Click ${retryButton}.`),
    alternative: alternativeButton
      ? `${ifNotFixed}, click ${alternativeButton}. ${NO_RESTART}`
      : isUrgent && escalate,
    escalate,
    manualLimit:
      isUrgent &&
      `${ifNotFixed}, look for the cluster in ${formatOcpLink(status.source, view)} and ${formatOcpLink(status.target, view)}. If neither has it, follow "Moveout is down" in Moveout's \`docs/on-call.md\`.`,
  };
}

function findFailureOcp({ ocp, cause }: Problem['failure'] = {}): string | undefined {
  return cause !== undefined && 'ocp' in cause ? cause.ocp : ocp;
}

/** Names the task that failed. A move-out is rolled back within its own task. */
function nameTask({ operation, isReturning }: ProblemWith<'task-failed' | 'host-offline'>): string {
  return operation === 'move-out' && isReturning ? 'rollback' : operation;
}

function describeOldRecord(
  { ocp, failure, isReturning }: ProblemWith<'record-exists'>,
  { names, detail, ocpLink, retry, alternative, alternativeButton }: Phrases,
): Explanation {
  const description = [
    `OCP ${ocp} still has an old record of ${names}, so it cannot take the cluster over.`,
    detail,
  ];
  // OCP documents a harmless deletion only for the status Moved Out ("Migrate a cluster").
  const [cleanup, warning] =
    failure?.cause?.code === 'stale-record' && failure.cause.status === 'moved-out'
      ? [
          `Delete that old record in ${ocpLink}.`,
          '*Deleting anything other than the old record destroys the data.*',
        ]
      : [`Ask OceanBase support how to clear the old record in ${ocpLink}.`, OLD_RECORD_WARNING];
  // A cluster is returning because the other OCP has failed already.
  const steps =
    alternativeButton && !isReturning
      ? [`Click ${alternativeButton}. ${NO_RESTART} Then watch the thread. The old record can wait.`]
      : [cleanup, retry, alternative];
  return [description, steps, [warning]];
}

function describeUnreachableOcp({ ocp }: ProblemWith<'ocp-unreachable'>, phrases: Phrases): Explanation {
  const { status, names, detail, ocpLink, hasEnded } = phrases;
  const dependentCount =
    ocp === status.target && !hasEnded ? listClustersInPhase(status, 'migrated').length : 0;
  return [
    [
      // OCP may well have responded, for example by rejecting the login. The detail says what happened.
      `Moveout cannot read OCP ${ocp}, so the migration of ${names} is waiting.`,
      detail,
      dependentCount > 0 &&
        `The ${formatCount(dependentCount, 'cluster')} already migrated ${selectPlural(dependentCount, 'depends', 'depend')} on OCP ${ocp} too.`,
    ],
    [
      `Check ${ocpLink}, and fix that cause. Moveout then resumes by itself.`,
      formatOutageAdvice(ocp, phrases),
    ],
  ];
}

function describeInconclusiveOcp(problem: ProblemWith<'ocp-inconclusive'>, phrases: Phrases): Explanation {
  const { ocp } = problem;
  const { status, names, detail, ocpLink, button } = phrases;
  const handOffButton = mayNeedHandOff(problem, status) && button('hand-off');
  return [
    [detail, `The migration of ${names} is waiting.`],
    [
      `Check ${names} in ${ocpLink}. Moveout resumes as soon as OCP ${ocp} gives a clear answer.`,
      handOffButton &&
        `Only if its Task Center shows that its last cluster has moved out, and this card still waits, choose ${handOffButton} from the ⋯ menu.`,
      formatOutageAdvice(ocp, phrases),
    ],
  ];
}

/** Another destination helps only if the OCP that is out is the one that should take the clusters over. */
function formatOutageAdvice(ocp: string, { status, clusters, alternative, escalate }: Phrases): string {
  const destination = status.recovery?.isReturning ? status.source : status.target;
  return (ocp === destination && clusters.some(isUnmanaged) && alternative) || escalate;
}

function describeIdleMigration(
  { failure, isAwaitingHosts }: ProblemWith<'no-progress'>,
  { source, names, detail, ocpLink, escalate, manualLimit }: Phrases,
): Explanation {
  const isOcpAtFault = failure?.origin === undefined;
  return [
    [
      `Moveout has seen no progress in the migration of ${names} for more than two minutes.`,
      isOcpAtFault &&
        isAwaitingHosts &&
        `It is waiting to see the hosts deleted from OCP ${source}'s inventory.`,
      detail,
    ],
    [
      `${isOcpAtFault ? `Check ${ocpLink}.` : CHECK_MOVEOUT} Moveout keeps trying, and continues as soon as it can.`,
      isOcpAtFault ? escalate : manualLimit,
    ],
  ];
}

function describeOtherOcp(_: Problem, { view, clusters, names, button, hasEnded }: Phrases): Explanation {
  if (hasEnded)
    return [
      [
        `Someone took a cluster over in an OCP that is not part of this request, which stopped the migration of ${names}.`,
      ],
      [],
    ];
  const elsewhere = clusters.filter(({ management }) => management.kind === 'elsewhere');
  const unmanaged = clusters.filter(isUnmanaged);
  const taken = formatClusters(elsewhere.length > 0 ? elsewhere : clusters);
  const handOff = button('hand-off');
  const management = elsewhere[0]?.management;
  const ocp =
    management?.kind === 'elsewhere' && management.ocp ? formatOcpLink(management.ocp, view) : 'another OCP';
  return [
    [`Someone took ${taken} over in ${ocp}, which is not part of this request.`],
    [
      `Find out whether ${taken} should stay there.`,
      unmanaged.length > 0 &&
        `If so, open Clusters in that OCP and take over ${formatClusters(unmanaged)} too.`,
      handOff && (unmanaged.length > 0 ? `Then click ${handOff}.` : `If so, click ${handOff}.`),
      `If it should not stay, move ${taken} out of that OCP with Migrate Cluster. Moveout then offers to continue.`,
    ],
    [DELETE_WARNING],
  ];
}
