/** Reads from an OCP what it needs for a takeover. */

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
 * Reads what an OCP needs in order to take these clusters over. Clusters in the result are keys
 * (`name:obClusterId`).
 *
 * @param proxied The keys of clusters that are assumed to have an OBProxy, even if the source links none to them.
 */
async function fetchTakeoverRequirements(
  { requestStore }: Pick<EngineContext, 'requestStore'>,
  client: OcpClient,
  clusters: readonly (ClusterSpec | Cluster)[],
  possiblyProxiedKeys: readonly string[],
): Promise<Omit<TakeoverPrompts, 'passwords'>> {
  // The OCP must add the hosts that it does not know yet. The form has live clusters, and a recovery has their specs.
  const { known: knownHosts, ...hostOptions } = await client.fetchHostOptions();
  const hosts = clusters.flatMap((cluster) => ('hosts' in cluster ? cluster.hosts : listSpecHosts(cluster)));
  const newHosts = difference(uniq(hosts.map(({ address }) => address)), knownHosts);

  // OBProxies log in to a cluster as proxyro, and a takeover without that password might reset it and lock them out. So
  // the password is required for a "proxied" primary, which an OBProxy serves. For an "unlinked" primary, the requester
  // may confirm instead that there is no OBProxy. The source forgets the links of an OBProxy that has moved out, so the
  // active requests, which have recorded their OBProxies, are searched too.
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
  // A proxied cluster is one that must not be taken over without its proxyro password. If the password command has
  // that password, the cluster is treated as proxied even if no OBProxy is linked to it.
  const provided = await findProvidedProxyroPasswords(engine, clusters);
  const requirements = await fetchTakeoverRequirements(engine, client, clusters, provided);

  // With a password command, the form asks for no root password, and only for the proxyro passwords that the command
  // did not return. The proxyro input starts as optional, and the form makes it required if it covers a proxied cluster.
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

  // Every cluster needs its root password. The proxyro password is needed if the cluster may have an OBProxy
  // (`possiblyProxiedKeys`), or if this OCP has demanded it: the migration's latest stall says that it was wrong or missing.
  const demanded = migrations
    .filter(
      ({ history: { stall } }) =>
        stall?.failure?.kind === 'wrong-proxyro-password' && stall.failure.ocp === client.name,
    )
    .flatMap((migration) => migration.clusters);
  const neededKeys = { 'root@sys': clusters, 'proxyro@sys': [...possiblyProxiedKeys, ...demanded] };

  // The dialog also has inputs for stored passwords, so that the operator can replace them. An input is required only
  // if a password that is needed is not stored, and no password command can provide it.
  const passwords = listRecoveryPasswords(clusters, stored).map((prompt) => {
    const { account } = prompt;
    const isMissing = prompt.clusters.some(
      (key) => neededKeys[account].includes(key) && stored[account]?.[key] === undefined,
    );
    return { ...prompt, isRequired: isMissing && engine.readPassword === undefined };
  });

  // The dialog also gets the settings for new hosts that were chosen for an earlier attempt in this OCP.
  return { ...requirements, passwords, chosenHostSettings: stored.hosts?.[client.name] };
}
