/** What users can say about follow-ups that Moveout cannot observe, and how that changes the tracked clusters. */

import type { RoleDenial } from '../actions/permissions.ts';
import type { FollowUpActionKind } from '../request/events.ts';
import type { TrackedCluster } from './cluster-record.ts';

export interface FollowUpAction {
  readonly kind: FollowUpActionKind;
  readonly requestId: string;
  /** The IDs of the tracked clusters that the user was shown. */
  readonly clusterIds: readonly string[];
  /** The key of the backup scope that is dismissed, or else the OCP that has the clusters. Undo has none. */
  readonly detail: string;
}

export type FollowUpDenial = RoleDenial | 'already-resolved' | 'more-clusters-arrived';

/** The clusters that an action applies to, as they were before it, or the reason why it is denied. */
export type FollowUpActionResult =
  | { readonly clusters: readonly TrackedCluster[] }
  | { readonly denial: FollowUpDenial };

interface FollowUpRule {
  appliesTo(cluster: TrackedCluster, action: FollowUpAction): boolean;
  apply(cluster: TrackedCluster, action: FollowUpAction, userId: string): TrackedCluster;
}

const wasShown: FollowUpRule['appliesTo'] = ({ id, request }, { clusterIds, requestId }) =>
  clusterIds.includes(id) && request === requestId;

/** An import is resolved for all of its clusters at once. */
const IMPORT_RULE: FollowUpRule = {
  appliesTo: ({ imports = [] }, action) => imports.some((entry) => isOpenImport(entry, action)),
  apply: (cluster, action, resolvedBy) => ({
    ...cluster,
    imports: cluster.imports?.map((entry) =>
      isOpenImport(entry, action) ? { ...entry, resolvedBy } : entry,
    ),
  }),
};

const RULES: Readonly<Record<FollowUpActionKind, FollowUpRule>> = {
  'complete-import': IMPORT_RULE,
  'dismiss-import': IMPORT_RULE,
  'dismiss-backups': {
    appliesTo: (cluster, action) =>
      wasShown(cluster, action) && cluster.strategies.some(({ scope }) => scope === action.detail),
    apply: (cluster, { detail }) => ({
      ...cluster,
      strategies: cluster.strategies.filter(({ scope }) => scope !== detail),
    }),
  },
  'mark-taken-over': {
    appliesTo: (cluster, action) => wasShown(cluster, action) && cluster.externalOcp?.ocp !== action.detail,
    apply: (cluster, { detail }, by) => ({ ...cluster, externalOcp: { ocp: detail, by } }),
  },
  'undo-taken-over': {
    appliesTo: (cluster, action) => wasShown(cluster, action) && cluster.externalOcp !== undefined,
    apply: ({ externalOcp: _, ...cluster }) => cluster,
  },
};

/** Selects the tracked clusters that an action changes. It is denied if that is none, or one that the user was not shown. */
export function selectAffectedClusters(
  allTracked: readonly TrackedCluster[],
  action: FollowUpAction,
): FollowUpActionResult {
  const clusters = allTracked.filter((cluster) => RULES[action.kind].appliesTo(cluster, action));
  if (clusters.length === 0) return { denial: 'already-resolved' };
  return clusters.every(({ id }) => action.clusterIds.includes(id))
    ? { clusters }
    : { denial: 'more-clusters-arrived' };
}

export function applyFollowUpAction(
  cluster: TrackedCluster,
  action: FollowUpAction,
  userId: string,
): TrackedCluster {
  return RULES[action.kind].apply(cluster, action, userId);
}

function isOpenImport(
  { requestId, ocp, resolvedBy }: NonNullable<TrackedCluster['imports']>[number],
  action: FollowUpAction,
): boolean {
  return requestId === action.requestId && ocp === action.detail && resolvedBy === undefined;
}
