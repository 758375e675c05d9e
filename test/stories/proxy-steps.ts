/** Steps that the stories about OBProxies share. */

import { assert } from 'vitest';
import { getClusterKey } from '../../src/domain/cluster/cluster.ts';
import type { FollowUpKind } from '../../src/domain/events/follow-up-ref.ts';
import type { StoryDriver, StorySetup } from '../support/stories/story.ts';
import { getEndpoint } from '../support/world/inventory.ts';
import { MIGRATIONS, type RequestSetup } from '../support/world/scenario.ts';

export const PROXY_NAME = 'odp';
export const [COUPONS] = MIGRATIONS.coupons;
export const [LOGISTICS] = MIGRATIONS.logistics;
export const TWO_CLUSTERS = { clusters: ['coupons', 'logistics'] } satisfies StorySetup;

interface ProxySetup {
  readonly name?: string;
  readonly serves?: RequestSetup['migrations'];
  /** The key of the cluster on whose last host it runs. By default, it runs elsewhere. */
  readonly onHostOf?: string;
}

/** Adds an OBProxy with one server to the source. */
export async function addProxy(
  story: StoryDriver,
  { name = PROXY_NAME, serves = TWO_CLUSTERS.clusters, onHostOf }: ProxySetup = {},
): Promise<void> {
  const keys: string[] = serves.flatMap((migration) => MIGRATIONS[migration]);

  await story.hz.updateState((state) => {
    const id = state.proxyClusters.length + 1;
    const ip = onHostOf === undefined ? `10.20.98.${id}` : getEndpoint(onHostOf).address;
    const obLinks = state.clusters
      .filter((cluster) => keys.includes(getClusterKey(cluster)))
      .map((cluster) => ({ clusterName: cluster.name, obClusterId: cluster.obClusterId }));
    const proxy = {
      id,
      name,
      workMode: 'CONFIG_URL',
      obLinks,
      obproxies: [{ ip, sqlPort: 2883, status: 'RUNNING' }],
    };

    const hosts = state.hosts.map((host) => {
      if (host.innerIpAddress !== ip) return host;
      return { ...host, services: [...host.services, { type: 'OB_PROXY', name }] };
    });
    return { ...state, hosts, proxyClusters: [...state.proxyClusters, proxy] };
  });
}

/** Takes over the OBProxy that has moved out last, under this name, and waits two minutes. */
export async function takeOverProxy(story: StoryDriver, ocp: 'hz' | 'sh', name = PROXY_NAME): Promise<void> {
  const proxy = story.hz.state().releasedProxies.at(-1);
  assert(proxy !== undefined, 'No OBProxy has moved out.');

  await story[ocp].takeOverProxy({ ...proxy, name });
  await story.waitMinutes(2);
}

export function listProxyFollowUps(story: StoryDriver, id?: string): FollowUpKind[] {
  return story.listFollowUps(id).filter((kind) => kind.startsWith('obproxy-'));
}

/** Whether an OBProxy pages, regardless of what else does. */
export function isProxyPaging(story: StoryDriver): boolean {
  return story.getStatus().unapprovedResults.some(({ proxy }) => proxy !== undefined);
}

/** Lists the keys of the clusters whose addresses the source retains. */
export function listRetainedClusters(story: StoryDriver): string[] {
  return story.hz
    .state()
    .clusters.filter(({ status }) => status === 'MOVED_OUT')
    .map(getClusterKey)
    .sort();
}
