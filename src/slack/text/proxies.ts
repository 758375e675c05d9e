/**
 * What users must do, and must not do, with a request's OBProxies.
 *
 * The console steps follow "Move out an OBProxy cluster":
 * https://github.com/oceanbase/ocp-doc/blob/d1568df1fa8395ce1c80674329b976df6e34df62/en-US/1850.ocp-om-best-practices/1230.moveout-the-obproxy-cluster.md
 */

import { partition, uniq } from 'es-toolkit';
import { isSameServer, type ProxyServer } from '../../domain/cluster/proxy.ts';
import {
  dependsOnRetainedRecords,
  findAwaitedClusters,
  listAwaitedProxies,
  listMovedOutProxies,
  mayHaveUnseenTakeover,
} from '../../domain/status/proxy-status.ts';
import type { ClusterStatus, ProxyStatus } from '../../domain/status/status.ts';
import { groupBy } from '../../lib/grouping.ts';
import { formatTime } from './dates.ts';
import { formatOcpConstant } from './facts.ts';
import { formatOcpLink } from './links.ts';
import { formatNames, formatOcps, formatProxies, formatTarget, joinItems, selectPlural } from './lists.ts';
import { compact, formatCode } from './mrkdwn.ts';
import { formatNextStep, METADATA_PROXY_ADVICE } from './next-step.ts';
import type { RequestView } from './view-context.ts';

type Proxies = readonly ProxyStatus[];

/** The most OBProxies that get a line of their own in one follow-up. */
const MAX_PROXY_LINES = 5;

/** The most servers that such a line names. Details has all of them. */
const MAX_SERVERS = 12;

/** Accompanies the instructions for moving an OBProxy, on a line of its own. */
export const RESTART_RULE =
  '*Do not restart an OBProxy between its move-out and its takeover*, or applications lose the database.';

/** Names the OBProxies that must not be restarted; `undefined` if none has moved out. */
export function formatRestartWarning(
  view: RequestView,
  proxies: Proxies = listMovedOutProxies(view.status),
): string | undefined {
  if (proxies.length === 0) return undefined;

  const verb = selectPlural(proxies.length, 'has', 'have');
  const pronoun = selectPlural(proxies.length, 'it', 'them');
  return `${formatProxies(proxies)} ${verb} left OCP ${view.status.source}. *Do not restart ${pronoun}* before the takeover, or applications lose the database.`;
}

/** Asks for a test of the OBProxies that serve these clusters; `undefined` if there are none. */
export function formatConnectionTest(
  clusters: readonly ClusterStatus[],
  { status }: RequestView,
  lead = 'Open',
): string | undefined {
  const proxies = status.proxies.filter(({ serves }) => clusters.some(({ key }) => serves.includes(key)));
  return proxies.length === 0 ? undefined : `${lead} a test connection through ${formatProxies(proxies)}.`;
}

/** Formats the request to move OBProxies out as a headline. `until` is its deadline. */
export function formatMoveOutHeadline(until: string, view: RequestView): string {
  const { status } = view;
  return `Move ${formatProxies(listAwaitedProxies(status), 2)} out of OCP ${status.source} by ${formatTime(until, view)}`;
}

/** Formats the lines below {@link formatMoveOutHeadline}. */
export function formatMoveOutRequest(view: RequestView): string[] {
  return [
    formatNextStep('none', [formatMoveOutSteps(listAwaitedProxies(view.status), view)]),
    'The checks have passed. The migration starts within a minute after the move-out has finished.',
    RESTART_RULE,
  ];
}

function formatMoveOutSteps(proxies: Proxies, view: RequestView): string {
  const names = formatNames(proxies.map(({ name }) => name));
  return `In ${formatOcpLink(view.status.source, view)}, open OBProxy, and click More > Migrate OBProxy Cluster for ${names}. Do not select a host that also runs something else.`;
}

/** Formats the follow-up of OBProxies whose move-out Moveout has asked for, now or earlier. */
export function formatRequestedProxies(proxies: Proxies, view: RequestView): string {
  const { proxyWait, source, endedAt } = view.status;
  const [awaited, withdrawn] = partition(proxies, ({ name }) => proxyWait?.proxies.includes(name) === true);

  const lines: string[] = [];
  if (proxyWait !== undefined && awaited.length > 0) {
    lines.push(`${formatMoveOutHeadline(proxyWait.until, view)}.`);
  }

  // Moveout no longer waits for these, but someone may still act on its earlier message.
  if (withdrawn.length > 0) {
    const leave = `Leave ${formatProxies(withdrawn)} in OCP ${source}`;
    if (endedAt === undefined) {
      lines.push(`${leave} until Moveout asks again.`);
    } else {
      lines.push(`${leave}. Make sure that no one has started the move-out, and then close this follow-up.`);
    }
  }

  return [...lines, RESTART_RULE].join('\n');
}

/** Formats the follow-up of OBProxies that are in the source, although some of their clusters have left. */
export function formatLeftBehindProxies(proxies: Proxies, view: RequestView): string {
  const { source, target, endedAt } = view.status;
  const retention = formatRetention(proxies, view);

  // The instructions for the move appear only once the request has ended.
  if (endedAt === undefined) {
    return compact([
      `Leave ${formatProxies(proxies)} in OCP ${source} while this request is open.`,
      retention,
    ]).join('\n');
  }

  // An OBProxy that must stay gets the reason. The others get the steps for both the move-out and the takeover.
  const ready = proxies.filter((proxy) => formatMoveOutObstacle(proxy, view) === undefined);
  const lines = formatMoveOutObstacles(proxies, view);
  if (ready.length > 0) {
    const onCallNotice =
      target === undefined
        ? ''
        : ' Tell whoever is on call first, because Moveout alerts until the takeover.';
    lines.push(
      `Move ${formatProxies(ready)} to ${formatTarget(view.status)} soon, in one sitting and in a quiet hour.${onCallNotice}`,
      formatMoveOutSteps(ready, view),
      ...formatTakeoverSteps(ready, target, view),
      RESTART_RULE,
    );
  }

  return compact([...lines, retention]).join('\n');
}

/** Formats a line for each OBProxy that must not move out yet. */
export function formatMoveOutObstacles(proxies: Proxies, view: RequestView): string[] {
  const formatObstacle = (proxy: ProxyStatus) => formatMoveOutObstacle(proxy, view);
  return formatEach(proxies.filter(formatObstacle), formatObstacle);
}

/** Formats a line for each OBProxy that must not be taken over yet. */
export function formatTakeoverObstacles(proxies: Proxies, view: RequestView): string[] {
  const formatObstacle = (proxy: ProxyStatus) => formatAwaitedClusters(proxy, 'take over', view);
  return formatEach(proxies.filter(formatObstacle), formatObstacle);
}

/** Says why an OBProxy must stay in the source for now; `undefined` if it can move. */
function formatMoveOutObstacle(proxy: ProxyStatus, view: RequestView): string | undefined {
  const metadata = proxy.metadataClusters.filter((key) => proxy.clustersInSource.includes(key));
  if (metadata.length === 0) return formatAwaitedClusters(proxy, 'move', view);
  return `${formatProxies([proxy])} also serves ${formatKeys(metadata, view)}, which may store OCP ${view.status.source}'s own data. ${METADATA_PROXY_ADVICE}`;
}

/** Formats the follow-up of OBProxies that no OCP lists. */
export function formatMovedOutProxies(proxies: Proxies, view: RequestView): string {
  const { source, target, endedAt } = view.status;

  // An OBProxy can be taken over only after all of its clusters. One that must wait gets a line that names them.
  const [ready, waiting] = partition(
    proxies,
    (proxy) => formatAwaitedClusters(proxy, 'take over', view) === undefined,
  );
  const lines = formatTakeoverObstacles(waiting, view);

  // If the request has ended with all clusters of an OBProxy still in the source, the OBProxy can return there.
  const returnable = waiting.filter(
    ({ serves, clustersInSource }) =>
      serves.length > 0 && serves.every((key) => clustersInSource.includes(key)),
  );
  if (endedAt !== undefined && returnable.length > 0) {
    lines.push(
      `If the clusters will not be migrated now, take over ${formatProxies(returnable)} in OCP ${source} again.`,
      ...formatTakeoverSteps(returnable, source, view),
    );
  }

  if (ready.length > 0) {
    lines.push(`Take over ${formatProxies(ready)}.`, ...formatTakeoverSteps(ready, target, view));
  }

  return compact([
    formatTakeoverDoubt(proxies),
    ...lines,
    formatRestartWarning(view, proxies),
    formatRetention(proxies, view),
  ]).join('\n');
}

/** Says why Moveout may have missed a takeover; `undefined` if it cannot have. */
export function formatTakeoverDoubt(proxies: Proxies): string | undefined {
  const doubtful = proxies.filter(mayHaveUnseenTakeover);
  if (doubtful.length === 0) return undefined;

  const unreadOcps = uniq(doubtful.flatMap(({ check }) => check?.unreadOcps ?? []));
  const cause =
    unreadOcps.length > 0
      ? `cannot read the OBProxies of ${formatOcps(unreadOcps)}`
      : 'does not know which servers to look for';
  return `First check whether someone has already taken over ${formatProxies(doubtful)}, because Moveout ${cause}.`;
}

/** Names the clusters that must arrive before an OBProxy follows them; `undefined` if all have. */
function formatAwaitedClusters(
  proxy: ProxyStatus,
  verb: 'move' | 'take over',
  view: RequestView,
): string | undefined {
  const { inSource, underWay } = findAwaitedClusters(proxy, view.status);
  const formatClause = (keys: readonly string[], place: string) =>
    keys.length > 0 && `${formatKeys(keys, view)} ${selectPlural(keys.length, 'is', 'are')} ${place}`;
  const clauses = compact([
    formatClause(inSource, `still in OCP ${view.status.source}`),
    formatClause(underWay, `not yet in ${formatTarget(view.status)}`),
  ]);
  if (clauses.length === 0) return undefined;

  const subject = selectPlural(inSource.length + underWay.length, 'That cluster', 'Those clusters');
  return `${clauses.join(', and ')}. ${subject} must be migrated before you ${verb} ${formatProxies([proxy])}.`;
}

/**
 * Formats how to take OBProxies over in an OCP, which is `undefined` if the request has no target. The source forgets
 * an OBProxy's servers and mode when it moves out, so the steps include them.
 */
function formatTakeoverSteps(proxies: Proxies, ocpName: string | undefined, view: RequestView): string[] {
  const forEach = proxies.length > 1 ? ' for each' : '';
  const instruction = `In ${formatOcpLink(ocpName, view)}, open or create an OBProxy cluster${forEach} with the same startup mode, link the clusters that *Details* lists, and click Take over OBProxy. *That can interrupt connections.*`;

  const settings = formatEach(proxies, ({ name, workMode, servers }) => {
    const mode = workMode === undefined ? 'unknown' : formatCode(workMode);
    return `• ${formatCode(name)} · Mode: ${mode} · Servers: ${formatServers(servers, MAX_SERVERS) || 'unknown'}`;
  });

  // Moveout recognizes a takeover by the OBProxy's servers, and only in an OCP that it knows.
  const mayMissTakeover = ocpName === undefined || proxies.some(({ servers }) => servers.length === 0);
  return compact([
    instruction,
    ...settings,
    mayMissTakeover && 'Moveout may not see the takeover, so close this follow-up afterward.',
  ]);
}

/** Formats the follow-up of OBProxies whose servers and clusters are not all in one OCP. */
export function formatMismatchedProxies(proxies: Proxies, view: RequestView): string {
  return compact([
    `Check ${formatProxies(proxies)}. All servers of an OBProxy must be running in the OCP that has its clusters, and in no other.`,
    ...formatEach(proxies, (proxy) => formatWhereabouts(proxy, view)),
    RESTART_RULE,
    formatRetention(proxies, view),
  ]).join('\n');
}

/** Says in which OCPs the last check has found an OBProxy's servers and its clusters, in one line each. */
function formatWhereabouts({ name, servers, serves, check }: ProxyStatus, view: RequestView): string {
  const locateServer = (server: ProxyServer) => {
    const listings = check?.servers.filter((listed) => isSameServer(listed, server)) ?? [];
    return joinItems(listings.map(({ ocp, status }) => `OCP ${ocp} (${formatOcpConstant(status)})`));
  };
  const locateCluster = (key: string) => {
    const listings = check?.clusters.filter((listed) => listed.key === key) ?? [];
    return formatOcps(listings.map(({ ocp }) => ocp));
  };

  // Servers or clusters that are in the same place are named together.
  const serverPlaces = groupBy(servers, locateServer).map(
    (group) => `${formatServers(group)} in ${locateServer(group[0]) || 'no OCP that Moveout could read'}`,
  );
  const clusterPlaces = groupBy(serves, locateCluster).map(
    (group) => `${formatKeys(group, view)} in ${locateCluster(group[0]) || 'no OCP that Moveout could read'}`,
  );
  return [
    `• Servers of ${formatCode(name)}: ${serverPlaces.join('; ') || 'unknown'}`,
    `• Its clusters: ${clusterPlaces.join('; ') || 'none'}`,
  ].join('\n');
}

/**
 * Warns that OBProxies still depend on the source's Moved Out records; `undefined` if none does. We assume that a
 * retained address goes stale when the root servers change. OCP does not document that.
 */
export function formatRetention(proxies: Proxies, { status }: RequestView): string | undefined {
  const dependent = proxies.filter(dependsOnRetainedRecords);
  if (dependent.length === 0) return undefined;
  return `Until the takeover of ${formatProxies(dependent)}, *keep OCP ${status.source} running, and keep its Moved Out records*, because applications depend on them. Avoid server changes and switchovers in those clusters.`;
}

/** Formats a line for each of the first OBProxies, and only names the others. */
function formatEach(proxies: Proxies, format: (proxy: ProxyStatus) => string | undefined): string[] {
  const hidden = proxies.slice(MAX_PROXY_LINES);
  return compact([
    ...proxies.slice(0, MAX_PROXY_LINES).map(format),
    hidden.length > 0 && `The details of ${formatProxies(hidden)} appear once these are done.`,
  ]);
}

/** Joins the addresses of an OBProxy's servers. */
export function formatServers(servers: readonly ProxyServer[], max?: number): string {
  return formatNames(
    servers.map(({ ip, sqlPort }) => `${ip}:${sqlPort}`),
    max,
  );
}

/** Names the request's clusters as its card does, and any other by its key. */
function formatKeys(keys: readonly string[], { status }: RequestView): string {
  return formatNames(keys.map((key) => status.clusters.find((cluster) => cluster.key === key)?.label ?? key));
}
