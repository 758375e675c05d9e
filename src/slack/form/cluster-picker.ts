import { type ClusterSummary, getClusterKey } from '../../domain/cluster/cluster.ts';
import { MAX_CLUSTERS_PER_REQUEST } from '../../domain/cluster/selection.ts';
import { buildInput, buildModal, buildOption, buildSection, buildSelectOptions } from '../blocks/builders.ts';
import { formatOcpName } from '../messages/names.ts';
import type { RenderedModal } from '../modals/modal-sessions.ts';
import { getSelectedValues, type ViewState } from '../modals/view-state.ts';
import { type ClusterSelection, encodeSelection, parseSelection } from './model.ts';
import { renderSelectAllButton } from './view.ts';

export const PICKER_ID = 'form.pick';
/** Slack allows 250 kB in a view. If there are more clusters, people type the name. */
const MAX_PICKER_OPTIONS = 1_000;

/** `counts`: how many clusters of each OCP can go. */
export function renderClusterPicker(
  clusters: readonly ClusterSummary[],
  lead: string,
  counts: ReadonlyMap<string, number> = new Map(),
): RenderedModal {
  const options = clusters
    .toSorted((a, b) => getClusterKey(a).localeCompare(getClusterKey(b), 'en', { numeric: true }))
    .slice(0, MAX_PICKER_OPTIONS)
    .map((one) =>
      buildOption(
        getClusterKey(one),
        encodeSelection({ ocp: one.ocp, clusters: [getClusterKey(one)] }),
        formatClusterDescription(one),
      ),
    );
  const hint =
    'Several move one after another, in the order in which you choose them. Standbys move with their primary.';
  const asked = { id: PICKER_ID, label: `Clusters of one OCP, up to ${MAX_CLUSTERS_PER_REQUEST}`, hint };
  const list = {
    type: 'multi_static_select' as const,
    max_selected_items: MAX_CLUSTERS_PER_REQUEST,
    ...buildSelectOptions(options),
  };
  const all = [...counts].flatMap(([ocp, count]) =>
    count > 1
      ? [{ ...buildSection(`Of ${formatOcpName(ocp)}:`), accessory: renderSelectAllButton(ocp, count) }]
      : [],
  );
  const blocks = [buildSection(lead), ...all, buildInput(asked, { ...list, action_id: PICKER_ID })];
  return { view: buildModal({ callbackId: PICKER_ID, submit: 'Next', close: 'Cancel', blocks }) };
}

/** The clusters that were chosen, or what is wrong with the choice. That Slack gives them in the order of the choice is not documented. */
export function parsePickedClusters(state: ViewState): ClusterSelection | { readonly error: string } {
  const chosen = getSelectedValues(state, PICKER_ID)
    .map(parseSelection)
    .filter((one) => typeof one !== 'string');
  const [ocp = '', ...others] = new Set(chosen.map((one) => one.ocp));
  if (ocp === '' || others.length > 0) return { error: 'Choose clusters of one OCP.' };
  return { ocp, clusters: chosen.flatMap(({ clusters = [] }) => clusters), withStandbys: true };
}

function formatClusterDescription({ ocp, status, type }: ClusterSummary): string {
  return `OCP ${ocp}${status === 'RUNNING' ? '' : ` · ${status}`}${type === 'STANDBY' ? ' · STANDBY' : ''}`;
}
