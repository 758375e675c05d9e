/** Gets the passwords of clusters from MOVEOUT_PASSWORD_COMMAND, so that nobody types them. */
import { type ClusterSummary, getClusterKey } from '../../domain/cluster/cluster.ts';
import type { FailedCheck } from '../../domain/migration/failure.ts';
import type { ClusterSpec, RequestSpec } from '../../domain/request/events.ts';
import { ignoreOperationalError, PreconditionError } from '../../ports/errors.ts';
import type { PasswordProvider } from '../../ports/runtime.ts';
import type { EngineContext } from '../context.ts';
import type { RequestSecrets } from './request-secrets.ts';

/** The secrets with passwords that were just read; those of proxyro only of clusters that are `proxied`. `missing`: why there is none, by cluster. */
export async function fetchProvidedPasswords(
  readPassword: PasswordProvider,
  { source, proxied = [] }: Pick<RequestSpec, 'source' | 'proxied'>,
  moves: readonly ClusterSpec[],
  secrets: RequestSecrets,
) {
  const passwords: Record<string, string> = { ...secrets.passwords };
  const proxyro: Record<string, string> = { ...secrets.proxyro };
  const missing: Record<string, FailedCheck> = {};
  const read = async (move: ClusterSpec) => {
    const key = getClusterKey(move);
    try {
      passwords[key] = await readPassword(source, move, 'root@sys');
      if (proxied.includes(key)) proxyro[key] = await readPassword(source, move, 'proxyro@sys');
    } catch (error) {
      if (!(error instanceof PreconditionError)) throw error;
      missing[key] = { cannot: { message: error.message } };
    }
  };
  await Promise.all(moves.map(read));
  return { secrets: { ...secrets, passwords, proxyro }, missing };
}

/** The clusters whose proxyro password the program knows, so that nobody has to type it. */
export async function findProvidedProxyroPasswords(
  { readPassword }: Pick<EngineContext, 'readPassword'>,
  clusters: readonly ClusterSummary[],
) {
  if (readPassword === undefined) return [];
  // The form asks for any password that the program does not return.
  const answers = await Promise.all(
    clusters.map((one) => readPassword(one.ocp, one, 'proxyro@sys', true).catch(ignoreOperationalError)),
  );
  return clusters.filter((_, at) => answers[at] !== undefined).map(getClusterKey);
}
