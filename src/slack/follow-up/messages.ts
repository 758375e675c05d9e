/** Follow-up texts for the card, the thread, command responses and App Home. */

import { getClusterKey } from '../../domain/cluster/cluster.ts';
import { parseBackupScope } from '../../domain/follow-up/backup-scope.ts';
import type { TrackedCluster, TrackedStrategy } from '../../domain/follow-up/cluster-record.ts';
import type { FollowUp } from '../../domain/follow-up/follow-up.ts';
import type { Migration } from '../../domain/migration/history.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import type { ClusterFollowUps } from '../../domain/status/follow-up-status.ts';
import { escapeText, formatMention } from '../blocks/mrkdwn.ts';
import {
  formatClusterKey,
  formatClusterName,
  formatOcpName,
  MAX_LISTED_NAMES,
  type NamingScope,
} from '../messages/names.ts';
import type { RenderContext } from '../messages/render-context.ts';
import { formatTime } from '../messages/time.ts';

type UrgentFollowUpKind = Exclude<FollowUp['kind'], 'first-backup'>;

/** The text for each kind of follow-up, most urgent first. `place` is where to set up backups. */
const FOLLOW_UP_TEXTS: Readonly<
  Record<UrgentFollowUpKind, (names: string, ocps: string, place: string) => string>
> = {
  unmanaged: (names) =>
    `No OCP watches ${names}: alarms and backups are off. Press Take Over in the new OCP.`,
  'managed-twice': (names, ocps) =>
    `${ocps} both list ${names}. Choose the one that keeps it. In the console of the other one press Migrate Cluster, never Delete.`,
  'handoff-task-failed': (names) => `${names}.`,
  'shared-host': (names, ocps) => `Two OCPs manage one host. Move out of ${ocps}, too: ${names}.`,
  'backups-off': (names, _, place) => `Backups are off: ${names}. Set them up: ${place}.`,
  'location-unknown': (names, ocps) => `It is not known whether an OCP watches ${names}. Look into ${ocps}.`,
  'backups-unknown': (names, _, place) =>
    `It is not known whether backups are on: ${names}. Look there: ${place}.`,
};

/** A single follow-up, together with its cluster. */
export type CheckedFollowUp = ClusterFollowUps & { readonly followUp: FollowUp };

/** Returns one entry for each follow-up of each cluster. */
export function flattenFollowUps(clusters: readonly ClusterFollowUps[]): readonly CheckedFollowUp[] {
  return clusters.flatMap((checked) => checked.followUps.map((followUp) => ({ ...checked, followUp })));
}

/** Lists the tracked clusters whose most recent request is this one. */
export function listRequestClusters(
  { id }: MigrationRequest,
  { checkedClusters = [] }: RenderContext,
): readonly ClusterFollowUps[] {
  return checkedClusters.filter(({ cluster }) => cluster.request === id);
}

/** Lists the open follow-ups of a request, or of one of its migrations. */
export function listOpenFollowUps(
  request: MigrationRequest,
  context: RenderContext,
  migration?: Migration,
): readonly CheckedFollowUp[] {
  const matches = ({ cluster }: ClusterFollowUps) =>
    migration === undefined || migration.clusters.includes(getClusterKey(cluster));
  return flattenFollowUps(listRequestClusters(request, context).filter(matches));
}

/** Formats one line for all follow-ups of a kind, naming at most `maxNames` clusters. */
function formatFollowUpKind(
  kind: UrgentFollowUpKind,
  items: readonly CheckedFollowUp[],
  scope: NamingScope,
  context: RenderContext,
  maxNames: number,
): string[] {
  const matching = items.filter(({ followUp }) => followUp.kind === kind);
  if (matching.length === 0) return [];
  const hiddenCount = matching.length - maxNames;
  const names = matching.map(({ cluster, followUp }) => {
    if (followUp.kind === 'handoff-task-failed')
      return formatHandOff(cluster, formatClusterName(scope, cluster));
    if (followUp.kind === 'shared-host')
      return `${escapeText(followUp.neighbor)} (shares it with ${formatClusterName(scope, cluster)})`;
    const since =
      kind === 'unmanaged' && cluster.leftAt ? ` (since ${formatTime(cluster.leftAt, context)})` : '';
    return formatWithTenant(formatClusterName(scope, cluster), getFollowUpTenant(followUp)) + since;
  });
  const ocpNames = formatFollowUpOcps(matching);
  const shownNames = [...names.slice(0, maxNames), ...(hiddenCount > 0 ? [`${hiddenCount} more`] : [])].join(
    ', ',
  );
  const [tenant, ...others] = matching.map(({ followUp }) => getFollowUpTenant(followUp));
  const tenantPath =
    tenant && parseBackupScope(tenant).kind === 'tenant' && others.length === 0
      ? ` > ${escapeText(tenant, 80)}`
      : '';
  return [FOLLOW_UP_TEXTS[kind](shownNames, ocpNames, `${ocpNames}, Backup & Recovery${tenantPath}`)];
}

function formatFollowUpOcps(items: readonly CheckedFollowUp[]): string {
  const ocps = items.flatMap(({ cluster, ocp, followUp }) => {
    if (followUp.kind === 'shared-host') return cluster.source;
    return followUp.kind === 'managed-twice' ? followUp.ocps : (ocp ?? []);
  });
  return [...new Set(ocps)].map(formatOcpName).join(' and ') || 'each OCP';
}

const filterFirstBackups = (items: readonly CheckedFollowUp[]) =>
  items.filter(({ followUp }) => followUp.kind === 'first-backup');

/** Formats the instruction to start a first backup, with a line for each tenant that needs one. */
export function formatFirstBackups(items: readonly CheckedFollowUp[], scope: NamingScope): string[] {
  const matching = filterFirstBackups(items);
  if (matching.length === 0) return [];
  const tenantText = matching.length === 1 ? 'this tenant' : `each of these ${matching.length} tenants`;
  const instruction = `Backups run only after a first one. In ${formatFollowUpOcps(matching)}, Backup & Recovery, press Back Up Now for ${tenantText}:`;
  const names = matching.map(
    ({ cluster, followUp }) =>
      `◦ ${formatWithTenant(formatClusterName(scope, cluster), getFollowUpTenant(followUp))}`,
  );
  return [[instruction, ...names].join('\n')];
}

/** `Grace finishes the move of billing by hand: task 1001 in OCP hz has failed` */
function formatHandOff({ handoff, source }: TrackedCluster, name: string): string {
  const { by = '', task } = handoff ?? {};
  const reason = task === undefined ? '' : `: task ${task} in ${formatOcpName(source)} has failed`;
  return `${formatMention(by)} finishes the move of ${name} by hand${reason}`;
}

const URGENT_FOLLOW_UP_KINDS = Object.keys(FOLLOW_UP_TEXTS) as UrgentFollowUpKind[];

/** Formats a request's follow-ups for the card, one line per kind. */
export function formatFollowUpSummary(request: MigrationRequest, context: RenderContext): string[] {
  const items = listOpenFollowUps(request, context);
  const count = filterFirstBackups(items).length;
  const needText = count === 1 ? 'tenant needs' : 'tenants need';
  return [
    ...URGENT_FOLLOW_UP_KINDS.flatMap((kind) =>
      formatFollowUpKind(kind, items, request.spec, context, MAX_LISTED_NAMES),
    ),
    ...(count === 0 ? [] : [`${count} ${needText} a first backup: the thread says which.`]),
  ];
}

/** Formats a request's follow-ups in full, with every name and the previous backup strategies. */
export function formatFollowUpDetails(request: MigrationRequest, context: RenderContext): string[] {
  const { spec } = request;
  const items = listOpenFollowUps(request, context);
  const previousStrategies = items.flatMap(({ cluster, followUp }) => {
    const affected = 'strategy' in followUp && followUp.kind !== 'first-backup' ? [followUp.strategy] : [];
    const lost = followUp.kind === 'unmanaged' ? cluster.strategies : affected;
    return lost.map((strategy) =>
      formatPreviousStrategy(strategy, formatWithTenant(formatClusterName(spec, cluster), strategy.tenant)),
    );
  });
  const urgentLines = URGENT_FOLLOW_UP_KINDS.flatMap((kind) =>
    formatFollowUpKind(kind, items, spec, context, items.length),
  );
  return [...urgentLines, ...previousStrategies, ...formatFirstBackups(items, spec)];
}

/** Formats one row per follow-up, except for first backups. */
export function formatFollowUpRows(
  items: readonly CheckedFollowUp[],
  scope: NamingScope,
  context: RenderContext,
) {
  return items.flatMap((item) => {
    const { kind } = item.followUp;
    return kind === 'first-backup'
      ? []
      : { item, text: formatFollowUpKind(kind, [item], scope, context, 1).join() };
  });
}

function getFollowUpTenant(followUp: FollowUp): string | undefined {
  return 'strategy' in followUp ? followUp.strategy.tenant : undefined;
}

/** Appends a backup scope to a cluster name, as in `loyalty (tenant points)` or `shop (every tenant)`. */
export function formatWithTenant(name: string, tenant = ''): string {
  const { kind } = parseBackupScope(tenant);
  return kind === 'cluster'
    ? name
    : `${name} (${kind === 'tenant' ? 'tenant ' : ''}${escapeText(tenant, 80)})`;
}

/** Describes a cluster's previous backup strategy, and why the OCP rejected it if it did. */
export function formatPreviousStrategy(
  { summary = 'what you wrote down', rejection = '' }: TrackedStrategy,
  subject = 'It',
): string {
  return `${subject} had these backups: ${escapeText(summary, 400)}. ${escapeText(rejection, 300)}`.trim();
}

/** Says which OCP manages a cluster according to a user, and who said so. */
export function formatManagedElsewhere(cluster: TrackedCluster): string {
  const { ocp = '', by = '' } = cluster.externalOcp ?? {};
  return `${formatClusterKey(cluster)} is in ${escapeText(ocp, 100)}, says ${formatMention(by)}`;
}
