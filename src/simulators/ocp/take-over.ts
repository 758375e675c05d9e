/** Looks at a cluster that another OCP manages, or none, and takes it over. */
import { clusterKey, isMovedOut, isOffline } from '../../request/cluster.ts';
import type { OcpFault, TakeOverOrder } from '../../run/ocp-port.ts';
import { withTaskOf } from './build-task.ts';
import { asItRuns, isLeftBehind, isSameDatabase, tenantsOf } from './clusters.ts';
import type { ClusterRecord, HostRecord } from './records.ts';
import { refusal } from './refusal.ts';
import { type Change, hostAt, type OcpState, type RunningCluster } from './state.ts';

/** The OCP that is asked, and the others that are known here. */
export interface Surroundings {
  readonly state: OcpState;
  readonly others: readonly OcpState[];
}

/** The first one opens the hosts of the example. */
export const SSH_CREDENTIALS = [
  { id: 7, name: 'ops-ssh', targetType: 'HOST' },
  { id: 17, name: 'old-ssh', targetType: 'HOST' },
] as const;

/** The answer of OCP's precheck. Throws OcpFault when OCP refuses to look at the cluster. */
export function preCheck(at: Surroundings, order: TakeOverOrder) {
  const found = foundBy(at, order);
  const { name: clusterName, obClusterId, zones } = found.cluster;
  const servers = zones.flatMap((zone) => zone.servers.map(({ ip }) => ({ ip, host: hostAt(at.state, ip) })));
  const why = whyNotYet(at.state, found);
  const result = { valid: why === undefined, messages: why && [why.message] };
  return { clusterName, obClusterId, servers, result };
}

/** Throws OcpFault when OCP refuses. `now` is as OCP writes times. */
export function takeOver(at: Surroundings, order: TakeOverOrder, now: string): Change {
  const { state, others } = at;
  const found = foundBy(at, order);
  const { cluster, hosts } = found;
  const key = clusterKey(cluster);
  const why = whyNotYet(state, found);
  if (why !== undefined) throw why;
  const isManagedBy = (other: OcpState) =>
    other.clusters.some((one) => !isLeftBehind(other, one) && isSameDatabase(one, cluster));
  if (others.some(isManagedBy)) throw refusal('managedElsewhere', `Another OCP still manages ${key}.`);
  const unknown = hosts.filter(({ innerIpAddress }) => hostAt(state, innerIpAddress) === undefined);
  if (unknown.length > 0) requireLogin(state, unknown, order);
  const id = state.lastAddedId + 1;
  const steps = [
    ...(unknown.length > 0 ? [{ name: 'Pre check for create host' }] : []),
    { name: 'Prepare take over cluster' },
    { name: 'Refresh ocp agent config', hosts },
    { name: 'Update OB cluster status' },
  ];
  const name = `Take over ${cluster.type.toLowerCase()} OB cluster`;
  const clusters = [...state.clusters.filter((old) => clusterKey(old) !== key), asNew(cluster, id)];
  const plan = { name, clusterId: id, steps, subject: found, prohibitRollback: state.habits.checksClocks };
  return withTaskOf({ ...state, clusters, lastAddedId: id }, plan, now);
}

/** One credential and one port must open all hosts that are unknown here. */
function requireLogin(state: OcpState, hosts: readonly HostRecord[], { newHosts }: TakeOverOrder): void {
  if (newHosts === undefined)
    throw refusal('hostInfoMissing', 'Some hosts are unknown here: hostInfo is missing.');
  const isOpen = state.habits.takesAnyLogin || newHosts.credentialId === SSH_CREDENTIALS[0].id;
  const closed = hosts.find(({ sshPort }) => !isOpen || (sshPort ?? 22) !== newHosts.sshPort);
  if (closed !== undefined)
    throw refusal('cannotConnect', `Host ${closed.name} does not take this SSH credential.`);
}

/** Its hosts and tenants have other ids here than in the OCP that let it go. */
function asNew(cluster: ClusterRecord, id: number): ClusterRecord {
  const zones = cluster.zones.map((zone) => ({
    ...zone,
    servers: zone.servers.map((server) => ({ ...server, hostId: undefined })),
  }));
  const tenants = tenantsOf(cluster).map((tenant, at) => ({ ...tenant, id: id * 100 + at }));
  const own = { obproxyClusters: undefined, isTakenOver: true };
  return { ...cluster, ...own, id, status: 'TAKINGOVER', zones, tenants };
}

/** The cluster at an address. Throws OcpFault when this OCP cannot look at it, or has it already. */
function foundBy(at: Surroundings, order: TakeOverOrder): RunningCluster {
  const { state } = at;
  const { address, port, rootSysPassword, proxyroPassword = rootSysPassword } = order;
  const found = runningAt(at, order);
  if (found === undefined)
    throw refusal('preCheckFailed', `No OceanBase cluster answers at ${address}:${port}.`);
  const key = clusterKey(found.cluster);
  const isWrong = (password: string) => !state.habits.takesAnyLogin && password !== found.rootSysPassword;
  if (isWrong(rootSysPassword)) throw refusal('noLogin', `The password of root@sys is wrong for ${key}.`);
  // Here both users have one password.
  if (isWrong(proxyroPassword))
    throw refusal('wrongProxyro', `The password of proxyro@sys is wrong for ${key}.`);
  if (state.clusters.some((own) => !isMovedOut(own) && clusterKey(own) === key))
    throw refusal('alreadyHere', `Cluster ${key} to be taken over already exists.`);
  return found;
}

/** A stopped cluster answers nobody, and neither does a host that is down. */
function runningAt({ state, others }: Surroundings, { address, port }: TakeOverOrder) {
  const all = [state, ...others];
  const isDown = (host: HostRecord | undefined) => host !== undefined && isOffline(host);
  if (all.some((ocp) => isDown(hostAt(ocp, address)))) return undefined;
  const answers = ({ status, zones }: ClusterRecord) =>
    status !== 'STOPPED' &&
    zones.some(({ servers }) => servers.some(({ ip, sqlPort = 2881 }) => ip === address && sqlPort === port));
  // What is taken over now is known better where it came from.
  const managed = all.flatMap((ocp) =>
    ocp.clusters
      .filter((cluster) => !isMovedOut(cluster) && cluster.status !== 'TAKINGOVER' && answers(cluster))
      .map((cluster) => asItRuns(ocp, cluster)),
  );
  const free = all.flatMap(({ unmanaged }) => unmanaged).filter(({ cluster }) => answers(cluster));
  return [...managed, ...free][0];
}

/** What people can correct: its primary comes first, and a known host must be where the cluster says that it is. */
function whyNotYet(state: OcpState, { cluster, primary }: RunningCluster): OcpFault | undefined {
  const isRunning = (key: string) =>
    state.clusters.some((own) => clusterKey(own) === key && own.status === 'RUNNING');
  if (primary !== undefined && !isRunning(clusterKey(primary)))
    return refusal('primaryFirst', `Take its primary ${clusterKey(primary)} over first.`);
  for (const { idcName, servers } of cluster.zones)
    for (const { ip } of servers) {
      const known = hostAt(state, ip)?.idcName ?? idcName;
      if (idcName !== undefined && known !== idcName)
        return refusal(
          'otherPlace',
          `The IDC of host ${ip} does not match: ${known} here, ${idcName} there.`,
        );
    }
  return undefined;
}
