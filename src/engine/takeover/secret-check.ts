/** Verifies entered passwords and the SSH credential with the precheck of the OCP that takes over. */
import PQueue from 'p-queue';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { ClusterSpec } from '../../domain/cluster/cluster-spec.ts';
import type { PrecheckResult, TakeoverParams } from '../../domain/cluster/precheck.ts';
import type { ClusterWarning } from '../../domain/cluster/warning.ts';
import { findOcpRecord } from '../../domain/follow-up/ocp-record.ts';
import { SECRET_FIELD_BY_FAILURE } from '../../domain/migration/failure.ts';
import type { RequestSecrets } from '../../domain/request/secrets.ts';
import { mergeSecrets } from '../../domain/request/secrets.ts';
import { deriveTakeoverPrompts } from '../../domain/request/takeover-prompts.ts';
import type { ClusterRejection, SecretCheck, SecretCheckResult } from '../../ports/engine.ts';
import type { EngineContext } from '../context.ts';
import { getOcpByName } from '../ocp-lookup.ts';
import { fetchProvidedPasswords } from '../secrets/password-provider.ts';
import { loadRequestSecrets } from '../secrets/request-secrets.ts';
import { runPrecheck } from './precheck.ts';

/** The result for one cluster. An accepted cluster carries the warnings that the precheck added. */
type ClusterVerdict =
  | { readonly kind: 'accepted'; readonly cluster: ClusterSpec }
  | ({ readonly kind: 'rejected' } & ClusterRejection);

/**
 * Runs the takeover precheck for every cluster. The resulting migrations carry the warnings that it adds.
 *
 * @throws {OcpError} If the OCP is unreachable.
 */
export async function checkSecrets(engine: EngineContext, input: SecretCheck): Promise<SecretCheckResult> {
  const { requirements, migrations, spec, requestId, isLockedOut } = input;
  const { readPassword, secretStore } = engine;
  const target = getOcpByName(engine, requirements.ocp);
  const provided =
    spec &&
    readPassword &&
    (await fetchProvidedPasswords(readPassword, spec, migrations.flat(), input.secrets));
  const newSecrets = provided?.secrets ?? input.secrets;
  const stored = requestId === undefined ? {} : await loadRequestSecrets(secretStore, requestId);
  const secrets = mergeSecrets(stored, newSecrets);
  const checkCluster = async (cluster: ClusterSpec, clusterCount: number): Promise<ClusterVerdict> => {
    if (isLockedOut) return { kind: 'rejected', cluster, account: 'root@sys' };
    const missing = provided?.missing[getClusterKey(cluster)];
    // A recovery action uses only the wrong passwords of this result, so nothing is waived for its takeover.
    const stage = { kind: 'before-move-out', clusterCount } as const;
    const check = missing ?? (await runPrecheck(target, cluster, secrets, stage));
    if ('failure' in check) {
      const { failure } = check;
      const secretField =
        provided || failure.kind === undefined ? undefined : SECRET_FIELD_BY_FAILURE[failure.kind];
      return {
        kind: 'rejected',
        cluster,
        failure,
        account: secretField === 'hosts' ? undefined : secretField,
      };
    }
    const warnings = [...cluster.warnings, ...listWarnings(engine, target.name, check)];
    return { kind: 'accepted', cluster: { ...cluster, warnings } };
  };
  const queue = new PQueue({ concurrency: 4 });
  const verdicts = await Promise.all(
    migrations.map((migration) =>
      queue.addAll(migration.map((cluster) => () => checkCluster(cluster, migration.length))),
    ),
  );
  const rejections = verdicts.flat().filter((verdict) => verdict.kind === 'rejected');
  const wrongPasswords = rejections.filter(({ account }) => account !== undefined);
  const acceptedKeys = verdicts
    .flat()
    .flatMap(({ kind, cluster }) => (kind === 'accepted' ? [getClusterKey(cluster)] : []));
  const isGuess = ({ cluster, account = 'root@sys' }: ClusterRejection) => {
    const passwords = secrets[account] ?? {};
    return !acceptedKeys.some((key) => passwords[key] === passwords[getClusterKey(cluster)]);
  };
  return {
    migrations: verdicts.map((migration) => migration.map(({ cluster }) => cluster)),
    secrets: newSecrets,
    verifiedSecrets: omitWrongPasswords(input.secrets, wrongPasswords),
    nextPrompts: deriveTakeoverPrompts(requirements, omitWrongPasswords(secrets, wrongPasswords), true),
    wrongPasswords,
    rejections: rejections.filter(({ account }) => account === undefined),
    hasGuess: !isLockedOut && wrongPasswords.some(isGuess),
  };
}

function listWarnings(
  { ocpRecords }: Pick<EngineContext, 'ocpRecords'>,
  ocp: string,
  { conflicts = [], newHosts }: TakeoverParams & Pick<PrecheckResult, 'conflicts'>,
): ClusterWarning[] {
  const failure =
    newHosts && findOcpRecord(ocpRecords.list(), ocp)?.rejectedCredentials[newHosts.credentialId];
  return [
    ...(conflicts.length > 0
      ? [{ code: 'service-name-conflict', ocp, serviceNames: conflicts } as const]
      : []),
    ...(failure ? [{ code: 'ssh-credential-failed', ocp, failure } as const] : []),
  ];
}

function omitWrongPasswords(
  { key: _, ...secrets }: RequestSecrets,
  wrongPasswords: readonly ClusterRejection[],
): RequestSecrets {
  let verified: RequestSecrets = secrets;
  for (const { cluster, account = 'root@sys' } of wrongPasswords) {
    const { [getClusterKey(cluster)]: _, ...others } = verified[account] ?? {};
    verified = { ...verified, [account]: others };
  }
  return verified;
}
