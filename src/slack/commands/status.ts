/** The answers to `/moveout list`, `status` and `history`. */
import pTimeout from 'p-timeout';
import { matchesClusterName, type OcpListing } from '../../domain/cluster/cluster.ts';
import { REQUEST_ID_PATTERN } from '../../domain/request/events.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { checkOpenFollowUps } from '../../engine/follow-up/follow-up-checker.ts';
import { COMMAND_TIMEOUT_MS, fetchListings } from '../../engine/observation/cluster-facts.ts';
import {
  buildMessage,
  buildSection,
  formatLink,
  type MessageContent,
  pluralize,
} from '../blocks/builders.ts';
import { escapeText } from '../blocks/mrkdwn.ts';
import { renderCard } from '../card/card.ts';
import { loadOpenRequests, type SlackContext } from '../context.ts';
import { reportError } from '../error-reporter.ts';
import { renderFollowUps } from '../follow-up/listeners.ts';
import { explainUnmatchedName } from '../form/loader.ts';
import { formatClusterKey } from '../messages/names.ts';
import { createRenderContext } from '../messages/render-context.ts';
import { formatStatusLines } from '../messages/request-line.ts';
import { getStallTime } from '../thread/alerts.ts';
import { handleOcpStatusCommand } from './ocp-status.ts';

/** What clusters need, and the open requests. With the name of a cluster or request: its card, which only this person sees. */
export async function handleStatusCommand(bot: SlackContext, about: string): Promise<MessageContent> {
  // If an OCP is slow, the answer says when it was seen last.
  const look = checkOpenFollowUps(bot.engine).catch((error: unknown) =>
    reportError(bot, 'follow-up check', error),
  );
  await pTimeout(look, { milliseconds: COMMAND_TIMEOUT_MS, message: false });
  const open = await loadOpenRequests(bot);
  const now = createRenderContext(bot.engine);
  if (about === '') {
    const { text, blocks } = buildMessage(
      pluralize(open.length, 'open request'),
      await formatStatusLines(bot, open),
    );
    const needs = renderFollowUps(now);
    // Requests that have stopped come first.
    return { text, blocks: open.some(getStallTime) ? [...blocks, ...needs] : [...needs, ...blocks] };
  }
  const typed = about.toLowerCase().replace(/^ocp /, '');
  // In practice people may leave out that it is a copy.
  const ocp = bot.engine.ocps.find(({ name }) => [typed, `practice-${typed}`].includes(name));
  if (ocp !== undefined)
    return handleOcpStatusCommand(bot, ocp).catch((error: unknown) =>
      buildMessage(`⚠ ${escapeText(reportError(bot, 'status command', error), 800)}`),
    );
  const named = await loadRequestById(bot, about);
  const found = named
    ? [named]
    : open.filter((one) => one.spec.migrations.flat().some((move) => matchesClusterName(about, move)));
  if (found.length > 1) return buildMessage('Which one?', await formatStatusLines(bot, found));
  const [request] = found;
  if (request !== undefined) {
    const own = renderCard(request, { ...now, isPrivate: true });
    const inChannel = buildSection(
      formatLink(await bot.fetchCardLink(request.id), 'Its card in the channel'),
    );
    return { text: own.text, blocks: [...own.blocks, inChannel] };
  }
  const { text, blocks } = await renderNoMatch(
    bot,
    about,
    await fetchListings(bot.engine, COMMAND_TIMEOUT_MS),
  );
  const own = now.checkedClusters.filter(({ cluster: kept }) => matchesClusterName(about, kept));
  return { text, blocks: [...blocks, ...renderFollowUps(now, own)] };
}

export async function loadRequestById(
  { engine: world }: Pick<SlackContext, 'engine'>,
  about: string,
): Promise<MigrationRequest | undefined> {
  const id = about.toUpperCase();
  return REQUEST_ID_PATTERN.test(id) ? (await world.requestStore.read(id))?.request : undefined;
}

export async function renderNoMatch(
  bot: SlackContext,
  about: string,
  listings: readonly OcpListing[],
): Promise<MessageContent> {
  const { text, suggestions: close } = await explainUnmatchedName(bot, about, listings);
  const names = close.slice(0, 3).map(formatClusterKey).join(' or ');
  return buildMessage(names === '' ? text : `${text} Did you mean ${names}?`);
}
