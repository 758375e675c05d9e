/** Checks migrated clusters for follow-ups: when their migration ends, every hour, and on demand. */
import { isDeepStrictEqual } from 'node:util';
import PQueue from 'p-queue';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import {
  applyObservation,
  hasReturnedUnseen,
  markMovedOut,
  type TrackedCluster,
} from '../../domain/follow-up/cluster-record.ts';
import { listCredentialImports, openImportOnArrival } from '../../domain/follow-up/credential-import.ts';
import {
  areBackupsUnsettled,
  deriveFollowUps,
  type ObservedCluster,
  pruneTrackedCluster,
} from '../../domain/follow-up/follow-up.ts';
import { toObservedBackups } from '../../domain/follow-up/observed-backup.ts';
import type { Migration } from '../../domain/migration/migration.ts';
import { readEach } from '../../domain/observation/snapshot.ts';
import type { TrackedLocation } from '../../domain/observation/tracked-location.ts';
import { locateTrackedCluster } from '../../domain/observation/tracked-location.ts';
import { isConfirmed, trackCondition } from '../../domain/planner/memory.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import type { ClusterFollowUps } from '../../domain/status/follow-up-status.ts';
import type { EngineContext } from '../context.ts';
import { evaluate } from '../observation/snapshot-reader.ts';
import { getOcpByName } from '../ocp-lookup.ts';
import {
  findTrackedCluster,
  publishNeighbors,
  syncTrackedClusters,
  trackMissingClusters,
} from './cluster-recorder.ts';

const CHECK_CONCURRENCY = 4;

/** Derives the follow-ups of all tracked clusters from cached observations, without calling an OCP. */
export function listClusterFollowUps({
  trackedClusters,
  followUpCache,
}: Pick<EngineContext, 'trackedClusters' | 'followUpCache'>): readonly ClusterFollowUps[] {
  const allTracked = trackedClusters.list();
  return allTracked.map((tracked) => {
    const {
      observation = toLastKnownObservation(tracked),
      observedAt,
      unconfirmed,
    } = followUpCache.get(tracked.id);
    const neighbors = observation.neighbors?.filter(
      (key) => !allTracked.some((other) => isLeavingOcp(other, key, tracked.source)),
    );
    const followUps = deriveFollowUps(tracked, { ...observation, neighbors });
    return {
      cluster: tracked,
      followUps,
      ocp: observation.ocps?.[0],
      observedAt,
      isUnconfirmed: unconfirmed !== undefined,
    };
  });
}

/** Lists all tracked clusters with their follow-ups, and the open credential imports. */
export function listFollowUps(engine: Pick<EngineContext, 'trackedClusters' | 'followUpCache'>) {
  return {
    trackedClusters: listClusterFollowUps(engine),
    credentialImports: listCredentialImports(engine.trackedClusters.list()),
  };
}

/** Whether a record is that of the cluster `key`, and the cluster has left `source` or is being moved out of it. */
function isLeavingOcp(tracked: TrackedCluster, key: string, source: string): boolean {
  return (
    getClusterKey(tracked) === key &&
    tracked.source === source &&
    (tracked.isMigrating || tracked.locations[source] === false)
  );
}

/** Builds an observation from the stored record, for a cluster that this process has not observed yet. */
function toLastKnownObservation({ locations }: TrackedCluster): ObservedCluster {
  const ocps = Object.keys(locations).filter((name) => locations[name]);
  const isKnown = Object.keys(locations).length > 0;
  return { ocps: isKnown ? ocps : undefined, isCertain: false };
}

/**
 * Observes clusters, and updates their records and the cache. If the OCPs are unreachable, the last
 * observation is kept.
 */
async function checkClusters(engine: EngineContext, clusters = engine.trackedClusters.list()): Promise<void> {
  if (clusters.length === 0) return;
  const { stalledPollMs, retryDelayMs } = engine.timeouts;
  const ocps = engine.ocps.map(({ name }) => {
    const isNeeded = clusters.some(({ locations }) => locations[name] !== false);
    return { ocp: name, timeoutMs: isNeeded ? stalledPollMs : retryDelayMs };
  });
  const reportError = (error: unknown) => void engine.internalErrors.report('follow-up check', error);
  const located = await evaluate(engine, (snapshot) =>
    readEach(clusters, (tracked) => locateTrackedCluster(snapshot, ocps, tracked)),
  ).catch(reportError);
  const check = async (tracked: TrackedCluster, location: TrackedLocation | undefined) => {
    const result = location && (await addBackups(engine, tracked, location).catch(reportError));
    // If the record has changed while the OCPs were read, the result may predate a takeover.
    if (result === undefined || !engine.trackedClusters.list().includes(tracked)) return;
    const { locations, isListEmpty, ...probe } = result;
    const cached = engine.followUpCache.get(tracked.id);
    const isUnexpected = Object.entries(locations).some(
      ([name, isManaged]) => isManaged !== (tracked.locations[name] ?? isManaged),
    );
    const checkedAt = engine.monotonicClock.now().getTime();
    const unconfirmed = isUnexpected
      ? trackCondition(JSON.stringify(locations), checkedAt, cached.unconfirmed)
      : undefined;
    if (!isConfirmed(unconfirmed, checkedAt, { timeouts: engine.timeouts, isListEmpty })) {
      engine.followUpCache.setUnconfirmed(tracked.id, unconfirmed);
      return;
    }
    const now = engine.clock.now();
    const applyToRecord = (record: TrackedCluster) => {
      const current = hasReturnedUnseen(record, location?.record)
        ? markMovedOut(record, now.toISOString())
        : record;
      return applyObservation(
        openImportOnArrival(current, probe.ocps, now.toISOString()),
        { locations, managedBy: probe.ocps },
        now,
      );
    };
    const updated = applyToRecord(tracked);
    if (!isDeepStrictEqual(updated, tracked))
      await engine.trackedClusters.update(tracked.id, (record) => record && applyToRecord(record));
    // The card shows the import even if its request is archived.
    if (updated.imports !== tracked.imports) engine.scheduler.enqueuePublish(tracked.request);
    engine.followUpCache.setConfirmed(tracked.id, probe, engine.clock.now());
  };
  await new PQueue({ concurrency: CHECK_CONCURRENCY }).addAll(
    clusters.map((tracked, index) => () => check(tracked, located?.[index])),
  );
}

/** Rechecks the clusters that have open follow-ups and refreshes their cards, on a user's request. */
export async function checkOpenFollowUps(engine: EngineContext): Promise<void> {
  const withFollowUps = listClusterFollowUps(engine).flatMap(({ cluster: tracked, followUps }) =>
    followUps.length > 0 ? tracked : [],
  );
  await recheckClusters(engine, withFollowUps);
}

/** Checks clusters ahead of the hourly check, and refreshes their cards. */
export async function recheckClusters(
  engine: EngineContext,
  clusters: readonly TrackedCluster[],
): Promise<void> {
  await checkClusters(engine, clusters);
  for (const request of new Set(clusters.map((tracked) => tracked.request)))
    engine.scheduler.enqueuePublish(request);
  scheduleRechecks(engine);
}

/** Enqueues each request, even an archived one, that has an unconfirmed observation or unsettled backups to check again. */
function scheduleRechecks(engine: EngineContext): void {
  for (const entry of listClusterFollowUps(engine))
    if (entry.isUnconfirmed || areBackupsUnsettled(entry, engine.clock.now()))
      engine.scheduler.enqueue(entry.cluster.request);
}

/**
 * Checks where the clusters of an ended request are now.
 *
 * @returns `unconfirmed` while an unexpected location awaits its second observation.
 */
export async function checkLocations(
  engine: EngineContext,
  request: MigrationRequest,
): Promise<'checked' | 'unconfirmed'> {
  await trackMissingClusters(engine, request);
  for (const migration of request.migrations) await syncTrackedClusters(engine, request, migration);
  const tracked = engine.trackedClusters.list().filter((tracked) => tracked.request === request.id);
  await checkClusters(engine, tracked);
  return tracked.some(({ id }) => engine.followUpCache.isUnconfirmed(id)) ? 'unconfirmed' : 'checked';
}

/**
 * Checks the clusters of an ended migration for follow-ups, if their records have changed or an observation
 * is unconfirmed. Idempotent.
 *
 * @returns Whether a second observation is needed.
 */
export async function checkFollowUps(
  engine: EngineContext,
  request: MigrationRequest,
  migration: Migration,
): Promise<boolean> {
  if (migration.outcome === undefined) return false;
  const hasChanged = await syncTrackedClusters(engine, request, migration);
  const clusters = migration.clusterSpecs.flatMap(
    (clusterSpec) => findTrackedCluster(engine, clusterSpec) ?? [],
  );
  const hasUnconfirmed = () => clusters.some(({ id }) => engine.followUpCache.isUnconfirmed(id));
  if (!hasChanged && !hasUnconfirmed()) return false;
  await checkClusters(engine, clusters);
  engine.scheduler.enqueuePublish(request.id);
  for (const { addresses } of clusters) publishNeighbors(engine, request, addresses);
  return hasUnconfirmed();
}

/**
 * Checks a request's clusters whose backups are unsettled, about once a minute, so that a failure is noticed.
 *
 * @returns Whether there are any.
 */
export async function checkUnsettledBackups(engine: EngineContext, requestId: string): Promise<boolean> {
  const now = engine.clock.now();
  const listOwn = () => listClusterFollowUps(engine).filter(({ cluster }) => cluster.request === requestId);
  const unsettled = listOwn().filter((entry) => areBackupsUnsettled(entry, now));
  const isDue = ({ observedAt }: ClusterFollowUps) =>
    Math.abs(now.getTime() - (observedAt?.getTime() ?? 0)) >= engine.timeouts.debounceMs;
  if (unsettled.some(isDue)) {
    const summarize = () => listOwn().map(({ observedAt: _, ...entry }) => entry);
    const before = summarize();
    await checkClusters(
      engine,
      unsettled.map(({ cluster }) => cluster),
    );
    if (!isDeepStrictEqual(summarize(), before)) engine.scheduler.enqueuePublish(requestId);
  }
  return unsettled.length > 0;
}

async function addBackups(
  engine: EngineContext,
  tracked: TrackedCluster,
  { record, ...location }: TrackedLocation,
) {
  const report = record && (await getOcpByName(engine, record.ocp).fetchBackups(record.id, true));
  return { ...location, backups: report && toObservedBackups(tracked, report, engine.clock.now()) };
}

/** Checks all tracked clusters and refreshes the cards. Prunes obsolete records once their request is archived. */
export async function checkAllClusters(engine: EngineContext): Promise<void> {
  const startedAt = engine.clock.now();
  await checkClusters(engine);
  const activeIds = new Set((await engine.requestStore.listActive()).map(({ id }) => id));
  for (const tracked of engine.trackedClusters.list()) {
    const { observation, observedAt, unconfirmed } = engine.followUpCache.get(tracked.id);
    // A cluster that never left its source needs no backup strategies restored.
    if (!activeIds.has(tracked.request) && tracked.leftAt === undefined)
      await engine.secretStore.delete(tracked.id);
    if (
      activeIds.has(tracked.request) ||
      observation === undefined ||
      unconfirmed ||
      observedAt === undefined ||
      observedAt < startedAt
    )
      continue;
    const pruned = pruneTrackedCluster(tracked, observation, startedAt);
    if (pruned === tracked) continue;
    // A user or another request may have changed the record while the OCPs were read.
    await engine.trackedClusters.update(tracked.id, (record) => (record === tracked ? pruned : record));
    if (!engine.trackedClusters.list().includes(tracked)) await engine.secretStore.delete(tracked.id);
    if (pruned === undefined) engine.followUpCache.delete(tracked.id);
  }
  for (const id of activeIds) engine.scheduler.enqueuePublish(id);
  scheduleRechecks(engine);
}
