import { toOperationTask } from '../../domain/planner/tasks.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { findActiveMigrationIndex, getMigration, getOcpName } from '../../domain/request/request.ts';
import type { EngineContext } from '../context.ts';
import { getMemory } from '../context.ts';
import { getOcpByName } from '../ocp-lookup.ts';

/** Fetches the OCP task of the active or latest migration. If OCP cannot be read, reports its last observed state. */
export async function fetchTaskReport(engine: EngineContext, request: MigrationRequest) {
  const { id, spec, migrations } = request;
  const lastStartedIndex = migrations.findLastIndex(({ history }) => history.startedAt !== undefined);
  const migrationIndex = findActiveMigrationIndex(request) ?? Math.max(0, lastStartedIndex);
  const migration = getMigration(request, migrationIndex);
  const operation = migration.history.task;
  if (operation === undefined) return { migrationIndex };
  const ocp = getOcpName(spec, operation.intent.ocp);
  try {
    const task = await getOcpByName(engine, ocp).fetchTask(operation.id);
    return { migrationIndex, ocp, task: task && toOperationTask(migration, operation.intent, task) };
  } catch (error) {
    const { task } = getMemory(engine, id, migrationIndex);
    return { migrationIndex, ocp, task, error };
  }
}
