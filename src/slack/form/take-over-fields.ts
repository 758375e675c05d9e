/** The fields for what an OCP needs to take clusters over: passwords, SSH credential, host type. In the form, and behind Retry, Back and On. */
import type { KnownBlock } from '@slack/types';
import { enumerateNames } from '../../request/sentence.ts';
import { mergeSecrets, type Secrets } from '../../run/keep-and-delete-secrets.ts';
import type { Named } from '../../run/ocp-port.ts';
import {
  type Account,
  MAX_TYPED,
  type PasswordQuestion,
  type TakeOverQuestions,
} from '../../run/which-passwords-to-ask.ts';
import { counted, field, option, select, textField } from '../words/elements.ts';
import { LIMITS } from '../words/mrkdwn.ts';
import { chosenValue, typedText, type ViewState } from './view-state.ts';

/** How applications reach clusters that no OBProxy of their OCP serves. */
export const REACHED = 'reached';
export const CREDENTIAL = 'credential';
const HOST_TYPE = 'host-type';

const USERS: Readonly<Record<Account, string>> = { passwords: 'root@sys', proxyro: 'proxyro@sys' };

/** If it asks for other clusters than before, the id is another one, and Slack shows an empty field without the wrong password. */
export function passwordField({ account, clusters }: PasswordQuestion): string {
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
