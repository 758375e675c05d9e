import { getSelectedValue } from '../../modals/view-state.ts';
import { buildOption, buildSelect } from '../../text/blocks.ts';
import { type FormField, MANUAL_TAKEOVER } from '../model.ts';

export const TARGET_OCP_BLOCK_ID = 'target';

const isOffered = (targetOcpNames: readonly string[], target: string | undefined) =>
  [...targetOcpNames, MANUAL_TAKEOVER].some((offered) => offered === target);

/**
 * Returns the target to preselect: the earlier choice if there is one, and otherwise the only possible target.
 * Returns `undefined` if the user must choose, as when the earlier choice is no longer offered.
 */
export function getDefaultTargetOcp(targetOcpNames: readonly string[], chosen?: string): string | undefined {
  if (chosen !== undefined) return isOffered(targetOcpNames, chosen) ? chosen : undefined;
  return targetOcpNames.length === 1 ? targetOcpNames[0] : undefined;
}

/** The field that selects the target OCP or a manual takeover. */
export const TARGET_OCP_FIELD: FormField = {
  id: TARGET_OCP_BLOCK_ID,
  isVisible: ({ targetOcpNames }) => targetOcpNames.length > 0,
  render: ({ targetOcpNames, values }) => {
    const options = [
      ...targetOcpNames.map((name) => buildOption(`OCP ${name}`, name)),
      buildOption('None (I will take it over myself)', MANUAL_TAKEOVER),
    ];
    const select = buildSelect({ id: TARGET_OCP_BLOCK_ID, label: 'Target OCP' }, options, values.target);

    // `dispatch_action` makes the form re-render at once, with the fields that the target needs.
    return [{ ...select, dispatch_action: true }];
  },
  parse: (state) => ({ target: getSelectedValue(state, TARGET_OCP_BLOCK_ID) }),
  validate: (_, { targetOcpNames, values }) =>
    isOffered(targetOcpNames, values.target) ? undefined : 'Select a target OCP.',
};
