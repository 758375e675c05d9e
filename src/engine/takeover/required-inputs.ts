/** Reads from an OCP what it needs for a takeover. */
import { type Cluster, getClusterKey } from '../../domain/cluster/cluster.ts';
import { listLinkedProxies, listSpecHosts } from '../../domain/cluster/cluster-plan.ts';
import type { ClusterSpec } from '../../domain/cluster/cluster-spec.ts';
import { findOcpRecord } from '../../domain/follow-up/ocp-record.ts';
import type { TakeoverRequirements } from '../../domain/request/takeover-prompts.ts';
import { ignoreOperationalError } from '../../ports/errors.ts';
import { type OcpClient, withOcpTimeout } from '../../ports/ocp-client.ts';
import type { EngineContext } from '../context.ts';
import { findProvidedProxyroPasswords } from '../secrets/password-provider.ts';

/**
 * Reads what an OCP needs in order to take these clusters over. Clusters in the result are keys
 * (`name:obClusterId`).
 *
 * @param proxied The clusters that are declared to use an OBProxy.
 */
export async function fetchTakeoverRequirements(
  engine: Pick<EngineContext, 'readPassword' | 'ocpRecords'>,
  ocp: OcpClient,
  clusters: readonly (ClusterSpec | Cluster)[],
  proxied: readonly string[],
): Promise<TakeoverRequirements> {
  const { known: knownHosts, ...hostOptions } = await ocp.fetchHostOptions();
  const hosts = clusters.flatMap((cluster) => ('hosts' in cluster ? cluster.hosts : listSpecHosts(cluster)));
  const primaries = clusters.filter(({ type }) => type !== 'STANDBY');
  const isLinked = (cluster: ClusterSpec | Cluster) =>
    proxied.includes(getClusterKey(cluster)) || (listLinkedProxies([cluster])?.length ?? 0) > 0;
  const { rejectedCredentials = {} } = findOcpRecord(engine.ocpRecords.list(), ocp.name) ?? {};
  return {
    ocp: ocp.name,
    arePasswordsProvided: engine.readPassword !== undefined,
    hostOptions,
    rejectedCredentialIds: Object.keys(rejectedCredentials).map(Number),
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
  engine: Pick<EngineContext, 'readPassword' | 'ocpRecords'>,
  ocp: OcpClient,
  clusters: readonly Cluster[],
) {
  const proxied = await findProvidedProxyroPasswords(engine, clusters);
  const takeoverRequirements = await fetchTakeoverRequirements(engine, ocp, clusters, proxied);
  return { takeoverRequirements, backupSupport: await ocp.fetchBackupSupport() };
}
