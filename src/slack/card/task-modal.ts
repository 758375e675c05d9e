import type { Subtask, Task } from '../../domain/cluster/task.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { fetchOperationTask } from '../../engine/observation/task-reader.ts';
import { compact, escapeText, formatCode } from '../blocks/mrkdwn.ts';
import type { SlackContext } from '../context.ts';
import { reportError } from '../error-reporter.ts';
import { formatClusterNames, formatMigrationName, formatOcpName } from '../messages/names.ts';
import type { RenderContext } from '../messages/render-context.ts';
import { formatElapsed } from '../messages/time.ts';
import { getDisplayedMigrationIndex } from '../thread/progress.ts';

/**
 * Fetches the lines of the View Task modal: the current or latest OCP task and its subtasks.
 * If OCP cannot be read, it shows the error and the last observed state of the task.
 */
export async function fetchTaskLines(
  slack: SlackContext,
  request: MigrationRequest,
  context: RenderContext,
): Promise<string[]> {
  const { engine } = slack;
  const { spec, migrations } = request;
  const index = getDisplayedMigrationIndex(request);
  const migration = migrations[index];
  const operation = migration?.history.task;
  let errorLine = '';
  const getLastObservedTask = (error: unknown) => {
    errorLine = `⚠ ${escapeText(reportError(slack, 'task view', error), 1_000)}`;
    return engine.runtimeStates.get(request.id, index).task;
  };
  const task =
    migration &&
    operation &&
    (await fetchOperationTask({ engine, request, migration }, operation).catch(getLastObservedTask));
  const migrated = migrations
    .filter(({ outcome }) => outcome === 'migrated')
    .flatMap(({ clusterSpecs }) => clusterSpecs);
  return compact([
    // With several migrations, the card only counts the migrated clusters, so they are named here.
    migrations.length > 1 &&
      migrated.length > 0 &&
      `In ${formatOcpName(spec.target)}: ${formatClusterNames(spec, migrated, migrated.length)}`,
    `*${formatMigrationName(spec, migration?.clusterSpecs ?? [])}*${task ? ` · OCP task ${task.id}` : ''}`,
    errorLine,
    ...(task ? [task, ...task.subtasks] : []).map((step) => formatTaskLine(step, context.now)),
    !task && !errorLine && 'Moveout knows of no OCP task yet.',
  ]);
}

const TASK_STATUS_ICONS: Readonly<Record<string, string>> = { SUCCESSFUL: '✓', FAILED: '❌', RUNNING: '▶' };

/** Formats a task or subtask, such as `✓ Unreserve host on payments-b1 · SUCCESSFUL · 3s`. */
function formatTaskLine(task: Omit<Task, 'subtasks'> | Subtask, now: Date): string {
  const { name, status, startTime, finishTime } = task;
  const hostSuffix = 'host' in task && task.host !== undefined ? ` on ${formatCode(task.host, 60)}` : '';
  const duration = startTime === undefined ? '' : ` · ${formatElapsed(startTime, finishTime ?? now)}`;
  return `${TASK_STATUS_ICONS[status] ?? '·'} ${escapeText(name, 120)}${hostSuffix} · ${escapeText(status, 40)}${duration}`;
}
