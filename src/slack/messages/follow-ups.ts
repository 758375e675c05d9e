/** The wording of follow-ups, of the checklist after a migration, and of the daily reminder. */

import { getClusterKey } from '../../domain/cluster/cluster.ts';
import { parseBackupScope } from '../../domain/follow-up/backup-scope.ts';
import type {
  BackupObstacle,
  TrackedCluster,
  TrackedStrategy,
} from '../../domain/follow-up/cluster-record.ts';
import type { CredentialImport } from '../../domain/follow-up/credential-import.ts';
import { areBackupsOff, type FollowUp, isBackupPending, isChore } from '../../domain/follow-up/follow-up.ts';
import type { RequestSpec } from '../../domain/request/events.ts';
import { WAIT_LIMIT_MINUTES } from '../../domain/status/advice.ts';
import type { NamedCluster } from '../../domain/status/cluster-status.ts';
import { getClusterLabel } from '../../domain/status/cluster-status.ts';
import type { OpenFollowUp } from '../../domain/status/follow-up-status.ts';
import type { ManualStep } from '../../domain/status/manual-steps.ts';
import { isAtRisk, listUnsettledClusters } from '../../domain/status/status.ts';
import { groupBy } from '../../lib/grouping.ts';
import {
  compact,
  escapeText,
  formatCode,
  formatMention,
  formatPlainName,
  type TextParts,
} from '../blocks/mrkdwn.ts';
import { formatTimeAgo } from './dates.ts';
import { formatFailure } from './failures.ts';
import { FOLLOW_UP_ACTION_TEXTS, formatScopeOf } from './follow-up-actions.ts';
import { PHASE_ICONS, SEVERITY_ICONS } from './icons.ts';
import { formatHosts, formatOcpLink, formatTaskLink } from './links.ts';
import {
  formatCount,
  formatNameOrCount,
  formatNames,
  formatOcps,
  joinItems,
  MAX_LIST_LENGTH,
  selectPlural,
} from './lists.ts';
import {
  DELETE_WARNING,
  formatActNow,
  formatCanWait,
  formatManualOwner,
  formatSteps,
  listReleaseSteps,
  OLD_RECORD_WARNING,
} from './next-step.ts';
import { formatProblemEnd } from './problems.ts';
import type { Reply } from './reply.ts';
import type { RequestView, ViewContext } from './view-context.ts';

/** With a `spec`, clusters are named as on that request's card. Without one, they are named by their keys. */
export type FollowUpContext = ViewContext & { readonly spec?: RequestSpec };

/** Follow-ups of one kind that share their next step, and therefore their line. */
export type FollowUpGroup = readonly [OpenFollowUp, ...OpenFollowUp[]];

type Kind = FollowUp['kind'];

/** What the catalog needs to know about a group. */
interface GroupFacts<K extends Kind> {
  /** The group's first follow-up and its cluster. */
  readonly followUp: FollowUp & { readonly kind: K };
  readonly cluster: TrackedCluster;
  /** The names of the group's clusters, formatted, and their number. */
  readonly names: string;
  readonly count: number;
  /** The tenants or clusters whose backups it concerns, formatted. */
  readonly scopes: string;
  /** The managing OCP, formatted. */
  readonly ocp: string;
  readonly context: FollowUpContext;
}

const CATALOG: { readonly [K in Kind]: (facts: GroupFacts<K>) => string } = {
  'managed-twice': ({ followUp, names, count, context }) =>
    `${names} ${selectPlural(count, 'is', 'are')} managed by both ${formatOcps(followUp.ocps)}.\n${DELETE_WARNING}\n${formatSteps(listReleaseSteps(followUp.ocps, context))}`,
  unmanaged({ cluster: { leftAt }, names, count, context }) {
    const impact =
      count === 1 && leftAt !== undefined
        ? `has had no monitoring or backups since ${formatTimeAgo(leftAt, context)}`
        : `${selectPlural(count, 'has', 'have')} no monitoring or backups`;
    return `${names} ${impact}. Check in every OCP that no takeover is running or has succeeded. If one has failed in ${formatOcpLink(context.spec?.target, context)}, fix its cause and retry that task. Otherwise, open Clusters there and click Take over Cluster.\n${DELETE_WARNING}`;
  },
  'handoff-task-failed': ({ cluster: { handoff, source }, names, context }) =>
    handoff?.task === undefined
      ? `The move-out of ${names} may still be running, and would leave it without an OCP. Check ${formatTaskLink({ ocp: source }, context)}, and take the cluster over once that has finished.`
      : `A failed task still blocks ${names}. Retry or roll back ${formatTaskLink({ ocp: source, id: handoff.task }, context)}.`,
  'location-unknown'({ names, context }) {
    const links = Object.keys(context.consoles ?? {}).map((ocp) => formatOcpLink(ocp, context));
    return `Moveout cannot tell whether an OCP manages ${names}. Check under Clusters in ${joinItems(links) || 'each OCP'}.`;
  },
  'backups-off': ({ scopes, ocp }) =>
    `Backups are off for ${scopes}. Set them up in ${ocp} under Backup & Recovery.`,
  'shared-host': ({ followUp, cluster, names, context }) => {
    const neighbor = formatCode(findNeighborLabel(followUp.neighbor, context));
    return `${neighbor} shares a host with ${names}, so two OCPs now manage that host. Migrate ${neighbor} out of OCP ${cluster.source} next.`;
  },
  'backups-unknown': ({ scopes, ocp }) =>
    `Moveout cannot tell whether backups are on for ${scopes}. Check them in ${ocp} under Backup & Recovery.`,
  'first-backup': ({ scopes, ocp }) =>
    `A first backup is needed for ${scopes} before scheduled backups can run. In ${ocp}, open Backup & Recovery and click Back Up Now.`,
  'backup-pending': ({ scopes, ocp }) =>
    `Moveout is waiting for ${ocp} to finish the first backup of ${scopes}. This needs no action.`,
};

/** Groups follow-ups that can share a line, keeping their order. */
export function groupFollowUps(followUps: readonly OpenFollowUp[]): FollowUpGroup[] {
  return groupBy(followUps, (item) => [item.followUp.kind, getGroupDiscriminator(item)]);
}

function getGroupDiscriminator({ cluster, ocp, followUp }: OpenFollowUp): unknown {
  if (followUp.kind === 'managed-twice') return followUp.ocps;
  if (followUp.kind === 'shared-host') return [followUp.neighbor, cluster.source];
  return followUp.kind === 'handoff-task-failed' ? cluster.id : ocp;
}

/** Formats a group as one line without a bullet: what is missing, and what to do about it. */
export function formatFollowUpGroup(
  group: FollowUpGroup,
  context: FollowUpContext,
  maxNames = MAX_LIST_LENGTH,
): string {
  const [{ followUp, cluster, ocp }] = group;
  const labels = [...new Set(group.map((item) => getLabel(item.cluster, context)))];
  const names = formatNames(labels, maxNames);
  const line = applyCatalog(followUp.kind, {
    followUp,
    cluster,
    names,
    count: labels.length,
    scopes: formatGroupScopes(group, names, context),
    ocp: ocp === undefined ? 'the managing OCP' : formatOcpLink(ocp, context),
    context,
  });
  // A request's own messages name the owner in their next step.
  const owner = context.spec === undefined && group.length === 1 && !isChore(followUp) && cluster.handoff?.by;
  return owner
    ? `${formatMention(owner)} is finishing this migration manually, so ask them first. ${line}`
    : line;
}

function applyCatalog<K extends Kind>(kind: K, facts: GroupFacts<K>): string {
  return CATALOG[kind](facts);
}

/** Formats follow-ups in their given order, one line per group and without bullets. */
export function formatFollowUpLines(followUps: readonly OpenFollowUp[], context: FollowUpContext): string[] {
  return groupFollowUps(followUps).map((group) => formatFollowUpGroup(group, context));
}

/** Formats a request's pending first backups as lines with their icon. */
export function formatPendingBackups(view: RequestView): string[] {
  return formatFollowUpLines(view.status.pendingBackups, view).map(
    (line) => `${PHASE_ICONS.running} ${line}`,
  );
}

export function getFollowUpIcon({ followUp }: OpenFollowUp): string {
  if (isBackupPending(followUp)) return PHASE_ICONS.running;
  return SEVERITY_ICONS[followUp.kind === 'managed-twice' ? 'critical' : 'warning'];
}

function getLabel(cluster: NamedCluster, { spec }: Pick<FollowUpContext, 'spec'>): string {
  return spec === undefined ? getClusterKey(cluster) : getClusterLabel(spec, cluster);
}

function findNeighborLabel(key: string, context: FollowUpContext): string {
  const neighbor = context.spec?.migrations.flat().find((cluster) => getClusterKey(cluster) === key);
  return neighbor === undefined ? key : getLabel(neighbor, context);
}

/** A line names this many tenants. It counts them if there are more. */
const MAX_NAMED_TENANTS = 2;

function formatGroupScopes(group: FollowUpGroup, clusterNames: string, context: FollowUpContext): string {
  const items = group.flatMap(({ cluster, followUp }) =>
    'strategy' in followUp ? { cluster, key: followUp.strategy.scope } : [],
  );
  if (items.length > MAX_NAMED_TENANTS && items.every(({ key }) => parseBackupScope(key).kind === 'tenant'))
    return `${formatCount(items.length, 'tenant')} of ${clusterNames}`;
  return joinItems(items.map(({ cluster, key }) => formatBackupScope(cluster, key, context)));
}

/** Names what a backup strategy applies to, such as ``tenant `points` of `loyalty` ``. */
export function formatBackupScope(
  cluster: NamedCluster,
  scopeKey: string,
  context: Pick<FollowUpContext, 'spec'> = {},
): string {
  return formatScopeOf(getLabel(cluster, context), scopeKey);
}

const BACKUP_OBSTACLES: Readonly<Record<BackupObstacle, string>> = {
  'separate-log-storage': 'Moveout cannot recreate a strategy with separate log storage.',
  'storage-key-missing': "Its storage key must be entered in OCP's console.",
  'ocp-too-old': 'Before OCP V4.3.2, tenant strategies can only be created in the console.',
  'not-ready': 'OCP was not ready when Moveout tried to recreate this strategy.',
};

/** Describes the backup strategy that a cluster or tenant had, and why the new OCP rejected it if it did. */
export function formatPreviousStrategy(
  cluster: NamedCluster,
  { scope, summary, rejection, obstacle }: TrackedStrategy,
  context: Pick<FollowUpContext, 'spec'> = {},
): string {
  const subject = formatBackupScope(cluster, scope, context);
  return compact([
    summary === undefined
      ? `Moveout could not read the previous backup strategy for ${subject}.`
      : `Previous backup strategy for ${subject}: ${escapeText(summary, 400)}.`,
    rejection !== undefined && escapeText(rejection, 300),
    obstacle !== undefined && BACKUP_OBSTACLES[obstacle],
  ]).join(' ');
}

/**
 * Formats the full checklist of a request: the follow-ups, the manual steps, and then the pending backups.
 * Items have no bullet. An item's details, such as previous backup strategies, follow it on further lines.
 */
export function formatChecklistLines(view: RequestView): string[] {
  const { followUps, pendingBackups, credentialImports, manualSteps } = view.status;
  return [
    ...groupFollowUps(followUps).map((group) => formatChecklistItem(group, view)),
    ...credentialImports.map((item) => formatImportItem(item, view)),
    ...manualSteps.map((step) => formatManualStep(step, view)),
    ...formatFollowUpLines(pendingBackups, view),
  ];
}

/** Formats a group with all of its names, followed by its details on further lines. */
export function formatChecklistItem(group: FollowUpGroup, context: FollowUpContext): string {
  return appendDetails(formatFollowUpGroup(group, context, group.length), listGroupDetails(group, context));
}

const appendDetails = (line: string, details: readonly string[]) =>
  [line, ...details.map((detail) => `      • ${detail}`)].join('\n');

function listGroupDetails(group: FollowUpGroup, context: FollowUpContext): string[] {
  return group.flatMap(({ cluster, followUp }) => {
    if (followUp.kind === 'unmanaged')
      return cluster.strategies.map((strategy) => formatPreviousStrategy(cluster, strategy, context));
    if (!('strategy' in followUp)) return [];
    if (followUp.kind !== 'first-backup') return formatPreviousStrategy(cluster, followUp.strategy, context);
    const { scope, firstBackup } = followUp.strategy;
    const tenant = formatBackupScope(cluster, scope, context);
    if (firstBackup === undefined) return group.length > MAX_NAMED_TENANTS ? `Back up ${tenant}.` : [];
    const result =
      formatFailure(firstBackup.rejection) ||
      'OCP lists no running backup, and no successful one since the move-out.';
    return `Moveout tried to start a backup of ${tenant}. ${result}`;
  });
}

function formatManualStep(step: ManualStep, view: RequestView): string {
  const source = formatOcpLink(view.status.source, view);
  const target = formatOcpLink(view.status.target, view);
  const nameHosts = (hosts: readonly string[]) =>
    `${selectPlural(hosts.length, 'host', 'hosts')} ${formatHosts(hosts, view.spec.migrations.flat())}`;
  switch (step.kind) {
    case 'verify-backup-storage':
      return appendDetails(
        `Some backup strategies were restored from an earlier migration. In ${target}, open Backup & Recovery and check that they still use the right storage.`,
        step.strategies.map(({ cluster, strategy }) => formatPreviousStrategy(cluster, strategy, view)),
      );
    case 'move-obproxies':
      return `Move ${selectPlural(step.proxies.length, 'OBProxy', 'OBProxies')} ${formatNames(step.proxies)} from ${source} to ${target}. Choose a quiet hour, because this restarts OBProxy and interrupts connections. First check ${formatCode(`/moveout status ${view.status.source}`)} for other clusters that must move at the same time.`;
    case 'stale-record':
      return formatStaleRecordAdvice(step.ocp, [step.cluster]);
    case 'delete-hosts':
      return `Before the takeover, open Hosts in ${source} and delete ${nameHosts(step.hosts)} from the inventory. The servers keep running.`;
    case 'retain-hosts': {
      const pronoun = selectPlural(step.hosts.length, 'this host', 'these hosts');
      return `${source} ${step.isUncertain ? 'may still list' : 'still lists'} ${nameHosts(step.hosts)}. Do not delete ${pronoun} from ${source}'s inventory, because ${target} could then lose its connection to ${pronoun}.`;
    }
  }
}

/** Names the records that unfinished takeovers have left in an OCP. `clusters` are keys. */
export function formatStaleRecordAdvice(ocp: string, clusters: readonly string[]): string {
  return `Under Clusters, OCP ${ocp} still lists ${formatNames(clusters)} as Taking Over. That record is left over from an unfinished takeover, and must not be migrated. Ask OceanBase support how to clear it.\n${OLD_RECORD_WARNING}`;
}

/** Opens the next step for a request's follow-ups: who must act, and when. */
export function formatFollowUpOpening(view: RequestView): string {
  const unsettled = listUnsettledClusters(view.status);
  const mayBeMovingOut = view.status.followUps.some(
    ({ cluster, followUp }) => followUp.kind === 'handoff-task-failed' && cluster.handoff?.task === undefined,
  );
  const isUrgent = mayBeMovingOut || unsettled.some(isAtRisk);
  const owner = formatManualOwner(unsettled, view);
  if (owner !== undefined)
    return `${owner} ${isUrgent ? `*Ask them now.* If they do not answer within ${WAIT_LIMIT_MINUTES} minutes, it is your job.` : 'This *can wait* for them.'}`;
  if (isUrgent) return formatActNow(view);
  return formatCanWait(view, formatChoreCost(view));
}

function formatChoreCost({ status: { followUps } }: RequestView): string {
  if (followUps.some(({ followUp }) => areBackupsOff(followUp)))
    return 'Until then, *these backups do not run*, so do not wait past the next morning.';
  if (followUps.some(({ followUp }) => 'strategy' in followUp))
    return 'Until then, these backups may be off.';
  return followUps.length > 0
    ? 'Until then, two OCPs share a host.'
    : 'Until then, OCP lacks the exported passwords.';
}

/** Formats the next step for the clusters that are not safely in one OCP after their migration; empty if all are. */
export function formatUnsettledLines(view: RequestView): string[] {
  const followUps = view.status.followUps.filter(({ followUp }) => !isChore(followUp));
  return followUps.length === 0
    ? []
    : [
        `*Next step:* ${formatFollowUpOpening(view)}`,
        ...formatFollowUpLines(followUps, view),
        ...formatTakeoverNeeds(view),
      ];
}

/** The consequence of the red button next to an unmanaged cluster. */
export const TAKEN_OVER_WARNING = `${SEVERITY_ICONS.warning} *The red button does not fix this.* It only stops all reminders. Click it only after a takeover in an OCP that Moveout cannot see.`;

/** Says who has what a takeover in the console needs; empty if no cluster awaits one. */
export function formatTakeoverNeeds({ status, spec }: RequestView): string[] {
  if (!status.followUps.some(({ followUp }) => followUp.kind === 'unmanaged')) return [];
  const ocp = status.target === undefined ? ', and for the new OCP. Do not guess the OCP' : '';
  return [`Ask ${formatMention(spec.requester)} for the \`root@sys\` and \`proxyro@sys\` passwords${ocp}.`];
}

/** Formats a mention about follow-ups. `impact` starts its headline, and the names of their clusters end it. */
function formatFollowUpAlert(
  followUps: readonly OpenFollowUp[],
  view: RequestView,
  { prefix, impact, remarks = [] }: { prefix: string; impact: string; remarks?: TextParts },
): Reply {
  const labels = [...new Set(followUps.map(({ cluster }) => getLabel(cluster, view)))];
  return {
    text: compact([
      `${prefix} *${impact} ${formatNames(labels, 3)}*`,
      `*Next step:* ${formatFollowUpOpening({ ...view, status: { ...view.status, followUps } })}`,
      ...formatFollowUpLines(followUps, view),
      ...remarks,
    ]).join('\n'),
    notification: `${prefix} ${impact} ${joinItems(labels.map(formatPlainName), 3)}`,
  };
}

/** Formats the alert about `managed-twice` follow-ups, addressed to the formatted `mentions`. */
export function formatManagedTwiceAlert(
  followUps: readonly OpenFollowUp[],
  view: RequestView,
  mentions: string,
): Reply {
  return formatFollowUpAlert(followUps, view, {
    prefix: `${SEVERITY_ICONS.critical} ${mentions}`,
    impact: 'Two OCPs manage',
  });
}

/** Formats the all-clear for {@link formatManagedTwiceAlert}. */
export function formatManagedTwiceEnd(clusters: readonly NamedCluster[], view: RequestView): string {
  const names = formatNames(clusters.map((cluster) => getLabel(cluster, view)));
  return `${PHASE_ICONS.completed} ${formatProblemEnd({ code: 'managed-twice' }, names)}`;
}

/** Formats the mention about the clusters whose backups are off. */
export function formatBackupsOffAlert(view: RequestView, mentions: string, quietHours: number): Reply {
  const { followUps, pendingBackups, endedAt } = view.status;
  const affected = followUps.filter(({ followUp }) => areBackupsOff(followUp));
  const mayFindMore = endedAt === undefined || pendingBackups.length > 0;
  return formatFollowUpAlert(affected, view, {
    prefix: `${SEVERITY_ICONS.warning} ${mentions}`,
    impact: 'Backups are off in',
    remarks: [
      'The details are under *Follow-ups* in this thread.',
      mayFindMore &&
        `For the next ${quietHours} hours, Moveout adds further clusters there without notifying you.`,
    ],
  });
}

/** The most lines that a reminder repeats. The checklist in the same thread has all of them. */
const MAX_REMINDER_LINES = 3;

/** Formats the daily reminder about a request's open follow-ups and `imports`, addressed to the formatted `mentions`. */
export function formatDailyReminder(
  view: RequestView,
  mentions: string,
  imports: readonly CredentialImport[] = [],
): Reply {
  const { followUps, severity } = view.status;
  const icon = SEVERITY_ICONS[severity === 'critical' ? 'critical' : 'warning'];
  const lines = [
    ...formatFollowUpLines(followUps, view),
    ...imports.map((item) => formatImportInstruction(item, view)),
  ];
  const count = followUps.length + imports.length;
  const notification = `${icon} ${mentions} Reminder: ${formatCount(count, 'follow-up')} ${selectPlural(count, 'is', 'are')} still open.`;
  const text = compact([
    notification,
    `*Next step:* ${formatFollowUpOpening(view)}`,
    ...lines.slice(0, MAX_REMINDER_LINES).map((line) => `☐ ${line}`),
    lines.length > MAX_REMINDER_LINES && 'Run `/moveout status` to see the rest.',
  ]).join('\n');
  return { text, notification };
}

/** Formats the only reminder about a request's credential imports, for when nothing else is open. */
export function formatImportReminder(view: RequestView): Reply {
  const notification = `${formatMention(view.spec.requester)} Only the credential import is left.`;
  const text = [
    `${notification} When you have finished it, click *${FOLLOW_UP_ACTION_TEXTS['complete-import'].label}* on the card. This is the only reminder.`,
    ...view.status.credentialImports.map((item) => `☐ ${formatImportInstruction(item, view)}`),
  ].join('\n');
  return { text, notification };
}

/** Formats the all-clear that ends the daily reminders. A credential import may still be open. */
export function formatFollowUpsResolved(clusters: readonly NamedCluster[], view: RequestView): string {
  const allClear = view.status.credentialImports.length === 0 ? 'No follow-ups are open. ' : '';
  const names = formatNames(clusters.map((cluster) => getLabel(cluster, view)));
  return `${PHASE_ICONS.completed} ${allClear}${names} ${selectPlural(clusters.length, 'is', 'are')} monitored and backed up as before.`;
}

/** Formats the instruction for a credential import in one sentence. */
export function formatImportInstruction(
  { clusters, ocp }: CredentialImport,
  context: Pick<FollowUpContext, 'spec' | 'consoles'> = {},
): string {
  const names = formatNameOrCount(clusters.map((cluster) => getLabel(cluster, context)));
  return `Import the credentials of ${names} into ${formatOcpLink(ocp, context)} under Credential Management.`;
}

/** Formats the instruction for a credential import, and says who has the files. */
export function formatImportItem(
  item: CredentialImport,
  context: Pick<FollowUpContext, 'spec' | 'consoles'> = {},
): string {
  const requester = formatMention(item.requester);
  const { files, isExportedInConsole, source } = item;
  return compact([
    formatImportInstruction(item, context),
    isExportedInConsole && `${requester} exported them in OCP ${source}'s console.`,
    files.length > 0 &&
      `${requester} received ${formatNames(files)} by direct message, and has the encryption key.`,
  ]).join(' ');
}
