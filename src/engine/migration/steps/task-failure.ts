import { formatHostName, isOffline } from '../../../domain/cluster/cluster.ts';
import type { Subtask, Task } from '../../../domain/cluster/task.ts';
import type { Failure } from '../../../domain/failure/failure.ts';
import type { ClusterObservation } from '../../../domain/migration/location.ts';
import type { TaskOperation } from '../../../domain/migration/migration.ts';
import { getClusterSpec, getOcpName } from '../../../domain/request/request.ts';
import { getResponsibleOcp } from '../../../domain/step-rules/delay-limits.ts';
import { ignoreUnknown, requireFact, tryRead } from '../../observation/unknown-fact.ts';
import { loadRequestSecrets } from '../../secrets/request-secrets.ts';
import type { Attempt } from '../attempt.ts';
import { CONTINUE, type StepResult } from '../step-result.ts';

/** Stalls a migration on its failed task. The failure is reported even if its details cannot be read. */
export async function reportFailedTask(
  attempt: Attempt,
  operation: TaskOperation,
  { locations }: ClusterObservation,
): Promise<StepResult> {
  const { migration, memory } = attempt;
  const { history } = migration;

  // The observation leaves the task's details in the memory, if it could read them. Without them, or with those of an
  // earlier task, the stall has no details.
  const { task } = memory.state;
  if (task?.id !== operation.id) {
    await attempt.store({ type: 'stalled', reason: 'task-failed' });
    return CONTINUE;
  }

  // Each OCP has its own ID for the cluster, which the task or the events normally name. The last resort is the spec's
  // ID, which is right only in the source.
  const { kind, cluster: key, role } = operation.intent;
  const ocp = attempt.reader.from(getResponsibleOcp(attempt.context));
  const clusterId = task.clusterId ?? history.ids[key]?.[role] ?? getClusterSpec(migration, key).id;
  const clusterRead = await tryRead(ocp.fetchCluster(clusterId));
  const cluster = clusterRead.kind === 'known' ? clusterRead.value : undefined;
  const hosts = cluster?.hosts ?? [];
  const offlineHostNames = hosts.filter(isOffline).map((host) => formatHostName(host, hosts));

  const failedSubtasks = listFailedSubtasks(task);
  const subtasks = failedSubtasks.map(({ id, name, host = '', prohibitSkip }) => ({
    id,
    name,
    host: host === '' ? undefined : host,
    isOffline: toFlag(offlineHostNames.includes(host)),
    prohibitSkip: toFlag(prohibitSkip),
  }));

  // A move-out can fail after it has removed the cluster, and users must then be told that it is unmanaged. Both the
  // lists and a successful read of its details must show that the cluster is gone.
  const hasNoDetails = clusterRead.kind === 'known' && cluster === undefined;
  const isGone = kind === 'move-out' && hasNoDetails && locations[key] === 'none';

  const [firstFailed] = failedSubtasks;
  await attempt.store({
    type: 'stalled',
    reason: 'task-failed',
    failure: firstFailed && (await fetchCause(attempt, operation, firstFailed)),
    task: { prohibitRollback: task.prohibitRollback, subtasks, isGone: toFlag(isGone) },
  });
  return CONTINUE;
}

/** Converts a condition into an event's flag, which is stored only if it is set. */
function toFlag(isSet: boolean | undefined): true | undefined {
  return isSet ? true : undefined;
}

/** Returns the reason in a failed subtask's log, as far as it can be shown safely, and what that suggests. */
async function fetchCause(attempt: Attempt, operation: TaskOperation, subtask: Subtask): Promise<Failure> {
  // A takeover's log may contain its passwords in any form, so it is not read, and the failure stays without details.
  // The exception is the subtask that checks the hosts, which runs before the passwords are used.
  const isHostCheck = subtask.failureKind === 'host-check-failed';
  if (operation.intent.kind === 'takeover' && !isHostCheck) return {};

  const loggedFailure = await ignoreUnknown(fetchLoggedFailure(attempt, operation, subtask));
  const detail = loggedFailure?.detail;
  if (!isHostCheck) return { detail };

  // Only a failed host check gets a `kind`. It fails for many reasons, so the clocks are blamed only if its log names
  // them. Either kind is guessed from OCP's wording, and is therefore only probable.
  const kind = loggedFailure?.kind === 'clock-skew' ? 'clock-skew' : 'host-check-failed';
  return { detail, kind, certainty: 'probable' };
}

/** Reads the last error in a subtask's log. That may quote a password, so the client masks all of the request's. */
async function fetchLoggedFailure(
  { engine, request, reader, reportFailure }: Attempt,
  { intent, id }: TaskOperation,
  subtask: Subtask,
): Promise<Failure | undefined> {
  const stored = await requireFact(loadRequestSecrets(engine.secretStore, request.id), reportFailure);
  const passwords = [stored['root@sys'], stored['proxyro@sys']].flatMap((byCluster) =>
    Object.values(byCluster ?? {}),
  );
  const ocp = reader.from(getOcpName(request.spec, intent.role));
  return ocp.fetchSubtaskFailure(id, subtask.id, passwords);
}

export function listFailedSubtasks({ subtasks }: Task): Subtask[] {
  return subtasks.filter(({ status }) => status === 'FAILED');
}
