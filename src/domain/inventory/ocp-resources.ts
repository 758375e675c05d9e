import type { Service } from '../cluster/cluster.ts';
import type { ListedProxy } from '../cluster/proxy.ts';

/** What an OCP manages besides its clusters. */
export interface OcpResources {
  readonly proxies: readonly ListedProxy[];
  /** The addresses of its arbitration services; `undefined` if OCP does not report them. */
  readonly arbitration: readonly string[] | undefined;
  readonly hosts: readonly Readonly<{ name: string; address: string; services: readonly Service[] }>[];
}
