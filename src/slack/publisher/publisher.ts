/** Keeps a request's card and thread in sync with its events. */

import { isDeepStrictEqual } from 'node:util';
import type { Timeouts } from '../../domain/planner/timeouts.ts';
import { hasEnded, isSettled, type MigrationRequest } from '../../domain/request/request.ts';
import { OperationalError } from '../../ports/errors.ts';
import type { Clock } from '../../ports/runtime.ts';
import type { Cursor, StoredRequest } from '../../ports/storage.ts';
import { reportError } from '../client/error-reporter.ts';
import { getPlatformErrorCode, isPermanentSlackError, wrapSlackError } from '../client/errors.ts';
import type { MessageQueue } from '../client/rate-limiter.ts';
import { fetchUserName } from '../client/user-directory.ts';
import { createRequestView, type SlackContext } from '../context.ts';
import type { MessageContent } from '../text/blocks.ts';
import { renderCard } from '../views/card/card.ts';
import { renderReply } from '../views/thread/reply-blocks.ts';
import { formatChecklist } from '../views/thread/timeline.ts';
import { ALL_CLEAR_DELAY_MS, planOpenAlert } from './alert-lifecycle.ts';
import { createPublisherAlert } from './alerts.ts';
import { addContentFallback } from './content-fallback.ts';
import { createCursorStore } from './cursor-store.ts';
import { notifyByDirectMessage } from './direct-messages.ts';
import type { PublisherIntervals } from './intervals.ts';
import type { EditResult, Thread } from './thread.ts';
import { collectPosts, syncThread } from './thread.ts';
import type { PlannedMessage } from './thread-plan.ts';
import { planThread } from './thread-plan.ts';

type ThreadPlanner = (cursor: Cursor) => PlannedMessage[];
type MessageRef = NonNullable<Cursor['card']>;

/** Compares cursors as they are stored, which drops undefined fields. */
const isSameCursor = (a: Cursor, b: Cursor) =>
  JSON.stringify(a) === JSON.stringify(b) ||
  isDeepStrictEqual(JSON.parse(JSON.stringify(a)), JSON.parse(JSON.stringify(b)));

/**
 * Creates the function that updates Slack for one request. It resolves to the time of the next update, or to
 * `undefined` once the request has ended.
 *
 * Delivery is at least once: after a crash, a message may appear twice, but none is lost.
 */
export function createPublisher(
  slack: SlackContext,
  messageQueue: MessageQueue,
  {
    monotonicClock,
    timeouts,
  }: { readonly monotonicClock: Clock; readonly timeouts: Timeouts & PublisherIntervals },
): (id: string) => Promise<Date | undefined> {
  const { engine, admins, clock } = slack;
  const queue = addContentFallback(messageQueue, (error) => reportError(slack, 'message', error));
  /** What each message was last sent as, and when on the monotonic clock, by request ID and then by `ts`. */
  const sent = new Map<string, Map<string, { readonly json: string; readonly at: number }>>();
  const { loadCursor, saveCursor } = createCursorStore(slack.cursors);

  /** The check also asks the engine again, because a migration may have stalled since the request was loaded. */
  const createUrgencyCheck = (request: MigrationRequest) => {
    const { attentionSince, problems, severity } = engine.getStatus(request);
    const isUrgent =
      attentionSince !== undefined ||
      severity === 'critical' ||
      problems.some(({ state }) => state === 'delayed');
    return () => isUrgent || engine.getActivity(request).hasStall;
  };

  return (id) =>
    publish(id).catch((error: unknown) => {
      throw wrapSlackError(error);
    });

  async function publish(id: string): Promise<Date | undefined> {
    const stored = await engine.loadRequest(id);
    if (stored === undefined) return undefined;
    const { request } = stored;
    const userNames = await fetchActorNames(stored, await loadCursor(id));
    const createView = (state: MigrationRequest) => ({ ...createRequestView(slack, state), userNames });
    const plan: ThreadPlanner = (cursor) => planThread(stored, cursor, { createView, admins });
    try {
      const thread = openThread(request, await syncCard(request, plan));
      await syncThread(thread, plan(thread.getCursor()));
      await thread.save({ isRedirected: undefined });
    } catch (error) {
      if (isPermanentSlackError(error)) await fallBackToDirectMessages(request, plan, error);
      if (!(wrapSlackError(error) instanceof OperationalError)) {
        await alertInternalError(request).catch((alertError: unknown) =>
          reportError(slack, 'alert', alertError, { request: id }),
        );
      }
      throw error;
    }
    if (isSettled(request)) sent.delete(id);
    const delayMs = getNextDelayMs(request, await loadCursor(id));
    return delayMs === undefined ? undefined : new Date(clock.now().getTime() + delayMs);
  }

  /** A user whose name Slack does not return is mentioned instead. */
  async function fetchActorNames({ request }: StoredRequest, { postedSeq }: Cursor) {
    const ids = new Set(request.decisions.filter(({ seq }) => seq > postedSeq).map(({ by }) => by));
    const fetchName = (id: string) => fetchUserName(slack.clients.interactive, id).catch(() => undefined);
    return new Map(await Promise.all([...ids].map(async (id) => [id, await fetchName(id)] as const)));
  }

  function getNextDelayMs(request: MigrationRequest, { alerts = {} }: Cursor): number | undefined {
    const { cardRefreshMs, progressIntervalMs, stalledPollMs } = timeouts;
    const { pace, requestCount } = engine.getActivity(request);
    // All requests share Slack's limit.
    const intervalMs = progressIntervalMs * Math.max(1, requestCount);
    if (pace === 'running') return intervalMs;
    // What is known about a stalled migration changes only as often as it is observed.
    if (pace === 'stalled') return Math.max(intervalMs, stalledPollMs);
    if (hasEnded(request) && !('internal-error' in alerts)) return undefined;
    return Object.keys(alerts).length > 0 ? Math.min(cardRefreshMs, ALL_CLEAR_DELAY_MS) : cardRefreshMs;
  }

  async function alertInternalError(request: MigrationRequest): Promise<void> {
    const cursor = await loadCursor(request.id);
    const alert = createPublisherAlert(request, admins);
    const update = planOpenAlert(alert, cursor.alerts?.[alert.key], {
      now: clock.now(),
      seq: request.seq,
      admins,
    });
    await syncThread(
      openThread(request, cursor, () => true),
      [update],
    );
  }

  /** Without a card, the replies go to the channel. */
  function openThread(
    request: MigrationRequest,
    initial: Cursor,
    isUrgent = createUrgencyCheck(request),
  ): Thread {
    const { channel = slack.channel, ts: cardTs } = initial.card ?? {};
    let cursor = initial;
    return {
      getCursor: () => cursor,
      async save(changes) {
        const next = { ...cursor, ...changes };
        if (!isSameCursor(cursor, next)) cursor = await saveCursor(request.id, next);
      },
      async post(reply) {
        const message = renderReply(reply);
        const ts = await queue.post(
          channel,
          () => ({ ...message, ...(reply.isBroadcast && { reply_broadcast: true }) }),
          cardTs,
          isUrgent,
        );
        noteSent(request, ts, message);
        return ts;
      },
      edit: (ts, reply) => editMessage(request, { channel, ts, isUrgent }, () => renderReply(reply)),
    };
  }

  function noteSent({ id }: MigrationRequest, ts: string, message: MessageContent): MessageContent {
    sent.set(
      id,
      (sent.get(id) ?? new Map()).set(ts, {
        json: JSON.stringify(message),
        at: monotonicClock.now().getTime(),
      }),
    );
    return message;
  }

  /** Edits a message, unless the same content was sent within `refreshMs`. */
  async function editMessage(
    request: MigrationRequest,
    target: MessageRef & { readonly isUrgent: () => boolean },
    render: () => MessageContent,
    refreshMs = Number.POSITIVE_INFINITY,
  ): Promise<EditResult> {
    const last = sent.get(request.id)?.get(target.ts);
    if (last?.json === JSON.stringify(render()) && monotonicClock.now().getTime() - last.at < refreshMs) {
      return 'updated';
    }
    try {
      await queue.edit(target, () => noteSent(request, target.ts, render()));
      return 'updated';
    } catch (error) {
      sent.get(request.id)?.delete(target.ts);
      const code = getPlatformErrorCode(error);
      if (code === 'edit_window_closed' || code === 'cant_update_message') return 'locked';
      if (code === 'message_not_found') return 'deleted';
      throw error;
    }
  }

  /** Edits the card, or posts a new one if that is impossible. Resolves to the updated cursor. */
  async function syncCard(request: MigrationRequest, plan: ThreadPlanner): Promise<Cursor> {
    const cursor = await loadCursor(request.id);
    const notice = engine.ocps.find((ocp) => ocp.notice)?.notice;
    const render = () => renderCard(createRequestView(slack, request), { notice });
    const isUrgent = createUrgencyCheck(request);
    const { channel } = slack;
    // MOVEOUT_CHANNEL may have changed since the card was posted. An unchanged edit reveals a deleted card.
    const result =
      cursor.card?.channel === channel
        ? await editMessage(request, { ...cursor.card, isUrgent }, render, timeouts.cardRefreshMs)
        : 'deleted';
    if (result === 'updated' || (result === 'locked' && !plan(cursor).some(isNews))) return cursor;
    const ts = await queue.post(channel, render, undefined, isUrgent);
    // Replaying the events asks the approvers again in the new thread.
    const postedSeq = result === 'deleted' && !request.isApproved ? 0 : cursor.postedSeq;
    return saveCursor(request.id, { postedSeq, lastMorning: cursor.lastMorning, card: { channel, ts } });
  }

  /** Sends pending messages and alerts by direct message, because Slack rejects posts to the channel. */
  async function fallBackToDirectMessages(
    request: MigrationRequest,
    plan: ThreadPlanner,
    channelError: unknown,
  ): Promise<void> {
    const before = await loadCursor(request.id);
    const { texts, cursor } = await collectPosts(before, plan(before));
    // Users are notified once even if nothing is pending, because they cannot use the card in the channel.
    const isFirstNotice = !before.isRedirected && !hasEnded(request);
    if (texts.length > 0 || isFirstNotice) {
      // The final message relies on the checklist, which cannot be posted either.
      if (hasEnded(request)) texts.push(formatChecklist(createRequestView(slack, request)).text);
      await notifyByDirectMessage(slack, request, texts, channelError);
    }
    await openThread(request, before).save({ ...cursor, isRedirected: true });
  }
}

/** Whether a message is worth replacing a card that can no longer be edited. A reminder is not. */
function isNews(message: PlannedMessage): boolean {
  if (message.kind === 'alert') return message.post !== undefined && message.state?.isReminder === false;
  return message.reply?.topic?.kind === 'event';
}
