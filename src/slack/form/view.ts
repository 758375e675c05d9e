/** Renders the request form, and the notices and buttons that lead to it. */
import type { Button, KnownBlock } from '@slack/types';
import { type Cluster, type ClusterIdentity, getClusterKey } from '../../domain/cluster/cluster.ts';
import { MAX_CLUSTERS_PER_REQUEST } from '../../domain/cluster/selection.ts';
import { formatClockCheckAdvice } from '../../domain/migration/stall-reasons.ts';
import type { RequestSpec } from '../../domain/request/events.ts';
import type { TakeoverRequirements } from '../../engine/takeover/required-inputs.ts';
import {
  buildButton,
  buildButtonRow,
  buildContextBlock,
  buildModal,
  buildSections,
  pluralize,
} from '../blocks/builders.ts';
import { compact, escapeText } from '../blocks/mrkdwn.ts';
import { formatPreflightWarnings } from '../card/card.ts';
import {
  formatClusterKey,
  formatClusterName,
  formatClusterNames,
  formatMigrationName,
  formatOcpName,
} from '../messages/names.ts';
import { formatExcludedClusters } from '../messages/outcome.ts';
import { formatKnownRisks } from '../messages/status.ts';
import { formatEstimatedDuration } from '../messages/time.ts';
import type { RenderedModal } from '../modals/modal-sessions.ts';
import { listVisibleFields } from './fields/fields.ts';
import { type ClusterSelection, encodeSelection, type FormModel, toPreviewRequest } from './model.ts';

/** The callback ID of the request form and of the notices that replace it. */
export const FORM_CALLBACK_ID = 'form';
/** The action ID prefix of buttons that open the form. Their value is an encoded selection. */
export const OPEN_FORM_ACTION_ID = 'form.open';

/** Renders the request form. `errorMessage` explains why the previous submission failed. */
export function renderForm(form: FormModel, errorMessage?: string): RenderedModal {
  const { takeoverRequirements, ocp, targetError } = form;
  const request = toPreviewRequest(form);
  const duration = formatEstimatedDuration(request, form);
  const introLines = compact([
    ...formatFormHeader(form),
    duration && `If it is approved now, it takes ${duration}.`,
    ...formatPreflightWarnings(request.spec),
    ...(takeoverRequirements?.isOcpEmpty ? formatEmptyTargetWarnings(takeoverRequirements) : []),
    ...formatKnownRisks(request, form).map((text) => `⚠ ${text}`),
  ]);
  const blocks: KnownBlock[] = [
    ...buildSections(introLines, { maxBlocks: 20 }),
    ...listVisibleFields(form).flatMap((field) => field.render(form)),
    ...(ocp.notice === undefined ? [] : [buildContextBlock(escapeText(ocp.notice, 1_000))]),
    ...buildSections(formatFormFooter(form, request.spec, errorMessage), { maxBlocks: 5 }),
  ];
  const buttons = { submit: targetError === undefined ? 'Ask for Approval' : 'Check Again', close: 'Cancel' };
  return {
    view: buildModal({ callbackId: FORM_CALLBACK_ID, blocks, ...buttons, notifyOnClose: true }),
    session: form,
  };
}

/** Warns about the one-time setup that an OCP without clusters needs. */
function formatEmptyTargetWarnings({ ocp, newHosts }: TakeoverRequirements): string[] {
  const targetName = formatOcpName(ocp);
  const clockWarning = `⚠ ${targetName} compares the clocks of new hosts by ping. Does your network block ping? ${formatClockCheckAdvice(targetName)} first.`;
  return [
    `⚠ ${targetName} is new: set up its alert channels first (${targetName}, Alert Center), or nobody hears of alarms.`,
    ...(newHosts.length > 0 ? [clockWarning] : []),
  ];
}

const FILL_IN_HINT = 'Fill in what is empty, and press Ask for Approval.';
const CHECK_AGAIN_HINT = 'When that is mended, press Check Again. Or choose something else under To.';

/** Formats the errors and exclusions that appear right above the submit button, where the user is looking. */
function formatFormFooter(
  { targetError, migrations }: FormModel,
  spec: RequestSpec,
  errorMessage?: string,
): string[] {
  if (targetError !== undefined) return [];
  const errorLines =
    errorMessage === undefined ? [] : [`🚫 *${escapeText(errorMessage, 1_000)}*`, FILL_IN_HINT];
  const excludedLines = formatExcludedClusters(spec);
  const [firstName = '', ...otherNames] = migrations.flat().map(({ cluster }) => formatClusterKey(cluster));
  const question = `Ask for ${otherNames.length === 0 ? firstName : `the other ${otherNames.length + 1}`}?`;
  return [
    ...errorLines,
    ...excludedLines.slice(0, -1),
    ...excludedLines.slice(-1).map((last) => `${last} ${question}`),
  ];
}

function formatFormHeader({ migrations, targetError, ocp, excluded, values }: FormModel): string[] {
  const spec = {
    migrations: migrations.map((migration) => migration.map(({ cluster }) => cluster)),
    excluded,
  };
  const clusters = spec.migrations.flat();
  const names = spec.migrations.map((migration) => formatMigrationName(spec, migration));
  const isBatch = migrations.length > 1;
  const formatFacts = ({ type, status, obVersion, hosts, ...cluster }: Cluster) =>
    compact([
      clusters.length > 1 && formatClusterName(spec, cluster),
      escapeText(`${type} · ${status}`, 40),
      obVersion && `OceanBase ${escapeText(obVersion, 40)}`,
      pluralize(hosts.length, 'host'),
    ]).join(' · ');
  // The reasons are in the footer, which may be scrolled out of view.
  const excludedLines =
    excluded.length === 0 || targetError !== undefined
      ? []
      : [`Not ${formatClusterNames(spec, excluded)}: see the end of this form.`];
  const detailLines = [...(isBatch ? [names.join(' · ')] : clusters.map(formatFacts)), ...excludedLines];
  const subject = isBatch ? `${clusters.length} clusters` : names.join();
  if (targetError !== undefined) {
    const headline = `🚫 *${subject} cannot move to ${formatOcpName(values.target)} now.*`;
    return [`${headline} ${escapeText(targetError, 1_000)}`, CHECK_AGAIN_HINT, ...detailLines];
  }
  const runningText = isBatch ? 'The databases keep running.' : 'The database keeps running.';
  const runningNote = clusters.every(({ status }) => status === 'RUNNING') ? ` ${runningText}` : '';
  return [`✓ *${subject} can move out of ${formatOcpName(ocp.name)} now.*${runningNote}`, ...detailLines];
}

/** Renders buttons for standbys that block their primary: one to move them together, and one per standby. */
export function renderStandbyButtons(
  selection: ClusterSelection,
  standbys: readonly ClusterIdentity[],
): Button[] {
  const standbyButtons = standbys.slice(0, 3).map((standby, index) => {
    const value = encodeSelection({ ocp: standby.ocp, clusters: [getClusterKey(standby)] });
    return buildButton(`Move Out ${getClusterKey(standby)}`, `${OPEN_FORM_ACTION_ID}.${index}`, value);
  });
  const canGoTogether = !selection.withStandbys && standbys.some(({ ocp }) => ocp === selection.ocp);
  const label = standbys.length === 1 ? 'Move Both' : 'Move All';
  const groupButton = buildButton(
    label,
    `${OPEN_FORM_ACTION_ID}.both`,
    encodeSelection({ ...selection, withStandbys: true }),
  );
  return canGoTogether ? [groupButton, ...standbyButtons] : standbyButtons;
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
      : buildButtonRow([...extraButtons, buildButton('Check Again', CHECK_AGAIN_ACTION_ID, 'again')]);
  return {
    view: buildModal({
      callbackId: FORM_CALLBACK_ID,
      blocks: [...buildSections(text.split('\n'), { maxBlocks: 5 }), ...row],
    }),
  };
}

/** Renders a button that opens the form for an OCP's eligible clusters, which are determined on click. */
export function renderSelectAllButton(ocp: string, count: number): Button {
  const allLabel = count === 1 ? 'The one that can go' : `All ${count} that can go`;
  const label =
    count > MAX_CLUSTERS_PER_REQUEST ? `The next ${MAX_CLUSTERS_PER_REQUEST} of ${count}` : allLabel;
  return buildButton(label, `${OPEN_FORM_ACTION_ID}.all`, encodeSelection({ ocp, withStandbys: true }));
}
