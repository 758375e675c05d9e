/** The View Task modal: the current or latest OCP task, with its subtasks. */
import type { Subtask, Task, TaskReport } from '../../../domain/cluster/task.ts';
import { listClustersInPhase, listMigrationClusters } from '../../../domain/status/status.ts';
import { formatElapsed } from '../../text/dates.ts';
import { formatTaskLink } from '../../text/links.ts';
import { formatClusters, formatOnHost } from '../../text/lists.ts';
import { escapeText } from '../../text/mrkdwn.ts';
import type { RequestView } from '../../text/view-context.ts';

/** Formats the View Task modal as lines of mrkdwn. `error` is plain text that says why OCP could not be read. */
export function formatTask(
  view: RequestView,
  report: TaskReport & { readonly error?: string | undefined },
): string[] {
  const { status, now } = view;
  const { migrationIndex, task, ocp: ocpName = status.source, error } = report;
  const clusters = listMigrationClusters(status, migrationIndex);
  const names = formatClusters(clusters);

  const lines = [
    task ? `*${names}:* ${formatTaskLink({ ocp: ocpName, id: task.id }, view)}` : `*Task for ${names}*`,
  ];
  if (error !== undefined) {
    lines.push(`⚠️ Moveout cannot read the task right now. ${escapeText(error, 1_000)}`);
    if (task) lines.push('This is its last known state:');
  }

  if (task) {
    lines.push(...[task, ...task.subtasks].map((step) => formatStep(step, now)));
  } else if (error === undefined) {
    lines.push('No OCP task has started yet.');
  }

  // With several migrations, the card only counts the migrated clusters, so they are named here.
  const migrated = listClustersInPhase(status, 'migrated');
  if (status.clusters.length > clusters.length && migrated.length > 0) {
    lines.push(`\nMigrated to OCP ${status.target}: ${formatClusters(migrated, migrated.length)}`);
  }
  return lines;
}

const STATUS_ICONS: Readonly<Record<string, string>> = { SUCCESSFUL: '✓', FAILED: '❌', RUNNING: '▶️' };

/**
 * Formats the task or one of its subtasks. The status is quoted as OCP reports it, so that it matches the Task Center.
 */
function formatStep(step: Omit<Task, 'subtasks'> | Subtask, now: Date): string {
  const { name, status, startTime, finishTime } = step;
  const host = 'host' in step ? formatOnHost(step.host) : '';
  const duration = startTime === undefined ? '' : ` · ${formatElapsed(startTime, finishTime ?? now)}`;
  return `${STATUS_ICONS[status] ?? '·'} ${escapeText(name, 120)}${host} · ${escapeText(status, 40)}${duration}`;
}
