/** Checks what clusters lack after their move: at its end, every hour, and when somebody asks. */
import { isDeepStrictEqual } from 'node:util';
import PQueue from 'p-queue';
import {
  encodeBackupScope,
  isClusterScope,
  normalizeBackupScope,
  parseBackupScope,
} from '../request/backup-scope.ts';
import {
  type ClusterSummary,
  clusterKey,
  isAtRest,
  type Listing,
  listedClusters,
} from '../request/cluster.ts';
import { applyObservation, hasLeftDuring, type KeptCluster } from '../request/cluster-record.ts';
import { type Need, needsOf, recordAfterLook, type SeenBackup, type SeenCluster } from '../request/needs.ts';
import type { RequestPart } from '../request/part-history.ts';
import { type MoveRequest, mayNeedSomething } from '../request/request.ts';
import { seenIn } from './ocp-has-cluster.ts';
import { ocpNamed } from './ocp-lookup.ts';
import type { Backups, Ocp } from './ocp-port.ts';
import { readListing } from './read-facts.ts';
import { followPart, recordOf, trackMissingClusters } from './record-clusters.ts';
import { needsSecondLook } from './second-look.ts';
import { sinceWhen } from './time.ts';
import type { World } from './world.ts';

const CHECKS_AT_ONCE = 4;

export interface CheckedCluster {
  readonly kept: KeptCluster;
  readonly needs: readonly Need[];
  readonly ocp?: string | undefined;
  /** When the OCPs said so; undefined where nobody has looked since the start. */
  readonly at?: Date | undefined;
  /** An OCP says something else by now, and a second look has to tell. */
  readonly isUnconfirmed?: boolean;
}

export function needsNow({
  clusters,
  checked,
}: Pick<World, 'clusters' | 'checked'>): readonly CheckedCluster[] {
  const all = clusters.all();
  return all.map((kept) => {
    const { seen = seenBefore(kept), at, surprise } = checked.get(kept.id);
    const neighbors = seen.neighbors?.filter((key) => !all.some((one) => isFollowing(one, key, kept.source)));
    const needs = needsOf(kept, { ...seen, neighbors });
    return { kept, needs, ocp: seen.ocps?.[0], at, isUnconfirmed: surprise !== undefined };
  });
}

/** Whether this cluster has left the OCP, or a request moves it out. */
function isFollowing(kept: KeptCluster, key: string, from: string): boolean {
  return (
    clusterKey(kept) === key && kept.source === from && (kept.isMigrating || kept.locations[from] === false)
  );
}

/** What the record says while nobody has looked since the start. */
function seenBefore({ locations }: KeptCluster): SeenCluster {
  const ocps = Object.keys(locations).filter((name) => locations[name]);
  const isKnown = Object.keys(locations).length > 0;
  return { ocps: isKnown ? ocps : undefined, isCertain: false };
}

/** If the OCPs do not answer, what was seen last stays, with its time. Throws only when the store fails. */
async function checkClusters(world: World, wanted = world.clusters.all()): Promise<void> {
  if (wanted.length === 0) return;
  const listings = await Promise.all(world.ocps.map((ocp) => listingOf(world, ocp, wanted)));
  const check = async (kept: KeptCluster) => {
    const found = await findEverywhere(world, kept, listings).catch((error: unknown) =>
      world.internalErrors.report('follow-up check', error),
    );
    if (found === undefined) return;
    const { locations, ...seen } = found;
    const last = world.checked.get(kept.id);
    const isSurprise = Object.entries(locations).some(([name, has]) => has !== (kept.locations[name] ?? has));
    const surprise = isSurprise ? sinceWhen(world, JSON.stringify(locations), last.surprise) : undefined;
    const isEmpty = listings.some(
      (one) => kept.locations[one.ocp] && 'clusters' in one && one.clusters.length === 0,
    );
    if (needsSecondLook(world, surprise, isEmpty)) {
      world.checked.setUnconfirmed(kept.id, surprise);
      return;
    }
    const apply = (known: KeptCluster) =>
      applyObservation(known, { locations, managedBy: seen.ocps }, world.clock.now());
    if (!isDeepStrictEqual(apply(kept), kept))
      await world.clusters.change(kept.id, (known) => known && apply(known));
    world.checked.setConfirmed(kept.id, seen, world.clock.now());
  };
  await new PQueue({ concurrency: CHECKS_AT_ONCE }).addAll(wanted.map((kept) => () => check(kept)));
}

/** Checks the clusters that need something, for a person who asks. */
export async function checkOpenNeeds(world: World): Promise<void> {
  const open = needsNow(world).flatMap(({ kept, needs }) => (needs.length > 0 ? kept : []));
  await checkClusters(world, open);
  for (const request of new Set(open.map((kept) => kept.request))) world.jobs.publish(request);
  scheduleSecondObservations(world);
}

/** Wakes each request, even an archived one, that has an unconfirmed observation. It observes again after a minute. */
function scheduleSecondObservations(world: World): void {
  for (const { kept, isUnconfirmed } of needsNow(world)) if (isUnconfirmed) world.jobs.wake(kept.request);
}

/** Whether a request can have follow-ups: one of its clusters has left its source, or was handed off. */
export function canHaveFollowUps({ clusters }: Pick<World, 'clusters'>, request: MoveRequest): boolean {
  return (
    request.migrations.some(mayNeedSomething) || clusters.all().some((kept) => hasLeftDuring(request, kept))
  );
}

/**
 * Checks where the clusters of an ended request are now.
 *
 * @returns `unconfirmed` while an unexpected location awaits its second observation.
 */
export async function checkLocations(world: World, request: MoveRequest): Promise<'checked' | 'unconfirmed'> {
  await trackMissingClusters(world, request);
  for (const part of request.migrations) await followPart(world, request, part);
  const tracked = world.clusters.all().filter((kept) => kept.request === request.id);
  await checkClusters(world, tracked);
  return tracked.some(({ id }) => world.checked.isUnconfirmed(id)) ? 'unconfirmed' : 'checked';
}

/** Checks what the clusters of an ended part need. Safe to repeat; gives whether a second look is needed. */
export async function checkNeeds(world: World, request: MoveRequest, part: RequestPart): Promise<boolean> {
  if (part.outcome === undefined) return false;
  const isNew = await followPart(world, request, part);
  const wanted = part.clusterSpecs.flatMap((move) => recordOf(world, move) ?? []);
  const isUnsure = () => wanted.some(({ id }) => world.checked.isUnconfirmed(id));
  if (!isNew && !isUnsure()) return false;
  await checkClusters(world, wanted);
  // The card of another request may say that these must follow, since they share a host.
  const addresses = wanted.flatMap((kept) => kept.addresses);
  const near = world.clusters.all().filter((one) => one.addresses.some((own) => addresses.includes(own)));
  for (const id of new Set([request.id, ...near.map((kept) => kept.request)])) world.jobs.publish(id);
  return isUnsure();
}

function listingOf(
  { pace }: Pick<World, 'pace'>,
  ocp: Ocp,
  wanted: readonly KeptCluster[],
): Promise<Listing> {
  const isNeeded = wanted.some(({ locations }) => locations[ocp.name] !== false);
  return readListing(ocp, isNeeded ? pace.watch : pace.secondLook);
}

/** Undefined while none was seen with it, and not all answer. */
async function findEverywhere(world: World, kept: KeptCluster, listings: readonly Listing[]) {
  const found = await Promise.all(listings.map((listing) => findThere(world, kept, listing)));
  const there = found.filter(({ isThere }) => isThere === true);
  // One that is not in the settings any more may still have it.
  const isAsked = (name: string) => !kept.locations[name] || listings.some(({ ocp }) => ocp === name);
  const isCertain =
    found.every(({ isThere }) => isThere !== undefined) && Object.keys(kept.locations).every(isAsked);
  if (there.length === 0 && !isCertain) return undefined;
  const known = found.flatMap(({ ocp, isThere }) =>
    isThere === undefined ? [] : [[ocp.name, isThere] as const],
  );
  const locations = { ...kept.locations, ...Object.fromEntries(known) };
  const ocps = there.map(({ ocp }) => ocp.name);
  const [only, ...others] = there;
  if (only?.record === undefined || others.length > 0) return { locations, ocps, isCertain };
  const { ocp, record } = only;
  const isBusy = !isAtRest(record);
  const backups = seenBackups(kept, await ocp.readBackups(record.id, true));
  const neighbors = ocp.name === kept.source ? [] : neighboursOf(kept, listings);
  return { locations, ocps, isCertain, isBusy, neighbors, backups };
}

function neighboursOf(
  { source, addresses, ...kept }: KeptCluster,
  listings: readonly Listing[],
): readonly string[] {
  const isNear = (one: ClusterSummary) =>
    one.ocp === source && one.addresses.some((address) => addresses.includes(address));
  return listedClusters(listings)
    .filter(isNear)
    .map(clusterKey)
    .filter((key) => key !== clusterKey(kept));
}

/** `isThere` is undefined while that is not known. An OCP that was seen without it may be switched off. */
async function findThere(world: World, kept: KeptCluster, listing: Listing) {
  const ocp = ocpNamed(world, listing.ocp);
  const seen = 'clusters' in listing ? await seenIn(ocp, listing.clusters, kept) : undefined;
  const unread = { record: undefined, isThere: kept.locations[ocp.name] === false ? false : undefined };
  return { ocp, ...(seen ?? unread) };
}

function seenBackups({ strategies: had }: KeptCluster, backups: Backups): ReadonlyMap<string, SeenBackup> {
  const { strategies, unread, isForEvery, waiting = [] } = backups;
  const areTenantsUnread = unread.some((key) => parseBackupScope(key).kind === 'all-tenants');
  const unreadTenants = areTenantsUnread
    ? had.map(({ tenant }) => tenant).filter((key) => !isClusterScope(key))
    : [];
  const covered = isForEvery ? ([{ kind: 'cluster' }, { kind: 'all-tenants' }] as const) : [];
  return new Map<string, SeenBackup>([
    ...covered.map((scope) => [encodeBackupScope(scope), 'on'] as const),
    ...strategies.map(({ tenant }) => [tenant, 'on'] as const),
    ...waiting.map(({ tenant, newest }) => [tenant, newest] as const),
    ...[...unread.map(normalizeBackupScope), ...unreadTenants].map((owner) => [owner, 'unread'] as const),
  ]);
}

/** Checks all recorded clusters and updates the cards. Deletes records that are no longer needed, once their request is archived. */
export async function checkAllClusters(world: World): Promise<void> {
  const begun = world.clock.now();
  await checkClusters(world);
  const active = new Set((await world.store.active()).map(({ request }) => request.id));
  for (const kept of world.clusters.all()) {
    const { seen, at, surprise } = world.checked.get(kept.id);
    // It never left, so nothing of it has to be set again.
    if (!active.has(kept.request) && kept.leftAt === undefined) await world.vault.forget(kept.id);
    if (active.has(kept.request) || seen === undefined || surprise || at === undefined || at < begun)
      continue;
    const next = recordAfterLook(kept, seen, begun);
    if (next === kept) continue;
    // A person or another request may have changed the record while the OCPs were read.
    await world.clusters.change(kept.id, (known) => (known === kept ? next : known));
    if (!world.clusters.all().includes(kept)) await world.vault.forget(kept.id);
    if (next === undefined) world.checked.delete(kept.id);
  }
  for (const id of active) world.jobs.publish(id);
  scheduleSecondObservations(world);
}
