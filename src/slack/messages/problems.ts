/** The wording of each problem code: what is wrong, what to do next, and the all-clear. */

import type { ActionKind } from '../../domain/request/events.ts';
import type { Problem, ProblemCode } from '../../domain/status/problem.ts';
import {
  isUnmanaged,
  listActiveClusters,
  listClustersInPhase,
  listMigrationClusters,
  type RequestStatus,
} from '../../domain/status/status.ts';
import { compact, formatCode, type TextParts } from '../blocks/mrkdwn.ts';
import { formatButtonReference } from './actions.ts';
import { formatTime } from './dates.ts';
import { formatFailure } from './failures.ts';
import { SEVERITY_ICONS } from './icons.ts';
import {
  formatClusters,
  formatCount,
  formatNames,
  formatSubtaskName,
  joinItems,
  selectPlural,
} from './lists.ts';
import type { RequestView } from './view-context.ts';

/** The wording of a problem, as whole sentences in mrkdwn. */
export interface ProblemText {
  readonly problem: string;
  readonly nextStep: string;
}

type Explanation = [description: TextParts, nextStep: TextParts];
type ProblemWith<Code extends ProblemCode> = Problem & { readonly code: Code };
type Phrases = ReturnType<typeof createPhrases>;

interface ProblemWording<Code extends ProblemCode = ProblemCode> {
  describe(problem: ProblemWith<Code>, phrases: Phrases): Explanation;
  /** Says what has changed when the problem is over, if there is more to say than that it is resolved. */
  allClear?(subject: { readonly ocp: string | undefined; readonly names: string }): string;
}

/** What to do about a cluster that two OCPs manage. */
export const MANAGED_TWICE_ADVICE =
  "*Never use Delete, which destroys the data.* Choose the OCP that keeps the cluster. In the other OCP's console, use Migrate Cluster, which only releases the cluster from that OCP.";

const PROBLEM_TEXTS: { readonly [Code in ProblemCode]: ProblemWording<Code> } = {
  'preflight-failed': {
    describe: (_, { names, detail, retryButton, retry, giveUp, autoRetry }) => [
      [detail || `A preflight check of ${names} failed.`],
      autoRetry
        ? [autoRetry, retryButton && `If the cause is gone before then, click ${retryButton}.`]
        : ['Fix the cause.', retry, giveUp],
    ],
  },
  rejected: {
    describe: ({ ocp, operation }, { names, detail, retryButton, rollBackButton, autoRetry }) => [
      [`OCP ${ocp} did not accept the ${operation} of ${names}.`, detail],
      [
        retryButton && `If the cause can be fixed now, fix it and click ${retryButton}.`,
        autoRetry,
        rollBackButton && `Otherwise, click ${rollBackButton}.`,
      ],
    ],
  },
  'credentials-rejected': {
    describe: ({ ocp }, { names, detail, retryButton, giveUp }) => [
      [`OCP ${ocp} cannot take over ${names} with the current credentials.`, detail],
      [retryButton && `Click ${retryButton} and enter the credentials again.`, giveUp],
    ],
  },
  'record-exists': { describe: describeOldRecord },
  'host-offline': {
    describe(problem, { failedAt, retry }) {
      const { hosts } = problem;
      const [hostsAre, object] =
        hosts.length === 1
          ? [`Host ${formatNames(hosts)} is`, 'host']
          : [`Hosts ${formatNames(hosts)} are`, 'hosts'];
      return [
        [`${hostsAre} offline, so the ${nameTask(problem)} failed${failedAt}.`],
        [`Start the ${object}.`, retry],
      ];
    },
  },
  'clock-skew': {
    describe: ({ ocp }, { names, detail, retry }) => [
      [`OCP ${ocp}'s clock check failed for the hosts of ${names}.`, detail],
      ["Check the hosts' clocks.", formatClockCheckAdvice(ocp), retry],
    ],
  },
  'host-check-failed': {
    describe: ({ ocp }, { names, detail, retry }) => [
      [`OCP ${ocp} could not add the hosts of ${names}.`, detail],
      [
        `Read the task's log in OCP ${ocp}. If it names no cause, the network may be blocking OCP's clock check. Fix the cause.`,
        retry,
      ],
    ],
  },
  'task-failed': {
    describe(problem, { detail, failedAt, retry, giveUp }) {
      const { subtasks, ocp } = problem;
      const steps = subtasks.length > 0 && `Failed step: ${joinItems(subtasks.map(formatSubtaskName), 3)}.`;
      return [
        [`The ${nameTask(problem)} task in OCP ${ocp} failed${failedAt}.`, steps, detail],
        [`Open the task in OCP ${ocp}'s Task Center, and fix the cause.`, retry, giveUp],
      ];
    },
  },
  'task-rolled-back': {
    describe: ({ operation, ocp }, { retry }) => [
      [`The ${operation} task was rolled back or aborted in OCP ${ocp}, but not by Moveout.`],
      ['Find out who did that, and whether the migration is still wanted.', retry],
    ],
  },
  'outcome-unknown': {
    describe({ ocp, operation }, { names, button }) {
      const resendButton = button('resend');
      return [
        [`OCP ${ocp} did not respond to the ${operation} request, and shows no task for it.`],
        [
          'Moveout keeps checking.',
          resendButton &&
            `If OCP ${ocp}'s Task Center has no ${operation} task for ${names}, choose ${resendButton} from the menu.`,
        ],
      ];
    },
    allClear: ({ ocp }) => `Moveout has found out what happened to its request in OCP ${ocp}.`,
  },
  'listing-mismatch': {
    describe: ({ operation, ocp }, { names, detail }) => [
      detail
        ? [detail, 'The migration ends once the cluster is RUNNING, STOPPED or UNAVAILABLE.']
        : [
            `The ${operation} task in OCP ${ocp} has finished, but OCP's cluster list ${operation === 'takeover' ? 'does not show the cluster as managed' : 'still shows the cluster'}.`,
          ],
      [
        `Check the state of ${names} in OCP ${ocp}. Moveout resumes as soon as it is listed as expected. If that does not happen, ask OCP ${ocp}'s administrator.`,
      ],
    ],
    allClear: ({ ocp }) => `OCP ${ocp}'s cluster list now shows the expected state.`,
  },
  'ocp-unreachable': {
    describe: describeUnreachableOcp,
    allClear: ({ ocp }) => `OCP ${ocp} is responding again.`,
  },
  'ocp-inconclusive': {
    describe: ({ ocp }, { source, clusters, names, detail, rollBackButton }) => [
      [detail, `The migration of ${names} is waiting.`],
      [
        `Check ${names} in OCP ${ocp}'s console. Moveout resumes as soon as OCP ${ocp} gives a clear answer.`,
        ocp !== source &&
          clusters.some(isUnmanaged) &&
          rollBackButton &&
          `If it does not, click ${rollBackButton}.`,
      ],
    ],
    allClear: ({ ocp }) => `OCP ${ocp} gives a clear answer again.`,
  },
  'non-ocp-failure': {
    describe: (_, { detail }) => [
      [detail],
      [
        "Moveout retries automatically. If the problem persists, ask Moveout's administrator to check the log.",
      ],
    ],
  },
  'hosts-not-deleted': {
    describe({ hosts }, { source, detail, override }) {
      const count = hosts.length;
      return [
        [
          `OCP ${source} still lists ${selectPlural(count, 'host', 'hosts')} ${formatNames(hosts)}, so the takeover has not started.`,
          detail,
        ],
        [
          `*Do not delete the cluster.* In OCP ${source}, open Hosts and delete ${selectPlural(count, 'this host', `these ${count} hosts`)} from the inventory. The servers keep running, and Moveout then resumes.`,
          override,
        ],
      ];
    },
    allClear: () => 'The hosts no longer delay the takeover.',
  },
  'hosts-unreadable': {
    describe: ({ hosts }, { source, detail, override }) => [
      [
        `Moveout cannot check whether OCP ${source}'s inventory still lists ${formatNames(hosts)}, so the takeover has not started.`,
        detail,
      ],
      [`Check OCP ${source}. Moveout resumes as soon as it can read the host list.`, override],
    ],
    allClear: () => 'Moveout can read the host list again.',
  },
  'managed-twice': {
    describe: () => [
      ['Two OCPs can run conflicting tasks on the cluster. Moveout waits until one of them has released it.'],
      [MANAGED_TWICE_ADVICE],
    ],
    allClear: ({ names }) => `Two OCPs no longer manage ${names} at the same time.`,
  },
  'managed-by-other-ocp': { describe: describeOtherOcp },
  'moved-externally': {
    describe: (_, { names, retryButton }) => [
      [`Someone moved, renamed or deleted ${names} in an OCP console.`],
      [
        '*Check now that the database accepts connections.* Find out who made the change.',
        retryButton &&
          `Click ${retryButton} only if the migration is still wanted and no other OCP manages the cluster.`,
      ],
    ],
  },
  'slow-subtask': {
    describe: ({ subtask, ocp }, { clusters }) => [
      [
        `Step ${formatSubtaskName(subtask)} has exceeded its time limit in OCP ${ocp}.`,
        clusters.some(isUnmanaged) &&
          'There is no monitoring and there are no backups until the takeover finishes.',
      ],
      [`Check the task's log in OCP ${ocp}'s Task Center. The migration continues when the step finishes.`],
    ],
    allClear: ({ ocp }) => `The slow step in OCP ${ocp} has ended.`,
  },
  'no-progress': { describe: describeIdleMigration },
  'storage-failed': {
    describe: (_, { detail }) => [
      ['Moveout cannot save its own data, so it is sending nothing to OCP.', detail],
      ["Ask Moveout's administrator to check its storage. Moveout retries automatically."],
    ],
    allClear: () => 'Moveout can save its data again.',
  },
  'internal-error': {
    describe: () => [
      ['Moveout hit an internal error and keeps retrying.'],
      ["Ask Moveout's administrator to check the log."],
    ],
    allClear: () => 'The internal error has stopped.',
  },
};

/** Formats a problem and its next step. The text refers only to buttons that the request offers for its migration. */
export function formatProblem(problem: Problem, view: RequestView): ProblemText {
  const wording: ProblemWording = PROBLEM_TEXTS[problem.code];
  const [description, nextStep] = wording.describe(problem, createPhrases(problem, view));
  const retried = problem.retriedAt && `Retried at ${formatTime(problem.retriedAt, view)} without success.`;
  return {
    problem: compact([...description, retried]).join(' '),
    nextStep: compact([...nextStep, formatButtonWait(problem, view.status)]).join(' '),
  };
}

/** Says when a stalled migration gets its buttons; `undefined` unless they now act on another one. */
function formatButtonWait({ state, migrationIndex }: Problem, status: RequestStatus): string | undefined {
  if (state !== 'stalled' || migrationIndex === status.activeMigrationIndex) return undefined;
  const names = formatClusters(listMigrationClusters(status, migrationIndex));
  return `The buttons for ${names} appear once the problem with ${formatClusters(listActiveClusters(status))} has been dealt with.`;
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
export function formatClockCheckAdvice(ocp: string): string {
  return `If the clocks are correct and your network blocks ping, set OCP ${ocp}'s system parameter \`ocp.host.check.clock-diff.enable\` to false.`;
}

/** Warns that the target's clock check will probably fail again; `undefined` if there is no such risk. */
export function formatClockCheckRisk({
  clockCheckRisk,
  source,
  target = source,
}: RequestStatus): string | undefined {
  if (clockCheckRisk === undefined) return undefined;
  const { failedFor, next } = clockCheckRisk;
  return `${SEVERITY_ICONS.warning} OCP ${target}'s clock check failed for ${formatCode(failedFor)}, and will probably fail for ${formatCode(next)} too. ${formatClockCheckAdvice(target)}`;
}

/** Creates the parts that the wordings share. One that refers to a button is `false` if the migration does not have it. */
function createPhrases(problem: Problem, view: RequestView) {
  const { status } = view;
  const clusters = listMigrationClusters(status, problem.migrationIndex);
  const subject = clusters.find(({ key }) => 'cluster' in problem && key === problem.cluster);
  // All other recovery buttons act on the active migration.
  const actions = status.actions.filter(
    ({ kind }) => kind === 'retry-blocked' || problem.migrationIndex === status.activeMigrationIndex,
  );
  const button = (kind: ActionKind) =>
    actions.some((action) => action.kind === kind) && formatButtonReference(kind, status);
  const retryButton = button(problem.state === 'blocked' ? 'retry-blocked' : 'retry');
  const rollBackButton = problem.state === 'stalled' && button('roll-back');
  const overrideButton = button('take-over-anyway');
  return {
    status,
    source: status.source,
    clusters,
    names: formatClusters(subject === undefined ? clusters : [subject]),
    detail: formatFailure(problem.failure),
    failedAt: problem.since === undefined ? '' : ` at ${formatTime(problem.since, view)}`,
    button,
    retryButton,
    rollBackButton,
    retry: retryButton && `Then click ${retryButton}.`,
    giveUp: rollBackButton && `To roll back instead, click ${rollBackButton}.`,
    override:
      overrideButton && `${overrideButton} skips this wait, but two OCPs could then manage the same hosts.`,
    autoRetry:
      problem.retryUntil && `Moveout retries automatically until ${formatTime(problem.retryUntil, view)}.`,
    // The description of an ended migration's problem must not depend on what has happened since.
    hasEnded: clusters.some(({ endedAt }) => endedAt !== undefined),
  };
}

/** Names the task that failed. A move-out is rolled back within its own task. */
function nameTask({ operation, isReturning }: ProblemWith<'task-failed' | 'host-offline'>): string {
  return operation === 'move-out' && isReturning ? 'rollback' : operation;
}

function describeOldRecord(
  { ocp, failure }: ProblemWith<'record-exists'>,
  { names, detail, button, retry, rollBackButton }: Phrases,
): Explanation {
  const alternative = button('roll-forward') || rollBackButton;
  const description = [
    `OCP ${ocp} still has an old record of ${names}, so it cannot take the cluster over.`,
    detail,
  ];
  // Deletion is advised only for a record whose status shows that it no longer controls the cluster.
  if (failure?.cause?.code === 'stale-record')
    return [
      description,
      [
        alternative && `The safest choice is ${alternative}.`,
        `${alternative ? 'Otherwise, delete' : 'Delete'} that old record in OCP ${ocp}, and nothing else.`,
        retry,
      ],
    ];
  return [
    description,
    [
      `*Do not use Delete in OCP ${ocp}: it can destroy the cluster's data.*`,
      alternative && `Click ${alternative}.`,
      `Ask OceanBase support how to clear the old record${alternative ? ' later' : ''}.`,
      !alternative && retry,
    ],
  ];
}

function describeUnreachableOcp(
  { ocp, failure }: ProblemWith<'ocp-unreachable'>,
  { status, source, clusters, names, detail, rollBackButton, hasEnded }: Phrases,
): Explanation {
  const dependentCount =
    ocp === status.target && !hasEnded ? listClustersInPhase(status, 'migrated').length : 0;
  const canReturn = ocp !== source && clusters.some(isUnmanaged) && rollBackButton;
  return [
    [
      // With a rejected login or a missing answer, for example, OCP may well have responded.
      failure?.kind === undefined && failure?.cause === undefined
        ? `OCP ${ocp} is unreachable, so the migration of ${names} is waiting.`
        : `Moveout cannot read OCP ${ocp}, so the migration of ${names} is waiting.`,
      detail,
      dependentCount > 0 &&
        `The ${formatCount(dependentCount, 'cluster')} already migrated ${selectPlural(dependentCount, 'depends', 'depend')} on OCP ${ocp} too.`,
    ],
    [
      `Check OCP ${ocp}. Moveout resumes as soon as it responds.`,
      canReturn && `If it will stay down, click ${canReturn}.`,
    ],
  ];
}

function describeIdleMigration(
  { ocp, failure, isAwaitingHosts }: ProblemWith<'no-progress'>,
  { source, names, detail }: Phrases,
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
      isOcpAtFault ? `Check OCP ${ocp}.` : "Ask Moveout's administrator to check its log and its storage.",
      'Moveout keeps trying, and continues as soon as it can.',
    ],
  ];
}

function describeOtherOcp(_: Problem, { clusters, names, button, hasEnded }: Phrases): Explanation {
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
  const ocp = management?.kind === 'elsewhere' && management.ocp ? `OCP ${management.ocp}` : 'another OCP';
  return [
    [`Someone took ${taken} over in ${ocp}, which is not part of this request.`],
    [
      unmanaged.length > 0
        ? `If ${taken} should stay there, open Clusters in that OCP's console and take over ${formatClusters(unmanaged)} too.`
        : `Find out whether ${taken} should stay there.`,
      handOff && (unmanaged.length > 0 ? `Then click ${handOff}.` : `If so, click ${handOff}.`),
      `Otherwise, move ${taken} out of that OCP with Migrate Cluster (*never Delete*), and the request's card will then offer to continue.`,
    ],
  ];
}
