/** The text behind View Task: OCP's task and its steps. */
import type { Subtask, Task } from '../../request/cluster.ts';
import type { MoveRequest } from '../../request/request.ts';
import { readTask } from '../../run/read-task.ts';
import type { Bot } from '../bot.ts';
import { reportError } from '../errors.ts';
import { shownPart } from '../thread/progress.ts';
import { code, escapeText, present } from '../words/mrkdwn.ts';
import { namesOf, ocpName, partName } from '../words/names.ts';
import { type About, elapsed } from '../words/time.ts';

/** As OCP shows the task now; as it was seen last where OCP does not answer. */
export async function taskLines(bot: Bot, request: MoveRequest, about: About): Promise<string[]> {
  const { world } = bot;
  const { spec, migrations } = request;
  const at = shownPart(request);
  const part = migrations[at];
  const call = part?.history.task;
  let fault = '';
  const last = (error: unknown) => {
    fault = `⚠ ${escapeText(reportError(bot, 'task view', error), 1_000)}`;
    return world.seen.get(request.id, at).task;
  };
  const task = part && call && (await readTask({ world, request, part }, call).catch(last));
  const there = migrations
    .filter(({ outcome }) => outcome === 'migrated')
    .flatMap(({ clusterSpecs }) => clusterSpecs);
  return present([
    // If there are several parts, the card only counts these clusters. Here are their names.
    migrations.length > 1 &&
      there.length > 0 &&
      `In ${ocpName(spec.target)}: ${namesOf(spec, there, there.length)}`,
    `*${partName(spec, part?.clusterSpecs ?? [])}*${task ? ` · OCP task ${task.id}` : ''}`,
    fault,
    ...(task ? [task, ...task.subtasks] : []).map((one) => lineOf(one, about.now)),
    !task && !fault && 'Moveout knows of no OCP task yet.',
  ]);
}

const MARKS: Readonly<Record<string, string>> = { SUCCESSFUL: '✓', FAILED: '❌', RUNNING: '▶' };

/** `✓ Unreserve host on payments-b1 · SUCCESSFUL · 3s` */
function lineOf(one: Omit<Task, 'subtasks'> | Subtask, now: Date): string {
  const { name, status, startTime, finishTime } = one;
  const on = 'host' in one && one.host !== undefined ? ` on ${code(one.host, 60)}` : '';
  const took = startTime === undefined ? '' : ` · ${elapsed(startTime, finishTime ?? now)}`;
  return `${MARKS[status] ?? '·'} ${escapeText(name, 120)}${on} · ${escapeText(status, 40)}${took}`;
}
