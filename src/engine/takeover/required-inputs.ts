/** Reads from an OCP what it needs for a takeover. */

import { type Cluster, getClusterKey } from '../../domain/cluster/cluster.ts';
import type { ClusterSpec } from '../../domain/cluster/cluster-spec.ts';
import { listSpecHosts } from '../../domain/cluster/spec-hosts.ts';
import type { DatabaseAccount } from '../../domain/failure/database-account.ts';
import { listLinkedProxies } from '../../domain/preflight/cluster-plan.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import type { PasswordPrompt, TakeoverPrompts } from '../../domain/request/takeover-prompts.ts';
import { ignoreOperationalError } from '../../ports/errors.ts';
import { type OcpClient, withOcpTimeout } from '../../ports/ocp-client.ts';
import type { EngineContext } from '../context.ts';
import { findProvidedProxyroPasswords } from '../secrets/password-provider.ts';
import { loadRequestSecrets } from '../secrets/request-secrets.ts';

/**
 * Reads what an OCP needs in order to take these clusters over. Clusters in the result are keys
 * (`name:obClusterId`).
 *
 * @param proxied The clusters to treat as proxied, even if no OBProxy is linked.
 */
async function fetchTakeoverRequirements(
  ocp: OcpClient,
  clusters: readonly (ClusterSpec | Cluster)[],
  proxied: readonly string[],
): Promise<Omit<TakeoverPrompts, 'passwords'>> {
  const { known: knownHosts, ...hostOptions } = await ocp.fetchHostOptions();
  const hosts = clusters.flatMap((cluster) => ('hosts' in cluster ? cluster.hosts : listSpecHosts(cluster)));
  const primaries = clusters.filter(({ type }) => type !== 'STANDBY');
  const isLinked = (cluster: ClusterSpec | Cluster) => (listLinkedProxies([cluster])?.length ?? 0) > 0;
  return {
    ocp: ocp.name,
    hostOptions,
    clusters: clusters.map(getClusterKey),
    proxied: primaries
      .filter((cluster) => isLinked(cluster) || proxied.includes(getClusterKey(cluster)))
      .map(getClusterKey),
    unlinked: primaries.filter((cluster) => !isLinked(cluster)).map(getClusterKey),
    newHosts: [...new Set(hosts.map(({ address }) => address))].filter(
      (address) => !knownHosts.includes(address),
    ),
    // An OCP that manages nothing else may still list its own metadata cluster.
    isOcpEmpty: (await ocp.listClusters()).length < 2,
  };
}

/** Whether an OCP lists an SSH credential; `undefined` if the list cannot be read in time. */
export async function hasSshCredential(ocp: OcpClient, timeoutMs: number): Promise<boolean | undefined> {
  const options = await withOcpTimeout(ocp.name, ocp.fetchHostOptions(), timeoutMs).catch(
    ignoreOperationalError,
  );
  return options?.credentials && options.credentials.length > 0;
}

/** Reads what the form must know about its target OCP. It asks for no password that the password command provides. */
export async function fetchTargetRequirements(
  engine: Pick<EngineContext, 'readPassword'>,
  ocp: OcpClient,
  clusters: readonly Cluster[],
) {
  const provided = await findProvidedProxyroPasswords(engine, clusters);
  const requirements = await fetchTakeoverRequirements(ocp, clusters, provided);
  const { clusters: keys } = requirements;
  const passwords: PasswordPrompt[] = [
    { account: 'root@sys', clusters: engine.readPassword ? [] : keys, isRequired: true },
    { account: 'proxyro@sys', clusters: keys.filter((key) => !provided.includes(key)), isRequired: false },
  ];
  return {
    takeoverRequirements: { ...requirements, passwords },
    backupSupport: await ocp.fetchBackupSupport(),
  };
}

/** Reads the inputs of a recovery action. Every password can be corrected, and one that Moveout lacks is required. */
export async function fetchRecoveryPrompts(
  engine: EngineContext,
  { id, spec, migrations }: MigrationRequest,
  ocp: OcpClient,
  clusterSpecs: readonly ClusterSpec[],
): Promise<TakeoverPrompts> {
  const requirements = await fetchTakeoverRequirements(ocp, clusterSpecs, spec.proxied ?? []);
  const { clusters, proxied } = requirements;
  const stored = await loadRequestSecrets(engine.secretStore, id);
  const demanded = migrations
    .filter(
      ({ history: { stall } }) =>
        stall?.failure?.kind === 'wrong-proxyro-password' && stall.failure.ocp === ocp.name,
    )
    .flatMap((migration) => migration.clusters);
  const toPrompt = (account: DatabaseAccount, needed: readonly string[]) => {
    const isMissing = clusters.some((key) => needed.includes(key) && stored[account]?.[key] === undefined);
    return { account, clusters, isRequired: isMissing && engine.readPassword === undefined };
  };
  const passwords = [toPrompt('root@sys', clusters), toPrompt('proxyro@sys', [...proxied, ...demanded])];
  return { ...requirements, passwords, chosenHostSettings: stored.hosts?.[ocp.name] };
}
