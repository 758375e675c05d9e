/** Reads from an OCP what it needs for a takeover. */

import { type Cluster, getClusterKey } from '../../domain/cluster/cluster.ts';
import type { ClusterSpec } from '../../domain/cluster/cluster-spec.ts';
import { listSpecHosts } from '../../domain/cluster/spec-hosts.ts';
import { listProxiedClusters } from '../../domain/follow-up/open-follow-ups.ts';
import { listLinkedProxies } from '../../domain/preflight/cluster-plan.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import {
  listRecoveryPasswords,
  type PasswordPrompt,
  type TakeoverPrompts,
} from '../../domain/request/takeover-prompts.ts';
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
  { requestStore }: Pick<EngineContext, 'requestStore'>,
  ocp: OcpClient,
  clusters: readonly (ClusterSpec | Cluster)[],
  proxied: readonly string[],
): Promise<Omit<TakeoverPrompts, 'passwords'>> {
  const { known: knownHosts, ...hostOptions } = await ocp.fetchHostOptions();
  const hosts = clusters.flatMap((cluster) => ('hosts' in cluster ? cluster.hosts : listSpecHosts(cluster)));
  const primaries = clusters.filter(({ type }) => type !== 'STANDBY');

  // The source forgets the links of an OBProxy that has moved out, but the request that recorded it does not.
  const requests = await requestStore.listActive();
  const proxiedKeys = [...proxied, ...requests.flatMap(listProxiedClusters)];
  const isProxied = (cluster: ClusterSpec | Cluster) =>
    proxiedKeys.includes(getClusterKey(cluster)) || (listLinkedProxies([cluster])?.length ?? 0) > 0;

  return {
    ocp: ocp.name,
    hostOptions,
    clusters: clusters.map(getClusterKey),
    proxied: primaries.filter(isProxied).map(getClusterKey),
    unlinked: primaries.filter((cluster) => !isProxied(cluster)).map(getClusterKey),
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
  engine: Pick<EngineContext, 'readPassword' | 'requestStore'>,
  ocp: OcpClient,
  clusters: readonly Cluster[],
) {
  const provided = await findProvidedProxyroPasswords(engine, clusters);
  const requirements = await fetchTakeoverRequirements(engine, ocp, clusters, provided);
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

/** Reads the inputs of a recovery action. A password that Moveout lacks is required. */
export async function fetchRecoveryPrompts(
  engine: EngineContext,
  { id, spec, migrations }: MigrationRequest,
  ocp: OcpClient,
  clusterSpecs: readonly ClusterSpec[],
): Promise<TakeoverPrompts> {
  const requirements = await fetchTakeoverRequirements(engine, ocp, clusterSpecs, spec.proxied ?? []);
  const { clusters, proxied } = requirements;
  const stored = await loadRequestSecrets(engine.secretStore, id);
  const demanded = migrations
    .filter(
      ({ history: { stall } }) =>
        stall?.failure?.kind === 'wrong-proxyro-password' && stall.failure.ocp === ocp.name,
    )
    .flatMap((migration) => migration.clusters);

  const needed = { 'root@sys': clusters, 'proxyro@sys': [...proxied, ...demanded] };
  const passwords = listRecoveryPasswords(clusters, stored).map((prompt) => {
    const { account } = prompt;
    const isMissing = prompt.clusters.some(
      (key) => needed[account].includes(key) && stored[account]?.[key] === undefined,
    );
    return { ...prompt, isRequired: isMissing && engine.readPassword === undefined };
  });
  return { ...requirements, passwords, chosenHostSettings: stored.hosts?.[ocp.name] };
}
