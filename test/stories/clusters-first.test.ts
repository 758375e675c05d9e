/**
 * Clusters that leave before their OBProxy, while the source retains their addresses.
 *
 * Stories run in virtual time, and migrate `coupons` and `logistics` from OCP hz to OCP sh. One OBProxy serves both.
 * `waitAndExpect` waits four minutes, and compares each migration's state. `open` is waiting or running.
 *
 * The OBProxy's follow-up is `obproxy-left-behind` while it is still in the source, and `obproxy-out` while it is in no
 * OCP. That becomes `obproxy-unmanaged`, which pages, once a request with a target has stalled or ended.
 * The verdict says whether hz can be shut down. `one-cluster-left` means yes, except for its own metadata cluster.
 * `obproxy-left-behind` opens once one of its clusters has left. Stories begin at 23:59, and open follow-ups are
 * reported at 09:00. An ended request without any is archived.
 *
 * `stallOnRejectedTakeover` requests a migration whose takeover sh rejects. Afterward, sh works again, but the cluster
 * stays unmanaged until someone acts. `confirmImportAndBackups` closes `credential-import`, `backup-check` and
 * `first-backup`. `takeOverProxy` takes the OBProxy over in a console, and waits two minutes. `isHealthy` is false
 * while something pages. `restart` keeps Moveout down (a minute by default), and then lets it run for a minute.
 * `listMentions` has the replies that mention the requester.
 */

import { describe, expect, it } from 'vitest';
import { listLockKeys } from '../../src/domain/request/cluster-locks.ts';
import {
  breakOcp,
  confirmImportAndBackups,
  runStory,
  type StoryDriver,
  stallOnRejectedTakeover,
  waitAndExpect,
} from '../support/stories/story.ts';
import { ADMIN, APPROVER } from '../support/world/slack.ts';
import {
  addProxy,
  COUPONS,
  isProxyPaging,
  LOGISTICS,
  listProxyFollowUps,
  listRetainedClusters,
  PROXY_NAME,
  TWO_CLUSTERS,
  takeOverProxy,
} from './proxy-steps.ts';

function runWithProxyOnOwnHosts(script: (story: StoryDriver) => Promise<void>): Promise<void> {
  return runStory(TWO_CLUSTERS, async (story) => {
    await addProxy(story);
    await script(story);
  });
}

/** Migrates both clusters, and closes their own follow-ups. */
async function migrateClusters(story: StoryDriver): Promise<void> {
  await story.request();
  await waitAndExpect(story, ['migrated', 'migrated']);
  await confirmImportAndBackups(story);
}

/** Moves the OBProxy out, and waits until the next check has been confirmed. */
async function moveProxyOut(story: StoryDriver): Promise<void> {
  await story.hz.moveProxiesOut([PROXY_NAME]);
  await story.checkFollowUps();
  await story.waitMinutes(3);
}

describe('an OBProxy that stays in the source', () => {
  it('lets its clusters migrate unattended, and its takeover under another name archives the request', () =>
    runWithProxyOnOwnHosts(async (story) => {
      await migrateClusters(story);
      // The source keeps both addresses for the OBProxy, and so cannot be shut down. That pages no one.
      expect(listRetainedClusters(story)).toEqual([COUPONS, LOGISTICS]);
      expect(story.listFollowUps()).toEqual(['obproxy-left-behind']);
      expect(await story.isHealthy()).toBe(true);
      expect(await story.fetchVerdict()).toBe('no');

      // An OBProxy that was left behind is checked hourly, and recognized by the addresses of its servers.
      await story.hz.moveProxiesOut([PROXY_NAME]);
      await takeOverProxy(story, 'sh', 'renamed');
      await story.waitHours(1);
      expect(story.isArchived()).toBe(true);
      expect(await story.fetchVerdict()).toBe('one-cluster-left');
    }));

  it('names the cluster that a second request must move, and its takeover closes the follow-ups of both', () =>
    runWithProxyOnOwnHosts(async (story) => {
      const first = await story.request({ migrations: ['coupons'] });
      await waitAndExpect(story, ['migrated']);
      expect(story.getStatus().proxies).toMatchObject([{ clustersInSource: [LOGISTICS] }]);

      const second = await story.request({ migrations: ['logistics'] });
      await waitAndExpect(story, ['migrated']);
      await moveProxyOut(story);
      for (const id of [first, second]) {
        expect(story.getStatus(id).proxies).toMatchObject([{ clustersInSource: [] }]);
        expect(listProxyFollowUps(story, id)).toEqual(['obproxy-unmanaged']);
      }

      await takeOverProxy(story, 'sh');
      expect(listProxyFollowUps(story, first)).toEqual([]);
      expect(listProxyFollowUps(story, second)).toEqual([]);
    }));

  // A rollback pauses the request, so `logistics` stays in the source too.
  it('has no follow-up once the only cluster that had left is rolled back', () =>
    runWithProxyOnOwnHosts(async (story) => {
      await stallOnRejectedTakeover(story);

      await story.click('roll-back');

      await waitAndExpect(story, ['rolled-back', 'open']);
      expect(listProxyFollowUps(story)).toEqual([]);
    }));

  it('keeps its last result if the source is shut down, until a user closes the follow-up', () =>
    runWithProxyOnOwnHosts(async (story) => {
      await migrateClusters(story);
      await story.cause(breakOcp('hz', 'refused'));
      await story.waitHours(2);
      expect(story.listFollowUps()).toEqual(['obproxy-left-behind']);

      await story.closeFollowUps('obproxy-left-behind');
      await story.waitMinutes(2);
      expect(story.isArchived()).toBe(true);
    }));

  // A shared host would make the OBProxy move first only in a request with a target.
  it('is not waited for without a target, even on a shared host, and never pages', () =>
    runStory(TWO_CLUSTERS, async (story) => {
      await addProxy(story, { onHostOf: COUPONS });
      await story.request({ hasNoTarget: true });
      await waitAndExpect(story, ['moved-out', 'moved-out']);
      expect(listProxyFollowUps(story)).toEqual(['obproxy-left-behind']);

      await moveProxyOut(story);
      expect(listProxyFollowUps(story)).toEqual(['obproxy-out']);
      expect(await story.isHealthy()).toBe(true);
    }));
});

describe('an OBProxy that is in no OCP', () => {
  it('pages across a restart, is reported to everyone in the morning, and locks no cluster', () =>
    runWithProxyOnOwnHosts(async (story) => {
      await migrateClusters(story);
      await moveProxyOut(story);
      await story.restart();
      expect(story.listFollowUps()).toEqual(['obproxy-unmanaged']);
      expect(story.getStatus().severity).toBe('critical');
      expect(listLockKeys(story.getRequest())).toEqual([]);

      await story.waitHours(24);
      expect(story.listMentions('daily-reminder')).toMatchObject([
        { notified: expect.arrayContaining([APPROVER, ADMIN]) },
      ]);
      expect(await story.isHealthy()).toBe(false);
      expect(await story.fetchVerdict()).toBe('no');

      await takeOverProxy(story, 'sh');
      expect(await story.isHealthy()).toBe(true);
    }));

  it('pages during a stall, until the migration continues', () =>
    runWithProxyOnOwnHosts(async (story) => {
      await stallOnRejectedTakeover(story);
      expect(listProxyFollowUps(story)).toEqual(['obproxy-left-behind']);

      await moveProxyOut(story);
      expect(isProxyPaging(story)).toBe(true);

      await story.click('retry');
      expect(listProxyFollowUps(story)).toEqual(['obproxy-out']);
      await waitAndExpect(story, ['migrated', 'migrated']);
    }));

  it('is seen to reach the target, even after the source was shut down', () =>
    runWithProxyOnOwnHosts(async (story) => {
      await migrateClusters(story);
      await moveProxyOut(story);
      await story.cause(breakOcp('hz', 'refused'));
      await story.restart();

      await takeOverProxy(story, 'sh');

      expect(story.listFollowUps()).toEqual([]);
    }));
});

describe('the final check of the OBProxy, when a request ends', () => {
  it('notices a move-out just before an unapproved request was canceled', () =>
    runWithProxyOnOwnHosts(async (story) => {
      await story.submit();
      await story.waitMinutes(1);
      await story.hz.moveProxiesOut([PROXY_NAME]);
      await story.click('cancel');
      await story.waitMinutes(3);
      expect(isProxyPaging(story)).toBe(true);

      // Its clusters never left, so it belongs in the source.
      await takeOverProxy(story, 'hz');
      expect(story.isArchived()).toBe(true);
    }));

  it('is repeated if it could not read the source, and a cluster had moved', () =>
    runWithProxyOnOwnHosts(async (story) => {
      await stallOnRejectedTakeover(story);
      await story.click('roll-back');
      await waitAndExpect(story, ['rolled-back', 'open']);

      // The OBProxy leaves unseen, and the request ends.
      await story.cause(breakOcp('hz', 'error-500', 'proxies'));
      await story.hz.moveProxiesOut([PROXY_NAME]);
      await story.click('cancel');
      await story.waitMinutes(5);

      await story.repair();
      await story.waitMinutes(4);
      expect(isProxyPaging(story)).toBe(true);
    }));

  it('is repeated if the read that should confirm a move-out has failed', () =>
    runWithProxyOnOwnHosts(async (story) => {
      await story.submit();
      await story.waitMinutes(1);
      await story.hz.moveProxiesOut([PROXY_NAME]);
      await story.click('cancel');

      // The first read comes at once. The source fails before the second, which is due a minute later.
      await story.waitMinutes(0.25);
      await story.cause(breakOcp('hz', 'error-500', 'proxies'));
      await story.waitMinutes(5);

      await story.repair();
      await story.waitMinutes(4);
      expect(isProxyPaging(story)).toBe(true);
    }));
});
