/** Keeps a request's card and thread in sync with its events. */

import {
  findActiveMigrationIndex,
  foldRequest,
  hasEnded,
  type MigrationRequest,
} from '../../domain/request/request.ts';
import { HOUR_MS } from '../../domain/schedule/calendar.ts';
import { canHaveFollowUps, checkLocations } from '../../engine/follow-up/follow-up-checker.ts';
import { deriveWarnings } from '../../engine/migration/warnings.ts';
import { getTimeAfter } from '../../engine/time.ts';
import { OperationalError } from '../../ports/errors.ts';
import type { Cursor, StoredRequest } from '../../ports/storage.ts';
import { buildSections, type MessageContent } from '../blocks/builders.ts';
import { truncate } from '../blocks/mrkdwn.ts';
import { getPlatformErrorCode, isPermanentSlackError, wrapSlackError } from '../client/errors.ts';
import type { MessageQueue } from '../client/rate-limiter.ts';
import type { SlackContext } from '../context.ts';
import { reportError } from '../error-reporter.ts';
import { formatChecklist } from '../follow-up/checklist.ts';
import { getDailyReminder } from '../follow-up/daily-reminder.ts';
import { formatMigrationName, formatRoute } from '../messages/names.ts';
import { getRequestStartTime } from '../messages/outcome.ts';
import { createRenderContext } from '../messages/render-context.ts';
import { createRequestView } from '../request-view.ts';
import { renderCard } from '../views/card.ts';
import { getStallTime, listDueAlerts } from './alerts.ts';
import { createCursorStore } from './cursor-store.ts';
import { notifyByDirectMessage } from './direct-messages.ts';
import { formatEventMessage, formatOperatorMentions } from './event-messages.ts';
import { formatProgress, getDisplayedMigrationIndex } from './progress.ts';

/** Slack allows about 50 edits per minute per workspace, which all cards and requests share. */
const PROGRESS_INTERVAL_MS = 3_000;

/** After this long, the closing message is posted even if a location is still unconfirmed. */
const MAX_CONFIRMATION_MS = 10 * 60_000;

type MessageRef = NonNullable<Cursor['card']>;

const getChannelAlertKey = ({ id }: MigrationRequest) => `${id} no channel`;

/**
 * Creates the function that updates Slack for one request. It resolves to the time of the next update, or to
 * `undefined` once the request has ended.
 *
 * Delivery is at least once: after a crash, a message may appear twice, but none is lost.
 */
export function createPublisher(
  slack: SlackContext,
  queue: MessageQueue,
): (id: string) => Promise<Date | undefined> {
  const { engine } = slack;
  /**
   * The last content of each message, by `ts`. Identical edits are skipped only up to `until`, so that a
   * deleted message is eventually noticed.
   */
  const lastEdits = new Map<string, { readonly text: string; readonly until: number }>();
  const { loadCursor, saveCursor } = createCursorStore(engine.requestStore);
  const alertTimes = new Map<string, Date>();

  /** The check also reads runtime state, because a migration may have stalled since the request was loaded. */
  const createUrgencyCheck = (request: MigrationRequest) => () =>
    getStallTime(request) !== undefined ||
    deriveWarnings(engine, request).length > 0 ||
    request.migrations.some(
      ({ outcome }, index) =>
        outcome === undefined && engine.runtimeStates.get(request.id, index).stallReason !== undefined,
    );
  const listAlerts = (request: MigrationRequest) =>
    listDueAlerts(request, createRenderContext(engine), alertTimes, engine.admins);

  return (id) =>
    publish(id).catch((error: unknown) => {
      throw wrapSlackError(error);
    });

  async function publish(id: string): Promise<Date | undefined> {
    const stored = await engine.requestStore.read(id);
    if (stored === undefined) return undefined;
    const { request } = stored;
    try {
      if (await isLocationUnconfirmed(stored)) return getTimeAfter(engine, engine.timeouts.debounceMs);
      await syncThread(stored);
      alertTimes.delete(getChannelAlertKey(request));
    } catch (error) {
      if (isPermanentSlackError(error)) await fallBackToDirectMessages(stored, error);
      if (!(wrapSlackError(error) instanceof OperationalError)) await alertInternalError(request);
      throw error;
    }
    if (hasEnded(request)) return undefined;
    const isMigrating = findActiveMigrationIndex(request) !== undefined;
    return getTimeAfter(
      engine,
      isMigrating
        ? PROGRESS_INTERVAL_MS * Math.max(1, engine.runtimeStates.countRequests())
        : engine.timeouts.cardRefreshMs,
    );
  }

  /** Posts a fixed text once an hour, because a card that cannot be rendered would hide an unmanaged cluster. */
  async function alertInternalError(request: MigrationRequest): Promise<void> {
    const key = `${request.id} publisher error`;
    const now = engine.clock.now();
    if (Math.abs(now.getTime() - (alertTimes.get(key)?.getTime() ?? 0)) < HOUR_MS) return;
    const text = `⚠ ${formatOperatorMentions(request, engine.admins)} Moveout cannot update ${request.id} because of an internal error, so its card may be out of date. Check its clusters in OCP, and ask Moveout's administrator to check the log.`;
    try {
      const { card } = await loadCursor(request.id);
      await queue.post(
        card?.channel ?? slack.channel,
        () => renderReply(text),
        card?.ts,
        () => true,
      );
      alertTimes.set(key, now);
    } catch (error) {
      reportError(slack, 'alert', error, { request: request.id });
    }
  }

  /** The closing message of a canceled or expired request names locations, so it waits until they are confirmed. */
  async function isLocationUnconfirmed(stored: StoredRequest): Promise<boolean> {
    const { request } = stored;
    if (!request.isClosed || request.endedAt === undefined) return false;
    const cursor = await loadCursor(request.id);
    const isOverdue = engine.clock.now().getTime() - Date.parse(request.endedAt) > MAX_CONFIRMATION_MS;
    if (cursor.postedSeq >= request.seq || isOverdue) return false;
    // The card must lose its buttons without waiting for an OCP.
    const current = await syncCard(stored, cursor);
    if ((await checkLocations(engine, request)) === 'checked') return false;
    await syncCard(stored, current);
    return true;
  }

  /** Updates the card, and then posts new events, due alerts, live replies and the daily reminder. */
  async function syncThread(stored: StoredRequest): Promise<void> {
    const { request } = stored;
    let cursor = await syncCard(stored, await loadCursor(request.id));
    const { card } = cursor;
    if (card === undefined) return;
    for (const { seq, text } of listEventMessages(stored, cursor.postedSeq)) {
      if (text !== undefined) await postReply(request, text, card);
      cursor = await saveCursor(request.id, { ...cursor, postedSeq: seq });
    }
    for (const { key, text } of listAlerts(request)) {
      await postReply(request, text, card);
      alertTimes.set(key, engine.clock.now());
    }
    for (const { key, isDue, text } of listLiveReplies(request)) {
      const ts = cursor[key];
      if (ts !== undefined) await editMessage(request, { ...card, ts }, () => renderReply(text()));
      else if (isDue)
        cursor = await saveCursor(request.id, { ...cursor, [key]: await postReply(request, text(), card) });
    }
    if (!hasEnded(request)) return;
    await postDailyReminder(request, cursor, card);
    for (const ts of [card.ts, cursor.progressTs ?? '', cursor.checklistTs ?? '']) lastEdits.delete(ts);
  }

  async function postDailyReminder(
    request: MigrationRequest,
    cursor: Cursor,
    card: MessageRef,
  ): Promise<void> {
    const { reminderCheckedAt = request.endedAt, areRemindersDone } = cursor;
    if (areRemindersDone || reminderCheckedAt === undefined || !canHaveFollowUps(engine, request)) return;
    const context = createRenderContext(engine);
    const reminder = getDailyReminder(request, reminderCheckedAt, context, engine.admins);
    if (reminder === undefined) return;
    if (reminder.text !== undefined) await postReply(request, reminder.text, card);
    await saveCursor(request.id, {
      ...cursor,
      reminderCheckedAt: context.now.toISOString(),
      areRemindersDone: reminder.isLast,
    });
  }

  /**
   * Edits a message unless it is up to date.
   *
   * Resolves to `deleted` if the message is gone, and to `locked` if the workspace no longer allows editing
   * it.
   */
  async function editMessage(
    request: MigrationRequest,
    { channel, ts }: MessageRef,
    render: () => MessageContent,
  ): Promise<'updated' | 'deleted' | 'locked'> {
    const { monotonicClock, timeouts } = engine;
    const lastEdit = lastEdits.get(ts);
    if (lastEdit?.text === JSON.stringify(render()) && monotonicClock.now().getTime() < lastEdit.until)
      return 'updated';
    try {
      await queue.edit({ channel, ts, isUrgent: createUrgencyCheck(request) }, () => {
        const message = render();
        lastEdits.set(ts, {
          text: JSON.stringify(message),
          until: monotonicClock.now().getTime() + timeouts.cardRefreshMs,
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
    const render = () => renderCard(createRequestView(engine, request), { notice });
    const { channel } = slack;
    // MOVEOUT_CHANNEL may have changed since the card was posted.
    const isInChannel = cursor.card?.channel === channel;
    const editResult =
      cursor.card !== undefined && isInChannel ? await editMessage(request, cursor.card, render) : 'deleted';
    // A locked card is replaced only when there is something new to say.
    const hasNewMessages = () =>
      listEventMessages(stored, cursor.postedSeq).some(({ text }) => text !== undefined);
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

  /** Lists the replies that are posted once and then edited: the progress message and the checklist. */
  function listLiveReplies(request: MigrationRequest) {
    const { spec, migrations } = request;
    const index = getDisplayedMigrationIndex(request);
    const title = `${formatMigrationName(spec, migrations[index]?.clusterSpecs ?? [])} moves ${formatRoute(spec)}`;
    const getChecklist = () => formatChecklist(request, createRenderContext(engine));
    return [
      {
        key: 'progressTs',
        isDue: !hasEnded(request) && getRequestStartTime(request) !== undefined,
        text: () =>
          [title, ...formatProgress(request, index, engine.runtimeStates.get(request.id, index))].join('\n'),
      },
      {
        key: 'checklistTs',
        isDue: getChecklist() !== undefined,
        text: () => getChecklist() ?? '✅ Nothing is left to press in the OCPs.',
      },
    ] as const;
  }

  function renderReply(text: string): MessageContent {
    return { text: truncate(text, 3_000), blocks: buildSections(text.split('\n'), { maxBlocks: 40 }) };
  }

  function postReply(request: MigrationRequest, text: string, { channel, ts }: MessageRef): Promise<string> {
    return queue.post(channel, () => renderReply(text), ts, createUrgencyCheck(request));
  }

  function listEventMessages({ request: { id }, events }: StoredRequest, postedSeq: number) {
    return events.slice(postedSeq).map((event, index) => {
      const seq = postedSeq + index + 1;
      return {
        seq,
        text: formatEventMessage(event, foldRequest(id, events.slice(0, seq)), createRenderContext(engine)),
      };
    });
  }

  /** Sends pending messages and alerts by direct message, because Slack rejects posts to the channel. */
  async function fallBackToDirectMessages(stored: StoredRequest, channelError: unknown): Promise<void> {
    const { request } = stored;
    const cursor = await loadCursor(request.id);
    const messages = listEventMessages(stored, cursor.postedSeq).flatMap(({ text }) => text ?? []);
    const alerts = listAlerts(request);
    // Users are notified once even if nothing is pending, because they cannot use the card in the channel.
    const isFirstNotice = !alertTimes.has(getChannelAlertKey(request)) && !hasEnded(request);
    if (messages.length + alerts.length === 0 && !isFirstNotice) return;
    await notifyByDirectMessage(
      slack,
      request,
      [...messages, ...alerts.map(({ text }) => text)],
      channelError,
    );
    for (const key of [getChannelAlertKey(request), ...alerts.map((alert) => alert.key)])
      alertTimes.set(key, engine.clock.now());
    await saveCursor(request.id, { ...cursor, postedSeq: request.seq });
  }
}
