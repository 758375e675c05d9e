/** The box for clusters that OBProxies link to: the old OCP keeps their address, or people confirm that they can do without. */
import { listLinkedProxies } from '../../../domain/cluster/cluster-plan.ts';
import { formatSortedList } from '../../../lib/text.ts';
import { buildCheckbox } from '../../blocks/builders.ts';
import { getSelectedValues } from '../../modals/view-state.ts';
import type { FormField, FormModel } from '../model.ts';

const PROXIES_BLOCK_ID = 'proxies';

const canRetainClusterInfo = ({ migrations }: FormModel) => migrations[0]?.[0]?.hasMoveOutOptions === true;
/** Those that link to the clusters; undefined where an OCP does not say. */
const listFormProxies = ({ migrations }: FormModel) =>
  listLinkedProxies(migrations.flat().map(({ cluster }) => cluster));

export const OBPROXY_FIELD: FormField = {
  id: PROXIES_BLOCK_ID,
  isVisible: (form) => listFormProxies(form)?.length !== 0,
  render: (form) => {
    const names = formatSortedList(listFormProxies(form) ?? ['OBProxies']);
    const confirmation = 'The OBProxies were moved out first, or applications can do without';
    if (!canRetainClusterInfo(form))
      return [
        buildCheckbox(
          { id: PROXIES_BLOCK_ID, label: `Applications behind ${names} may lose the database` },
          confirmation,
        ),
      ];
    // Ticked until the form has been submitted once (then it has a reason). After that, as the requester left it.
    const isChecked = form.values.reason === undefined || form.values.keepClusterInfo === true;
    const field = { id: PROXIES_BLOCK_ID, label: 'Applications', optional: true };
    return [buildCheckbox(field, `Keep applications behind ${names} connected`, isChecked)];
  },
  parse: (state, form) => ({
    keepClusterInfo:
      (canRetainClusterInfo(form) && getSelectedValues(state, PROXIES_BLOCK_ID).length > 0) || undefined,
  }),
};
