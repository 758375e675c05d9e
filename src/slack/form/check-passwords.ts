/** Has the new OCP check the typed passwords and the SSH credential before anybody approves, and stops people who guess. */
import PQueue from 'p-queue';
import { clusterKey } from '../../request/cluster.ts';
import type { Move, Terms } from '../../request/events.ts';
import { WRONG_ANSWERS } from '../../request/failure.ts';
import { enumerate } from '../../request/sentence.ts';
import { recordOfOcp } from '../../request/trouble-for-next-cluster.ts';
import type { Secrets } from '../../run/keep-and-delete-secrets.ts';
import { ocpNamed } from '../../run/ocp-lookup.ts';
import { withReadPasswords } from '../../run/passwords-from-program.ts';
import { checkTakeOver } from '../../run/precheck.ts';
import type { Account, TakeOverQuestions } from '../../run/which-passwords-to-ask.ts';
import type { Bot } from '../bot.ts';
import { MAX_WRONG_PASSWORDS } from '../password-attempts.ts';
import { passwordField } from './take-over-fields.ts';

/** `ocp` takes the clusters over. If `terms` are there, MOVEOUT_PASSWORD_COMMAND gives the passwords, provided that it is set. */
type Answers = Pick<Terms, 'migrations'> &
  Readonly<{ person: string; ocp: string; secrets: Secrets; spec?: Terms }>;

/** An accepted move carries the warnings that this check has added. */
type Verdict = { readonly kind: 'accepted'; readonly move: Move } | Rejection;

interface Rejection {
  readonly kind: 'rejected';
  readonly move: Move;
  /** Why the OCP cannot take it; a sentence. */
  readonly why: string;
  /** The password that is wrong. */
  readonly account?: Account | undefined;
}

/** Asks the OCP whether the answers are right; throws if it is silent. `secrets`: also those from the program. `right`: not to be typed again. */
export async function checkAnswers(bot: Pick<Bot, 'world' | 'log' | 'wrongPasswords'>, answers: Answers) {
  const { person, migrations, spec } = answers;
  const to = ocpNamed(bot.world, answers.ocp);
  const known = recordOfOcp(bot.world.ocpRecords.all(), to.name);
  const { readPassword } = bot.world;
  const read =
    spec && readPassword && (await withReadPasswords(readPassword, spec, migrations.flat(), answers.secrets));
  const secrets = read?.secrets ?? answers.secrets;
  const isStopped = read === undefined && bot.wrongPasswords.isBlocked(person);
  if (isStopped) bot.log.warn('refused', { person, what: 'submit form', why: 'too many wrong passwords' });
  const verdictOn = async (move: Move, together: number): Promise<Verdict> => {
    if (isStopped) return { kind: 'rejected', move, why: TOO_MANY_WRONG, account: 'passwords' };
    const missing = read?.missing[clusterKey(move)];
    // A recovery action uses only the wrong passwords of this result, so nothing is waived for its takeover.
    const stage = { kind: 'before-move-out', clusterCount: together } as const;
    const check = missing ?? (await checkTakeOver(to, move, secrets, stage));
    if ('cannot' in check) {
      const { kind, message: why } = check.cannot;
      const answer = read || kind === undefined ? undefined : WRONG_ANSWERS[kind];
      return { kind: 'rejected', move, why, account: answer === 'hosts' ? undefined : answer };
    }
    const { conflicts = [], newHosts } = check;
    const lost = `Applications that log in by ${enumerate(conflicts)} lose the database: OCP ${to.name} has that service name already.`;
    const refusal = newHosts && known?.rejectedCredentials[newHosts.credentialId];
    const warnings = [
      ...(conflicts.length > 0 ? [lost] : []),
      ...(refusal ? [`${refusal} Mend that SSH credential first, or this move stops half-way, too.`] : []),
    ];
    return { kind: 'accepted', move: { ...move, warnings: [...move.warnings, ...warnings] } };
  };
  const queue = new PQueue({ concurrency: 4 });
  const checked = await Promise.all(
    migrations.map((part) => queue.addAll(part.map((move) => () => verdictOn(move, part.length)))),
  );
  const bad = checked.flat().filter((verdict) => verdict.kind === 'rejected');
  const wrong = bad.filter(({ account }) => account !== undefined);
  const accepted = checked
    .flat()
    .flatMap(({ kind, move }) => (kind === 'accepted' ? [clusterKey(move)] : []));
  // A password that is right for another cluster is no guess.
  const isGuess = ({ move, account = 'passwords' }: Rejection) => {
    const passwords = secrets[account] ?? {};
    return !accepted.some((key) => passwords[key] === passwords[clusterKey(move)]);
  };
  if (wrong.some(isGuess) && !isStopped) {
    bot.wrongPasswords.recordFailure(person);
    bot.log.warn('a wrong password of root@sys', { person });
  }
  return {
    secrets,
    wrong,
    right: rightOnes(answers.secrets, wrong),
    parts: checked.map((part) => part.map(({ move }) => move)),
    refused: bad.filter(({ account }) => account === undefined),
  };
}

export type Checked = Awaited<ReturnType<typeof checkAnswers>>;

function rightOnes({ key: _, ...secrets }: Secrets, wrong: readonly Rejection[]): Secrets {
  let right: Secrets = secrets;
  for (const { move, account = 'passwords' } of wrong) {
    const { [clusterKey(move)]: _, ...others } = right[account] ?? {};
    right = { ...right, [account]: others };
  }
  return right;
}

/** The errors at the fields that the modal already shows. Undefined if it needs other fields. */
export function errorsAt(
  shown: TakeOverQuestions | undefined,
  next: TakeOverQuestions | undefined,
  wrong: readonly Rejection[],
): Record<string, string> | undefined {
  const fields = shown?.passwords.map(passwordField) ?? [];
  const errors = (next?.passwords ?? []).flatMap((asked) => {
    const first = wrong.find(
      ({ account, move }) => account === asked.account && asked.clusters.includes(clusterKey(move)),
    );
    return first === undefined ? [] : [[passwordField(asked), first.why] as const];
  });
  return errors.every(([field]) => fields.includes(field)) ? Object.fromEntries(errors) : undefined;
}

const TOO_MANY_WRONG = `Those were ${MAX_WRONG_PASSWORDS} wrong passwords. Try again in 15 minutes, or ask a colleague.`;
