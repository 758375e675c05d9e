/** The example requests and tasks that the tests of the status share. */
import type { Task } from '../../../../src/domain/cluster/task.ts';
import type { RequestSpec } from '../../../../src/domain/events/events.ts';
import { buildTask } from '../../../support/domain/clusters.ts';
import { buildClusterSpec, buildClusterWithOwnHost, isoAtMinute } from '../../../support/domain/requests.ts';

/** One migration of the primary `payments` and its standby `replica`, which moves out first. */
export const PAYMENTS_WITH_STANDBY: Partial<RequestSpec> = {
  migrations: [[buildClusterWithOwnHost(2, 'replica', 'STANDBY'), buildClusterSpec()]],
};

/** Builds a running task whose subtask `install` began at minute 0 and may take one minute. */
export function buildTaskDueAtMinute1(id: number): Task {
  const subtask = {
    id: 1,
    name: 'install',
    status: 'RUNNING',
    startTime: isoAtMinute(0),
    timeoutSeconds: 60,
  };
  return buildTask(id, 'running', { subtasks: [subtask] });
}
