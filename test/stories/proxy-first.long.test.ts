/**
 * What can happen before, during and after the wait for the move-out of an OBProxy.
 * `proxy-first.test.ts` describes the setup.
 */

import { describe, expect, it } from 'vitest';
import { rejectCall } from '../support/stories/ocp-variation.ts';
import { breakOcp, ONE_OF_EACH, type StoryDriver, waitAndExpect } from '../support/stories/story.ts';
import { MINUTE } from '../support/system/virtual-time.ts';
import { listAddresses } from '../support/world/inventory.ts';
import { expectWait, requestAndWait, runWithProxyOnSharedHost, THREE_CLUSTERS } from './proxy-first-steps.ts';
import {
  addProxy,
  addProxyServer,
  COUPONS,
  confirmProxy,
  getProxyFollowUps,
  LOGISTICS,
  PROXY_NAME,
  takeOverProxy,
  tryProxyConfirmation,
} from './proxy-steps.ts';

/** Moves the OBProxy out when asked, and has the target reject the first takeover. */
async function stallWhileOut(story: StoryDriver): Promise<void> {
  story.vary({ 'sh .*takeOver': rejectCall });
  await requestAndWait(story);
  await story.hz.moveProxiesOut([PROXY_NAME]);
  await waitAndExpect(story, ['rejected', 'open']);
  await story.repair();
}

/** Expects a single failed precheck of a cluster. Unless OCP names the cause, that tries each of three hosts once. */
function expectOneFailedPrecheck({ world }: StoryDriver, key: string): void {
  const calls = world.journal
    .list('write')
    .filter(({ call, cluster }) => call === 'takeOverPreCheck' && cluster === key);

  expect(calls).toMatchObject(listAddresses(key).map((address) => ({ body: { address } })));
}

describe('the request for the move-out', () => {
  it('comes only after the approval and the start time', () =>
    runWithProxyOnSharedHost({}, async (story) => {
      await story.submit({ startsInMinutes: 10 });
      await story.waitMinutes(4);
      await story.click('approve');
      await story.waitMinutes(4);
      expect(story.getRequest().departingProxies).toEqual([]);

      await story.waitMinutes(2);
      await expectWait(story);
    }));

  it('does not come while a later cluster has a wrong password, whose precheck is not repeated', () =>
    runWithProxyOnSharedHost({}, async (story) => {
      await story.submit();
      await story.cause({ do: 'change', change: 'password', cluster: LOGISTICS });
      await story.click('approve');
      await waitAndExpect(story, ['blocked', 'blocked'], { minutes: 15 });

      // More logins could lock the account, so not even a restart repeats them.
      await story.restart();
      await story.waitMinutes(15);
      expect(story.getRequest().departingProxies).toEqual([]);
      expectOneFailedPrecheck(story, LOGISTICS);

      // The click enters the new password.
      await story.click('retry-blocked');
      await expectWait(story);
    }));

  it('never comes if one migration of the group stays blocked, so that only the cluster outside it migrates', () =>
    runWithProxyOnSharedHost(THREE_CLUSTERS, async (story) => {
      await story.submit();
      await story.cause({ do: 'change', change: 'password', cluster: COUPONS });
      await story.click('approve');

      await waitAndExpect(story, ['not-migrated', 'migrated', 'not-migrated'], { minutes: 130 });
      expect(story.getRequest().departingProxies).toEqual([]);
      expectOneFailedPrecheck(story, COUPONS);
    }));

  it('comes without a click once the blocker has gone', () =>
    runWithProxyOnSharedHost({}, async (story) => {
      await story.submit();
      // The source reports its clusters as busy, which blocks their move-out.
      await story.cause(breakOcp('hz', 'busy'));
      await story.click('approve');
      await waitAndExpect(story, ['blocked', 'blocked']);

      await story.repair();
      await story.waitMinutes(10);
      await expectWait(story);
      expect(story.listStates()).toEqual(['open', 'open']);
    }));

  it('does not come after a pause during the checks', () =>
    runWithProxyOnSharedHost({ durations: { precheckMs: 40_000 } }, async (story) => {
      // The two prechecks take 80 seconds, so the click comes during the second.
      await story.request();
      await story.waitMinutes(1);
      await story.click('pause');

      await story.waitMinutes(3);
      expect(story.getRequest().departingProxies).toEqual([]);
    }));

  it('names one group at a time, whose migrations run consecutively', () =>
    runWithProxyOnSharedHost(THREE_CLUSTERS, async (story) => {
      await addProxy(story, { name: 'second', serves: ['payments'] });
      await requestAndWait(story);

      await story.hz.moveProxiesOut([PROXY_NAME]);
      await waitAndExpect(story, ['migrated', 'open', 'migrated']);
      await expectWait(story, 'second');
      expect(getProxyFollowUps(story)).toEqual({ odp: 'due', second: 'waiting' });

      await story.hz.moveProxiesOut(['second']);
      await waitAndExpect(story, ['migrated', 'migrated', 'migrated']);
    }));

  it('does not name a second group while the first is blocked with its OBProxy out', () =>
    runWithProxyOnSharedHost(THREE_CLUSTERS, async (story) => {
      await addProxy(story, { name: 'second', serves: ['payments'] });
      await requestAndWait(story);

      // `logistics` is blocked by its new password, and `payments` must wait for it.
      await story.cause({ do: 'change', change: 'password', cluster: LOGISTICS });
      await story.hz.moveProxiesOut([PROXY_NAME]);
      await waitAndExpect(story, ['migrated', 'blocked', 'blocked']);
      expect(story.getRequest().departingProxies).toEqual([PROXY_NAME]);
      expect(getProxyFollowUps(story)).toEqual({ odp: 'waiting' });

      await story.click('retry-blocked');
      await waitAndExpect(story, ['migrated', 'open', 'migrated']);
      await expectWait(story, 'second');
    }));
});

describe('the wait for the move-out', () => {
  it('runs no precheck, does not page, and keeps its deadline across a restart', () =>
    runWithProxyOnSharedHost({}, async (story) => {
      await requestAndWait(story);
      const { proxyWait } = story.getStatus();
      const precheckCount = story.countWrites('takeOverPreCheck');

      // This ends a few minutes before the deadline.
      await story.restart();
      await story.waitMinutes(110);
      expect(story.getStatus()).toMatchObject({ proxyWait, problems: [] });
      expect(story.countWrites('takeOverPreCheck')).toBe(precheckCount);
      expect(await story.isHealthy()).toBe(true);
    }));

  it.each([{ list: 'proxies' }, { list: 'hosts' }] as const)(
    'does not take an unreadable list of $list for a move-out',
    ({ list }) =>
      runWithProxyOnSharedHost({}, async (story) => {
        await requestAndWait(story);
        await story.cause(breakOcp('hz', 'error-500', list));
        await story.hz.moveProxiesOut([PROXY_NAME]);
        await story.waitMinutes(12);
        expect(story.listOperations()).toEqual([]);
        expect(getProxyFollowUps(story)).toEqual({ odp: 'waiting' });

        await story.repair();
        await waitAndExpect(story, ['migrated', 'migrated']);
      }),
  );

  it('goes on when the OBProxy gains a server', () =>
    runWithProxyOnSharedHost({}, async (story) => {
      await requestAndWait(story);
      await addProxyServer(story);
      await story.waitMinutes(2);
      await expectWait(story);

      await story.hz.moveProxiesOut([PROXY_NAME]);
      await waitAndExpect(story, ['migrated', 'migrated']);
    }));

  it('begins again after an outage of the source', () =>
    runWithProxyOnSharedHost({}, async (story) => {
      await requestAndWait(story);
      await story.cause(breakOcp('hz', 'refused'));

      // The group is blocked by now, so no one should move the OBProxy out.
      await story.waitMinutes(12);
      expect(story.getStatus().proxyWait).toBeUndefined();

      await story.repair();
      await waitAndExpect(story, ['open', 'open']);
      await expectWait(story);
    }));

  it('ends only its group at the deadline, and leaves a follow-up for a user to confirm', () =>
    runWithProxyOnSharedHost(THREE_CLUSTERS, async (story) => {
      await requestAndWait(story);

      await waitAndExpect(story, ['not-migrated', 'migrated', 'not-migrated'], { minutes: 125 });
      const { clusters, proxyWait } = story.getStatus();
      expect(clusters.map(({ reason }) => reason?.cause?.code)).toEqual([
        'proxy-not-moved',
        undefined,
        'proxy-not-moved',
      ]);
      expect(proxyWait).toBeUndefined();
      expect(getProxyFollowUps(story)).toEqual({ odp: 'due' });

      await confirmProxy(story);
    }));

  it('accepts a move-out in time that Moveout sees only after the deadline', () =>
    runWithProxyOnSharedHost({}, async (story) => {
      await requestAndWait(story);

      // The OBProxy leaves two minutes before the deadline, and Moveout is down until two minutes after it.
      await story.waitMinutes(117);
      await story.hz.moveProxiesOut([PROXY_NAME]);
      await story.restart(4 * MINUTE);

      await waitAndExpect(story, ['migrated', 'migrated']);
    }));

  it('ends with the off-peak hours, and begins again the next night', () =>
    runWithProxyOnSharedHost({ calendar: 'off-peak-ends' }, async (story) => {
      // The off-peak hours are 22:00 to 00:30, and no migration starts in their last 30 minutes.
      await story.request();
      await story.waitMinutes(0.5);
      // So the wait ends at midnight, one minute after it began.
      expect(story.getStatus().proxyWait?.until).toBe('2026-11-03T00:00:00.000Z');

      await story.waitMinutes(2);
      expect(story.getStatus()).toMatchObject({ phase: 'scheduled', proxyWait: undefined });
      expect(getProxyFollowUps(story)).toEqual({ odp: 'waiting' });

      await story.waitHours(22);
      await expectWait(story);
    }));

  it('ends with a pause, and begins again after Resume', () =>
    runWithProxyOnSharedHost({}, async (story) => {
      await requestAndWait(story);
      await story.click('pause');
      await story.waitHours(3);
      expect(story.getStatus()).toMatchObject({ phase: 'paused', proxyWait: undefined });
      expect(getProxyFollowUps(story)).toEqual({ odp: 'waiting' });

      await story.click('resume');
      await expectWait(story);
    }));

  it('ends with a cancellation, which withdraws the request and leaves the follow-up', () =>
    runWithProxyOnSharedHost({}, async (story) => {
      await requestAndWait(story);
      await story.click('cancel');
      await story.waitMinutes(5);
      expect(story.getStatus()).toMatchObject({ phase: 'canceled', proxyWait: undefined });
      expect(story.listMentions('proxy-withdrawal')).toHaveLength(1);

      // The requester may have been in the console already.
      expect(getProxyFollowUps(story)).toEqual({ odp: 'due' });
      expect(await story.isHealthy()).toBe(true);

      await confirmProxy(story);
      await story.waitMinutes(2);
      expect(story.isArchived()).toBe(true);
    }));
});

describe('while the OBProxy is out', () => {
  it('its follow-up cannot be closed during a stall, and Retry continues the group', () =>
    runWithProxyOnSharedHost({}, async (story) => {
      await stallWhileOut(story);
      expect(await tryProxyConfirmation(story)).toBe('action-unavailable');
      expect(getProxyFollowUps(story)).toEqual({ odp: 'waiting' });

      await story.click('retry');
      await waitAndExpect(story, ['migrated', 'migrated']);
      await confirmProxy(story);
    }));

  it('a rollback keeps the follow-up, and Moveout asks again if the source has taken the OBProxy back', () =>
    runWithProxyOnSharedHost({}, async (story) => {
      await stallWhileOut(story);
      await story.click('roll-back');
      await waitAndExpect(story, ['rolled-back', 'open']);
      expect(getProxyFollowUps(story)).toEqual({ odp: 'waiting' });

      await takeOverProxy(story, 'hz');
      await story.click('resume');
      await expectWait(story);
    }));

  it('its follow-up waits for its second cluster, until a cancellation ends that migration', () =>
    runWithProxyOnSharedHost({}, async (story) => {
      await requestAndWait(story, { hasCanary: true });
      await story.hz.moveProxiesOut([PROXY_NAME]);
      await waitAndExpect(story, ['migrated', 'open']);

      // The action itself is available, for the canary's own follow-ups.
      expect(story.listFollowUps()).toContain('credential-import');
      expect(await tryProxyConfirmation(story)).toBe('action-unavailable');

      await story.click('cancel');
      expect(getProxyFollowUps(story)).toEqual({ odp: 'due' });
      expect(await story.isHealthy()).toBe(true);
    }));

  it('a restart repeats no operation, and keeps the follow-up', () =>
    runWithProxyOnSharedHost({}, async (story) => {
      await requestAndWait(story);
      story.on('moved-out', { do: 'restart', seconds: 60 });
      await story.hz.moveProxiesOut([PROXY_NAME]);

      await waitAndExpect(story, ['migrated', 'migrated'], { minutes: 6 });
      expect(story.listOperations()).toEqual([...ONE_OF_EACH, ...ONE_OF_EACH]);
      expect(getProxyFollowUps(story)).toEqual({ odp: 'due' });
    }));

  it('the source can be removed from the settings before the confirmation', () =>
    runWithProxyOnSharedHost({}, async (story) => {
      await requestAndWait(story);
      await story.hz.moveProxiesOut([PROXY_NAME]);
      await waitAndExpect(story, ['migrated', 'migrated']);
      await story.cause({ do: 'remove-ocp', ocp: 'hz' });
      await story.waitMinutes(2);

      await confirmProxy(story);
    }));

  // Without a target, only a V4.3.3 source needs this order.
  it('a request without a target ends with the same follow-up', () =>
    runWithProxyOnSharedHost({ sourceVersion: '4.3.3' }, async (story) => {
      await requestAndWait(story, { hasNoTarget: true });
      await story.hz.moveProxiesOut([PROXY_NAME]);
      await waitAndExpect(story, ['moved-out', 'moved-out']);
      expect(await story.isHealthy()).toBe(true);

      await confirmProxy(story);
    }));
});
