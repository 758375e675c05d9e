/** The thread's messages about OBProxies. Grace has approved Ada's request. */
import { beforeEach, describe, expect, it } from 'vitest';
import { renderCard } from '../../../../src/slack/views/card/card.ts';
import { LOYALTY_PROXY, MOVE_OUT_REQUESTED, PROXY, TWO_PROXIES } from '../../../support/domain/proxies.ts';
import { ADA, EXAMPLE_SPEC, GRACE } from '../../../support/domain/requests.ts';
import { ExampleBuilder } from '../../../support/views/example-builder.ts';
import { createSnapshotView, MemoryThread, THREAD_ADMIN } from '../../../support/views/memory-thread.ts';
import { askForMoveOut, buildProxy } from '../../../support/views/proxy-steps.ts';

// The replies that mention someone.
const MOVE_OUT = { topic: 'proxy-move-out', users: [ADA] };
const WITHDRAWAL = { topic: 'proxy-withdrawal', users: [ADA] };
const TURN = { topic: 'event', users: [ADA] };
const REMINDER = { topic: 'daily-reminder', users: [ADA, GRACE, THREAD_ADMIN] };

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
  it('mentions only the requester, and has no reminder besides the daily one', async () => {
    expect(await publish()).toEqual([MOVE_OUT]);

    // The request was made at 21:00, so this is past the daily reminder at 09:00.
    builder.waitMinutes(13 * 60);
    expect(await publish()).toEqual([REMINDER]);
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
    { cause: 'expiry', interrupt: () => builder.recordLifecycle({ type: 'terminated', outcome: 'expired' }) },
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

describe('a request with one OBProxy in each order', () => {
  const RESTART_WARNING = 'Do not restart OBProxy `odp` ';
  const RETENTION_WARNING = 'Moved Out records* until OBProxy `loyalty-proxy` ';

  beforeEach(async () => {
    builder = new ExampleBuilder({ ...EXAMPLE_SPEC, ...TWO_PROXIES }).approve();
    thread = new MemoryThread();
    await thread.sync(builder.record(MOVE_OUT_REQUESTED, { type: 'proxies-left' }));
  });

  function listTexts(kind: string): string[] {
    return thread.posts.filter(({ topic }) => topic?.kind === kind).map(({ text }) => text);
  }

  it('posts the procedure only once', async () => {
    await thread.sync(builder.migrate());
    await thread.sync(
      builder
        .nextMigration()
        .migrate()
        .waitMinutes(24 * 60),
    );

    expect(listTexts('proxy-procedure')).toHaveLength(1);
  });

  it("mentions the requester once when the first OBProxy's group has ended, although the request goes on", async () => {
    builder.moveOut().takeOver();
    expect(await publish()).toEqual([]);

    builder.check().end('migrated').nextMigration().moveOut();
    expect(await publish()).toEqual([TURN]);
    expect(listTexts('event').at(-1)).toContain(PROXY.name);
    expect(listTexts('event').at(-1)).not.toContain(LOYALTY_PROXY.name);

    expect(await publish()).toEqual([]);
  });

  it('raises no alert at its end, but mentions everyone in the morning', async () => {
    await thread.sync(builder.migrateRest());
    expect(thread.getCursor().alerts ?? {}).toEqual({});

    builder.waitMinutes(13 * 60);
    expect(await publish()).toEqual([REMINDER]);
  });

  it('warns against the restart in the alert about a stall', async () => {
    await thread.sync(builder.moveOut().stall({ reason: 'rejected' }));

    expect(listTexts('alert')).toEqual([expect.stringContaining(RESTART_WARNING)]);
  });

  it('warns against the restart in the alert about an unapproved result', async () => {
    await thread.sync(builder.migrate().recheck({ ocps: [] }));

    expect(listTexts('unapproved-result')).toEqual([expect.stringContaining(RESTART_WARNING)]);
  });

  it.each<{ title: string; act: () => void }>([
    { title: 'during a migration', act: () => builder.moveOut() },
    { title: 'during a stall', act: () => builder.moveOut().stall({ reason: 'rejected' }) },
    { title: 'after its end', act: () => builder.migrate() },
  ])('has both warnings on the card and in the reminder $title', async ({ act }) => {
    builder.migrate().nextMigration();
    act();
    await thread.sync(builder.waitMinutes(13 * 60));

    const card = JSON.stringify(renderCard(createSnapshotView(builder.request, builder)));
    for (const text of [card, listTexts('daily-reminder').join()]) {
      expect(text).toContain(RESTART_WARNING);
      expect(text).toContain(RETENTION_WARNING);
    }
  });
});
