/** The list of open follow-ups, and the modals and replies of its buttons. */
import type { Button, KnownBlock } from '@slack/types';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { TrackedCluster } from '../../domain/follow-up/cluster-record.ts';
import type { CredentialImport } from '../../domain/follow-up/credential-import.ts';
import {
  type ClusterFollowUps,
  listFollowUpsByUrgency,
  type OpenFollowUp,
} from '../../domain/status/follow-up-status.ts';
import { buildButton, buildSection, buildSections, buildTextInput } from '../blocks/builders.ts';
import { formatCode } from '../blocks/mrkdwn.ts';
import { formatTime } from '../messages/dates.ts';
import {
  type FollowUpGroup,
  formatBackupScope,
  formatChecklistItem,
  formatFollowUpGroup,
  formatMarkedAsTakenOver,
  formatPreviousStrategy,
  getFollowUpIcon,
  groupFollowUps,
} from '../messages/follow-ups.ts';
import { formatCount, formatNames, selectPlural } from '../messages/lists.ts';
import type { ViewContext } from '../messages/view-context.ts';
import { BLOCKS_PER_IMPORT_ROW, formatImportLine, renderImportRow } from './credential-import.ts';

/** The action ID of Mark as Taken Over and Dismiss. The value is a cluster's ID, or `<ID>|<backup scope>`. */
const DISMISS_ACTION_ID = 'need.ask';
/** The action ID of Undo. The value is a tracked cluster's ID. */
export const UNDO_ACTION_ID = 'need.here';
/** The block ID of the input that asks which OCP has taken a cluster over. */
export const OCP_BLOCK_ID = 'ocp';

/** The title and submit button of the Mark as Taken Over modal. */
export const TAKEN_OVER_LABELS = { title: 'Mark as Taken Over', submit: 'Mark as Taken Over' } as const;
/** The title and submit button of the Dismiss modal. */
export const DISMISS_LABELS = { title: 'Dismiss Follow-Up', submit: 'Dismiss' } as const;

/** Further follow-ups are grouped and have no button. `/moveout status <cluster>` shows theirs. */
const MAX_ROWS = 15;
const MAX_UNDO_ROWS = 5;

/** Splits open follow-ups into rows with a button and groups without one. `count` is the number of lines. */
export function arrangeFollowUps(clusters: readonly ClusterFollowUps[]) {
  const followUps = listFollowUpsByUrgency(clusters);
  const rows = followUps.filter(({ followUp }) => followUp.kind !== 'first-backup').slice(0, MAX_ROWS);
  const groups = groupFollowUps(followUps.filter((item) => !rows.includes(item)));
  return { rows, groups, count: rows.length + groups.length };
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
    ...imports.slice(0, maxImportRows).flatMap(renderImportRow),
    ...buildSections(imports.slice(maxImportRows).map(formatImportLine), { maxBlocks: 2 }),
    ...takenOver.slice(-MAX_UNDO_ROWS).map(({ cluster }) => ({
      ...buildSection(formatMarkedAsTakenOver(cluster)),
      accessory: buildButton('Undo', UNDO_ACTION_ID, cluster.id),
    })),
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
  const accessory = renderButton(item);
  return { ...buildSection(formatGroup([item], context)), ...(accessory && { accessory }) };
}

function renderButton({ cluster, followUp }: OpenFollowUp): Button | undefined {
  if (followUp.kind === 'unmanaged')
    return buildButton(TAKEN_OVER_LABELS.title, DISMISS_ACTION_ID, cluster.id);
  if (!('strategy' in followUp)) return undefined;
  return buildButton(DISMISS_LABELS.submit, DISMISS_ACTION_ID, `${cluster.id}|${followUp.strategy.tenant}`);
}

/** Renders the content of the modal that asks which OCP has taken these clusters over. */
export function renderTakenOverPrompt(clusters: readonly TrackedCluster[]): KnownBlock[] {
  const names = formatNames(clusters.map(getClusterKey));
  const pronoun = selectPlural(clusters.length, 'this cluster', 'these clusters');
  return [
    buildSection(
      `Continue only if another OCP has already taken over ${names}.\nThis only records that fact and stops the reminders. It does not take over ${pronoun}, and it does not turn on monitoring or backups.`,
    ),
    buildTextInput({ id: OCP_BLOCK_ID, label: `Which OCP manages ${pronoun} now?`, max_length: 100 }),
  ];
}

/** Renders the content of the modal that dismisses the backup follow-up with the scope `scopeKey`. */
export function renderDismissPrompt(cluster: TrackedCluster, scopeKey: string): KnownBlock[] {
  const strategies = cluster.strategies.filter(({ tenant }) => tenant === scopeKey);
  return [
    `Moveout will stop reminding you about backups for ${formatBackupScope(cluster, scopeKey)}. This does not turn backups on.\nDismiss this follow-up only if backups are already set up or are no longer needed.`,
    ...strategies.map((strategy) => formatPreviousStrategy(cluster, strategy)),
  ].map(buildSection);
}

/** The reply to a click on a follow-up that has been resolved in the meantime. */
export const FOLLOW_UP_CLOSED_MESSAGE = 'This follow-up is no longer open.';

/** Formats the reply to Dismiss. */
export function formatDismissed(cluster: TrackedCluster, scopeKey: string): string {
  return `You dismissed the follow-up about backups for ${formatBackupScope(cluster, scopeKey)}.`;
}

/** Formats the reply to Undo. */
export function formatTakenOverUndone(cluster: TrackedCluster): string {
  return `${formatCode(getClusterKey(cluster))} is no longer marked as taken over. Run \`/moveout status\` to see its follow-ups.`;
}
