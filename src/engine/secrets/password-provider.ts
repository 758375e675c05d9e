/** Fetches cluster passwords from MOVEOUT_PASSWORD_COMMAND, so that users need not type them. */
import { type ClusterSummary, getClusterKey } from '../../domain/cluster/cluster.ts';
import type { ClusterSpec } from '../../domain/cluster/cluster-spec.ts';
import type { RequestSpec } from '../../domain/events/events.ts';
import type { FailedCheck } from '../../domain/failure/failure.ts';
import type { RequestSecrets } from '../../domain/request/secrets.ts';
import { ignoreOperationalError, PreconditionError } from '../../ports/errors.ts';
import type { PasswordProvider } from '../../ports/runtime.ts';
import type { EngineContext } from '../context.ts';

/**
 * Fetches the root@sys and proxyro@sys passwords of each cluster. The command may fail for proxyro@sys, unless the
 * cluster is proxied and `known` lacks that password too.
 *
 * @returns The fetched passwords, and in `missing` the reason for each failure, by cluster key.
 */
export async function fetchProvidedPasswords(
  readPassword: PasswordProvider,
  { source, proxied = [] }: Pick<RequestSpec, 'source' | 'proxied'>,
  clusterSpecs: readonly ClusterSpec[],
  known: RequestSecrets,
) {
  const rootPasswords: Record<string, string> = {};
  const proxyroPasswords: Record<string, string> = {};
  const missing: Record<string, FailedCheck> = {};
  const fetchPasswords = async (clusterSpec: ClusterSpec) => {
    const key = getClusterKey(clusterSpec);
    try {
      rootPasswords[key] = await readPassword(source, clusterSpec, 'root@sys');
      proxyroPasswords[key] = await readPassword(source, clusterSpec, 'proxyro@sys');
    } catch (error) {
      if (!(error instanceof PreconditionError)) throw error;
      const needsProxyro = proxied.includes(key) && known['proxyro@sys']?.[key] === undefined;
      if (!(key in rootPasswords) || needsProxyro) missing[key] = { failure: error.failure };
    }
  };
  await Promise.all(clusterSpecs.map(fetchPasswords));
  return { secrets: { 'root@sys': rootPasswords, 'proxyro@sys': proxyroPasswords }, missing };
}

/** Returns the keys of the clusters for which the password command provides a proxyro@sys password. */
export async function findProvidedProxyroPasswords(
  { readPassword }: Pick<EngineContext, 'readPassword'>,
  clusters: readonly ClusterSummary[],
) {
  if (readPassword === undefined) return [];
  // The form asks for any password that the command does not return.
  const passwords = await Promise.all(
    clusters.map((cluster) =>
      readPassword(cluster.ocp, cluster, 'proxyro@sys', true).catch(ignoreOperationalError),
    ),
  );
  return clusters.filter((_, index) => passwords[index] !== undefined).map(getClusterKey);
}
