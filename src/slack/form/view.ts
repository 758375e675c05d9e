/** The modals of the form Move Out Cluster: the form itself, the choice of clusters, and a sentence if there is no form. */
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

export const FORM_CALLBACK_ID = 'form';
/** Opens the form of the clusters in its value, or reads them again. */
export const OPEN_FORM_ACTION_ID = 'form.open';

/** `wrong`: why the form comes back; a sentence. */
export function renderForm(form: FormModel, wrong?: string): RenderedModal {
  const { takeoverRequirements: questions, ocp, targetError: refusal } = form;
  const request = toPreviewRequest(form);
  const duration = formatEstimatedDuration(request, form);
  const first = compact([
    ...formatFormHeader(form),
    duration && `If it is approved now, it takes ${duration}.`,
    ...formatPreflightWarnings(request.spec),
    ...(questions?.isOcpEmpty ? formatEmptyTargetWarnings(questions) : []),
    ...formatKnownRisks(request, form).map((text) => `⚠ ${text}`),
  ]);
  const blocks: KnownBlock[] = [
    ...buildSections(first, { maxBlocks: 20 }),
    ...listVisibleFields(form).flatMap((field) => field.render(form)),
    ...(ocp.notice === undefined ? [] : [buildContextBlock(escapeText(ocp.notice, 1_000))]),
    ...buildSections(formatFormFooter(form, request.spec, wrong), { maxBlocks: 5 }),
  ];
  const buttons = { submit: refusal === undefined ? 'Ask for Approval' : 'Check Again', close: 'Cancel' };
  return {
    view: buildModal({ callbackId: FORM_CALLBACK_ID, blocks, ...buttons, notifyOnClose: true }),
    session: form,
  };
}

/** What people must set up once in a new OCP. */
function formatEmptyTargetWarnings({ ocp, newHosts }: TakeoverRequirements): string[] {
  const to = formatOcpName(ocp);
  const clocks = `⚠ ${to} compares the clocks of new hosts by ping. Does your network block ping? ${formatClockCheckAdvice(to)} first.`;
  return [
    `⚠ ${to} is new: set up its alert channels first (${to}, Alert Center), or nobody hears of alarms.`,
    ...(newHosts.length > 0 ? [clocks] : []),
  ];
}

const FILL_IN_HINT = 'Fill in what is empty, and press Ask for Approval.';
const CHECK_AGAIN_HINT = 'When that is mended, press Check Again. Or choose something else under To.';

/** Right above the button, where people look when the form comes back. */
function formatFormFooter(
  { targetError: refusal, migrations }: FormModel,
  spec: RequestSpec,
  wrong?: string,
): string[] {
  if (refusal !== undefined) return [];
  const again = wrong === undefined ? [] : [`🚫 *${escapeText(wrong, 1_000)}*`, FILL_IN_HINT];
  const stay = formatExcludedClusters(spec);
  const [first = '', ...others] = migrations.flat().map(({ cluster }) => formatClusterKey(cluster));
  const question = `Ask for ${others.length === 0 ? first : `the other ${others.length + 1}`}?`;
  return [...again, ...stay.slice(0, -1), ...stay.slice(-1).map((last) => `${last} ${question}`)];
}

function formatFormHeader({
  migrations,
  targetError: refusal,
  ocp,
  excluded,
  values: typed,
}: FormModel): string[] {
  const spec = { migrations: migrations.map((part) => part.map(({ cluster }) => cluster)), excluded };
  const all = spec.migrations.flat();
  const names = spec.migrations.map((part) => formatMigrationName(spec, part));
  const isRow = migrations.length > 1;
  const factsOf = ({ type, status, obVersion, hosts, ...cluster }: Cluster) =>
    compact([
      all.length > 1 && formatClusterName(spec, cluster),
      escapeText(`${type} · ${status}`, 40),
      obVersion && `OceanBase ${escapeText(obVersion, 40)}`,
      pluralize(hosts.length, 'host'),
    ]).join(' · ');
  // The reason is right above the button, which may be out of sight.
  const stay =
    excluded.length === 0 || refusal !== undefined
      ? []
      : [`Not ${formatClusterNames(spec, excluded)}: see the end of this form.`];
  const below = [...(isRow ? [names.join(' · ')] : all.map(factsOf)), ...stay];
  const what = isRow ? `${all.length} clusters` : names.join();
  if (refusal !== undefined) {
    const lead = `🚫 *${what} cannot move to ${formatOcpName(typed.target)} now.*`;
    return [`${lead} ${escapeText(refusal, 1_000)}`, CHECK_AGAIN_HINT, ...below];
  }
  const keep = isRow ? 'The databases keep running.' : 'The database keeps running.';
  const runs = all.every(({ status }) => status === 'RUNNING') ? ` ${keep}` : '';
  return [`✓ *${what} can move out of ${formatOcpName(ocp.name)} now.*${runs}`, ...below];
}

/** The standbys that must go first: with their primary, or alone. */
export function renderStandbyButtons(
  target: ClusterSelection,
  standbys: readonly ClusterIdentity[],
): Button[] {
  const alone = standbys.slice(0, 3).map((standby, at) => {
    const value = encodeSelection({ ocp: standby.ocp, clusters: [getClusterKey(standby)] });
    return buildButton(`Move Out ${getClusterKey(standby)}`, `${OPEN_FORM_ACTION_ID}.${at}`, value);
  });
  const canGoTogether = !target.withStandbys && standbys.some(({ ocp }) => ocp === target.ocp);
  const label = standbys.length === 1 ? 'Move Both' : 'Move All';
  const together = buildButton(
    label,
    `${OPEN_FORM_ACTION_ID}.both`,
    encodeSelection({ ...target, withStandbys: true }),
  );
  return canGoTogether ? [together, ...alone] : alone;
}

/** Reads the clusters of its modal again. A button has no room for 50 names. */
export const CHECK_AGAIN_ACTION_ID = `${OPEN_FORM_ACTION_ID}.again`;

/** Shown instead of the form. `text` is mrkdwn; `helps`: buttons beside Check Again, which is there only with them. */
export function renderNoticeModal(text: string, helps?: readonly Button[]): RenderedModal {
  const row =
    helps === undefined
      ? []
      : buildButtonRow([...helps, buildButton('Check Again', CHECK_AGAIN_ACTION_ID, 'again')]);
  return {
    view: buildModal({
      callbackId: FORM_CALLBACK_ID,
      blocks: [...buildSections(text.split('\n'), { maxBlocks: 5 }), ...row],
    }),
  };
}

/** Opens the form for all clusters that can go. Which ones is decided when it is pressed. */
export function renderSelectAllButton(ocp: string, count: number): Button {
  const all = count === 1 ? 'The one that can go' : `All ${count} that can go`;
  const label = count > MAX_CLUSTERS_PER_REQUEST ? `The next ${MAX_CLUSTERS_PER_REQUEST} of ${count}` : all;
  return buildButton(label, `${OPEN_FORM_ACTION_ID}.all`, encodeSelection({ ocp, withStandbys: true }));
}
