/** The catalog of problems: what is wrong and what to do next, for each code. */

import type { ActionKind } from '../../domain/request/events.ts';
import type { Problem } from '../../domain/status/problem.ts';
import {
  isUnmanaged,
  listClustersInPhase,
  listMigrationClusters,
  type RequestStatus,
} from '../../domain/status/status.ts';
import { compact, formatCode } from '../blocks/mrkdwn.ts';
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

/** Formats a problem and its next step. The text refers only to buttons that the request offers. */
export function formatProblem(problem: Problem, view: RequestView): ProblemText {
  const [description, nextStep] = describeProblem(problem, view);
  const retried = problem.retriedAt && `Retried at ${formatTime(problem.retriedAt, view)} without success.`;
  return {
    problem: compact([...description, retried]).join(' '),
    nextStep: compact(nextStep).join(' '),
  };
}

/** What to do about a cluster that two OCPs manage. */
export const MANAGED_TWICE_ADVICE =
  "*Never use Delete, which destroys the data.* Choose the OCP that keeps the cluster. In the other OCP's console, use Migrate Cluster, which only releases the cluster from that OCP.";

type Sentences = readonly (string | false | undefined)[];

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

function describeProblem(problem: Problem, view: RequestView): [description: Sentences, nextStep: Sentences] {
  const { status } = view;
  const { source } = status;
  const clusters = listMigrationClusters(status, problem.migrationIndex);
  const subject = clusters.find(({ key }) => 'cluster' in problem && key === problem.cluster);
  const names = formatClusters(subject === undefined ? clusters : [subject]);
  const detail = formatFailure(problem.failure);
  const failedAt = problem.since === undefined ? '' : ` at ${formatTime(problem.since, view)}`;
  const button = (kind: ActionKind) =>
    status.actions.some((action) => action.kind === kind) && formatButtonReference(kind, status);
  const retryButton = button(problem.state === 'blocked' ? 'retry-blocked' : 'retry');
  const retry = retryButton && `Then click ${retryButton}.`;
  const rollBackButton = problem.state === 'stalled' && button('roll-back');
  const giveUp = rollBackButton && `To roll back instead, click ${rollBackButton}.`;
  const overrideButton = button('take-over-anyway');
  const override =
    overrideButton && `${overrideButton} skips this wait, but two OCPs could then manage the same hosts.`;
  // A move-out is rolled back within its own task.
  const nameTask = (operation: 'move-out' | 'takeover') =>
    operation === 'move-out' && status.recovery?.isReturning ? 'rollback' : operation;
  const autoRetry =
    problem.retryUntil && `Moveout retries automatically until ${formatTime(problem.retryUntil, view)}.`;

  switch (problem.code) {
    case 'preflight-failed':
      return [
        [detail || `A preflight check of ${names} failed.`],
        autoRetry
          ? [autoRetry, retryButton && `If the cause is gone before then, click ${retryButton}.`]
          : ['Fix the cause.', retry, giveUp],
      ];
    case 'rejected':
      return [
        [`OCP ${problem.ocp} did not accept the ${problem.operation} of ${names}.`, detail],
        [
          retryButton && `If the cause can be fixed now, fix it and click ${retryButton}.`,
          autoRetry,
          rollBackButton && `Otherwise, click ${rollBackButton}.`,
        ],
      ];
    case 'credentials-rejected':
      return [
        [`OCP ${problem.ocp} cannot take over ${names} with the current credentials.`, detail],
        [retryButton && `Click ${retryButton} and enter the credentials again.`, giveUp],
      ];
    case 'record-exists': {
      const alternative = button('roll-forward') || rollBackButton;
      const description = [
        `OCP ${problem.ocp} still has an old record of ${names}, so it cannot take the cluster over.`,
        detail,
      ];
      // Deletion is advised only for a record whose status shows that it no longer controls the cluster.
      if (problem.failure?.cause?.code === 'stale-record')
        return [
          description,
          [
            alternative && `The safest choice is ${alternative}.`,
            `${alternative ? 'Otherwise, delete' : 'Delete'} that old record in OCP ${problem.ocp}, and nothing else.`,
            retry,
          ],
        ];
      return [
        description,
        [
          `*Do not use Delete in OCP ${problem.ocp}: it can destroy the cluster's data.*`,
          alternative && `Click ${alternative}.`,
          `Ask OceanBase support how to clear the old record${alternative ? ' later' : ''}.`,
          !alternative && retry,
        ],
      ];
    }
    case 'host-offline': {
      const { hosts } = problem;
      const [hostsAre, object] =
        hosts.length === 1
          ? [`Host ${formatNames(hosts)} is`, 'host']
          : [`Hosts ${formatNames(hosts)} are`, 'hosts'];
      return [
        [`${hostsAre} offline, so the ${nameTask(problem.operation)} failed${failedAt}.`],
        [`Start the ${object}.`, retry],
      ];
    }
    case 'clock-skew':
      return [
        [`OCP ${problem.ocp}'s clock check failed for the hosts of ${names}.`, detail],
        ["Check the hosts' clocks.", formatClockCheckAdvice(problem.ocp), retry],
      ];
    case 'host-check-failed':
      return [
        [`OCP ${problem.ocp} could not add the hosts of ${names}.`, detail],
        [
          `Read the task's log in OCP ${problem.ocp}. If it names no cause, the network may be blocking OCP's clock check. Fix the cause.`,
          retry,
        ],
      ];
    case 'task-failed': {
      const steps =
        problem.subtasks.length > 0 &&
        `Failed step: ${joinItems(problem.subtasks.map(formatSubtaskName), 3)}.`;
      return [
        [`The ${nameTask(problem.operation)} task in OCP ${problem.ocp} failed${failedAt}.`, steps, detail],
        [`Open the task in OCP ${problem.ocp}'s Task Center, and fix the cause.`, retry, giveUp],
      ];
    }
    case 'task-rolled-back':
      return [
        [`The ${problem.operation} task was rolled back in OCP ${problem.ocp}, but not by Moveout.`],
        ['Find out who rolled the task back, and whether the migration is still wanted.', retry],
      ];
    case 'outcome-unknown': {
      const resendButton = button('resend');
      return [
        [`OCP ${problem.ocp} did not respond to the ${problem.operation} request, and shows no task for it.`],
        [
          'Moveout keeps checking.',
          resendButton &&
            `If OCP ${problem.ocp}'s Task Center has no ${problem.operation} task for ${names}, choose ${resendButton} from the menu.`,
        ],
      ];
    }
    case 'listing-mismatch':
      return [
        [
          `The ${problem.operation} task in OCP ${problem.ocp} has finished, but OCP's cluster list ${problem.operation === 'takeover' ? 'does not show the cluster as managed' : 'still shows the cluster'}.`,
        ],
        [
          `Check the state of ${names} in OCP ${problem.ocp}. Moveout resumes as soon as the list is up to date. If that does not happen, ask OCP ${problem.ocp}'s administrator.`,
        ],
      ];
    case 'ocp-unreachable': {
      const dependentCount =
        problem.ocp === status.target ? listClustersInPhase(status, 'migrated').length : 0;
      const canReturn = problem.ocp !== source && clusters.some(isUnmanaged) && rollBackButton;
      return [
        [
          // With a rejected login or a missing answer, for example, OCP may well have responded.
          problem.failure?.kind === undefined && problem.failure?.cause === undefined
            ? `OCP ${problem.ocp} is unreachable, so the migration of ${names} is waiting.`
            : `Moveout cannot read OCP ${problem.ocp}, so the migration of ${names} is waiting.`,
          detail,
          dependentCount > 0 &&
            `The ${formatCount(dependentCount, 'cluster')} already migrated ${selectPlural(dependentCount, 'depends', 'depend')} on OCP ${problem.ocp} too.`,
        ],
        [
          `Check OCP ${problem.ocp}. Moveout resumes as soon as it responds.`,
          canReturn && `If it will stay down, click ${canReturn}.`,
        ],
      ];
    }
    case 'non-ocp-failure':
      return [
        [detail],
        [
          "Moveout retries automatically. If the problem persists, ask Moveout's administrator to check the log.",
        ],
      ];
    case 'hosts-not-deleted': {
      const count = problem.hosts.length;
      return [
        [
          `OCP ${source} still lists ${selectPlural(count, 'host', 'hosts')} ${formatNames(problem.hosts)}, so the takeover has not started.`,
          detail,
        ],
        [
          `*Do not delete the cluster.* In OCP ${source}, open Hosts and delete ${selectPlural(count, 'this host', `these ${count} hosts`)} from the inventory. The servers keep running, and Moveout then resumes.`,
          override,
        ],
      ];
    }
    case 'hosts-unreadable':
      return [
        [
          `Moveout cannot check whether OCP ${source}'s inventory still lists ${formatNames(problem.hosts)}, so the takeover has not started.`,
          detail,
        ],
        [`Check OCP ${source}. Moveout resumes as soon as it can read the host list.`, override],
      ];
    case 'managed-twice':
      return [
        [
          'Two OCPs can run conflicting tasks on the cluster. Moveout waits until one of them has released it.',
        ],
        [MANAGED_TWICE_ADVICE],
      ];
    case 'managed-by-other-ocp': {
      const elsewhere = clusters.filter(({ management }) => management.kind === 'elsewhere');
      const unmanaged = clusters.filter(isUnmanaged);
      const taken = formatClusters(elsewhere.length > 0 ? elsewhere : clusters);
      const handOff = button('hand-off');
      const management = elsewhere[0]?.management;
      const ocp =
        management?.kind === 'elsewhere' && management.ocp ? `OCP ${management.ocp}` : 'another OCP';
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
    case 'moved-externally':
      return [
        [`Someone moved, renamed or deleted ${names} in an OCP console.`],
        [
          '*Check now that the database accepts connections.* Find out who made the change.',
          retryButton &&
            `Click ${retryButton} only if the migration is still wanted and no other OCP manages the cluster.`,
        ],
      ];
    case 'slow-subtask':
      return [
        [
          `Step ${formatSubtaskName(problem.subtask)} has exceeded its time limit in OCP ${problem.ocp}.`,
          clusters.some(isUnmanaged) &&
            'There is no monitoring and there are no backups until the takeover finishes.',
        ],
        [
          `Check the task's log in OCP ${problem.ocp}'s Task Center. The migration continues when the step finishes.`,
        ],
      ];
    case 'storage-failed':
      return [
        ['Moveout cannot save its own data, so it is sending nothing to OCP.', detail],
        ["Ask Moveout's administrator to check its storage. Moveout retries automatically."],
      ];
    case 'internal-error':
      return [
        ['Moveout hit an internal error and keeps retrying.'],
        ["Ask Moveout's administrator to check the log."],
      ];
  }
}
