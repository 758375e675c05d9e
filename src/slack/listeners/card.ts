/** Handles clicks on a card or an alert, and the submissions of the modals that they open. */

import type { BlockAction, ButtonAction, OverflowAction, SlackActionMiddlewareArgs } from '@slack/bolt';
import { ACTIONS, needsOcpCheck } from '../../domain/actions/actions.ts';
import { isRequestAction } from '../../domain/events/events.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { withRequestId } from '../../lib/request-context.ts';
import type { StoredRequest } from '../../ports/storage.ts';
import { reportError } from '../client/error-reporter.ts';
import { sendPrivateMessage } from '../client/web-client.ts';
import { createRequestView, type ListenerContext } from '../context.ts';
import { openForm } from '../form/loader.ts';
import { toFormValues } from '../form/request-spec.ts';
import { type CardAction, type CardButtonValue, parseButtonValue, toCardActionId } from '../ids.ts';
import {
  buildErrorAction,
  handleModalSubmission,
  openModal,
  type ViewSubmissionArgs,
} from '../modals/lifecycle.ts';
import { formatSubmitLabel } from '../text/actions.ts';
import { buildSection, formatLink } from '../text/blocks.ts';
import { formatOutdatedCard, LOST_REQUEST_MESSAGE } from '../text/errors.ts';
import { compact } from '../text/mrkdwn.ts';
import type { RequestView } from '../text/view-context.ts';
import { authorizeViewer } from '../view-access.ts';
import { SKIPPED_RECORDS_WARNING } from '../views/commands/commands.ts';
import { formatDetails } from '../views/modals/details.ts';
import { formatTask } from '../views/modals/task.ts';
import { formatStaleClickNotice } from '../views/thread/alerts.ts';
import { prepareClosing, prepareConfirmation, recordDecision } from './decisions.ts';
import { deliverSummary } from './summary.ts';

type CardClick = BlockAction<ButtonAction | OverflowAction>;

const INFO_MODAL_TITLES = {
  task: 'OCP Task',
  details: 'Details',
  summary: 'Summary',
} as const;

/** Handles a button or menu item of a card or an alert. */
export async function handleCardClick(
  slack: ListenerContext,
  { body, action }: SlackActionMiddlewareArgs<CardClick>,
): Promise<void> {
  const value = parseButtonValue(action.type === 'overflow' ? action.selected_option.value : action.value);
  if (value === undefined || !canAppearIn(body.view, value.action)) return;

  await withRequestId(value.id, async () => {
    const stored = await slack.engine.loadRequest(value.id);
    if (stored === undefined) return replyPrivately(slack, body, LOST_REQUEST_MESSAGE);

    // Old messages keep their buttons. A click on an outdated one only leads the user to the current state.
    const isOnAlert = findParentTs(body) !== undefined;
    const isRedirected = isOnAlert
      ? await redirectStaleAlert(slack, body, stored.request, value)
      : await redirectStaleCard(slack, body, value.id);
    if (!isRedirected) await runCardAction(slack, body, stored, value);
  });
}

/** Whether Moveout ever shows this button in a view. Without a view, the click was on a message. */
function canAppearIn(view: CardClick['view'], action: CardAction): boolean {
  if (view === undefined) return true;
  if (view.type === 'home') return action !== 'approve' && action !== 'reject';
  return action === 'close-follow-ups';
}

export async function handleConfirmationSubmission(
  slack: ListenerContext,
  args: ViewSubmissionArgs,
): Promise<void> {
  const session = slack.modalSessions.get(args.view.id);
  if (session?.kind !== 'confirmation') return args.ack(buildErrorAction(args.view));
  await handleModalSubmission(slack, args, session.onSubmit);
}

/** Does what a button stands for. Most buttons only open a modal, and their action is taken when that is submitted. */
async function runCardAction(
  slack: ListenerContext,
  click: CardClick,
  stored: StoredRequest,
  value: CardButtonValue,
): Promise<void> {
  const { request } = stored;
  const { action, id, versionToken } = value;
  const userId = click.user.id;
  const triggerId = click.trigger_id;
  const view = createRequestView(slack, request);

  if (action === 'request-again') {
    const clusters = view.status.requestableClusters.map(({ key }) => key);
    const selection = { ocp: view.spec.source, clusters, withStandbys: true };
    return openForm(slack, triggerId, { userId, selection, values: toFormValues(view.spec, view.now) });
  }

  const callbackId = toCardActionId(action);
  if (!isRequestAction(action)) {
    return openModal(slack, triggerId, { title: INFO_MODAL_TITLES[action], callbackId }, () =>
      loadInfoModal(slack, stored, { action, userId, view }),
    );
  }

  const header = { title: formatSubmitLabel(action, view.status), callbackId };
  const decision = { userId, id, kind: action, versionToken };

  // This button also appears in a notice of the request form, whose modal the confirmation then takes over.
  if (action === 'close-follow-ups') {
    const replacedViewId = click.view?.type === 'modal' ? click.view.id : undefined;
    return openModal(slack, triggerId, { ...header, replacedViewId }, () =>
      prepareClosing(slack, { header, decision }, value.cluster),
    );
  }

  if (ACTIONS[action].isHarmless?.(request)) {
    const denial = await recordDecision(slack, decision);
    if (denial !== undefined) await replyPrivately(slack, click, denial.text);
    return;
  }

  const loadingText = needsOcpCheck(request, action) ? 'Checking the OCPs…' : undefined;
  return openModal(slack, triggerId, { ...header, loadingText }, () =>
    prepareConfirmation(slack, request, { header, decision }),
  );
}

/** Loads the modal behind a button that does not change the request, if the user may view it. */
async function loadInfoModal(
  slack: ListenerContext,
  stored: StoredRequest,
  { action, userId, view }: { action: CardAction; userId: string; view: RequestView },
): Promise<string[]> {
  const { request } = stored;
  const denial = request.spec.requester === userId ? undefined : await authorizeViewer(slack, userId, action);
  if (denial !== undefined) return [denial];

  if (action === 'task') {
    const report = await slack.engine.fetchTaskReport(request);
    const error = report.kind === 'stale' ? reportError(slack, 'task view', report.error) : undefined;
    return formatTask(view, { ...report, error });
  }

  if (action === 'summary') {
    const summary = await deliverSummary(slack, stored, { userId, surface: 'modal' });
    return compact([slack.engine.hasSkippedRecords() && SKIPPED_RECORDS_WARNING, ...summary]);
  }

  return formatDetails(view);
}

/**
 * Replaces the clicked card with a link if a newer card exists, and returns whether it did.
 * A request can have two cards after a crash or a change of channel.
 */
async function redirectStaleCard(slack: ListenerContext, click: CardClick, id: string): Promise<boolean> {
  const { message, channel } = click;
  const { card } = await slack.cursors.loadCursor(id);
  const ts = message?.ts;

  // A message's `ts` is its ID and the time of its posting. An ephemeral card has none, and a card that is newer than
  // the cursor's was just posted and is not saved yet.
  if (ts === undefined || card === undefined || ts >= card.ts) return false;

  const text = formatOutdatedCard(formatLink(await slack.fetchCardLink(id), id));
  try {
    await slack.clients.interactive.chat.update({
      channel: channel?.id ?? '',
      ts,
      text,
      blocks: [buildSection(text)],
    });
  } catch (error) {
    // A workspace may forbid edits, so the user gets the link in a private reply instead.
    reportError(slack, 'card update', error, { request: id });
    await replyPrivately(slack, click, text);
  }
  return true;
}

/** Points to the current state if the clicked alert is out of date, and returns whether it did. */
async function redirectStaleAlert(
  slack: ListenerContext,
  click: CardClick,
  request: MigrationRequest,
  { action, id, versionToken }: CardButtonValue,
): Promise<boolean> {
  // A button that only shows something is never out of date.
  if (!isRequestAction(action)) return false;

  const view = createRequestView(slack, request);
  const isOffered = view.status.actions.some(
    (offer) => offer.kind === action && offer.versionToken === versionToken,
  );
  if (isOffered) return false;

  const header = { title: 'Earlier Alert', callbackId: toCardActionId(action) };
  await openModal(slack, click.trigger_id, header, async () =>
    formatStaleClickNotice(view, formatLink(await slack.fetchCardLink(id), id)),
  );
  return true;
}

/** Finds the card's `ts` if the click was on a reply. A card with replies names itself as their parent. */
function findParentTs({ message }: CardClick): string | undefined {
  return message?.thread_ts === message?.ts ? undefined : message?.thread_ts;
}

/** Replies wherever the clicked message appears. Slack does not say on which copy of a broadcast the user clicked. */
async function replyPrivately({ clients }: ListenerContext, click: CardClick, text: string): Promise<void> {
  const recipient = { userId: click.user.id, channel: click.channel?.id };
  await sendPrivateMessage(clients, { ...recipient, threadTs: findParentTs(click) }, text);
  if (click.message?.subtype === 'thread_broadcast') await sendPrivateMessage(clients, recipient, text);
}
