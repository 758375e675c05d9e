import { buildMessage, type MessageContent, pluralize } from '../blocks/builders.ts';
import { formatSummary } from '../card/details-modal.ts';
import type { SlackContext } from '../context.ts';
import { createRenderContext } from '../messages/render-context.ts';
import { formatRequestLine } from '../messages/request-line.ts';
import { handleStatusCommand, loadRequestById } from './status.ts';

export async function handleHistoryCommand(bot: SlackContext, about: string): Promise<MessageContent> {
  const named = await loadRequestById(bot, about);
  if (named !== undefined)
    return buildMessage('Summary', formatSummary(named, createRenderContext(bot.engine)));
  const ended = await bot.engine.requestStore.listEnded(20, about === '' ? undefined : about);
  if (ended.length === 0 && about !== '') return handleStatusCommand(bot, about);
  const texts = await Promise.all(ended.map(({ request }) => formatRequestLine(bot, request, about)));
  return buildMessage(pluralize(ended.length, 'ended request'), texts);
}
