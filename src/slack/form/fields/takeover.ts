/**
 * The inputs that a takeover needs: passwords, SSH credential and host type.
 * They appear in the request form and in the confirmation modals of recovery actions.
 */
import type { KnownBlock } from '@slack/types';
import { mergeSecrets, type RequestSecrets } from '../../../domain/request/secrets.ts';
import type { NamedResource } from '../../../domain/request/takeover-prompts.ts';
import {
  MAX_PASSWORD_INPUTS,
  type PasswordField,
  type PasswordPrompt,
  type TakeoverPrompts,
} from '../../../domain/request/takeover-prompts.ts';
import { buildInput, buildOption, buildSelect, buildTextInput } from '../../blocks/builders.ts';
import { SLACK_LIMITS } from '../../blocks/mrkdwn.ts';
import { formatCount, joinItems, selectPlural } from '../../messages/lists.ts';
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
    prompt.clusters.length === clusters.length ? '' : ` for ${joinItems(prompt.clusters)}`;
  const singleClusterHints = {
    passwords: `OCP ${ocp} needs this password to take the cluster over.`,
    proxyro:
      'If you do not know this password, set a new one in the source OCP first: open OBProxy, then click Change Password of proxyro User.',
  };
  const multiClusterHint =
    prompt.clusters.length > MAX_PASSWORD_INPUTS
      ? `Enter the password that most clusters share. If up to ${MAX_PASSWORD_INPUTS} clusters use a different one, you will be asked for theirs next. For more, set MOVEOUT_PASSWORD_COMMAND.`
      : 'If some clusters use a different password, you will be asked for theirs next.';
  const hint = prompt.clusters.length > 1 ? multiClusterHint : singleClusterHints[account];
  return buildTextInput({
    id: getPasswordBlockId(prompt),
    label: `${ACCOUNT_NAMES[account]} password${clusterSuffix}`,
    hint: isComplete ? 'Leave this empty to use the password that was entered before.' : hint,
    optional: isComplete,
  });
}

function renderConnectionModeField({ clusters, unlinked }: TakeoverPrompts): KnownBlock {
  const options = [buildOption('Directly', 'direct'), buildOption('Through an OBProxy', 'proxy')];
  const allClusters = selectPlural(clusters.length, 'this cluster', 'these clusters');
  const subject = unlinked.length === clusters.length ? allClusters : joinItems(unlinked);
  const field = { id: CONNECTION_MODE_BLOCK_ID, label: `How do applications connect to ${subject}?` };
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
  const label = `SSH credential for adding ${formatCount(newHosts.length, 'host')} to OCP ${ocp}`;
  const hint = `Enter the credential's ID. To find it in OCP ${ocp}, open Credential Management and select the Host tab.`;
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
  return parseCredentialId(state) > 0 ? undefined : 'Enter the numeric ID of the SSH credential.';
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
