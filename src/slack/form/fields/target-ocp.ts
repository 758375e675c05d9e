import { getOcpByName } from '../../../engine/ocp-lookup.ts';
import { findProvidedProxyroPasswords } from '../../../engine/secrets/password-provider.ts';
import { fetchTakeoverRequirements } from '../../../engine/takeover/required-inputs.ts';
import { buildOption, buildSelect } from '../../blocks/builders.ts';
import { loadOpenRequests, type SlackContext } from '../../context.ts';
import { reportError } from '../../error-reporter.ts';
import { formatPlainFailure } from '../../messages/failures.ts';
import { getSelectedValue } from '../../modals/view-state.ts';
import {
  excludeMigrations,
  type FormField,
  type FormModel,
  findConflictingRequest,
  listBlockers,
  MANUAL_TAKEOVER,
} from '../model.ts';

/** The block ID of the target OCP select. */
export const TARGET_OCP_BLOCK_ID = 'to';

/**
 * Returns the only possible target, or `undefined` if there are none or several. Manual takeover is never the
 * default.
 */
export function getDefaultTargetOcp(targetOcpNames: readonly string[]): string | undefined {
  return targetOcpNames.length === 1 ? targetOcpNames[0] : undefined;
}

/** The field that selects the target OCP or a manual takeover. */
export const TARGET_OCP_FIELD: FormField = {
  id: TARGET_OCP_BLOCK_ID,
  isVisible: ({ targetOcpNames }) => targetOcpNames.length > 0,
  render: ({ targetOcpNames, values }) => {
    const options = [
      ...targetOcpNames.map((name) => buildOption(`OCP ${name}`, name)),
      buildOption('I take it over myself', MANUAL_TAKEOVER),
    ];
    // `dispatch_action` makes the form re-render at once, with the fields that the target needs.
    return [
      {
        ...buildSelect({ id: TARGET_OCP_BLOCK_ID, label: 'To' }, options, values.target),
        dispatch_action: true,
      },
    ];
  },
  parse: (state) => ({ target: getSelectedValue(state, TARGET_OCP_BLOCK_ID) }),
};

/**
 * Adds the target OCP's takeover requirements to the form, and excludes the clusters that it cannot take.
 *
 * Sets `targetError` instead if the OCP is unreachable or can take none of them.
 */
export async function loadTargetRequirements(
  slack: SlackContext,
  form: FormModel,
  target: string,
): Promise<FormModel> {
  const { engine } = slack;
  const requests = await loadOpenRequests(slack);
  const remaining = excludeMigrations(form, (migration) => {
    const conflict = findConflictingRequest(requests, migration, target);
    return conflict === undefined
      ? listBlockers(migration, target)[0]?.failure
      : { cause: { code: 'name-reserved', ocp: target, requestId: conflict.id } };
  });
  const clusters = remaining.migrations.flat().map(({ cluster }) => cluster);
  if (clusters.length === 0)
    return { ...form, targetError: formatPlainFailure(remaining.excluded.at(-1)?.reason) };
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
