/** The effect of each takeover subtask on the simulator's state, and how a rollback undoes it. */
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

export const TAKEOVER_HANDLERS: Readonly<Record<string, SubtaskHandler>> = {
  'Pre check for create host': ({ state }) =>
    state.behavior.checksClocks
      ? failSubtask(state, 'Execute clock diff failed')
      : succeedSubtask(state, 'the clocks agree'),
  'Prepare take over cluster': ({ state }) => succeedSubtask(state, 'the cluster is TAKINGOVER'),
  'Refresh ocp agent config': takeOverHost,
  'Update OB cluster status': completeTakeover,
};

export const TAKEOVER_ROLLBACK_HANDLERS: Readonly<Record<string, SubtaskHandler>> = {
  // The record exists from the start of the task, so undoing its first subtask removes it, whichever that is.
  'Pre check for create host': removeRecord,
  'Prepare take over cluster': removeRecord,
  'Refresh ocp agent config': releaseHost,
};

/**
 * Registers the cluster as a service on the subtask's host, and adds the host if this OCP does not know it.
 */
function takeOverHost(context: SubtaskContext): SubtaskResult {
  const { state, task } = context;
  const address = getSubtaskAddress(context);
  const service = { type: 'OB_CLUSTER', name: getClusterKey(task.subject.cluster) };
  const knownHost = findHostByAddress(state, address);
  if (knownHost !== undefined) {
    const contact = contactHost(state, knownHost);
    if (!contact.ok) return contact;
    const services = [...listOtherServices(knownHost, service.name), service];
    return succeedSubtask(
      withHost(state, knownHost.id, { status: 'ONLINE', services }),
      `host ${knownHost.name} is known`,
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

function removeRecord({ state, task }: SubtaskContext): SubtaskResult {
  const clusters = state.clusters.filter(({ id }) => id !== task.record.clusterId);
  return succeedSubtask({ ...state, clusters }, 'OCP no longer knows the cluster');
}

function releaseHost(context: SubtaskContext): SubtaskResult {
  const { state, task } = context;
  const host = findHostByAddress(state, getSubtaskAddress(context));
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

/** Marks the cluster as RUNNING, stores its sys tenant's passwords, and links a standby to its primary. */
function completeTakeover({ state, task }: SubtaskContext): SubtaskResult {
  const { cluster, primary, rootSysPassword: password, proxyroPassword } = task.subject;
  const { name, obClusterId } = cluster;
  const sysCredential = {
    targetType: 'OB',
    clusterName: name,
    obClusterId,
    tenantName: 'sys',
    username: 'root',
    password,
  };
  const credentials = [...state.credentials, sysCredential];
  if (proxyroPassword !== undefined) {
    credentials.push({ ...sysCredential, username: 'proxyro', password: proxyroPassword });
  }

  const clusters = state.clusters.map((record) =>
    primary !== undefined && getClusterKey(record) === getClusterKey(primary)
      ? { ...record, standbyClusters: [...(record.standbyClusters ?? []), { name, obClusterId }] }
      : record,
  );
  const unmanaged = state.unmanaged.filter((other) => !isSameDatabase(other.cluster, cluster));
  const next = { ...state, clusters, unmanaged, credentials };
  return succeedSubtask(
    withCluster(next, task.record.clusterId ?? 0, { status: 'RUNNING' }),
    `${getClusterKey(cluster)} is RUNNING`,
  );
}
