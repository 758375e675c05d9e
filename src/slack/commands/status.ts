/** The answers to `/moveout list`, `status` and `history`. */
import pTimeout from 'p-timeout';
import {
  type ClusterSummary,
  getClusterKey,
  isMovedOut,
  matchesClusterName,
  type OcpListing,
} from '../../domain/cluster/cluster.ts';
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
import { formatSummary } from '../card/details-modal.ts';
import { loadOpenRequests, type SlackContext } from '../context.ts';
import { reportError } from '../error-reporter.ts';
import { renderFollowUps } from '../follow-up/listeners.ts';
import { explainUnmatchedName } from '../form/loader.ts';
import { formatClusterKey, formatOcpName } from '../messages/names.ts';
import { formatRequestLine, formatStatusLines } from '../messages/request-line.ts';
import { createRenderContext } from '../messages/time.ts';
import { getStallTime } from '../thread/alerts.ts';
import { handleOcpStatusCommand } from './ocp-status.ts';

export async function handleListCommand(bot: SlackContext, about: string): Promise<MessageContent> {
  const listings = await fetchListings(bot.engine, COMMAND_TIMEOUT_MS);
  const texts = listings.flatMap((listing) => formatOcpListing(listing, about.toLowerCase()));
  if (about !== '' && texts.length === 0) return renderNoMatch(bot, about, listings);
  const { text, blocks } = buildMessage('Clusters', texts);
  return {
    text,
    blocks: [...(about === '' ? renderFollowUps(createRenderContext(bot.engine)) : []), ...blocks],
  };
}

/** RUNNING and PRIMARY go without saying. */
function formatOcpListing(listing: OcpListing, wanted: string): string[] {
  if ('unreadable' in listing) return [`⚠ ${escapeText(listing.unreadable, 500)}`];
  const isWell = ({ status }: ClusterSummary) => Number(status === 'RUNNING');
  const clusters = listing.clusters
    .filter((one) => !isMovedOut(one) && `${one.ocp} ${getClusterKey(one)}`.toLowerCase().includes(wanted))
    .sort((a, b) => isWell(a) - isWell(b) || a.name.localeCompare(b.name, 'en', { numeric: true }));
  const texts = clusters.map((one) => {
    const status = isWell(one) ? '' : ` · ${escapeText(one.status, 40)}`;
    return `${status && '⚠ '}${formatClusterKey(one)}${status}${one.type === 'PRIMARY' ? '' : ` · ${one.type}`}`;
  });
  return texts.length === 0 ? [] : [`*${formatOcpName(listing.ocp)}*`, ...texts];
}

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

async function loadRequestById(
  { engine: world }: Pick<SlackContext, 'engine'>,
  about: string,
): Promise<MigrationRequest | undefined> {
  const id = about.toUpperCase();
  return REQUEST_ID_PATTERN.test(id) ? (await world.requestStore.read(id))?.request : undefined;
}

async function renderNoMatch(
  bot: SlackContext,
  about: string,
  listings: readonly OcpListing[],
): Promise<MessageContent> {
  const { text, suggestions: close } = await explainUnmatchedName(bot, about, listings);
  const names = close.slice(0, 3).map(formatClusterKey).join(' or ');
  return buildMessage(names === '' ? text : `${text} Did you mean ${names}?`);
}

export async function handleHistoryCommand(bot: SlackContext, about: string): Promise<MessageContent> {
  const named = await loadRequestById(bot, about);
  if (named !== undefined)
    return buildMessage('Summary', formatSummary(named, createRenderContext(bot.engine)));
  const ended = await bot.engine.requestStore.listEnded(20, about === '' ? undefined : about);
  if (ended.length === 0 && about !== '') return handleStatusCommand(bot, about);
  const texts = await Promise.all(ended.map(({ request }) => formatRequestLine(bot, request, about)));
  return buildMessage(pluralize(ended.length, 'ended request'), texts);
}
