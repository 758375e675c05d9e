/**
 * The follow-up to import credentials into an OCP that has taken clusters over. Moveout cannot observe the import,
 * so it is stored with each tracked cluster, and stays open until an operator resolves it.
 */

import { groupBy } from '../../lib/grouping.ts';
import { getClusterKey } from '../cluster/cluster.ts';
import type { Migration } from '../migration/migration.ts';
import type { OcpRole } from '../request/events.ts';
import type { MigrationRequest } from '../request/request.ts';
import type { CredentialExport, TrackedCluster } from './cluster-record.ts';

/** An open credential import. A request has at most one for each OCP. */
export interface CredentialImport extends Omit<CredentialExport, 'file'> {
  readonly ocp: string;
  /** The clusters that have arrived since an operator last resolved the import. */
  readonly clusters: readonly Pick<TrackedCluster, 'id' | 'name' | 'obClusterId'>[];
  readonly files: readonly string[];
}

/** Lists the open credential imports of these clusters, the oldest first, and those after a rollback last. */
export function listCredentialImports(clusters: readonly TrackedCluster[]): CredentialImport[] {
  const rank = ({ ocp, source }: Pick<CredentialImport, 'ocp' | 'source'>) => Number(ocp === source);
  const entries = clusters
    .flatMap(({ id, name, obClusterId, imports = [] }) =>
      imports.map((entry) => ({ ...entry, cluster: { id, name, obClusterId } })),
    )
    .filter(({ resolvedBy }) => resolvedBy === undefined)
    .sort(
      (a, b) =>
        rank(a) - rank(b) ||
        a.openedAt.localeCompare(b.openedAt) ||
        a.cluster.obClusterId - b.cluster.obClusterId,
    );
  return groupBy(entries, ({ requestId, ocp }) => [requestId, ocp]).map((group) => {
    const [{ requestId, requester, source, ocp, isExportedInConsole }] = group;
    const files = [...new Set(group.flatMap(({ file }) => file ?? []))];
    return {
      requestId,
      requester,
      source,
      ocp,
      isExportedInConsole,
      files,
      clusters: group.map(({ cluster }) => cluster),
    };
  });
}

/**
 * Opens the import in the OCP in which an ended migration has left a cluster. If the takeover is left to a user,
 * the record keeps what that import will need.
 *
 * @param now In ISO 8601.
 */
export function openImportAtEnd(
  tracked: TrackedCluster,
  { id, spec }: MigrationRequest,
  migration: Migration,
  now: string,
): TrackedCluster {
  const { outcome, history } = migration;
  if (outcome === undefined) return tracked;
  const key = getClusterKey(tracked);
  const exported = {
    requestId: id,
    requester: spec.requester,
    source: spec.source,
    file: history.credentialFiles[key],
    isExportedInConsole: spec.exportedInConsole === true,
  };
  // Someone may move a cluster that stayed in its source in the consoles instead.
  const isLeftToUser = outcome === 'moved-out' || outcome === 'handed-off' || tracked.stayedAt !== undefined;
  const role = findReceivingRole(migration, key);
  return openImport(
    isLeftToUser ? { ...tracked, awaitedImport: exported } : tracked,
    exported,
    role && spec[role],
    now,
  );
}

/**
 * Opens the import for a cluster that a user has taken over.
 *
 * @param tracked The record before the observation is applied.
 * @param managedBy The OCPs that were seen to manage the cluster.
 */
export function openImportOnArrival(
  tracked: TrackedCluster,
  managedBy: readonly string[],
  now: string,
): TrackedCluster {
  const { awaitedImport, locations, source, isResolved } = tracked;
  const [ocp, ...others] = managedBy;
  if (awaitedImport === undefined || ocp === undefined || others.length > 0) return tracked;
  // The new OCP may already be on record, from a time when the source still listed the cluster too.
  const hasArrived = locations[ocp] !== true || (ocp !== source && !isResolved);
  return hasArrived ? openImport(tracked, awaitedImport, ocp, now) : tracked;
}

/** A request asks only once for the import of a cluster into an OCP. */
function openImport(
  tracked: TrackedCluster,
  exported: CredentialExport,
  ocp: string | undefined,
  openedAt: string,
): TrackedCluster {
  const { imports = [] } = tracked;
  const isKnown = imports.some((entry) => entry.requestId === exported.requestId && entry.ocp === ocp);
  return ocp === undefined || isKnown
    ? tracked
    : { ...tracked, imports: [...imports, { ...exported, ocp, openedAt }] };
}

/** Finds the OCP in which an ended migration left a cluster. One that never moved out still has its credentials. */
function findReceivingRole(
  { outcome, knownLocations, history }: Migration,
  key: string,
): OcpRole | undefined {
  if (outcome === 'migrated') return 'target';
  if (!history.departed.includes(key)) return undefined;
  const location = outcome === 'rolled-back' ? 'source' : knownLocations[key];
  return location === 'source' || location === 'target' ? location : undefined;
}
