import { buildContextBlock, buildSections, type MessageContent } from '../../text/blocks.ts';
import { truncateFallback } from '../../text/mrkdwn.ts';
import { renderAlertButtons } from '../card/buttons.ts';
import type { Reply } from './reply.ts';

/** Slack rejects a message of more than about 11,000 characters. */
const TEXT_LIMIT = { maxBlocks: 3, overflowHint: '. Click *Summary* once the request ends.' };

export function renderReply({ text, notification = text, topic, alert, isBroadcast }: Reply): MessageContent {
  const blocks = buildSections(text.split('\n'), TEXT_LIMIT).map((block, index) =>
    index === 0 && topic !== undefined ? { ...block, block_id: JSON.stringify(topic) } : block,
  );
  const buttons = alert === undefined ? [] : renderAlertButtons(alert.problem, alert.view.status);
  // Slack may leave the buttons out of the channel's copy.
  const note =
    isBroadcast && buttons.length > 0 ? [buildContextBlock('If you see no buttons, open the thread.')] : [];
  return { text: truncateFallback(notification), blocks: [...blocks, ...buttons, ...note] };
}
