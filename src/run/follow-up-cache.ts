/** Caches the observations from which the follow-ups of tracked clusters are derived. */
import type { SeenCluster } from '../request/needs.ts';
import type { Lasting } from './time.ts';

/** What the OCPs last reported about a tracked cluster. Empty until its first check. */
export interface FollowUpCacheEntry {
  /** The last confirmed observation. */
  readonly seen?: SeenCluster;
  /** When `seen` was observed, by the wall clock. */
  readonly at?: Date;
  /** An unexpected location that a second observation must still confirm. */
  readonly surprise?: Lasting | undefined;
}

/** The latest observation of each tracked cluster, by the ID of its record. It is lost on restart. */
export interface FollowUpCache {
  get(clusterId: string): FollowUpCacheEntry;
  /** Stores a confirmed observation, and discards any unconfirmed one. */
  setConfirmed(clusterId: string, observation: SeenCluster, observedAt: Date): void;
  /** Stores an unexpected location, and keeps the last confirmed observation. */
  setUnconfirmed(clusterId: string, anomaly: Lasting | undefined): void;
  /** Whether the cluster is waiting for a second observation. */
  isUnconfirmed(clusterId: string): boolean;
  delete(clusterId: string): void;
}

/** Creates an empty {@link FollowUpCache}. */
export function createFollowUpCache(): FollowUpCache {
  const entries = new Map<string, FollowUpCacheEntry>();
  return {
    get: (clusterId) => entries.get(clusterId) ?? {},
    setConfirmed(clusterId, observation, observedAt) {
      entries.set(clusterId, { seen: observation, at: observedAt });
    },
    setUnconfirmed(clusterId, anomaly) {
      entries.set(clusterId, { ...entries.get(clusterId), surprise: anomaly });
    },
    isUnconfirmed: (clusterId) => entries.get(clusterId)?.surprise !== undefined,
    delete: (clusterId) => void entries.delete(clusterId),
  };
}
