/** A message whose content Slack rejects is sent in a shorter form, so that it blocks no later message. */
import { WebAPIPlatformError } from '@slack/web-api';
import { describe, expect, it, vi } from 'vitest';
import { addContentFallback } from '../../../../src/slack/publisher/content-fallback.ts';
import { renderCard } from '../../../../src/slack/views/card/card.ts';
import { buildExample } from '../../../support/views/example-requests.ts';

describe('a message whose blocks Slack keeps rejecting', () => {
  it('is sent again to the same place, first as one section with its buttons, and then without blocks', async () => {
    const threadTs = '1.1';
    const message = { ...renderCard(buildExample('completed').view), reply_broadcast: true };
    const send = vi.fn().mockRejectedValue(new WebAPIPlatformError({ ok: false, error: 'invalid_blocks' }));
    const report = vi.fn();
    const queue = addContentFallback({ post: send, edit: send, stop: send }, report);

    await expect(queue.post('C1', () => message, threadTs)).rejects.toThrow();

    const attempts = send.mock.calls.map(([, render, ts]) => ({ ...render(), threadTs: ts }));
    expect(attempts).toMatchObject([
      message,
      { blocks: [{ type: 'section' }, { type: 'actions' }] },
      { blocks: [], text: expect.stringContaining(message.text), reply_broadcast: true, threadTs },
    ]);
    // The first two rejections are reported, and the last one is thrown.
    expect(report).toHaveBeenCalledTimes(2);
  });
});
