/** Verifies passwords and the SSH credential with the target OCP's precheck, and limits password guessing. */

import PQueue from 'p-queue';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { ClusterWarning } from '../../domain/cluster/warning.ts';
import { findOcpRecord } from '../../domain/follow-up/ocp-record.ts';
import { type Failure, SECRET_FIELD_BY_FAILURE } from '../../domain/migration/failure.ts';
import type { ClusterSpec, RequestSpec } from '../../domain/request/events.ts';
import type { RequestSecrets } from '../../domain/request/secrets.ts';
import type { PasswordField, TakeoverPrompts } from '../../domain/request/takeover-prompts.ts';
import { getOcpByName } from '../../engine/ocp-lookup.ts';
import { fetchProvidedPasswords } from '../../engine/secrets/password-provider.ts';
import { runPrecheck } from '../../engine/takeover/precheck.ts';
import type { SlackContext } from '../context.ts';
import { formatPlainFailure } from '../messages/failures.ts';
import { getPasswordBlockId } from './fields/takeover.ts';
import { MAX_WRONG_PASSWORDS } from './password-attempts.ts';

/** `ocp` is the OCP that takes over. With `spec`, passwords come from MOVEOUT_PASSWORD_COMMAND if it is set. */
type CredentialCheckInput = Pick<RequestSpec, 'migrations'> &
  Readonly<{ userId: string; ocp: string; secrets: RequestSecrets; spec?: RequestSpec }>;

/** The result for one cluster. An accepted cluster carries the warnings that the precheck added. */
type ClusterVerdict = { readonly kind: 'accepted'; readonly cluster: ClusterSpec } | ClusterRejection;

interface ClusterRejection {
  readonly kind: 'rejected';
  readonly cluster: ClusterSpec;
  /** Why the OCP cannot take the cluster over, as a message for the user. */
  readonly reason: string;
  /** The same as a code, for storing. Absent if the user is locked out. */
  readonly failure?: Failure;
  /** The account whose password is wrong. Absent if the rejection has another cause. */
  readonly account?: PasswordField | undefined;
}

/**
 * Runs the takeover precheck for every cluster with the given secrets, and counts wrong passwords against the
 * user.
 *
 * In the result, `secrets` includes passwords from MOVEOUT_PASSWORD_COMMAND, `verifiedSecrets` are the
 * entered ones that need not be entered again, and `rejections` excludes wrong passwords.
 *
 * @throws {OcpError} If the OCP is unreachable.
 */
export async function checkCredentials(
  slack: Pick<SlackContext, 'engine' | 'log' | 'passwordAttempts'>,
  input: CredentialCheckInput,
) {
  const { userId, migrations, spec } = input;
  const target = getOcpByName(slack.engine, input.ocp);
  const targetRecord = findOcpRecord(slack.engine.ocpRecords.list(), target.name);
  const { readPassword } = slack.engine;
  const provided =
    spec &&
    readPassword &&
    (await fetchProvidedPasswords(readPassword, spec, migrations.flat(), input.secrets));
  const secrets = provided?.secrets ?? input.secrets;
  const isLockedOut = provided === undefined && slack.passwordAttempts.isBlocked(userId);
  if (isLockedOut)
    slack.log.warn('denied', { user: userId, action: 'submit form', reason: 'too many wrong passwords' });
  const checkCluster = async (clusterSpec: ClusterSpec, clusterCount: number): Promise<ClusterVerdict> => {
    if (isLockedOut)
      return { kind: 'rejected', cluster: clusterSpec, reason: LOCKOUT_MESSAGE, account: 'passwords' };
    const missing = provided?.missing[getClusterKey(clusterSpec)];
    // A recovery action uses only the wrong passwords of this result, so nothing is waived for its takeover.
    const stage = { kind: 'before-move-out', clusterCount } as const;
    const check = missing ?? (await runPrecheck(target, clusterSpec, secrets, stage));
    if ('failure' in check) {
      const { failure } = check;
      const { kind } = failure;
      const secretField = provided || kind === undefined ? undefined : SECRET_FIELD_BY_FAILURE[kind];
      return {
        kind: 'rejected',
        cluster: clusterSpec,
        reason: formatPlainFailure(failure),
        failure,
        account: secretField === 'hosts' ? undefined : secretField,
      };
    }
    const { conflicts = [], newHosts } = check;
    const credentialRejection = newHosts && targetRecord?.rejectedCredentials[newHosts.credentialId];
    const warnings: ClusterWarning[] = [
      ...(conflicts.length > 0
        ? [{ code: 'service-name-conflict', ocp: target.name, serviceNames: conflicts } as const]
        : []),
      ...(credentialRejection
        ? [{ code: 'ssh-credential-failed', ocp: target.name, failure: credentialRejection } as const]
        : []),
    ];
    return {
      kind: 'accepted',
      cluster: { ...clusterSpec, warnings: [...clusterSpec.warnings, ...warnings] },
    };
  };
  const queue = new PQueue({ concurrency: 4 });
  const verdicts = await Promise.all(
    migrations.map((migration) =>
      queue.addAll(migration.map((clusterSpec) => () => checkCluster(clusterSpec, migration.length))),
    ),
  );
  const rejections = verdicts.flat().filter((verdict) => verdict.kind === 'rejected');
  const wrongPasswords = rejections.filter(({ account }) => account !== undefined);
  const acceptedKeys = verdicts
    .flat()
    .flatMap(({ kind, cluster }) => (kind === 'accepted' ? [getClusterKey(cluster)] : []));
  // A password that is correct for another cluster does not count as a guess.
  const isGuess = ({ cluster, account = 'passwords' }: ClusterRejection) => {
    const passwords = secrets[account] ?? {};
    return !acceptedKeys.some((key) => passwords[key] === passwords[getClusterKey(cluster)]);
  };
  if (wrongPasswords.some(isGuess) && !isLockedOut) {
    slack.passwordAttempts.recordFailure(userId);
    slack.log.warn('user entered a wrong password for root@sys', { user: userId });
  }
  return {
    secrets,
    wrongPasswords,
    verifiedSecrets: omitWrongPasswords(input.secrets, wrongPasswords),
    migrations: verdicts.map((migration) => migration.map(({ cluster }) => cluster)),
    rejections: rejections.filter(({ account }) => account === undefined),
  };
}

/** The result of {@link checkCredentials}. */
export type CredentialCheckResult = Awaited<ReturnType<typeof checkCredentials>>;

function omitWrongPasswords(
  { key: _, ...secrets }: RequestSecrets,
  wrongPasswords: readonly ClusterRejection[],
): RequestSecrets {
  let verified: RequestSecrets = secrets;
  for (const { cluster, account = 'passwords' } of wrongPasswords) {
    const { [getClusterKey(cluster)]: _, ...others } = verified[account] ?? {};
    verified = { ...verified, [account]: others };
  }
  return verified;
}

/**
 * Maps wrong passwords to errors by block ID. Returns `undefined` if an error belongs to a field that the
 * current modal lacks, in which case the modal must be rendered again.
 */
export function toPasswordFieldErrors(
  current: TakeoverPrompts | undefined,
  next: TakeoverPrompts | undefined,
  wrongPasswords: readonly ClusterRejection[],
): Record<string, string> | undefined {
  const blockIds = current?.passwords.map(getPasswordBlockId) ?? [];
  const errors = (next?.passwords ?? []).flatMap((prompt) => {
    const rejection = wrongPasswords.find(
      ({ account, cluster }) =>
        account === prompt.account && prompt.clusters.includes(getClusterKey(cluster)),
    );
    return rejection === undefined ? [] : [[getPasswordBlockId(prompt), rejection.reason] as const];
  });
  return errors.every(([field]) => blockIds.includes(field)) ? Object.fromEntries(errors) : undefined;
}

const LOCKOUT_MESSAGE = `You have entered ${MAX_WRONG_PASSWORDS} incorrect passwords. Try again in 15 minutes, or ask a colleague.`;
