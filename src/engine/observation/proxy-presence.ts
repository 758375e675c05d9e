import { isSameProxy, listHostedProxies, type ProxySpec } from '../../domain/cluster/proxy.ts';
import { fetchListingWithHosts } from './listings.ts';
import type { OcpReader } from './reader.ts';
import { UnknownFactError } from './unknown-fact.ts';

/**
 * Whether the source still has an OBProxy.
 *
 * @throws {UnknownFactError} If its OBProxies or its hosts cannot be read, because that does not prove the OBProxy
 * gone.
 */
export async function isProxyInSource(source: OcpReader, proxy: ProxySpec): Promise<boolean> {
  const listedProxies = await source.listProxies();
  if (listedProxies.some((listed) => isSameProxy(proxy, listed))) return true;

  // That list omits an OBProxy that Moveout's OCP user may not see, so the services of the hosts are searched too.
  const listing = await fetchListingWithHosts(source);
  if (listing.kind === 'unreadable') throw new UnknownFactError(listing.failure);
  return listing.hosts?.flatMap(listHostedProxies).includes(proxy.name) ?? false;
}
