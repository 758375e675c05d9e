import { buildSections, type MessageContent } from '../blocks/builders.ts';
import { truncate } from '../blocks/mrkdwn.ts';
import type { Reply } from '../messages/timeline.ts';

/** Renders a reply in a request's thread. */
export function renderReply({ text, notification = text }: Reply): MessageContent {
  return { text: truncate(notification, 3_000), blocks: buildSections(text.split('\n'), { maxBlocks: 40 }) };
}
