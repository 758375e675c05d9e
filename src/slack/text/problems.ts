/** The wording of each problem code: what is wrong, and what to do next. */

import { listSpecHosts } from '../../domain/cluster/spec-hosts.ts';
import type { ActionKind } from '../../domain/events/events.ts';
import { listProblemActions, mayNeedHandOff, WAIT_LIMIT_MINUTES } from '../../domain/status/advice.ts';
import { getProblemOcp, type Problem, type ProblemCode } from '../../domain/status/problem.ts';
import { isBriefOutage, isRetriedAutomatically, PROBLEMS } from '../../domain/status/problem-rules.ts';
import { isOverride } from '../../domain/status/recovery-status.ts';
import { getProblemSeverity, isEndangering } from '../../domain/status/severity.ts';
import {
  isAtRisk,
  isUnmanaged,
  listActiveClusters,
  listMigrationClusters,
  listMisplacedClusters,
  type RequestStatus,
} from '../../domain/status/status.ts';
import { formatButtonReference } from './actions.ts';
import { formatTime } from './dates.ts';
import { formatFailure } from './failures.ts';
import { formatHosts, formatOcpLink, formatTaskLink } from './links.ts';
import {
  formatClusters,
  formatNames,
  formatSubtaskName,
  formatTarget,
  joinItems,
  selectPlural,
} from './lists.ts';
import { compact, type TextParts } from './mrkdwn.ts';
import { DELETE_WARNING, formatNextStep, listReleaseSteps, OLD_RECORD_WARNING } from './next-step.ts';
import { formatMissingBackups, listBackupSteps } from './strategies.ts';
import type { RequestView } from './view-context.ts';

/** The wording of a problem, in mrkdwn. `nextStep` includes its label. */
export interface ProblemText {
  readonly problem: string;
  readonly nextStep: string;
}

/** All parts are sentences. The steps are one action and at most one alternative. */
type Explanation = [description: TextParts, steps: TextParts, warning?: string];
type ProblemWith<Code extends ProblemCode> = Problem & { readonly code: Code };
type Phrases = ReturnType<typeof createPhrases>;

type ProblemWording<Code extends ProblemCode> = (problem: ProblemWith<Code>, phrases: Phrases) => Explanation;

const CHECK_MOVEOUT = "Run `/moveout doctor`, and ask Moveout's administrator to check its log.";

const PROBLEM_TEXTS: { readonly [Code in ProblemCode]: ProblemWording<Code> } = {
  'preflight-failed': ({ task }, { names, detail, ocpLink, taskLink, retry, alternative }) => [
    [detail || `A preflight check of ${names} failed.`],
    [
      `Check what blocks the cluster in ${task ? taskLink : ocpLink}, and let any running task finish.`,
      retry,
      alternative,
    ],
  ],
  rejected({ ocp, operation, failure }, { detail, ocpLink, retry, alternative }) {
    // In this case, Moveout itself has held the move-out back.
    if (failure?.cause?.code === 'proxy-in-source') {
      return [[detail], [`Move the OBProxy out in ${ocpLink}.`, retry, alternative]];
    }
    return [
      [`OCP ${ocp} did not accept the ${operation}.`, detail],
      [`Fix what ${ocpLink} reported.`, retry, alternative],
    ];
  },
  'credentials-rejected': ({ ocp, failure }, { names, detail, retryButton, alternative }) => [
    [`OCP ${ocp} needs working credentials for ${names}.`, detail],
    [
      retryButton &&
        `Click ${retryButton} and ${failure?.kind === 'wrong-ssh-credential' ? 'choose a working SSH credential' : 'enter the correct password'}.`,
      // The other OCP would ask for the same password.
      failure?.kind === 'wrong-proxyro-password'
        ? 'If you do not know that password, set a new one only if no OBProxy uses the cluster. Otherwise, ask OceanBase support first, because a change can lock the OBProxy out.'
        : alternative,
    ],
  ],
  'record-exists': describeOldRecord,
  'host-offline': (problem, { hostList, taskLink, retry, alternative }) => [
    [
      `The ${nameTask(problem)} (${taskLink}) failed because ${formatNames(problem.hosts)} ${selectPlural(problem.hosts.length, 'is', 'are')} offline.`,
    ],
    [`Start ${hostList(problem.hosts)}, because a replica may be down.`, retry, alternative],
  ],
  'clock-skew': ({ ocp, task }, { detail, failedHosts, allHosts, ocpLink, taskLink, retry, alternative }) => [
    [`The clock check of ${task ? taskLink : ocpLink} failed.`, detail],
    [
      `Check the time on ${failedHosts || allHosts}.`,
      `Only if your network blocks ping, set OCP ${ocp}'s system parameter \`ocp.host.check.clock-diff.enable\` to false.`,
      retry,
      alternative,
    ],
  ],
  'host-check-failed': ({ ocp }, { detail, failedHosts, taskLink, retry, alternative }) => [
    [`OCP ${ocp} could not add ${failedHosts || 'the hosts'}.`, detail],
    [`Open ${taskLink}, and fix the cause.`, retry, alternative],
  ],
  'task-failed'(problem, { detail, failedHosts, taskLink, retry, alternative }) {
    const names = new Set(problem.subtasks.map(({ name }) => formatSubtaskName({ name })));
    const steps = joinItems([...names], 3);
    return [
      [
        `The ${nameTask(problem)} failed${steps && ` at ${steps}`}${failedHosts && ` on ${failedHosts}`}.`,
        detail,
      ],
      [`Open ${taskLink}, and fix the cause.`, retry, alternative],
    ];
  },
  'task-rolled-back': ({ operation }, { taskLink, retryButton, alternativeButton }) => [
    [`The ${operation} was rolled back or aborted outside Moveout.`],
    [
      `Find out who stopped ${taskLink}, and why.`,
      retryButton && `If the ${operation} is still wanted, click ${retryButton}.`,
      alternativeButton && `Otherwise, click ${alternativeButton}.`,
    ],
  ],
  'outcome-unknown': ({ ocp, operation }, { button, ocpLink, limit }) => [
    [`OCP ${ocp} did not respond to the ${operation} request.`],
    [
      `Look for the ${operation} in the Task Center of ${ocpLink}. If it is there, wait for it.`,
      button('resend') && `If there is none by ${limit}, choose ${button('resend')} from the ⋯ menu.`,
    ],
  ],
  'listing-mismatch': ({ operation, ocp }, { names, detail, ocpLink, escalate }) => [
    [detail || `The ${operation} task has finished, but OCP ${ocp}'s cluster list does not show the result.`],
    [`Check the state of ${names} in ${ocpLink}.`, escalate],
  ],
  'ocp-unreachable': describeUnreachableOcp,
  'ocp-inconclusive': describeInconclusiveOcp,
  'non-ocp-failure': (_, { detail, manualLimit }) => [[detail], [CHECK_MOVEOUT, manualLimit]],
  'hosts-not-deleted': ({ hosts }, { source, detail, ocpLink, hostList }) => [
    [
      `OCP ${source} still lists ${hosts.length} of the cluster's hosts, so the takeover cannot start.`,
      detail,
    ],
    [`On the *Hosts* page of ${ocpLink}, delete ${hostList(hosts)}. Moveout then continues.`],
    '*Never click Delete on the Clusters page: it destroys the data.*',
  ],
  'hosts-unreadable': (_, { source, detail, ocpLink, escalate }) => [
    [`Moveout cannot read OCP ${source}'s host list, so the takeover cannot start.`, detail],
    [`Check that the *Hosts* page opens in ${ocpLink}.`, escalate],
  ],
  'backups-failed': ({ missingBackups }, { view, ocpLink, button }) => [
    [formatMissingBackups(missingBackups, view)],
    listBackupSteps(missingBackups, {
      ocpLink,
      retryButton: button('retry-backups'),
      skipButton: button('skip-backups'),
    }),
  ],
  'managed-twice': (_, { view, status: { source, target = source } }) => [
    ['Two OCPs can run conflicting tasks on the cluster.'],
    listReleaseSteps([source, target], view),
    DELETE_WARNING,
  ],
  'managed-by-other-ocp': describeOtherOcp,
  'moved-externally': (_, { names, ocpLink }) => [
    [`Someone moved, renamed or deleted ${names} in an OCP console.`],
    [
      `Check that the database accepts connections. If not, treat that outage first. Then look in the Task Center of ${ocpLink} for who made the change.`,
    ],
    '*Do not click a button until you know that the cluster runs and that no OCP manages it, under any name.*',
  ],
  'console-task': ({ ocp }, { names, taskLink, ifStuck }) => [
    [`Moveout is waiting for a task on ${names} in OCP ${ocp}.`],
    [`Open ${taskLink}, and do not stop it.`, ifStuck],
  ],
  'slow-subtask': ({ subtask }, { taskLink, ifStuck }) => [
    [`${subtask ? `Step ${formatSubtaskName(subtask)}` : 'The task'} is taking longer than expected.`],
    [`Open ${taskLink}.`, ifStuck],
  ],
  'no-progress': describeIdleMigration,
  'storage-failed': (_, { detail, manualLimit }) => [
    ['Moveout cannot start a takeover, because it cannot save its own data.', detail],
    ["Ask Moveout's administrator to fix its storage.", manualLimit],
  ],
  'internal-error': (_, { manualLimit }) => [
    ['Moveout hit an internal error and keeps retrying.'],
    [CHECK_MOVEOUT, manualLimit],
  ],
};

function explain<Code extends ProblemCode>(problem: ProblemWith<Code>, phrases: Phrases): Explanation {
  const code: Code = problem.code;
  return PROBLEM_TEXTS[code](problem, phrases);
}

/** Formats a problem and its next step. The text refers only to buttons that the request offers for its migration. */
export function formatProblem(problem: Problem, view: RequestView): ProblemText {
  const { status } = view;
  const phrases = createPhrases(problem, view);
  const [description, steps, warning] = explain(problem, phrases);
  const retried = problem.retriedAt && `A retry at ${formatTime(problem.retriedAt, view)} did not help.`;
  // The problem may be older than the outage.
  const outageStep =
    PROBLEMS[problem.code].recommended.length > 0 &&
    status.recovery?.ocpsInDoubt.some((ocp) => ocp === getProblemOcp(problem)) &&
    `First check that ${phrases.ocpLink} is running, because it no longer gives a clear answer.`;
  const atRisk = isEndangering(problem, status) ? [] : listMisplacedClusters(status).filter(isAtRisk);
  const severity = getProblemSeverity(problem, status);
  const ownSteps =
    isBriefOutage(problem) && severity !== 'critical'
      ? ['Wait while Moveout retries. It posts an alert if this lasts five minutes.']
      : [outageStep, ...steps, formatRetryDeadline(problem, view), formatButtonWait(problem, status)];
  const nextStep = formatNextStep(severity, [
    atRisk.length > 0 &&
      `First get ${formatClusters(atRisk)} into exactly one OCP, as the request's card describes.`,
    ...ownSteps,
  ]);
  return {
    problem: compact([...description, retried]).join(' '),
    nextStep: compact([nextStep, warning]).join('\n'),
  };
}

/** Says when Moveout gives a blocked migration up; `undefined` for any other problem. */
export function formatRetryDeadline(problem: Problem, view: RequestView): string | undefined {
  if (problem.retryUntil === undefined) return undefined;
  const activity = isRetriedAutomatically(problem) ? 'retries by itself' : 'waits';
  return `Moveout ${activity} until ${formatTime(problem.retryUntil, view)}, and then gives up.`;
}

/** Says when a stalled migration gets its buttons; `undefined` unless they now act on another one. */
function formatButtonWait({ state, migrationIndex }: Problem, status: RequestStatus): string | undefined {
  if (state !== 'stalled' || migrationIndex === status.activeMigrationIndex) return undefined;
  return `This migration gets its buttons once you have dealt with ${formatClusters(listActiveClusters(status))}.`;
}

/** Creates the parts that the wordings share. One that refers to a button is `false` if the migration does not have it. */
function createPhrases(problem: Problem, view: RequestView) {
  const { status, spec } = view;
  const { migrationIndex, state, since, failure, task } = problem;
  const clusters = listMigrationClusters(status, migrationIndex);
  const subject = clusters.find(({ key }) => 'cluster' in problem && key === problem.cluster);
  const ocp = getProblemOcp(problem) ?? findFailureOcp(failure) ?? status.source;
  const hostList = (names: readonly string[]) => formatHosts(names, spec.migrations[migrationIndex]);
  const failedHosts = 'subtasks' in problem ? problem.subtasks.flatMap(({ host }) => host ?? []) : [];
  const button = (kind: ActionKind) =>
    listProblemActions(problem, status).includes(kind) && formatButtonReference(kind, status);
  const retryButton = button(state === 'blocked' ? 'retry-blocked' : 'retry');
  const rollBackButton = !isOverride('roll-back', status) && button('roll-back');
  const forwardButton = !isOverride('roll-forward', status) && button('roll-forward');
  const alternativeButton = rollBackButton || forwardButton;
  const waitingSince = new Date(problem.firstStallAt ?? since ?? view.now);
  const limit = formatTime(new Date(waitingSince.getTime() + WAIT_LIMIT_MINUTES * 60_000), view);
  const ifNotFixed = isEndangering(problem, status)
    ? `If this lasts past ${limit}`
    : 'If you cannot fix this';
  const escalate = `${ifNotFixed}, contact OCP ${ocp}'s administrator.`;
  return {
    view,
    status,
    source: status.source,
    clusters,
    names: formatClusters(subject === undefined ? clusters : [subject]),
    detail: formatFailure(failure),
    limit,
    ocpLink: formatOcpLink(ocp, view),
    taskLink: formatTaskLink(task ?? { ocp }, view),
    hostList,
    allHosts: formatNames([
      ...new Set(spec.migrations[migrationIndex]?.flatMap(listSpecHosts).map(({ name }) => name)),
    ]),
    failedHosts: hostList([...new Set(failedHosts)]),
    button,
    retryButton,
    alternativeButton,
    retry: retryButton && `Then click ${retryButton}.`,
    alternative: alternativeButton
      ? `${ifNotFixed}, click ${alternativeButton}.`
      : state !== 'blocked' && escalate,
    escalate,
    ifStuck: `If its log shows no progress, contact OCP ${ocp}'s administrator.`,
    manualLimit:
      getProblemSeverity(problem, status) === 'critical' &&
      `If neither console lists the cluster at ${limit}, open Hosts in OCP ${status.source} and delete the cluster's remaining hosts from the inventory, except those that run another service. Then click Take over Cluster in ${formatTarget(status)}, and set up the backups.\n${DELETE_WARNING}`,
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
    alternativeButton && !isReturning ? [`Click ${alternativeButton}.`] : [cleanup, retry, alternative];
  return [description, steps, warning];
}

function describeUnreachableOcp({ ocp }: ProblemWith<'ocp-unreachable'>, phrases: Phrases): Explanation {
  const { target, progress } = phrases.status;
  return [
    // OCP may well have responded, for example by rejecting the login. The detail says what happened.
    [
      `Moveout cannot read OCP ${ocp}.`,
      phrases.detail,
      ocp === target && progress.done > 0 && `The migrated clusters depend on OCP ${ocp} too.`,
    ],
    [
      `Check ${phrases.ocpLink}, and fix the cause. Moveout then continues.`,
      formatOutageAdvice(ocp, phrases),
    ],
  ];
}

function describeInconclusiveOcp(problem: ProblemWith<'ocp-inconclusive'>, phrases: Phrases): Explanation {
  const { ocp } = problem;
  const { status, names, detail, ocpLink, button } = phrases;
  const handOffButton = mayNeedHandOff(problem, status) && button('hand-off');
  return [
    [detail || `OCP ${ocp} gives no clear answer.`],
    [
      `Check ${names} in ${ocpLink}.`,
      handOffButton
        ? `Only if its Task Center shows that its last cluster has moved out, and Moveout still waits, choose ${handOffButton} from the ⋯ menu.`
        : formatOutageAdvice(ocp, phrases),
    ],
  ];
}

/** Another destination helps only if the OCP that is out is the one that should take the clusters over. */
function formatOutageAdvice(ocp: string, { status, clusters, alternative, escalate }: Phrases): string {
  const destination = status.recovery?.isReturning ? status.source : status.target;
  return (ocp === destination && clusters.some(isUnmanaged) && alternative) || escalate;
}

function describeIdleMigration(
  { failure }: Problem,
  { detail, ocpLink, escalate, manualLimit }: Phrases,
): Explanation {
  return [
    ['Moveout has seen no progress for more than two minutes.', detail],
    failure?.origin === undefined ? [`Check that ${ocpLink} works.`, escalate] : [CHECK_MOVEOUT, manualLimit],
  ];
}

function describeOtherOcp(_: Problem, { view, clusters, button }: Phrases): Explanation {
  // The description of an ended migration's problem must not depend on what has happened since.
  if (clusters.some(({ endedAt }) => endedAt !== undefined)) {
    return [['Someone moved a cluster to an OCP that is not part of this request.'], []];
  }
  const elsewhere = clusters.filter(({ management }) => management.kind === 'elsewhere');
  const unmanaged = clusters.filter(isUnmanaged);
  const taken = formatClusters(elsewhere.length > 0 ? elsewhere : clusters);
  const handOff = button('hand-off');
  const management = elsewhere[0]?.management;
  const ocp =
    management?.kind === 'elsewhere' && management.ocp ? formatOcpLink(management.ocp, view) : 'another OCP';
  return [
    [`Someone moved ${taken} to ${ocp}, which is not part of this request.`],
    [
      `Find out whether ${taken} should stay there.`,
      unmanaged.length > 0 &&
        `If so, open Clusters in that OCP and take over ${formatClusters(unmanaged)} too.`,
      handOff && (unmanaged.length > 0 ? `Then click ${handOff}.` : `If so, click ${handOff}.`),
      `If not, move ${taken} out of that OCP with Migrate Cluster.`,
    ],
    DELETE_WARNING,
  ];
}
