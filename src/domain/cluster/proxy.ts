/** OBProxy clusters, through which applications reach their databases. Messages call one "an OBProxy". */

import * as z from 'zod';
import { namesSchema } from '../../lib/schemas.ts';
import type { InventoryHost } from './cluster.ts';

const proxyServerSchema = z.object({ ip: z.string(), sqlPort: z.number() });
/** One obproxy process. Its address identifies it across OCPs, because a takeover can put it under another name. */
export type ProxyServer = Readonly<z.infer<typeof proxyServerSchema>>;

/** An OBProxy cluster as an OCP lists it. */
export interface ListedProxy {
  readonly name: string;
  /** `CONFIG_URL` or `RS_LIST`. The OBProxy cluster that takes its servers over must have the same. */
  readonly workMode?: string | undefined;
  /** Each with a status such as `RUNNING`; `undefined` if OCP did not report them. */
  readonly servers?: readonly (ProxyServer & { readonly status: string })[] | undefined;
  /** The keys (`name:obClusterId`) of the clusters that it is linked to. */
  readonly serves: readonly string[];
  readonly areLinksUnknown?: boolean;
}

export const proxySpecSchema = z.object({
  name: z.string(),
  workMode: z.string().optional(),
  /** Empty if the source did not report them. Moveout then cannot see the takeover. */
  servers: z.array(proxyServerSchema),
  /** The keys of all clusters that it serves, including those outside the request. */
  serves: namesSchema,
  /** Those of them that may store the source's own data, and therefore stay there. */
  metadataClusters: namesSchema,
  /** The keys of the request's clusters that it serves, or on whose hosts it runs. */
  requestedClusters: namesSchema,
  /** The IDs of those clusters' hosts on which it runs. */
  sharedHostIds: z.array(z.number()),
  /** Which leaves the source first; see `preflight/proxy-plan.ts`. */
  order: z.enum(['clusters-first', 'proxy-first']),
});
/** An OBProxy as a request has recorded it. The source forgets all of this when it moves out. */
export type ProxySpec = Readonly<z.infer<typeof proxySpecSchema>>;

export const proxyCheckSchema = z.object({
  /** Whether the source has it in its OBProxy list, or among the services of a host. */
  isInSource: z.boolean(),
  /** Whether the source has been seen without it, even if it is back. */
  hasLeft: z.boolean(),
  /** Each listing of one of its recorded servers, in any configured OCP. */
  servers: z.array(proxyServerSchema.extend({ ocp: z.string(), status: z.string() })),
  /** Each listing of a cluster that it serves, other than a Moved Out record. */
  clusters: z.array(z.object({ ocp: z.string(), key: z.string() })),
  /** If it was found nowhere, the OCPs other than the source whose OBProxy servers could not be read. */
  unreadOcps: namesSchema.optional(),
});
/** Where an OBProxy and its clusters were seen. It has no time, so that an unchanged result compares as equal. */
export type ProxyCheck = Readonly<z.infer<typeof proxyCheckSchema>>;

export function isSameServer(first: ProxyServer, second: ProxyServer): boolean {
  return first.ip === second.ip && first.sqlPort === second.sqlPort;
}

/** Lists the names of the OBProxies that OCP reports on a host. */
export function listHostedProxies({ services }: Pick<InventoryHost, 'services'>): string[] {
  return services.filter(({ type }) => type === 'OB_PROXY').map(({ name }) => name);
}

/** Whether no OCP was seen with the OBProxy. It then works from its cache, and a restart cuts applications off. */
export function isInNoOcp({ isInSource, servers }: ProxyCheck): boolean {
  return !isInSource && servers.length === 0;
}
