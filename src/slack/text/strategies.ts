/** The wording of backup strategies: their previous settings, why one is missing, and what to do about that. */

import { uniq } from 'es-toolkit';
import type { PermanentObstacle } from '../../domain/backup/backup-obstacle.ts';
import { type BackupRemedy, listBackupRemedies } from '../../domain/backup/backup-remedy.ts';
import type { PreviousStrategy } from '../../domain/backup/previous-strategy.ts';
import { getVerdict, type StrategyState } from '../../domain/backup/strategy-state.ts';
import type { MissingBackup } from '../../domain/events/events.ts';
import type { ClusterStatus } from '../../domain/status/status.ts';
import { groupBy } from '../../lib/grouping.ts';
import { formatAffected, formatBackupScope } from './follow-up-names.ts';
import { formatTaskLink } from './links.ts';
import { MAX_LIST_LENGTH, selectPlural } from './lists.ts';
import { compact, escapeText, type TextParts } from './mrkdwn.ts';
import type { RequestView } from './view-context.ts';

/** More reasons would push an alert's next step out of sight. The progress message has all of them. */
const MAX_REASONS = 3;

const BACKUP_OBSTACLES: Readonly<Record<PermanentObstacle, string>> = {
  'separate-log-storage': 'Moveout cannot recreate a strategy with separate log storage.',
  'storage-key-missing': "Its storage key must be entered in OCP's console.",
  'ocp-too-old': 'Before OCP V4.3.2, tenant strategies can only be created in the console.',
};

export interface ClusterStrategy {
  readonly cluster: ClusterStatus;
  readonly strategy: PreviousStrategy;
}

/** Formats previous settings for the thread: one line for a single strategy, and otherwise a heading with bullets. */
export function formatPreviousStrategies(entries: readonly ClusterStrategy[], view: RequestView): string[] {
  const descriptions = entries.map((entry) => describeStrategy(entry, view));
  if (descriptions.length <= 1) return descriptions.map((text) => `Previous backup strategy for ${text}`);
  return ['Previous backup strategies:', ...descriptions.map((text) => `• For ${text}`)];
}

/** Formats a line for every strategy of a request, including those of clusters that have not moved. */
export function formatAllStrategies(view: RequestView): string[] {
  return view.status.clusters.flatMap((cluster) =>
    cluster.strategies.map((strategy) => `For ${describeStrategy({ cluster, strategy }, view)}`),
  );
}

/** Completes "for ..." with a strategy's scope and settings, followed by the reason if it is missing now. */
function describeStrategy(
  { cluster, strategy: { scope, summary } }: ClusterStrategy,
  view: RequestView,
): string {
  const settings = summary === undefined ? 'Moveout could not read the settings' : escapeText(summary);
  const line = `${formatBackupScope(cluster.label, scope)}: ${settings}.`;
  return compact([line, explainIfMissing(cluster, scope, view)]).join(' ');
}

/**
 * Says why a strategy is missing. Returns `undefined` unless a stall or a follow-up concerns it, because only then does
 * Moveout keep checking it. Otherwise, someone may have set it up since.
 */
function explainIfMissing(
  { key, strategyStates }: ClusterStatus,
  scope: string,
  view: RequestView,
): string | undefined {
  const { problems, followUps, target } = view.status;

  const stalled = problems
    .flatMap((problem) => (problem.code === 'backups-failed' ? problem.missingBackups : []))
    .find((missing) => missing.cluster === key && missing.scope === scope);
  if (stalled !== undefined) return explainState(stalled.state, target, view);

  const followUp = followUps.find((open) => open.cluster === key && open.scope === scope);
  const state = strategyStates?.[scope];
  if (followUp === undefined || state === undefined) return undefined;

  // The follow-up's own line only says to turn the backups on, which does not repair a failed task.
  const advice = state.kind === 'task-failed' && 'Fix the cause, and retry that task.';
  return compact([explainState(state, followUp.ocps[0], view), advice]).join(' ');
}

/** Names the backups that a migration has stalled on, with one line for each reason. */
export function formatMissingBackups(missing: readonly MissingBackup[], view: RequestView): string {
  const groups = groupByReason(missing);
  const lines = groups.slice(0, MAX_REASONS).map((group) => {
    const reason = explainState(group[0].state, view.spec.target, view);
    return compact([formatBackupsOff(group, view), reason]).join(' ');
  });

  const others = groups.slice(MAX_REASONS).flat();
  if (others.length > 0) {
    lines.push(
      `${others.length} more ${selectPlural(others.length, 'strategy has', 'strategies have')} a problem.`,
    );
  }
  return lines.join('\n');
}

function groupByReason(missing: readonly MissingBackup[]): [MissingBackup, ...MissingBackup[]][] {
  return groupBy(missing, ({ state }) => state);
}

function formatBackupsOff(missing: readonly MissingBackup[], { status }: RequestView): string {
  const isCertain = missing.every(({ state }) => getVerdict(state) === 'backups-off');
  return `Backups ${isCertain ? 'are' : 'may be'} off for ${formatAffected(missing, status, MAX_LIST_LENGTH)}.`;
}

/** Says why a strategy is not on; `undefined` if there is nothing to add. */
function explainState(
  state: StrategyState,
  ocpName: string | undefined,
  view: RequestView,
): string | undefined {
  const formatTask = (id: number) =>
    ocpName === undefined ? `task ${id}` : formatTaskLink({ ocp: ocpName, id }, view);

  switch (state.kind) {
    case 'on':
    case 'unneeded':
    case 'paused-as-before':
    case 'unsent':
      return undefined;
    case 'unreadable':
      return 'OCP does not show whether the strategy exists.';
    case 'held-back':
      return "The cluster's strategy must wait for those of its tenants.";
    case 'not-ready':
      return 'OCP was not ready when Moveout tried to recreate this strategy.';
    case 'rejected':
      return escapeText(state.reason, 500);
    case 'unlisted':
      return 'OCP accepted the strategy, but does not list it.';
    case 'task-running':
      return `The setup is still running in ${formatTask(state.taskId)}.`;
    case 'task-failed':
      return `The setup failed in ${formatTask(state.taskId)}.`;
    case 'manual':
      return BACKUP_OBSTACLES[state.obstacle];
    case 'paused':
      return 'OCP lists the strategy as paused.';
    case 'no-response':
      return 'OCP did not respond.';
  }
}

/** Where a stall's next step sends the reader, in mrkdwn. A button is `false` if the migration does not have it. */
interface StallControls {
  readonly ocpLink: string;
  readonly retryButton: string | false;
  readonly skipButton: string | false;
}

/** Lists the sentences that say how to end a stall on these backups. */
export function listBackupSteps(
  missing: readonly MissingBackup[],
  { ocpLink, retryButton, skipButton }: StallControls,
): TextParts {
  const remedies = listBackupRemedies(missing);
  const page = `${ocpLink}, under Backup & Recovery`;
  const where = `in ${page}, with the settings in the thread`;
  const manualStep = `Set up the backups ${where}.`;

  // The manual setup is also the fallback for a retry, unless it is already a step of its own.
  const fallback = remedies.includes('create-strategy') ? '' : ` If that fails, set up the backups ${where}.`;
  const steps: Readonly<Record<BackupRemedy, string>> = {
    'retry-backups': retryButton ? `Fix the cause, and click ${retryButton}.${fallback}` : manualStep,
    'retry-task': `Open the failed task in ${ocpLink}, fix the cause, and retry the task there.`,
    'await-task': `Open the running task in ${ocpLink}, and let it finish.`,
    'create-strategy': manualStep,
    'enable-schedule': `Turn the paused backup strategy on in ${page}.`,
    'check-strategy': `Check in ${page}, that the strategy exists and that Moveout's user may read it.`,
    'check-ocp': `Check that ${ocpLink} works.`,
  };

  // After a failed task, or if it cannot read a strategy, Moveout cannot see that someone has set the backups up in
  // the console. The reader then needs another way to end the stall.
  const mayMissRepair = remedies.includes('retry-task') || remedies.includes('check-strategy');
  return [
    ...uniq(remedies.map((remedy) => steps[remedy])),
    'Moveout then continues.',
    mayMissRepair &&
      skipButton &&
      `If the backups run and this alert stays, choose ${skipButton} from the ⋯ menu.`,
    groupByReason(missing).length > MAX_REASONS && 'The thread has the reason for each strategy.',
  ];
}
