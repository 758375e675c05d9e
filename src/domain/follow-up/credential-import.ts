/**
 * The follow-up to import credentials into an OCP that has taken clusters over. Moveout cannot observe the
 * import, so it is folded from the request's events and stays open until an operator resolves it.
 */
import { type Actor, checkOperatorPermission, type RoleDenial } from '../actions/permissions.ts';
import { type ClusterIdentity, getClusterKey } from '../cluster/cluster.ts';
import type { Migration } from '../migration/history.ts';
import type { EventBody, ImportResolution, OcpRole } from '../request/events.ts';
import type { MigrationRequest } from '../request/request.ts';

/** An open credential import. A request has at most one for each OCP. */
export interface CredentialImport {
  readonly requestId: string;
  readonly requester: string;
  /** The OCP that the clusters left. */
  readonly source: string;
  /** The OCP that needs the credentials. After a rollback, it is the source. */
  readonly ocp: string;
  /** The clusters that have arrived since an operator last resolved the import. */
  readonly clusters: readonly Pick<ClusterIdentity, 'name' | 'obClusterId'>[];
  /** The files that Moveout sent to the requester. */
  readonly files: readonly string[];
  readonly isExportedInConsole: boolean;
  /** Changes when another cluster arrives, so that a click never covers a cluster that the user was not shown. */
  readonly versionToken: string;
}

/** Lists the open credential imports of a request, the target's first. */
export function listCredentialImports(request: MigrationRequest): CredentialImport[] {
  const { id: requestId, spec, migrations, resolvedImports } = request;
  const ocps = new Set([spec.target, spec.source, ...request.observedTakeovers.map(({ ocp }) => ocp)]);
  return [...ocps].flatMap((ocp) => {
    if (ocp === undefined) return [];
    const arrived = listArrivedClusters(request, ocp);
    const resolved = resolvedImports.flatMap((item) => (item.ocp === ocp ? item.clusters : []));
    const open = arrived.filter((cluster) => !resolved.includes(getClusterKey(cluster)));
    if (open.length === 0) return [];
    return {
      requestId,
      requester: spec.requester,
      source: spec.source,
      ocp,
      clusters: open.map(({ name, obClusterId }) => ({ name, obClusterId })),
      files: listFiles(migrations, open.map(getClusterKey)),
      isExportedInConsole: spec.exportedInConsole === true,
      versionToken: String(arrived.length),
    };
  });
}

/** Lists the clusters that an OCP has taken over, through Moveout or in its console. */
function listArrivedClusters({ spec, migrations, observedTakeovers }: MigrationRequest, ocp: string) {
  return migrations.flatMap((migration) =>
    migration.clusterSpecs.filter((clusterSpec) => {
      const key = getClusterKey(clusterSpec);
      const role = findReceivingRole(migration, key);
      const wasObserved = observedTakeovers.some((item) => item.ocp === ocp && item.cluster === key);
      return wasObserved || (role !== undefined && spec[role] === ocp);
    }),
  );
}

/** Finds the OCP in which an ended migration left a cluster. One that never moved out still has its credentials. */
function findReceivingRole(
  { outcome, knownLocations, history }: Migration,
  key: string,
): OcpRole | undefined {
  if (outcome === 'migrated') return 'target';
  if (outcome === undefined || !history.departed.includes(key)) return undefined;
  const location = outcome === 'rolled-back' ? 'source' : knownLocations[key];
  return location === 'source' || location === 'target' ? location : undefined;
}

/** Whether seeing a cluster in an OCP reveals a takeover that its request left to a user, and has not recorded yet. */
export function isNewManualTakeover(request: MigrationRequest, key: string, ocp: string): boolean {
  const { outcome } = request.migrations.find(({ clusters }) => clusters.includes(key)) ?? {};
  if (outcome !== 'moved-out' && outcome !== 'handed-off') return false;
  return !listArrivedClusters(request, ocp).map(getClusterKey).includes(key);
}

function listFiles(migrations: readonly Migration[], keys: readonly string[]): string[] {
  const files = migrations.flatMap(({ history }) =>
    history.files.filter((_, index) => keys.some((key) => key === history.delivered[index])),
  );
  return [...new Set(files)];
}

/** A click on Mark as Done or Dismiss, with the import as the user saw it. */
export interface ImportAction extends Pick<CredentialImport, 'requestId' | 'ocp' | 'versionToken'> {
  readonly resolution: ImportResolution;
}

/** Why a credential import cannot be resolved. */
export type ImportDenial = RoleDenial | 'already-resolved' | 'more-clusters-arrived';

/** Checks an action against the user's permissions and the request. Returns the import and the event to store. */
export function decideImportAction(
  request: MigrationRequest,
  { ocp, versionToken, resolution }: ImportAction,
  actor: Actor,
): { readonly item: CredentialImport; readonly event: EventBody } | { readonly denial: ImportDenial } {
  const denial = checkOperatorPermission(request.spec.requester, actor);
  if (denial !== undefined) return { denial };
  const item = listCredentialImports(request).find((candidate) => candidate.ocp === ocp);
  if (item === undefined) return { denial: 'already-resolved' };
  if (item.versionToken !== versionToken) return { denial: 'more-clusters-arrived' };
  const clusters = item.clusters.map(getClusterKey);
  return { item, event: { type: 'credential-import-resolved', ocp, clusters, resolution } };
}
