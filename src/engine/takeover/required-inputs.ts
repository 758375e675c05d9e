/** Reads from an OCP what it needs for a takeover. */
import { type Cluster, getClusterKey } from '../../domain/cluster/cluster.ts';
import { listLinkedProxies, listSpecHosts } from '../../domain/cluster/cluster-plan.ts';
import type { ClusterSpec } from '../../domain/cluster/cluster-spec.ts';
import type { TakeoverRequirements } from '../../domain/request/takeover-prompts.ts';
import { ignoreOperationalError } from '../../ports/errors.ts';
import { type OcpClient, withOcpTimeout } from '../../ports/ocp-client.ts';
import type { EngineContext } from '../context.ts';
import { findProvidedProxyroPasswords } from '../secrets/password-provider.ts';

/**
 * Reads what an OCP needs in order to take these clusters over. Clusters in the result are keys
 * (`name:obClusterId`).
 *
 * @param options `proxied` lists the clusters that are declared to use an OBProxy. `arePasswordsProvided` is
 * set if a password command is configured.
 */
export async function fetchTakeoverRequirements(
  ocp: OcpClient,
  clusters: readonly (ClusterSpec | Cluster)[],
  options: { readonly proxied: readonly string[]; readonly arePasswordsProvided: boolean },
): Promise<TakeoverRequirements> {
  const { known: knownHosts, ...hostOptions } = await ocp.fetchHostOptions();
  const hosts = clusters.flatMap((cluster) => ('hosts' in cluster ? cluster.hosts : listSpecHosts(cluster)));
  const primaries = clusters.filter(({ type }) => type !== 'STANDBY');
  const isLinked = (cluster: ClusterSpec | Cluster) =>
    options.proxied.includes(getClusterKey(cluster)) || (listLinkedProxies([cluster])?.length ?? 0) > 0;
  return {
    ocp: ocp.name,
    arePasswordsProvided: options.arePasswordsProvided,
    hostOptions,
    clusters: clusters.map(getClusterKey),
    proxied: primaries.filter(isLinked).map(getClusterKey),
    unlinked: primaries.filter((cluster) => !isLinked(cluster)).map(getClusterKey),
    newHosts: [...new Set(hosts.map(({ address }) => address))].filter(
      (address) => !knownHosts.includes(address),
    ),
    // The list may contain the OCP's own metadata cluster.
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

/** Reads what the form must know about its target OCP. */
export async function fetchTargetRequirements(
  engine: Pick<EngineContext, 'readPassword'>,
  ocp: OcpClient,
  clusters: readonly Cluster[],
) {
  const takeoverRequirements = await fetchTakeoverRequirements(ocp, clusters, {
    proxied: await findProvidedProxyroPasswords(engine, clusters),
    arePasswordsProvided: engine.readPassword !== undefined,
  });
  return { takeoverRequirements, backupSupport: await ocp.fetchBackupSupport() };
}
