/** The example OBProxy `odp`, and what a check can find of it. The source is OCP hz, and the target is OCP sh. */

import type { ProxyCheck, ProxySpec } from '../../../src/domain/cluster/proxy.ts';
import type { EventBody } from '../../../src/domain/events/events.ts';
import { atMinute, PAYMENTS } from './requests.ts';

/** It has two servers, serves only `payments`, and must move out before that cluster. */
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

/** Nothing has moved: the source has the OBProxy and `payments`. */
export const PROXY_IN_SOURCE: ProxyCheck = {
  isInSource: true,
  hasLeft: false,
  servers: listServersIn('hz'),
  clusters: [{ ocp: 'hz', key: PAYMENTS }],
};

/** The OBProxy has moved out, and `payments` is still in the source. */
export const PROXY_IN_NO_OCP: ProxyCheck = {
  ...PROXY_IN_SOURCE,
  isInSource: false,
  hasLeft: true,
  servers: [],
};

/** The source was seen without the OBProxy, and now has it again. */
export const PROXY_BACK_IN_SOURCE: ProxyCheck = { ...PROXY_IN_SOURCE, hasLeft: true };

/** The target runs both servers, and has `payments`. */
export const PROXY_IN_TARGET: ProxyCheck = {
  ...PROXY_IN_NO_OCP,
  servers: listServersIn('sh'),
  clusters: [{ ocp: 'sh', key: PAYMENTS }],
};

/** Moveout asks a user to move the OBProxy out by minute 120, so that the first migration can start. */
export const MOVE_OUT_REQUESTED = {
  type: 'proxy-move-out-requested',
  migration: 0,
  migrations: [0],
  proxies: [PROXY.name],
  until: atMinute(120).toISOString(),
} satisfies EventBody;
