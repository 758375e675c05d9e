/** Keeps a request's card and thread in sync with its events. */

import { isDeepStrictEqual } from 'node:util';
import { hasEnded, type MigrationRequest } from '../../domain/request/request.ts';
import { HOUR_MS } from '../../domain/schedule/calendar.ts';
import { OperationalError } from '../../ports/errors.ts';
import type { Cursor, StoredRequest } from '../../ports/storage.ts';
import { reportError } from '../client/error-reporter.ts';
import { getPlatformErrorCode, isPermanentSlackError, wrapSlackError } from '../client/errors.ts';
import type { MessageQueue } from '../client/rate-limiter.ts';
import { createRequestView, type SlackContext } from '../context.ts';
import type { MessageContent } from '../text/blocks.ts';
import { renderCard } from '../views/card/card.ts';
import { renderReply } from '../views/thread/reply-blocks.ts';
import {
  formatChecklist,
  formatMentions,
  formatPublishFailure,
  formatPublishRecovery,
} from '../views/thread/timeline.ts';
import { ALL_CLEAR_DELAY_MS } from './alerts.ts';
import { addContentFallback } from './content-fallback.ts';
import { createCursorStore } from './cursor-store.ts';
import { notifyByDirectMessage } from './direct-messages.ts';
import { postAndTrackReply, syncReplies } from './replies.ts';
import type { EditResult, Thread } from './thread.ts';
import { planTimeline } from './timeline.ts';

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
): (id: string) => Promise<Date | undefined> {
  const { engine, admins, clock, monotonicClock, intervals } = slack;
  const queue = addContentFallback(messageQueue, (error) => reportError(slack, 'message', error));
  /**
   * The last content of each message, by `ts`. Identical edits are skipped only up to `until`, so that a
   * deleted message is eventually noticed.
   */
  const lastEdits = new Map<string, { readonly text: string; readonly until: number }>();
  const { loadCursor, saveCursor } = createCursorStore(slack.cursors);
  /** When publishing a request last ended with an internal error, by request ID. */
  const failureTimes = new Map<string, Date>();

  /** The check also asks the engine again, because a migration may have stalled since the request was loaded. */
  const createUrgencyCheck = (request: MigrationRequest) => {
    const { attentionSince, problems, severity } = engine.getStatus(request);
    const isUrgent =
      attentionSince !== undefined ||
      severity === 'critical' ||
      problems.some(({ state }) => state === 'delayed');
    return () => isUrgent || engine.getActivity(request).hasStall;
  };
  const createView = (request: MigrationRequest) => createRequestView(slack, request);
  const planReplies = (stored: StoredRequest, cursor: Cursor) =>
    planTimeline(stored, cursor, { createView, admins });
  const mentionEveryone = ({ spec, approvals }: MigrationRequest) =>
    formatMentions([spec.requester, ...approvals.map(({ user }) => user), ...admins]);

  return (id) =>
    publish(id).catch((error: unknown) => {
      throw wrapSlackError(error);
    });

  async function publish(id: string): Promise<Date | undefined> {
    const stored = await engine.loadRequest(id);
    if (stored === undefined) return undefined;
    const { request } = stored;
    try {
      await syncThread(stored);
    } catch (error) {
      if (isPermanentSlackError(error)) await fallBackToDirectMessages(stored, error);
      if (!(wrapSlackError(error) instanceof OperationalError)) await alertInternalError(request);
      throw error;
    }
    const { episodes = [], publishAlertedAt } = await loadCursor(id);
    const { cardRefreshMs, progressIntervalMs, stalledPollMs } = intervals;
    const { pace, requestCount } = engine.getActivity(request);
    if (pace !== 'idle') {
      // All requests share Slack's limit.
      const intervalMs = progressIntervalMs * Math.max(1, requestCount);
      // What is known about a stalled migration changes only as often as it is observed.
      return getTimeAfter(pace === 'stalled' ? Math.max(intervalMs, stalledPollMs) : intervalMs);
    }
    if (episodes.length > 0 || publishAlertedAt !== undefined)
      return getTimeAfter(Math.min(cardRefreshMs, ALL_CLEAR_DELAY_MS));
    return hasEnded(request) ? undefined : getTimeAfter(cardRefreshMs);
  }

  function getTimeAfter(ms: number): Date {
    return new Date(clock.now().getTime() + ms);
  }

  function getAgeMs(time: Date | string): number {
    return Math.abs(clock.now().getTime() - new Date(time).getTime());
  }

  /** Posts a fixed text once an hour, because a card that cannot be rendered would hide an unmanaged cluster. */
  async function alertInternalError(request: MigrationRequest): Promise<void> {
    const now = clock.now();
    failureTimes.set(request.id, now);
    try {
      const cursor = await loadCursor(request.id);
      const { card, publishAlertedAt } = cursor;
      if (publishAlertedAt !== undefined && getAgeMs(publishAlertedAt) < HOUR_MS) return;
      const message = renderReply(formatPublishFailure(request.id, mentionEveryone(request)));
      await queue.post(
        card?.channel ?? slack.channel,
        () => message,
        card?.ts,
        () => true,
      );
      await saveCursor(request.id, { ...cursor, publishAlertedAt: now.toISOString() });
    } catch (error) {
      reportError(slack, 'alert', error, { request: request.id });
    }
  }

  /** Posts the all-clear for {@link alertInternalError}. */
  async function clearInternalError(request: MigrationRequest, thread: Thread): Promise<void> {
    const { publishAlertedAt } = thread.getCursor();
    if (publishAlertedAt === undefined) return;
    if (getAgeMs(failureTimes.get(request.id) ?? publishAlertedAt) < ALL_CLEAR_DELAY_MS) return;
    await postAndTrackReply(thread, formatPublishRecovery(request.id, mentionEveryone(request)));
    await thread.save({ publishAlertedAt: undefined });
    failureTimes.delete(request.id);
  }

  /** Updates the card, and then the replies. */
  async function syncThread(stored: StoredRequest): Promise<void> {
    const { request } = stored;
    const cursor = await syncCard(stored, await loadCursor(request.id));
    const { card } = cursor;
    if (card === undefined) return;
    const thread = openThread(request, card, cursor);
    await syncReplies(thread, planReplies(stored, cursor), () => createView(request));
    await clearInternalError(request, thread);
    await thread.save({ isRedirected: undefined });
    if (!hasEnded(request)) return;
    const { progressTs = '', checklistTs = '', progress } = thread.getCursor();
    for (const ts of [card.ts, progressTs, checklistTs]) lastEdits.delete(ts);
    for (const { ts } of progress?.earlier ?? []) lastEdits.delete(ts);
  }

  function openThread(request: MigrationRequest, card: MessageRef, initialCursor: Cursor): Thread {
    let cursor = initialCursor;
    return {
      getCursor: () => cursor,
      async save(changes) {
        const next = { ...cursor, ...changes };
        if (isSameCursor(cursor, next)) return;
        if (next.progressTs !== cursor.progressTs) lastEdits.delete(cursor.progressTs ?? '');
        for (const { ts } of cursor.alerts ?? [])
          if (!next.alerts?.some((alert) => alert.ts === ts)) lastEdits.delete(ts);
        cursor = await saveCursor(request.id, next);
      },
      post: (reply) =>
        queue.post(
          card.channel,
          () => ({ ...renderReply(reply), ...(reply.isBroadcast && { reply_broadcast: true }) }),
          card.ts,
          createUrgencyCheck(request),
        ),
      edit: (ts, reply) => editMessage(request, { ...card, ts }, () => renderReply(reply)),
    };
  }

  /** Edits a message unless it is up to date. */
  async function editMessage(
    request: MigrationRequest,
    { channel, ts }: MessageRef,
    render: () => MessageContent,
  ): Promise<EditResult> {
    const lastEdit = lastEdits.get(ts);
    if (lastEdit?.text === JSON.stringify(render()) && monotonicClock.now().getTime() < lastEdit.until)
      return 'updated';
    try {
      await queue.edit({ channel, ts, isUrgent: createUrgencyCheck(request) }, () => {
        const message = render();
        lastEdits.set(ts, {
          text: JSON.stringify(message),
          until: monotonicClock.now().getTime() + intervals.cardRefreshMs,
        });
        return message;
      });
      return 'updated';
    } catch (error) {
      const code = getPlatformErrorCode(error) ?? '';
      if (code === 'edit_window_closed' || code === 'cant_update_message') return 'locked';
      lastEdits.delete(ts);
      if (code === 'message_not_found') return 'deleted';
      throw error;
    }
  }

  /** Edits the card, or posts a new one if that is impossible. Resolves to the updated cursor. */
  async function syncCard(stored: StoredRequest, cursor: Cursor): Promise<Cursor> {
    const { request } = stored;
    const notice = engine.ocps.find((ocp) => ocp.notice)?.notice;
    const render = () => renderCard(createView(request), { notice });
    const { channel } = slack;
    // MOVEOUT_CHANNEL may have changed since the card was posted.
    const isInChannel = cursor.card?.channel === channel;
    const editResult =
      cursor.card !== undefined && isInChannel ? await editMessage(request, cursor.card, render) : 'deleted';
    // A locked card is replaced only when there is something new to say.
    const hasNewMessages = () =>
      planReplies(stored, cursor).some(
        (entry) => entry.cursor.postedSeq !== undefined && entry.replies.length > 0,
      );
    if (editResult === 'updated' || (editResult === 'locked' && !hasNewMessages())) return cursor;
    // If Slack rejects the new card, the next run must not mistake the old one for up to date.
    lastEdits.delete(cursor.card?.ts ?? '');
    const ts = await queue.post(channel, render, undefined, createUrgencyCheck(request));
    // Replaying the events asks the approvers again in the new thread.
    const postedSeq = editResult === 'deleted' && !request.isApproved ? 0 : cursor.postedSeq;
    return saveCursor(request.id, {
      ...cursor,
      postedSeq,
      card: { channel, ts },
      progressTs: undefined,
      checklistTs: undefined,
    });
  }

  /** Sends pending messages and alerts by direct message, because Slack rejects posts to the channel. */
  async function fallBackToDirectMessages(stored: StoredRequest, channelError: unknown): Promise<void> {
    const { request } = stored;
    const cursor = await loadCursor(request.id);
    const entries = planReplies(stored, cursor);
    const texts = entries.flatMap(({ replies }) => replies.map(({ text }) => text));
    // Users are notified once even if nothing is pending, because they cannot use the card in the channel.
    const isFirstNotice = !cursor.isRedirected && !hasEnded(request);
    if (texts.length > 0 || isFirstNotice) {
      // The final message relies on the checklist, which cannot be posted either.
      if (hasEnded(request)) texts.push(formatChecklist(createView(request)).text);
      await notifyByDirectMessage(slack, request, texts, channelError);
    }
    const next: Cursor = Object.assign(
      { ...cursor, isRedirected: true },
      ...entries.map((entry) => entry.cursor),
    );
    if (!isSameCursor(cursor, next)) await saveCursor(request.id, next);
  }
}
