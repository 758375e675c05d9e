/** Keeps Moveout from asking for the move-out of an OBProxy through which the source may reach its own data. */

import type { MetadataSuspicions } from '../cluster/metadata.ts';
import type { ListedProxy } from '../cluster/proxy.ts';
import type { Blocker } from './finding.ts';

interface ProxyLinkFacts {
  readonly ocp: string;
  /** `undefined` if the list could not be read. */
  readonly proxies: readonly ListedProxy[] | undefined;
  readonly suspicions: MetadataSuspicions;
}

/** Blocks the move-out of the OBProxy with this name, unless it is known to serve no suspected metadata cluster. */
export function findMetadataBlocker(
  proxy: string,
  { ocp, proxies, suspicions }: ProxyLinkFacts,
): Blocker | undefined {
  const entry = proxies?.find(({ name }) => name === proxy);
  if (entry?.hasLeft) return undefined;
  if (entry === undefined || entry.areLinksUnknown) {
    const cause = { code: 'proxy-links-unreported', ocp, proxy } as const;
    return { level: 'blocker', failure: { cause, ocp }, isUnread: true };
  }

  const suspected = entry.serves.find((key) => suspicions[key] === 'suspected');
  if (suspected !== undefined) {
    const cause = { code: 'proxy-serves-metadata', ocp, proxy, cluster: suspected } as const;
    return { level: 'blocker', failure: { cause } };
  }

  const unread = entry.serves.find((key) => suspicions[key] !== 'none');
  if (unread === undefined) return undefined;
  const cause = { code: 'proxy-tenants-unreported', ocp, proxy, cluster: unread } as const;
  return { level: 'blocker', failure: { cause, ocp }, isUnread: true };
}
