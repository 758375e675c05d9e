/** Keeps within Slack's rate limits: about one post per second per channel, and 50 edits per minute. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { WebClient } from '@slack/web-api';
import { SlackError } from '../../ports/errors.ts';
import type { MessageContent } from '../text/blocks.ts';
import { getRetryAfterSeconds, isResponseLost } from './errors.ts';

/** Below Slack's limits of 60 and 50, because network jitter can bunch calls together. */
const POSTS_PER_MINUTE = 55;
const EDITS_PER_MINUTE = 45;

/** Posts and edits messages at a rate that Slack accepts, urgent ones first. */
export type MessageQueue = ReturnType<typeof createMessageQueue>;

/** Whether a message jumps the queue. It is checked for every slot, because a request may stall meanwhile. */
type UrgencyCheck = () => boolean;

interface EditTarget {
  readonly channel: string;
  readonly ts: string;
  readonly isUrgent?: UrgencyCheck;
}

/**
 * Creates the queue for background messages. Each message is rendered just before it is sent, so that it is
 * up to date.
 *
 * @param minuteMs The length of the rate limit window, which tests shorten.
 */
export function createMessageQueue(client: WebClient, minuteMs = 60_000) {
  const controller = new AbortController();
  const { signal } = controller;
  // All cards and threads are in one channel, so one limiter covers all posts.
  const sendPost = createRateLimiter(minuteMs / POSTS_PER_MINUTE, signal, minuteMs);
  const sendEdit = createRateLimiter(minuteMs / EDITS_PER_MINUTE, signal);
  return {
    post: (channel: string, render: () => MessageContent, threadTs?: string, isUrgent?: UrgencyCheck) =>
      sendPost(async () => {
        const destination = threadTs === undefined ? { channel } : { channel, thread_ts: threadTs };
        const { ts } = await client.chat.postMessage({
          ...destination,
          ...render(),
          unfurl_links: false,
          unfurl_media: false,
        });
        if (ts === undefined) throw new SlackError('Slack returned no timestamp for the message.');
        return ts;
      }, isUrgent),
    edit: ({ isUrgent, ...messageRef }: EditTarget, render: () => MessageContent) =>
      sendEdit(() => client.chat.update({ ...messageRef, ...render() }), isUrgent),
    stop: () => controller.abort(),
  };
}

/**
 * Runs calls one at a time, at least `intervalMs` apart, and retries those that Slack rate-limits.
 *
 * p-queue is not used because its interval limit breaks when the system clock changes.
 */
function createRateLimiter(intervalMs: number, signal: AbortSignal, lostResponseDelayMs = intervalMs) {
  const pending: { readonly isUrgent: UrgencyCheck; send(): Promise<void> }[] = [];
  let queueTail: Promise<unknown> = Promise.resolve();
  let nextSlotAt = 0;
  const waitForSlot = () =>
    sleep(Math.max(0, nextSlotAt - performance.now()), undefined, { signal, ref: false }).catch(
      (cause: unknown) => {
        throw new SlackError('Moveout is shutting down.', { cause });
      },
    );

  async function sendWithRetry<T>(call: () => Promise<T>): Promise<T> {
    await waitForSlot();
    nextSlotAt = performance.now() + intervalMs;
    try {
      return await call();
    } catch (error) {
      // Slack has probably posted the message, and the caller will retry. Waiting limits the duplicates.
      if (isResponseLost(error)) nextSlotAt = performance.now() + lostResponseDelayMs;
      const seconds = getRetryAfterSeconds(error);
      if (seconds === undefined) throw error;
      nextSlotAt = performance.now() + seconds * 1_000;
      return sendWithRetry(call);
    }
  }
  async function sendNext(): Promise<void> {
    // If the queue has stopped, `send` rejects with that error.
    await waitForSlot().catch(() => undefined);
    const urgentIndex = pending.findIndex(({ isUrgent }) => isUrgent());
    const [next] = pending.splice(Math.max(0, urgentIndex), 1);
    await next?.send();
  }
  return <T>(call: () => Promise<T>, isUrgent: UrgencyCheck = () => false) =>
    new Promise<T>((resolve, reject) => {
      pending.push({ isUrgent, send: () => sendWithRetry(call).then(resolve, reject) });
      queueTail = queueTail.then(sendNext);
    });
}
