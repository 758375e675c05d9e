import type { SlackContext } from '../context.ts';
import { createRequestView } from '../request-view.ts';
import { buildMessage, type MessageContent } from '../text/blocks.ts';
import { renderHistory } from '../views/commands/commands.ts';
import { formatSummary } from '../views/modals/summary.ts';
import { formatRequestLine } from './request-list.ts';
import { handleStatusCommand, loadRequestById } from './status.ts';

/** Handles `/moveout history`: lists recently ended requests, or summarizes the request with the given ID. */
export async function handleHistoryCommand(slack: SlackContext, query: string): Promise<MessageContent> {
  const request = await loadRequestById(slack, query);
  if (request !== undefined) return buildMessage('Summary', formatSummary(createRequestView(slack, request)));
  const ended = await slack.engine.loadEndedRequests(20, query === '' ? undefined : query);
  if (ended.length === 0 && query !== '') return handleStatusCommand(slack, query);
  const lines = await Promise.all(ended.map((request) => formatRequestLine(slack, request, query)));
  return renderHistory(lines);
}
