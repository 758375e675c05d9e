/** What each problem is. A description uses only the problem, names and links, so later events do not change it. */

import { uniq } from 'es-toolkit';
import type { ProblemCode } from '../../domain/status/problem.ts';
import { formatNames, formatOcps, formatSubtaskName, joinItems, selectPlural } from './lists.ts';
import { compact, type TextParts } from './mrkdwn.ts';
import type { DescriptionPhrases, ProblemWith } from './problem-phrases.ts';

type ProblemDescription<Code extends ProblemCode> = (
  problem: ProblemWith<Code>,
  phrases: DescriptionPhrases,
) => TextParts;

export const MOVED_TO_OTHER_OCP = 'Someone moved a cluster to an OCP that is not part of this request.';

const DESCRIPTIONS: { readonly [Code in ProblemCode]: ProblemDescription<Code> } = {
  'preflight-failed': (_, { names, detail }) => [detail || `A preflight check of ${names} failed.`],
  'request-outdated': (_, { detail }) => [detail],
  rejected: ({ ocp, operation, failure }, { detail }) => [
    // For an OBProxy in the source, Moveout itself has held the move-out back.
    failure?.cause?.code !== 'proxy-in-source' && `OCP ${ocp} did not accept the ${operation}.`,
    detail,
  ],
  'credentials-rejected': ({ ocp }, { names, detail }) => [
    `OCP ${ocp} needs working credentials for ${names}.`,
    detail,
  ],
  'record-exists': (problem, phrases) => [formatObstacle(problem, phrases), phrases.detail],
  'host-offline': (problem, { taskLink }) => [
    `The ${nameTask(problem)} (${taskLink}) failed because ${formatNames(problem.hosts)} ${selectPlural(problem.hosts.length, 'is', 'are')} offline.`,
  ],
  'clock-skew': ({ task }, { detail, ocpLink, taskLink }) => [
    `The clock check of ${task ? taskLink : ocpLink} failed.`,
    detail,
  ],
  'host-check-failed': ({ ocp }, { detail, failedHosts }) => [
    `OCP ${ocp} could not add ${failedHosts || 'the hosts'}.`,
    detail,
  ],
  'task-failed'(problem, { detail, failedHosts }) {
    const subtaskNames = uniq(problem.subtasks.map(({ name }) => formatSubtaskName({ name })));
    const atSubtasks = subtaskNames.length > 0 ? ` at ${joinItems(subtaskNames, 3)}` : '';
    const onHosts = failedHosts === '' ? '' : ` on ${failedHosts}`;
    return [`The ${nameTask(problem)} failed${atSubtasks}${onHosts}.`, detail];
  },
  'task-rolled-back': ({ operation }) => [`The ${operation} was rolled back or aborted outside Moveout.`],
  'outcome-unknown': ({ ocp, operation }) => [
    `Moveout cannot tell whether OCP ${ocp} accepted the ${operation} request. Moveout's log may show the cause.`,
  ],
  'listing-mismatch': ({ operation, ocp }, { detail }) => [
    detail || `The ${operation} task has finished, but OCP ${ocp}'s cluster list does not show the result.`,
  ],
  // This does not claim that the OCP is down. It may have responded, for example by rejecting the login.
  'ocp-unreachable': ({ ocp }, { detail }) => [`Moveout cannot read OCP ${ocp}.`, detail],
  'ocp-inconclusive': ({ ocp }, { detail }) => [detail || `OCP ${ocp} gives no clear answer.`],
  'non-ocp-failure': (_, { detail }) => [detail],
  'hosts-not-deleted': ({ hosts }, { source, detail }) => [
    `OCP ${source} still lists ${hosts.length} of the cluster's hosts, so the takeover cannot start.`,
    detail,
  ],
  'hosts-unreadable': (_, { source, detail }) => [
    `Moveout cannot read OCP ${source}'s host list, so the takeover cannot start.`,
    detail,
  ],
  'backups-failed': ({ missingBackups }, { formatBackups }) => [formatBackups(missingBackups)],
  'managed-twice': ({ ocps, clusters }) => [`Both ${formatOcps(ocps)} manage ${formatNames(clusters)}.`],
  'managed-by-other-ocp': (_, { detail }) => [detail || MOVED_TO_OTHER_OCP],
  'moved-externally': (_, { names }) => [`Someone moved, renamed or deleted ${names} in an OCP console.`],
  'console-task': ({ ocp }, { names }) => [`Moveout is waiting for a task on ${names} in OCP ${ocp}.`],
  'slow-subtask': ({ subtask }) => [
    `${subtask ? `Step ${formatSubtaskName(subtask)}` : 'The task'} is taking longer than expected.`,
  ],
  'no-progress': (_, { detail }) => ['Moveout has seen no progress for more than two minutes.', detail],
  'storage-failed': (_, { detail }) => [
    'Moveout cannot continue, because it cannot read or save its own data.',
    detail,
  ],
  'internal-error': () => ['Moveout hit an internal error and keeps retrying.'],
};

/** Says what is wrong, in whole sentences of mrkdwn. */
export function describeProblem<Code extends ProblemCode>(
  problem: ProblemWith<Code>,
  phrases: DescriptionPhrases,
): string {
  // The annotation lets the compiler see that the wording and the problem have the same code.
  const code: Code = problem.code;
  return compact(DESCRIPTIONS[code](problem, phrases)).join(' ');
}

/** Names the task that failed. A move-out is rolled back within its own task. */
function nameTask({ operation, isReturning }: ProblemWith<'task-failed' | 'host-offline'>): string {
  return operation === 'move-out' && isReturning ? 'rollback' : operation;
}

/** Calls an entry old only if it is Moved Out. Any other may be a live namesake, or that of a running task. */
function formatObstacle(
  { failure }: ProblemWith<'record-exists'>,
  { names, ocpLink }: DescriptionPhrases,
): string | undefined {
  const cause = failure?.cause;
  if (cause?.code !== 'stale-record') {
    return `${ocpLink} already has an entry with the cluster's name, so it cannot take the cluster over.`;
  }
  if (cause.status === 'taking-over') return undefined;
  return `${ocpLink} still has an old record of ${names}, so it cannot take the cluster over.`;
}
