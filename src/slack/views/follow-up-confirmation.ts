/** The confirmation modals behind the buttons of follow-ups. */

import type { KnownBlock } from '@slack/types';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { TrackedCluster } from '../../domain/follow-up/cluster-record.ts';
import { listCredentialImports } from '../../domain/follow-up/credential-import.ts';
import type { FollowUpAction } from '../../domain/follow-up/follow-up-action.ts';
import type { FollowUpActionKind } from '../../domain/request/events.ts';
import { buildSection, buildTextInput } from '../blocks/builders.ts';
import { FOLLOW_UP_ACTION_TEXTS } from '../messages/follow-up-actions.ts';
import { formatBackupScope, formatPreviousStrategy } from '../messages/follow-ups.ts';
import { formatNames, selectPlural } from '../messages/lists.ts';

/** The block ID of the input that asks which OCP has taken a cluster over. */
export const OCP_BLOCK_ID = 'ocp';

interface FollowUpConfirmation {
  readonly title: string;
  render(clusters: readonly TrackedCluster[], action: FollowUpAction): KnownBlock[];
}

const DISMISSAL_TITLE = 'Dismiss Follow-Up';

/** The confirmation of each action, or `undefined` if it needs none. */
export const FOLLOW_UP_CONFIRMATIONS: Readonly<Record<FollowUpActionKind, FollowUpConfirmation | undefined>> =
  {
    'complete-import': undefined,
    'dismiss-import': { title: DISMISSAL_TITLE, render: renderImportPrompt },
    'dismiss-backups': {
      title: DISMISSAL_TITLE,
      render: (clusters, { detail }) => clusters.flatMap((cluster) => renderBackupPrompt(cluster, detail)),
    },
    'mark-taken-over': {
      title: FOLLOW_UP_ACTION_TEXTS['mark-taken-over'].label,
      render: renderTakenOverPrompt,
    },
    'undo-taken-over': undefined,
  };

function renderImportPrompt(
  clusters: readonly TrackedCluster[],
  { requestId, detail: ocp }: FollowUpAction,
): KnownBlock[] {
  const { source } = listCredentialImports(clusters).find((item) => item.requestId === requestId) ?? {};
  return [
    buildSection(
      `Moveout will stop tracking the credential import for ${formatNames(clusters.map(getClusterKey))} in OCP ${ocp}. This does not import anything.\nDismiss this follow-up only if OCP ${ocp} does not need the passwords that were stored in OCP ${source}. If you have imported them, go back and click *${FOLLOW_UP_ACTION_TEXTS['complete-import'].label}*.`,
    ),
  ];
}

function renderTakenOverPrompt(clusters: readonly TrackedCluster[]): KnownBlock[] {
  const names = formatNames(clusters.map(getClusterKey));
  const pronoun = selectPlural(clusters.length, 'this cluster', 'these clusters');
  return [
    buildSection(
      `Continue only if another OCP has already taken over ${names}.\nThis only records that fact and stops the reminders. It does not take over ${pronoun}, and it does not turn on monitoring or backups.`,
    ),
    buildTextInput({ id: OCP_BLOCK_ID, label: `Which OCP manages ${pronoun} now?`, max_length: 100 }),
  ];
}

function renderBackupPrompt(cluster: TrackedCluster, scopeKey: string): KnownBlock[] {
  const strategies = cluster.strategies.filter(({ scope }) => scope === scopeKey);
  return [
    `Moveout will stop reminding you about backups for ${formatBackupScope(cluster, scopeKey)}. This does not turn backups on.\nDismiss this follow-up only if backups are already set up or are no longer needed.`,
    ...strategies.map((strategy) => formatPreviousStrategy(cluster, strategy)),
  ].map(buildSection);
}
