/** Steps that the stories about OBProxies share. */

import { assert, expect } from 'vitest';
import { getClusterKey } from '../../src/domain/cluster/cluster.ts';
import { isDue } from '../../src/domain/follow-up/follow-up.ts';
import { isAboutProxy } from '../../src/domain/status/proxy-status.ts';
import type { StoryDriver, StorySetup } from '../support/stories/story.ts';
import { getEndpoint } from '../support/world/inventory.ts';
import { MIGRATIONS, type RequestSetup } from '../support/world/scenario.ts';
import { REQUESTER } from '../support/world/slack.ts';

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

/** Takes over the OBProxy that has moved out last, in an OCP's console. */
export async function takeOverProxy(story: StoryDriver, ocp: 'hz' | 'sh'): Promise<void> {
  const proxy = story.hz.state().releasedProxies.at(-1);
  assert(proxy !== undefined, 'No OBProxy has moved out.');

  await story[ocp].takeOverProxy(proxy);
}

/** Gives each OBProxy in the source a second server. */
export async function addProxyServer(story: StoryDriver): Promise<void> {
  await story.hz.updateState((state) => ({
    ...state,
    proxyClusters: state.proxyClusters.map((proxy) => ({
      ...proxy,
      obproxies: [
        ...(proxy.obproxies ?? []),
        { ip: `10.20.99.${proxy.id}`, sqlPort: 2883, status: 'RUNNING' },
      ],
    })),
  }));
}

/** Returns the open follow-ups by OBProxy name. One is `waiting` until its clusters' migrations have ended. */
export function getProxyFollowUps(story: StoryDriver, id?: string): Record<string, 'waiting' | 'due'> {
  const followUps = story.getStatus(id).followUps.filter(isAboutProxy);
  return Object.fromEntries(
    followUps.map((followUp) => [followUp.proxy, isDue(followUp) ? 'due' : 'waiting']),
  );
}

/** Tries to close the OBProxy's follow-up without a reason, and returns the denial. */
export async function tryProxyConfirmation(story: StoryDriver, id = story.getRequest().id) {
  const followUps = [{ kind: 'obproxy-move', proxy: PROXY_NAME }] as const;
  const action = { kind: 'close-follow-ups', versionToken: '', followUps } as const;
  return (await story.getEngine().handleAction(id, REQUESTER, action)).denial;
}

/** Closes the OBProxy's follow-up. Fails unless Moveout accepts that. */
export async function confirmProxy(story: StoryDriver, id?: string): Promise<void> {
  expect(await tryProxyConfirmation(story, id)).toBeUndefined();
  expect(getProxyFollowUps(story, id)).not.toHaveProperty(PROXY_NAME);
}

/** Lists the keys of the clusters whose addresses the source retains. */
export function listRetainedClusters(story: StoryDriver): string[] {
  return story.hz
    .state()
    .clusters.filter(({ status }) => status === 'MOVED_OUT')
    .map(getClusterKey)
    .sort();
}
