/** Fetches cluster passwords from MOVEOUT_PASSWORD_COMMAND, so that users need not type them. */
import { type ClusterSummary, getClusterKey } from '../../domain/cluster/cluster.ts';
import type { ClusterSpec } from '../../domain/cluster/cluster-spec.ts';
import type { RequestSpec } from '../../domain/events/events.ts';
import type { FailedCheck } from '../../domain/failure/failure.ts';
import type { RequestSecrets } from '../../domain/request/secrets.ts';
import { ignoreOperationalError, PreconditionError } from '../../ports/errors.ts';
import type { PasswordProvider } from '../../ports/runtime.ts';
import type { EngineContext } from '../context.ts';

interface ProvidedPasswords {
  readonly secrets: RequestSecrets;
  /** Why a password that a cluster needs was not provided, by cluster key. */
  readonly missing: Readonly<Record<string, FailedCheck>>;
}

/**
 * Fetches the root@sys and proxyro@sys passwords of each cluster from the password command.
 *
 * @param known The secrets that were entered or stored. If they have a cluster's proxyro@sys password, it does not
 * matter that the command fails for it.
 */
export async function fetchProvidedPasswords(
  readPassword: PasswordProvider,
  { source, possiblyProxiedKeys = [] }: Pick<RequestSpec, 'source' | 'possiblyProxiedKeys'>,
  clusterSpecs: readonly ClusterSpec[],
  known: RequestSecrets,
): Promise<ProvidedPasswords> {
  const rootPasswords: Record<string, string> = {};
  const proxyroPasswords: Record<string, string> = {};
  const missing: Record<string, FailedCheck> = {};

  const fetchPasswords = async (clusterSpec: ClusterSpec) => {
    const key = getClusterKey(clusterSpec);
    try {
      rootPasswords[key] = await readPassword(source, clusterSpec, 'root@sys');
      proxyroPasswords[key] = await readPassword(source, clusterSpec, 'proxyro@sys');
    } catch (error) {
      // A command that fails throws a PreconditionError. Anything else is a bug.
      if (!(error instanceof PreconditionError)) throw error;

      // Every cluster needs its root@sys password from the command. A `known` one is no substitute: with a command, the
      // form asks for none, and a later call is made only because a stored password is missing or was rejected.
      const lacksRoot = !(key in rootPasswords);

      const needsProxyro = possiblyProxiedKeys.includes(key) && known['proxyro@sys']?.[key] === undefined;
      if (lacksRoot || needsProxyro) missing[key] = { kind: 'failed', failure: error.failure };
    }
  };

  await Promise.all(clusterSpecs.map(fetchPasswords));
  return { secrets: { 'root@sys': rootPasswords, 'proxyro@sys': proxyroPasswords }, missing };
}

/** Returns the keys of the clusters for which the password command provides a proxyro@sys password. */
export async function findProvidedProxyroPasswords(
  { readPassword }: Pick<EngineContext, 'readPassword'>,
  clusters: readonly ClusterSummary[],
): Promise<string[]> {
  if (readPassword === undefined) return [];

  // A failure is ignored, because the form asks for any password that the command does not return.
  const passwords = await Promise.all(
    clusters.map((cluster) =>
      readPassword(cluster.ocp, cluster, 'proxyro@sys', true).catch(ignoreOperationalError),
    ),
  );
  return clusters.filter((_, index) => passwords[index] !== undefined).map(getClusterKey);
}
