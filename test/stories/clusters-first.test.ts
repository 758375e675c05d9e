/** Clusters that leave before their OBProxy, while the source retains their addresses. */

import { expect, it } from 'vitest';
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
  PROXY,
  TWO_CLUSTERS,
  takeOverProxy,
} from './proxy-steps.ts';

function runWithProxy(script: (story: StoryDriver) => Promise<void>): Promise<void> {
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
  await story.hz.moveProxiesOut([PROXY]);
  await story.checkFollowUps();
  await story.waitMinutes(3);
}

it('migrates unattended, and archives the request after a takeover under another name', () =>
  runWithProxy(async (story) => {
    await migrateClusters(story);
    expect(listRetainedClusters(story)).toEqual([COUPONS, LOGISTICS]);
    expect(story.listFollowUps()).toEqual(['obproxy-left-behind']);
    expect(await story.isHealthy()).toBe(true);
    expect(await story.fetchVerdict()).toBe('no');

    await story.hz.moveProxiesOut([PROXY]);
    await takeOverProxy(story, 'sh', 'renamed');
    await story.waitHours(1);
    expect(story.isArchived()).toBe(true);
    expect(await story.fetchVerdict()).toBe('one-cluster-left');
  }));

it('pages for an OBProxy in no OCP across a restart, tells everyone in the morning, and locks no cluster', () =>
  runWithProxy(async (story) => {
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

it('pages for an OBProxy that moves out during a stall, until the migration continues', () =>
  runWithProxy(async (story) => {
    await stallOnRejectedTakeover(story);
    expect(listProxyFollowUps(story)).toEqual(['obproxy-left-behind']);

    await moveProxyOut(story);
    expect(isProxyPaging(story)).toBe(true);

    await story.click('retry');
    expect(listProxyFollowUps(story)).toEqual(['obproxy-out']);
    await waitAndExpect(story, ['migrated', 'migrated']);
  }));

it('notices an OBProxy that moved out just before an unapproved request was canceled', () =>
  runWithProxy(async (story) => {
    await story.submit();
    await story.waitMinutes(1);
    await story.hz.moveProxiesOut([PROXY]);
    await story.click('cancel');
    await story.waitMinutes(3);
    expect(isProxyPaging(story)).toBe(true);

    await takeOverProxy(story, 'hz');
    expect(story.isArchived()).toBe(true);
  }));

it('names the cluster that a second request must move, and closes the follow-ups of both', () =>
  runWithProxy(async (story) => {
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

it('asks nothing for an OBProxy whose cluster was rolled back', () =>
  runWithProxy(async (story) => {
    await stallOnRejectedTakeover(story);
    await story.click('roll-back');
    await waitAndExpect(story, ['rolled-back', 'open']);
    expect(listProxyFollowUps(story)).toEqual([]);
  }));

it('sees the takeover after the source was shut down', () =>
  runWithProxy(async (story) => {
    await migrateClusters(story);
    await moveProxyOut(story);
    await story.cause(breakOcp('hz', 'refused'));
    await story.restart();

    await takeOverProxy(story, 'sh');
    expect(story.listFollowUps()).toEqual([]);
  }));

it('keeps the last result if the source is shut down with the OBProxy, until a user closes it', () =>
  runWithProxy(async (story) => {
    await migrateClusters(story);
    await story.cause(breakOcp('hz', 'refused'));
    await story.waitHours(2);
    expect(story.listFollowUps()).toEqual(['obproxy-left-behind']);

    await story.closeFollowUps('obproxy-left-behind');
    await story.waitMinutes(2);
    expect(story.isArchived()).toBe(true);
  }));

it('does not wait for an OBProxy on a shared host without a target, and never pages for it', () =>
  runStory(TWO_CLUSTERS, async (story) => {
    await addProxy(story, { onHostOf: COUPONS });
    await story.request({ hasNoTarget: true });
    await waitAndExpect(story, ['moved-out', 'moved-out']);
    expect(listProxyFollowUps(story)).toEqual(['obproxy-left-behind']);

    await moveProxyOut(story);
    expect(listProxyFollowUps(story)).toEqual(['obproxy-out']);
    expect(await story.isHealthy()).toBe(true);
  }));

it('repeats a final check that could not read the source', () =>
  runWithProxy(async (story) => {
    await stallOnRejectedTakeover(story);
    await story.click('roll-back');
    await waitAndExpect(story, ['rolled-back', 'open']);
    await story.cause(breakOcp('hz', 'error-500', 'proxies'));
    await story.hz.moveProxiesOut([PROXY]);
    await story.click('cancel');
    await story.waitMinutes(5);

    await story.repair();
    await story.waitMinutes(4);
    expect(isProxyPaging(story)).toBe(true);
  }));

it('repeats a final check whose confirming read has failed', () =>
  runWithProxy(async (story) => {
    await story.submit();
    await story.waitMinutes(1);
    await story.hz.moveProxiesOut([PROXY]);
    await story.click('cancel');
    await story.waitMinutes(0.25);
    await story.cause(breakOcp('hz', 'error-500', 'proxies'));
    await story.waitMinutes(5);

    await story.repair();
    await story.waitMinutes(4);
    expect(isProxyPaging(story)).toBe(true);
  }));
