/** Has the new OCP check the typed passwords and the SSH credential before anybody approves, and stops people who guess. */
import PQueue from 'p-queue';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import { findOcpRecord } from '../../domain/follow-up/ocp-record.ts';
import { SECRET_FIELD_BY_FAILURE } from '../../domain/migration/failure.ts';
import type { ClusterSpec, RequestSpec } from '../../domain/request/events.ts';
import { getOcpByName } from '../../engine/ocp-lookup.ts';
import { fetchProvidedPasswords } from '../../engine/secrets/password-provider.ts';
import type { RequestSecrets } from '../../engine/secrets/request-secrets.ts';
import { runPrecheck } from '../../engine/takeover/precheck.ts';
import type { PasswordField, TakeoverPrompts } from '../../engine/takeover/required-inputs.ts';
import { formatList } from '../../lib/text.ts';
import type { SlackContext } from '../context.ts';
import { getPasswordBlockId } from './fields/takeover.ts';
import { MAX_WRONG_PASSWORDS } from './password-attempts.ts';

/** `ocp` takes the clusters over. If `terms` are there, MOVEOUT_PASSWORD_COMMAND gives the passwords, provided that it is set. */
type CredentialCheckInput = Pick<RequestSpec, 'migrations'> &
  Readonly<{ userId: string; ocp: string; secrets: RequestSecrets; spec?: RequestSpec }>;

/** An accepted move carries the warnings that this check has added. */
type ClusterVerdict = { readonly kind: 'accepted'; readonly cluster: ClusterSpec } | ClusterRejection;

interface ClusterRejection {
  readonly kind: 'rejected';
  readonly cluster: ClusterSpec;
  /** Why the OCP cannot take it; a sentence. */
  readonly reason: string;
  /** The password that is wrong. */
  readonly account?: PasswordField | undefined;
}

/** Asks the OCP whether the answers are right; throws if it is silent. `secrets`: also those from the program. `right`: not to be typed again. */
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
    slack.log.warn('refused', { person: userId, what: 'submit form', why: 'too many wrong passwords' });
  const checkCluster = async (clusterSpec: ClusterSpec, clusterCount: number): Promise<ClusterVerdict> => {
    if (isLockedOut)
      return { kind: 'rejected', cluster: clusterSpec, reason: LOCKOUT_MESSAGE, account: 'passwords' };
    const missing = provided?.missing[getClusterKey(clusterSpec)];
    // A recovery action uses only the wrong passwords of this result, so nothing is waived for its takeover.
    const stage = { kind: 'before-move-out', clusterCount } as const;
    const check = missing ?? (await runPrecheck(target, clusterSpec, secrets, stage));
    if ('cannot' in check) {
      const { kind, message } = check.cannot;
      const secretField = provided || kind === undefined ? undefined : SECRET_FIELD_BY_FAILURE[kind];
      return {
        kind: 'rejected',
        cluster: clusterSpec,
        reason: message,
        account: secretField === 'hosts' ? undefined : secretField,
      };
    }
    const { conflicts = [], newHosts } = check;
    const conflictWarning = `Applications that log in by ${formatList(conflicts)} lose the database: OCP ${target.name} has that service name already.`;
    const credentialRejection = newHosts && targetRecord?.rejectedCredentials[newHosts.credentialId];
    const warnings = [
      ...(conflicts.length > 0 ? [conflictWarning] : []),
      ...(credentialRejection
        ? [`${credentialRejection} Mend that SSH credential first, or this move stops half-way, too.`]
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
  // A password that is right for another cluster is no guess.
  const isGuess = ({ cluster, account = 'passwords' }: ClusterRejection) => {
    const passwords = secrets[account] ?? {};
    return !acceptedKeys.some((key) => passwords[key] === passwords[getClusterKey(cluster)]);
  };
  if (wrongPasswords.some(isGuess) && !isLockedOut) {
    slack.passwordAttempts.recordFailure(userId);
    slack.log.warn('a wrong password of root@sys', { person: userId });
  }
  return {
    secrets,
    wrongPasswords,
    verifiedSecrets: omitWrongPasswords(input.secrets, wrongPasswords),
    migrations: verdicts.map((migration) => migration.map(({ cluster }) => cluster)),
    rejections: rejections.filter(({ account }) => account === undefined),
  };
}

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

/** The errors at the fields that the modal already shows. Undefined if it needs other fields. */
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

const LOCKOUT_MESSAGE = `Those were ${MAX_WRONG_PASSWORDS} wrong passwords. Try again in 15 minutes, or ask a colleague.`;
