/**
 * The operations that messages ask for in an OCP's console, each with its precautions. No other module words them.
 *
 * A constant has no markup unless it says so, because field errors and `doctor` are plain text.
 */

import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { ClusterSpec } from '../../domain/cluster/cluster-spec.ts';
import { listServingProxies, type ProxySpec } from '../../domain/cluster/proxy.ts';
import type { RequestSpec } from '../../domain/events/events.ts';
import { hasDefaultProxyro } from '../../domain/observation/precheck.ts';
import { listProxiesMovingFirst } from '../../domain/preflight/proxy-plan.ts';
import { formatProxies, selectPlural } from './lists.ts';
import { compact } from './mrkdwn.ts';
import type { Warning } from './warning.ts';

// Getting the proxyro password ("Manage the proxyro account").

/** In mrkdwn. */
export const TAKEOVER_PASSWORDS = 'the `root@sys` and `proxyro@sys` passwords';

/** Enough for the form's field, because the target checks that password before anything moves. */
export const PROXYRO_HINT = 'Changing this password can cut off OBProxies.';

/** Moveout can miss an OBProxy that has left, so the reader decides whether there is one. */
export function formatProxyroReset(password = '`proxyro@sys` password'): string {
  return `Reset an unknown ${password} only if no OBProxy uses the cluster or its standbys. Otherwise, ask OceanBase support, because a reset can lock the OBProxy out.`;
}

/** Nothing checks the password before a plain move-out. */
export function formatProxyroPreparation(clusterSpecs: readonly ClusterSpec[]): string {
  if (clusterSpecs.every(hasDefaultProxyro)) return formatProxyroReset();
  return `From OceanBase 4.0 on, the \`proxyro@sys\` password is random, so get it before the move-out. ${formatProxyroReset('one')}`;
}

// Take over Cluster.

/** This is no ban, because an abort is right for a failed task that holds up a migration to a third OCP. */
export const ABORT_WARNING = 'Avoid an abort, after which that OCP may refuse the cluster.';

/** Follows the request to start a takeover. */
export const TAKEOVER_ADVICE = `If the takeover fails, fix its cause and retry it. ${ABORT_WARNING}`;

/** Formats the click as a clause. `ocp` is mrkdwn. */
export function formatTakeoverClick(ocp: string): string {
  return `open Clusters in ${ocp}, and click Take over Cluster`;
}

// Add Host.

export const ADD_HOST_WARNING =
  "Do not add a host that another OCP still lists, because the OCPs can overwrite each other's agents.";

/** Follows a sentence about the OCP that lacks a host type. */
export const HOST_TYPE_ADVICE = `Create the host type there under Hosts > Add Host. ${ADD_HOST_WARNING}`;

// Moving an OBProxy out ("Migrate an OBProxy cluster").

export const PROXY_PROCEDURE_TITLE = 'How to move an OBProxy';
/** In mrkdwn. Only the thread of a request that has recorded an OBProxy has those steps. */
export const PROXY_PROCEDURE_REFERENCE = `*${PROXY_PROCEDURE_TITLE}*, at the top of the thread`;

export const RESTART_WARNING =
  'Do not restart it between its move-out and its takeover, or applications lose the database.';

/** Follows the advice to move an OBProxy that no request has recorded, and that therefore has no steps. */
export const UNKNOWN_PROXY_ADVICE = `Do not move it while it may serve that OCP's metadata cluster. ${RESTART_WARNING}`;

/** Accompanies any task about an OBProxy through which the source may reach its own data. */
export const METADATA_PROXY_ADVICE =
  'Do not move the OBProxy out while that OCP reaches its data through it. Ask OceanBase support how to give the OCP a separate connection.';

/** Moveout asks only once it has ruled out a metadata cluster, and then gives the steps. */
export const UNCHECKED_PROXY_ADVICE = 'Do not move the OBProxy out until Moveout asks for that.';

/** Gives {@link RESTART_WARNING} a paragraph of its own. */
export function describeRestartRisk(proxies: readonly ProxySpec[]): Warning {
  return `*Do not restart ${formatProxies(proxies)} between the move-out and the takeover*, or applications lose the database.`;
}

/** Formats step 4 of an OBProxy's procedure. */
export function formatProxyMoveOut(source: string): string {
  return `In OCP ${source}, click More > Migrate OBProxy Cluster, and export any load balancer settings. As the hosts to delete, select exactly those that run nothing else. *Do not restart it before its takeover*, or applications lose the database. Avoid server changes and switchovers in its clusters too.`;
}

// Migrate Cluster ("Migrate a cluster").

/** Accompanies a move-out that OCP has rejected. */
export const CONSOLE_MOVE_OUT_WARNING =
  "Do not use Migrate Cluster in the console instead, which skips Moveout's checks of hosts and OBProxies.";

/**
 * Says how to move handed-off clusters out of the source. The caller must then send the reader to the takeover's steps.
 *
 * @param condition Begins the sentence with the click, such as `If OCP hz still lists it`.
 */
export function formatHandOffMoveOut(condition: string, keys: readonly string[], spec: RequestSpec): string {
  const movingFirst = listProxiesMovingFirst(spec.proxies).filter(({ requestedClusters }) =>
    requestedClusters.some((key) => keys.includes(key)),
  );
  const click = `open ${selectPlural(keys.length, 'the', 'each')} cluster in that OCP, and click Migrate Cluster. Make sure that no host is checked, because the takeover's steps say which to delete.`;
  const moveOut =
    movingFirst.length === 0
      ? `${condition}, ${click}`
      : `${condition}, ${formatProxies(movingFirst)} must be out first. If OCP ${spec.source} still has ${selectPlural(movingFirst.length, 'that OBProxy', 'one')}, do steps 1 to 4 of ${PROXY_PROCEDURE_REFERENCE}. Then ${click}`;
  return compact([moveOut, formatHandOffRetention(keys, spec)]).join(' ');
}

function formatHandOffRetention(keys: readonly string[], spec: RequestSpec): string | undefined {
  const serving = keys.flatMap((key) => listServingProxies(spec.proxies, key));
  if (serving.some(({ order }) => order === 'clusters-first')) {
    const scope = keys.length > 1 ? ' for the primary' : '';
    return `Turn on Retain Cluster Information${scope}, because its OBProxy needs the Moved Out record.`;
  }
  return hasUnknownProxyLinks(keys, spec) ? formatRetention(spec.proxies) : undefined;
}

/**
 * Says how to move clusters out of an OCP that is neither their source nor their target, beginning in lower case.
 * Moveout deletes hosts only from the source, so the reader must do that here.
 */
export function formatThirdOcpMoveOut(names: string, keys: readonly string[], spec: RequestSpec): string {
  const mayHaveProxy =
    hasUnknownProxyLinks(keys, spec) || keys.some((key) => listServingProxies(spec.proxies, key).length > 0);
  return compact([
    `move ${names} out of that OCP with Migrate Cluster. Select exactly the hosts that no other OCP lists and that run nothing else, not even a cluster that has moved out.`,
    mayHaveProxy && formatRetention(spec.proxies),
  ]).join(' ');
}

function hasUnknownProxyLinks(keys: readonly string[], { migrations }: RequestSpec): boolean {
  return migrations
    .flat()
    .some((cluster) => keys.includes(getClusterKey(cluster)) && cluster.hasUnknownProxyLinks);
}

/** Protects an OBProxy that Moveout cannot see. `proxies` are those that the request has recorded. */
function formatRetention(proxies: readonly ProxySpec[] = []): string {
  const advice =
    proxies.length === 0 ? UNKNOWN_PROXY_ADVICE : `Before you move it, read ${PROXY_PROCEDURE_REFERENCE}.`;
  return `If an OBProxy there may serve the cluster, turn on Retain Cluster Information and keep the Moved Out record, or else move the OBProxy first. ${advice}`;
}

// A release.

/**
 * Lists the three steps that leave a cluster with one OCP. Both OCPs are mrkdwn. The form swaps them by step number, so
 * each step may name only the OCP in which it is done.
 */
export function listReleaseOperations(
  releasingOcp: string,
  keepingOcp: string,
  proxies?: readonly ProxySpec[],
): string[] {
  return [
    `Continue only if the OCP that keeps the cluster shows its hosts as online. In ${releasingOcp}, export the credentials of the cluster and any primary or standby of it, and write down their backup strategies. That OCP forgets them in the next step.`,
    `Open each cluster there, a standby before its primary, and click Migrate Cluster. Make sure that no host is checked. ${formatRetention(proxies)}`,
    `In ${keepingOcp}, take over any standby that is missing, import the credentials, and set up any missing backups.`,
  ];
}

// Retrying someone else's task.

/** Follows a sentence about the failed task. It has no markup. */
export function formatOtherTaskAdvice(ocpName: string): string {
  return `Open that task in OCP ${ocpName}'s Task Center, and first find out what it does: it may be a move-out, which ends the backups, or a deletion. Retry it only if that is wanted. Otherwise, roll it back.`;
}
