import type { Service } from '../cluster/cluster.ts';

/** What an OCP manages besides its clusters. */
export interface OcpResources {
  /** Its OBProxy clusters, each with the keys (`name:obClusterId`) of the clusters that it serves. */
  readonly proxies: readonly Readonly<{
    name: string;
    serves: readonly string[];
    areLinksUnknown?: boolean;
  }>[];
  /** The addresses of its arbitration services; `undefined` if OCP does not report them. */
  readonly arbitration: readonly string[] | undefined;
  readonly hosts: readonly Readonly<{ name: string; address: string; services: readonly Service[] }>[];
}
