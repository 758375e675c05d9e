/** Caches the observations from which the follow-ups of tracked clusters are derived. */
import type { ObservedCluster } from '../../domain/follow-up/follow-up.ts';
import type { Timer } from '../../domain/planner/memory.ts';

/** What the OCPs last reported about a tracked cluster. Empty until its first check. */
interface FollowUpCacheEntry {
  /** The last confirmed observation. */
  readonly observation?: ObservedCluster;
  /** When `observation` was made, by the wall clock. */
  readonly observedAt?: Date;
  /** An unexpected location that a second observation must still confirm. */
  readonly unconfirmed?: Timer | undefined;
}

/** The latest observation of each tracked cluster, by the ID of its record. It is lost on restart. */
export interface FollowUpCache {
  get(clusterId: string): FollowUpCacheEntry;
  /** Stores a confirmed observation, and discards any unconfirmed one. */
  setConfirmed(clusterId: string, observation: ObservedCluster, observedAt: Date): void;
  /** Stores an unexpected location, and keeps the last confirmed observation. */
  setUnconfirmed(clusterId: string, unconfirmed: Timer | undefined): void;
  /** Whether the cluster is waiting for a second observation. */
  isUnconfirmed(clusterId: string): boolean;
  delete(clusterId: string): void;
}

export function createFollowUpCache(): FollowUpCache {
  const entries = new Map<string, FollowUpCacheEntry>();
  return {
    get: (clusterId) => entries.get(clusterId) ?? {},
    setConfirmed(clusterId, observation, observedAt) {
      entries.set(clusterId, { observation, observedAt });
    },
    setUnconfirmed(clusterId, unconfirmed) {
      entries.set(clusterId, { ...entries.get(clusterId), unconfirmed });
    },
    isUnconfirmed: (clusterId) => entries.get(clusterId)?.unconfirmed !== undefined,
    delete: (clusterId) => void entries.delete(clusterId),
  };
}
