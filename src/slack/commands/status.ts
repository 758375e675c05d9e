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

/** Handles `/moveout status`: lists open requests and follow-ups, or shows one request, cluster or OCP. */
export async function handleStatusCommand(slack: SlackContext, query: string): Promise<MessageContent> {
  // If an OCP is slow, the response uses the last observation and shows its time.
  const followUpCheck = checkOpenFollowUps(slack.engine).catch((error: unknown) =>
    reportError(slack, 'follow-up check', error),
  );
  await pTimeout(followUpCheck, { milliseconds: COMMAND_TIMEOUT_MS, message: false });
  const openRequests = await loadOpenRequests(slack);
  const context = createRenderContext(slack.engine);
  if (query === '') {
    const { text, blocks } = buildMessage(
      pluralize(openRequests.length, 'open request'),
      await formatStatusLines(slack, openRequests),
    );
    const followUpBlocks = renderFollowUps(context);
    // Stalled requests come first.
    return {
      text,
      blocks: openRequests.some(getStallTime)
        ? [...blocks, ...followUpBlocks]
        : [...followUpBlocks, ...blocks],
    };
  }
  const ocpName = query.toLowerCase().replace(/^ocp /, '');
  // In practice mode, users may omit the prefix of the OCP's name.
  const ocp = slack.engine.ocps.find(({ name }) => [ocpName, `practice-${ocpName}`].includes(name));
  if (ocp !== undefined)
    return handleOcpStatusCommand(slack, ocp).catch((error: unknown) =>
      buildMessage(`⚠ ${escapeText(reportError(slack, 'status command', error), 800)}`),
    );
  const requestById = await loadRequestById(slack, query);
  const matches = requestById
    ? [requestById]
    : openRequests.filter((candidate) =>
        candidate.spec.migrations.flat().some((clusterSpec) => matchesClusterName(query, clusterSpec)),
      );
  if (matches.length > 1) return buildMessage('Which one?', await formatStatusLines(slack, matches));
  const [request] = matches;
  if (request !== undefined) {
    const card = renderCard(request, { ...context, isPrivate: true });
    const cardLink = buildSection(
      formatLink(await slack.fetchCardLink(request.id), 'Its card in the channel'),
    );
    return { text: card.text, blocks: [...card.blocks, cardLink] };
  }
  const { text, blocks } = await renderNoMatch(
    slack,
    query,
    await fetchListings(slack.engine, COMMAND_TIMEOUT_MS),
  );
  const matchingClusters = context.checkedClusters.filter(({ cluster }) =>
    matchesClusterName(query, cluster),
  );
  return { text, blocks: [...blocks, ...renderFollowUps(context, matchingClusters)] };
}

/** Loads the request whose ID is `query`, ignoring case. Resolves to `undefined` if there is none. */
export async function loadRequestById(
  { engine }: Pick<SlackContext, 'engine'>,
  query: string,
): Promise<MigrationRequest | undefined> {
  const id = query.toUpperCase();
  return REQUEST_ID_PATTERN.test(id) ? (await engine.requestStore.read(id))?.request : undefined;
}

/** Renders the response to a name that matched nothing, with up to three suggestions. */
export async function renderNoMatch(
  slack: SlackContext,
  query: string,
  listings: readonly OcpListing[],
): Promise<MessageContent> {
  const { text, suggestions } = await explainUnmatchedName(slack, query, listings);
  const names = suggestions.slice(0, 3).map(formatClusterKey).join(' or ');
  return buildMessage(names === '' ? text : `${text} Did you mean ${names}?`);
}
