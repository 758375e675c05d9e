import { isContentError } from '../client/errors.ts';
import type { MessageQueue } from '../client/rate-limiter.ts';
import { buildSection, type MessageContent } from '../text/blocks.ts';
import { formatRejectedMessage } from '../text/errors.ts';

/** Wraps a queue so that a message whose content Slack rejects is sent in a short form, and blocks no later one. */
export function addContentFallback(queue: MessageQueue, onRejection: (error: unknown) => void): MessageQueue {
  function send<T>(
    render: () => MessageContent,
    call: (render: () => MessageContent) => Promise<T>,
  ): Promise<T> {
    const retryWith = (fallback: () => MessageContent) => (error: unknown) => {
      if (!isContentError(error)) throw error;
      onRejection(error);
      return call(fallback);
    };
    // The last attempt has no blocks, because Slack may have rejected the buttons themselves.
    return call(render)
      .catch(retryWith(() => shorten(render())))
      .catch(retryWith(() => ({ ...shorten(render()), blocks: [] })));
  }
  return {
    ...queue,
    post: (channel, render, ...options) =>
      send(render, (content) => queue.post(channel, content, ...options)),
    edit: (target, render) => send(render, (content) => queue.edit(target, content)),
  };
}

function shorten(message: MessageContent): MessageContent {
  const text = formatRejectedMessage(message.text);
  const controls = message.blocks.filter((block) => block.type === 'actions');
  return { ...message, text, blocks: [buildSection(text), ...controls] };
}
