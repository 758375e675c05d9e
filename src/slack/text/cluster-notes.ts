/** Lines about the clusters of a request that are not simply queued, in progress or migrated. */
import type { Problem } from '../../domain/status/problem.ts';
import { findMainProblem } from '../../domain/status/request-status.ts';
import {
  type ClusterStatus,
  findSetbackIndex,
  listUnsettledClusters,
  type RequestStatus,
} from '../../domain/status/status.ts';
import { groupBy } from '../../lib/grouping.ts';
import { formatFailure } from './failures.ts';
import { formatClusters, formatCount } from './lists.ts';
import { compact, escapeText, formatMention } from './mrkdwn.ts';
import { formatProblem, formatRetryDeadline } from './problems.ts';
import type { RequestView } from './view-context.ts';

/** Clusters with an equal note share a line. */
interface Note {
  readonly kind: keyof typeof NOTE_OPENINGS;
  /** The OCP or user that the opening names, formatted. */
  readonly party?: string;
  readonly detail?: string | undefined;
}

/** The start of each note, given the formatted names of its clusters and its party. */
const NOTE_OPENINGS = {
  blocked: (names) => `Blocked: ${names}.`,
  'not-migrated': (names) => `Not migrated: ${names}.`,
  'rolled-back': (names, ocp) => `Rolled back to ${ocp}: ${names}.`,
  'last-problem': () => '*Last problem:*',
  'handed-off': (names, user) => `${user} chose to finish the migration of ${names} manually.`,
} satisfies Record<string, (names: string, party: string) => string>;

const MAX_NOTES = 5;

/** Formats one line per kind of note, and leaves out whatever the headline already says. */
export function formatClusterNotes(view: RequestView): string[] {
  const entries = view.status.clusters.flatMap((cluster) => {
    const note = describePhase(cluster, view);
    return note ? { ...cluster, note } : [];
  });
  const groups = groupBy(entries, ({ note }) => note);
  const hiddenCount = groups.slice(MAX_NOTES).flat().length;
  return compact([
    ...groups.slice(0, MAX_NOTES).map((clusters) => {
      const { kind, party = '', detail } = clusters[0].note;
      return compact([NOTE_OPENINGS[kind](formatClusters(clusters), party), detail]).join(' ');
    }),
    hiddenCount > 0 && `See the thread for ${formatCount(hiddenCount, 'more cluster')}.`,
  ]);
}

function describePhase(cluster: ClusterStatus, view: RequestView): Note | undefined {
  const { status } = view;
  const { phase, migrationIndex } = cluster;
  if (phase === 'blocked') {
    const problem = status.problems.find((candidate) => candidate.migrationIndex === migrationIndex);
    return problem === undefined || problem === findMainProblem(status)
      ? undefined
      : describeBlocked(problem, view);
  }
  if (status.phase === 'paused' && findSetbackIndex(status) === migrationIndex) return undefined;
  if (phase === 'not-migrated') return describeNotMigrated(cluster, status);
  if (phase === 'rolled-back') {
    const detail = formatLastProblem(cluster, view);
    // Then the headline already names the clusters.
    if (status.phase === 'rolled-back')
      return detail === undefined ? undefined : { kind: 'last-problem', detail };
    return { kind: 'rolled-back', party: `OCP ${status.source}`, detail };
  }
  // For an unsettled cluster, the next step already says who is finishing the migration.
  if (phase !== 'handed-off' || listUnsettledClusters(status).includes(cluster)) return undefined;
  return { kind: phase, party: formatMention(cluster.handedOffBy ?? '') };
}

/** Says that an aborted move-out has left a cluster stuck in its source; `undefined` if it has not. */
export function formatAbortedMoveOut({ reason }: ClusterStatus): string | undefined {
  return reason?.cause?.code === 'move-out-aborted' ? formatFailure(reason) : undefined;
}

/** Says what went wrong last in a migration that has ended; `undefined` if nothing did. */
export function formatLastProblem(cluster: ClusterStatus, view: RequestView): string | undefined {
  const { lastProblem } = cluster;
  return formatAbortedMoveOut(cluster) ?? (lastProblem && formatProblem(lastProblem, view).problem);
}

/** Says how the migration that has paused its request ended, to follow "was". */
export function formatSetback(clusters: readonly ClusterStatus[]): string {
  if (clusters.some(({ phase }) => phase === 'handed-off')) return 'handed off';
  return clusters.some(({ phase }) => phase === 'not-migrated') ? 'aborted' : 'rolled back';
}

function describeBlocked(problem: Problem, view: RequestView): Note {
  const sentences = [formatProblem(problem, view).problem, formatRetryDeadline(problem, view)];
  return { kind: 'blocked', detail: compact(sentences).join(' ') };
}

function describeNotMigrated({ reason }: ClusterStatus, status: RequestStatus): Note | undefined {
  if (reason !== undefined) return { kind: 'not-migrated', detail: formatFailure(reason) };
  return status.clusters.every(({ phase }) => phase === 'not-migrated')
    ? undefined
    : { kind: 'not-migrated' };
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
