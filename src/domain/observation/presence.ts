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

/** Why it is unknown whether an OCP has a cluster. */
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
  /**
   * - `here`: This OCP should have the cluster.
   * - `released`: The cluster has moved out of this OCP, whose hosts may still name it.
   * - `elsewhere`: Moveout has no reason to expect the cluster in this OCP.
   */
  readonly location: 'here' | 'released' | 'elsewhere';
  /** Whether Moveout has an open move-out or takeover in this OCP, which explains why it lists the cluster. */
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

/**
 * Classifies what an OCP reports about a cluster. A failed or inconclusive read makes the result unknown.
 *
 * @param source The OCP to read from, here and throughout this file. It need not be the migration's source.
 */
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
  if (result.kind === 'known') return result.value;

  // The presence is unknown, but the cluster list may have been readable and only a later read not. An entry that may
  // be this cluster's is then kept, as a sign that this OCP may have it. `isSameCluster` returns `undefined` if the
  // entry has too few details to tell, and only `false` rules it out. Entries of moved-out clusters are left out.
  const listedClusters = listManagedClusters([readListing(snapshot, source)]);
  const entry = listedClusters.find((listed) => isSameCluster(cluster, listed) !== false);

  // A failure has a `cause` if OCP did respond and Moveout found the response inconclusive. A failed call has none.
  const { failure } = result;
  const reason = failure.cause === undefined ? 'no-response' : 'unconfirmed';
  return { kind: 'unknown', reason, failure, entry };
}

/** Whether the OCP manages the cluster; `undefined` if that is unknown. It does until a move-out has finished. */
export function isManaging({ kind }: Presence): boolean | undefined {
  if (kind === 'unknown') return undefined;
  return kind === 'managed' || kind === 'leaving';
}

/** Whether the OCP has shown any sign that it manages or is receiving the cluster. Silence alone is no such sign. */
export function mayHaveCluster(presence: Presence): boolean {
  if (presence.kind === 'absent' || presence.kind === 'stale-record') return false;
  if (presence.kind !== 'unknown') return true;

  // Hosts that run the cluster are a sign, even without an entry. An entry is none if OCP reaches none of its hosts.
  if (presence.reason === 'hidden') return true;
  if (presence.reason === 'hosts-offline') return false;
  return presence.entry !== undefined;
}

/** Whether the OCP lists no clusters at all, as it does while it restarts. */
export function hasEmptyList(presence: Presence): boolean {
  if (presence.kind === 'absent') return presence.isListEmpty;
  return presence.kind === 'unknown' && presence.reason === 'empty-list';
}

/** Whether a read from the OCP has failed, as opposed to a response that says nothing definite. */
export function isUnresponsive(presence: Presence): boolean {
  return presence.kind === 'unknown' && presence.reason === 'no-response';
}

/**
 * Decides whether a cluster that is missing from an OCP's list is really absent.
 *
 * The list also omits a cluster that Moveout's OCP user may not see, and is empty while OCP restarts. The OCP's host
 * list tells these cases apart.
 */
function classifyUnlisted(
  snapshot: Snapshot,
  source: ReadSource,
  cluster: ClusterSpec,
  { location, mayBeHidden }: Expectation,
): Presence {
  const isListEmpty = read(snapshot, { kind: 'clusters', ...source }).length === 0;
  const absent: Presence = { kind: 'absent', isListEmpty };

  // After a move-out, the list may well be empty, and the hosts may still name the cluster. Neither proves anything.
  if (location === 'released') return absent;

  // A list of other clusters shows that OCP works, so it is normally believed. A caller that would be surprised by the
  // absence, for example from the source before the move-out, sets `mayBeHidden` to have the hosts checked too.
  if (!isListEmpty && !mayBeHidden) return absent;

  // An OCP that should have the cluster, but lists neither clusters nor hosts, may be restarting. Any other OCP may
  // really be empty, as a new target is.
  const { ocp } = source;
  const isExpected = location === 'here';
  const hosts = read(snapshot, { kind: 'hosts', ...source });
  if (isExpected && isListEmpty && hosts.length === 0) {
    return { kind: 'unknown', reason: 'empty-list', failure: { cause: { code: 'empty-lists', ocp } } };
  }

  // A host that runs the cluster suggests that the list hides it. An offline host counts only where the cluster is
  // expected. Elsewhere, a sign of the cluster needs an online host, as in `classifyListed`: an OCP that was restored
  // from a backup has outdated records, but reaches none of their hosts.
  const key = getClusterKey(cluster);
  const credibleHosts = isExpected ? hosts : hosts.filter((host) => !isOffline(host));
  if (credibleHosts.some((host) => runsCluster(host, key))) {
    return {
      kind: 'unknown',
      reason: 'hidden',
      failure: { cause: { code: 'hidden-cluster', ocp, cluster: key } },
    };
  }

  return absent;
}

/** Classifies a cluster that an OCP lists, and doubts an entry that Moveout has no reason to expect there. */
function classifyListed(
  snapshot: Snapshot,
  source: ReadSource,
  entry: ClusterSummary,
  { location, isOperating }: Expectation,
): Presence {
  const presence = classifyStatus(snapshot, source, entry);

  // Only a claim to manage the cluster (`managed` or `leaving`) is doubted. An `arriving` cluster or a stale record
  // makes no such claim. The claim is believed if the cluster's recorded location or an open operation in this OCP
  // explains it.
  const isEntryExpected = location === 'here' || isOperating;
  if (!isManaging(presence) || isEntryExpected) return presence;

  // An OCP that was restored from a backup lists clusters that it has long lost, but reaches none of their hosts.
  // So an unexpected entry counts only if one of its hosts is online.
  const hasOnlineHost = readHosts(snapshot, source, entry).some((host) => !isOffline(host));
  if (hasOnlineHost) return presence;

  const cause = { code: 'hosts-unreachable', ocp: source.ocp, cluster: getClusterKey(entry) } as const;
  return { kind: 'unknown', reason: 'hosts-offline', failure: { cause }, entry };
}

/**
 * Classifies a listed cluster by its status and, during a move-out or a takeover, by that task.
 *
 * @throws {UnknownFactError} If the status is undocumented, or if OCP shows no task that explains it.
 */
function classifyStatus(snapshot: Snapshot, source: ReadSource, entry: ClusterSummary): Presence {
  const { status } = entry;
  if (MANAGED_STATUSES.includes(status)) return { kind: 'managed', entry };

  // These two statuses stay after their task has failed or was aborted, so only the task tells what they mean. Without
  // a task, or with any other status, which is undocumented, the presence is unknown.
  const isMovingOut = status === 'MOVINGOUT';
  const isTakingOver = status === 'TAKINGOVER';
  const task = isMovingOut || isTakingOver ? readCurrentTask(snapshot, source, entry) : undefined;
  if (task === undefined) {
    throw new UnknownFactError({
      cause: { code: 'task-missing', ocp: source.ocp, cluster: getClusterKey(entry), status },
    });
  }

  // An abort is final: the cluster will never leave, or never arrive. A task that has only failed can be retried.
  if (task.state === 'aborted') return { kind: isMovingOut ? 'managed' : 'stale-record', entry };
  return { kind: isMovingOut ? 'leaving' : 'arriving', entry, task };
}

/**
 * Finds a cluster in an OCP's list by its key and server addresses, ignoring entries of moved-out clusters.
 *
 * @param knownId See {@link Expectation.id}.
 * @returns `undefined` if it is certain that no entry is this cluster's.
 * @throws {UnknownFactError} If a read has failed, or an entry that may be the cluster's has no ID or no hosts.
 */
export function findEntry(
  snapshot: Snapshot,
  source: ReadSource,
  cluster: ClusterSpec,
  knownId?: number,
): ClusterSummary | undefined {
  // The candidates have the cluster's name, and either its OceanBase ID or a placeholder, if OCP reports no ID. So in
  // this function, a candidate whose `obClusterId` differs is one without an ID.
  const key = getClusterKey(cluster);
  const { obClusterId } = cluster;
  const entries = read(snapshot, { kind: 'clusters', ...source });
  const candidates = entries.filter((entry) => mayHaveKey(entry, key) && !isMovedOut(entry));

  for (const entry of candidates) {
    // The entry that Moveout's own takeover has created needs no proof, even if it has no OceanBase ID yet. That ID
    // is filled in, so that the entry has the cluster's key.
    if (entry.id === knownId) return { ...entry, obClusterId };

    // Any other candidate without an OceanBase ID is left for the end, because a later one may match for certain.
    if (entry.obClusterId !== obClusterId) continue;

    // An unrelated cluster can have the same key, so the entry must also share a server with this one.
    const addresses = readServerAddresses(snapshot, source, entry);
    if (isSameCluster(cluster, { ...entry, addresses })) return { ...entry, obClusterId };
  }

  // An entry without an OceanBase ID can be neither confirmed nor ruled out.
  if (candidates.some((entry) => entry.obClusterId !== obClusterId)) {
    throw new UnknownFactError({ cause: { code: 'id-unreported', ocp: source.ocp, cluster: key } });
  }
  return undefined;
}

/** Returns the addresses of a listed cluster's servers. If the list omits them, those of its hosts are read. */
function readServerAddresses(
  snapshot: Snapshot,
  source: ReadSource,
  entry: ClusterSummary,
): readonly string[] {
  if (entry.addresses.length > 0) return entry.addresses;
  return readHosts(snapshot, source, entry).map(({ address }) => address);
}

/**
 * Returns the hosts of a listed cluster.
 *
 * @throws {UnknownFactError} If the read has failed, or if OCP reports no hosts, which cannot be true of any cluster.
 */
function readHosts(snapshot: Snapshot, source: ReadSource, entry: ClusterSummary): readonly Host[] {
  const hosts = read(snapshot, { kind: 'cluster', ...source, id: entry.id })?.hosts ?? [];
  if (hosts.length > 0) return hosts;

  const { ocp } = source;
  throw new UnknownFactError({
    cause: { code: 'hosts-unreported', ocp, cluster: getClusterKey(entry) },
    ocp,
  });
}

/**
 * Returns the task that explains a cluster's status: its newest running task, or else its newest failed or aborted
 * one. It is not chosen by its name, because the names differ between OCP's versions.
 */
export function readCurrentTask(
  snapshot: Snapshot,
  source: ReadSource,
  { id }: ClusterSummary,
): Task | undefined {
  const newestFirst = read(snapshot, { kind: 'tasks', ...source, id });
  const runningTask = newestFirst.find(({ state }) => state === 'running');
  return runningTask ?? newestFirst.find(({ state }) => state === 'failed' || state === 'aborted');
}

/** Returns an OCP's cluster list, or why it cannot be read. */
export function readListing(snapshot: Snapshot, source: ReadSource): OcpListing {
  const result = attempt(() => read(snapshot, { kind: 'clusters', ...source }));
  const { ocp } = source;
  if (result.kind === 'failed') return { kind: 'unreadable', ocp, failure: result.failure };
  return { kind: 'readable', ocp, clusters: result.value };
}
