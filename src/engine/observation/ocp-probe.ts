/** Probes a single OCP for the clusters of a migration. */

import { type ClusterSummary, getClusterKey, isMovedOut, isOffline } from '../../domain/cluster/cluster.ts';
import type { ClusterSpec } from '../../domain/cluster/cluster-spec.ts';
import { isSameCluster } from '../../domain/cluster/identity.ts';
import { type Failure, getFailureDescription } from '../../domain/migration/failure.ts';
import { isOcpRequired, type ObservedTask, shouldListCluster } from '../../domain/migration/location.ts';
import type { PresenceReport } from '../../domain/migration/sightings.ts';
import type { OcpRole } from '../../domain/request/events.ts';
import { ignoreOperationalError } from '../../ports/errors.ts';
import { toFailure } from '../../ports/failure-mapping.ts';
import { type OcpClient, withOcpTimeout } from '../../ports/ocp-client.ts';
import type { ObservationContext } from '../context.ts';
import { getOcpByName } from '../ocp-lookup.ts';
import { fetchListing } from './cluster-facts.ts';
import {
  fetchCurrentTask,
  findListedCluster,
  hasOnlineHost,
  MANAGED_STATUSES,
  probeCluster,
} from './cluster-lookup.ts';

/** What one OCP reports about one cluster. */
export interface OcpObservation extends PresenceReport {
  readonly record?: ClusterSummary | undefined;
  readonly task?: ObservedTask;
  readonly explanation?: Failure | undefined;
  readonly isUnreachable?: true;
  /** The OCP lists no clusters at all, although it should list this one. */
  readonly isListEmpty?: boolean;
  /** The OCP has listed the cluster, so no other OCP may take it over while `isManaged` is unknown. */
  readonly isSighted?: true;
}

/**
 * Probes the source or the target, and returns one result per cluster. An operational error yields unknown
 * results.
 *
 * @param requiredTimeoutMs The timeout for the cluster list if this OCP must respond.
 */
export async function probeOcp(
  context: ObservationContext,
  role: OcpRole,
  requiredTimeoutMs: number,
): Promise<readonly OcpObservation[]> {
  const { engine, request, migration } = context;
  const { source, target } = request.spec;
  const name = role === 'source' ? source : target;
  if (name === undefined) return migration.clusters.map((key) => ({ ocp: '', role, key, isManaged: false }));
  let clusters: readonly ClusterSummary[] = [];
  try {
    const ocp = getOcpByName(engine, name);
    const timeoutMs = isOcpRequired(migration, role)
      ? requiredTimeoutMs
      : getProbeTimeoutMs(context, ocp.name);
    clusters = await withOcpTimeout(name, ocp.listClusters(), timeoutMs);
    return await Promise.all(
      migration.clusterSpecs.map(async (clusterSpec) => {
        const key = getClusterKey(clusterSpec);
        // Only the target needs the ID, because the source still lists the servers that the spec names.
        const id = role === 'target' ? migration.history.ids[key]?.target : undefined;
        const record = await findListedCluster(ocp, clusters, clusterSpec, id);
        const hasNoClusters = clusters.length === 0;
        const isListEmpty = hasNoClusters && migration.knownLocations[key] === role;
        const presence =
          record === undefined
            ? await probeUnlistedCluster(context, role, ocp, { key, isListEmpty })
            : await probeListedCluster(context, role, ocp, record);
        return { ocp: name, role, key, record, isListEmpty, hasNoClusters, ...presence };
      }),
    );
  } catch (error) {
    const unknown = {
      ocp: name,
      role,
      isManaged: undefined,
      explanation: getFailureDescription(toFailure(error)),
      isUnreachable: true,
    } as const;
    return migration.clusterSpecs.map((clusterSpec) => ({
      ...unknown,
      key: getClusterKey(clusterSpec),
      isUnverified: mayList(clusters, clusterSpec),
    }));
  }
}

function mayList(clusters: readonly ClusterSummary[], clusterSpec: ClusterSpec): boolean {
  return clusters.some((listed) => !isMovedOut(listed) && isSameCluster(clusterSpec, listed) !== false);
}

type ClusterPresence = Pick<
  OcpObservation,
  'isManaged' | 'isArriving' | 'task' | 'explanation' | 'isUnreachable'
>;

/** Checks the OCP's hosts for an unlisted cluster, which may merely be hidden from Moveout's OCP user. */
async function probeUnlistedCluster(
  { migration }: ObservationContext,
  role: OcpRole,
  ocp: OcpClient,
  { key, isListEmpty }: { readonly key: string; readonly isListEmpty: boolean },
): Promise<ClusterPresence> {
  // Only a successful move-out explains an empty list. Otherwise the OCP may be starting, or hiding everything.
  const isUnexplained =
    isListEmpty && !(migration.operation.kind === 'succeeded' && migration.operation.intent.cluster === key);
  if (!isUnexplained && !shouldListCluster(migration, key, role)) return { isManaged: false };
  const { hosts } = await ocp.fetchResources();
  if (isUnexplained && hosts.length === 0)
    return {
      isManaged: undefined,
      isUnreachable: true,
      explanation: { cause: { code: 'empty-lists', ocp: ocp.name } },
    };
  const services = hosts.flatMap((host) => host.services);
  if (!services.some(({ type, name }) => type === 'OB_CLUSTER' && name === key)) return { isManaged: false };
  const explanation: Failure = { cause: { code: 'hidden-cluster', ocp: ocp.name, cluster: key } };
  return { isManaged: undefined, explanation };
}

async function probeListedCluster(
  { migration }: ObservationContext,
  role: OcpRole,
  ocp: OcpClient,
  record: ClusterSummary,
): Promise<ClusterPresence> {
  const { id, status } = record;
  const key = getClusterKey(record);
  const isKnownLocation = migration.knownLocations[key] === role;
  if (MANAGED_STATUSES.includes(status)) {
    // The listing is sufficient if the cluster is known to be here, or Moveout's operation is in this OCP.
    const isExpected =
      isKnownLocation || (migration.operation.kind !== 'none' && migration.operation.intent.ocp === role);
    if (isExpected || (await hasOnlineHost(ocp, record))) return { isManaged: true };
    const explanation: Failure = { cause: { code: 'hosts-unreachable', ocp: ocp.name, cluster: key } };
    return { isManaged: undefined, isUnreachable: true, explanation };
  }
  const kind = OPERATION_BY_STATUS[status];
  const task = kind && (await fetchCurrentTask(ocp, record));
  if (kind === undefined || task === undefined)
    return {
      isManaged: undefined,
      explanation: { cause: { code: 'task-missing', ocp: ocp.name, cluster: key, status } },
    };
  // An aborted takeover leaves only a record behind. After an aborted move-out, the cluster is still managed.
  if (task.state === 'aborted') return { isManaged: kind === 'move-out' };
  const activeKind = task.isRollback ? 'rolling-back' : 'running';
  const taskKind = task.state === 'failed' ? 'failed' : activeKind;
  return {
    isManaged: isKnownLocation,
    isArriving: kind === 'takeover',
    task: { id: task.id, clusterId: id, intent: { kind, cluster: key, ocp: role }, kind: taskKind },
  };
}

const OPERATION_BY_STATUS: Readonly<Record<string, 'move-out' | 'takeover'>> = {
  MOVINGOUT: 'move-out',
  TAKINGOVER: 'takeover',
};

/** Probes an OCP that is neither source nor target, in case someone has taken one of the clusters over there. */
export async function probeThirdOcp(
  context: ObservationContext,
  ocp: OcpClient,
  clusterSpecs: readonly ClusterSpec[],
): Promise<readonly OcpObservation[]> {
  const listing = await fetchListing(ocp, getProbeTimeoutMs(context, ocp.name));
  const clusters = 'clusters' in listing ? listing.clusters : undefined;
  // An OCP that is restarting may list no clusters, although its hosts still run them.
  const hosts =
    clusters?.length === 0
      ? await withOcpTimeout(ocp.name, ocp.listHosts(), getProbeTimeoutMs(context, ocp.name)).catch(
          ignoreOperationalError,
        )
      : undefined;
  const services = hosts?.filter((host) => !isOffline(host)).flatMap((host) => host.services);
  return Promise.all(
    clusterSpecs.map(async (clusterSpec): Promise<OcpObservation> => {
      const probe = clusters && (await probeCluster(ocp, clusters, clusterSpec));
      const identity = {
        ocp: ocp.name,
        key: getClusterKey(clusterSpec),
        hasNoClusters: clusters?.length === 0,
      };
      if (services?.some(({ type, name }) => type === 'OB_CLUSTER' && name === identity.key))
        return { ...identity, isManaged: undefined, isUnreachable: true, isUnverified: true };
      if (probe?.isManaged === undefined) {
        // A record whose hosts are all offline is probably left over from a restored backup.
        const isStale = probe?.record !== undefined && MANAGED_STATUSES.includes(probe.record.status);
        const isUnverified = !isStale && clusters !== undefined && mayList(clusters, clusterSpec);
        return { ...identity, isManaged: undefined, isUnreachable: true, isUnverified };
      }
      const explanation: Failure = {
        cause: { code: 'taken-over-elsewhere', ocp: ocp.name, cluster: identity.key },
      };
      return {
        ...identity,
        isManaged: probe.isManaged,
        explanation: probe.isManaged ? explanation : undefined,
      };
    }),
  );
}

/**
 * Returns the timeout for probing an OCP. It is shorter after an inconclusive probe, as the OCP may be
 * decommissioned.
 */
export function getProbeTimeoutMs(
  { engine: { timeouts }, runtime }: ObservationContext,
  ocpName: string,
): number {
  return runtime.inconclusiveOcps?.includes(ocpName) ? timeouts.retryDelayMs : timeouts.ocpResponseMs;
}
