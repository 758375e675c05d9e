/** An OCP's inventory, from short descriptions. A cluster has the ID 1, unless it is written like `a:2`. */
import { type ClusterSummary, parseClusterKey } from '../../../src/domain/cluster/cluster.ts';
import type { OcpResources } from '../../../src/domain/inventory/ocp-resources.ts';
import { ORDERS_CLUSTER } from './clusters.ts';
import { splitList } from './rule-table.ts';

/** Parses `a, b STOPPED, s+c`, where `s` is the standby of `c` and gets any status. A name is also an address. */
export function parseClusters(cell: string): ClusterSummary[] {
  return splitList(cell).flatMap((entry) => {
    const [names = '', status = 'RUNNING'] = entry.split(' ');
    const [first = ORDERS_CLUSTER, primary] = names.split('+').map((name) => ({
      ...ORDERS_CLUSTER,
      ...parseClusterKey(name.includes(':') ? name : `${name}:1`),
      addresses: [name],
    }));
    if (!primary) return { ...first, status };
    return [
      { ...first, status, type: 'STANDBY', standbys: [primary] },
      { ...primary, standbys: [first] },
    ];
  });
}

/** Each entry names what runs on one host, or the clusters behind one OBProxy. OBProxies are `odp0`, `odp1`, ... */
export function parseResources(hosts: string, proxies: string): OcpResources {
  const toService = (name: string) =>
    name.startsWith('odp') ? { type: 'OB_PROXY', name } : { type: 'OB_CLUSTER', name: `${name}:1` };
  return {
    hosts: splitList(hosts).map((name) => ({ name, address: '', services: name.split(' ').map(toService) })),
    proxies: splitList(proxies).map((names, index) => ({
      name: `odp${index}`,
      serves: names.split(' ').map((name) => `${name}:1`),
    })),
    arbitration: [],
  };
}
