/** Messages whose answer was lost are probably there; those that Slack refused for now come later. */
import { LogLevel, WebClient } from '@slack/web-api';
import { expect, it, onTestFinished } from 'vitest';
import { createMessageQueue } from '../../../src/slack/client/rate-limiter.ts';

const message = () => ({ text: 'Can you approve?', blocks: [] });

/** Posts to a Slack that gives `first` to the first call, and takes all others; gives when each came. */
function queueOf(minuteMs: number, first: () => Response) {
  const sent: number[] = [];
  const client = new WebClient('xoxb-test', {
    retryConfig: { retries: 0 },
    rejectRateLimitedCalls: true,
    logLevel: LogLevel.ERROR,
    fetch: async () => {
      sent.push(performance.now());
      return sent.length === 1 ? first() : Response.json({ ok: true, ts: '1.2' });
    },
  });
  return { sent, ...createMessageQueue(client, minuteMs) };
}

it.each([
  ['waits a minute after a lost answer', 'ECONNRESET', 600, true],
  ['does not wait when Slack got nothing', 'ECONNREFUSED', 30_000, false],
])('the next message %s', async (_, code, minuteMs, isLate) => {
  const { post, sent } = queueOf(minuteMs, () => {
    throw new TypeError('fetch failed', { cause: Object.assign(new Error('No details.'), { code }) });
  });
  await expect(post('C0ONCALL', message)).rejects.toThrow('fetch failed');
  await post('C0ONCALL', message);
  const [first = 0, second = 0] = sent;
  expect(second - first > minuteMs / 2).toBe(isLate);
});

it('trouble goes first, also what became urgent while it waited', async () => {
  const { post } = queueOf(300, () => Response.json({ ok: true, ts: '1.2' }));
  const order: string[] = [];
  const urgent = new Set(['alarm']);
  const send = (text: string) =>
    post('C0ONCALL', message, undefined, () => urgent.has(text)).then(() => order.push(text));
  const sent = ['first', 'second', 'third', 'stops', 'alarm'].map(send);
  await sent[0];
  urgent.add('stops');
  await Promise.all(sent);
  expect(order).toEqual(['alarm', 'first', 'stops', 'second', 'third']);
});

it('what waits at the end of the process fails', async () => {
  const { post, stop } = queueOf(60_000, () => Response.json({ ok: true, ts: '1.2' }));
  await post('C0ONCALL', message);
  const waiting = [false, true].map((isUrgent) => post('C0ONCALL', message, undefined, () => isUrgent));
  stop();
  const ends = await Promise.allSettled(waiting);
  expect(ends.map(({ status }) => status)).toEqual(['rejected', 'rejected']);
});

it('Node warns of nothing when many messages wait', async () => {
  const warnings: Error[] = [];
  const note = (warning: Error) => warnings.push(warning);
  process.on('warning', note);
  onTestFinished(() => void process.off('warning', note));
  const { post } = queueOf(60, () => Response.json({ ok: true, ts: '1.2' }));
  await Promise.all(Array.from({ length: 12 }, () => post('C0ONCALL', message)));
  expect(warnings).toEqual([]);
});

it('a message that is one too many for Slack comes when Slack says', async () => {
  const { post, sent } = queueOf(
    60,
    () => new Response('', { status: 429, headers: { 'retry-after': '1' } }),
  );
  await expect(post('C0ONCALL', message)).resolves.toBe('1.2');
  const [first = 0, second = 0] = sent;
  expect(second - first).toBeGreaterThan(990);
});
