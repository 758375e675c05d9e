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
  bot: Pick<SlackContext, 'engine' | 'log' | 'passwordAttempts'>,
  answers: CredentialCheckInput,
) {
  const { userId: person, migrations, spec } = answers;
  const to = getOcpByName(bot.engine, answers.ocp);
  const known = findOcpRecord(bot.engine.ocpRecords.list(), to.name);
  const { readPassword } = bot.engine;
  const read =
    spec &&
    readPassword &&
    (await fetchProvidedPasswords(readPassword, spec, migrations.flat(), answers.secrets));
  const secrets = read?.secrets ?? answers.secrets;
  const isStopped = read === undefined && bot.passwordAttempts.isBlocked(person);
  if (isStopped) bot.log.warn('refused', { person, what: 'submit form', why: 'too many wrong passwords' });
  const verdictOn = async (move: ClusterSpec, together: number): Promise<ClusterVerdict> => {
    if (isStopped) return { kind: 'rejected', cluster: move, reason: LOCKOUT_MESSAGE, account: 'passwords' };
    const missing = read?.missing[getClusterKey(move)];
    // A recovery action uses only the wrong passwords of this result, so nothing is waived for its takeover.
    const stage = { kind: 'before-move-out', clusterCount: together } as const;
    const check = missing ?? (await runPrecheck(to, move, secrets, stage));
    if ('cannot' in check) {
      const { kind, message: why } = check.cannot;
      const answer = read || kind === undefined ? undefined : SECRET_FIELD_BY_FAILURE[kind];
      return {
        kind: 'rejected',
        cluster: move,
        reason: why,
        account: answer === 'hosts' ? undefined : answer,
      };
    }
    const { conflicts = [], newHosts } = check;
    const lost = `Applications that log in by ${formatList(conflicts)} lose the database: OCP ${to.name} has that service name already.`;
    const refusal = newHosts && known?.rejectedCredentials[newHosts.credentialId];
    const warnings = [
      ...(conflicts.length > 0 ? [lost] : []),
      ...(refusal ? [`${refusal} Mend that SSH credential first, or this move stops half-way, too.`] : []),
    ];
    return { kind: 'accepted', cluster: { ...move, warnings: [...move.warnings, ...warnings] } };
  };
  const queue = new PQueue({ concurrency: 4 });
  const checked = await Promise.all(
    migrations.map((part) => queue.addAll(part.map((move) => () => verdictOn(move, part.length)))),
  );
  const bad = checked.flat().filter((verdict) => verdict.kind === 'rejected');
  const wrong = bad.filter(({ account }) => account !== undefined);
  const accepted = checked
    .flat()
    .flatMap(({ kind, cluster: move }) => (kind === 'accepted' ? [getClusterKey(move)] : []));
  // A password that is right for another cluster is no guess.
  const isGuess = ({ cluster: move, account = 'passwords' }: ClusterRejection) => {
    const passwords = secrets[account] ?? {};
    return !accepted.some((key) => passwords[key] === passwords[getClusterKey(move)]);
  };
  if (wrong.some(isGuess) && !isStopped) {
    bot.passwordAttempts.recordFailure(person);
    bot.log.warn('a wrong password of root@sys', { person });
  }
  return {
    secrets,
    wrongPasswords: wrong,
    verifiedSecrets: omitWrongPasswords(answers.secrets, wrong),
    migrations: checked.map((part) => part.map(({ cluster: move }) => move)),
    rejections: bad.filter(({ account }) => account === undefined),
  };
}

export type CredentialCheckResult = Awaited<ReturnType<typeof checkCredentials>>;

function omitWrongPasswords(
  { key: _, ...secrets }: RequestSecrets,
  wrong: readonly ClusterRejection[],
): RequestSecrets {
  let right: RequestSecrets = secrets;
  for (const { cluster: move, account = 'passwords' } of wrong) {
    const { [getClusterKey(move)]: _, ...others } = right[account] ?? {};
    right = { ...right, [account]: others };
  }
  return right;
}

/** The errors at the fields that the modal already shows. Undefined if it needs other fields. */
export function toPasswordFieldErrors(
  shown: TakeoverPrompts | undefined,
  next: TakeoverPrompts | undefined,
  wrong: readonly ClusterRejection[],
): Record<string, string> | undefined {
  const fields = shown?.passwords.map(getPasswordBlockId) ?? [];
  const errors = (next?.passwords ?? []).flatMap((asked) => {
    const first = wrong.find(
      ({ account, cluster: move }) =>
        account === asked.account && asked.clusters.includes(getClusterKey(move)),
    );
    return first === undefined ? [] : [[getPasswordBlockId(asked), first.reason] as const];
  });
  return errors.every(([field]) => fields.includes(field)) ? Object.fromEntries(errors) : undefined;
}

const LOCKOUT_MESSAGE = `Those were ${MAX_WRONG_PASSWORDS} wrong passwords. Try again in 15 minutes, or ask a colleague.`;
