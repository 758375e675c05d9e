/** Sends messages and edits no faster than Slack allows: about one message a second in a channel, 50 edits a minute in a workspace. */
import { setTimeout as pause } from 'node:timers/promises';
import type { WebClient } from '@slack/web-api';
import { SlackError } from '../../ports/errors.ts';
import type { MessageContent } from '../blocks/builders.ts';
import { getRetryAfterSeconds, isResponseLost } from './errors.ts';

/** Below Slack's 60 and 50, since Slack measures when they arrive. */
const POSTS_PER_MINUTE = 55;
const EDITS_PER_MINUTE = 45;

export type MessageQueue = ReturnType<typeof createMessageQueue>;

/** Read at each turn, since a request may stop while its message waits. What is urgent goes before everything else. */
type UrgencyCheck = () => boolean;

interface EditTarget {
  readonly channel: string;
  readonly ts: string;
  readonly isUrgent?: UrgencyCheck;
}

/** For messages that answer no click. Each one is built when its turn comes, so it is up to date. `minuteMs`: shorter in tests. */
export function createMessageQueue(client: WebClient, minuteMs = 60_000) {
  const stopped = new AbortController();
  const { signal } = stopped;
  // All cards and their threads are in one channel.
  const sendPost = createRateLimiter(minuteMs / POSTS_PER_MINUTE, signal, minuteMs);
  const sendEdit = createRateLimiter(minuteMs / EDITS_PER_MINUTE, signal);
  return {
    post: (channel: string, message: () => MessageContent, thread?: string, isUrgent?: UrgencyCheck) =>
      sendPost(async () => {
        const quiet = { unfurl_links: false, unfurl_media: false };
        const place = thread === undefined ? { channel } : { channel, thread_ts: thread };
        const { ts } = await client.chat.postMessage({ ...place, ...message(), ...quiet });
        if (ts === undefined) throw new SlackError('Slack did not say where it put the message.');
        return ts;
      }, isUrgent),
    edit: ({ isUrgent, ...at }: EditTarget, message: () => MessageContent) =>
      sendEdit(() => client.chat.update({ ...at, ...message() }), isUrgent),
    stop: () => stopped.abort(),
  };
}

/** One call at a time, and one in `ms` milliseconds. Not with p-queue: its limit goes wrong when the clock is set. */
function createRateLimiter(ms: number, signal: AbortSignal, lostMs = ms) {
  const waiting: { readonly isUrgent: UrgencyCheck; send(): Promise<void> }[] = [];
  let turn: Promise<unknown> = Promise.resolve();
  let freeAt = 0;
  const untilFree = () =>
    pause(Math.max(0, freeAt - performance.now()), undefined, { signal, ref: false }).catch(
      (cause: unknown) => {
        throw new SlackError('Moveout is shutting down.', { cause });
      },
    );

  async function sent<T>(call: () => Promise<T>): Promise<T> {
    await untilFree();
    freeAt = performance.now() + ms;
    try {
      return await call();
    } catch (error) {
      // Slack has probably done it, and the caller will try again. This wait keeps the same message from appearing many times.
      if (isResponseLost(error)) freeAt = performance.now() + lostMs;
      const seconds = getRetryAfterSeconds(error);
      if (seconds === undefined) throw error;
      freeAt = performance.now() + seconds * 1_000;
      return sent(call);
    }
  }
  async function sendNext(): Promise<void> {
    // When the queue has stopped, `send` says so.
    await untilFree().catch(() => undefined);
    const urgent = waiting.findIndex(({ isUrgent }) => isUrgent());
    const [next] = waiting.splice(Math.max(0, urgent), 1);
    await next?.send();
  }
  return <T>(call: () => Promise<T>, isUrgent: UrgencyCheck = () => false) =>
    new Promise<T>((resolve, reject) => {
      waiting.push({ isUrgent, send: () => sent(call).then(resolve, reject) });
      turn = turn.then(sendNext);
    });
}
