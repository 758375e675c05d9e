/** The wording of the problems about a cluster's entries: one is missing, in the way, or in the wrong OCP. */

import { isTakingOver } from '../../domain/cluster/cluster.ts';
import type { Problem } from '../../domain/status/problem.ts';
import {
  isManagedTwice,
  isUnmanaged,
  listManagingOcps,
  listWaitingClusters,
  type RequestStatus,
  sortForTakeover,
} from '../../domain/status/status.ts';
import { formatTakeoverClick, formatThirdOcpMoveOut, TAKEOVER_ADVICE } from './console-operations.ts';
import { formatNamesakeRemedy } from './entry-advice.ts';
import { formatOcpLink } from './links.ts';
import { formatClusters } from './lists.ts';
import { compact } from './mrkdwn.ts';
import { DELETE_WARNING, formatSteps } from './next-step.ts';
import type { Explanation, ProblemPhrases, ProblemWith } from './problem-phrases.ts';
import { listReleaseSteps } from './release-steps.ts';

export function describeExternalMove(
  _: Problem,
  { view, clusters, names, ocpLink }: ProblemPhrases,
): Explanation {
  // This is also how a pair looks halfway through its release, whose steps must stay on the card.
  const conflict = clusters.find(isManagedTwice);
  const release =
    conflict?.management.kind === 'managed' &&
    `Leave ${formatClusters([conflict])} in only one OCP.\n${formatSteps(listReleaseSteps(conflict.management.ocps, view))}\n${DELETE_WARNING}`;
  return [
    [`Someone moved, renamed or deleted ${names} in an OCP console.`],
    [
      `Check that the database accepts connections. If not, treat that outage first. Then look in the Task Center of ${ocpLink} for who made the change.`,
      release,
    ],
    '*Do not click a button until you know that the cluster runs and that no OCP manages it, under any name.*',
  ];
}

export function describeTwoManagers(_: Problem, { view, status, formatButton }: ProblemPhrases): Explanation {
  const { source, target = source, recovery } = status;
  const handOffButton = !recovery?.isReturning && formatButton('hand-off');
  const lines = compact([
    'Leave the cluster in only one OCP.',
    formatSteps(listReleaseSteps([source, target], view)),
    handOffButton &&
      `To keep the cluster in OCP ${source}, first choose ${handOffButton} from the ⋯ menu, or the migration resumes by itself. Then release it from OCP ${target} in the same way.`,
  ]);
  return [['Two OCPs can run conflicting tasks on the cluster.'], [lines.join('\n')], DELETE_WARNING];
}

/** Explains that an OCP already has an entry for the cluster, which is in the way of a takeover. */
export function describeExistingEntry(
  problem: ProblemWith<'record-exists'>,
  phrases: ProblemPhrases,
): Explanation {
  const { ocp, failure, isReturning, state } = problem;
  const { status, detail, remedy, retry, alternative, alternativeButton } = phrases;
  const description = [formatObstacle(problem, phrases), detail];

  // Sending the cluster to the other OCP leaves the record alone. That is no way out for a cluster that is
  // returning to its source, because the other OCP has already failed to take it over.
  if (alternativeButton && !isReturning) return [description, [`Click ${alternativeButton}.`]];

  if (failure?.cause?.code !== 'stale-record') {
    return [description, [formatNamesakeRemedy(formatWayPastNamesake(problem, phrases)), retry, alternative]];
  }

  // Outside the target, the entry blocks only because the approvers have not seen it.
  const newRequest =
    state === 'blocked' &&
    ocp !== status.target &&
    `If the task has ended and the cluster is not meant for OCP ${ocp}, you can also cancel this request and submit a new one.`;
  return [description, [remedy, retry, alternative, newRequest]];
}

/** Calls an entry old only if it is Moved Out. Any other may be a live namesake, or that of a running task. */
function formatObstacle({ failure }: Problem, { names, ocpLink }: ProblemPhrases): string | undefined {
  const cause = failure?.cause;
  if (cause?.code !== 'stale-record') {
    return `${ocpLink} already has an entry with the cluster's name, so it cannot take the cluster over.`;
  }
  if (cause.status === 'taking-over') return undefined;
  return `${ocpLink} still has an old record of ${names}, so it cannot take the cluster over.`;
}

/** Formats the clause that gets a cluster to another OCP than the one with its namesake. */
function formatWayPastNamesake(
  { ocp, state }: ProblemWith<'record-exists'>,
  { status, clusters, formatButton }: ProblemPhrases,
): string {
  if (state === 'blocked') {
    const timing =
      listWaitingClusters(status).length > clusters.length ? ' once no other migration can start' : '';
    return `cancel this request${timing}, and submit one with another target`;
  }
  if (clusters.some(({ management }) => listManagingOcps(management).includes(ocp))) {
    return `ask OCP ${ocp}'s administrator to migrate that one, and not your own primary, which the standby must join`;
  }

  const handOffButton = formatButton('hand-off');
  if (!handOffButton) return 'yours needs another OCP';
  return `choose ${handOffButton} from the ⋯ menu, and do the takeover in an OCP other than ${ocp}`;
}

/** Says how to end the takeover in a third OCP for which a migration waits; `undefined` for any other problem. */
export function formatRivalTakeover(
  { failure }: Problem,
  { source, target }: RequestStatus,
): string | undefined {
  const cause = failure?.cause;
  if (cause?.code !== 'cluster-busy' || !isTakingOver(cause) || [source, target].includes(cause.ocp)) {
    return undefined;
  }
  return `If its task in OCP ${cause.ocp} still runs, wait. If it has failed and the cluster is not meant for that OCP, roll it back, or else abort it. Moveout then continues.`;
}

/** Explains that someone has taken a migration's cluster over in an OCP that is neither its source nor its target. */
export function describeOtherOcp(_: Problem, { view, clusters, formatButton }: ProblemPhrases): Explanation {
  // The description of an ended migration's problem must not depend on what has happened since.
  if (clusters.some(({ endedAt }) => endedAt !== undefined)) {
    return [['Someone moved a cluster to an OCP that is not part of this request.'], []];
  }

  const elsewhere = clusters.filter(({ management }) => management.kind === 'elsewhere');
  const takenClusters = elsewhere.length > 0 ? elsewhere : clusters;
  const taken = formatClusters(takenClusters);
  const management = elsewhere[0]?.management;
  const ocpLink =
    management?.kind === 'elsewhere' && management.ocp ? formatOcpLink(management.ocp, view) : 'another OCP';
  const description = [`Someone moved ${taken} to ${ocpLink}, which is not part of this request.`];

  // If they should stay there, the migration's unmanaged clusters must follow them before the hand-off.
  const steps = [`Find out whether ${taken} should stay there.`];
  const unmanaged = clusters.filter(isUnmanaged);
  const handOffButton = formatButton('hand-off');
  if (unmanaged.length > 0) {
    steps.push(
      `If so, ${formatTakeoverClick('that OCP')} for ${formatClusters(sortForTakeover(unmanaged))} too. ${TAKEOVER_ADVICE}`,
    );
    if (handOffButton) steps.push(`After the takeover, click ${handOffButton}.`);
  } else if (handOffButton) {
    steps.push(`If so, click ${handOffButton}.`);
  }

  const keys = takenClusters.map(({ key }) => key);
  const wayBack = `If it should not stay, ${formatThirdOcpMoveOut(taken, keys, view.spec)} Then follow the request's card.`;
  return [description, [`${steps.join(' ')}\n${wayBack}`], DELETE_WARNING];
}
