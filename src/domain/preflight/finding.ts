import { naturalCollator } from '../../lib/text.ts';
import { type Cluster, type ClusterIdentity, getClusterKey } from '../cluster/cluster.ts';
import type { ClusterWarning } from '../cluster/warning.ts';
import type { Failure } from '../failure/failure.ts';
import type { FailureCause } from '../failure/failure-cause.ts';

/** A finding that keeps a cluster from moving out. */
export interface Blocker {
  readonly level: 'blocker';
  readonly failure: Failure;
  /** The standby that must move first, if that is the blocker. */
  readonly standby?: ClusterIdentity | undefined;
  /** Set if the blocker may be due only to an OCP that cannot be read at the moment. */
  readonly isUnread?: true;
}

export type Finding = Blocker | { readonly level: 'warning'; readonly warning: ClusterWarning };

/** Returns the fields by which a cause names its cluster. */
export const identify = (cluster: Cluster): { ocp: string; cluster: string } => ({
  ocp: cluster.ocp,
  cluster: getClusterKey(cluster),
});
export const sortNames = (names: readonly string[]): string[] => names.toSorted(naturalCollator.compare);

export const createBlocker = (cause: FailureCause): Blocker => ({ level: 'blocker', failure: { cause } });
/** Creates a blocker for a fact that an OCP has not reported, and that a later read may settle. */
export const createUnreadBlocker = (failure: Failure): Blocker => ({
  level: 'blocker',
  failure,
  isUnread: true,
});
export const createWarning = (warning: ClusterWarning): Finding => ({ level: 'warning', warning });
