import { isContentError } from '../client/errors.ts';
import type { MessageQueue } from '../client/rate-limiter.ts';
import { buildSection, type MessageContent } from '../text/blocks.ts';
import { formatRejectedMessage } from '../text/errors.ts';

/** Wraps a queue so that a message whose content Slack rejects is sent in a short form, and blocks no later one. */
export function addContentFallback(queue: MessageQueue, onRejection: (error: unknown) => void): MessageQueue {
  /** Makes up to three attempts, each with less content. Any error that is not about the content ends them. */
  function sendWithFallback<T>(
    render: () => MessageContent,
    send: (render: () => MessageContent) => Promise<T>,
  ): Promise<T> {
    function retryIfRejected(error: unknown, renderFallback: () => MessageContent): Promise<T> {
      if (!isContentError(error)) throw error;
      onRejection(error);
      return send(renderFallback);
    }

    // The last attempt has no blocks, because Slack may have rejected the buttons themselves.
    const renderShort = () => shorten(render());
    const renderTextOnly = () => ({ ...renderShort(), blocks: [] });
    return send(render)
      .catch((error: unknown) => retryIfRejected(error, renderShort))
      .catch((error: unknown) => retryIfRejected(error, renderTextOnly));
  }

  return {
    ...queue,
    post: (channel, render, ...options) =>
      sendWithFallback(render, (renderAttempt) => queue.post(channel, renderAttempt, ...options)),
    edit: (target, render) => sendWithFallback(render, (renderAttempt) => queue.edit(target, renderAttempt)),
  };
}

/** Reduces a message to one section, made from its notification text, and its buttons. */
function shorten(message: MessageContent): MessageContent {
  const text = formatRejectedMessage(message.text);
  const controls = message.blocks.filter((block) => block.type === 'actions');
  return { ...message, text, blocks: [buildSection(text), ...controls] };
}
