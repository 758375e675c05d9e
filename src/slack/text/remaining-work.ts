/** The tasks and warnings with which a card or a reply names what is left to do. The checklist has the instructions. */

import { uniq } from 'es-toolkit';
import { CLUSTER_SCOPE, parseBackupScope } from '../../domain/backup/backup-scope.ts';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { HostRef } from '../../domain/cluster/cluster-spec.ts';
import { listSpecHosts } from '../../domain/cluster/spec-hosts.ts';
import type { FollowUpKind } from '../../domain/events/follow-up-ref.ts';
import type { FollowUp } from '../../domain/follow-up/follow-up.ts';
import { isRoutine } from '../../domain/follow-up/follow-up-rules.ts';
import { isAboutProxy, listAffectedProxies } from '../../domain/status/proxy-status.ts';
import {
  listAffectedClusters,
  listPlacementFollowUps,
  type RequestStatus,
} from '../../domain/status/status.ts';
import { groupBy } from '../../lib/grouping.ts';
import { formatAffected } from './follow-up-names.ts';
import { type FollowUpGroup, formatFollowUpGroup, groupFollowUps, needsChecklist } from './follow-ups.ts';
import { describeLeftHosts } from './hosts.ts';
import { formatClusters, formatCount, formatNames, selectPlural } from './lists.ts';
import { compact } from './mrkdwn.ts';
import { DELETE_WARNING } from './next-step.ts';
import { describeProxyRisks, describeRecordRisk, listProxyTasks } from './proxies.ts';
import { listTakingOverWarnings } from './takeover-records.ts';
import type { RequestView } from './view-context.ts';
import type { Warning } from './warning.ts';

const MAX_NAMES = 3;

/** Lists a card's tasks, without bullets. If the thread has no checklist, they keep their instructions. */
export function listCardTasks(view: RequestView): string[] {
  if (needsChecklist(view.status)) return listBriefTasks(view);

  return groupFollowUps(view.status.followUps).flatMap((group) =>
    isAboutProxy(group[0]) ? formatProxyTasks(group, view.status) : formatFollowUpGroup(group, view),
  );
}

/** Names every open follow-up with its condition, without bullets. Without a checklist, an OBProxy keeps its steps. */
export function listBriefTasks({ status }: RequestView): string[] {
  return groupBriefs(status.followUps, status).flatMap((group) => formatBriefs(group, status));
}

/** Names some follow-ups on the card of an open request, where each is followed by its own warnings. */
export function formatFollowUpBriefs({ status }: RequestView, followUps: readonly FollowUp[]): string[] {
  return groupBriefs(followUps, status).flatMap((group) => [
    ...formatBriefs(group, status).map((brief) => `☐ ${brief}`),
    ...listTaskWarnings(group[0], status),
  ]);
}

/** A brief names no OCP, so it covers the follow-ups of its kind in all of them. */
function groupBriefs(followUps: readonly FollowUp[], status: RequestStatus): FollowUpGroup[] {
  return groupBy(followUps, (followUp) => [followUp.kind, isHandOffInSource(followUp, status)]);
}

function isHandOffInSource(followUp: FollowUp, status: RequestStatus): boolean {
  return followUp.kind === 'hand-off' && listPlacementFollowUps(status).includes(followUp);
}

/** Lists the follow-ups of the clusters that need a takeover, even if an unreadable OCP hides where they are. */
function listTakeovers({ followUps }: RequestStatus): FollowUp[] {
  return followUps.filter(({ kind, awaitsTakeover }) => kind === 'unmanaged' || awaitsTakeover);
}

function isBeforeTakeover(followUp: FollowUp, status: RequestStatus): boolean {
  return listTakeovers(status).some(({ cluster }) => cluster === followUp.cluster);
}

/** Only the checklist says where an OBProxy's steps are, so without one its task must. */
function formatProxyTasks(followUps: readonly FollowUp[], status: RequestStatus): string[] {
  const tasks = listProxyTasks(listAffectedProxies(status, followUps), status);
  return tasks.map(({ brief, instructions }) => (needsChecklist(status) ? brief : instructions));
}

function formatBriefs(group: FollowUpGroup, status: RequestStatus): string[] {
  const [first] = group;
  if (first.kind === 'obproxy-move') return formatProxyTasks(group, status);

  const names = formatBriefNames(group, status);
  const awaitsTakeover = group.some((followUp) => isBeforeTakeover(followUp, status));
  const briefs: Readonly<Record<typeof first.kind, string>> = {
    'managed-twice': `Leave ${names} in only one OCP.`,
    unmanaged: `Take over ${names}${status.moveOutResult?.isAsApproved ? ' in the new OCP' : ''}.`,
    'location-unknown': `Find out which OCP manages ${names}.`,
    'backups-off': `Turn on backups for ${names}.`,
    'backup-setup': `Set up the backups of ${names}${awaitsTakeover ? ' after the takeover' : ''}.`,
    'first-backup': `Start the first backup of ${names}.`,
    'backup-check': `Check the next backup of ${names}.`,
    'backups-unknown': `Find out whether backups are on for ${names}.`,
    'hand-off': isHandOffInSource(first, status)
      ? `Finish the manual migration of ${names}.`
      : `Confirm that the manual migration of ${names} is finished.`,
    'credential-import':
      status.clusters.length > 1 ? `Import the credentials of ${names}.` : 'Import the credentials.',
  };
  return [briefs[first.kind]];
}

/** Counts the clusters of routine work, and names a cluster only once if its tenants are affected too. */
function formatBriefNames(group: FollowUpGroup, status: RequestStatus): string {
  const clusters = listAffectedClusters(status, group);
  if (isRoutine(group[0]) && clusters.length > MAX_NAMES) return formatCount(clusters.length, 'cluster');

  const scopes = group.map(({ scope = CLUSTER_SCOPE }) => parseBackupScope(scope));
  const tenants = scopes.flatMap((scope) => (scope.kind === 'tenant' ? scope.name : []));
  const isClusterWithTenants =
    clusters.length === 1 &&
    tenants.length > 0 &&
    tenants.length === scopes.length - 1 &&
    scopes.some(({ kind }) => kind === 'cluster');
  if (!isClusterWithTenants) return formatAffected(group, status, MAX_NAMES);

  return `${formatClusters(clusters)} and its ${selectPlural(tenants.length, 'tenant', 'tenants')} ${formatNames(tenants, MAX_NAMES)}`;
}

/** Lists those warnings of a task's instructions that also concern readers who do not take the task on. */
function listTaskWarnings(followUp: FollowUp, status: RequestStatus): Warning[] {
  if (isHandOffInSource(followUp, status)) {
    return [
      '*If a move-out finishes, its cluster stays without monitoring and backups* until someone takes it over and sets up its backups.',
      DELETE_WARNING,
    ];
  }

  // Repeating this warning would make a successful move-out read like a failure.
  if (status.moveOutResult?.isAsApproved) return [];
  return followUp.kind === 'unmanaged' || followUp.kind === 'managed-twice' ? [DELETE_WARNING] : [];
}

/** Lists the warnings of an ended request, for its card and its final reply. */
export function listResultWarnings(view: RequestView): Warning[] {
  return compact([
    ...listFollowUpWarnings(view),
    ...listTakingOverWarnings(view),
    ...describeLeftHosts(view),
    describeRecordRisk(view),
  ]);
}

/** Lists the warnings that belong to the open follow-ups. */
export function listFollowUpWarnings(view: RequestView): Warning[] {
  const { status } = view;
  return compact<Warning>([
    describeMissingMonitoring(status),
    ...(status.target === undefined ? describeMissingBackups(status) : []),
    needsPreparation(status) &&
      '*The takeover needs preparation.* Its steps in the thread say what to do first.',
    ...uniq(status.followUps.flatMap((followUp) => listTaskWarnings(followUp, status))),
    ...describeProxyRisks(view),
  ]);
}

/** Whether a cluster whose follow-ups are shown must be started, or have hosts deleted, before its takeover. */
function needsPreparation({ takeover, followUps }: RequestStatus): boolean {
  const isToBeDeleted = (host: HostRef) => takeover.hostsToDelete.some(({ id }) => id === host.id);
  const withHostsToDelete = takeover.clusters.filter((cluster) => listSpecHosts(cluster).some(isToBeDeleted));
  const unpreparedKeys = [...takeover.notRunning, ...withHostsToDelete].map(getClusterKey);
  return unpreparedKeys.some((key) => followUps.some(({ cluster }) => cluster === key));
}

function describeMissingMonitoring(status: RequestStatus): Warning | undefined {
  const unmanaged = listTakeovers(status);
  if (unmanaged.length === 0) return undefined;

  const hadBackups = listAffectedClusters(status, unmanaged).some(({ strategies }) => strategies.length > 0);
  return `*No monitoring${formatSubset(unmanaged, status)} until the takeover*, and no backups until someone sets them up${hadBackups ? ' again' : ''}.`;
}

/** Says what the headline of a plain move-out does not: that backups are missing after a takeover. */
function describeMissingBackups(status: RequestStatus): Warning[] {
  const describe = (kind: FollowUpKind, state: string): Warning | undefined => {
    const followUps = status.followUps.filter(
      (followUp) => followUp.kind === kind && !isBeforeTakeover(followUp, status),
    );
    if (followUps.length === 0) return undefined;
    return `*Backups${formatSubset(followUps, status)} ${state}.* ${formatSettingsSource(followUps, status)}`;
  };

  return compact([
    describe('backups-off', 'are off'),
    describe('backups-unknown', 'may be off'),
    describe('backup-setup', 'stay off until someone sets them up again'),
  ]);
}

/** Says where to find the settings of the strategies that some follow-ups are about. */
function formatSettingsSource(followUps: readonly FollowUp[], status: RequestStatus): string {
  // A follow-up without a scope is about all strategies of its cluster.
  const strategies = followUps.flatMap((followUp) =>
    listAffectedClusters(status, [followUp])
      .flatMap((cluster) => cluster.strategies)
      .filter(({ scope }) => followUp.scope === undefined || followUp.scope === scope),
  );
  const readCount = strategies.filter(({ summary }) => summary !== undefined).length;

  if (readCount === 0) return 'Moveout could not read the previous settings, so use your notes.';
  if (readCount === strategies.length) return "The request's summary has the previous settings.";
  return "The request's summary has only some of the previous settings. Use your notes for the others.";
}

/** Formats a suffix that names the clusters of some follow-ups. Empty if those are all clusters of the request. */
function formatSubset(followUps: readonly FollowUp[], status: RequestStatus): string {
  const clusters = listAffectedClusters(status, followUps);
  return clusters.length === status.clusters.length ? '' : ` of ${formatClusters(clusters, MAX_NAMES)}`;
}
