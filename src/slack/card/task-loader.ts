import type { MigrationRequest } from '../../domain/request/request.ts';
import { findActiveMigrationIndex } from '../../domain/request/request.ts';
import { fetchOperationTask } from '../../engine/observation/task-reader.ts';
import type { SlackContext } from '../context.ts';
import { reportError } from '../error-reporter.ts';
import type { TaskReport } from '../views/task.ts';

/** Fetches the OCP task of the active or latest migration. If OCP cannot be read, reports its last observed state. */
export async function fetchTaskReport(slack: SlackContext, request: MigrationRequest): Promise<TaskReport> {
  const { engine } = slack;
  const { id, spec, migrations } = request;
  const lastStartedIndex = migrations.findLastIndex(({ history }) => history.startedAt !== undefined);
  const migrationIndex = findActiveMigrationIndex(request) ?? Math.max(0, lastStartedIndex);
  const migration = migrations[migrationIndex];
  const operation = migration?.history.task;
  if (migration === undefined || operation === undefined) return { migrationIndex };
  const ocp = spec[operation.intent.ocp];
  try {
    return { migrationIndex, ocp, task: await fetchOperationTask({ engine, request, migration }, operation) };
  } catch (error) {
    const { task } = engine.runtimeStates.get(id, migrationIndex);
    return { migrationIndex, ocp, task, error: reportError(slack, 'task view', error) };
  }
}
