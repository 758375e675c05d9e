import { difference, partition, uniq } from 'es-toolkit';
import type { BackupSupport } from '../../domain/backup/backup-strategy.ts';
import { type Cluster, getClusterKey } from '../../domain/cluster/cluster.ts';
import type { ClusterSpec } from '../../domain/cluster/cluster-spec.ts';
import { listSpecHosts } from '../../domain/cluster/spec-hosts.ts';
import { listProxiedClusters } from '../../domain/follow-up/open-follow-ups.ts';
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
 * Reads what an OCP needs in order to take these clusters over.
 *
 * @param possiblyProxiedKeys The keys of clusters that are assumed to have an OBProxy, even if the source links none to
 * them.
 */
async function fetchTakeoverRequirements(
  { requestStore }: Pick<EngineContext, 'requestStore'>,
  client: OcpClient,
  clusters: readonly (ClusterSpec | Cluster)[],
  possiblyProxiedKeys: readonly string[],
): Promise<Omit<TakeoverPrompts, 'passwords'>> {
  // The form has live clusters, and a recovery has their specs.
  const { known: knownHosts, ...hostOptions } = await client.fetchHostOptions();
  const hosts = clusters.flatMap((cluster) => ('hosts' in cluster ? cluster.hosts : listSpecHosts(cluster)));
  const newHosts = difference(uniq(hosts.map(({ address }) => address)), knownHosts);

  // OBProxies log in to a cluster as proxyro, and a takeover without that password might reset it and lock them out.
  // The source forgets the links of an OBProxy that has moved out, so the active requests, which have recorded their
  // OBProxies, are searched too.
  const requests = await requestStore.listActive();
  const proxiedKeys = [...possiblyProxiedKeys, ...requests.flatMap(listProxiedClusters)];
  const primaries = clusters.filter(({ type }) => type !== 'STANDBY');
  const [proxiedPrimaries, unlinkedPrimaries] = partition(primaries, (cluster) => {
    const isLinked = 'proxyClusters' in cluster && cluster.proxyClusters.length > 0;
    return isLinked || proxiedKeys.includes(getClusterKey(cluster));
  });

  // The approvers are warned if the target looks like a new installation, which may have no alert channels yet. It does
  // if it lists at most one cluster, which may be its own metadata cluster.
  const isOcpEmpty = (await client.listClusters()).length < 2;

  return {
    ocp: client.name,
    hostOptions,
    clusters: clusters.map(getClusterKey),
    possiblyProxiedKeys: proxiedPrimaries.map(getClusterKey),
    unlinked: unlinkedPrimaries.map(getClusterKey),
    newHosts,
    isOcpEmpty,
  };
}

/** Whether an OCP lists an SSH credential; `undefined` if the list cannot be read in time. */
export async function hasSshCredential(client: OcpClient, timeoutMs: number): Promise<boolean | undefined> {
  const options = await withOcpTimeout(client.name, client.fetchHostOptions(), timeoutMs).catch(
    ignoreOperationalError,
  );
  if (options?.credentials === undefined) return undefined;
  return options.credentials.length > 0;
}

/** Reads what the form must know about its target OCP. It asks for no password that the password command provides. */
export async function fetchTargetRequirements(
  engine: Pick<EngineContext, 'readPassword' | 'requestStore'>,
  client: OcpClient,
  clusters: readonly Cluster[],
): Promise<{ readonly takeoverRequirements: TakeoverPrompts; readonly backupSupport: BackupSupport }> {
  // If the password command has a cluster's proxyro password, the cluster counts as proxied even if no OBProxy is
  // linked to it.
  const provided = await findProvidedProxyroPasswords(engine, clusters);
  const requirements = await fetchTakeoverRequirements(engine, client, clusters, provided);

  // The proxyro input starts as optional, and the form makes it required if it covers a proxied cluster.
  const { clusters: keys } = requirements;
  const passwords: PasswordPrompt[] = [
    { account: 'root@sys', clusters: engine.readPassword ? [] : keys, isRequired: true },
    { account: 'proxyro@sys', clusters: difference(keys, provided), isRequired: false },
  ];

  return {
    takeoverRequirements: { ...requirements, passwords },
    backupSupport: await client.fetchBackupSupport(),
  };
}

/** Reads what an operator must enter for an action that makes this OCP take clusters over, such as a rollback. */
export async function fetchRecoveryPrompts(
  engine: EngineContext,
  { id, spec, migrations }: MigrationRequest,
  client: OcpClient,
  clusterSpecs: readonly ClusterSpec[],
): Promise<TakeoverPrompts> {
  const servedKeys = (spec.proxies ?? []).flatMap(({ serves }) => serves);
  const proxiedKeys = [...(spec.possiblyProxiedKeys ?? []), ...servedKeys];
  const requirements = await fetchTakeoverRequirements(engine, client, clusterSpecs, proxiedKeys);
  const { clusters, possiblyProxiedKeys } = requirements;
  const stored = await loadRequestSecrets(engine.secretStore, id);

  // The proxyro password is also needed if this OCP has said that it was wrong or missing.
  const demanded = migrations
    .filter(
      ({ history: { stall } }) =>
        stall?.failure?.kind === 'wrong-proxyro-password' && stall.failure.ocp === client.name,
    )
    .flatMap((migration) => migration.clusters);
  const neededKeys = { 'root@sys': clusters, 'proxyro@sys': [...possiblyProxiedKeys, ...demanded] };

  const passwords = listRecoveryPasswords(clusters, stored).map((prompt) => {
    const { account } = prompt;
    const isMissing = prompt.clusters.some(
      (key) => neededKeys[account].includes(key) && stored[account]?.[key] === undefined,
    );
    return { ...prompt, isRequired: isMissing && engine.readPassword === undefined };
  });

  return { ...requirements, passwords, chosenHostSettings: stored.hosts?.[client.name] };
}
