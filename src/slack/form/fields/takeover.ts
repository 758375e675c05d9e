/**
 * The inputs that a takeover needs: passwords, SSH credential and host type.
 * They appear in the request form and in the confirmation modals of recovery actions.
 */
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

/** The block ID of the question how applications connect to clusters that have no linked OBProxy. */
export const CONNECTION_MODE_BLOCK_ID = 'reached';
/** The block ID of the SSH credential field. */
export const CREDENTIAL_BLOCK_ID = 'credential';
const HOST_TYPE_BLOCK_ID = 'host-type';

const ACCOUNT_NAMES: Readonly<Record<PasswordField, string>> = {
  passwords: 'root@sys',
  proxyro: 'proxyro@sys',
};

/**
 * Returns the block ID of a password field. It changes with the clusters that the prompt covers, so that
 * Slack shows an empty field instead of the rejected password.
 */
export function getPasswordBlockId({ account, clusters }: PasswordPrompt): string {
  return `${account} ${clusters.length === 1 ? clusters.join() : clusters.length}`;
}

/** Renders the takeover inputs. A recovery action omits the connection mode, which is part of the spec. */
export function renderTakeoverFields(prompts: TakeoverPrompts | undefined, isRecovery = false): KnownBlock[] {
  if (prompts === undefined) return [];
  const { passwords, unlinked, needsSshCredential } = prompts;
  const renderPasswords = (account: PasswordField) =>
    passwords
      .filter((prompt) => prompt.account === account)
      .map((prompt) => renderPasswordField(prompt, prompts));
  return [
    ...renderPasswords('passwords'),
    ...(unlinked.length === 0 || isRecovery ? [] : [renderConnectionModeField(prompts)]),
    ...renderPasswords('proxyro'),
    ...(needsSshCredential ? renderCredentialFields(prompts) : []),
  ];
}

function renderPasswordField(
  prompt: PasswordPrompt,
  { ocp, clusters, isComplete }: TakeoverPrompts,
): KnownBlock {
  const { account } = prompt;
  const clusterSuffix =
    prompt.clusters.length === clusters.length ? '' : ` in ${formatSortedList(prompt.clusters)}`;
  const singleClusterHints = {
    passwords: `OCP ${ocp} needs it to take the cluster over.`,
    proxyro: 'Not known? Set one in the old OCP first: OBProxy > Change Password of proxyro User.',
  };
  const multiClusterHint =
    prompt.clusters.length > MAX_PASSWORD_INPUTS
      ? `If up to ${MAX_PASSWORD_INPUTS} clusters have another one, it is asked for next. For more, set MOVEOUT_PASSWORD_COMMAND.`
      : 'Those that differ are asked for next.';
  const hint = prompt.clusters.length > 1 ? multiClusterHint : singleClusterHints[account];
  return buildTextInput({
    id: getPasswordBlockId(prompt),
    label: `Password of ${ACCOUNT_NAMES[account]}${clusterSuffix}`,
    hint: isComplete ? 'Empty: the one that Moveout has.' : hint,
    optional: isComplete,
  });
}

function renderConnectionModeField({ clusters, unlinked }: TakeoverPrompts): KnownBlock {
  const options = [buildOption('directly', 'direct'), buildOption('through an OBProxy', 'proxy')];
  const pronoun = clusters.length === 1 ? 'it' : 'them';
  const subject = unlinked.length === clusters.length ? pronoun : formatSortedList(unlinked);
  const field = { id: CONNECTION_MODE_BLOCK_ID, label: `Applications reach ${subject}` };
  return {
    ...buildInput(field, { type: 'radio_buttons', action_id: CONNECTION_MODE_BLOCK_ID, options }),
    dispatch_action: true,
  };
}

/**
 * Renders the SSH credential as a select, or as an ID input if the OCP lists none, plus any host type choice.
 */
function renderCredentialFields({
  ocp,
  newHosts,
  hostOptions,
  chosenHostSettings,
}: TakeoverPrompts): KnownBlock[] {
  const { credentials, types } = hostOptions;
  const label = `SSH credential for ${pluralize(newHosts.length, 'host')} that OCP ${ocp} does not know`;
  const hint = `Its number, from the console of OCP ${ocp}: Credential Management, tab Host.`;
  const toOptions = (resources: readonly NamedResource[]) =>
    resources
      .slice(0, SLACK_LIMITS.selectOptions)
      .map((resource) => buildOption(resource.name, String(resource.id)));
  return [
    credentials?.length
      ? buildSelect(
          { id: CREDENTIAL_BLOCK_ID, label },
          toOptions(credentials),
          chosenHostSettings?.credentialId,
        )
      : buildTextInput({
          id: CREDENTIAL_BLOCK_ID,
          label,
          hint,
          initialValue: chosenHostSettings?.credentialId?.toString(),
        }),
    ...(types.length > 1
      ? [
          buildSelect(
            { id: HOST_TYPE_BLOCK_ID, label: 'Host type' },
            toOptions(types),
            chosenHostSettings?.hostTypeId,
          ),
        ]
      : []),
  ];
}

const parseCredentialId = (state: ViewState) =>
  Number(getSelectedValue(state, CREDENTIAL_BLOCK_ID) ?? getTextValue(state, CREDENTIAL_BLOCK_ID).trim());

/** Returns an error message if an SSH credential is required and no valid ID was entered. */
export function validateCredential(prompts: TakeoverPrompts | undefined, state: ViewState) {
  if (prompts?.needsSshCredential !== true) return undefined;
  return parseCredentialId(state) > 0 ? undefined : 'Type its number.';
}

/**
 * Parses the takeover inputs. Empty password fields are omitted, so that they overwrite nothing when merged.
 */
export function parseTakeoverSecrets(prompts: TakeoverPrompts | undefined, state: ViewState): RequestSecrets {
  if (prompts === undefined) return {};
  const { ocp, passwords, needsSshCredential, hostOptions } = prompts;
  const enteredPasswords = passwords.map((prompt): RequestSecrets => {
    const password = getTextValue(state, getPasswordBlockId(prompt));
    if (password === '') return {};
    return { [prompt.account]: Object.fromEntries(prompt.clusters.map((key) => [key, password])) };
  });
  const [firstType, ...otherTypes] = hostOptions.types;
  const hostTypeId =
    otherTypes.length === 0 ? firstType?.id : Number(getSelectedValue(state, HOST_TYPE_BLOCK_ID));
  const hosts = needsSshCredential ? { [ocp]: { credentialId: parseCredentialId(state), hostTypeId } } : {};
  return [...enteredPasswords, { hosts }].reduce(mergeSecrets, {});
}
