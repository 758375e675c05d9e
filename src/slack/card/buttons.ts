/** A card's buttons: which ones appear, their labels, and their values. listeners.ts handles the clicks. */

import type { ActionsBlock } from '@slack/types';
import {
  type ActionKind,
  getAvailableActions,
  listBlockedIndexes,
} from '../../domain/actions/available-actions.ts';
import { createVersionToken } from '../../domain/actions/decision.ts';
import type { Migration } from '../../domain/migration/history.ts';
import { isReadyToStart, isStalledOnHosts } from '../../domain/migration/migration.ts';
import { getStallMessage } from '../../domain/migration/stall-reasons.ts';
import { REQUEST_ID_PATTERN } from '../../domain/request/events.ts';
import {
  findActiveMigration,
  findActiveMigrationIndex,
  hasEnded,
  type MigrationRequest,
} from '../../domain/request/request.ts';
import { buildButton, buildOption } from '../blocks/builders.ts';
import { compact, SLACK_LIMITS } from '../blocks/mrkdwn.ts';
import { listOpenFollowUps } from '../follow-up/messages.ts';
import {
  formatClusterNames,
  formatMigrationName,
  formatOcpByRole,
  formatOcpName,
} from '../messages/names.ts';
import { getRequestStartTime, listUnmigratedClusters } from '../messages/outcome.ts';
import type { RenderContext } from '../messages/render-context.ts';
import { formatRollbackLabel, listUnmanagedClusters } from '../messages/stall.ts';
import { listWaitingClusters } from '../messages/status.ts';
import { type CardAction, encodeCardAction, parseCardAction } from '../wire-ids.ts';

/** Matches the action IDs of a card's buttons and menu, and the callback IDs of the modals that they open. */
export const CARD_ACTION_PATTERN = /^card\./;

/** Returns the action ID of a card button, which is also the callback ID of its modal. */
export function toCardActionId(action: CardAction): string {
  return `card.${encodeCardAction(action).replaceAll(' ', '-')}`;
}

/** Collects the names and facts about a request that button labels and confirmation texts use. */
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
/** The result of {@link createLabelContext}. */
export type LabelContext = ReturnType<typeof createLabelContext>;

/** Formats a button's plain-text label, which may name the affected cluster or OCP. */
export function formatButtonLabel(
  action: CardAction,
  request: MigrationRequest,
  context: RenderContext,
): string {
  const label = BUTTON_LABELS[action];
  return typeof label === 'string' ? label : label(createLabelContext(request, context));
}

/** Formats a label for a modal's submit button, which Slack limits to 24 characters. */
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

/** Fallbacks for the labels that contain a name and may therefore be too long. */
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
  // The label avoids "Cancel", which in Slack means closing a modal.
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

/** Whether an action changes the request, as opposed to only opening a modal. */
export function isDecision(action: CardAction): action is ActionKind {
  return !VIEW_ONLY_ACTIONS.includes(action);
}

/** Encodes a button value as `action|requestId|versionToken`. The token detects clicks on an outdated card. */
export function encodeButtonValue(request: MigrationRequest, action: CardAction): string {
  return `${encodeCardAction(action)}|${request.id}|${isDecision(action) ? createVersionToken(request, action) : ''}`;
}

/** Reverses {@link encodeButtonValue}. Returns `undefined` for a value that no card carries. */
export function parseButtonValue(value = '') {
  const [wireId = '', id = '', versionToken = ''] = value.split('|');
  const action = parseCardAction(wireId);
  return action !== undefined && REQUEST_ID_PATTERN.test(id) ? { action, id, versionToken } : undefined;
}
/** The decoded value of a card button or menu item. */
export type CardButtonValue = NonNullable<ReturnType<typeof parseButtonValue>>;

type ButtonContext = RenderContext & { readonly isPrivate?: true };

const APPROVAL_ACTIONS: readonly CardAction[] = ['approve', 'reject'];
/** The actions that get a button of their own instead of a menu item. */
const SECONDARY_ACTIONS: readonly CardAction[] = [
  'reject',
  'roll-back',
  'roll-forward',
  'mark-taken-over',
  'request-again',
  'summary',
];
/** Slack's limit for an overflow menu. */
const MAX_MENU_ITEMS = 5;
/** The actions that are dropped, in this order, if the menu is too long. */
const LOW_PRIORITY_ACTIONS: readonly CardAction[] = ['details', 'pause', 'skip'];

/** Renders a card's actions: at most one primary button, the secondary buttons, and an overflow menu. */
export function renderCardButtons(request: MigrationRequest, context: ButtonContext): ActionsBlock {
  const actions = listCardActions(request, context);
  const primary = listPrimaryActions(findActiveMigration(request)).find((action) => actions.includes(action));
  const others = actions.filter((action) => action !== primary);
  const secondary = selectSecondaryActions(request, others, primary);
  const menu = fitToMenu(others.filter((action) => !secondary.includes(action)));

  const formatLabel = (action: CardAction) => formatButtonLabel(action, request, context);
  const renderButton = (action: CardAction, appearance = {}) =>
    buildButton(formatLabel(action), toCardActionId(action), encodeButtonValue(request, action), appearance);
  const options = menu.map((action) => buildOption(formatLabel(action), encodeButtonValue(request, action)));
  const elements = compact([
    primary && renderButton(primary, { style: 'primary' }),
    ...secondary.map((action) => renderButton(action)),
    { type: 'overflow' as const, action_id: 'card.menu', options },
  ]);
  // A fixed block ID keeps an open menu open when the card is edited.
  return { type: 'actions', block_id: 'card.row', elements };
}

/** Lists everything that a card offers. A private card omits voting, which must happen next to the thread. */
function listCardActions(request: MigrationRequest, context: ButtonContext): CardAction[] {
  const activeIndex = findActiveMigrationIndex(request) ?? -1;
  const isEnded = hasEnded(request);
  const actions = compact<CardAction>([
    hasTask(request) && 'task',
    ...getAvailableActions(request, context.getRuntime?.(request, activeIndex).locations),
    isEnded &&
      listOpenFollowUps(request, context).some(({ followUp }) => followUp.kind === 'unmanaged') &&
      'mark-taken-over',
    isEnded && listUnmigratedClusters(request, context).length > 0 && 'request-again',
    isEnded && getRequestStartTime(request) !== undefined && 'summary',
    'details',
  ]);
  return context.isPrivate ? actions.filter((action) => !APPROVAL_ACTIONS.includes(action)) : actions;
}

function hasTask({ migrations }: MigrationRequest): boolean {
  return migrations.some(({ history }) => history.task !== undefined);
}

/** Lists the candidates for the green button in order of preference. The first available one gets it. */
function listPrimaryActions(active: Migration | undefined): readonly ActionKind[] {
  if (active === undefined) return ['approve', 'resume', 'retry-blocked'];
  // A button that overrides a check is never green.
  if (isStalledOnHosts(active)) return [];
  const stallMessage = active.stallReason === undefined ? undefined : getStallMessage(active);
  if (stallMessage === undefined || stallMessage.lasts) return [];
  return [stallMessage.green ?? 'retry', 'retry'];
}

/** Selects the buttons beside the primary one. A request that needs no decision gets only Cancel or View Task. */
function selectSecondaryActions(
  request: MigrationRequest,
  candidates: readonly CardAction[],
  primary: CardAction | undefined,
): CardAction[] {
  const active = findActiveMigration(request);
  const isRoutine = primary === undefined && active?.stallReason === undefined && !hasEnded(request);
  if (isRoutine) return [active === undefined && !hasTask(request) ? 'cancel' : 'task'];
  const promoted = isStalledOnHosts(active) ? ['retry'] : SECONDARY_ACTIONS;
  return candidates.filter((action) => promoted.includes(action));
}

function fitToMenu(actions: readonly CardAction[]): CardAction[] {
  const excess = Math.max(0, actions.length - MAX_MENU_ITEMS);
  const dropped = LOW_PRIORITY_ACTIONS.filter((action) => actions.includes(action)).slice(0, excess);
  return actions.filter((action) => !dropped.includes(action)).slice(0, MAX_MENU_ITEMS);
}
