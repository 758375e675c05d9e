/** Failures of the network, the storage, Slack and Moveout itself. None of them repeats an operation. */

import { describe, expect, it, vi } from 'vitest';
import type { ProblemCode } from '../../src/domain/status/problem.ts';
import { breakOcp, ONE_OF_EACH, runStory, UNTIL_REPAIRED, waitAndExpect } from '../support/stories/story.ts';
import { now, SECOND, sleep } from '../support/system/virtual-time.ts';
import type { Action, Milestone } from '../support/world/scenario.ts';

describe.each([
  ['move-out-sent', 'hz'],
  ['takeover-sent', 'sh'],
] as const)('at %s', (milestone, ocp) => {
  it.each<[string, Action]>([
    ['a gateway error', breakOcp(ocp, 'gateway', 'writes')],
    ['a crash', { do: 'restart', seconds: 10 }],
  ])('leaves it to an operator to resend after %s', (_, action) =>
    runStory({}, async (story) => {
      story.on(milestone, action);
      await story.request();
      await story.waitMinutes(1);
      await story.repair();
      await waitAndExpect(story, ['outcome-unknown'], { minutes: 15 });
      await story.click('resend');
      await waitAndExpect(story, ['migrated']);
    }),
  );
});

it.each<[string, Milestone, Action, ProblemCode]>([
  ['the source refuses writes', 'approved', breakOcp('hz', 'refused', 'writes'), 'ocp-unreachable'],
  ['the target throttles writes', 'moved-out', breakOcp('sh', 'throttled', 'writes'), 'ocp-unreachable'],
  ['a third OCP is down', 'approved', breakOcp('bj', 'refused'), 'ocp-unreachable'],
  [
    'the disk is full at the start',
    'approved',
    { do: 'storage', mode: 'full', ...UNTIL_REPAIRED },
    'storage-failed',
  ],
  [
    'the disk is full after the move-out',
    'hosts-deleted',
    { do: 'storage', mode: 'full', ...UNTIL_REPAIRED },
    'no-progress',
  ],
  ['Moveout has a bug', 'approved', { do: 'bug', mode: 'engine', ...UNTIL_REPAIRED }, 'internal-error'],
])('alerts while %s, and then continues by itself', (_, milestone, fault, code) =>
  runStory({ hasThirdOcp: true, hasInternalErrors: fault.do === 'bug' }, async (story) => {
    story.on(milestone, fault);
    await story.request();
    await story.waitMinutes(10);
    expect(story.getStatus().problems).toMatchObject([
      fault.do === 'ocp' ? { code, ocp: fault.ocp } : { code },
    ]);
    expect(story.listMentions('alert')).not.toEqual([]);
    expect(story.listOperations()).not.toContain('sh takeOver');
    await story.repair();
    await waitAndExpect(story, ['migrated'], { minutes: 15 });
    expect([story.listOperations(), story.getStatus().problems]).toEqual([ONE_OF_EACH, []]);
  }),
);

it('keeps neither the lists nor the credential check waiting for an OCP that does not respond', () =>
  runStory({}, async (story) => {
    const { fetchListings, hasSshCredential } = story.getEngine();
    await story.cause(breakOcp('sh', 'timeout'));
    const since = now();
    const [hasCredential] = await Promise.all([hasSshCredential('sh'), fetchListings()]);
    expect(hasCredential).toBeUndefined();
    expect(now() - since).toBeLessThan(6 * SECOND);
  }));

it('calls no OCP without the lease, and continues once it has the lease again', () =>
  runStory({}, async (story) => {
    await story.request({ startsInMinutes: 2 });
    await story.waitMinutes(1);
    const isLeaseHeld = vi.spyOn(story.world.storage, 'isLeaseHeld').mockReturnValue(false);
    const since = now();
    await story.waitMinutes(3);
    expect(story.world.network.listCalls(since)).toEqual([]);
    isLeaseHeld.mockRestore();
    await waitAndExpect(story, ['migrated']);
  }));

it.each<[string, Action]>([
  ['Moveout was down for 16 minutes', { do: 'restart', seconds: 960 }],
  ['the clock jumps past the start', { do: 'set-clock', bySeconds: 1_200 }],
])('waits for Resume if %s', (_, action) =>
  runStory({}, async (story) => {
    await story.request({ startsInMinutes: 5 });
    await sleep(5 * SECOND);
    await story.cause(action);
    await story.waitMinutes(30);
    expect([story.getStatus().pause?.reason, story.listOperations()]).toEqual(['downtime', []]);
    await story.click('resume');
    await waitAndExpect(story, ['migrated']);
  }),
);

it('takes an unmanaged cluster over after downtime, and starts no other', () =>
  runStory({ clusters: ['payments', 'logistics'] }, async (story) => {
    story.on('moved-out', { do: 'restart', seconds: 3_600 });
    await story.request();
    await waitAndExpect(story, ['migrated', 'open'], { minutes: 75 });
  }));
