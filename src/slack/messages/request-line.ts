/** A request in a list: one line with the link to its card. */
import { matchesClusterName } from '../../domain/cluster/cluster.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { formatLink } from '../blocks/builders.ts';
import { formatMention } from '../blocks/mrkdwn.ts';
import type { SlackContext } from '../context.ts';
import { formatMigrationName } from './names.ts';
import { formatCurrentLocation, getOutcomeIcon } from './outcome.ts';
import { createRenderContext } from './render-context.ts';
import { formatRequestStatus } from './status.ts';
import { formatDayAndTime } from './time.ts';

/** One line about a request: its state, and a link to its card. With `cluster`: the end of that cluster's move, if it has ended. */
export async function formatRequestLine(bot: SlackContext, request: MigrationRequest, cluster?: string) {
  const { spec, id, endedAt, migrations } = request;
  const about = createRenderContext(bot.engine);
  const { icon: mark, headline } = formatRequestStatus(request, about);
  const own = migrations.find(
    ({ outcome, clusterSpecs }) =>
      outcome !== undefined && cluster && clusterSpecs.some((move) => matchesClusterName(cluster, move)),
  );
  const text =
    own &&
    `${getOutcomeIcon(request, own, about)} ${formatMigrationName(spec, own.clusterSpecs)} ${formatCurrentLocation(request, own, about)}`;
  return [
    (text ?? `${mark} ${headline}`).replace(/\.$/, ''),
    `asked by ${formatMention(spec.requester)}`,
    ...(endedAt === undefined ? [] : [formatDayAndTime(endedAt, about)]),
    formatLink(await bot.fetchCardLink(id), id),
  ].join(' · ');
}

/** The lines of the card for what runs or has stopped, and a line each for what waits. */
export async function formatStatusLines(
  bot: SlackContext,
  open: readonly MigrationRequest[],
): Promise<string[]> {
  // Without the needs: `answerStatus` shows them separately, with their buttons.
  const about = { ...createRenderContext(bot.engine), checkedClusters: [] };
  const texts = open.map(async (request) => {
    const { lines: why, details: more } = formatRequestStatus(request, about);
    return [await formatRequestLine(bot, request), ...(request.isApproved ? [...why, ...more] : [])];
  });
  return (await Promise.all(texts)).flat();
}
