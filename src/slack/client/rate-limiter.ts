/** Sends messages and edits no faster than Slack allows: about one message a second in a channel, 50 edits a minute in a workspace. */
import { setTimeout as sleep } from 'node:timers/promises';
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
  const controller = new AbortController();
  const { signal } = controller;
  // All cards and their threads are in one channel.
  const sendPost = createRateLimiter(minuteMs / POSTS_PER_MINUTE, signal, minuteMs);
  const sendEdit = createRateLimiter(minuteMs / EDITS_PER_MINUTE, signal);
  return {
    post: (channel: string, render: () => MessageContent, threadTs?: string, isUrgent?: UrgencyCheck) =>
      sendPost(async () => {
        const noUnfurl = { unfurl_links: false, unfurl_media: false };
        const destination = threadTs === undefined ? { channel } : { channel, thread_ts: threadTs };
        const { ts } = await client.chat.postMessage({ ...destination, ...render(), ...noUnfurl });
        if (ts === undefined) throw new SlackError('Slack did not say where it put the message.');
        return ts;
      }, isUrgent),
    edit: ({ isUrgent, ...messageRef }: EditTarget, render: () => MessageContent) =>
      sendEdit(() => client.chat.update({ ...messageRef, ...render() }), isUrgent),
    stop: () => controller.abort(),
  };
}

/** One call at a time, and one in `ms` milliseconds. Not with p-queue: its limit goes wrong when the clock is set. */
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
      // Slack has probably done it, and the caller will try again. This wait keeps the same message from appearing many times.
      if (isResponseLost(error)) nextSlotAt = performance.now() + lostResponseDelayMs;
      const seconds = getRetryAfterSeconds(error);
      if (seconds === undefined) throw error;
      nextSlotAt = performance.now() + seconds * 1_000;
      return sendWithRetry(call);
    }
  }
  async function sendNext(): Promise<void> {
    // When the queue has stopped, `send` says so.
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
