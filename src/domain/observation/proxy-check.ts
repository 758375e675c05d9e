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
 * Whether the source still has an OBProxy.
 *
 * @throws {UnknownFactError} If its OBProxies or its hosts cannot be read, because that does not prove the OBProxy gone.
 */
export function isProxyInSource(snapshot: Snapshot, sourceName: string, proxy: ProxySpec): boolean {
  // The source may list it under its name, or list its servers under a new name.
  const listedProxies = read(snapshot, { kind: 'proxies', ocp: sourceName });
  if (listedProxies.some(({ name }) => name === proxy.name)) return true;
  if (listRecordedServers(proxy, sourceName, listedProxies).length > 0) return true;

  // That list omits an OBProxy that Moveout's OCP user may not see, so the services of the hosts are searched too.
  return readListingsWithHosts(snapshot, [{ ocp: sourceName }]).some((listing) => {
    if (listing.kind === 'unreadable') throw new UnknownFactError(listing.failure);
    return listing.hosts?.flatMap(listHostedProxies).includes(proxy.name);
  });
}

/** An OBProxy that a request has recorded. */
interface ProxySubject {
  readonly proxy: ProxySpec;
  /** The name of the request's source. */
  readonly source: string;
  readonly lastCheck: ProxyCheck | undefined;
}

/**
 * Checks which OCPs have an OBProxy's servers, and which have the clusters that it serves.
 *
 * What an OCP cannot report keeps its last result, so a source that was seen without the OBProxy need not answer again.
 *
 * @returns `undefined` if the source cannot be read and there is no last result.
 */
export function checkProxy(
  snapshot: Snapshot,
  ocpNames: readonly string[],
  { proxy, source, lastCheck }: ProxySubject,
): ProxyCheck | undefined {
  // Look for its servers in every OCP. They are recognized by address, because a takeover can rename the OBProxy.
  const servers = readEach(ocpNames, (ocpName) => {
    const listedProxies = deriveIfKnown(() => read(snapshot, { kind: 'proxies', ocp: ocpName }));
    // An OCP that cannot be read keeps its part of the last result, here and for the clusters below.
    if (listedProxies === undefined) return lastCheck?.servers.filter(({ ocp }) => ocp === ocpName) ?? [];

    return listRecordedServers(proxy, ocpName, listedProxies);
  }).flat();

  // Look for its clusters in every OCP. Before the first check, they were last seen in the source.
  const lastClusters = lastCheck?.clusters ?? proxy.serves.map((key) => ({ ocp: source, key }));
  const clusters = readEach(ocpNames, (ocpName) => {
    const entries = deriveIfKnown(() => read(snapshot, { kind: 'clusters', ocp: ocpName }));
    if (entries === undefined) return lastClusters.filter(({ ocp }) => ocp === ocpName);

    // A Moved Out entry is only a record of a cluster that has left this OCP.
    const managedKeys = entries.filter((entry) => !isMovedOut(entry)).map(getClusterKey);
    return proxy.serves.filter((key) => managedKeys.includes(key)).map((key) => ({ ocp: ocpName, key }));
  }).flat();

  // Find out whether the source still has the OBProxy. `hasLeft` stays set even if the OBProxy returns, so that a
  // second disappearance is not mistaken for the move-out that Moveout asked for.
  const isInSource = deriveIfKnown(() => isProxyInSource(snapshot, source, proxy)) ?? lastCheck?.isInSource;
  if (isInSource === undefined) return undefined;
  const hasLeft = !isInSource || lastCheck?.hasLeft === true;

  const check = { isInSource, hasLeft, servers, clusters };
  if (!isInNoOcp(check)) return check;

  // The OBProxy was found nowhere, but an OCP whose OBProxy servers are unknown may have taken it over. Such OCPs are
  // named, so that the messages can say so. The source is left out, because `isInSource` already answers for it.
  const unreadOcps = ocpNames.filter((ocpName) => ocpName !== source && !areServersKnown(snapshot, ocpName));
  return unreadOcps.length === 0 ? check : { ...check, unreadOcps };
}

/** Whether an OCP has listed its OBProxies, each with its servers. */
function areServersKnown(snapshot: Snapshot, ocpName: string): boolean {
  const listedProxies = deriveIfKnown(() => read(snapshot, { kind: 'proxies', ocp: ocpName }));
  return listedProxies?.every(({ servers }) => servers !== undefined) ?? false;
}

/** Lists those of an OBProxy's recorded servers that an OCP has, in whichever of its OBProxy clusters. */
function listRecordedServers(
  proxy: ProxySpec,
  ocpName: string,
  listedProxies: readonly ListedProxy[],
): ProxyCheck['servers'] {
  const listedServers = listedProxies.flatMap(({ servers = [] }) => servers);
  return proxy.servers.flatMap((recorded) => {
    const server = listedServers.find((candidate) => isSameServer(candidate, recorded));
    return server === undefined ? [] : [{ ...recorded, ocp: ocpName, status: server.status }];
  });
}
