/** What one OCP shows of the clusters of a part. */
import { type ClusterSummary, clusterKey, isMovedOut, isOffline } from '../request/cluster.ts';
import type { Move, Side } from '../request/events.ts';
import { isSameCluster } from '../request/same-cluster.ts';
import { isDue, isNeeded, type SeenTask } from '../request/where-it-is.ts';
import { ignoreOperationalError } from './errors.ts';
import { failureOf } from './failure-mapping.ts';
import { findIn, reachesHost, seenIn, THERE, taskOn } from './ocp-has-cluster.ts';
import { ocpNamed } from './ocp-lookup.ts';
import { type Ocp, withOcpTimeout } from './ocp-port.ts';
import { readListing } from './read-facts.ts';
import type { Looking } from './world.ts';

/** What an OCP shows of one cluster. */
export interface Found {
  /** Its name. */
  readonly ocp: string;
  /** Absent for an OCP that is no part of the request. */
  readonly side?: Side;
  readonly key: string;
  readonly record?: ClusterSummary | undefined;
  /** Undefined: it is not known. */
  readonly isThere: boolean | undefined;
  readonly task?: SeenTask;
  readonly fault?: string | undefined;
  readonly isSilent?: true;
  /** That OCP lists no cluster at all, and should list this one. */
  readonly isEmpty?: boolean;
  /** That OCP lists no cluster at all, whether or not that is expected. */
  readonly hasNoClusters?: boolean;
  /** That OCP lists the cluster, but its details are unreadable or inconclusive. */
  readonly isUnverified?: boolean;
  /** That OCP has listed the cluster, so no other OCP may take it over while `isThere` is unknown. */
  readonly isClaimed?: true;
}

/** The old or the new OCP. `limitMs`: how long it may take if it must answer. */
export async function lookAt(job: Looking, side: Side, limitMs: number): Promise<readonly Found[]> {
  const { world, request, part } = job;
  const { source: old, target } = request.spec;
  const name = side === 'source' ? old : target;
  if (name === undefined) return part.clusters.map((key) => ({ ocp: '', side, key, isThere: false }));
  let clusters: readonly ClusterSummary[] = [];
  try {
    const ocp = ocpNamed(world, name);
    const milliseconds = isNeeded(part, side) ? limitMs : patienceWith(job, ocp.name);
    clusters = await withOcpTimeout(name, ocp.listClusters(), milliseconds);
    return await Promise.all(
      part.clusterSpecs.map(async (move) => {
        const key = clusterKey(move);
        // Only the new OCP needs the id: the old one still lists the servers that the request names.
        const id = side === 'target' ? part.history.ids[key]?.target : undefined;
        const record = await findIn(ocp, clusters, move, id);
        const hasNoClusters = clusters.length === 0;
        const isEmpty = hasNoClusters && part.knownLocations[key] === side;
        const seen =
          record === undefined
            ? await withoutRecord(job, side, ocp, { key, isEmpty })
            : await withRecord(job, side, ocp, record);
        return { ocp: name, side, key, record, isEmpty, hasNoClusters, ...seen };
      }),
    );
  } catch (error) {
    const { message: fault } = failureOf(error);
    const unknown = { ocp: name, side, isThere: undefined, fault, isSilent: true } as const;
    return part.clusterSpecs.map((move) => ({
      ...unknown,
      key: clusterKey(move),
      isUnverified: mayList(clusters, move),
    }));
  }
}

function mayList(clusters: readonly ClusterSummary[], move: Move): boolean {
  return clusters.some((listed) => !isMovedOut(listed) && isSameCluster(move, listed) !== false);
}

type Seen = Pick<Found, 'isThere' | 'task' | 'fault' | 'isSilent'>;

/** If its hosts there still carry the cluster, our user may just not see it in the list. */
async function withoutRecord(
  { part }: Looking,
  side: Side,
  ocp: Ocp,
  { key, isEmpty }: { readonly key: string; readonly isEmpty: boolean },
): Promise<Seen> {
  // Only a successful move-out explains an empty list. Otherwise the OCP may be starting, or hiding everything.
  const isUnexplained =
    isEmpty && !(part.operation.kind === 'succeeded' && part.operation.intent.cluster === key);
  if (!isUnexplained && !isDue(part, key, side)) return { isThere: false };
  const { hosts } = await ocp.leftovers();
  if (isUnexplained && hosts.length === 0)
    return { isThere: undefined, isSilent: true, fault: `OCP ${ocp.name} lists no clusters and no hosts.` };
  const services = hosts.flatMap((host) => host.services);
  if (!services.some(({ type, name }) => type === 'OB_CLUSTER' && name === key)) return { isThere: false };
  const fault = `OCP ${ocp.name} does not show ${key} to Moveout's user, and has it on its hosts.`;
  return { isThere: undefined, fault };
}

async function withRecord({ part }: Looking, side: Side, ocp: Ocp, record: ClusterSummary): Promise<Seen> {
  const { id, status } = record;
  const key = clusterKey(record);
  const isKnownThere = part.knownLocations[key] === side;
  if (THERE.includes(status)) {
    // After our own call the list is enough.
    const isOurs = isKnownThere || (part.operation.kind !== 'none' && part.operation.intent.ocp === side);
    if (isOurs || (await reachesHost(ocp, record))) return { isThere: true };
    const fault = `OCP ${ocp.name} lists ${key}, and reaches none of its hosts.`;
    return { isThere: undefined, isSilent: true, fault };
  }
  const kind = MOVING[status];
  const task = kind && (await taskOn(ocp, record));
  if (kind === undefined || task === undefined)
    return {
      isThere: undefined,
      fault: `OCP ${ocp.name} lists ${key} as ${status}, and shows no task for it.`,
    };
  // An aborted take-over leaves only a record. After an aborted move-out the cluster is still there.
  if (task.state === 'aborted') return { isThere: kind === 'move-out' };
  const is = task.state === 'failed' ? 'failed' : task.isRollback ? 'rolling-back' : 'running';
  return {
    isThere: isKnownThere,
    task: { id: task.id, clusterId: id, intent: { kind, cluster: key, ocp: side }, kind: is },
  };
}

const MOVING: Readonly<Record<string, 'move-out' | 'takeover'>> = {
  MOVINGOUT: 'move-out',
  TAKINGOVER: 'takeover',
};

/** Whether somebody has taken one of these over in an OCP of ours that is no part of the request. */
export async function lookElsewhere(
  job: Looking,
  ocp: Ocp,
  moves: readonly Move[],
): Promise<readonly Found[]> {
  const listing = await readListing(ocp, patienceWith(job, ocp.name));
  const clusters = 'clusters' in listing ? listing.clusters : undefined;
  // An OCP that is restarting may list no clusters, although its hosts still run them.
  const hosts =
    clusters?.length === 0
      ? await withOcpTimeout(ocp.name, ocp.listHosts(), patienceWith(job, ocp.name)).catch(
          ignoreOperationalError,
        )
      : undefined;
  const services = hosts?.filter((host) => !isOffline(host)).flatMap((host) => host.services);
  return Promise.all(
    moves.map(async (move): Promise<Found> => {
      const seen = clusters && (await seenIn(ocp, clusters, move));
      const about = { ocp: ocp.name, key: clusterKey(move), hasNoClusters: clusters?.length === 0 };
      if (services?.some(({ type, name }) => type === 'OB_CLUSTER' && name === about.key))
        return { ...about, isThere: undefined, isSilent: true, isUnverified: true };
      if (seen?.isThere === undefined) {
        // A record whose hosts are all offline is probably left over from a restored backup.
        const isStale = seen?.record !== undefined && THERE.includes(seen.record.status);
        const isUnverified = !isStale && clusters !== undefined && mayList(clusters, move);
        return { ...about, isThere: undefined, isSilent: true, isUnverified };
      }
      const fault = `Somebody has taken it over in OCP ${ocp.name}.`;
      return { ...about, isThere: seen.isThere, fault: seen.isThere ? fault : undefined };
    }),
  );
}

/** Ten seconds, but only two for an OCP that did not answer before: it may be switched off. */
export function patienceWith({ world: { pace }, last }: Looking, name: string): number {
  return last.unclear?.includes(name) ? pace.secondLook : pace.answer;
}
