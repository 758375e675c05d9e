/** What the buttons of a card are called, and what they carry. What they do is in listeners.ts. */

import { type ActionKind, listBlockedIndexes } from '../../domain/actions/available-actions.ts';
import { createVersionToken } from '../../domain/actions/decision.ts';
import { isReadyToStart, isStalledOnHosts } from '../../domain/migration/migration.ts';
import { REQUEST_ID_PATTERN } from '../../domain/request/events.ts';
import { findActiveMigration, type MigrationRequest } from '../../domain/request/request.ts';
import { SLACK_LIMITS } from '../blocks/mrkdwn.ts';
import {
  formatClusterNames,
  formatMigrationName,
  formatOcpByRole,
  formatOcpName,
} from '../messages/names.ts';
import { listUnmigratedClusters } from '../messages/outcome.ts';
import type { RenderContext } from '../messages/render-context.ts';
import { formatRollbackLabel, listUnmanagedClusters } from '../messages/stall.ts';
import { listWaitingClusters } from '../messages/status.ts';
import { type CardAction, encodeCardAction, parseCardAction } from '../wire-ids.ts';

export const CARD_ACTION_PATTERN = /^card\./;

export function toCardActionId(action: CardAction): string {
  return `card.${encodeCardAction(action).replaceAll(' ', '-')}`;
}

export function createLabelContext(request: MigrationRequest, context: RenderContext) {
  const { spec, migrations } = request;
  const migration = findActiveMigration(request);
  const operation =
    migration === undefined || migration.operation.kind === 'none' ? undefined : migration.operation.intent;
  const source = formatOcpName(spec.source);
  const targetName = spec.target === undefined ? 'its new OCP' : formatOcpName(spec.target);
  const nextMigration = migrations.find(isReadyToStart);
  return {
    request,
    renderContext: context,
    migration,
    source,
    targetName,
    migrationName: formatMigrationName(spec, migration?.clusterSpecs ?? []),
    nextMigrationName: formatMigrationName(spec, nextMigration?.clusterSpecs ?? []),
    operationOcpName: formatOcpByRole(spec, operation?.ocp),
    isUnmanaged: migration !== undefined && listUnmanagedClusters(request, migration, context).length > 0,
  };
}
export type LabelContext = ReturnType<typeof createLabelContext>;

/** What it does, and to whom; in plain text. */
export function formatButtonLabel(
  action: CardAction,
  request: MigrationRequest,
  context: RenderContext,
): string {
  const label = BUTTON_LABELS[action];
  return typeof label === 'string' ? label : label(createLabelContext(request, context));
}

/** On the button of a window, which takes 24 characters. */
export function formatShortButtonLabel(
  action: CardAction,
  request: MigrationRequest,
  context: RenderContext,
): string {
  const label = formatButtonLabel(action, request, context);
  return label.length <= SLACK_LIMITS.viewButton
    ? label
    : (SHORT_BUTTON_LABELS[action]?.(createLabelContext(request, context)) ?? label);
}

/** For the labels that have a name in them. */
const SHORT_BUTTON_LABELS: Readonly<Partial<Record<CardAction, (labels: LabelContext) => string>>> = {
  cancel: ({ request }) => (listWaitingClusters(request).length === 1 ? 'Keep It There' : 'Keep Them There'),
  'roll-back': ({ isUnmanaged }) => (isUnmanaged ? 'Back to the Old OCP' : 'Keep It There'),
  'roll-forward': () => 'On to the New OCP',
  pause: () => 'Pause After It',
  resume: () => 'Continue',
  'retry-blocked': () => 'Retry',
  'request-again': () => 'Ask Again',
};

function formatNameOrCount(
  { spec }: MigrationRequest,
  clusterSpecs: Parameters<typeof formatClusterNames>[1],
): string {
  return clusterSpecs.length === 1
    ? formatClusterNames(spec, clusterSpecs)
    : `${clusterSpecs.length} Clusters`;
}

const BUTTON_LABELS: Readonly<Record<CardAction, string | ((labels: LabelContext) => string)>> = {
  approve: 'Approve',
  reject: 'Reject',
  skip: 'Skip This Step',
  'hand-off': 'Finish by Hand',
  task: 'View Task',
  details: 'Details',
  summary: 'Summary',
  'mark-taken-over': 'Another OCP Has It',
  // "Cancel" closes a window in Slack.
  cancel: ({ request, source }) => {
    const waiting = listWaitingClusters(request);
    return `Keep ${waiting.length === 1 ? formatClusterNames(request.spec, waiting) : waiting.length} in ${source}`;
  },
  pause: ({ migrationName }) => `Pause After ${migrationName}`,
  resume: ({ nextMigrationName }) =>
    nextMigrationName === '' ? 'Continue' : `Continue with ${nextMigrationName}`,
  retry: ({ migration }) => {
    if (isStalledOnHosts(migration)) return 'Take Over Anyway';
    return migration?.stallReason === 'outcome-unknown' ? 'Send Again' : 'Retry';
  },
  'roll-back': ({ request, migration, renderContext }) =>
    migration ? formatRollbackLabel(request, migration, renderContext) : '',
  'roll-forward': ({ request, targetName }) =>
    request.spec.target === undefined ? 'Move Out After All' : `On to ${targetName}`,
  'retry-blocked': ({ request }) => {
    const blocked = listBlockedIndexes(request).flatMap(
      (index) => request.migrations[index]?.clusterSpecs ?? [],
    );
    return request.migrations.length === 1 ? 'Retry' : `Retry ${formatNameOrCount(request, blocked)}`;
  },
  'request-again': ({ request, renderContext }) => {
    const { migrations, excluded } = request.spec;
    const unmigrated = listUnmigratedClusters(request, renderContext);
    const isAll = unmigrated.length === migrations.flat().length + excluded.length;
    return isAll ? 'Ask Again' : `Ask Again for ${formatNameOrCount(request, unmigrated)}`;
  },
};

const VIEW_ONLY_ACTIONS: readonly CardAction[] = [
  'task',
  'details',
  'summary',
  'request-again',
  'mark-taken-over',
];

export function isDecision(action: CardAction): action is ActionKind {
  return !VIEW_ONLY_ACTIONS.includes(action);
}

export function encodeButtonValue(request: MigrationRequest, action: CardAction): string {
  return `${encodeCardAction(action)}|${request.id}|${isDecision(action) ? createVersionToken(request, action) : ''}`;
}

/** Undefined for what no card of ours carries. */
export function parseButtonValue(value = '') {
  const [wireId = '', id = '', versionToken = ''] = value.split('|');
  const action = parseCardAction(wireId);
  return action !== undefined && REQUEST_ID_PATTERN.test(id) ? { action, id, versionToken } : undefined;
}
export type CardButtonValue = NonNullable<ReturnType<typeof parseButtonValue>>;
