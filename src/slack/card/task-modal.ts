/** The text behind View Task: OCP's task and its steps. */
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

/** As OCP shows the task now; as it was seen last where OCP does not answer. */
export async function fetchTaskLines(
  bot: SlackContext,
  request: MigrationRequest,
  about: RenderContext,
): Promise<string[]> {
  const { engine: world } = bot;
  const { spec, migrations } = request;
  const at = getDisplayedMigrationIndex(request);
  const part = migrations[at];
  const call = part?.history.task;
  let fault = '';
  const last = (error: unknown) => {
    fault = `⚠ ${escapeText(reportError(bot, 'task view', error), 1_000)}`;
    return world.runtimeStates.get(request.id, at).task;
  };
  const task =
    part && call && (await fetchOperationTask({ engine: world, request, migration: part }, call).catch(last));
  const there = migrations
    .filter(({ outcome }) => outcome === 'migrated')
    .flatMap(({ clusterSpecs }) => clusterSpecs);
  return compact([
    // If there are several parts, the card only counts these clusters. Here are their names.
    migrations.length > 1 &&
      there.length > 0 &&
      `In ${formatOcpName(spec.target)}: ${formatClusterNames(spec, there, there.length)}`,
    `*${formatMigrationName(spec, part?.clusterSpecs ?? [])}*${task ? ` · OCP task ${task.id}` : ''}`,
    fault,
    ...(task ? [task, ...task.subtasks] : []).map((one) => formatTaskLine(one, about.now)),
    !task && !fault && 'Moveout knows of no OCP task yet.',
  ]);
}

const TASK_STATUS_ICONS: Readonly<Record<string, string>> = { SUCCESSFUL: '✓', FAILED: '❌', RUNNING: '▶' };

/** `✓ Unreserve host on payments-b1 · SUCCESSFUL · 3s` */
function formatTaskLine(one: Omit<Task, 'subtasks'> | Subtask, now: Date): string {
  const { name, status, startTime, finishTime } = one;
  const on = 'host' in one && one.host !== undefined ? ` on ${formatCode(one.host, 60)}` : '';
  const took = startTime === undefined ? '' : ` · ${formatElapsed(startTime, finishTime ?? now)}`;
  return `${TASK_STATUS_ICONS[status] ?? '·'} ${escapeText(name, 120)}${on} · ${escapeText(status, 40)}${took}`;
}
