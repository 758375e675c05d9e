/** The box for clusters that OBProxies link to: the old OCP keeps their address, or people confirm that they can do without. */
import { proxiesOf } from '../../request/obproxies.ts';
import { enumerateNames } from '../../request/sentence.ts';
import { tick } from '../words/elements.ts';
import type { Form, FormField } from './form.ts';
import { tickedValues } from './view-state.ts';

const PROXIES = 'proxies';

const canKeepInfo = ({ migrations }: Form) => migrations[0]?.[0]?.hasMoveOutOptions === true;
/** Those that link to the clusters; undefined where an OCP does not say. */
const proxiesIn = ({ migrations }: Form) => proxiesOf(migrations.flat().map(({ cluster }) => cluster));

export const OBPROXY_FIELD: FormField = {
  id: PROXIES,
  isShown: (form) => proxiesIn(form)?.length !== 0,
  blocks: (form) => {
    const names = enumerateNames(proxiesIn(form) ?? ['OBProxies']);
    const ready = 'The OBProxies were moved out first, or applications can do without';
    if (!canKeepInfo(form))
      return [tick({ id: PROXIES, label: `Applications behind ${names} may lose the database` }, ready)];
    // Ticked until the form has been submitted once (then it has a reason). After that, as the requester left it.
    const isOn = form.typed.reason === undefined || form.typed.keepClusterInfo === true;
    const asked = { id: PROXIES, label: 'Applications', optional: true };
    return [tick(asked, `Keep applications behind ${names} connected`, isOn)];
  },
  read: (state, form) => ({
    keepClusterInfo: (canKeepInfo(form) && tickedValues(state, PROXIES).length > 0) || undefined,
  }),
};
