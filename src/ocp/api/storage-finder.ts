/**
 * Finds a backup storage that an OCP already has, so that another strategy can share it.
 *
 * No documented call lists an OCP's storages, so they are found through the strategies that use them. Reading those
 * costs a call for each tenant, so the finder remembers where it has seen each storage.
 */

import { createHash } from 'node:crypto';
import type { BackupReport, BackupStrategy } from '../../domain/backup/backup-strategy.ts';
import { sortBy } from '../../lib/sorting.ts';
import type { Clock } from '../../ports/runtime.ts';
import { getStorageLocation, withListedStorage } from './backup-strategy.ts';

/** How many of an OCP's newest clusters are searched. */
const SEARCH_LIMIT = 20;
/** How long a cluster that was searched is left out of further searches. */
const SEARCH_INTERVAL_MS = 60 * 60_000;

type Settings = BackupStrategy['settings'];

/** The reads of one OCP. */
interface StorageSources {
  listClusters(): Promise<readonly { readonly id: number }[]>;
  fetchBackups(clusterId: number): Promise<BackupReport>;
  fetchStrategy(path: string, scope: string): Promise<BackupReport>;
}

interface StorageFinder {
  /** Remembers the strategy that OCP has at an API path. `undefined` means that it has none. */
  noteStrategy(path: string, strategy: BackupStrategy | undefined): void;
  /** Returns a strategy's settings with the ID of its storage in this OCP; `undefined` if that was not found. */
  fetchSharedSettings(clusterId: number, strategy: BackupStrategy): Promise<Settings | undefined>;
}

/** Creates the finder for one OCP. Losing what it remembers only repeats a search. */
export function createStorageFinder(sources: StorageSources, monotonicClock: Clock): StorageFinder {
  const strategiesByPath = new Map<string, { readonly scope: string; readonly locationHash: string }>();
  const searchTimesByCluster = new Map<number, number>();

  /** Reads a remembered strategy again, because an outdated ID could send the backups to another storage. */
  async function fetchFromKnownStrategy(strategy: BackupStrategy): Promise<Settings | undefined> {
    const wantedHash = hashLocation(strategy);
    for (const [path, { scope, locationHash }] of [...strategiesByPath].toReversed()) {
      if (locationHash !== wantedHash) continue;

      const { strategies } = await sources.fetchStrategy(path, scope);
      const settings = withListedStorage(strategy, strategies);
      if (settings !== undefined) return settings;
    }
    return undefined;
  }

  /** Reads the strategies of the given cluster, and then of the newest ones, until one of them uses the storage. */
  async function searchClusters(clusterId: number, strategy: BackupStrategy): Promise<Settings | undefined> {
    const newest = sortBy(await sources.listClusters(), ({ id }) => -id).slice(0, SEARCH_LIMIT);
    for (const id of [clusterId, ...newest.map((cluster) => cluster.id)]) {
      if (wasSearchedRecently(id)) continue;

      const { strategies } = await sources.fetchBackups(id);
      searchTimesByCluster.set(id, monotonicClock.now().getTime());

      const settings = withListedStorage(strategy, strategies);
      if (settings !== undefined) return settings;
    }
    return undefined;
  }

  function wasSearchedRecently(clusterId: number): boolean {
    const searchedAtMs = searchTimesByCluster.get(clusterId);
    return searchedAtMs !== undefined && monotonicClock.now().getTime() - searchedAtMs < SEARCH_INTERVAL_MS;
  }

  return {
    noteStrategy(path, strategy) {
      if (strategy === undefined) {
        strategiesByPath.delete(path);
      } else {
        strategiesByPath.set(path, { scope: strategy.scope, locationHash: hashLocation(strategy) });
      }
    },
    async fetchSharedSettings(clusterId, strategy) {
      return (await fetchFromKnownStrategy(strategy)) ?? searchClusters(clusterId, strategy);
    },
  };
}

/** A location may contain keys, which should not stay in memory after their request has ended. */
function hashLocation(strategy: BackupStrategy): string {
  return createHash('sha256').update(getStorageLocation(strategy)).digest('hex');
}
