import { WebAPIHTTPError, WebAPIRateLimitedError, WebClient } from '@slack/web-api';
import { expect, it, vi } from 'vitest';
import { createMessageQueue } from '../../../../src/slack/client/rate-limiter.ts';
import { now, runInVirtualTime } from '../../../support/system/virtual-time.ts';

/** Creates a queue whose first call fails with `error`. `sent` has the time at which each message was rendered. */
function createQueue(error?: Error) {
  const client = new WebClient();
  const call = vi.fn().mockResolvedValue({ ts: '1.2' });
  if (error) call.mockRejectedValueOnce(error);
  Object.assign(client.chat, { postMessage: call, update: call });
  const { post, edit, stop } = createMessageQueue(client);
  const sent: string[] = [];
  function send(text: string, isUrgent = () => false) {
    const render = () => {
      sent.push(`${text} ${(now() / 1_000).toFixed(1)}`);
      return { text, blocks: [] };
    };
    return text.startsWith('edit')
      ? edit({ channel: 'C1', ts: '1.2', isUrgent }, render)
      : post('C1', render, '1.1', isUrgent);
  }
  return { send, sent, stop, call };
}

it.each([
  [
    'paces posts and edits separately, even after a failure',
    new Error(),
    'post 0.0, edit 0.0, post 1.1, edit 1.3',
  ],
  [
    'waits a minute after a post whose response is lost',
    new WebAPIHTTPError(502, '', {}),
    'post 0.0, post 60.0',
  ],
  [
    'does not wait longer after an edit whose response is lost',
    new WebAPIHTTPError(502, '', {}),
    'edit 0.0, edit 1.3',
  ],
])('%s', (_, error, expected) =>
  runInVirtualTime(async () => {
    const { send, sent } = createQueue(error);
    await Promise.allSettled(expected.match(/post|edit/g)?.map((text) => send(text)) ?? []);
    expect(sent.join(', ')).toBe(expected);
  }),
);

it('retries after Retry-After, and sends urgent messages first, including one that became urgent', () =>
  runInVirtualTime(async () => {
    const { send, sent, call } = createQueue(new WebAPIRateLimitedError(7));
    call.mockRejectedValueOnce(new WebAPIRateLimitedError(90));
    await Promise.all([
      send('first'),
      send('second'),
      send('stall', () => now() > 100_000),
      send('alert', () => true),
      send('pause', () => true),
    ]);
    expect(sent.join(', ')).toBe(
      'alert 0.0, alert 7.0, alert 97.0, pause 98.1, first 99.2, stall 100.3, second 101.4',
    );
    expect(call.mock.lastCall).toMatchObject([{ unfurl_links: false, unfurl_media: false }]);
    await Promise.all([send('edit'), send('edit alert', () => true)]);
    expect(sent.at(-2)).toContain('edit alert');
  }));

it('rejects all queued messages on shutdown, and causes no Node.js warning however many there are', async () => {
  const warn = vi.spyOn(process, 'emitWarning');
  const { send, stop } = createQueue();
  const posts = Array.from({ length: 13 }, () => send('post').catch(() => 'rejected'));
  await posts.shift();
  stop();
  expect(await Promise.all(posts)).toEqual(Array(12).fill('rejected'));
  expect(warn).not.toHaveBeenCalled();
});
