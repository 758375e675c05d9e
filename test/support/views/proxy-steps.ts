/** OBProxies for gallery requests, and the steps that move them. */

import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import type { ProxySpec } from '../../../src/domain/cluster/proxy.ts';
import type { RequestSpec } from '../../../src/domain/events/events.ts';
import type { ExampleBuilder } from './example-builder.ts';

const SERVERS = ['10.0.1.1', '10.0.1.2'].map((ip) => ({ ip, sqlPort: 2883 }));

/** Builds an OBProxy that serves all of these migrations, besides any clusters in `overrides.serves`. */
export function buildProxy(
  migrations: RequestSpec['migrations'],
  overrides: Partial<ProxySpec> = {},
): ProxySpec {
  const requestedClusters = overrides.requestedClusters ?? migrations.flat().map(getClusterKey);
  return {
    name: 'obproxy_pay',
    workMode: 'CONFIG_URL',
    servers: SERVERS,
    metadataClusters: [],
    requestedClusters,
    sharedHostIds: overrides.order === 'clusters-first' ? [] : [10, 11],
    order: 'proxy-first',
    ...overrides,
    serves: [...requestedClusters, ...(overrides.serves ?? [])],
  };
}

/** Makes the request wait until someone has moved all of its OBProxies out. */
export function askForMoveOut(builder: ExampleBuilder, offPeakEndsAt?: string): ExampleBuilder {
  return builder.record({
    type: 'proxy-move-out-requested',
    proxies: builder.spec.proxies?.map(({ name }) => name) ?? [],
    migrationIndexes: [...builder.spec.migrations.keys()],
    until: '2026-11-02T23:00:00.000Z',
    groupDurationMs: builder.spec.migrations.flat().length * 15 * 60_000,
    offPeakEndsAt,
  });
}
