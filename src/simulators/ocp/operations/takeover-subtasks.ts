/** What each subtask of a take-over does to the records of the local OCP, and how a rollback undoes it. */
import { getClusterKey } from '../../../domain/cluster/cluster.ts';
import type { SimulatedHost } from '../state/schemas.ts';
import { findHostByAddress, withCluster, withHost } from '../state/state.ts';
import {
  contactHost,
  failSubtask,
  type SubtaskContext,
  type SubtaskHandler,
  type SubtaskResult,
  succeedSubtask,
} from '../tasks/subtask-outcome.ts';
import { isSameDatabase } from './clusters.ts';

/** By the name of the subtask. */
export const TAKEOVER_HANDLERS: Readonly<Record<string, SubtaskHandler>> = {
  'Pre check for create host': ({ state }) =>
    state.habits.checksClocks
      ? failSubtask(state, 'Execute clock diff failed')
      : succeedSubtask(state, 'the clocks agree'),
  'Prepare take over cluster': ({ state }) => succeedSubtask(state, 'the cluster is TAKINGOVER'),
  'Refresh ocp agent config': takeOverHost,
  'Update OB cluster status': completeTakeover,
};

export const TAKEOVER_ROLLBACK_HANDLERS: Readonly<Record<string, SubtaskHandler>> = {
  'Prepare take over cluster': ({ state, task }) =>
    succeedSubtask(
      { ...state, clusters: state.clusters.filter(({ id }) => id !== task.record.clusterId) },
      'OCP no longer knows the cluster',
    ),
  'Refresh ocp agent config': releaseHost,
};

/** A host that is unknown here gets a record. */
function takeOverHost(place: SubtaskContext): SubtaskResult {
  const { state, task } = place;
  const address = getSubtaskAddress(place);
  const service = { type: 'OB_CLUSTER', name: getClusterKey(task.subject.cluster) };
  const known = findHostByAddress(state, address);
  if (known !== undefined) {
    const reached = contactHost(state, known);
    if (!reached.ok) return reached;
    const services = [...listOtherServices(known, service.name), service];
    return succeedSubtask(
      withHost(state, known.id, { status: 'ONLINE', services }),
      `host ${known.name} is known`,
    );
  }
  const id = state.lastAddedId + 1;
  const added = task.subject.hosts
    .filter(({ innerIpAddress }) => innerIpAddress === address)
    .map((host) => ({ ...host, id, status: 'ONLINE', services: [service] }));
  return succeedSubtask(
    { ...state, hosts: [...state.hosts, ...added], lastAddedId: id },
    `host ${address} is added`,
  );
}

function releaseHost(place: SubtaskContext): SubtaskResult {
  const { state, task } = place;
  const host = findHostByAddress(state, getSubtaskAddress(place));
  if (host === undefined) return succeedSubtask(state, 'nothing to undo');
  const services = listOtherServices(host, getClusterKey(task.subject.cluster));
  return succeedSubtask(
    withHost(state, host.id, { services }),
    'the host carries nothing of the cluster any more',
  );
}

function getSubtaskAddress({ subtask }: SubtaskContext): string {
  return subtask.tags?.[0]?.svrIp ?? '';
}

function listOtherServices({ services }: SimulatedHost, name: string): SimulatedHost['services'] {
  return services.filter((service) => service.name !== name);
}

/** From here on the cluster is this OCP's, which keeps the password that it was given. */
function completeTakeover({ state, task }: SubtaskContext): SubtaskResult {
  const { cluster, primary, rootSysPassword: password } = task.subject;
  const { name, obClusterId } = cluster;
  const sys = {
    targetType: 'OB',
    clusterName: name,
    obClusterId,
    tenantName: 'sys',
    username: 'root',
    password,
  };
  const clusters = state.clusters.map((one) =>
    primary !== undefined && getClusterKey(one) === getClusterKey(primary)
      ? { ...one, standbyClusters: [...(one.standbyClusters ?? []), { name, obClusterId }] }
      : one,
  );
  const unmanaged = state.unmanaged.filter((other) => !isSameDatabase(other.cluster, cluster));
  const next = { ...state, clusters, unmanaged, credentials: [...state.credentials, sys] };
  return succeedSubtask(
    withCluster(next, task.record.clusterId ?? 0, { status: 'RUNNING' }),
    `${getClusterKey(cluster)} is RUNNING`,
  );
}
