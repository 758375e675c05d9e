/** The advice on the problems about a cluster's entries: one is missing, in the way, or in the wrong OCP. */

import { isTakingOver } from '../../domain/cluster/cluster.ts';
import type { Problem } from '../../domain/status/problem.ts';
import {
  type ClusterStatus,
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
import type { Advice, ProblemPhrases, ProblemWith } from './problem-phrases.ts';
import { listReleaseSteps } from './release-steps.ts';

export function adviseOnExternalMove(_: Problem, { view, clusters, ocpLink }: ProblemPhrases): Advice {
  // This is also how a pair looks halfway through its release, whose steps must stay on the card.
  const conflict = clusters.find(isManagedTwice);
  const release =
    conflict?.management.kind === 'managed' &&
    `Leave ${formatClusters([conflict])} in only one OCP.\n${formatSteps(listReleaseSteps(conflict.management.ocps, view))}\n${DELETE_WARNING}`;
  return [
    [
      `Check that the database accepts connections. If not, treat that outage first. Then look in the Task Center of ${ocpLink} for who made the change.`,
      release,
    ],
    '*Do not click a button until you know that the cluster runs and that no OCP manages it, under any name.*',
  ];
}

export function adviseOnTwoManagers(_: Problem, { view, status, formatButton }: ProblemPhrases): Advice {
  const { source, target = source, recovery } = status;
  const handOffButton = !recovery?.isReturning && formatButton('hand-off');
  const lines = compact([
    'Leave the cluster in only one OCP.',
    formatSteps(listReleaseSteps([source, target], view)),
    handOffButton &&
      `To keep the cluster in OCP ${source}, first choose ${handOffButton} from the ⋯ menu, or the migration resumes by itself. Then release it from OCP ${target} in the same way.`,
  ]);
  return [[lines.join('\n')], DELETE_WARNING];
}

/** Says how to get past an OCP's entry for the cluster, which is in the way of a takeover. */
export function adviseOnExistingEntry(
  problem: ProblemWith<'record-exists'>,
  phrases: ProblemPhrases,
): Advice {
  const { ocp, failure, isReturning, state } = problem;
  const { status, remedy, retry, alternative, alternativeButton } = phrases;

  // Sending the cluster to the other OCP leaves the record alone. That is no way out for a cluster that is
  // returning to its source, because the other OCP has already failed to take it over.
  if (alternativeButton && !isReturning) return [[`Click ${alternativeButton}.`]];

  if (failure?.cause?.code !== 'stale-record') {
    return [[formatNamesakeRemedy(formatWayPastNamesake(problem, phrases)), retry, alternative]];
  }

  // Outside the target, the entry blocks only because the approvers have not seen it.
  const newRequest =
    state === 'blocked' &&
    ocp !== status.target &&
    `If the task has ended and the cluster is not meant for OCP ${ocp}, you can also cancel this request and submit a new one.`;
  return [[remedy, retry, alternative, newRequest]];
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

/** Lists the clusters that a third OCP is seen to manage, or else all of the migration's. */
function listTakenClusters(clusters: readonly ClusterStatus[]): readonly ClusterStatus[] {
  const elsewhere = clusters.filter(({ management }) => management.kind === 'elsewhere');
  return elsewhere.length > 0 ? elsewhere : clusters;
}

/** Says which clusters are now in an OCP that is neither their source nor their target. */
export function describeOtherOcp({ view, clusters }: ProblemPhrases): string {
  const takenClusters = listTakenClusters(clusters);
  const management = takenClusters[0]?.management;
  const ocpLink =
    management?.kind === 'elsewhere' && management.ocp ? formatOcpLink(management.ocp, view) : 'another OCP';
  return `Someone moved ${formatClusters(takenClusters)} to ${ocpLink}, which is not part of this request.`;
}

export function adviseOnOtherOcp(_: Problem, { view, clusters, formatButton }: ProblemPhrases): Advice {
  const takenClusters = listTakenClusters(clusters);
  const taken = formatClusters(takenClusters);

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
  return [[`${steps.join(' ')}\n${wayBack}`], DELETE_WARNING];
}
