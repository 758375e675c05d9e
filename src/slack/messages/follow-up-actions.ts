/** The wording of each action on a follow-up: its label, the sentence that reports it, and its denials. */

import type { BackupScope } from '../../domain/follow-up/backup-scope.ts';
import { parseBackupScope } from '../../domain/follow-up/backup-scope.ts';
import type { FollowUpAction, FollowUpDenial } from '../../domain/follow-up/follow-up-action.ts';
import type { FollowUpActionKind } from '../../domain/request/events.ts';
import { compact, escapeText, formatCode } from '../blocks/mrkdwn.ts';
import { formatAccessDenied } from './errors.ts';
import { formatNameOrCount, formatNames, joinItems } from './lists.ts';

interface FollowUpActionText {
  readonly label: string;
  /** Completes a sentence that begins with the user. `clusters` are names, and `detail` is that of the action. */
  report(clusters: readonly string[], detail: string): string;
  /** The reply to a click on a follow-up that has been resolved in the meantime. */
  readonly lateReply: string;
  /** Follows the report in the reply to the user. */
  readonly advice?: string;
}

const NO_LONGER_OPEN = 'This follow-up is no longer open.';
const IMPORT_RESOLVED =
  'This credential import was already marked as done or dismissed, so your click had no effect.';

export const FOLLOW_UP_ACTION_TEXTS: Readonly<Record<FollowUpActionKind, FollowUpActionText>> = {
  'complete-import': {
    label: 'Mark as Imported',
    report: (clusters, ocp) =>
      `marked the credential import for ${formatNameOrCount(clusters)} in OCP ${ocp} as done.`,
    lateReply: IMPORT_RESOLVED,
  },
  'dismiss-import': {
    label: 'Dismiss',
    report: (clusters, ocp) =>
      `dismissed the credential import for ${formatNameOrCount(clusters)} in OCP ${ocp}.`,
    lateReply: IMPORT_RESOLVED,
  },
  'dismiss-backups': {
    label: 'Dismiss',
    report: (clusters, scopeKey) =>
      `dismissed the follow-up about backups for ${joinItems(clusters.map((name) => formatScopeOf(name, scopeKey)))}.`,
    lateReply: NO_LONGER_OPEN,
  },
  'mark-taken-over': {
    label: 'Already in Another OCP',
    report: (clusters, ocp) => `marked ${formatNames(clusters)} as taken over by ${escapeText(ocp, 100)}.`,
    lateReply: NO_LONGER_OPEN,
  },
  'undo-taken-over': {
    label: 'Undo',
    report: (clusters) => `removed the mark that another OCP has taken over ${formatNames(clusters)}.`,
    lateReply: NO_LONGER_OPEN,
    advice: 'Run `/moveout status` to see its follow-ups.',
  },
};

/** Tells a user what their action has done to the clusters with these keys. */
export function formatFollowUpReply({ kind, detail }: FollowUpAction, clusters: readonly string[]): string {
  const { report, advice } = FOLLOW_UP_ACTION_TEXTS[kind];
  return compact(['You', report(clusters, detail), advice]).join(' ');
}

/** Formats why an action was denied. `channel` is the text that refers to Moveout's channel. */
export function formatFollowUpDenial(
  denial: FollowUpDenial,
  kind: FollowUpActionKind,
  channel: string,
): string {
  if (denial === 'already-resolved') return FOLLOW_UP_ACTION_TEXTS[kind].lateReply;
  if (denial === 'more-clusters-arrived')
    return 'More clusters have been taken over in the meantime, so your click had no effect. Run `/moveout status` to see which credentials to import.';
  return formatAccessDenied(denial, channel);
}

/** Names what a backup strategy of the named cluster applies to, such as ``tenant `points` of `loyalty` ``. */
export function formatScopeOf(clusterName: string, scopeKey: string): string {
  const name = formatCode(clusterName);
  const format = (scope: BackupScope): string => {
    if (scope.kind === 'second-copy') return `the secondary backup of ${format(scope.of)}`;
    if (scope.kind === 'tenant') return `tenant ${formatCode(scope.name)} of ${name}`;
    return scope.kind === 'cluster' ? name : `the tenants of ${name}`;
  };
  return format(parseBackupScope(scopeKey));
}
