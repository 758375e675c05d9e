/** Looks at a cluster that another OCP manages, or none, and takes it over. */
import { getClusterKey, isMovedOut, isOffline } from '../../../domain/cluster/cluster.ts';
import type { OcpError, TakeoverParams } from '../../../ports/ocp-client.ts';
import { createOcpRejection } from '../errors.ts';
import type { SimulatedCluster, SimulatedHost } from '../state/schemas.ts';
import {
  findHostByAddress,
  type OcpSimulatorState,
  type RunningCluster,
  type TaskChange,
} from '../state/state.ts';
import { createTask } from '../tasks/task-builder.ts';
import { isAbortedTakeover, isSameDatabase, listClusterTenants, toRunningCluster } from './clusters.ts';

/** The OCP that is asked, and the others that are known here. */
export interface SimulatedTakeoverContext {
  readonly state: OcpSimulatorState;
  readonly peers: readonly OcpSimulatorState[];
}

/** The first one opens the hosts of the example. */
export const SSH_CREDENTIALS = [
  { id: 7, name: 'ops-ssh', targetType: 'HOST' },
  { id: 17, name: 'old-ssh', targetType: 'HOST' },
] as const;

/** The answer of OCP's precheck. Throws OcpFault when OCP refuses to look at the cluster. */
export function simulatePrecheck(at: SimulatedTakeoverContext, order: TakeoverParams) {
  const found = connectToCluster(at, order);
  const { name: clusterName, obClusterId, zones } = found.cluster;
  const servers = zones.flatMap((zone) =>
    zone.servers.map(({ ip }) => ({ ip, host: findHostByAddress(at.state, ip) })),
  );
  const why = findPrecheckError(at.state, found);
  const result = { valid: why === undefined, messages: why && [why.message] };
  return { clusterName, obClusterId, servers, result };
}

/** Throws OcpFault when OCP refuses. `now` is as OCP writes times. */
export function startTakeoverTask(
  at: SimulatedTakeoverContext,
  order: TakeoverParams,
  now: string,
): TaskChange {
  const { state, peers: others } = at;
  const found = connectToCluster(at, order);
  const { cluster, hosts } = found;
  const key = getClusterKey(cluster);
  const why = findPrecheckError(state, found);
  if (why !== undefined) throw why;
  const isManagedBy = (other: OcpSimulatorState) =>
    other.clusters.some((one) => !isAbortedTakeover(other, one) && isSameDatabase(one, cluster));
  if (others.some(isManagedBy))
    throw createOcpRejection('managedElsewhere', `Another OCP still manages ${key}.`);
  const unknown = hosts.filter(
    ({ innerIpAddress }) => findHostByAddress(state, innerIpAddress) === undefined,
  );
  if (unknown.length > 0) assertSshAccess(state, unknown, order);
  const id = state.lastAddedId + 1;
  const steps = [
    ...(unknown.length > 0 ? [{ name: 'Pre check for create host' }] : []),
    { name: 'Prepare take over cluster' },
    { name: 'Refresh ocp agent config', hosts },
    { name: 'Update OB cluster status' },
  ];
  const name = `Take over ${cluster.type.toLowerCase()} OB cluster`;
  const clusters = [
    ...state.clusters.filter((old) => getClusterKey(old) !== key),
    toTakenOverCluster(cluster, id),
  ];
  const plan = { name, clusterId: id, steps, subject: found, prohibitRollback: state.habits.checksClocks };
  return createTask({ ...state, clusters, lastAddedId: id }, plan, now);
}

/** One credential and one port must open all hosts that are unknown here. */
function assertSshAccess(
  state: OcpSimulatorState,
  hosts: readonly SimulatedHost[],
  { newHosts }: TakeoverParams,
): void {
  if (newHosts === undefined)
    throw createOcpRejection('hostInfoMissing', 'Some hosts are unknown here: hostInfo is missing.');
  const isOpen = state.habits.takesAnyLogin || newHosts.credentialId === SSH_CREDENTIALS[0].id;
  const closed = hosts.find(({ sshPort }) => !isOpen || (sshPort ?? 22) !== newHosts.sshPort);
  if (closed !== undefined)
    throw createOcpRejection('cannotConnect', `Host ${closed.name} does not take this SSH credential.`);
}

/** Its hosts and tenants have other ids here than in the OCP that let it go. */
function toTakenOverCluster(cluster: SimulatedCluster, id: number): SimulatedCluster {
  const zones = cluster.zones.map((zone) => ({
    ...zone,
    servers: zone.servers.map((server) => ({ ...server, hostId: undefined })),
  }));
  const tenants = listClusterTenants(cluster).map((tenant, at) => ({ ...tenant, id: id * 100 + at }));
  const own = { obproxyClusters: undefined, isTakenOver: true };
  return { ...cluster, ...own, id, status: 'TAKINGOVER', zones, tenants };
}

/** The cluster at an address. Throws OcpFault when this OCP cannot look at it, or has it already. */
function connectToCluster(at: SimulatedTakeoverContext, order: TakeoverParams): RunningCluster {
  const { state } = at;
  const { address, port, rootSysPassword, proxyroPassword = rootSysPassword } = order;
  const found = findRunningCluster(at, order);
  if (found === undefined)
    throw createOcpRejection('preCheckFailed', `No OceanBase cluster answers at ${address}:${port}.`);
  const key = getClusterKey(found.cluster);
  const isWrong = (password: string) => !state.habits.takesAnyLogin && password !== found.rootSysPassword;
  if (isWrong(rootSysPassword))
    throw createOcpRejection('noLogin', `The password of root@sys is wrong for ${key}.`);
  // Here both users have one password.
  if (isWrong(proxyroPassword))
    throw createOcpRejection('wrongProxyro', `The password of proxyro@sys is wrong for ${key}.`);
  if (state.clusters.some((own) => !isMovedOut(own) && getClusterKey(own) === key))
    throw createOcpRejection('alreadyHere', `Cluster ${key} to be taken over already exists.`);
  return found;
}

/** A stopped cluster answers nobody, and neither does a host that is down. */
function findRunningCluster(
  { state, peers: others }: SimulatedTakeoverContext,
  { address, port }: TakeoverParams,
) {
  const all = [state, ...others];
  const isDown = (host: SimulatedHost | undefined) => host !== undefined && isOffline(host);
  if (all.some((ocp) => isDown(findHostByAddress(ocp, address)))) return undefined;
  const answers = ({ status, zones }: SimulatedCluster) =>
    status !== 'STOPPED' &&
    zones.some(({ servers }) => servers.some(({ ip, sqlPort = 2881 }) => ip === address && sqlPort === port));
  // What is taken over now is known better where it came from.
  const managed = all.flatMap((ocp) =>
    ocp.clusters
      .filter((cluster) => !isMovedOut(cluster) && cluster.status !== 'TAKINGOVER' && answers(cluster))
      .map((cluster) => toRunningCluster(ocp, cluster)),
  );
  const free = all.flatMap(({ unmanaged }) => unmanaged).filter(({ cluster }) => answers(cluster));
  return [...managed, ...free][0];
}

/** What people can correct: its primary comes first, and a known host must be where the cluster says that it is. */
function findPrecheckError(
  state: OcpSimulatorState,
  { cluster, primary }: RunningCluster,
): OcpError | undefined {
  const isRunning = (key: string) =>
    state.clusters.some((own) => getClusterKey(own) === key && own.status === 'RUNNING');
  if (primary !== undefined && !isRunning(getClusterKey(primary)))
    return createOcpRejection('primaryFirst', `Take its primary ${getClusterKey(primary)} over first.`);
  for (const { idcName, servers } of cluster.zones)
    for (const { ip } of servers) {
      const known = findHostByAddress(state, ip)?.idcName ?? idcName;
      if (idcName !== undefined && known !== idcName)
        return createOcpRejection(
          'otherPlace',
          `The IDC of host ${ip} does not match: ${known} here, ${idcName} there.`,
        );
    }
  return undefined;
}
