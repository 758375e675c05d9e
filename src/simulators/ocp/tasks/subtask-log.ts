/** Writes subtask logs in the layout of `RunnerFactory` in https://github.com/oceanbase/ocp-express. */
import type { SimulatedSubtask } from '../state/schemas.ts';
import type { SubtaskResult } from './subtask-outcome.ts';

const STACK_TRACE = [
  'simulator.SubtaskException: status=500',
  '\tat simulator.Runner.run(Runner.java:10)',
  'Caused by: java.lang.IllegalStateException: simulated failure',
  '\tat simulator.Subtask.run(Subtask.java:20)',
  '\t... 12 common frames omitted',
];

/** Returns the log of one run of a subtask. */
export function formatRunLog(
  { id, name, operation }: SimulatedSubtask,
  { ok, message }: SubtaskResult,
  now: string,
): string {
  const context = `Context{parallelIdx=-1, stringMap={sub_task_instance_id=${id}}, listMap={}}`;
  const lines = [
    `############{${operation}}{${now}}############`,
    formatEntry(now, 'INFO', `Run subtask, id=${id}, context=${context}, executor=127.0.0.1`),
  ];

  if (ok) {
    lines.push(formatEntry(now, 'INFO', message));
  } else {
    const report = `Execute task failed, subtask=SubtaskInstanceOverview{id=${id}, name=${name}}`;
    lines.push(formatEntry(now, 'WARN', `${report}, failedMessage=${message}`), '', ...STACK_TRACE, '');
  }

  const stateAfterSuccess = operation === 'ROLLBACK' ? 'PENDING' : 'SUCCESSFUL';
  lines.push(
    `Set state for subtask: ${id}, operation:${operation}, state: ${ok ? stateAfterSuccess : 'FAILED'}`,
  );
  return `${lines.join('\n')}\n`;
}

function formatEntry(now: string, level: 'INFO' | 'WARN', message: string): string {
  const localTime = now.replace('T', ' ').replace(/Z$|[+-]\d\d:\d\d$/, '');
  return `${localTime}  ${level} 1 --- [subtask-executor-1,,] simulator.Runner : ${message}`;
}
