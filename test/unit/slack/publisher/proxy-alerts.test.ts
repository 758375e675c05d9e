/**
 * The thread's messages about an OBProxy with two servers, which must move out before its cluster `payments`. Each test
 * begins when Grace has approved Ada's request, and Moveout has just asked for the OBProxy's move-out.
 */
import { beforeEach, describe, expect, it } from 'vitest';
import { findHeadlineProblem } from '../../../../src/domain/status/severity.ts';
import { PROXY, PROXY_IN_NO_OCP, PROXY_IN_TARGET } from '../../../support/domain/proxies.ts';
import { ADA, EXAMPLE_SPEC, GRACE } from '../../../support/domain/requests.ts';
import { ExampleBuilder } from '../../../support/views/example-builder.ts';
import { createSnapshotView, MemoryThread, THREAD_ADMIN } from '../../../support/views/memory-thread.ts';
import {
  askForMoveOut,
  buildProxy,
  seeProxiesGone,
  seeProxyTakeover,
} from '../../../support/views/proxy-steps.ts';

// The replies that mention someone.
const MOVE_OUT = { topic: 'proxy-move-out', users: [ADA] };
const WITHDRAWAL = { topic: 'proxy-withdrawal', users: [ADA] };
/** The alert about an OBProxy that no OCP manages. */
const ALERT = { topic: 'unapproved-result', users: [ADA, GRACE, THREAD_ADMIN] };
const ALL_CLEAR = { topic: 'all-clear', users: [ADA, GRACE] };

let builder: ExampleBuilder;
let thread: MemoryThread;

beforeEach(async () => {
  builder = new ExampleBuilder({ ...EXAMPLE_SPEC, proxies: [buildProxy(EXAMPLE_SPEC.migrations)] }).approve();
  thread = new MemoryThread();
  await thread.sync(builder);
  askForMoveOut(builder);
});

/** Updates the thread, and lists the new replies whose first line mentions someone. */
async function publish(): Promise<{ topic: string | undefined; users: string[] }[]> {
  const previousCount = thread.posts.length;
  await thread.sync(builder);
  return thread.posts
    .slice(previousCount)
    .map(({ topic, text }) => ({
      topic: topic?.kind,
      users: text.split('\n')[0]?.match(/(?<=<@)\w+/g) ?? [],
    }))
    .filter(({ users }) => users.length > 0);
}

/** Counts the replies that still ask for a move-out. */
function countMoveOutMessages(): number {
  return thread.replies.filter(({ topic }) => topic?.kind === 'proxy-move-out').length;
}

describe('the request to move an OBProxy out', () => {
  it('mentions only the requester, and gets no reminder, even in the morning', async () => {
    expect(await publish()).toEqual([MOVE_OUT]);

    // The request was made at 21:00, so this is past the daily reminder at 09:00.
    builder.waitMinutes(13 * 60);
    expect(await publish()).toEqual([]);
  });

  it('is edited, without a mention, once the OBProxy is gone', async () => {
    await publish();
    builder.record({ type: 'proxies-left' });

    expect(await publish()).toEqual([]);
    expect(countMoveOutMessages()).toBe(0);
  });

  it.each<{ cause: string; interrupt: () => ExampleBuilder }>([
    { cause: 'a pause', interrupt: () => builder.pause() },
    { cause: 'a cancellation', interrupt: () => builder.cancel() },
    { cause: 'expiry', interrupt: () => builder.recordLifecycle({ type: 'closed', outcome: 'expired' }) },
    { cause: 'a failed check', interrupt: () => builder.stall({ reason: 'blocked' }) },
    {
      cause: 'the end of the window',
      interrupt: () => builder.record({ type: 'scheduled', until: '2026-11-03T22:00:00.000Z' }),
    },
  ])(
    'is withdrawn in a new reply after $cause, because an edit would notify no one',
    async ({ interrupt }) => {
      await publish();
      interrupt();

      expect(await publish()).toContainEqual(WITHDRAWAL);
      expect(countMoveOutMessages()).toBe(0);
    },
  );

  it('is withdrawn and made anew after a pause, even if the thread was not updated during it', async () => {
    await publish();
    askForMoveOut(builder.pause().resume());

    expect(await publish()).toEqual([WITHDRAWAL, MOVE_OUT]);
    expect(countMoveOutMessages()).toBe(1);
  });
});

describe('an OBProxy that is in no OCP', () => {
  it('alerts everyone once when the request ends, and gives the all-clear only when both servers are taken over', async () => {
    seeProxiesGone(builder).migrate();
    expect(await publish()).toEqual([ALERT]);

    seeProxyTakeover(builder, { serverCount: 1 });
    expect(await publish()).toEqual([]);

    seeProxyTakeover(builder, { serverCount: 2 });
    expect(await publish()).toEqual([ALL_CLEAR]);
  });

  it('alerts when its request stalls, gives no all-clear when that merely continues, and alerts again at the end', async () => {
    seeProxiesGone(builder).moveOut().stall({ reason: 'unreachable' });
    expect(await publish()).toContainEqual(ALERT);

    builder.chooseRecovery('retry');
    expect(await publish()).toEqual([]);
    builder.waitMinutes(2);
    expect(await publish()).toEqual([]);

    builder.takeOver().check().end('migrated');
    expect(await publish()).toEqual([ALERT]);
  });

  it('closes the alert without an all-clear when a user closes the follow-up, because nothing was taken over', async () => {
    seeProxiesGone(builder).migrate();
    await publish();
    builder.closeFollowUps({ reason: 'It is retired.' });

    expect(await publish()).toEqual([]);
    expect(thread.getCursor().alerts).toEqual({});
  });

  it('makes a blocked migration critical, and leaves the blockage in the headline, because that holds the takeover up', () => {
    seeProxiesGone(builder).stall({ reason: 'blocked' });
    const { status } = createSnapshotView(builder.request, builder);

    expect(status.severity).toBe('critical');
    // This is the code of a blocked migration.
    expect(findHeadlineProblem(status)?.code).toBe('preflight-failed');
  });

  it.each([
    { cause: 'the target cannot be read', proxy: PROXY, check: { ...PROXY_IN_NO_OCP, unreadOcps: ['sh'] } },
    { cause: 'no servers were recorded', proxy: { ...PROXY, servers: [] }, check: PROXY_IN_NO_OCP },
  ])(
    'causes an alert that does not say "is in no OCP" if $cause, because a takeover could have gone unseen',
    async ({ proxy, check }) => {
      builder = new ExampleBuilder({ ...EXAMPLE_SPEC, proxies: [proxy] }).approve();
      builder.recordLifecycle({ type: 'proxy-checked', proxy: proxy.name, check }).migrate();

      expect(await publish()).toEqual([ALERT]);
      expect(thread.posts.map(({ text }) => text).join()).not.toContain('is in no OCP');
    },
  );
});

describe('two OBProxies that must both move out first', () => {
  beforeEach(async () => {
    const proxies = ['obproxy_pay', 'obproxy_web'].map((name) => ({ ...PROXY, name }));
    builder = askForMoveOut(new ExampleBuilder({ ...EXAMPLE_SPEC, proxies }).approve());
    thread = new MemoryThread();
    await thread.sync(builder);
  });

  /** Lists the OBProxies in the first line of the replies with this topic. */
  function listNamedProxies(kind: 'proxy-withdrawal' | 'all-clear'): string[] {
    const replies = thread.posts.filter(({ topic }) => topic?.kind === kind);
    return replies.flatMap(({ text }) => text.split('\n')[0]?.match(/obproxy_\w+/g) ?? []);
  }

  it('have the request for a move-out withdrawn only for the one that is still in the source', async () => {
    builder.recordLifecycle({ type: 'proxy-checked', proxy: 'obproxy_pay', check: PROXY_IN_NO_OCP }).pause();

    await publish();

    expect(listNamedProxies('proxy-withdrawal')).toEqual(['obproxy_web']);
  });

  it("get an all-clear only for the one that was taken over, if a user has closed the other's follow-up", async () => {
    seeProxiesGone(builder).migrate();
    await publish();

    const followUps = builder.status.followUps.filter(({ proxy }) => proxy === 'obproxy_pay');
    builder.recordLifecycle({ type: 'follow-ups-closed', followUps, reason: 'It is retired.' }, GRACE);
    builder.recordLifecycle({ type: 'proxy-checked', proxy: 'obproxy_web', check: PROXY_IN_TARGET });
    await publish();

    expect(listNamedProxies('all-clear')).toEqual(['obproxy_web']);
  });
});
