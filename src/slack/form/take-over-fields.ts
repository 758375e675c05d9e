/** What an OCP must be told before it takes clusters over, and whether that is right: in the form, and behind Retry, Back and On. */
import type { KnownBlock, PlainTextOption } from '@slack/types';
import PQueue from 'p-queue';
import { clusterKey } from '../../request/cluster.ts';
import type { Move, Terms } from '../../request/events.ts';
import { WRONG_ANSWERS } from '../../request/failure.ts';
import { enumerate, enumerateNames } from '../../request/sentence.ts';
import { recordOfOcp } from '../../request/trouble-for-next-cluster.ts';
import { mergeSecrets, type Secrets } from '../../run/keep-and-delete-secrets.ts';
import type { Named } from '../../run/ocp-port.ts';
import { withReadPasswords } from '../../run/passwords-from-program.ts';
import { checkTakeOver } from '../../run/precheck.ts';
import {
  type Account,
  MAX_TYPED,
  type PasswordQuestion,
  type TakeOverQuestions,
} from '../../run/which-passwords-to-ask.ts';
import { ocpNamed } from '../../run/world.ts';
import type { Bot } from '../bot.ts';
import { counted, type Field, field, option, textField } from '../words/elements.ts';
import { LIMITS } from '../words/mrkdwn.ts';
import { chosenValue, typedText, type ViewState } from './view-state.ts';

/** How applications reach clusters that no OBProxy of their OCP serves. */
export const REACHED = 'reached';
export const CREDENTIAL = 'credential';
const HOST_TYPE = 'host-type';

const USERS: Readonly<Record<Account, string>> = { passwords: 'root@sys', proxyro: 'proxyro@sys' };

/** If it asks for other clusters than before, the id is another one, and Slack shows an empty field without the wrong password. */
function passwordField({ account, clusters }: PasswordQuestion): string {
  return `${account} ${clusters.length === 1 ? clusters.join() : clusters.length}`;
}

export function takeOverBlocks(questions: TakeOverQuestions | undefined, isAgain = false): KnownBlock[] {
  if (questions === undefined) return [];
  const { passwords, unlinked, asksCredential } = questions;
  const of = (account: Account) =>
    passwords.filter((one) => one.account === account).map((one) => passwordBlock(one, questions));
  return [
    ...of('passwords'),
    ...(unlinked.length === 0 || isAgain ? [] : [reachedBlock(questions)]),
    ...of('proxyro'),
    ...(asksCredential ? credentialBlocks(questions) : []),
  ];
}

function passwordBlock(asked: PasswordQuestion, { ocp, clusters, isKnown }: TakeOverQuestions): KnownBlock {
  const { account } = asked;
  const of = asked.clusters.length === clusters.length ? '' : ` in ${enumerateNames(asked.clusters)}`;
  const needs = {
    passwords: `OCP ${ocp} needs it to take the cluster over.`,
    proxyro: 'Not known? Set one in the old OCP first: OBProxy > Change Password of proxyro User.',
  };
  const next =
    asked.clusters.length > MAX_TYPED
      ? `If up to ${MAX_TYPED} clusters have another one, it is asked for next. For more, set MOVEOUT_PASSWORD_COMMAND.`
      : 'Those that differ are asked for next.';
  const hint = asked.clusters.length > 1 ? next : needs[account];
  return textField({
    id: passwordField(asked),
    label: `Password of ${USERS[account]}${of}`,
    hint: isKnown ? 'Empty: the one that Moveout has.' : hint,
    optional: isKnown,
  });
}

function reachedBlock({ clusters, unlinked }: TakeOverQuestions): KnownBlock {
  const options = [option('directly', 'direct'), option('through an OBProxy', 'proxy')];
  const all = clusters.length === 1 ? 'it' : 'them';
  const those = unlinked.length === clusters.length ? all : enumerateNames(unlinked);
  const asked = { id: REACHED, label: `Applications reach ${those}` };
  return {
    ...field(asked, { type: 'radio_buttons', action_id: REACHED, options }),
    dispatch_action: true,
  };
}

/** The credential by name, or by number where the OCP lists none; a host type only if there is a choice. */
function credentialBlocks({ ocp, newHosts, choices, chosen }: TakeOverQuestions): KnownBlock[] {
  const { credentials, types } = choices;
  const label = `SSH credential for ${counted(newHosts.length, 'host')} that OCP ${ocp} does not know`;
  const hint = `Its number, from the console of OCP ${ocp}: Credential Management, tab Host.`;
  const optionsOf = (named: readonly Named[]) =>
    named.slice(0, LIMITS.selectOptions).map((one) => option(one.name, String(one.id)));
  return [
    credentials?.length
      ? select({ id: CREDENTIAL, label }, optionsOf(credentials), chosen?.credentialId)
      : textField({ id: CREDENTIAL, label, hint, typed: chosen?.credentialId?.toString() }),
    ...(types.length > 1
      ? [select({ id: HOST_TYPE, label: 'Host type' }, optionsOf(types), chosen?.hostTypeId)]
      : []),
  ];
}

export function select(asked: Field, options: PlainTextOption[], chosen: string | number | undefined) {
  const initial = options.find(({ value }) => value === String(chosen));
  return field(asked, {
    type: 'static_select',
    action_id: asked.id,
    options,
    ...(initial && { initial_option: initial }),
  });
}

const credentialIn = (state: ViewState) =>
  Number(chosenValue(state, CREDENTIAL) ?? typedText(state, CREDENTIAL).trim());

export function credentialFault(questions: TakeOverQuestions | undefined, state: ViewState) {
  return questions?.asksCredential !== true || credentialIn(state) > 0 ? undefined : 'Type its number.';
}

/** What was typed and chosen. An empty field changes nothing. */
export function answersIn(questions: TakeOverQuestions | undefined, state: ViewState): Secrets {
  if (questions === undefined) return {};
  const { ocp, passwords, asksCredential, choices } = questions;
  const typed = passwords.map((one): Secrets => {
    const password = typedText(state, passwordField(one));
    if (password === '') return {};
    return { [one.account]: Object.fromEntries(one.clusters.map((key) => [key, password])) };
  });
  const [only, ...more] = choices.types;
  const hostTypeId = more.length === 0 ? only?.id : Number(chosenValue(state, HOST_TYPE));
  const hosts = asksCredential ? { [ocp]: { credentialId: credentialIn(state), hostTypeId } } : {};
  return [...typed, { hosts }].reduce(mergeSecrets, {});
}

/** `ocp` takes the clusters over. If `terms` are there, MOVEOUT_PASSWORD_COMMAND gives the passwords, provided that it is set. */
type Answers = Pick<Terms, 'parts'> &
  Readonly<{ person: string; ocp: string; secrets: Secrets; terms?: Terms }>;

interface Verdict {
  /** The move, with the warnings that this check has added. */
  readonly move: Move;
  /** Why it cannot take it; a sentence, or empty. */
  readonly why: string;
  /** The password that is wrong. */
  readonly account?: Account | undefined;
}

/** Asks the OCP whether the answers are right; throws if it is silent. `secrets`: also those from the program. `right`: not to be typed again. */
export async function checkAnswers(bot: Bot, answers: Answers) {
  const { person, parts, terms } = answers;
  const to = ocpNamed(bot.world, answers.ocp);
  const known = recordOfOcp(bot.world.ocpRecords.all(), to.name);
  const { readPassword } = bot.world;
  const read =
    terms && readPassword && (await withReadPasswords(readPassword, terms, parts.flat(), answers.secrets));
  const secrets = read?.secrets ?? answers.secrets;
  const isStopped = read === undefined && (bot.wrongPasswords.get(person) ?? 0) >= MAX_WRONG;
  const verdictOn = async (move: Move, together: number): Promise<Verdict> => {
    if (isStopped) return { move, why: TOO_MANY_WRONG, account: 'passwords' };
    const missing = read?.missing[clusterKey(move)];
    const check = missing ?? (await checkTakeOver(to, move, secrets, together));
    if ('cannot' in check) {
      const { kind, message: why } = check.cannot;
      const answer = read || kind === undefined ? undefined : WRONG_ANSWERS[kind];
      return { move, why, account: answer === 'hosts' ? undefined : answer };
    }
    const { conflicts = [], newHosts } = check;
    const lost = `Applications that log in by ${enumerate(conflicts)} lose the database: OCP ${to.name} has that service name already.`;
    const refusal = newHosts && known?.refusedCredentials[newHosts.credentialId];
    const warnings = [
      ...(conflicts.length > 0 ? [lost] : []),
      ...(refusal ? [`${refusal} Mend that SSH credential first, or this move stops half-way, too.`] : []),
    ];
    return { move: { ...move, warnings: [...move.warnings, ...warnings] }, why: '' };
  };
  const queue = new PQueue({ concurrency: 4 });
  const checked = await Promise.all(
    parts.map((part) => queue.addAll(part.map((move) => () => verdictOn(move, part.length)))),
  );
  const bad = checked.flat().filter(({ why }) => why !== '');
  const wrong = bad.filter(({ account }) => account !== undefined);
  const accepted = checked.flat().flatMap(({ move, why }) => (why === '' ? [clusterKey(move)] : []));
  // A password that is right for another cluster is no guess.
  const isGuess = ({ move, account = 'passwords' }: Verdict) => {
    const passwords = secrets[account] ?? {};
    return !accepted.some((key) => passwords[key] === passwords[clusterKey(move)]);
  };
  if (wrong.some(isGuess) && !isStopped) noteWrongPassword(bot, person);
  return {
    secrets,
    wrong,
    right: rightOnes(answers.secrets, wrong),
    parts: checked.map((part) => part.map(({ move }) => move)),
    refused: bad.filter(({ account }) => account === undefined),
  };
}

export type Checked = Awaited<ReturnType<typeof checkAnswers>>;

function rightOnes({ key: _, ...secrets }: Secrets, wrong: readonly Verdict[]): Secrets {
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
  wrong: readonly Verdict[],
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

/** Passwords of root@sys could be guessed here, so after a few wrong ones it pauses. */
const MAX_WRONG = 5;
const PAUSE_MS = 15 * 60_000;
const TOO_MANY_WRONG = `Those were ${MAX_WRONG} wrong passwords. Try again in 15 minutes, or ask a colleague.`;

function noteWrongPassword({ wrongPasswords, log }: Bot, person: string): void {
  const change = (by: number) => wrongPasswords.set(person, (wrongPasswords.get(person) ?? 0) + by);
  change(1);
  setTimeout(() => change(-1), PAUSE_MS).unref();
  log.warn('a wrong password of root@sys', { person });
}
