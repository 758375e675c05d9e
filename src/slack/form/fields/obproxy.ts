import { listLinkedProxies } from '../../../domain/preflight/cluster-plan.ts';
import { getSelectedValues } from '../../modals/view-state.ts';
import { buildCheckbox } from '../../text/blocks.ts';
import { joinItems } from '../../text/lists.ts';
import type { FormField, FormModel } from '../model.ts';
import { canRetainClusterInfo, listFormClusters } from '../model.ts';

const PROXIES_BLOCK_ID = 'proxies';

/**
 * Lists the OBProxies linked to the form's clusters, or returns `undefined` if the OCP does not report them.
 */
const listFormProxies = (form: FormModel) => listLinkedProxies(listFormClusters(form));

/**
 * The checkbox for clusters behind an OBProxy. If the source OCP can keep serving their addresses, it turns
 * that on. Otherwise the requester must acknowledge that applications may lose their connection.
 */
export const OBPROXY_FIELD: FormField = {
  id: PROXIES_BLOCK_ID,
  isVisible: (form) => listFormProxies(form)?.length !== 0,
  render: (form) => {
    const proxies = listFormProxies(form);
    const names = proxies === undefined ? 'an OBProxy' : `OBProxy ${joinItems([...new Set(proxies)].sort())}`;
    const confirmation = 'I have moved the OBProxies out first, or no application depends on them';
    if (!canRetainClusterInfo(form))
      return [
        buildCheckbox(
          {
            id: PROXIES_BLOCK_ID,
            label: `Applications that connect through ${names} may lose their connection`,
          },
          confirmation,
        ),
      ];
    const field = {
      id: PROXIES_BLOCK_ID,
      label: `Applications that connect through ${names}`,
      optional: true,
    };
    const box = buildCheckbox(
      field,
      'Keep these applications connected',
      form.values.keepClusterInfo ?? true,
    );
    // Unchecking the box adds a warning to the form.
    return [{ ...box, dispatch_action: true }];
  },
  parse: (state) => ({ keepClusterInfo: getSelectedValues(state, PROXIES_BLOCK_ID).length > 0 }),
};
