/** Asks the OCPs where a migration's clusters are, and what its task is doing. */

import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { ClusterSpec } from '../../domain/cluster/cluster-spec.ts';
import type { Task } from '../../domain/cluster/task.ts';
import type { OcpRole } from '../../domain/events/events.ts';
import { isOcpRequired } from '../../domain/migration/location.ts';
import type { TaskOperation } from '../../domain/migration/migration.ts';
import type { PresenceReport } from '../../domain/observation/sightings.ts';
import { getOcpName } from '../../domain/request/request.ts';
import { listSoughtClusters } from '../../domain/step-rules/cluster-tracking.ts';
import { getResponsibleOcp } from '../../domain/step-rules/delay-limits.ts';
import type { ObservationResult } from '../../domain/step-rules/detailed-observation.ts';
import {
  applySuccess,
  needsLists,
  observeMigration,
  type Readings,
} from '../../domain/step-rules/observation.ts';
import { getExpectation, getReadTimeoutMs, listThirdOcps } from '../../domain/step-rules/reports.ts';
import type { StepContext } from '../../domain/step-rules/step-context.ts';
import { toOperationTask } from '../../domain/step-rules/tasks.ts';
import { fetchPresence } from '../observation/presence.ts';
import type { Reader } from '../observation/reader.ts';
import { tryRead } from '../observation/unknown-fact.ts';
import type { Attempt } from './attempt.ts';

/** Reads where a migration's clusters are. The caller decides whether to remember the result. */
export async function observeClusters(attempt: Attempt): Promise<ObservationResult> {
  const readings = await fetchReadings(attempt.reader, () => attempt.context);
  await attempt.assertCurrent();
  return observeMigration(attempt.context, readings);
}

/**
 * Reads the task of the open operation, and the cluster lists if they are needed.
 *
 * @param getContext Is called again after the read of the task, during which the lists may have become due.
 */
export async function fetchReadings(reader: Reader, getContext: () => StepContext): Promise<Readings> {
  const { operation } = getContext().migration;
  const taskRead =
    operation.kind === 'task'
      ? await tryRead(fetchOperationTask(reader, getContext(), operation))
      : undefined;
  if (!needsLists(getContext(), taskRead)) return { taskRead, reports: undefined };

  // Ask the source and the target first. Their reports decide which clusters must be sought in the other OCPs.
  const task = taskRead?.kind === 'known' ? taskRead.value : undefined;
  const context = applySuccess(getContext(), task);
  const sourceAndTarget = await askSourceAndTarget(reader, context, task);
  const thirdOcpReports = await askThirdOcps(reader, context, listSoughtClusters(context, sourceAndTarget));
  return { taskRead, reports: [...sourceAndTarget, ...thirdOcpReports] };
}

/**
 * Returns an operation's task, with host names in place of its subtasks' addresses; `undefined` if OCP does not show
 * it.
 *
 * @throws {UnknownFactError} If OCP does not respond.
 */
export async function fetchOperationTask(
  reader: Reader,
  context: StepContext,
  { intent, id }: TaskOperation,
): Promise<Task | undefined> {
  const ocp = reader.from(getResponsibleOcp(context), getReadTimeoutMs(context, { isRequired: true }));
  const task = await ocp.fetchTask(id);
  return task && toOperationTask(context.migration, intent, task);
}

/** Returns one report for each cluster from the source, followed by one for each from the target, if there is one. */
function askSourceAndTarget(
  reader: Reader,
  context: StepContext,
  task: Task | undefined,
): Promise<PresenceReport[]> {
  const { request, migration } = context;
  const roles: OcpRole[] = request.spec.target === undefined ? ['source'] : ['source', 'target'];

  const reports = roles.flatMap((role) => {
    const timeoutMs = getReadTimeoutMs(context, { isRequired: isOcpRequired(migration, role) });
    const ocp = reader.from(getOcpName(request.spec, role), timeoutMs);
    return migration.clusterSpecs.map(async (clusterSpec) => {
      const key = getClusterKey(clusterSpec);
      const presence = await fetchPresence(ocp, clusterSpec, getExpectation(migration, key, role, task));
      return { ocp: ocp.name, role, key, presence };
    });
  });
  return Promise.all(reports);
}

/** Returns what each OCP other than the source and the target reports about each of these clusters. */
function askThirdOcps(
  reader: Reader,
  context: StepContext,
  clusterSpecs: readonly ClusterSpec[],
): Promise<PresenceReport[]> {
  const reports = listThirdOcps(context).flatMap((ocpName) => {
    const ocp = reader.from(ocpName, getReadTimeoutMs(context, { isRequired: false }));
    return clusterSpecs.map(async (clusterSpec) => {
      const presence = await fetchPresence(ocp, clusterSpec, { location: 'elsewhere' });
      return { ocp: ocpName, key: getClusterKey(clusterSpec), presence };
    });
  });
  return Promise.all(reports);
}
