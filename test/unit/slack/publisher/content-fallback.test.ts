import { WebAPIPlatformError } from '@slack/web-api';
import { expect, it, vi } from 'vitest';
import { addContentFallback } from '../../../../src/slack/publisher/content-fallback.ts';
import { renderCard } from '../../../../src/slack/views/card/card.ts';
import { buildExample } from '../../../support/views/example-requests.ts';

it('retries a rejected message in its place, first with only its buttons, and then without blocks', async () => {
  const message = { ...renderCard(buildExample('completed').view), reply_broadcast: true };
  const send = vi.fn().mockRejectedValue(new WebAPIPlatformError({ ok: false, error: 'invalid_blocks' }));
  const report = vi.fn();
  const queue = addContentFallback({ post: send, edit: send, stop: send }, report);
  await expect(queue.post('C1', () => message, '1.1')).rejects.toThrow();
  expect(send.mock.calls.map(([, render, threadTs]) => ({ ...render(), threadTs }))).toMatchObject([
    message,
    { blocks: [{ type: 'section' }, { type: 'actions' }] },
    { blocks: [], text: expect.stringContaining(message.text), reply_broadcast: true, threadTs: '1.1' },
  ]);
  expect(report).toHaveBeenCalledTimes(2);
});
