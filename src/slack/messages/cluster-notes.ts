/** Lines about the clusters of a request that are not simply queued, in progress or migrated. */
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { Problem } from '../../domain/status/problem.ts';
import { findMainProblem, isAtDestination } from '../../domain/status/request-status.ts';
import type { ClusterStatus, RequestStatus } from '../../domain/status/status.ts';
import { compact, escapeText, formatMention } from '../blocks/mrkdwn.ts';
import { formatTime } from './dates.ts';
import { formatManagement } from './facts.ts';
import { formatFailure } from './failures.ts';
import { formatClusters, formatCount } from './lists.ts';
import { formatProblem } from './problems.ts';
import type { RequestView } from './view-context.ts';

/** Clusters with an equal note share a line. */
interface Note {
  readonly label: string;
  readonly detail?: string | undefined;
}

const MAX_NOTES = 5;

/** Formats one line per kind of note, and leaves out whatever the headline already says. */
export function formatClusterNotes(view: RequestView): string[] {
  const groups = new Map<string, { note: Note; clusters: ClusterStatus[] }>();
  for (const cluster of view.status.clusters)
    for (const note of compact([describePhase(cluster, view), describeExternalChange(cluster)])) {
      const key = JSON.stringify(note);
      groups.set(key, { note, clusters: [...(groups.get(key)?.clusters ?? []), cluster] });
    }
  const all = [...groups.values()];
  const hidden = new Set(all.slice(MAX_NOTES).flatMap(({ clusters }) => clusters));
  return compact([
    ...all
      .slice(0, MAX_NOTES)
      .map(({ note, clusters }) =>
        compact([`${note.label}: ${formatClusters(clusters)}`, note.detail]).join('. '),
      ),
    hidden.size > 0 && `See the thread for ${formatCount(hidden.size, 'more cluster')}.`,
  ]);
}

function describePhase(cluster: ClusterStatus, view: RequestView): Note | undefined {
  const { status } = view;
  const { phase, migrationIndex, lastProblem } = cluster;
  if (phase === 'blocked') {
    const problem = status.problems.find((candidate) => candidate.migrationIndex === migrationIndex);
    return problem === undefined || problem === findMainProblem(status)
      ? undefined
      : describeBlocked(problem, view);
  }
  if (phase === 'not-migrated') return describeNotMigrated(cluster, status);
  if (
    status.phase === 'paused' &&
    status.pause?.reason === 'after-failure' &&
    status.pause.migrationIndex === migrationIndex
  )
    return undefined;
  if (phase === 'rolled-back')
    return {
      label: status.phase === 'rolled-back' ? 'Last problem' : `Rolled back to OCP ${status.source}`,
      detail: lastProblem && formatProblem(lastProblem, view).problem,
    };
  return phase === 'handed-off' ? describeHandOff(cluster, status) : undefined;
}

function describeBlocked(problem: Problem, view: RequestView): Note {
  const text = formatProblem(problem, view);
  // Waiting does not fix a wrong password.
  const outlook =
    problem.code === 'credentials-rejected' || problem.retryUntil === undefined
      ? text.nextStep
      : `Moveout retries until ${formatTime(problem.retryUntil, view)}.`;
  return { label: 'Blocked', detail: `${text.problem} ${outlook}` };
}

function describeNotMigrated({ reason }: ClusterStatus, status: RequestStatus): Note | undefined {
  if (reason !== undefined) return { label: 'Not migrated', detail: formatFailure(reason) };
  return status.clusters.every(({ phase }) => phase === 'not-migrated')
    ? undefined
    : { label: 'Not migrated' };
}

function describeHandOff(cluster: ClusterStatus, status: RequestStatus): Note | undefined {
  // That follow-up already says who is finishing the migration.
  const hasFollowUp = status.followUps.some(
    ({ followUp, cluster: { name, obClusterId } }) =>
      followUp.kind === 'handoff-task-failed' && getClusterKey({ name, obClusterId }) === cluster.key,
  );
  if (hasFollowUp) return undefined;
  const user = formatMention(cluster.handedOffBy ?? '');
  return {
    label: isAtDestination(cluster, status)
      ? `Finished manually by ${user}`
      : `${user} is finishing manually`,
  };
}

function describeExternalChange(cluster: ClusterStatus): Note | undefined {
  const { externalChange, management } = cluster;
  if (externalChange?.kind === 'later-request')
    return { label: `Migrated again later, in request ${externalChange.requestId}` };
  if (externalChange?.kind === 'unconfirmed')
    return { label: 'Possibly moved in an OCP console', detail: 'Moveout is checking.' };
  if (externalChange?.kind === 'moved-in-console')
    return { label: 'Moved in an OCP console since', detail: `Managed by: ${formatManagement(cluster)}.` };
  return management.kind === 'elsewhere' && management.reportedBy !== undefined
    ? { label: `Taken over by ${formatManagement(cluster)}` }
    : undefined;
}

/** Says who closed a request, or why it expired; `undefined` if it was not closed. */
export function formatClosure({
  status: { closed, approvedBy, startedAt },
  spec,
}: RequestView): string | undefined {
  if (closed === undefined) return undefined;
  if (closed.outcome === 'expired')
    return approvedBy.length < spec.requiredApprovals
      ? 'The request was not approved in time.'
      : 'The request could not start within 30 days of its approval.';
  const user = formatMention(closed.by);
  if (closed.outcome === 'canceled')
    return startedAt === undefined
      ? `${user} canceled the request.`
      : `${user} canceled the migrations that had not started.`;
  return compact([
    `${user} rejected the request.`,
    closed.reason && `> ${escapeText(closed.reason, 500)}`,
  ]).join('\n');
}
