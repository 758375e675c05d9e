/** Checks what clusters lack after their move: at its end, every hour, and when somebody asks. */
import { isDeepStrictEqual } from 'node:util';
import PQueue from 'p-queue';
import {
  type ClusterSummary,
  getClusterKey,
  hasStableStatus,
  listManagedClusters,
  type OcpListing,
} from '../../domain/cluster/cluster.ts';
import {
  encodeBackupScope,
  isClusterScope,
  normalizeBackupScope,
  parseBackupScope,
} from '../../domain/follow-up/backup-scope.ts';
import {
  applyObservation,
  hasLeftDuring,
  type TrackedCluster,
} from '../../domain/follow-up/cluster-record.ts';
import {
  deriveFollowUps,
  type FollowUp,
  type ObservedBackup,
  type ObservedCluster,
  pruneTrackedCluster,
} from '../../domain/follow-up/follow-up.ts';
import type { Migration } from '../../domain/migration/history.ts';
import { type MigrationRequest, mayNeedFollowUp } from '../../domain/request/request.ts';
import type { BackupReport, OcpClient } from '../../ports/ocp-client.ts';
import type { EngineContext } from '../context.ts';
import { fetchListing } from '../observation/cluster-facts.ts';
import { probeCluster } from '../observation/cluster-lookup.ts';
import { needsSecondObservation } from '../observation/debounce.ts';
import { getOcpByName } from '../ocp-lookup.ts';
import { trackCondition } from '../time.ts';
import { findTrackedCluster, syncTrackedClusters, trackMissingClusters } from './cluster-recorder.ts';

const CHECK_CONCURRENCY = 4;

export interface ClusterFollowUps {
  readonly cluster: TrackedCluster;
  readonly followUps: readonly FollowUp[];
  readonly ocp?: string | undefined;
  /** When the OCPs said so; undefined where nobody has looked since the start. */
  readonly observedAt?: Date | undefined;
  /** An OCP says something else by now, and a second look has to tell. */
  readonly isUnconfirmed?: boolean;
}

export function listClusterFollowUps({
  trackedClusters: clusters,
  followUpCache: checked,
}: Pick<EngineContext, 'trackedClusters' | 'followUpCache'>): readonly ClusterFollowUps[] {
  const all = clusters.list();
  return all.map((kept) => {
    const {
      observation: seen = toLastKnownObservation(kept),
      observedAt: at,
      unconfirmed: surprise,
    } = checked.get(kept.id);
    const neighbors = seen.neighbors?.filter(
      (key) => !all.some((one) => isLeavingOcp(one, key, kept.source)),
    );
    const needs = deriveFollowUps(kept, { ...seen, neighbors });
    return {
      cluster: kept,
      followUps: needs,
      ocp: seen.ocps?.[0],
      observedAt: at,
      isUnconfirmed: surprise !== undefined,
    };
  });
}

/** Whether this cluster has left the OCP, or a request moves it out. */
function isLeavingOcp(kept: TrackedCluster, key: string, from: string): boolean {
  return (
    getClusterKey(kept) === key &&
    kept.source === from &&
    (kept.isMigrating || kept.locations[from] === false)
  );
}

/** What the record says while nobody has looked since the start. */
function toLastKnownObservation({ locations }: TrackedCluster): ObservedCluster {
  const ocps = Object.keys(locations).filter((name) => locations[name]);
  const isKnown = Object.keys(locations).length > 0;
  return { ocps: isKnown ? ocps : undefined, isCertain: false };
}

/** If the OCPs do not answer, what was seen last stays, with its time. Throws only when the store fails. */
async function checkClusters(world: EngineContext, wanted = world.trackedClusters.list()): Promise<void> {
  if (wanted.length === 0) return;
  const listings = await Promise.all(world.ocps.map((ocp) => fetchListingForCheck(world, ocp, wanted)));
  const check = async (kept: TrackedCluster) => {
    const found = await observeTrackedCluster(world, kept, listings).catch((error: unknown) =>
      world.internalErrors.report('follow-up check', error),
    );
    if (found === undefined) return;
    const { locations, ...seen } = found;
    const last = world.followUpCache.get(kept.id);
    const isSurprise = Object.entries(locations).some(([name, has]) => has !== (kept.locations[name] ?? has));
    const surprise = isSurprise
      ? trackCondition(world, JSON.stringify(locations), last.unconfirmed)
      : undefined;
    const isEmpty = listings.some(
      (one) => kept.locations[one.ocp] && 'clusters' in one && one.clusters.length === 0,
    );
    if (needsSecondObservation(world, surprise, isEmpty)) {
      world.followUpCache.setUnconfirmed(kept.id, surprise);
      return;
    }
    const apply = (known: TrackedCluster) =>
      applyObservation(known, { locations, managedBy: seen.ocps }, world.clock.now());
    if (!isDeepStrictEqual(apply(kept), kept))
      await world.trackedClusters.update(kept.id, (known) => known && apply(known));
    world.followUpCache.setConfirmed(kept.id, seen, world.clock.now());
  };
  await new PQueue({ concurrency: CHECK_CONCURRENCY }).addAll(wanted.map((kept) => () => check(kept)));
}

/** Checks the clusters that need something, for a person who asks. */
export async function checkOpenFollowUps(world: EngineContext): Promise<void> {
  const open = listClusterFollowUps(world).flatMap(({ cluster: kept, followUps: needs }) =>
    needs.length > 0 ? kept : [],
  );
  await checkClusters(world, open);
  for (const request of new Set(open.map((kept) => kept.request))) world.scheduler.enqueuePublish(request);
  scheduleSecondObservations(world);
}

/** Wakes each request, even an archived one, that has an unconfirmed observation. It observes again after a minute. */
function scheduleSecondObservations(world: EngineContext): void {
  for (const { cluster: kept, isUnconfirmed } of listClusterFollowUps(world))
    if (isUnconfirmed) world.scheduler.enqueue(kept.request);
}

/** Whether a request can have follow-ups: one of its clusters has left its source, or was handed off. */
export function canHaveFollowUps(
  { trackedClusters: clusters }: Pick<EngineContext, 'trackedClusters'>,
  request: MigrationRequest,
): boolean {
  return (
    request.migrations.some(mayNeedFollowUp) || clusters.list().some((kept) => hasLeftDuring(request, kept))
  );
}

/**
 * Checks where the clusters of an ended request are now.
 *
 * @returns `unconfirmed` while an unexpected location awaits its second observation.
 */
export async function checkLocations(
  world: EngineContext,
  request: MigrationRequest,
): Promise<'checked' | 'unconfirmed'> {
  await trackMissingClusters(world, request);
  for (const part of request.migrations) await syncTrackedClusters(world, request, part);
  const tracked = world.trackedClusters.list().filter((kept) => kept.request === request.id);
  await checkClusters(world, tracked);
  return tracked.some(({ id }) => world.followUpCache.isUnconfirmed(id)) ? 'unconfirmed' : 'checked';
}

/** Checks what the clusters of an ended part need. Safe to repeat; gives whether a second look is needed. */
export async function checkFollowUps(
  world: EngineContext,
  request: MigrationRequest,
  part: Migration,
): Promise<boolean> {
  if (part.outcome === undefined) return false;
  const isNew = await syncTrackedClusters(world, request, part);
  const wanted = part.clusterSpecs.flatMap((move) => findTrackedCluster(world, move) ?? []);
  const isUnsure = () => wanted.some(({ id }) => world.followUpCache.isUnconfirmed(id));
  if (!isNew && !isUnsure()) return false;
  await checkClusters(world, wanted);
  // The card of another request may say that these must follow, since they share a host.
  const addresses = wanted.flatMap((kept) => kept.addresses);
  const near = world.trackedClusters
    .list()
    .filter((one) => one.addresses.some((own) => addresses.includes(own)));
  for (const id of new Set([request.id, ...near.map((kept) => kept.request)]))
    world.scheduler.enqueuePublish(id);
  return isUnsure();
}

function fetchListingForCheck(
  { timeouts }: Pick<EngineContext, 'timeouts'>,
  ocp: OcpClient,
  wanted: readonly TrackedCluster[],
): Promise<OcpListing> {
  const isNeeded = wanted.some(({ locations }) => locations[ocp.name] !== false);
  return fetchListing(ocp, isNeeded ? timeouts.stalledPollMs : timeouts.retryDelayMs);
}

/** Undefined while none was seen with it, and not all answer. */
async function observeTrackedCluster(
  world: EngineContext,
  kept: TrackedCluster,
  listings: readonly OcpListing[],
) {
  const found = await Promise.all(listings.map((listing) => probeTrackedCluster(world, kept, listing)));
  const there = found.filter(({ isManaged: isThere }) => isThere === true);
  // One that is not in the settings any more may still have it.
  const isAsked = (name: string) => !kept.locations[name] || listings.some(({ ocp }) => ocp === name);
  const isCertain =
    found.every(({ isManaged: isThere }) => isThere !== undefined) &&
    Object.keys(kept.locations).every(isAsked);
  if (there.length === 0 && !isCertain) return undefined;
  const known = found.flatMap(({ ocp, isManaged: isThere }) =>
    isThere === undefined ? [] : [[ocp.name, isThere] as const],
  );
  const locations = { ...kept.locations, ...Object.fromEntries(known) };
  const ocps = there.map(({ ocp }) => ocp.name);
  const [only, ...others] = there;
  if (only?.record === undefined || others.length > 0) return { locations, ocps, isCertain };
  const { ocp, record } = only;
  const isBusy = !hasStableStatus(record);
  const backups = toObservedBackups(kept, await ocp.fetchBackups(record.id, true));
  const neighbors = ocp.name === kept.source ? [] : listNeighbors(kept, listings);
  return { locations, ocps, isCertain, isBusy, neighbors, backups };
}

function listNeighbors(
  { source, addresses, ...kept }: TrackedCluster,
  listings: readonly OcpListing[],
): readonly string[] {
  const isNear = (one: ClusterSummary) =>
    one.ocp === source && one.addresses.some((address) => addresses.includes(address));
  return listManagedClusters(listings)
    .filter(isNear)
    .map(getClusterKey)
    .filter((key) => key !== getClusterKey(kept));
}

/** `isThere` is undefined while that is not known. An OCP that was seen without it may be switched off. */
async function probeTrackedCluster(world: EngineContext, kept: TrackedCluster, listing: OcpListing) {
  const ocp = getOcpByName(world, listing.ocp);
  const seen = 'clusters' in listing ? await probeCluster(ocp, listing.clusters, kept) : undefined;
  const unread = { record: undefined, isManaged: kept.locations[ocp.name] === false ? false : undefined };
  return { ocp, ...(seen ?? unread) };
}

function toObservedBackups(
  { strategies: had }: TrackedCluster,
  backups: BackupReport,
): ReadonlyMap<string, ObservedBackup> {
  const { strategies, unread, coversAllTenants, waiting = [] } = backups;
  const areTenantsUnread = unread.some((key) => parseBackupScope(key).kind === 'all-tenants');
  const unreadTenants = areTenantsUnread
    ? had.map(({ tenant }) => tenant).filter((key) => !isClusterScope(key))
    : [];
  const covered = coversAllTenants ? ([{ kind: 'cluster' }, { kind: 'all-tenants' }] as const) : [];
  return new Map<string, ObservedBackup>([
    ...covered.map((scope) => [encodeBackupScope(scope), 'on'] as const),
    ...strategies.map(({ tenant }) => [tenant, 'on'] as const),
    ...waiting.map(({ tenant, newest }) => [tenant, newest] as const),
    ...[...unread.map(normalizeBackupScope), ...unreadTenants].map((owner) => [owner, 'unread'] as const),
  ]);
}

/** Checks all recorded clusters and updates the cards. Deletes records that are no longer needed, once their request is archived. */
export async function checkAllClusters(world: EngineContext): Promise<void> {
  const begun = world.clock.now();
  await checkClusters(world);
  const active = new Set((await world.requestStore.listActive()).map(({ request }) => request.id));
  for (const kept of world.trackedClusters.list()) {
    const { observation: seen, observedAt: at, unconfirmed: surprise } = world.followUpCache.get(kept.id);
    // It never left, so nothing of it has to be set again.
    if (!active.has(kept.request) && kept.leftAt === undefined) await world.secretStore.delete(kept.id);
    if (active.has(kept.request) || seen === undefined || surprise || at === undefined || at < begun)
      continue;
    const next = pruneTrackedCluster(kept, seen, begun);
    if (next === kept) continue;
    // A person or another request may have changed the record while the OCPs were read.
    await world.trackedClusters.update(kept.id, (known) => (known === kept ? next : known));
    if (!world.trackedClusters.list().includes(kept)) await world.secretStore.delete(kept.id);
    if (next === undefined) world.followUpCache.delete(kept.id);
  }
  for (const id of active) world.scheduler.enqueuePublish(id);
  scheduleSecondObservations(world);
}
