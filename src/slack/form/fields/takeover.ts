/**
 * The inputs that a takeover needs: passwords, SSH credential and host type.
 * They appear in the request form and in the confirmation modals of recovery actions.
 */
import type { KnownBlock } from '@slack/types';
import type { DatabaseAccount } from '../../../domain/failure/database-account.ts';
import { mergeSecrets, type RequestSecrets } from '../../../domain/request/secrets.ts';
import type { NamedResource } from '../../../domain/request/takeover-prompts.ts';
import {
  MAX_PASSWORD_INPUTS,
  type PasswordPrompt,
  type TakeoverPrompts,
} from '../../../domain/request/takeover-prompts.ts';
import { getSelectedValue, getTextValue, type ViewState } from '../../modals/view-state.ts';
import { buildInput, buildOption, buildSelect, buildTextInput } from '../../text/blocks.ts';
import { formatCount, joinItems, selectPlural } from '../../text/lists.ts';
import { compact, SLACK_LIMITS } from '../../text/mrkdwn.ts';

/** The block ID of the question how applications connect to clusters that have no linked OBProxy. */
export const CONNECTION_MODE_BLOCK_ID = 'connection-mode';
const CREDENTIAL_BLOCK_ID = 'credential';
const HOST_TYPE_BLOCK_ID = 'host-type';

/** Returns the block ID of a password input. A shared one keeps its ID, and so its text, when clusters leave it. */
export function getPasswordBlockId({ account, clusters, isIndividual }: PasswordPrompt): string {
  return `${account} ${isIndividual ? clusters.join() : 'shared'}`;
}

/** Renders the takeover inputs. A recovery action omits the connection mode, which is part of the spec. */
export function renderTakeoverFields(prompts: TakeoverPrompts | undefined, isRecovery = false): KnownBlock[] {
  if (prompts === undefined) return [];
  const { passwords, unlinked, newHosts } = prompts;
  const renderPasswords = (account: DatabaseAccount) =>
    passwords
      .filter((prompt) => prompt.account === account)
      .map((prompt) => renderPasswordField(prompt, prompts, isRecovery));
  return [
    ...renderPasswords('root@sys'),
    ...(unlinked.length === 0 || isRecovery ? [] : [renderConnectionModeField(prompts)]),
    ...renderPasswords('proxyro@sys'),
    ...(newHosts.length > 0 ? renderCredentialFields(prompts) : []),
  ];
}

function renderPasswordField(
  prompt: PasswordPrompt,
  { ocp, clusters }: TakeoverPrompts,
  isRecovery: boolean,
): KnownBlock {
  const { account, isRequired } = prompt;
  const clusterSuffix =
    prompt.clusters.length === clusters.length ? '' : ` for ${joinItems(prompt.clusters)}`;
  return buildTextInput({
    id: getPasswordBlockId(prompt),
    label: `${account} password${clusterSuffix}`,
    hint: isRecovery && !isRequired ? 'Leave this empty to change nothing.' : formatPasswordHint(prompt, ocp),
    optional: !isRequired,
  });
}

function formatPasswordHint({ account, clusters, isRequired }: PasswordPrompt, ocp: string): string {
  const need = `OCP ${ocp} ${isRequired ? 'needs' : 'probably needs'} it for the takeover.`;
  const sharing = account === 'root@sys' && 'If the passwords differ, Moveout asks for the others.';
  return compact([
    clusters.length === 1 ? need : sharing,
    clusters.length > MAX_PASSWORD_INPUTS &&
      `For more than ${MAX_PASSWORD_INPUTS} passwords, set MOVEOUT_PASSWORD_COMMAND.`,
    account === 'proxyro@sys' && 'Changing it can cut off OBProxies: see docs/runbook.md.',
  ]).join(' ');
}

export function parseConnectionMode(state: ViewState) {
  const selected = getSelectedValue(state, CONNECTION_MODE_BLOCK_ID);
  return selected === 'direct' || selected === 'proxy' ? selected : undefined;
}

function renderConnectionModeField({ clusters, unlinked }: TakeoverPrompts): KnownBlock {
  const options = [buildOption('Directly', 'direct'), buildOption('Through an OBProxy', 'proxy')];
  const allClusters = selectPlural(clusters.length, 'this cluster', 'these clusters');
  const subject = unlinked.length === clusters.length ? allClusters : joinItems(unlinked);
  const field = {
    id: CONNECTION_MODE_BLOCK_ID,
    label: `How do applications connect to ${subject}?`,
    hint: 'Include any OBProxy that has already moved out.',
  };
  return {
    ...buildInput(field, { type: 'radio_buttons', action_id: CONNECTION_MODE_BLOCK_ID, options }),
    dispatch_action: true,
  };
}

/**
 * Returns the action ID of an input whose value belongs to one OCP. Slack keeps a value as long as its IDs stay
 * the same, so each target gets inputs of its own.
 */
function getHostActionId(blockId: string, { ocp }: TakeoverPrompts): string {
  return `${blockId} ${ocp}`;
}

/**
 * Renders the SSH credential as a select, or as an ID input if the OCP lists none, plus any host type choice.
 */
function renderCredentialFields(prompts: TakeoverPrompts): KnownBlock[] {
  const { ocp, newHosts, hostOptions, chosenHostSettings } = prompts;
  const { credentials, types } = hostOptions;
  const label = `SSH credential for adding ${formatCount(newHosts.length, 'host')} to OCP ${ocp}`;
  const hint = `OCP ${ocp} lists none for Moveout's user. Add one under Credential Management, or enter its numeric ID.`;
  const initialId = chosenHostSettings?.credentialId;
  const toOptions = (resources: readonly NamedResource[]) =>
    resources
      .slice(0, SLACK_LIMITS.selectOptions)
      .map((resource) => buildOption(resource.name, String(resource.id)));
  const toField = (id: string) => ({ id, actionId: getHostActionId(id, prompts) });
  return [
    credentials?.length
      ? buildSelect({ ...toField(CREDENTIAL_BLOCK_ID), label }, toOptions(credentials), initialId)
      : buildTextInput({
          ...toField(CREDENTIAL_BLOCK_ID),
          label,
          hint,
          initialValue: initialId?.toString(),
        }),
    ...(types.length > 1
      ? [
          buildSelect(
            { ...toField(HOST_TYPE_BLOCK_ID), label: 'Host type' },
            toOptions(types),
            chosenHostSettings?.hostTypeId,
          ),
        ]
      : []),
  ];
}

/** Parses the SSH credential and host type. Each is `undefined` unless it is valid for this OCP. */
function parseHostSettings(prompts: TakeoverPrompts, state: ViewState) {
  const { credentials, types } = prompts.hostOptions;
  const getInput = (blockId: string) => state[blockId]?.[getHostActionId(blockId, prompts)];
  const findSelectedId = (blockId: string, offered: readonly NamedResource[]) =>
    offered.find(({ id }) => String(id) === getInput(blockId)?.selected_option?.value)?.id;
  const typedId = Number(getInput(CREDENTIAL_BLOCK_ID)?.value);
  const validTypedId = Number.isSafeInteger(typedId) && typedId > 0 ? typedId : undefined;
  return {
    credentialId: credentials?.length ? findSelectedId(CREDENTIAL_BLOCK_ID, credentials) : validTypedId,
    hostTypeId: types.length > 1 ? findSelectedId(HOST_TYPE_BLOCK_ID, types) : types[0]?.id,
  };
}

/** Returns the errors of the takeover inputs by block ID, as far as they show without asking the OCP. */
export function validateTakeoverInputs(
  prompts: TakeoverPrompts | undefined,
  state: ViewState,
): Record<string, string> {
  if (prompts === undefined) return {};
  const { ocp, passwords, newHosts, hostOptions } = prompts;
  const errors: Record<string, string> = {};
  // The user may have submitted before Slack showed that an input has become required.
  for (const blockId of passwords.filter(({ isRequired }) => isRequired).map(getPasswordBlockId))
    if (getTextValue(state, blockId) === '') errors[blockId] = 'Enter the password.';
  if (newHosts.length === 0) return errors;

  const { credentialId, hostTypeId } = parseHostSettings(prompts, state);
  if (credentialId === undefined)
    errors[CREDENTIAL_BLOCK_ID] = hostOptions.credentials?.length
      ? `Select an SSH credential of OCP ${ocp}.`
      : 'Enter the numeric ID of the SSH credential.';
  if (hostTypeId === undefined && hostOptions.types.length > 1)
    errors[HOST_TYPE_BLOCK_ID] = `Select a host type of OCP ${ocp}.`;
  return errors;
}

/**
 * Parses the takeover inputs. Empty password fields are omitted, so that they overwrite nothing when merged.
 */
export function parseTakeoverSecrets(prompts: TakeoverPrompts | undefined, state: ViewState): RequestSecrets {
  if (prompts === undefined) return {};
  const { ocp, passwords } = prompts;
  const enteredPasswords = passwords.map((prompt): RequestSecrets => {
    const password = getTextValue(state, getPasswordBlockId(prompt));
    if (password === '') return {};
    return { [prompt.account]: Object.fromEntries(prompt.clusters.map((key) => [key, password])) };
  });
  const { credentialId, hostTypeId } = parseHostSettings(prompts, state);
  const hosts = credentialId !== undefined ? { [ocp]: { credentialId, hostTypeId } } : {};
  return [...enteredPasswords, { hosts }].reduce(mergeSecrets, {});
}
