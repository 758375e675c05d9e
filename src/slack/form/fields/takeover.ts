/** The fields for what an OCP needs to take clusters over: passwords, SSH credential, host type. In the form, and behind Retry, Back and On. */
import type { KnownBlock } from '@slack/types';
import { mergeSecrets, type RequestSecrets } from '../../../engine/secrets/request-secrets.ts';
import {
  MAX_PASSWORD_INPUTS,
  type PasswordField,
  type PasswordPrompt,
  type TakeoverPrompts,
} from '../../../engine/takeover/required-inputs.ts';
import { formatSortedList } from '../../../lib/text.ts';
import type { NamedResource } from '../../../ports/ocp-client.ts';
import { buildInput, buildOption, buildSelect, buildTextInput, pluralize } from '../../blocks/builders.ts';
import { SLACK_LIMITS } from '../../blocks/mrkdwn.ts';
import { getSelectedValue, getTextValue, type ViewState } from '../../modals/view-state.ts';

/** How applications reach clusters that no OBProxy of their OCP serves. */
export const CONNECTION_MODE_BLOCK_ID = 'reached';
export const CREDENTIAL_BLOCK_ID = 'credential';
const HOST_TYPE_BLOCK_ID = 'host-type';

const ACCOUNT_NAMES: Readonly<Record<PasswordField, string>> = {
  passwords: 'root@sys',
  proxyro: 'proxyro@sys',
};

/** If it asks for other clusters than before, the id is another one, and Slack shows an empty field without the wrong password. */
export function getPasswordBlockId({ account, clusters }: PasswordPrompt): string {
  return `${account} ${clusters.length === 1 ? clusters.join() : clusters.length}`;
}

export function renderTakeoverFields(questions: TakeoverPrompts | undefined, isAgain = false): KnownBlock[] {
  if (questions === undefined) return [];
  const { passwords, unlinked, needsSshCredential } = questions;
  const of = (account: PasswordField) =>
    passwords.filter((one) => one.account === account).map((one) => renderPasswordField(one, questions));
  return [
    ...of('passwords'),
    ...(unlinked.length === 0 || isAgain ? [] : [renderConnectionModeField(questions)]),
    ...of('proxyro'),
    ...(needsSshCredential ? renderCredentialFields(questions) : []),
  ];
}

function renderPasswordField(
  asked: PasswordPrompt,
  { ocp, clusters, isComplete: isKnown }: TakeoverPrompts,
): KnownBlock {
  const { account } = asked;
  const of = asked.clusters.length === clusters.length ? '' : ` in ${formatSortedList(asked.clusters)}`;
  const needs = {
    passwords: `OCP ${ocp} needs it to take the cluster over.`,
    proxyro: 'Not known? Set one in the old OCP first: OBProxy > Change Password of proxyro User.',
  };
  const next =
    asked.clusters.length > MAX_PASSWORD_INPUTS
      ? `If up to ${MAX_PASSWORD_INPUTS} clusters have another one, it is asked for next. For more, set MOVEOUT_PASSWORD_COMMAND.`
      : 'Those that differ are asked for next.';
  const hint = asked.clusters.length > 1 ? next : needs[account];
  return buildTextInput({
    id: getPasswordBlockId(asked),
    label: `Password of ${ACCOUNT_NAMES[account]}${of}`,
    hint: isKnown ? 'Empty: the one that Moveout has.' : hint,
    optional: isKnown,
  });
}

function renderConnectionModeField({ clusters, unlinked }: TakeoverPrompts): KnownBlock {
  const options = [buildOption('directly', 'direct'), buildOption('through an OBProxy', 'proxy')];
  const all = clusters.length === 1 ? 'it' : 'them';
  const those = unlinked.length === clusters.length ? all : formatSortedList(unlinked);
  const asked = { id: CONNECTION_MODE_BLOCK_ID, label: `Applications reach ${those}` };
  return {
    ...buildInput(asked, { type: 'radio_buttons', action_id: CONNECTION_MODE_BLOCK_ID, options }),
    dispatch_action: true,
  };
}

/** The credential by name, or by number where the OCP lists none; a host type only if there is a choice. */
function renderCredentialFields({
  ocp,
  newHosts,
  hostOptions: choices,
  chosenHostSettings: chosen,
}: TakeoverPrompts): KnownBlock[] {
  const { credentials, types } = choices;
  const label = `SSH credential for ${pluralize(newHosts.length, 'host')} that OCP ${ocp} does not know`;
  const hint = `Its number, from the console of OCP ${ocp}: Credential Management, tab Host.`;
  const optionsOf = (named: readonly NamedResource[]) =>
    named.slice(0, SLACK_LIMITS.selectOptions).map((one) => buildOption(one.name, String(one.id)));
  return [
    credentials?.length
      ? buildSelect({ id: CREDENTIAL_BLOCK_ID, label }, optionsOf(credentials), chosen?.credentialId)
      : buildTextInput({
          id: CREDENTIAL_BLOCK_ID,
          label,
          hint,
          initialValue: chosen?.credentialId?.toString(),
        }),
    ...(types.length > 1
      ? [buildSelect({ id: HOST_TYPE_BLOCK_ID, label: 'Host type' }, optionsOf(types), chosen?.hostTypeId)]
      : []),
  ];
}

const parseCredentialId = (state: ViewState) =>
  Number(getSelectedValue(state, CREDENTIAL_BLOCK_ID) ?? getTextValue(state, CREDENTIAL_BLOCK_ID).trim());

export function validateCredential(questions: TakeoverPrompts | undefined, state: ViewState) {
  return questions?.needsSshCredential !== true || parseCredentialId(state) > 0
    ? undefined
    : 'Type its number.';
}

/** What was typed and chosen. An empty field changes nothing. */
export function parseTakeoverSecrets(
  questions: TakeoverPrompts | undefined,
  state: ViewState,
): RequestSecrets {
  if (questions === undefined) return {};
  const { ocp, passwords, needsSshCredential, hostOptions: choices } = questions;
  const typed = passwords.map((one): RequestSecrets => {
    const password = getTextValue(state, getPasswordBlockId(one));
    if (password === '') return {};
    return { [one.account]: Object.fromEntries(one.clusters.map((key) => [key, password])) };
  });
  const [only, ...more] = choices.types;
  const hostTypeId = more.length === 0 ? only?.id : Number(getSelectedValue(state, HOST_TYPE_BLOCK_ID));
  const hosts = needsSshCredential ? { [ocp]: { credentialId: parseCredentialId(state), hostTypeId } } : {};
  return [...typed, { hosts }].reduce(mergeSecrets, {});
}
