/** The message queue counts a message with a lost response as sent, and retries rate-limited messages. */
import { LogLevel, WebClient } from '@slack/web-api';
import { expect, it, onTestFinished } from 'vitest';
import { createMessageQueue } from '../../../../src/slack/client/rate-limiter.ts';

const message = () => ({ text: 'Can you approve?', blocks: [] });

/**
 * Creates a queue whose first Slack call gets `firstResponse`, while all later calls succeed. `sent`
 * records the time of each call.
 */
function createTestQueue(minuteMs: number, firstResponse: () => Response) {
  const sent: number[] = [];
  const client = new WebClient('xoxb-test', {
    retryConfig: { retries: 0 },
    rejectRateLimitedCalls: true,
    logLevel: LogLevel.ERROR,
    fetch: async () => {
      sent.push(performance.now());
      return sent.length === 1 ? firstResponse() : Response.json({ ok: true, ts: '1.2' });
    },
  });
  return { sent, ...createMessageQueue(client, minuteMs) };
}

it.each([
  ['waits a minute after a lost response', 'ECONNRESET', 600, true],
  ['does not wait when the request never reached Slack', 'ECONNREFUSED', 30_000, false],
])('the next message %s', async (_, code, minuteMs, isDelayed) => {
  const { post, sent } = createTestQueue(minuteMs, () => {
    throw new TypeError('fetch failed', { cause: Object.assign(new Error('No details.'), { code }) });
  });
  await expect(post('C0ONCALL', message)).rejects.toThrow('fetch failed');
  await post('C0ONCALL', message);
  const [firstMs = 0, secondMs = 0] = sent;
  expect(secondMs - firstMs > minuteMs / 2).toBe(isDelayed);
});

it('sends urgent messages first, including one that became urgent while queued', async () => {
  const { post } = createTestQueue(300, () => Response.json({ ok: true, ts: '1.2' }));
  const order: string[] = [];
  const urgent = new Set(['alert']);
  const send = (text: string) =>
    post('C0ONCALL', message, undefined, () => urgent.has(text)).then(() => order.push(text));
  const posts = ['first', 'second', 'third', 'stall', 'alert'].map(send);
  await posts[0];
  urgent.add('stall');
  await Promise.all(posts);
  expect(order).toEqual(['alert', 'first', 'stall', 'second', 'third']);
});

it('rejects queued messages on shutdown', async () => {
  const { post, stop } = createTestQueue(60_000, () => Response.json({ ok: true, ts: '1.2' }));
  await post('C0ONCALL', message);
  const waiting = [false, true].map((isUrgent) => post('C0ONCALL', message, undefined, () => isUrgent));
  stop();
  const results = await Promise.allSettled(waiting);
  expect(results.map(({ status }) => status)).toEqual(['rejected', 'rejected']);
});

it('causes no Node.js warning when many messages are queued', async () => {
  const warnings: Error[] = [];
  const recordWarning = (warning: Error) => warnings.push(warning);
  process.on('warning', recordWarning);
  onTestFinished(() => void process.off('warning', recordWarning));
  const { post } = createTestQueue(60, () => Response.json({ ok: true, ts: '1.2' }));
  await Promise.all(Array.from({ length: 12 }, () => post('C0ONCALL', message)));
  expect(warnings).toEqual([]);
});

it('retries a rate-limited message after the Retry-After delay', async () => {
  const { post, sent } = createTestQueue(
    60,
    () => new Response('', { status: 429, headers: { 'retry-after': '1' } }),
  );
  await expect(post('C0ONCALL', message)).resolves.toBe('1.2');
  const [firstMs = 0, secondMs = 0] = sent;
  expect(secondMs - firstMs).toBeGreaterThan(990);
});
