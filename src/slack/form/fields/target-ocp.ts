/** The field To: the OCP that takes the clusters over. */

import { getOcpByName } from '../../../engine/ocp-lookup.ts';
import { findProvidedProxyroPasswords } from '../../../engine/secrets/password-provider.ts';
import { fetchTakeoverRequirements } from '../../../engine/takeover/required-inputs.ts';
import { buildOption, buildSelect } from '../../blocks/builders.ts';
import { loadOpenRequests, type SlackContext } from '../../context.ts';
import { reportError } from '../../error-reporter.ts';
import { getSelectedValue } from '../../modals/view-state.ts';
import {
  excludeMigrations,
  type FormField,
  type FormModel,
  findConflictingRequest,
  listBlockers,
  MANUAL_TAKEOVER,
} from '../model.ts';

export const TARGET_OCP_BLOCK_ID = 'to';

/** The other OCP, if there is only one. "I take it over myself" is never preselected. */
export function getDefaultTargetOcp(targetOcpNames: readonly string[]): string | undefined {
  return targetOcpNames.length === 1 ? targetOcpNames[0] : undefined;
}

export const TARGET_OCP_FIELD: FormField = {
  id: TARGET_OCP_BLOCK_ID,
  isVisible: ({ targetOcpNames }) => targetOcpNames.length > 0,
  render: ({ targetOcpNames, values }) => {
    const options = [
      ...targetOcpNames.map((name) => buildOption(`OCP ${name}`, name)),
      buildOption('I take it over myself', MANUAL_TAKEOVER),
    ];
    // The form is shown again at once, with the fields that the choice needs.
    return [
      {
        ...buildSelect({ id: TARGET_OCP_BLOCK_ID, label: 'To' }, options, values.target),
        dispatch_action: true,
      },
    ];
  },
  parse: (state) => ({ target: getSelectedValue(state, TARGET_OCP_BLOCK_ID) }),
};

/** Asks the chosen OCP what it needs. If it does not answer, or can take none of the clusters, the form says so and waits. */
export async function loadTargetRequirements(
  slack: SlackContext,
  form: FormModel,
  target: string,
): Promise<FormModel> {
  const { engine } = slack;
  const requests = await loadOpenRequests(slack);
  const remaining = excludeMigrations(form, (migration) => {
    const conflict = findConflictingRequest(requests, migration, target);
    const rule = `OCP ${target} takes only one cluster of a name and number`;
    return conflict === undefined
      ? listBlockers(migration, target)[0]?.text
      : `${rule}, and ${conflict.id} brings the other one.`;
  });
  const clusters = remaining.migrations.flat().map(({ cluster }) => cluster);
  if (clusters.length === 0) return { ...form, targetError: remaining.excluded.at(-1)?.reason };
  try {
    const proxied = await findProvidedProxyroPasswords(engine, clusters);
    const arePasswordsProvided = engine.readPassword !== undefined;
    const takeoverRequirements = await fetchTakeoverRequirements(getOcpByName(engine, target), clusters, {
      proxied,
      arePasswordsProvided,
    });
    return { ...remaining, takeoverRequirements };
  } catch (error) {
    return { ...form, targetError: reportError(slack, 'form', error) };
  }
}
