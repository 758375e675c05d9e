/**
 * The inputs that a takeover needs: passwords, SSH credential and host type.
 * They appear in the request form and in the confirmation modals of recovery actions.
 */
import type { KnownBlock, PlainTextOption } from '@slack/types';
import { mergeSecrets, type RequestSecrets } from '../../../domain/request/secrets.ts';
import type { NamedResource, TakeoverPrompts } from '../../../domain/request/takeover-prompts.ts';
import { getTextValue, type ViewState } from '../../modals/view-state.ts';
import { buildOption, buildSelect, buildTextInput } from '../../text/blocks.ts';
import { formatCount } from '../../text/lists.ts';
import { compact } from '../../text/mrkdwn.ts';
import { formatUntestedHosts } from '../../text/request-warnings.ts';
import { type FormField, getFormTakeoverPrompts } from '../model.ts';
import { toRequestPreview } from '../request-spec.ts';
import { getPasswordBlockId, parsePasswords, renderPasswordInputs } from './passwords.ts';

const CREDENTIAL_BLOCK_ID = 'credential';
const HOST_TYPE_BLOCK_ID = 'host-type';

/** The form's inputs for the hosts that the target must add. */
export const NEW_HOSTS_FIELD: FormField = {
  id: CREDENTIAL_BLOCK_ID,
  render: (form) => {
    const prompts = getFormTakeoverPrompts(form);
    if (prompts === undefined) return [];
    return renderCredentialFields(prompts, formatUntestedHosts(toRequestPreview(form)));
  },
};

/** Renders the takeover inputs of a recovery action. */
export function renderRecoveryFields(prompts: TakeoverPrompts | undefined): KnownBlock[] {
  if (prompts === undefined) return [];

  return [...renderPasswordInputs(prompts, 'recovery'), ...renderCredentialFields(prompts)];
}

/**
 * Returns the action ID of an input whose value belongs to one OCP. Slack keeps a value as long as its IDs stay
 * the same, so each target gets inputs of its own.
 */
function getHostActionId(blockId: string, { ocp }: TakeoverPrompts): string {
  return `${blockId} ${ocp}`;
}

/** Renders the SSH credential and the host type with which the OCP adds hosts, if it has any to add. */
function renderCredentialFields(prompts: TakeoverPrompts, hint?: string): KnownBlock[] {
  if (prompts.newHosts.length === 0) return [];
  const blocks = [renderCredentialInput(prompts, hint)];

  const { types } = prompts.hostOptions;
  if (types.length > 1) {
    const actionId = getHostActionId(HOST_TYPE_BLOCK_ID, prompts);
    const field = { id: HOST_TYPE_BLOCK_ID, actionId, label: 'Host type' };
    blocks.push(buildSelect(field, toResourceOptions(types), prompts.chosenHostSettings?.hostTypeId));
  }
  return blocks;
}

/** Renders the SSH credential as a select, or as an input for its ID if the OCP lists none. */
function renderCredentialInput(prompts: TakeoverPrompts, hint: string | undefined): KnownBlock {
  const { ocp: ocpName, newHosts, hostOptions, chosenHostSettings } = prompts;
  const { credentials = [] } = hostOptions;
  const earlierId = chosenHostSettings?.credentialId;
  const field = {
    id: CREDENTIAL_BLOCK_ID,
    actionId: getHostActionId(CREDENTIAL_BLOCK_ID, prompts),
    label: `SSH credential for adding ${formatCount(newHosts.length, 'host')} to OCP ${ocpName}`,
  };
  if (credentials.length > 0) {
    const selectedId = credentials.length === 1 ? credentials[0]?.id : earlierId;
    return buildSelect({ ...field, hint }, toResourceOptions(credentials), selectedId);
  }

  const advice = `OCP ${ocpName} lists none for Moveout's user. Add one under Credential Management, or enter its numeric ID.`;
  return buildTextInput({
    ...field,
    hint: compact([advice, hint]).join(' '),
    initialValue: earlierId?.toString(),
  });
}

function toResourceOptions(resources: readonly NamedResource[]): PlainTextOption[] {
  return resources.map(({ id, name }) => buildOption(name, String(id)));
}

/** Parses the SSH credential and host type. Each is `undefined` unless it is valid for this OCP. */
function parseHostSettings(prompts: TakeoverPrompts, state: ViewState) {
  const { credentials = [], types } = prompts.hostOptions;
  const getInput = (blockId: string) => state[blockId]?.[getHostActionId(blockId, prompts)];
  const findSelectedId = (blockId: string, offered: readonly NamedResource[]) =>
    offered.find(({ id }) => String(id) === getInput(blockId)?.selected_option?.value)?.id;

  const typedId = Number(getInput(CREDENTIAL_BLOCK_ID)?.value);
  const validTypedId = Number.isSafeInteger(typedId) && typedId > 0 ? typedId : undefined;
  const credentialId =
    credentials.length > 0 ? findSelectedId(CREDENTIAL_BLOCK_ID, credentials) : validTypedId;

  const hostTypeId = types.length > 1 ? findSelectedId(HOST_TYPE_BLOCK_ID, types) : types[0]?.id;
  return { credentialId, hostTypeId };
}

/** Returns an error by block ID for each takeover input that is missing. Only the OCP can tell whether one is wrong. */
export function validateTakeoverInputs(
  prompts: TakeoverPrompts | undefined,
  state: ViewState,
): Record<string, string> {
  if (prompts === undefined) return {};
  const { ocp, passwords, newHosts, hostOptions } = prompts;
  const errors: Record<string, string> = {};

  // The user may have submitted before Slack showed that an input has become required.
  for (const blockId of passwords.filter(({ isRequired }) => isRequired).map(getPasswordBlockId)) {
    if (getTextValue(state, blockId) === '') errors[blockId] = 'Enter the password.';
  }

  if (newHosts.length === 0) return errors;
  const { credentialId, hostTypeId } = parseHostSettings(prompts, state);
  if (credentialId === undefined) {
    errors[CREDENTIAL_BLOCK_ID] = hostOptions.credentials?.length
      ? `Select an SSH credential of OCP ${ocp}.`
      : 'Enter the numeric ID of the SSH credential.';
  }
  if (hostTypeId === undefined && hostOptions.types.length > 1) {
    errors[HOST_TYPE_BLOCK_ID] = `Select a host type of OCP ${ocp}.`;
  }
  return errors;
}

/**
 * Parses the takeover inputs. Empty password fields are omitted, so that they overwrite nothing when merged.
 */
export function parseTakeoverSecrets(prompts: TakeoverPrompts | undefined, state: ViewState): RequestSecrets {
  if (prompts === undefined) return {};
  const { ocp, passwords } = prompts;
  const { credentialId, hostTypeId } = parseHostSettings(prompts, state);
  const hosts = credentialId !== undefined ? { [ocp]: { credentialId, hostTypeId } } : {};
  return mergeSecrets(parsePasswords(passwords, state), { hosts });
}
