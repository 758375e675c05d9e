/** Formats requests for lists. */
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

/**
 * Formats a request's status and card link on one line. With `cluster`, shows that cluster's outcome if any.
 */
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

/** Formats a line for each request, followed by the card's status details if it is approved. */
export async function formatStatusLines(
  slack: SlackContext,
  requests: readonly MigrationRequest[],
): Promise<string[]> {
  // Follow-ups are omitted because the status command shows them separately, with their buttons.
  const context = { ...createRenderContext(slack.engine), checkedClusters: [] };
  const texts = requests.map(async (request) => {
    const { lines, details } = formatRequestStatus(request, context);
    return [await formatRequestLine(slack, request), ...(request.isApproved ? [...lines, ...details] : [])];
  });
  return (await Promise.all(texts)).flat();
}
