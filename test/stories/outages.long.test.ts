/**
 * Failures of the network, the storage and Moveout itself. None of them repeats an operation. An OCP that keeps failing
 * stalls a migration after five minutes, or two while its cluster is unmanaged.
 */

import { describe, expect, it, vi } from 'vitest';
import type { ProblemCode } from '../../src/domain/status/problem.ts';
import { breakOcp, runStory, UNTIL_REPAIRED, waitAndExpect } from '../support/stories/story.ts';
import { now, SECOND, sleep } from '../support/system/virtual-time.ts';
import type { Action, Milestone, OcpName } from '../support/world/scenario.ts';

describe('an operation whose outcome is unknown', () => {
  // Each failure comes after Moveout has stored its intent, and keeps the call from reaching OCP.
  it.each<{ title: string; milestone: Milestone; action: Action }>([
    {
      title: 'is resent only by an operator after a gateway error during the move-out',
      milestone: 'move-out-sent',
      action: breakOcp('hz', 'gateway', 'writes'),
    },
    {
      title: 'is resent only by an operator after a crash during the move-out',
      milestone: 'move-out-sent',
      action: { do: 'restart', seconds: 10 },
    },
    {
      title: 'is resent only by an operator after a gateway error during the takeover',
      milestone: 'takeover-sent',
      action: breakOcp('sh', 'gateway', 'writes'),
    },
    {
      title: 'is resent only by an operator after a crash during the takeover',
      milestone: 'takeover-sent',
      action: { do: 'restart', seconds: 10 },
    },
  ])('$title', ({ milestone, action }) =>
    runStory({}, async (story) => {
      story.on(milestone, action);
      await story.request();
      await story.waitMinutes(1);

      // Even with everything working again, Moveout only looks for a task.
      await story.repair();
      await waitAndExpect(story, ['outcome-unknown'], { minutes: 15 });

      await story.click('resend');
      await waitAndExpect(story, ['migrated']);
    }),
  );
});

describe('a lasting failure', () => {
  interface OutageCase {
    readonly title: string;
    readonly from: Milestone;
    readonly fault: Action;
    readonly problem: { readonly code: ProblemCode; readonly ocp?: OcpName };
  }

  it.each<OutageCase>([
    {
      title: 'of a source that refuses writes is an outage of that OCP',
      from: 'approved',
      fault: breakOcp('hz', 'refused', 'writes'),
      problem: { code: 'ocp-unreachable', ocp: 'hz' },
    },
    {
      title: 'of a target that throttles writes is an outage of that OCP',
      from: 'moved-out',
      fault: breakOcp('sh', 'throttled', 'writes'),
      problem: { code: 'ocp-unreachable', ocp: 'sh' },
    },
    {
      title: 'of a third OCP, which the checks before a move-out must read, is an outage of that OCP',
      from: 'approved',
      fault: breakOcp('bj', 'refused'),
      problem: { code: 'ocp-unreachable', ocp: 'bj' },
    },
    {
      title: 'of the disk before the start is a storage problem',
      from: 'approved',
      fault: { do: 'storage', mode: 'full', ...UNTIL_REPAIRED },
      problem: { code: 'storage-failed' },
    },
    {
      // The watchdog reports `no-progress` once a cluster has been unmanaged for two minutes with nothing happening.
      title: "of the disk while the cluster is unmanaged is the watchdog's more urgent problem",
      from: 'hosts-deleted',
      fault: { do: 'storage', mode: 'full', ...UNTIL_REPAIRED },
      problem: { code: 'no-progress' },
    },
    {
      // This bug makes each read of a task throw.
      title: "in Moveout's own code is an internal error",
      from: 'approved',
      fault: { do: 'bug', mode: 'engine', ...UNTIL_REPAIRED },
      problem: { code: 'internal-error' },
    },
  ])('$title, which alerts and then ends by itself', ({ from, fault, problem }) =>
    runStory({ hasThirdOcp: true, hasInternalErrors: fault.do === 'bug' }, async (story) => {
      story.on(from, fault);
      await story.request();
      await story.waitMinutes(10);
      expect(story.getStatus().problems).toMatchObject([problem]);
      expect(story.listMentions('alert')).not.toEqual([]);
      expect(story.listOperations()).not.toContain('sh takeOver');

      // A blocked migration is tried again only every ten minutes.
      await story.repair();
      await waitAndExpect(story, ['migrated'], { minutes: 15 });
      expect(story.listOperations()).toEqual(['hz moveOut', 'sh takeOver']);
      expect(story.getStatus().problems).toEqual([]);
    }),
  );
});

describe('an OCP that does not respond', () => {
  it('keeps the lists and the credential check of a command waiting for only five seconds', () =>
    runStory({}, async (story) => {
      const { fetchListings, hasSshCredential } = story.getEngine();
      await story.cause(breakOcp('sh', 'timeout'));
      const startedAt = now();

      const [hasCredential] = await Promise.all([hasSshCredential('sh'), fetchListings()]);

      expect(hasCredential).toBeUndefined();
      expect(now() - startedAt).toBeLessThan(6 * SECOND);
    }));
});

describe('a process without the lease', () => {
  it('calls no OCP although the start time passes, and continues once it has the lease again', () =>
    runStory({}, async (story) => {
      await story.request({ startsInMinutes: 2 });
      await story.waitMinutes(1);

      const isLeaseHeld = vi.spyOn(story.world.storage, 'isLeaseHeld').mockReturnValue(false);
      const listCalls = story.watchCalls(/./);
      await story.waitMinutes(3);
      expect(listCalls()).toEqual([]);

      isLeaseHeld.mockRestore();
      await waitAndExpect(story, ['migrated']);
    }));
});

// After a gap of more than 15 minutes, Moveout's data may be a restored backup.
describe('a long gap in the heartbeat', () => {
  it.each<[string, Action]>([
    ['Moveout was down for 16 minutes', { do: 'restart', seconds: 16 * 60 }],
    ['the clock has jumped by 20 minutes', { do: 'set-clock', bySeconds: 20 * 60 }],
  ])('pauses a scheduled request until Resume if %s', (_, action) =>
    runStory({}, async (story) => {
      await story.request({ startsInMinutes: 5 });
      await sleep(5 * SECOND);

      await story.cause(action);
      await story.waitMinutes(30);
      expect(story.getStatus().pause?.reason).toBe('downtime');
      expect(story.listOperations()).toEqual([]);

      await story.click('resume');
      await waitAndExpect(story, ['migrated']);
    }),
  );

  it('does not keep an unmanaged cluster from its takeover, but starts no other', () =>
    runStory({ clusters: ['payments', 'logistics'] }, async (story) => {
      story.on('moved-out', { do: 'restart', seconds: 60 * 60 });

      await story.request();

      await waitAndExpect(story, ['migrated', 'open'], { minutes: 75 });
    }));
});
