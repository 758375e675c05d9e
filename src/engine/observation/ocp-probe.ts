/** What one OCP shows of the clusters of a part. */
import { type ClusterSummary, getClusterKey, isMovedOut, isOffline } from '../../domain/cluster/cluster.ts';
import { isSameCluster } from '../../domain/cluster/identity.ts';
import { isOcpRequired, type ObservedTask, shouldListCluster } from '../../domain/migration/location.ts';
import type { ClusterSpec, OcpRole } from '../../domain/request/events.ts';
import { ignoreOperationalError } from '../../ports/errors.ts';
import { type OcpClient, withOcpTimeout } from '../../ports/ocp-client.ts';
import type { ObservationContext } from '../context.ts';
import { toFailure } from '../failure-mapping.ts';
import { getOcpByName } from '../ocp-lookup.ts';
import { fetchListing } from './cluster-facts.ts';
import {
  fetchCurrentTask,
  findListedCluster,
  hasOnlineHost,
  MANAGED_STATUSES,
  probeCluster,
} from './cluster-lookup.ts';

/** What an OCP shows of one cluster. */
export interface OcpObservation {
  /** Its name. */
  readonly ocp: string;
  /** Absent for an OCP that is no part of the request. */
  readonly role?: OcpRole;
  readonly key: string;
  readonly record?: ClusterSummary | undefined;
  /** Undefined: it is not known. */
  readonly isManaged: boolean | undefined;
  readonly task?: ObservedTask;
  readonly explanation?: string | undefined;
  readonly isUnreachable?: true;
  /** That OCP lists no cluster at all, and should list this one. */
  readonly isListEmpty?: boolean;
  /** That OCP lists no cluster at all, whether or not that is expected. */
  readonly hasNoClusters?: boolean;
  /** That OCP lists the cluster, but its details are unreadable or inconclusive. */
  readonly isUnverified?: boolean;
  /** That OCP has listed the cluster, so no other OCP may take it over while `isThere` is unknown. */
  readonly isClaimed?: true;
}

/** The old or the new OCP. `limitMs`: how long it may take if it must answer. */
export async function probeOcp(
  context: ObservationContext,
  side: OcpRole,
  limitMs: number,
): Promise<readonly OcpObservation[]> {
  const { engine: world, request, migration: part } = context;
  const { source: old, target } = request.spec;
  const name = side === 'source' ? old : target;
  if (name === undefined) return part.clusters.map((key) => ({ ocp: '', role: side, key, isManaged: false }));
  let clusters: readonly ClusterSummary[] = [];
  try {
    const ocp = getOcpByName(world, name);
    const milliseconds = isOcpRequired(part, side) ? limitMs : getProbeTimeoutMs(context, ocp.name);
    clusters = await withOcpTimeout(name, ocp.listClusters(), milliseconds);
    return await Promise.all(
      part.clusterSpecs.map(async (move) => {
        const key = getClusterKey(move);
        // Only the new OCP needs the id: the old one still lists the servers that the request names.
        const id = side === 'target' ? part.history.ids[key]?.target : undefined;
        const record = await findListedCluster(ocp, clusters, move, id);
        const hasNoClusters = clusters.length === 0;
        const isEmpty = hasNoClusters && part.knownLocations[key] === side;
        const seen =
          record === undefined
            ? await probeUnlistedCluster(context, side, ocp, { key, isListEmpty: isEmpty })
            : await probeListedCluster(context, side, ocp, record);
        return { ocp: name, role: side, key, record, isListEmpty: isEmpty, hasNoClusters, ...seen };
      }),
    );
  } catch (error) {
    const { message: fault } = toFailure(error);
    const unknown = {
      ocp: name,
      role: side,
      isManaged: undefined,
      explanation: fault,
      isUnreachable: true,
    } as const;
    return part.clusterSpecs.map((move) => ({
      ...unknown,
      key: getClusterKey(move),
      isUnverified: mayList(clusters, move),
    }));
  }
}

function mayList(clusters: readonly ClusterSummary[], move: ClusterSpec): boolean {
  return clusters.some((listed) => !isMovedOut(listed) && isSameCluster(move, listed) !== false);
}

type ClusterPresence = Pick<OcpObservation, 'isManaged' | 'task' | 'explanation' | 'isUnreachable'>;

/** If its hosts there still carry the cluster, our user may just not see it in the list. */
async function probeUnlistedCluster(
  { migration: part }: ObservationContext,
  side: OcpRole,
  ocp: OcpClient,
  { key, isListEmpty: isEmpty }: { readonly key: string; readonly isListEmpty: boolean },
): Promise<ClusterPresence> {
  // Only a successful move-out explains an empty list. Otherwise the OCP may be starting, or hiding everything.
  const isUnexplained =
    isEmpty && !(part.operation.kind === 'succeeded' && part.operation.intent.cluster === key);
  if (!isUnexplained && !shouldListCluster(part, key, side)) return { isManaged: false };
  const { hosts } = await ocp.fetchResources();
  if (isUnexplained && hosts.length === 0)
    return {
      isManaged: undefined,
      isUnreachable: true,
      explanation: `OCP ${ocp.name} lists no clusters and no hosts.`,
    };
  const services = hosts.flatMap((host) => host.services);
  if (!services.some(({ type, name }) => type === 'OB_CLUSTER' && name === key)) return { isManaged: false };
  const fault = `OCP ${ocp.name} does not show ${key} to Moveout's user, and has it on its hosts.`;
  return { isManaged: undefined, explanation: fault };
}

async function probeListedCluster(
  { migration: part }: ObservationContext,
  side: OcpRole,
  ocp: OcpClient,
  record: ClusterSummary,
): Promise<ClusterPresence> {
  const { id, status } = record;
  const key = getClusterKey(record);
  const isKnownThere = part.knownLocations[key] === side;
  if (MANAGED_STATUSES.includes(status)) {
    // After our own call the list is enough.
    const isOurs = isKnownThere || (part.operation.kind !== 'none' && part.operation.intent.ocp === side);
    if (isOurs || (await hasOnlineHost(ocp, record))) return { isManaged: true };
    const fault = `OCP ${ocp.name} lists ${key}, and reaches none of its hosts.`;
    return { isManaged: undefined, isUnreachable: true, explanation: fault };
  }
  const kind = OPERATION_BY_STATUS[status];
  const task = kind && (await fetchCurrentTask(ocp, record));
  if (kind === undefined || task === undefined)
    return {
      isManaged: undefined,
      explanation: `OCP ${ocp.name} lists ${key} as ${status}, and shows no task for it.`,
    };
  // An aborted take-over leaves only a record. After an aborted move-out the cluster is still there.
  if (task.state === 'aborted') return { isManaged: kind === 'move-out' };
  const is = task.state === 'failed' ? 'failed' : task.isRollback ? 'rolling-back' : 'running';
  return {
    isManaged: isKnownThere,
    task: { id: task.id, clusterId: id, intent: { kind, cluster: key, ocp: side }, kind: is },
  };
}

const OPERATION_BY_STATUS: Readonly<Record<string, 'move-out' | 'takeover'>> = {
  MOVINGOUT: 'move-out',
  TAKINGOVER: 'takeover',
};

/** Whether somebody has taken one of these over in an OCP of ours that is no part of the request. */
export async function probeThirdOcp(
  context: ObservationContext,
  ocp: OcpClient,
  moves: readonly ClusterSpec[],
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
    moves.map(async (move): Promise<OcpObservation> => {
      const seen = clusters && (await probeCluster(ocp, clusters, move));
      const about = { ocp: ocp.name, key: getClusterKey(move), hasNoClusters: clusters?.length === 0 };
      if (services?.some(({ type, name }) => type === 'OB_CLUSTER' && name === about.key))
        return { ...about, isManaged: undefined, isUnreachable: true, isUnverified: true };
      if (seen?.isManaged === undefined) {
        // A record whose hosts are all offline is probably left over from a restored backup.
        const isStale = seen?.record !== undefined && MANAGED_STATUSES.includes(seen.record.status);
        const isUnverified = !isStale && clusters !== undefined && mayList(clusters, move);
        return { ...about, isManaged: undefined, isUnreachable: true, isUnverified };
      }
      const fault = `Somebody has taken it over in OCP ${ocp.name}.`;
      return { ...about, isManaged: seen.isManaged, explanation: seen.isManaged ? fault : undefined };
    }),
  );
}

/** Ten seconds, but only two for an OCP that did not answer before: it may be switched off. */
export function getProbeTimeoutMs(
  { engine: { timeouts }, runtime: last }: ObservationContext,
  name: string,
): number {
  return last.inconclusiveOcps?.includes(name) ? timeouts.retryDelayMs : timeouts.ocpResponseMs;
}
