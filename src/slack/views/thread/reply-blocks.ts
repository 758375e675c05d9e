import {
  buildContextBlock,
  buildSections,
  MAX_MESSAGE_SECTIONS,
  type MessageContent,
} from '../../text/blocks.ts';
import { truncateFallback } from '../../text/mrkdwn.ts';
import { renderAlertButtons } from '../card/buttons.ts';
import type { Reply } from './reply.ts';

export function renderReply(reply: Reply): MessageContent {
  const { text, notification = text, topic, alert, isBroadcast, summaryId } = reply;
  const overflowHint = summaryId === undefined ? '' : `. Run \`/moveout history ${summaryId}\` for all.`;
  const sections = buildSections(text.split('\n'), { maxBlocks: MAX_MESSAGE_SECTIONS, overflowHint });
  const blocks = sections.map((block, index) =>
    index === 0 && topic !== undefined ? { ...block, block_id: JSON.stringify(topic) } : block,
  );
  const buttons = alert === undefined ? [] : renderAlertButtons(alert.problem, alert.view.status);
  // Slack may leave the buttons out of the channel's copy.
  const note =
    isBroadcast && buttons.length > 0 ? [buildContextBlock('If you see no buttons, open the thread.')] : [];
  return { text: truncateFallback(notification), blocks: [...blocks, ...buttons, ...note] };
}
