/** Finds out which OCPs have an OBProxy, and where its clusters are. */

import { getClusterKey, isMovedOut } from '../cluster/cluster.ts';
import {
  isInNoOcp,
  isSameServer,
  type ListedProxy,
  listHostedProxies,
  type ProxyCheck,
  type ProxySpec,
} from '../cluster/proxy.ts';
import { readListingsWithHosts } from './cluster-facts.ts';
import { deriveIfKnown, read, readEach, type Snapshot, UnknownFactError } from './snapshot.ts';

/**
 * Whether the source still has an OBProxy. Its hosts are asked too, because the list omits an OBProxy that Moveout's
 * OCP user may not see.
 *
 * @throws {UnknownFactError} If either cannot be read, because unreadable is not gone.
 */
export function isProxyInSource(snapshot: Snapshot, source: string, proxy: ProxySpec): boolean {
  const listed = read(snapshot, { kind: 'proxies', ocp: source });
  if (listed.some(({ name }) => name === proxy.name)) return true;
  if (listRecordedServers(proxy, source, listed).length > 0) return true;

  return readListingsWithHosts(snapshot, [{ ocp: source }]).some((listing) => {
    if ('unreadable' in listing) throw new UnknownFactError(listing.unreadable);
    return listing.hosts?.flatMap(listHostedProxies).includes(proxy.name);
  });
}

interface ProxySubject {
  readonly proxy: ProxySpec;
  readonly source: string;
  readonly lastCheck: ProxyCheck | undefined;
}

/**
 * Checks an OBProxy in the OCPs with these names. What one of them cannot report keeps its last result, so a source
 * that was seen without the OBProxy need not answer again.
 *
 * @returns `undefined` if the source cannot be read and there is no last result.
 */
export function checkProxy(
  snapshot: Snapshot,
  ocps: readonly string[],
  { proxy, source, lastCheck }: ProxySubject,
): ProxyCheck | undefined {
  const servers = readEach(ocps, (ocp) => {
    const listed = deriveIfKnown(() => read(snapshot, { kind: 'proxies', ocp }));
    if (listed !== undefined) return listRecordedServers(proxy, ocp, listed);
    return lastCheck?.servers.filter((server) => server.ocp === ocp) ?? [];
  });

  const lastClusters = lastCheck?.clusters ?? proxy.serves.map((key) => ({ ocp: source, key }));
  const clusters = readEach(ocps, (ocp) => {
    const listed = deriveIfKnown(() => read(snapshot, { kind: 'clusters', ocp }));
    if (listed === undefined) return lastClusters.filter((cluster) => cluster.ocp === ocp);

    const keys = listed.filter((cluster) => !isMovedOut(cluster)).map(getClusterKey);
    return proxy.serves.filter((key) => keys.includes(key)).map((key) => ({ ocp, key }));
  });

  const isInSource = deriveIfKnown(() => isProxyInSource(snapshot, source, proxy)) ?? lastCheck?.isInSource;
  if (isInSource === undefined) return undefined;

  const hasLeft = !isInSource || lastCheck?.hasLeft === true;
  const check = { isInSource, hasLeft, servers: servers.flat(), clusters: clusters.flat() };
  if (!isInNoOcp(check)) return check;

  const unreadOcps = ocps.filter((ocp) => ocp !== source && !areServersKnown(snapshot, ocp));
  return unreadOcps.length === 0 ? check : { ...check, unreadOcps };
}

function areServersKnown(snapshot: Snapshot, ocp: string): boolean {
  const listed = deriveIfKnown(() => read(snapshot, { kind: 'proxies', ocp }));
  return listed?.every(({ servers }) => servers !== undefined) ?? false;
}

/** Lists those of an OBProxy's recorded servers that an OCP has, in whichever of its OBProxy clusters. */
function listRecordedServers(
  proxy: ProxySpec,
  ocp: string,
  listed: readonly ListedProxy[],
): ProxyCheck['servers'] {
  const listedServers = listed.flatMap(({ servers = [] }) => servers);
  return proxy.servers.flatMap((recorded) => {
    const server = listedServers.find((candidate) => isSameServer(candidate, recorded));
    return server === undefined ? [] : { ...recorded, ocp, status: server.status };
  });
}
