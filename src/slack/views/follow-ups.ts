/** The open follow-ups and their buttons, in lists and on a card. */
import type { Button, KnownBlock } from '@slack/types';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { TrackedCluster } from '../../domain/follow-up/cluster-record.ts';
import type { CredentialImport } from '../../domain/follow-up/credential-import.ts';
import { isBackupPending } from '../../domain/follow-up/follow-up.ts';
import type { FollowUpAction } from '../../domain/follow-up/follow-up-action.ts';
import type { FollowUpActionKind } from '../../domain/request/events.ts';
import {
  type ClusterFollowUps,
  listFollowUpsByUrgency,
  type OpenFollowUp,
} from '../../domain/status/follow-up-status.ts';
import { buildButton, buildButtonRow, buildSection, buildSections } from '../blocks/builders.ts';
import { formatMention } from '../blocks/mrkdwn.ts';
import { formatTime } from '../messages/dates.ts';
import { FOLLOW_UP_ACTION_TEXTS } from '../messages/follow-up-actions.ts';
import {
  type FollowUpGroup,
  formatChecklistItem,
  formatFollowUpGroup,
  formatFollowUpOpening,
  formatImportInstruction,
  formatImportItem,
  getFollowUpIcon,
  groupFollowUps,
  TAKEN_OVER_WARNING,
} from '../messages/follow-ups.ts';
import { formatCount } from '../messages/lists.ts';
import type { RequestView, ViewContext } from '../messages/view-context.ts';
import { encodeFollowUpValue, toFollowUpActionId } from '../wire-ids.ts';

/** Further follow-ups are grouped and have no button. `/moveout status <cluster>` shows theirs. */
const MAX_ROWS = 15;
const MAX_UNDO_ROWS = 5;
const BLOCKS_PER_IMPORT_ROW = 2;

/** Splits open follow-ups into rows with a button and groups without one. `count` is the number of follow-ups. */
export function arrangeFollowUps(clusters: readonly ClusterFollowUps[]) {
  const followUps = listFollowUpsByUrgency(clusters);
  const rows = followUps.filter(({ followUp }) => !isBackupPending(followUp)).slice(0, MAX_ROWS);
  const groups = groupFollowUps(followUps.filter((item) => !rows.includes(item)));
  return { rows, groups, count: followUps.length };
}

/** Renders the open follow-ups of these clusters, then `imports`, and the clusters that were marked as taken over. */
export function renderFollowUps(
  clusters: readonly ClusterFollowUps[],
  context: ViewContext,
  imports: readonly CredentialImport[] = [],
): KnownBlock[] {
  const { rows, groups, count: clusterCount } = arrangeFollowUps(clusters);
  const count = clusterCount + imports.length;
  // Imports get the blocks that more urgent follow-ups leave. The others have a button on their request's card.
  const maxImportRows = Math.floor((MAX_ROWS - rows.length) / BLOCKS_PER_IMPORT_ROW);
  const takenOver = clusters.filter(
    ({ cluster, followUps: open, ocp }) => cluster.externalOcp && open.length === 0 && !ocp,
  );
  return [
    ...(count === 0 ? [] : [buildSection(formatHeading(clusters, count, context))]),
    ...rows.map((item) => renderRow(item, context)),
    ...buildSections(
      groups.map((group) => formatGroup(group, context)),
      { maxBlocks: 5 },
    ),
    ...imports.slice(0, maxImportRows).flatMap((item) => renderImportRow(item, context)),
    ...buildSections(
      imports.slice(maxImportRows).map((item) => formatImportLine(item, context)),
      { maxBlocks: 2 },
    ),
    ...takenOver.slice(-MAX_UNDO_ROWS).map(renderUndoRow),
  ];
}

function formatHeading(clusters: readonly ClusterFollowUps[], count: number, context: ViewContext): string {
  const [oldest] = clusters
    .flatMap(({ followUps, observedAt }) => (followUps.length === 0 ? [] : (observedAt ?? [])))
    .sort((a, b) => a.getTime() - b.getTime());
  const checked = oldest === undefined ? '' : ` · Last checked ${formatTime(oldest, context)}`;
  return `*${formatCount(count, 'open follow-up')}*${checked}`;
}

function formatGroup(group: FollowUpGroup, context: ViewContext): string {
  const [first] = group;
  // Only the details say which tenants need a first backup.
  const text =
    first.followUp.kind === 'first-backup'
      ? formatChecklistItem(group, context)
      : formatFollowUpGroup(group, context, group.length);
  return `${getFollowUpIcon(first)} ${text}`;
}

function renderRow(item: OpenFollowUp, context: ViewContext): KnownBlock {
  const accessory = renderRowButton(item);
  const caution =
    item.followUp.kind === 'unmanaged'
      ? ` Run \`/moveout status ${item.cluster.request}\` for the details.\n${TAKEN_OVER_WARNING}`
      : '';
  return { ...buildSection(`${formatGroup([item], context)}${caution}`), ...(accessory && { accessory }) };
}

function renderRowButton({ cluster, followUp }: OpenFollowUp): Button | undefined {
  if (followUp.kind === 'unmanaged') return renderClusterButton('mark-taken-over', cluster);
  return 'strategy' in followUp
    ? renderClusterButton('dismiss-backups', cluster, followUp.strategy.scope)
    : undefined;
}

function renderUndoRow({ cluster }: ClusterFollowUps): KnownBlock {
  const { ocp = '', by = '' } = cluster.externalOcp ?? {};
  const report = FOLLOW_UP_ACTION_TEXTS['mark-taken-over'].report([getClusterKey(cluster)], ocp);
  return {
    ...buildSection(`${formatMention(by)} ${report}`),
    accessory: renderClusterButton('undo-taken-over', cluster),
  };
}

/** Renders a request's imports for its card. An import is the next step only if nothing else is left to do. */
export function renderCardImports(view: RequestView): KnownBlock[] {
  const { credentialImports, followUps, endedAt } = view.status;
  const isNextStep = endedAt !== undefined && followUps.length + credentialImports.length === 1;
  return credentialImports.map((item) => ({
    ...buildSection(
      `${isNextStep ? `*Next step:* ${formatFollowUpOpening(view)}\n` : '☐ '}${formatImportInstruction(item, view)}`,
    ),
    accessory: renderImportButton('complete-import', item),
  }));
}

/** An import is routine, so it has no warning icon. */
function formatImportLine(item: CredentialImport, context: ViewContext): string {
  return `☐ ${item.requestId}: ${formatImportItem(item, context)}`;
}

function renderImportRow(item: CredentialImport, context: ViewContext): KnownBlock[] {
  return [
    buildSection(formatImportLine(item, context)),
    ...buildButtonRow([
      renderImportButton('complete-import', item),
      renderImportButton('dismiss-import', item),
    ]),
  ];
}

function renderClusterButton(kind: FollowUpActionKind, { id, request }: TrackedCluster, detail = ''): Button {
  return renderButton({ kind, requestId: request, clusterIds: [id], detail });
}

function renderImportButton(
  kind: FollowUpActionKind,
  { requestId, clusters, ocp }: CredentialImport,
): Button {
  return renderButton({ kind, requestId, clusterIds: clusters.map(({ id }) => id), detail: ocp });
}

function renderButton(action: FollowUpAction): Button {
  return buildButton(
    FOLLOW_UP_ACTION_TEXTS[action.kind].label,
    toFollowUpActionId(action.kind),
    encodeFollowUpValue(action),
    action.kind === 'mark-taken-over' ? { style: 'danger' } : {},
  );
}
