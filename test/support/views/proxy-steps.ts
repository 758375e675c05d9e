/** OBProxies for gallery requests, and the steps that move them. */

import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import type { ProxyCheck, ProxySpec } from '../../../src/domain/cluster/proxy.ts';
import type { RequestSpec } from '../../../src/domain/events/events.ts';
import type { Story } from '../domain/request-builder.ts';

const SERVERS = ['10.0.1.1', '10.0.1.2'].map((ip) => ({ ip, sqlPort: 2883 }));

/** Builds an OBProxy that serves all of these migrations, besides any clusters in `overrides.serves`. */
export function buildProxy(
  migrations: RequestSpec['migrations'],
  overrides: Partial<ProxySpec> = {},
): ProxySpec {
  const requestedClusters = migrations.flat().map(getClusterKey);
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

export function askForMoveOut(story: Story): Story {
  return story.record({
    type: 'proxy-move-out-requested',
    proxies: story.spec.proxies?.map(({ name }) => name) ?? [],
    migrations: [...story.spec.migrations.keys()],
    until: '2026-11-02T23:00:00.000Z',
  });
}

/** Ends the wait: the OBProxies are in no OCP, and their clusters are still in the source. */
export function seeProxiesGone(story: Story): Story {
  return checkProxies(story.record({ type: 'proxies-left' }), 'hz', []);
}

/** Finds the clusters in the target, with this many servers of each OBProxy. */
export function seeProxyTakeover(story: Story, serverCount = SERVERS.length): Story {
  const servers = SERVERS.slice(0, serverCount).map((server) => ({
    ...server,
    ocp: 'sh',
    status: 'RUNNING',
  }));
  return checkProxies(story, 'sh', servers);
}

function checkProxies(story: Story, ocp: string, servers: ProxyCheck['servers']): Story {
  for (const { name, serves } of story.spec.proxies ?? []) {
    const check = {
      isInSource: false,
      hasLeft: true,
      servers,
      clusters: serves.map((key) => ({ ocp, key })),
    };
    story.add({ type: 'proxy-checked', proxy: name, check }, 'moveout');
  }
  return story;
}
