/** Answers questions about the OBProxies in a request's status. */

import type { FollowUpRef } from '../events/follow-up-ref.ts';
import type { FollowUp } from '../follow-up/follow-up.ts';
import { type ClusterPhase, isAtRisk, type ProxyStatus, type RequestStatus } from './status.ts';

/** Whether a follow-up concerns one of the OBProxies that its request has recorded. */
export function isAboutProxy({ proxy }: FollowUpRef): boolean {
  return proxy !== undefined;
}

/** Lists the OBProxies that these follow-ups concern. */
export function listAffectedProxies(
  { proxies }: RequestStatus,
  followUps: readonly Pick<FollowUpRef, 'proxy'>[],
): ProxyStatus[] {
  return proxies.filter(({ name }) => followUps.some(({ proxy }) => proxy === name));
}

/** Lists the OBProxies that have moved out, and whose takeover is neither seen nor confirmed. */
export function listMovedOutProxies(status: RequestStatus): ProxyStatus[] {
  return listAffectedProxies(status, status.followUps).filter(({ check }) => check?.isInSource === false);
}

/** Lists the OBProxies whose move-out Moveout is waiting for. */
export function listAwaitedProxies({ proxies, proxyWait }: RequestStatus): ProxyStatus[] {
  const requested = proxies.filter(({ name }) => proxyWait?.proxies.includes(name));
  const remaining = requested.filter(({ check }) => check?.isInSource !== false);

  // A check can see the last one gone just before the wait ends.
  return remaining.length > 0 ? remaining : requested;
}

/** Lists the follow-ups other than the move-outs that Moveout is waiting for, which have their own message. */
export function omitAwaitedMoveOuts({ followUps, proxyWait }: RequestStatus): FollowUp[] {
  const isAwaitedMoveOut = ({ kind, proxy }: FollowUp) =>
    kind === 'obproxy-requested' && proxy !== undefined && proxyWait?.proxies.includes(proxy);
  return followUps.filter((followUp) => !isAwaitedMoveOut(followUp));
}

/** Lists the unapproved results that concern a cluster. Only those pause a request. */
export function listClusterResults({
  unapprovedResults,
}: Pick<RequestStatus, 'unapprovedResults'>): FollowUp[] {
  return unapprovedResults.filter((result) => !isAboutProxy(result));
}

const UNSETTLED_PHASES: readonly ClusterPhase[] = [
  'queued',
  'blocked',
  'moving-out',
  'taking-over',
  'rolling-back',
];

/** The keys of the clusters that an OBProxy's takeover must wait for. */
interface AwaitedClusters {
  /** Excludes a metadata cluster, which never leaves. */
  readonly inSource: readonly string[];
  /** The others that are not yet in their new OCP. */
  readonly underWay: readonly string[];
}

/** Finds the clusters that must arrive in their new OCP before someone can take an OBProxy over. */
export function findAwaitedClusters(proxy: ProxyStatus, { clusters }: RequestStatus): AwaitedClusters {
  const inSource = proxy.clustersInSource.filter((key) => !proxy.metadataClusters.includes(key));
  const underWay = clusters
    .filter((cluster) => isAtRisk(cluster) || UNSETTLED_PHASES.includes(cluster.phase))
    .map(({ key }) => key)
    .filter((key) => proxy.requestedClusters.includes(key) && !inSource.includes(key));
  return { inSource, underWay };
}

/** Whether an OBProxy finds one of its clusters only through the address that the source has retained. */
export function dependsOnRetainedRecords({ order, serves, clustersInSource }: ProxyStatus): boolean {
  return order === 'clusters-first' && serves.some((key) => !clustersInSource.includes(key));
}

/** Whether a configured OCP may have taken an OBProxy over without Moveout seeing it. */
export function mayHaveUnseenTakeover({ servers, check }: ProxyStatus): boolean {
  return servers.length === 0 || check?.unreadOcps !== undefined;
}
