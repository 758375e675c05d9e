import {
  buildContextBlock,
  buildSections,
  MAX_MESSAGE_SECTIONS,
  type MessageContent,
} from '../../text/blocks.ts';
import { truncateFallback } from '../../text/mrkdwn.ts';
import { renderAlertButtons } from '../card/buttons.ts';
import { formatSummaryHint, type Reply } from './reply.ts';

/** Renders a reply as a message: its text and, for an alert, its buttons. */
export function renderReply(reply: Reply): MessageContent {
  const { text, notification = text, topic, alert, isBroadcast, summaryId } = reply;
  const overflowHint = summaryId === undefined ? '' : formatSummaryHint(summaryId);
  const body =
    reply.blocks ?? buildSections(text.split('\n'), { maxBlocks: MAX_MESSAGE_SECTIONS, overflowHint });

  const blocks: MessageContent['blocks'] = body.map((block, index) =>
    index === 0 && topic !== undefined ? { ...block, block_id: JSON.stringify(topic) } : block,
  );

  const buttons = alert === undefined ? [] : renderAlertButtons(alert.problem, alert.view.status);
  blocks.push(...buttons);

  // Slack may leave the buttons out of the channel's copy.
  if (isBroadcast && buttons.length > 0) {
    blocks.push(buildContextBlock('If you see no buttons, open the thread.'));
  }

  return { text: truncateFallback(notification), blocks };
}
