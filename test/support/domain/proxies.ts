/** An example OBProxy with two servers, which serves `payments`. */

import type { ProxyCheck, ProxySpec } from '../../../src/domain/cluster/proxy.ts';
import type { EventBody } from '../../../src/domain/events/events.ts';
import { atMinute, PAYMENTS } from './requests.ts';

export const PROXY: ProxySpec = {
  name: 'odp',
  workMode: 'CONFIG_URL',
  servers: [
    { ip: '10.0.9.1', sqlPort: 2883 },
    { ip: '10.0.9.2', sqlPort: 2883 },
  ],
  serves: [PAYMENTS],
  metadataClusters: [],
  requestedClusters: [PAYMENTS],
  sharedHostIds: [],
  order: 'proxy-first',
};

/** Lists both servers as a check finds them in an OCP. */
export function listServersIn(ocp: string, status = 'RUNNING'): ProxyCheck['servers'] {
  return PROXY.servers.map((server) => ({ ...server, ocp, status }));
}

export const IN_SOURCE: ProxyCheck = {
  isInSource: true,
  hasLeft: false,
  servers: listServersIn('hz'),
  clusters: [{ ocp: 'hz', key: PAYMENTS }],
};
export const IN_NO_OCP: ProxyCheck = { ...IN_SOURCE, isInSource: false, hasLeft: true, servers: [] };
export const BACK_IN_SOURCE: ProxyCheck = { ...IN_SOURCE, hasLeft: true };
export const IN_TARGET: ProxyCheck = {
  ...IN_NO_OCP,
  servers: listServersIn('sh'),
  clusters: [{ ocp: 'sh', key: PAYMENTS }],
};

export const MOVE_OUT_REQUESTED = {
  type: 'proxy-move-out-requested',
  migration: 0,
  migrations: [0],
  proxies: [PROXY.name],
  until: atMinute(120).toISOString(),
} satisfies EventBody;
