import { type ClusterSummary, getClusterKey } from '../../domain/cluster/cluster.ts';
import { MAX_CLUSTERS_PER_REQUEST } from '../../domain/cluster/selection.ts';
import { buildInput, buildModal, buildOption, buildSection, buildSelectOptions } from '../blocks/builders.ts';
import { compact } from '../blocks/mrkdwn.ts';
import type { RenderedModal } from '../modals/modal-sessions.ts';
import { getSelectedValues, type ViewState } from '../modals/view-state.ts';
import { formatOcpConstant } from '../views/form/intro.ts';
import { type ClusterSelection, encodeSelection, parseSelection } from './model.ts';
import { renderSelectAllButton } from './view.ts';

/** The callback ID of the cluster picker, and the block and action ID of its select. */
export const PICKER_ID = 'form.pick';
/** Slack limits a view to 250 kB. Clusters beyond this limit can be requested by name. */
const MAX_PICKER_OPTIONS = 1_000;

/**
 * Renders the modal in which a user selects clusters.
 *
 * @param eligibleCounts How many clusters can move, by OCP. An OCP with several gets a select-all button.
 */
export function renderClusterPicker(
  clusters: readonly ClusterSummary[],
  intro: string,
  eligibleCounts: ReadonlyMap<string, number> = new Map(),
): RenderedModal {
  const options = clusters
    .toSorted((a, b) => getClusterKey(a).localeCompare(getClusterKey(b), 'en', { numeric: true }))
    .slice(0, MAX_PICKER_OPTIONS)
    .map((cluster) =>
      buildOption(
        getClusterKey(cluster),
        encodeSelection({ ocp: cluster.ocp, clusters: [getClusterKey(cluster)] }),
        formatClusterDescription(cluster),
      ),
    );
  const hint = `Select up to ${MAX_CLUSTERS_PER_REQUEST} clusters from the same OCP. They are migrated one at a time, in the order you select them. Standbys move with their primary.`;
  const field = { id: PICKER_ID, label: 'Clusters', hint };
  const select = {
    type: 'multi_static_select' as const,
    max_selected_items: MAX_CLUSTERS_PER_REQUEST,
    ...buildSelectOptions(options),
  };
  const selectAllRows = [...eligibleCounts].flatMap(([ocp, count]) =>
    count > 1 ? [{ ...buildSection(`*OCP ${ocp}*`), accessory: renderSelectAllButton(ocp, count) }] : [],
  );
  const blocks = [
    buildSection(intro),
    ...selectAllRows,
    buildInput(field, { ...select, action_id: PICKER_ID }),
  ];
  return { view: buildModal({ callbackId: PICKER_ID, submit: 'Next', close: 'Cancel', blocks }) };
}

/**
 * Parses the picker's selection, or returns an error unless all clusters belong to one OCP.
 *
 * This relies on Slack returning options in the order of selection, which is not documented.
 */
export function parsePickedClusters(state: ViewState): ClusterSelection | { readonly error: string } {
  const selections = getSelectedValues(state, PICKER_ID)
    .map(parseSelection)
    .filter((selection) => typeof selection !== 'string');
  const [ocp = '', ...otherOcps] = new Set(selections.map((selection) => selection.ocp));
  if (ocp === '' || otherOcps.length > 0) return { error: 'Select one or more clusters from the same OCP.' };
  return { ocp, clusters: selections.flatMap(({ clusters = [] }) => clusters), withStandbys: true };
}

function formatClusterDescription({ ocp, status, type }: ClusterSummary): string {
  return compact([
    `OCP ${ocp}`,
    status !== 'RUNNING' && formatOcpConstant(status),
    type === 'STANDBY' && 'Standby',
  ]).join(' · ');
}
