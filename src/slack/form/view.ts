/** Renders the request form, and the notices and buttons that lead to it. */

import type { Button, KnownBlock, ModalView } from '@slack/types';
import { type ClusterIdentity, getClusterKey } from '../../domain/cluster/cluster.ts';
import type { RenderedModal } from '../modals/modal-sessions.ts';
import {
  buildButton,
  buildButtonRow,
  buildContextBlock,
  buildModal,
  buildSection,
  buildSections,
} from '../text/blocks.ts';
import { selectPlural } from '../text/lists.ts';
import { escapeText } from '../text/mrkdwn.ts';
import type { RequestView } from '../text/view-context.ts';
import { listVisibleFields } from './fields/fields.ts';
import { CHECK_AGAIN_LABEL, formatFormIntro, formatTargetError, SUBMIT_LABEL } from './intro.ts';
import {
  type ClusterSelection,
  encodeSelection,
  type FormModel,
  listFormClusters,
  toRequestPreview,
} from './model.ts';

/** The callback ID of the request form and of the notices that replace it. */
export const FORM_CALLBACK_ID = 'form';
/** The action ID prefix of buttons that open the form. Their value is an encoded selection. */
export const OPEN_FORM_ACTION_ID = 'form.open';

export function renderForm(form: FormModel): RenderedModal {
  const { ocp, targetError } = form;
  const preview = toRequestPreview(form);
  const blocks: KnownBlock[] = [
    ...buildSections(formatIntro(form, preview), { maxBlocks: 20 }),
    ...listVisibleFields(form).flatMap((field) => field.render(form)),
    ...(ocp.notice === undefined ? [] : [buildContextBlock(escapeText(ocp.notice, 1_000))]),
  ];
  const buttons = { submit: targetError === undefined ? SUBMIT_LABEL : CHECK_AGAIN_LABEL, close: 'Cancel' };
  const title = selectPlural(listFormClusters(form).length, 'Move Out Cluster', 'Move Out Clusters');
  return {
    view: buildModal({ title, callbackId: FORM_CALLBACK_ID, blocks, ...buttons }),
    session: { ...form, kind: 'form' },
  };
}

function formatIntro(form: FormModel, preview: RequestView): string[] {
  const { values, targetError } = form;
  if (targetError !== undefined) {
    return formatTargetError(preview, values.target ?? '', escapeText(targetError, 1_000));
  }

  return formatFormIntro(preview, listFormClusters(form));
}

export function renderLoadingView(): ModalView {
  return buildModal({ callbackId: FORM_CALLBACK_ID, blocks: [buildSection('Loading clusters from OCP…')] });
}

/** Renders buttons for standbys that block their primary: one to move them together, and one per standby. */
export function renderStandbyButtons(
  selection: ClusterSelection,
  standbys: readonly ClusterIdentity[],
): Button[] {
  const standbyButtons = renderClusterButtons(standbys.slice(0, 3), (key) => `Move Out Standby ${key}`);
  const canGoTogether = !selection.withStandbys && standbys.some(({ ocp }) => ocp === selection.ocp);
  const label = standbys.length === 1 ? 'Move Both Clusters' : 'Move Primary and Standbys';
  const groupButton = buildButton(
    label,
    `${OPEN_FORM_ACTION_ID}.both`,
    encodeSelection({ ...selection, withStandbys: true }),
  );
  return canGoTogether ? [groupButton, ...standbyButtons] : standbyButtons;
}

/** Renders a button for each similar cluster. */
export function renderSuggestionButtons(suggestions: readonly ClusterIdentity[]): Button[] {
  return renderClusterButtons(suggestions, (key, ocp) => `${key} in OCP ${ocp}`);
}

function renderClusterButtons(
  clusters: readonly ClusterIdentity[],
  formatLabel: (key: string, ocp: string) => string,
): Button[] {
  return clusters.map((cluster, index) => {
    const key = getClusterKey(cluster);
    const value = encodeSelection({ ocp: cluster.ocp, clusters: [key] });
    return buildButton(formatLabel(key, cluster.ocp), `${OPEN_FORM_ACTION_ID}.${index}`, value);
  });
}

/** Reloads the modal's selection from its session, because 50 cluster keys do not fit in a button value. */
export const CHECK_AGAIN_ACTION_ID = `${OPEN_FORM_ACTION_ID}.again`;

/**
 * Renders a mrkdwn notice in place of the form.
 *
 * @param extraButtons If given, even as an empty list, they are shown together with a Check Again button.
 */
export function renderNoticeModal(text: string, extraButtons?: readonly Button[]): RenderedModal {
  const row =
    extraButtons === undefined
      ? []
      : buildButtonRow([...extraButtons, buildButton(CHECK_AGAIN_LABEL, CHECK_AGAIN_ACTION_ID, 'again')]);
  return {
    view: buildModal({
      callbackId: FORM_CALLBACK_ID,
      blocks: [...buildSections(text.split('\n'), { maxBlocks: 5 }), ...row],
    }),
  };
}

/**
 * Renders a button that opens the picker with an OCP's eligible clusters. Its label has no count, because they
 * are determined on click.
 */
export function renderSelectAllButton(ocp: string): Button {
  const value = encodeSelection({ ocp, withStandbys: true });
  return buildButton('Select All Eligible Clusters', `${OPEN_FORM_ACTION_ID}.all`, value);
}
