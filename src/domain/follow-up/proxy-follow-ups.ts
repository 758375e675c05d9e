/** Derives what each of a request's OBProxies still needs, from its latest check. */

import { uniq } from 'es-toolkit';
import type { ClusterCheck } from '../cluster/cluster-check.ts';
import { isInNoOcp, isSameServer, type ProxyCheck, type ProxySpec } from '../cluster/proxy.ts';
import type { RequestSpec } from '../events/events.ts';
import type { FollowUpKind } from '../events/follow-up-ref.ts';
import { isInProgress, isReadyToStart, type Migration } from '../migration/migration.ts';
import type { FollowUp } from './follow-up.ts';

/** The part of a request from which the follow-ups of its OBProxies are derived. */
export interface ProxyState {
  readonly spec: RequestSpec;
  readonly migrations: readonly Migration[];
  /** The latest check of each cluster, by key. */
  readonly checks: Readonly<Record<string, ClusterCheck>>;
  /** The latest check of each OBProxy, by name. Until its first, it is in the source, where the form saw it. */
  readonly proxyChecks: Readonly<Record<string, ProxyCheck>>;
  /** The names of the OBProxies whose move-out Moveout has ever asked for. */
  readonly requestedProxies: readonly string[];
}

/** Lists at most one follow-up for each OBProxy, including those that a user has closed. */
export function deriveProxyFollowUps(request: ProxyState): FollowUp[] {
  return (request.spec.proxies ?? []).flatMap((proxy) => {
    const kind = classifyProxy(request, proxy);
    return kind === undefined ? [] : { kind, proxy: proxy.name, ocps: [] };
  });
}

/** Returns what an OBProxy still needs; `undefined` if it can stay where it is. */
function classifyProxy(request: ProxyState, proxy: ProxySpec): FollowUpKind | undefined {
  const check = request.proxyChecks[proxy.name];

  // The source has the OBProxy, which is also assumed until its first check.
  if (check === undefined || check.isInSource) {
    // No other OCP may list one of its servers at the same time.
    const hasSecondOcp = check?.servers.some((server) => server.ocp !== request.spec.source);
    if (hasSecondOcp) return 'obproxy-mismatch';

    // One of the request's clusters that it serves has left the source without it.
    if (proxy.requestedClusters.some((key) => hasLeftSource(request, key))) return 'obproxy-left-behind';

    // It may stay, unless Moveout has asked for its move-out. `hasLeft` says whether the source has been seen without
    // it since then, and stays set if it returns.
    if (!request.requestedProxies.includes(proxy.name)) return undefined;
    if (!check?.hasLeft) return 'obproxy-requested';
    // Otherwise it has left and is back in the source, which is judged below like any other takeover.
  }

  // An OBProxy in no OCP works only from its cache, so a restart would cut applications off. That is expected while its
  // clusters are on their way, and an alarm once they have stopped. Without a target, it is never an alarm, because an
  // OCP that Moveout cannot see may have taken it over.
  if (isInNoOcp(check)) {
    const isAlarming = request.spec.target !== undefined && hasStalledOrEnded(request);
    return isAlarming ? 'obproxy-unmanaged' : 'obproxy-out';
  }

  // An OCP has the OBProxy, which is enough only if that takeover is complete.
  return isTakenOver(proxy, check) ? undefined : 'obproxy-mismatch';
}

/** Whether the request has seen this cluster leave the source, and not return. */
function hasLeftSource({ spec, migrations, checks }: ProxyState, key: string): boolean {
  // After a hand-off, only the checks show where the operator has put the cluster.
  const ocps = checks[key]?.ocps;
  if (ocps !== undefined) return !ocps.includes(spec.source);

  return migrations.some(
    ({ history, outcome }) => history.departed.includes(key) && outcome !== 'rolled-back',
  );
}

/** Whether the migrations have stopped: one is stalled, or all are blocked or have ended. A pause does not count. */
function hasStalledOrEnded({ migrations }: ProxyState): boolean {
  const started = migrations.filter(isInProgress);
  if (started.length > 0) return started.some(({ stallReason }) => stallReason !== undefined);
  return !migrations.some(isReadyToStart);
}

/** Whether one OCP runs every recorded server of an OBProxy, and manages the clusters that it serves. */
function isTakenOver(proxy: ProxySpec, { servers, clusters }: ProxyCheck): boolean {
  // `proxy.servers` are the servers that the spec has recorded. The check's `servers` and `clusters` have an entry for
  // each OCP that lists one now. Exactly one OCP must list the servers: with two, the OBProxy is split or managed
  // twice.
  const ocpNames = uniq(servers.map((server) => server.ocp));
  if (ocpNames.length !== 1) return false;
  const [ocpName] = ocpNames;

  const running = servers.filter(({ status }) => status === 'RUNNING');
  const runsAllServers = proxy.servers.every((recorded) =>
    running.some((server) => isSameServer(server, recorded)),
  );

  // That OCP must manage all the clusters that the OBProxy serves, with two exceptions: a metadata cluster never moves,
  // and a cluster outside the request that no OCP lists may have been deleted.
  const listedKeys = clusters.map(({ key }) => key);
  const expectedKeys = proxy.serves
    .filter((key) => !proxy.metadataClusters.includes(key))
    .filter((key) => proxy.requestedClusters.includes(key) || listedKeys.includes(key));
  const hasAllClusters = expectedKeys.every((key) =>
    clusters.some((cluster) => cluster.key === key && cluster.ocp === ocpName),
  );

  return runsAllServers && hasAllClusters;
}

/** Lists the keys of an OBProxy's clusters that are still in the source. Its takeover must wait for them. */
export function listClustersInSource(request: ProxyState, proxy: ProxySpec): string[] {
  const listed = request.proxyChecks[proxy.name]?.clusters.filter(({ ocp }) => ocp === request.spec.source);
  const lastSeen = listed?.map(({ key }) => key) ?? proxy.serves;
  // The request's own events can be newer than the check.
  return lastSeen.filter((key) => !hasLeftSource(request, key));
}
