/**
 * An OBProxy that a user must move out before its clusters, because it shares a host with one, or the source is V4.3.3.
 *
 * These stories begin at 23:59, and migrate `coupons` and `logistics` from OCP hz to OCP sh. They share the OBProxy,
 * and so form a group.
 *
 * Moveout asks for the move-out once the whole group has passed its checks, and waits two hours for it. A blocked
 * migration is tried again every ten minutes, and also ends after two hours.
 */

import { describe, expect, it } from 'vitest';
import { confirmImportAndBackups, type StorySetup, waitAndExpect } from '../support/stories/story.ts';
import { getEndpoint } from '../support/world/inventory.ts';
import { REQUESTER } from '../support/world/slack.ts';
import { requestAndWait, runWithProxyOnSharedHost, THREE_CLUSTERS } from './proxy-first-steps.ts';
import {
  addProxy,
  COUPONS,
  confirmProxy,
  getProxyFollowUps,
  LOGISTICS,
  listRetainedClusters,
  PROXY_NAME,
  takeOverProxy,
} from './proxy-steps.ts';

describe('a group', () => {
  it.each<{ version: string; setup: StorySetup }>([
    { version: 'V4.3.5', setup: {} },
    { version: 'V4.3.3', setup: { sourceVersion: '4.3.3' } },
  ])(
    'continues once the OBProxy has left $version, deletes its host, and ends with a confirmation',
    ({ setup }) =>
      runWithProxyOnSharedHost(setup, async (story) => {
        await requestAndWait(story);
        expect(story.listOperations()).toEqual([]);
        expect(story.listMentions('proxy-move-out')).toHaveLength(1);

        await story.hz.moveProxiesOut([PROXY_NAME]);
        await story.waitMinutes(1);
        expect(story.listOperations()).toContain('hz moveOut');

        await waitAndExpect(story, ['migrated', 'migrated']);

        // The shared host is deleted too. The source retains no address, because no OBProxy is left to ask for it.
        const addresses = story.hz.state().hosts.map(({ innerIpAddress }) => innerIpAddress);
        expect(addresses).not.toContain(getEndpoint(COUPONS).address);
        expect(listRetainedClusters(story)).toEqual([]);

        // The OBProxy is in no OCP, as planned.
        await confirmImportAndBackups(story);
        expect(getProxyFollowUps(story)).toEqual({ odp: 'due' });
        expect(await story.isHealthy()).toBe(true);
        expect(await story.fetchVerdict()).toBe('no');

        await takeOverProxy(story, 'sh');
        await confirmProxy(story);
        await story.waitMinutes(2);
        expect(story.isArchived()).toBe(true);
        expect(await story.fetchVerdict()).toBe('one-cluster-left');
      }),
  );

  it('opens the follow-up without asking if the OBProxy has left before its turn', () =>
    runWithProxyOnSharedHost({}, async (story) => {
      await story.submit();
      await story.cause({ do: 'change', change: 'password', cluster: COUPONS });
      await story.cause({ do: 'change', change: 'password', cluster: LOGISTICS });
      await story.hz.moveProxiesOut([PROXY_NAME]);
      await story.click('approve');

      // The new passwords keep both clusters in the source, so only the OBProxy's absence can have opened it.
      await waitAndExpect(story, ['blocked', 'blocked']);
      expect(getProxyFollowUps(story)).toEqual({ odp: 'waiting' });

      await story.click('retry-blocked');
      await waitAndExpect(story, ['migrated', 'migrated']);
      expect(getProxyFollowUps(story)).toEqual({ odp: 'due' });
      expect(story.listMentions('proxy-move-out')).toEqual([]);
    }));

  it('mentions the requester once when it ends, although the request goes on', () =>
    runWithProxyOnSharedHost(THREE_CLUSTERS, async (story) => {
      const listTurns = () => story.listMentions('event').filter(({ text }) => text.includes(PROXY_NAME));
      await addProxy(story, { name: 'second', serves: ['payments'] });
      await requestAndWait(story);
      expect(listTurns()).toEqual([]);

      await story.hz.moveProxiesOut([PROXY_NAME]);
      await waitAndExpect(story, ['migrated', 'open', 'migrated']);
      await story.restart();
      expect(listTurns()).toMatchObject([{ notified: [REQUESTER] }]);
    }));
});
