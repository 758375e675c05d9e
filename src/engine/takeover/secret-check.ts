/** Verifies entered passwords and the SSH credential with the precheck of the OCP that takes over. */
import PQueue from 'p-queue';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { ClusterSpec } from '../../domain/cluster/cluster-spec.ts';
import type { ClusterWarning } from '../../domain/cluster/warning.ts';
import { type Failure, SECRET_FIELD_BY_FAILURE } from '../../domain/failure/failure.ts';
import type { PrecheckResult } from '../../domain/observation/precheck.ts';
import type { RequestSecrets } from '../../domain/request/secrets.ts';
import { mergeSecrets } from '../../domain/request/secrets.ts';
import type {
  ClusterRejection,
  PasswordRejection,
  TakeoverPrompts,
} from '../../domain/request/takeover-prompts.ts';
import type { SecretCheck, SecretCheckResult } from '../../ports/engine.ts';
import type { EngineContext } from '../context.ts';
import { getOcpByName } from '../ocp-lookup.ts';
import { fetchProvidedPasswords } from '../secrets/password-provider.ts';
import { loadRequestSecrets } from '../secrets/request-secrets.ts';
import { runPrecheck } from './precheck.ts';

/** The result for one cluster. An accepted cluster has no failure, and carries the warnings that the precheck added. */
interface ClusterVerdict {
  readonly clusterSpec: ClusterSpec;
  readonly failure?: Failure;
}

/**
 * Runs the takeover precheck for every cluster. The resulting migrations carry the warnings that it adds.
 *
 * @throws {OcpError} If the OCP is unreachable.
 */
export async function checkSecrets(engine: EngineContext, input: SecretCheck): Promise<SecretCheckResult> {
  const { prompts, migrations, spec, requestId } = input;
  const { readPassword, secretStore } = engine;
  const target = getOcpByName(engine, prompts.ocp);
  const provided =
    spec &&
    readPassword &&
    (await fetchProvidedPasswords(readPassword, spec, migrations.flat(), input.secrets));
  const newSecrets = mergeSecrets(provided?.secrets ?? {}, input.secrets);
  const stored = requestId === undefined ? {} : await loadRequestSecrets(secretStore, requestId);
  const secrets = mergeSecrets(stored, newSecrets);
  const precheckCluster = async (clusterSpec: ClusterSpec, clusterCount: number): Promise<ClusterVerdict> => {
    const missing = provided?.missing[getClusterKey(clusterSpec)];
    // This stage waives objections that the move-out resolves. That is safe for a recovery action too, which uses
    // only the wrong passwords of this result.
    const stage = { kind: 'before-move-out', clusterCount } as const;
    const check = missing ?? (await runPrecheck(target, clusterSpec, secrets, stage));
    if ('failure' in check) return { clusterSpec, ...check };
    const warnings = [...clusterSpec.warnings, ...listWarnings(target.name, check)];
    return { clusterSpec: { ...clusterSpec, warnings } };
  };
  const queue = new PQueue({ concurrency: 4 });
  const verdicts = await Promise.all(
    migrations.map((migration) =>
      queue.addAll(migration.map((cluster) => () => precheckCluster(cluster, migration.length))),
    ),
  );
  const rejections = verdicts.flat().flatMap((verdict) => toRejection(verdict, prompts, secrets) ?? []);
  const wrongPasswords = rejections.filter(
    (rejection): rejection is PasswordRejection => 'account' in rejection,
  );
  return {
    migrations: verdicts.map((migration) => migration.map(({ clusterSpec }) => clusterSpec)),
    secrets: newSecrets,
    wrongPasswords,
    rejections: rejections.filter((rejection) => !('account' in rejection)),
    hasGuess: wrongPasswords.some(({ account, cluster }) => input.secrets[account]?.[cluster] !== undefined),
  };
}

/** A wrong password that has no input, because it comes from the password command, is an ordinary rejection. */
function toRejection(
  { clusterSpec, failure }: ClusterVerdict,
  { passwords }: TakeoverPrompts,
  secrets: RequestSecrets,
): ClusterRejection | PasswordRejection | undefined {
  if (failure === undefined) return undefined;
  const cluster = getClusterKey(clusterSpec);
  const field = failure.kind && SECRET_FIELD_BY_FAILURE[failure.kind];
  const account = passwords.find(
    (prompt) => prompt.account === field && prompt.clusters.includes(cluster),
  )?.account;
  if (account === undefined) return { cluster, failure };
  return { cluster, failure, account, isOmitted: secrets[account]?.[cluster] === undefined };
}

function listWarnings(ocp: string, { conflicts = [] }: Pick<PrecheckResult, 'conflicts'>): ClusterWarning[] {
  return conflicts.length > 0 ? [{ code: 'service-name-conflict', ocp, serviceNames: conflicts }] : [];
}
