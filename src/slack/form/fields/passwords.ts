/** The password inputs of the request form and of recovery actions, and the form's two checkboxes about them. */

import type { KnownBlock } from '@slack/types';
import { mergeSecrets, type RequestSecrets } from '../../../domain/request/secrets.ts';
import {
  canSplitPasswords,
  listPromptedClusters,
  MAX_CLUSTERS_WITH_OWN_PASSWORDS,
  type PasswordPrompt,
  type TakeoverPrompts,
} from '../../../domain/request/takeover-prompts.ts';
import { getSelectedValues, getTextValue, type ViewState } from '../../modals/view-state.ts';
import { buildCheckbox, buildSection, buildTextInput } from '../../text/blocks.ts';
import { PROXYRO_HINT } from '../../text/console-operations.ts';
import { joinItems } from '../../text/lists.ts';
import { compact } from '../../text/mrkdwn.ts';
import { type FormField, type FormModel, getFormTakeoverPrompts } from '../model.ts';

const OWN_PASSWORDS_BLOCK_ID = 'own-passwords';
const NO_PROXY_BLOCK_ID = 'no-proxy';

/** An empty field stands for the stored password, or else the password command's. proxyro@sys may have neither. */
const CORRECTION_HINT = 'If you leave this empty, Moveout uses the password that it has, if any.';

/** The text of the checkbox that gives each cluster its own password inputs. */
export const OWN_PASSWORDS_OPTION = 'The clusters have different passwords';

/**
 * Returns the block ID of a password input. The ID of a shared input names no cluster, so that Slack keeps what was
 * typed when a cluster is excluded from the form.
 */
export function getPasswordBlockId({ account, clusters, isIndividual }: PasswordPrompt): string {
  return `${account} ${isIndividual ? clusters.join() : 'shared'}`;
}

/** Renders an input for each password prompt. In a recovery action, an empty one keeps the stored password. */
export function renderPasswordInputs(prompts: TakeoverPrompts, place: 'form' | 'recovery'): KnownBlock[] {
  return prompts.passwords.map((prompt) => {
    const { account, clusters, isRequired } = prompt;
    const clusterSuffix = clusters.length === prompts.clusters.length ? '' : ` for ${joinItems(clusters)}`;
    const isCorrection = place === 'recovery' && !isRequired;

    return buildTextInput({
      id: getPasswordBlockId(prompt),
      label: `${account} password${clusterSuffix}`,
      hint: isCorrection ? CORRECTION_HINT : formatPasswordHint(prompt, prompts),
      optional: !isRequired,
    });
  });
}

/** Explains an account at its first input. Repeating that for every cluster would bury the labels. */
function formatPasswordHint(prompt: PasswordPrompt, { ocp, passwords }: TakeoverPrompts): string | undefined {
  const { account, isRequired } = prompt;
  const firstOfItsKind = passwords.find(
    (other) => other.account === account && other.isRequired === isRequired,
  );
  if (prompt !== firstOfItsKind) return undefined;

  return compact([
    isRequired
      ? `OCP ${ocp} needs it for the takeover.`
      : 'Enter it for a cluster that runs OceanBase 4.0 or later, or has an OBProxy, even one that has moved out.',
    account === 'proxyro@sys' && PROXYRO_HINT,
  ]).join(' ');
}

/** Parses the password inputs. Empty ones are omitted, so that they overwrite nothing when merged. */
export function parsePasswords(prompts: readonly PasswordPrompt[], state: ViewState): RequestSecrets {
  const entered = prompts.map((prompt): RequestSecrets => {
    const password = getTextValue(state, getPasswordBlockId(prompt));
    if (password === '') return {};

    return { [prompt.account]: Object.fromEntries(prompt.clusters.map((key) => [key, password])) };
  });
  return entered.reduce(mergeSecrets, {});
}

/** The form's password inputs, below the choice between shared ones and a pair for each cluster. */
export const PASSWORDS_FIELD: FormField = {
  id: OWN_PASSWORDS_BLOCK_ID,
  render: (form) => {
    const prompts = getFormTakeoverPrompts(form);
    if (prompts === undefined) return [];

    return [...renderOwnPasswordsChoice(form, prompts), ...renderPasswordInputs(prompts, 'form')];
  },
  parse: (state) => ({ hasOwnPasswords: getSelectedValues(state, OWN_PASSWORDS_BLOCK_ID).length > 0 }),
};

/** Renders the checkbox that gives each cluster its own inputs, or advice if the modal has no room for that many. */
function renderOwnPasswordsChoice({ values }: FormModel, { passwords }: TakeoverPrompts): KnownBlock[] {
  const clusterCount = listPromptedClusters(passwords).length;
  if (clusterCount < 2) return [];

  if (!canSplitPasswords(passwords)) {
    return [
      buildSection(
        `*Each password below must work for all ${clusterCount} clusters.* If their passwords differ, request at most ${MAX_CLUSTERS_WITH_OWN_PASSWORDS} clusters at a time, or ask Moveout's administrator to supply them with \`MOVEOUT_PASSWORD_COMMAND\`.`,
      ),
    ];
  }

  const field = { id: OWN_PASSWORDS_BLOCK_ID, label: 'Separate passwords', optional: true };
  return [{ ...buildCheckbox(field, OWN_PASSWORDS_OPTION, values.hasOwnPasswords), dispatch_action: true }];
}

/**
 * The confirmation that a requester must give to omit a proxyro password. A takeover without it might reset it, and
 * so lock out an OBProxy that Moveout does not know.
 */
export const NO_PROXY_FIELD: FormField = {
  id: NO_PROXY_BLOCK_ID,
  isVisible: (form) => listOmittableClusters(form).length > 0,
  render: (form) => {
    const field = {
      id: NO_PROXY_BLOCK_ID,
      label: 'If you leave the proxyro@sys password empty',
      optional: true,
    };
    const subject =
      form.migrations.flat().length === 1 ? 'this cluster' : 'the clusters for which I left it empty';
    return [buildCheckbox(field, `No OBProxy uses ${subject}`)];
  },
  parse: (state, form) => {
    const entered = parsePasswords(getFormTakeoverPrompts(form)?.passwords ?? [], state)['proxyro@sys'];
    return {
      clustersWithoutProxyro: listOmittableClusters(form).filter((key) => entered?.[key] === undefined),
    };
  },
  validate: (state, { values: { clustersWithoutProxyro = [] } }) => {
    const isConfirmed = getSelectedValues(state, NO_PROXY_BLOCK_ID).length > 0;
    if (isConfirmed || clustersWithoutProxyro.length === 0) return undefined;

    return `Enter the proxyro@sys password of ${joinItems(clustersWithoutProxyro)}, or check this box if no OBProxy needs it.`;
  },
};

/** Lists the keys of the primary clusters whose proxyro input may stay empty. */
function listOmittableClusters(form: FormModel): string[] {
  const prompts = getFormTakeoverPrompts(form);
  if (prompts === undefined) return [];

  const optional = prompts.passwords.filter(
    ({ account, isRequired }) => account === 'proxyro@sys' && !isRequired,
  );
  return listPromptedClusters(optional).filter((key) => prompts.unlinked.includes(key));
}
