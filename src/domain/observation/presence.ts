/** The one classifier that says whether an OCP has a cluster. Migrations, clicks and follow-ups all use it. */

import type { ClusterSummary, Host, OcpListing } from '../cluster/cluster.ts';
import {
  getClusterKey,
  isMovedOut,
  isOffline,
  listManagedClusters,
  mayHaveKey,
  runsCluster,
  STABLE_STATUSES,
} from '../cluster/cluster.ts';
import type { ClusterSpec } from '../cluster/cluster-spec.ts';
import { isSameCluster } from '../cluster/identity.ts';
import type { Task } from '../cluster/task.ts';
import type { Failure } from '../failure/failure.ts';
import type { ReadSource, Snapshot } from './snapshot.ts';
import { attempt, read, UnknownFactError } from './snapshot.ts';

type UnknownReason =
  /** A read has failed, or the OCP is no longer configured. */
  | 'no-response'
  /** It should have the cluster, but lists no clusters and no hosts. It may be restarting. */
  | 'empty-list'
  /** Its hosts run the cluster, but Moveout's OCP user cannot see it. */
  | 'hidden'
  /** It lists the cluster but reaches none of its hosts, as after it was restored from a backup. */
  | 'hosts-offline'
  /** It lists the cluster, but its status or its hosts say nothing definite. */
  | 'unconfirmed';

/** What one OCP reports about one cluster. `entry` is from its cluster list. */
export type Presence =
  | { readonly kind: 'managed'; readonly entry: ClusterSummary }
  /** A takeover or a move-out is running or has failed. */
  | { readonly kind: 'arriving' | 'leaving'; readonly entry: ClusterSummary; readonly task: Task }
  /** An aborted takeover has left only this record behind. */
  | { readonly kind: 'stale-record'; readonly entry: ClusterSummary }
  | { readonly kind: 'absent'; readonly entry?: undefined; readonly isListEmpty: boolean }
  | {
      readonly kind: 'unknown';
      readonly reason: UnknownReason;
      readonly failure: Failure;
      readonly entry?: ClusterSummary | undefined;
    };

/** What Moveout already knows about a cluster in one OCP. */
export interface Expectation {
  /** `released` if the OCP's hosts may still name the cluster although it has left, as after a move-out. */
  readonly location: 'here' | 'released' | 'elsewhere';
  /** Whether Moveout has an open operation in this OCP. */
  readonly isOperating?: boolean;
  /** Whether to ask the hosts about a cluster that is missing from a list of other clusters. */
  readonly mayBeHidden?: boolean;
  /** The cluster's ID in this OCP, if a takeover has returned one. */
  readonly id?: number | undefined;
}

/** The documented statuses of a cluster that an OCP manages. */
const MANAGED_STATUSES = [
  ...STABLE_STATUSES,
  'CREATING',
  'DELETING',
  'RESTARTING',
  'STARTING',
  'STARTING_IN_READ_ONLY',
  'STOPPING',
  'SWITCHOVER',
  'FAILOVER',
  'UPGRADING',
  'OPERATING',
  'ABANDONED',
  'DISCONNECTING',
];

/** Classifies what an OCP reports about a cluster. A failed read makes the result unknown. */
export function classifyPresence(
  snapshot: Snapshot,
  source: ReadSource,
  cluster: ClusterSpec,
  expectation: Expectation,
): Presence {
  const result = attempt(() => {
    const entry = findEntry(snapshot, source, cluster, expectation.id);
    return entry === undefined
      ? classifyUnlisted(snapshot, source, cluster, expectation)
      : classifyListed(snapshot, source, entry, expectation);
  });
  if ('value' in result) return result.value;
  const { failure } = result;
  const listing = readListing(snapshot, source);
  const entry = listManagedClusters([listing]).find((listed) => isSameCluster(cluster, listed) !== false);
  const reason = failure.cause === undefined ? 'no-response' : 'unconfirmed';
  return { kind: 'unknown', reason, failure, entry };
}

/** Whether the OCP manages the cluster; `undefined` if that is unknown. It does until a move-out has finished. */
export function isManaging({ kind }: Presence): boolean | undefined {
  return kind === 'unknown' ? undefined : kind === 'managed' || kind === 'leaving';
}

/** Whether the OCP has shown that it manages or is receiving the cluster, or may be. */
export function mayHaveCluster(presence: Presence): boolean {
  if (presence.kind !== 'unknown') return presence.kind !== 'absent' && presence.kind !== 'stale-record';
  const { reason, entry } = presence;
  return reason === 'hidden' || (entry !== undefined && reason !== 'hosts-offline');
}

/** Whether the OCP lists no clusters at all, as it does while it restarts. */
export function hasEmptyList(presence: Presence): boolean {
  if (presence.kind === 'absent') return presence.isListEmpty;
  return presence.kind === 'unknown' && presence.reason === 'empty-list';
}

export function isUnresponsive(presence: Presence): boolean {
  return presence.kind === 'unknown' && presence.reason === 'no-response';
}

function classifyUnlisted(
  snapshot: Snapshot,
  source: ReadSource,
  cluster: ClusterSpec,
  { location, mayBeHidden }: Expectation,
): Presence {
  const isListEmpty = read(snapshot, { kind: 'clusters', ...source }).length === 0;
  // After a move-out, the list may well be empty, and the hosts may still name the cluster.
  if (location === 'released' || !(isListEmpty || mayBeHidden)) return { kind: 'absent', isListEmpty };
  const { ocp } = source;
  const key = getClusterKey(cluster);
  const hosts = read(snapshot, { kind: 'hosts', ...source });
  if (location === 'here' && isListEmpty && hosts.length === 0) {
    return { kind: 'unknown', reason: 'empty-list', failure: { cause: { code: 'empty-lists', ocp } } };
  }
  const isHidden = hosts.some((host) => (location === 'here' || !isOffline(host)) && runsCluster(host, key));
  if (!isHidden) return { kind: 'absent', isListEmpty };
  return {
    kind: 'unknown',
    reason: 'hidden',
    failure: { cause: { code: 'hidden-cluster', ocp, cluster: key } },
  };
}

function classifyListed(
  snapshot: Snapshot,
  source: ReadSource,
  entry: ClusterSummary,
  { location, isOperating }: Expectation,
): Presence {
  const presence = classifyStatus(snapshot, source, entry);
  if (!isManaging(presence) || location === 'here' || isOperating) return presence;
  if (!readHosts(snapshot, source, entry).every(isOffline)) return presence;
  const cause = { code: 'hosts-unreachable', ocp: source.ocp, cluster: getClusterKey(entry) } as const;
  return { kind: 'unknown', reason: 'hosts-offline', failure: { cause }, entry };
}

function classifyStatus(snapshot: Snapshot, source: ReadSource, entry: ClusterSummary): Presence {
  const { status } = entry;
  if (MANAGED_STATUSES.includes(status)) return { kind: 'managed', entry };
  const isMoving = status === 'MOVINGOUT' || status === 'TAKINGOVER';
  const task = isMoving ? readCurrentTask(snapshot, source, entry) : undefined;
  if (task === undefined) {
    throw new UnknownFactError({
      cause: { code: 'task-missing', ocp: source.ocp, cluster: getClusterKey(entry), status },
    });
  }
  if (task.state === 'aborted') return { kind: status === 'MOVINGOUT' ? 'managed' : 'stale-record', entry };
  return { kind: status === 'MOVINGOUT' ? 'leaving' : 'arriving', entry, task };
}

/**
 * Finds a cluster in an OCP's list by its key and server addresses, ignoring entries of moved-out clusters.
 *
 * @param knownId See {@link Expectation.id}.
 * @throws {UnknownFactError} If a read has failed, or an entry that may be the cluster's has no ID or no hosts.
 */
export function findEntry(
  snapshot: Snapshot,
  source: ReadSource,
  cluster: ClusterSpec,
  knownId?: number,
): ClusterSummary | undefined {
  const key = getClusterKey(cluster);
  const { obClusterId } = cluster;
  const candidates = read(snapshot, { kind: 'clusters', ...source }).filter(
    (entry) => mayHaveKey(entry, key) && !isMovedOut(entry),
  );
  const match = candidates.find((entry) => {
    if (entry.id === knownId) return true;
    if (entry.obClusterId !== obClusterId) return false;
    // If the list omits the server addresses, those of the hosts are used.
    const addresses =
      entry.addresses.length > 0
        ? entry.addresses
        : readHosts(snapshot, source, entry).map(({ address }) => address);
    return isSameCluster(cluster, { ...entry, addresses });
  });
  if (match !== undefined) return { ...match, obClusterId };
  if (candidates.every((entry) => entry.obClusterId === obClusterId)) return undefined;
  throw new UnknownFactError({ cause: { code: 'id-unreported', ocp: source.ocp, cluster: key } });
}

function readHosts(snapshot: Snapshot, source: ReadSource, entry: ClusterSummary): readonly Host[] {
  const hosts = read(snapshot, { kind: 'cluster', ...source, id: entry.id })?.hosts ?? [];
  if (hosts.length > 0) return hosts;
  const { ocp } = source;
  throw new UnknownFactError({
    cause: { code: 'hosts-unreported', ocp, cluster: getClusterKey(entry) },
    ocp,
  });
}

/** Returns a cluster's newest running task, or else its newest failed or aborted one. Task names are unreliable. */
export function readCurrentTask(
  snapshot: Snapshot,
  source: ReadSource,
  { id }: ClusterSummary,
): Task | undefined {
  const tasks = read(snapshot, { kind: 'tasks', ...source, id });
  const findNewest = (...states: readonly Task['state'][]) =>
    tasks.find(({ state }) => states.includes(state));
  return findNewest('running') ?? findNewest('failed', 'aborted');
}

/** Returns an OCP's cluster list, or why it cannot be read. */
export function readListing(snapshot: Snapshot, source: ReadSource): OcpListing {
  const result = attempt(() => read(snapshot, { kind: 'clusters', ...source }));
  const { ocp } = source;
  return 'value' in result ? { ocp, clusters: result.value } : { ocp, unreadable: result.failure };
}
