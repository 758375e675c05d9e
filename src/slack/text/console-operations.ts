/**
 * The operations that messages ask for in an OCP's console, each with its precautions.
 *
 * A constant has no markup unless it says so, because field errors and `doctor` are plain text.
 */

import { getClusterKey } from '../../domain/cluster/cluster.ts';
import { listServingProxies, type ProxySpec } from '../../domain/cluster/proxy.ts';
import type { RequestSpec } from '../../domain/events/events.ts';
import { hasDefaultProxyro } from '../../domain/observation/precheck.ts';
import { listProxiesMovingFirst } from '../../domain/preflight/proxy-plan.ts';
import { formatProxies, selectPlural } from './lists.ts';
import { compact } from './mrkdwn.ts';
import type { Warning } from './warning.ts';

// Testing the root@sys password ("Change the password").

/** OCP changes the password with its stored copy, which the move-out deletes. See also oceanbase/oceanbase#1011. */
const HOW_AND_WHY_TO_TEST =
  'by logging in to the database, because a lost one cannot be reset after the move-out.';

/** Says to test the `root@sys` password before a plain move-out, in which nothing checks it. */
export function formatRootPasswordPreparation(spec: RequestSpec): string {
  const clusterSpecs = spec.migrations.flat();
  return compact([
    `*Test ${selectPlural(clusterSpecs.length, 'the', "each cluster's")} \`root@sys\` password* ${HOW_AND_WHY_TO_TEST}`,
    clusterSpecs.some(({ status }) => status === 'STOPPED') && 'Start a stopped cluster for this test.',
    `If no one knows the password, ${formatPasswordChange(spec)}.`,
  ]).join(' ');
}

/** Asks for a test of the `root@sys` password after an incomplete precheck. A request's password cannot be edited. */
export function formatRootPasswordCheck(spec: RequestSpec): string {
  return `Approve only after the requester has tested this request's \`root@sys\` password ${HOW_AND_WHY_TO_TEST} If it is wrong, cancel this request. If no one knows the right one, ${formatPasswordChange(spec)}. Then make a new request.`;
}

/** Formats the steps of Change Password as a clause. OCP does not ask for the old password, which an export still has. */
function formatPasswordChange({ source, migrations, exportedInConsole }: RequestSpec): string {
  const hasStandby = migrations.flat().some(({ type }) => type === 'STANDBY');
  const page = `open the cluster in OCP ${source}${hasStandby ? ' (for a standby, its primary)' : ''}`;
  return exportedInConsole
    ? `${page}, click Change Password, and repeat any export`
    : `${page}, and click Change Password`;
}

// Getting the proxyro password ("Manage the proxyro account").

/** Names what a takeover asks for, in mrkdwn. */
export const TAKEOVER_PASSWORDS = 'the `root@sys` and `proxyro@sys` passwords';

/** The precaution at the form's field. It is enough, because the target checks that password before anything moves. */
export const PROXYRO_HINT = 'Changing this password can cut off OBProxies.';

/** Says when a reset is safe. Moveout can miss an OBProxy that has left, so the reader decides whether there is one. */
export function formatProxyroReset(subject = '`proxyro@sys` password'): string {
  return `Reset an unknown ${subject} only if no OBProxy uses the cluster or its standbys. Otherwise, ask OceanBase support, because a reset can lock the OBProxy out.`;
}

/** Says to settle the password before a plain move-out, in which nothing checks it. */
export function formatProxyroPreparation({ migrations }: RequestSpec): string {
  const origin = migrations.flat().every(hasDefaultProxyro) ? '' : ' (random from OceanBase 4.0)';
  return `Get the \`proxyro@sys\` password${origin}. ${formatProxyroReset('one')}`;
}

/** Follows the advice to reset an OBProxy's own password, in mrkdwn. */
export const PROXYRO_MIX_UP_WARNING =
  '*Do not change the `proxyro` password instead*, which can lock the OBProxy out.';

// Take over Cluster.

/** Completes a condition such as "If it has failed, ". */
export const RETRY_ADVICE = 'fix its cause and retry it.';

/** Gives the reason against an abort, but no ban: a failed task that holds up a migration to a third OCP needs one. */
export const ABORT_WARNING = 'Avoid aborting it, because that OCP may then refuse the cluster.';

/** Follows the request to start a takeover. */
export const TAKEOVER_ADVICE = `If the takeover fails, ${RETRY_ADVICE} ${ABORT_WARNING}`;

/** Ends a step about an earlier takeover. It names no OCP, because the abort may have been in any. */
export const ABORT_ADVICE = `${ABORT_WARNING} If it is already aborted, do the takeover below in another OCP, or ask OceanBase support to clear the entry.`;

/** Formats the click as a clause. `ocp` is mrkdwn. */
export function formatTakeoverClick(ocp: string): string {
  return `open Clusters in ${ocp}, and click Take over Cluster`;
}

/** Follows the click for a pair. It states OCP's rule, because the clusters' last known locations can be out of date. */
export function formatStandbyRule(source: string): string {
  return `But take a standby over only in the OCP that already manages its primary, even if that is OCP ${source}.`;
}

// Add Host.

export const ADD_HOST_WARNING =
  "Do not add a host that another OCP still lists, because the OCPs can overwrite each other's agents.";

/** Follows a sentence about the OCP that lacks a host type. */
export const HOST_TYPE_ADVICE = `Create the host type there under Hosts > Add Host. ${ADD_HOST_WARNING}`;

// Moving an OBProxy out ("Migrate an OBProxy cluster").

export const PROXY_PROCEDURE_TITLE = 'How to move an OBProxy';
/** Points to the steps, in mrkdwn. Only the thread of a request that has recorded an OBProxy has them. */
export const PROXY_PROCEDURE_REFERENCE = `*${PROXY_PROCEDURE_TITLE}*, at the top of the thread`;

/** Says "any", because it can follow a sentence about only the OBProxy of a metadata cluster. */
export const RESTART_WARNING =
  'Do not restart any OBProxy between its move-out and its takeover, or applications lose access.';

const METADATA_WARNING = 'Do not move an OBProxy that may serve a metadata cluster.';

/** Follows the advice to move an OBProxy that no request has recorded, and that therefore has no steps. */
export const UNKNOWN_PROXY_ADVICE = `${METADATA_WARNING} ${RESTART_WARNING}`;

/** Accompanies any task about an OBProxy through which the source may reach its own data. */
export const METADATA_PROXY_ADVICE =
  'Do not move the OBProxy out while that OCP reaches its data through it. Ask OceanBase support how to give the OCP a separate connection.';

/** Holds an OBProxy back until Moveout has ruled out a metadata cluster. It then asks, and gives the steps. */
export const UNCHECKED_PROXY_ADVICE = 'Do not move the OBProxy out until Moveout asks for that.';

/** Gives {@link RESTART_WARNING} a paragraph of its own. */
export function describeRestartRisk(proxies: readonly ProxySpec[]): Warning {
  return `*Do not restart ${formatProxies(proxies)} between the move-out and the takeover*, or applications lose access.`;
}

/** Formats the precaution of step 1 of an OBProxy's procedure. */
export function formatMetadataCheck(source: string): string {
  return `Do not move it while OCP ${source} reaches its own data through it.`;
}

/** Formats step 4 of an OBProxy's procedure. */
export function formatProxyMoveOut(source: string): string {
  return `In OCP ${source}, click More > Migrate OBProxy Cluster, and export any load balancer settings. As the hosts to delete, select exactly those that run nothing else. *Do not restart it before its takeover*, or applications lose access. Avoid server changes and switchovers in its clusters too.`;
}

// Migrate Cluster ("Migrate a cluster").

/** Accompanies a move-out that OCP has rejected. */
export const CONSOLE_MOVE_OUT_WARNING =
  "Do not use Migrate Cluster in the console instead, which skips Moveout's checks of hosts and OBProxies.";

/** Follows a sentence about a Taking Over entry that an unfinished takeover has left. */
export const ENTRY_MOVE_OUT_WARNING = 'Do not use Migrate Cluster on the entry.';

/**
 * Says how to move handed-off clusters out of the source. The caller must then send the reader to the takeover's steps.
 *
 * @param condition Begins the sentence with the click, such as `If OCP hz still manages it`.
 */
export function formatHandOffMoveOut(condition: string, keys: readonly string[], spec: RequestSpec): string {
  const movingFirst = listProxiesMovingFirst(spec.proxies).filter(({ requestedClusters }) =>
    requestedClusters.some((key) => keys.includes(key)),
  );
  const clusters = selectPlural(
    keys.length,
    'the cluster in that OCP',
    'each of these clusters in that OCP, a standby before its primary',
  );
  const click = `open ${clusters}, and click Migrate Cluster. Make sure that no host is checked. You delete hosts later, in the takeover's steps.`;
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
    proxies.length === 0
      ? UNKNOWN_PROXY_ADVICE
      : `${METADATA_WARNING} Before you move any other, read ${PROXY_PROCEDURE_REFERENCE}.`;
  return `If an OBProxy there may serve the cluster, turn on Retain Cluster Information and keep the Moved Out record, or else move the OBProxy first. ${advice}`;
}

// A release.

/**
 * Lists the three steps that leave a cluster with one OCP. Both OCPs are mrkdwn. The form swaps them by step number, so
 * each step may name only the OCP in which it is done.
 *
 * @param spec `undefined` if there is no request yet.
 */
export function listReleaseOperations(
  releasingOcp: string,
  keepingOcp: string,
  spec?: RequestSpec,
): string[] {
  const mayHaveStandby = spec?.migrations.some((clusters) => clusters.length > 1) ?? true;
  return [
    `Continue only if the OCP that keeps the cluster shows its hosts as online. In ${releasingOcp}, export the credentials of the cluster and any primary or standby of it, and write down their backup strategies. That OCP forgets them in the next step.`,
    `Open each cluster there, a standby before its primary, and click Migrate Cluster. Make sure that no host is checked. ${formatRetention(spec?.proxies)}`,
    compact([
      `In ${keepingOcp}, take over any standby that is missing, import the credentials, and set up any missing backups.`,
      mayHaveStandby && TAKEOVER_ADVICE,
    ]).join(' '),
  ];
}

// Retrying someone else's task.

/** Follows a sentence about the failed task. It has no markup. */
export function formatOtherTaskAdvice(ocpName: string): string {
  return `Open that task in OCP ${ocpName}'s Task Center, and first find out what it does: it may be a deletion, or a move-out, which leaves the cluster without an OCP or backups. Retry it only if whoever started it still wants that. Otherwise, roll it back.`;
}
