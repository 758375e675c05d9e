/** The example OBProxies. The source is OCP hz, and the target is OCP sh. */

import type { ProxySpec } from '../../../src/domain/cluster/proxy.ts';
import type { EventBody } from '../../../src/domain/events/events.ts';
import { atMinute, LOYALTY, PAYMENTS, TWO_MIGRATIONS } from './requests.ts';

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

/** It serves only `loyalty`, and moves after that cluster. */
export const LOYALTY_PROXY: ProxySpec = {
  ...PROXY,
  name: 'loyalty-proxy',
  servers: [{ ip: '10.0.8.1', sqlPort: 2883 }],
  serves: [LOYALTY],
  requestedClusters: [LOYALTY],
  order: 'clusters-first',
};

/** The spec of a request that migrates `payments` and then `loyalty`, each with its own OBProxy. */
export const TWO_PROXIES = { ...TWO_MIGRATIONS, proxies: [PROXY, LOYALTY_PROXY] };

/** Moveout asks a user to move `odp` out by minute 120, so that the first migration can start. */
export const MOVE_OUT_REQUESTED = {
  type: 'proxy-move-out-requested',
  migrationIndex: 0,
  migrationIndexes: [0],
  proxies: [PROXY.name],
  until: atMinute(120).toISOString(),
  groupDurationMs: 15 * 60_000,
} satisfies EventBody;
