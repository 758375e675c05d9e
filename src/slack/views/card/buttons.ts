/** The buttons of a card and its alerts: which ones appear, where, and under which labels. */
import type { ActionsBlock, Button } from '@slack/types';
import { partition } from 'es-toolkit';
import { isRequestAction } from '../../../domain/events/events.ts';
import { isOnlyCancelLeft, isRetryFutile, listProblemActions } from '../../../domain/status/advice.ts';
import type { Problem } from '../../../domain/status/problem.ts';
import { PROBLEMS } from '../../../domain/status/problem-rules.ts';
import { isOverride } from '../../../domain/status/recovery-status.ts';
import { findActiveStall, type RequestStatus } from '../../../domain/status/status.ts';
import { sortBy } from '../../../lib/sorting.ts';
import { type CardAction, encodeButtonValue, toCardActionId } from '../../ids.ts';
import { ACTION_TEXTS, formatCardActionLabel } from '../../text/actions.ts';
import { buildButton, buildOption } from '../../text/blocks.ts';
import { compact } from '../../text/mrkdwn.ts';

/**
 * Slack's limit for an overflow menu.
 *
 * https://docs.slack.dev/reference/block-kit/block-elements/overflow-menu-element/
 */
const MAX_MENU_ITEMS = 5;
/** The actions that are dropped, in this order, if the menu is too long. No override is among them. */
const DROPPABLE_ACTIONS: readonly CardAction[] = [
  'close-follow-ups',
  'details',
  'pause',
  'retry-blocked',
  'task',
  'cancel',
];

/**
 * Renders a card's actions: the recommended one in green, the other likely ones, and a menu with overrides and the
 * rest.
 *
 * @param isPrivate Leaves out Approve and Reject, because approval happens only on the card in the channel.
 */
export function renderCardButtons(status: RequestStatus, isPrivate = false): ActionsBlock {
  const actions = listCardActions(status).filter(
    (action) => !isPrivate || (action !== 'approve' && action !== 'reject'),
  );
  return renderButtonRow(actions, listLikelyActions(status), status);
}

/** Renders those of the card's actions that concern one problem, which may be none. A pause gets them all. */
export function renderAlertButtons(problem: Problem | undefined, status: RequestStatus): ActionsBlock[] {
  if (problem === undefined) return [renderCardButtons(status)];

  // View Task shows the task of the active migration, so the alert about another one does not offer it.
  const isActive = problem.migrationIndex === status.activeMigrationIndex;
  const problemActions = compact<CardAction>([isActive && 'task', ...listProblemActions(problem, status)]);
  const actions = listCardActions(status).filter((action) => problemActions.includes(action));

  const likelyActions = problem.state === 'stalled' ? listLikelyActions(status) : problemActions;
  return actions.length === 0 ? [] : [renderButtonRow(actions, likelyActions, status)];
}

/** Renders `actions` as one row: the recommended one in green, then the likely ones, and the rest in a menu. */
function renderButtonRow(
  actions: readonly CardAction[],
  likelyActions: readonly CardAction[],
  status: RequestStatus,
): ActionsBlock {
  const recommended = actions.find((action) => action === status.recommendedAction);
  const others = actions.filter((action) => action !== recommended);

  // An override skips a safeguard, so it stays in the menu even if it is likely.
  const [buttonActions, menuActions] = partition(
    others,
    (action) => likelyActions.includes(action) && !(isRequestAction(action) && isOverride(action, status)),
  );

  const elements: ActionsBlock['elements'] = [];
  if (recommended !== undefined) elements.push(renderButton(recommended, status, { style: 'primary' }));
  for (const action of buttonActions) elements.push(renderButton(action, status));

  const options = fitToMenu(menuActions).map((action) =>
    buildOption(formatCardActionLabel(action, status), encodeAction(action, status)),
  );
  if (options.length > 0) elements.push({ type: 'overflow', action_id: 'card.menu', options });

  // A fixed block ID keeps an open menu open when the card is edited.
  return { type: 'actions', block_id: 'card.row', elements };
}

function renderButton(
  action: CardAction,
  status: RequestStatus,
  appearance: Pick<Button, 'style'> = {},
): Button {
  const label = formatCardActionLabel(action, status);
  return buildButton(label, toCardActionId(action), encodeAction(action, status), appearance);
}

/**
 * Encodes the value of a button or menu item. An action that changes nothing, such as Details, has no version token.
 */
function encodeAction(action: CardAction, status: RequestStatus): string {
  const offer = status.actions.find(({ kind }) => kind === action);
  return encodeButtonValue({ action, id: status.id, versionToken: offer?.versionToken ?? '' });
}

/** Lists the actions in the order of the buttons after the green one, and of the menu. */
function listCardActions(status: RequestStatus): CardAction[] {
  const hasEnded = status.endedAt !== undefined;
  const order = Object.keys(ACTION_TEXTS);
  return compact<CardAction>([
    status.hasTask && 'task',
    ...sortBy(status.actions, ({ kind }) => order.indexOf(kind)).map(({ kind }) => kind),
    hasEnded && status.requestableClusters.length > 0 && 'request-again',
    hasEnded && status.startedAt !== undefined && 'summary',
    'details',
  ]);
}

/** Lists the actions that get a button of their own, if the request offers them. */
function listLikelyActions(status: RequestStatus): readonly CardAction[] {
  const { phase, pause, endedAt, hasTask, activeMigrationIndex } = status;
  if (endedAt !== undefined) return ['request-again', 'close-follow-ups', 'summary'];

  const stall = findActiveStall(status);
  if (stall !== undefined) return PROBLEMS[stall.code].likely;

  if (phase === 'awaiting-approval') return ['approve', 'reject'];
  if (isOnlyCancelLeft(status)) return ['task', 'cancel'];
  if (phase === 'paused') return pause?.reason === 'downtime' ? ['resume', 'cancel'] : ['resume'];
  if (phase === 'needs-attention') return ['retry-blocked'];

  const retry: CardAction[] = isRetryFutile(status) ? [] : ['retry-blocked'];
  if (phase === 'scheduled') return [...retry, 'pause', hasTask ? 'task' : 'cancel'];

  const isIdle = activeMigrationIndex === undefined && !hasTask;
  return [...retry, isIdle ? 'cancel' : 'task'];
}

/** Drops as many of the {@link DROPPABLE_ACTIONS} as it takes for the rest to fit in the menu. */
function fitToMenu(actions: readonly CardAction[]): CardAction[] {
  const excess = Math.max(0, actions.length - MAX_MENU_ITEMS);
  const dropped = DROPPABLE_ACTIONS.filter((action) => actions.includes(action)).slice(0, excess);
  return actions.filter((action) => !dropped.includes(action));
}
