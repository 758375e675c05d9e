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
export async function formatRequestLine(slack: SlackContext, request: MigrationRequest, cluster?: string) {
  const { spec, id, endedAt, migrations } = request;
  const context = createRenderContext(slack.engine);
  const { icon, headline } = formatRequestStatus(request, context);
  const endedMigration = migrations.find(
    ({ outcome, clusterSpecs }) =>
      outcome !== undefined &&
      cluster &&
      clusterSpecs.some((clusterSpec) => matchesClusterName(cluster, clusterSpec)),
  );
  const text =
    endedMigration &&
    `${getOutcomeIcon(request, endedMigration, context)} ${formatMigrationName(spec, endedMigration.clusterSpecs)} ${formatCurrentLocation(request, endedMigration, context)}`;
  return [
    (text ?? `${icon} ${headline}`).replace(/\.$/, ''),
    `asked by ${formatMention(spec.requester)}`,
    ...(endedAt === undefined ? [] : [formatDayAndTime(endedAt, context)]),
    formatLink(await slack.fetchCardLink(id), id),
  ].join(' · ');
}

/** The lines of the card for what runs or has stopped, and a line each for what waits. */
export async function formatStatusLines(
  slack: SlackContext,
  requests: readonly MigrationRequest[],
): Promise<string[]> {
  // Without the needs: `answerStatus` shows them separately, with their buttons.
  const context = { ...createRenderContext(slack.engine), checkedClusters: [] };
  const texts = requests.map(async (request) => {
    const { lines, details } = formatRequestStatus(request, context);
    return [await formatRequestLine(slack, request), ...(request.isApproved ? [...lines, ...details] : [])];
  });
  return (await Promise.all(texts)).flat();
}
