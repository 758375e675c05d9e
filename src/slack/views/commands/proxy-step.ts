/** The step of the decommissioning checklist that moves an OBProxy together with its clusters. */
import type { ProxyGroup } from '../../../domain/inventory/proxy-group.ts';
import { MAX_CLUSTERS_PER_REQUEST } from '../../../domain/inventory/selection.ts';
import { SEVERITY_ICONS } from '../../text/icons.ts';
import { formatOcpLink } from '../../text/links.ts';
import { formatNames, selectPlural } from '../../text/lists.ts';
import { compact, formatCode } from '../../text/mrkdwn.ts';
import type { ViewContext } from '../../text/view-context.ts';

/** A command must fit into one section to be copied in one piece. */
const MAX_ARGUMENTS_LENGTH = 2_800;

/** Formats the step as several lines of mrkdwn. */
export function formatProxyStep(
  ocp: string,
  { proxies, migrations, omitted }: ProxyGroup,
  context: Pick<ViewContext, 'consoles'>,
): string {
  const names = formatNames(
    proxies.map(({ name }) => name),
    proxies.length,
  );
  const noun = selectPlural(proxies.length, 'OBProxy', 'OBProxies');
  const commands = formatCommands(migrations);
  const commandNoun = selectPlural(commands.length, 'command', 'commands');
  const hasClusters = commands.length > 0;
  return compact([
    `Move ${noun} ${names} in a quiet hour, because this interrupts connections.`,
    proxies.some(({ areLinksUnknown }) => areLinksUnknown) &&
      `${SEVERITY_ICONS.warning} First look up the linked clusters under OBProxy, because OCP ${ocp} did not report them. Migrate them in one request before the new OCP takes over the ${noun}.`,
    omitted.length > 0 &&
      `${SEVERITY_ICONS.warning} This step does not migrate ${formatNames(omitted)}, which may store OCP ${ocp}'s own data. If OCP ${ocp} connects through the ${noun}, do this step after all other migrations.`,
    hasClusters &&
      `• Save the ${commandNoun} below first. Moveout cannot list the linked clusters after the move-out of the ${noun}.`,
    ...commands,
    `• In ${formatOcpLink(ocp, context)}, open OBProxy, and click More > Migrate Cluster for ${names}. *Do not restart an OBProxy before its takeover.*`,
    hasClusters && `• Run the saved ${commandNoun} right away, and wait until every cluster is migrated.`,
    `• In the new OCP, open or create an OBProxy cluster, and click Take over OBProxy for ${names}.`,
  ]).join('\n');
}

/** Formats one command per request. A primary and its standbys are never split. */
function formatCommands(migrations: ProxyGroup['migrations']): string[] {
  const requests: (readonly string[])[] = [];
  for (const keys of migrations) {
    const joined = [...(requests.at(-1) ?? []), ...keys];
    const canJoin =
      joined.length <= MAX_CLUSTERS_PER_REQUEST && joined.join(' ').length <= MAX_ARGUMENTS_LENGTH;
    if (canJoin) requests.splice(-1, 1, joined);
    else requests.push(keys);
  }
  return requests.map((keys) => formatCode(`/moveout ${keys.join(' ')}`, Number.POSITIVE_INFINITY));
}
