import { buildSections, type MessageContent } from '../blocks/builders.ts';
import { truncate } from '../blocks/mrkdwn.ts';
import type { Reply } from '../messages/reply.ts';

export function renderReply({ text, notification = text, topic }: Reply): MessageContent {
  const blocks = buildSections(text.split('\n'), { maxBlocks: 40 }).map((block, index) =>
    index === 0 && topic !== undefined ? { ...block, block_id: JSON.stringify(topic) } : block,
  );
  return { text: truncate(notification, 3_000), blocks };
}
