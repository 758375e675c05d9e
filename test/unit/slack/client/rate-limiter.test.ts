/**
 * The queue that keeps within Slack's rate limits. It sends 55 posts a minute, which is one every 1.1 seconds, and
 * 45 edits, which is one every 1.3 seconds. Times are seconds since the start of the test, rounded to a tenth.
 */
import { WebAPIHTTPError, WebAPIRateLimitedError, WebClient } from '@slack/web-api';
import { describe, expect, it, vi } from 'vitest';
import { createMessageQueue, type EditTarget } from '../../../../src/slack/client/rate-limiter.ts';
import { now, runInVirtualTime } from '../../../support/system/virtual-time.ts';

const LOST_RESPONSE = new WebAPIHTTPError(502, '', {});

/** Creates a queue whose first calls fail with `errors`. `sent` records every attempt to send a message. */
function createQueue(...errors: Error[]) {
  const client = new WebClient();
  const callSlack = vi.fn().mockResolvedValue({ ts: '1.2' });
  for (const error of errors) callSlack.mockRejectedValueOnce(error);
  Object.assign(client.chat, { postMessage: callSlack, update: callSlack });
  const queue = createMessageQueue(client);

  const sent: { text: string; second: number }[] = [];
  const toRenderer = (text: string) => () => {
    sent.push({ text, second: Math.round(now() / 100) / 10 });
    return { text, blocks: [] };
  };
  return {
    post: (text: string, { getPriority = () => 'routine' }: Pick<EditTarget, 'getPriority'> = {}) =>
      queue.post('C1', toRenderer(text), '1.1', getPriority),
    edit: (text: string, { getPriority = () => 'routine' }: Pick<EditTarget, 'getPriority'> = {}) =>
      queue.edit({ channel: 'C1', ts: '1.2', getPriority }, toRenderer(text)),
    stop: queue.stop,
    sent,
    callSlack,
  };
}

describe('the pace of the queue', () => {
  it('is separate for posts and edits, and holds even after a call has failed', () =>
    runInVirtualTime(async () => {
      const { post, edit, sent } = createQueue(new Error('The first call fails.'));

      await Promise.allSettled([
        post('first post'),
        edit('first edit'),
        post('second post'),
        edit('second edit'),
      ]);

      expect(sent).toEqual([
        { text: 'first post', second: 0 },
        { text: 'first edit', second: 0 },
        { text: 'second post', second: 1.1 },
        { text: 'second edit', second: 1.3 },
      ]);
    }));

  it('waits a minute after a post whose response is lost, to limit the duplicates that retries cause', () =>
    runInVirtualTime(async () => {
      const { post, sent } = createQueue(LOST_RESPONSE);

      await Promise.allSettled([post('lost'), post('next')]);

      expect(sent).toEqual([
        { text: 'lost', second: 0 },
        { text: 'next', second: 60 },
      ]);
    }));

  it('stays the same after an edit whose response is lost, because repeating an edit is harmless', () =>
    runInVirtualTime(async () => {
      const { edit, sent } = createQueue(LOST_RESPONSE);

      await Promise.allSettled([edit('lost'), edit('next')]);

      expect(sent).toEqual([
        { text: 'lost', second: 0 },
        { text: 'next', second: 1.3 },
      ]);
    }));

  it('waits for as long as each rate limit asks, and then retries the same message before the next', () =>
    runInVirtualTime(async () => {
      const { post, sent } = createQueue(new WebAPIRateLimitedError(7), new WebAPIRateLimitedError(90));

      await Promise.all([post('limited'), post('next')]);

      expect(sent).toEqual([
        { text: 'limited', second: 0 },
        { text: 'limited', second: 7 },
        { text: 'limited', second: 7 + 90 },
        { text: 'next', second: 98.1 }, // The usual 1.1 seconds later.
      ]);
    }));
});

describe('the order of the queue', () => {
  it('puts urgent posts first, including one that becomes urgent while it waits', () =>
    runInVirtualTime(async () => {
      const { post, sent } = createQueue();

      await Promise.all([
        post('first routine'),
        post('second routine'),
        post('urgent from second 3', { getPriority: () => (now() > 3_000 ? 'urgent' : 'routine') }),
        post('first urgent', { getPriority: () => 'urgent' }),
        post('second urgent', { getPriority: () => 'urgent' }),
      ]);

      expect(sent).toEqual([
        { text: 'first urgent', second: 0 },
        { text: 'second urgent', second: 1.1 },
        { text: 'first routine', second: 2.2 },
        { text: 'urgent from second 3', second: 3.3 },
        { text: 'second routine', second: 4.4 },
      ]);
    }));

  it('sends edits in the order of their priority', () =>
    runInVirtualTime(async () => {
      const { edit, sent } = createQueue();

      await Promise.all([
        edit('low', { getPriority: () => 'low' }),
        edit('routine'),
        edit('urgent', { getPriority: () => 'urgent' }),
      ]);

      expect(sent).toMatchObject([{ text: 'urgent' }, { text: 'routine' }, { text: 'low' }]);
    }));
});

describe('a queued post', () => {
  it('asks Slack for no previews of its links', async () => {
    const { post, callSlack } = createQueue();

    await post('https://hz.example');

    expect(callSlack.mock.lastCall).toMatchObject([{ unfurl_links: false, unfurl_media: false }]);
  });

  it('is rejected on shutdown, without a Node.js warning even if more than ten are waiting', async () => {
    const warn = vi.spyOn(process, 'emitWarning');
    const { post, stop } = createQueue();
    const first = post('sent at once');
    const waiting = Array.from({ length: 12 }, () => post('waiting').catch(() => 'rejected'));
    await first;

    stop();

    expect(await Promise.all(waiting)).toEqual(Array(12).fill('rejected'));
    expect(warn).not.toHaveBeenCalled();
  });
});
