/** Makes Slack follow the events of a request: its card, the progress, and a line for each event that matters. */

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
import { OperationalError, StorageError } from '../../ports/errors.ts';
import type { Cursor, StoredRequest } from '../../ports/storage.ts';
import { buildSections, type MessageContent } from '../blocks/builders.ts';
import { truncate } from '../blocks/mrkdwn.ts';
import { renderCard } from '../card/card.ts';
import { getPlatformErrorCode, isPermanentSlackError, wrapSlackError } from '../client/errors.ts';
import type { MessageQueue } from '../client/rate-limiter.ts';
import type { SlackContext } from '../context.ts';
import { reportError } from '../error-reporter.ts';
import { formatChecklist } from '../follow-up/checklist.ts';
import { getDailyReminder } from '../follow-up/daily-reminder.ts';
import { formatMigrationName, formatRoute } from '../messages/names.ts';
import { getRequestStartTime } from '../messages/outcome.ts';
import { createRenderContext } from '../messages/render-context.ts';
import { getStallTime, listDueAlerts } from './alerts.ts';
import { notifyByDirectMessage } from './direct-messages.ts';
import { formatEventMessage, formatOperatorMentions } from './event-messages.ts';
import { formatProgress, getDisplayedMigrationIndex } from './progress.ts';

/** Slack allows some 50 edits a minute in a workspace, and cards and other requests need some, too. */
const PROGRESS_INTERVAL_MS = 3_000;

/** After this long, the closing message is posted even if a location is still unconfirmed. */
const MAX_CONFIRMATION_MS = 10 * 60_000;

type MessageRef = NonNullable<Cursor['card']>;

const getChannelAlertKey = ({ id }: MigrationRequest) => `${id} no channel`;

/** `publish` updates Slack for one request, and resolves to the time of its next call. After a crash a message may come twice; none is missing. */
export function createPublisher(
  bot: SlackContext,
  queue: MessageQueue,
): (id: string) => Promise<Date | undefined> {
  const { engine: world } = bot;
  /** What each message shows, by its ts. Moveout skips an edit that changes nothing, but only up to `until`: somebody may have deleted it. */
  const shown = new Map<string, { readonly text: string; readonly until: number }>();
  /** Cursors that could not be saved yet. Without them Moveout would post the same lines again and again while the disk is full. */
  const unsaved = new Map<string, Cursor>();
  const postedAt = new Map<string, Date>();

  async function cursorOf(id: string): Promise<Cursor> {
    const known = unsaved.get(id);
    return known === undefined ? world.requestStore.loadCursor(id) : save(id, known);
  }
  /** It may have stopped since this pass began. */
  const isUrgent = (request: MigrationRequest) => () =>
    getStallTime(request) !== undefined ||
    deriveWarnings(world, request).length > 0 ||
    request.migrations.some(
      ({ outcome }, at) =>
        outcome === undefined && world.runtimeStates.get(request.id, at).stallReason !== undefined,
    );
  const alarms = (request: MigrationRequest) =>
    listDueAlerts(request, createRenderContext(world), postedAt, world.admins);

  return (id) =>
    publish(id).catch((error: unknown) => {
      throw wrapSlackError(error);
    });

  async function publish(id: string): Promise<Date | undefined> {
    const stored = await world.requestStore.read(id);
    if (stored === undefined) return undefined;
    const { request } = stored;
    try {
      if (await isLocationUnconfirmed(stored)) return getTimeAfter(world, world.timeouts.debounceMs);
      await follow(stored);
      postedAt.delete(getChannelAlertKey(request));
    } catch (error) {
      if (isPermanentSlackError(error)) await sendDirectly(stored, error);
      if (!(wrapSlackError(error) instanceof OperationalError)) await alertInternalError(request);
      throw error;
    }
    if (hasEnded(request)) return undefined;
    const isMoving = findActiveMigrationIndex(request) !== undefined;
    return getTimeAfter(
      world,
      isMoving
        ? PROGRESS_INTERVAL_MS * Math.max(1, world.runtimeStates.countRequests())
        : world.timeouts.cardRefreshMs,
    );
  }

  /** Posts a fixed text once an hour, because a card that cannot be rendered would hide an unmanaged cluster. */
  async function alertInternalError(request: MigrationRequest): Promise<void> {
    const key = `${request.id} publisher error`;
    const now = world.clock.now();
    if (Math.abs(now.getTime() - (postedAt.get(key)?.getTime() ?? 0)) < HOUR_MS) return;
    const text = `⚠ ${formatOperatorMentions(request, world.admins)} Moveout cannot update ${request.id} because of an internal error, so its card may be out of date. Check its clusters in OCP, and ask Moveout's administrator to check the log.`;
    try {
      const { card: place } = await cursorOf(request.id);
      await queue.post(
        place?.channel ?? bot.channel,
        () => replyOf(text),
        place?.ts,
        () => true,
      );
      postedAt.set(key, now);
    } catch (error) {
      reportError(bot, 'alert', error, { request: request.id });
    }
  }

  /** The closing message of a canceled or expired request names locations, so it waits until they are confirmed. */
  async function isLocationUnconfirmed(stored: StoredRequest): Promise<boolean> {
    const { request } = stored;
    if (!request.isClosed || request.endedAt === undefined) return false;
    const cursor = await cursorOf(request.id);
    const isOverdue = world.clock.now().getTime() - Date.parse(request.endedAt) > MAX_CONFIRMATION_MS;
    if (cursor.postedSeq >= request.seq || isOverdue) return false;
    // The card must lose its buttons without waiting for an OCP.
    const current = await showCard(stored, cursor);
    if ((await checkLocations(world, request)) === 'checked') return false;
    await showCard(stored, current);
    return true;
  }

  async function follow(stored: StoredRequest): Promise<void> {
    const { request } = stored;
    let cursor = await showCard(stored, await cursorOf(request.id));
    const { card: place } = cursor;
    if (place === undefined) return;
    for (const { seq, text } of linesOf(stored, cursor.postedSeq)) {
      if (text !== undefined) await say(request, text, place);
      cursor = await save(request.id, { ...cursor, postedSeq: seq });
    }
    for (const { key, text } of alarms(request)) {
      await say(request, text, place);
      postedAt.set(key, world.clock.now());
    }
    for (const { key, isDue, text } of editedReplies(request)) {
      const ts = cursor[key];
      if (ts !== undefined) await edited(request, { ...place, ts }, () => replyOf(text()));
      else if (isDue)
        cursor = await save(request.id, { ...cursor, [key]: await say(request, text(), place) });
    }
    if (!hasEnded(request)) return;
    await sayMorning(request, cursor, place);
    for (const ts of [place.ts, cursor.progressTs ?? '', cursor.checklistTs ?? '']) shown.delete(ts);
  }

  async function sayMorning(request: MigrationRequest, cursor: Cursor, place: MessageRef): Promise<void> {
    const { reminderCheckedAt = request.endedAt, areRemindersDone } = cursor;
    if (areRemindersDone || reminderCheckedAt === undefined || !canHaveFollowUps(world, request)) return;
    const about = createRenderContext(world);
    const morning = getDailyReminder(request, reminderCheckedAt, about, world.admins);
    if (morning === undefined) return;
    if (morning.text !== undefined) await say(request, morning.text, place);
    await save(request.id, {
      ...cursor,
      reminderCheckedAt: about.now.toISOString(),
      areRemindersDone: morning.isLast,
    });
  }

  /** `lost`: the message is gone. `fixed`: the workspace forbids edits after some minutes, so news needs another message. */
  async function edited(
    request: MigrationRequest,
    { channel, ts }: MessageRef,
    make: () => MessageContent,
  ): Promise<'shown' | 'lost' | 'fixed'> {
    const { monotonicClock, timeouts } = world;
    const known = shown.get(ts);
    if (known?.text === JSON.stringify(make()) && monotonicClock.now().getTime() < known.until)
      return 'shown';
    try {
      await queue.edit({ channel, ts, isUrgent: isUrgent(request) }, () => {
        const message = make();
        shown.set(ts, {
          text: JSON.stringify(message),
          until: monotonicClock.now().getTime() + timeouts.cardRefreshMs,
        });
        return message;
      });
      return 'shown';
    } catch (error) {
      const why = getPlatformErrorCode(error) ?? '';
      if (why === 'edit_window_closed' || why === 'cant_update_message') return 'fixed';
      shown.delete(ts);
      if (why === 'message_not_found') return 'lost';
      throw error;
    }
  }

  async function showCard(stored: StoredRequest, cursor: Cursor): Promise<Cursor> {
    const { request } = stored;
    const notice = world.ocps.find((ocp) => ocp.notice)?.notice;
    const make = () => renderCard(request, { ...createRenderContext(world), notice });
    const { channel } = bot;
    // MOVEOUT_CHANNEL may be another one now.
    const isHere = cursor.card?.channel === channel;
    const found = cursor.card !== undefined && isHere ? await edited(request, cursor.card, make) : 'lost';
    // If the card cannot be edited, Moveout posts another one only when there is news.
    const isNews = () => linesOf(stored, cursor.postedSeq).some(({ text }) => text !== undefined);
    if (found === 'shown' || (found === 'fixed' && !isNews())) return cursor;
    // Forget the old card. Otherwise, if Slack refuses the new one, the next pass would take the old one for up to date.
    shown.delete(cursor.card?.ts ?? '');
    const ts = await queue.post(channel, make, undefined, isUrgent(request));
    // Who must approve is asked again in the new thread.
    const postedSeq = found === 'lost' && !request.isApproved ? 0 : cursor.postedSeq;
    return save(request.id, {
      ...cursor,
      postedSeq,
      card: { channel, ts },
      progressTs: undefined,
      checklistTs: undefined,
    });
  }

  /** Replies that are edited as things change: the steps of the part that moves, and what is left to do. */
  function editedReplies(request: MigrationRequest) {
    const { spec, migrations } = request;
    const at = getDisplayedMigrationIndex(request);
    const title = `${formatMigrationName(spec, migrations[at]?.clusterSpecs ?? [])} moves ${formatRoute(spec)}`;
    const toDo = () => formatChecklist(request, createRenderContext(world));
    return [
      {
        key: 'progressTs',
        isDue: !hasEnded(request) && getRequestStartTime(request) !== undefined,
        text: () =>
          [title, ...formatProgress(request, at, world.runtimeStates.get(request.id, at))].join('\n'),
      },
      {
        key: 'checklistTs',
        isDue: toDo() !== undefined,
        text: () => toDo() ?? '✅ Nothing is left to press in the OCPs.',
      },
    ] as const;
  }

  function replyOf(text: string): MessageContent {
    return { text: truncate(text, 3_000), blocks: buildSections(text.split('\n'), { maxBlocks: 40 }) };
  }

  function say(request: MigrationRequest, text: string, { channel, ts }: MessageRef): Promise<string> {
    return queue.post(channel, () => replyOf(text), ts, isUrgent(request));
  }

  function linesOf({ request: { id }, events }: StoredRequest, postedSeq: number) {
    return events.slice(postedSeq).map((event, index) => {
      const seq = postedSeq + index + 1;
      return {
        seq,
        text: formatEventMessage(event, foldRequest(id, events.slice(0, seq)), createRenderContext(world)),
      };
    });
  }

  /** The channel takes no messages: those whom it concerns get them directly. */
  async function sendDirectly(stored: StoredRequest, refusal: unknown): Promise<void> {
    const { request } = stored;
    const cursor = await cursorOf(request.id);
    const news = linesOf(stored, cursor.postedSeq).flatMap(({ text }) => text ?? []);
    const lasting = alarms(request);
    // Tell them once even without news: they cannot press a button in the channel.
    const isNew = !postedAt.has(getChannelAlertKey(request)) && !hasEnded(request);
    if (news.length + lasting.length === 0 && !isNew) return;
    await notifyByDirectMessage(bot, request, [...news, ...lasting.map(({ text }) => text)], refusal);
    for (const key of [getChannelAlertKey(request), ...lasting.map((one) => one.key)])
      postedAt.set(key, world.clock.now());
    await save(request.id, { ...cursor, postedSeq: request.seq });
  }

  async function save(id: string, cursor: Cursor): Promise<Cursor> {
    unsaved.set(id, cursor);
    try {
      await world.requestStore.saveCursor(id, cursor);
      unsaved.delete(id);
    } catch (error) {
      // The cursor stays in `unsaved`, and the health check reports the storage.
      if (!(error instanceof StorageError)) throw error;
    }
    return cursor;
  }
}
