/** The answers to `/moveout list`, `status` and `history`. */
import pTimeout from 'p-timeout';
import { type ClusterSummary, canMean, clusterKey, isMovedOut, type Listing } from '../../request/cluster.ts';
import { REQUEST_ID } from '../../request/events.ts';
import type { MoveRequest } from '../../request/request.ts';
import { checkOpenNeeds } from '../../run/check-needs.ts';
import { COMMAND_MS, readListings } from '../../run/read-facts.ts';
import { type Bot, openRequestsOf } from '../bot.ts';
import { card } from '../card/card.ts';
import { summaryLines } from '../card/details-and-summary.ts';
import { needBlocks } from '../card/need-buttons.ts';
import { reportError } from '../errors.ts';
import { aboutName } from '../form/open.ts';
import { stoppedSince } from '../thread/alarms.ts';
import { counted, link, type Message, message, section } from '../words/elements.ts';
import { escapeText } from '../words/mrkdwn.ts';
import { clusterCode, ocpName } from '../words/names.ts';
import { aboutNow } from '../words/time.ts';
import { lineAbout, statusLines } from './request-lines.ts';
import { answerSwitchOff } from './status-of-ocp.ts';

export async function answerList(bot: Bot, about: string): Promise<Message> {
  const listings = await readListings(bot.world, COMMAND_MS);
  const texts = listings.flatMap((listing) => linesOf(listing, about.toLowerCase()));
  if (about !== '' && texts.length === 0) return unknown(bot, about, listings);
  const { text, blocks } = message('Clusters', texts);
  return { text, blocks: [...(about === '' ? needBlocks(aboutNow(bot.world)) : []), ...blocks] };
}

/** RUNNING and PRIMARY go without saying. */
function linesOf(listing: Listing, wanted: string): string[] {
  if ('unreadable' in listing) return [`⚠ ${escapeText(listing.unreadable, 500)}`];
  const isWell = ({ status }: ClusterSummary) => Number(status === 'RUNNING');
  const clusters = listing.clusters
    .filter((one) => !isMovedOut(one) && `${one.ocp} ${clusterKey(one)}`.toLowerCase().includes(wanted))
    .sort((a, b) => isWell(a) - isWell(b) || a.name.localeCompare(b.name, 'en', { numeric: true }));
  const texts = clusters.map((one) => {
    const status = isWell(one) ? '' : ` · ${escapeText(one.status, 40)}`;
    return `${status && '⚠ '}${clusterCode(one)}${status}${one.type === 'PRIMARY' ? '' : ` · ${one.type}`}`;
  });
  return texts.length === 0 ? [] : [`*${ocpName(listing.ocp)}*`, ...texts];
}

/** What clusters need, and the open requests. With the name of a cluster or request: its card, which only this person sees. */
export async function answerStatus(bot: Bot, about: string): Promise<Message> {
  // If an OCP is slow, the answer says when it was seen last.
  const look = checkOpenNeeds(bot.world).catch((error: unknown) =>
    reportError(bot, 'follow-up check', error),
  );
  await pTimeout(look, { milliseconds: COMMAND_MS, message: false });
  const open = await openRequestsOf(bot);
  const now = aboutNow(bot.world);
  if (about === '') {
    const { text, blocks } = message(counted(open.length, 'open request'), await statusLines(bot, open));
    const needs = needBlocks(now);
    // Requests that have stopped come first.
    return { text, blocks: open.some(stoppedSince) ? [...blocks, ...needs] : [...needs, ...blocks] };
  }
  const typed = about.toLowerCase().replace(/^ocp /, '');
  // In practice people may leave out that it is a copy.
  const ocp = bot.world.ocps.find(({ name }) => [typed, `practice-${typed}`].includes(name));
  if (ocp !== undefined)
    return answerSwitchOff(bot, ocp).catch((error: unknown) =>
      message(`⚠ ${escapeText(reportError(bot, 'status command', error), 800)}`),
    );
  const named = await readNamed(bot, about);
  const found = named
    ? [named]
    : open.filter((one) => one.spec.migrations.flat().some((move) => canMean(about, move)));
  if (found.length > 1) return message('Which one?', await statusLines(bot, found));
  const [request] = found;
  if (request !== undefined) {
    const own = card(request, { ...now, isPrivate: true });
    const inChannel = section(link(await bot.cardLink(request.id), 'Its card in the channel'));
    return { text: own.text, blocks: [...own.blocks, inChannel] };
  }
  const { text, blocks } = await unknown(bot, about, await readListings(bot.world, COMMAND_MS));
  const own = now.checked.filter(({ kept }) => canMean(about, kept));
  return { text, blocks: [...blocks, ...needBlocks(now, own)] };
}

async function readNamed({ world }: Pick<Bot, 'world'>, about: string): Promise<MoveRequest | undefined> {
  const id = about.toUpperCase();
  return REQUEST_ID.test(id) ? (await world.store.read(id))?.request : undefined;
}

async function unknown(bot: Bot, about: string, listings: readonly Listing[]): Promise<Message> {
  const { text, close } = await aboutName(bot, about, listings);
  const names = close.slice(0, 3).map(clusterCode).join(' or ');
  return message(names === '' ? text : `${text} Did you mean ${names}?`);
}

export async function answerHistory(bot: Bot, about: string): Promise<Message> {
  const named = await readNamed(bot, about);
  if (named !== undefined) return message('Summary', summaryLines(named, aboutNow(bot.world)));
  const ended = await bot.world.store.ended(20, about === '' ? undefined : about);
  if (ended.length === 0 && about !== '') return answerStatus(bot, about);
  const texts = await Promise.all(ended.map(({ request }) => lineAbout(bot, request, about)));
  return message(counted(ended.length, 'ended request'), texts);
}
