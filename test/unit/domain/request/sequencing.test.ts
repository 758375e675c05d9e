/** Which migration of a request runs next. The request migrates `payments` (0) and then `loyalty` (1). */
import { describe, expect, it } from 'vitest';
import { selectNextMigration } from '../../../../src/domain/request/sequencing.ts';
import { MOVE_OUT_REQUESTED, PROXY } from '../../../support/domain/proxies.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { isoAtMinute, TWO_MIGRATIONS } from '../../../support/domain/requests.ts';

const approveBatch = () => buildRequest(TWO_MIGRATIONS).approve();

describe('the next migration', () => {
  it('waits for a missing approval, even if the request is also paused', () => {
    const { request } = buildRequest({ requiredApprovals: 2 }).approve().pause();

    expect(selectNextMigration(request)).toBe('approval');
  });

  it('is the first one once the last approval is given', () => {
    const builder = buildRequest({ ...TWO_MIGRATIONS, requiredApprovals: 2 });
    builder.approve('U0GRACE').approve('U0LINUS');

    expect(selectNextMigration(builder.request)).toBe(0);
  });

  it('waits for Resume during a pause', () => {
    expect(selectNextMigration(approveBatch().pause().request)).toBe('resume');
  });

  it('is the first one again after Resume', () => {
    expect(selectNextMigration(approveBatch().pause().resume().request)).toBe(0);
  });

  it('is the second one after the first has succeeded', () => {
    expect(selectNextMigration(approveBatch().migrate().request)).toBe(1);
  });

  it.each(['not-migrated', 'handed-off'] as const)(
    'is the second one after the first has ended as %s without having started',
    (outcome) => {
      const { request } = approveBatch().stall({ reason: 'blocked' }).end(outcome);

      expect(selectNextMigration(request)).toBe(1);
    },
  );

  it('waits for Resume after the first was rolled back, which pauses the request', () => {
    expect(selectNextMigration(approveBatch().moveOut().end('rolled-back').request)).toBe('resume');
  });

  it('is the second one while the first is blocked by a rejected move-out', () => {
    expect(selectNextMigration(approveBatch().send('move-out').rejectOperation().request)).toBe(1);
  });

  it('is a blocked one again once an operator retries it', () => {
    const { request } = approveBatch().stall({ reason: 'blocked' }).chooseRecovery('retry-blocked');

    expect(selectNextMigration(request)).toBe(0);
  });

  it('is a blocked one again once its blocker disappears', () => {
    const { request } = approveBatch().stall({ reason: 'blocked' }).record({ type: 'stall-cleared' });

    expect(selectNextMigration(request)).toBe(0);
  });

  it('is the one in progress, even during a pause and although an earlier one waits', () => {
    expect(selectNextMigration(approveBatch().nextMigration().moveOut().pause().request)).toBe(1);
  });

  it('is the one whose move-out was sent, even after a cancellation', () => {
    expect(selectNextMigration(approveBatch().send('move-out').cancel().request)).toBe(0);
  });

  // That cluster is unmanaged, and its stall holds the whole request up, unlike a blocked migration.
  it('waits for an operator if someone has moved a later cluster out in a console', () => {
    const builder = approveBatch().nextMigration();
    builder.stall({ reason: 'moved-externally', locations: { 'loyalty:1002': 'none' } });

    expect(selectNextMigration(builder.request)).toBe('operator');
  });

  it('is none once all have run', () => {
    expect(selectNextMigration(approveBatch().migrateRest().request)).toBe('none');
  });

  it('is none after a cancellation, which ends both a blocked and a waiting one', () => {
    expect(selectNextMigration(approveBatch().stall({ reason: 'blocked' }).cancel().request)).toBe('none');
  });
});

// An OBProxy should be out only briefly, so the migrations that need it moved run one after another.
describe('the second migration, for which an OBProxy has moved out,', () => {
  /** Leaves the second migration as the builder's current one. */
  function moveProxyOutForSecond(): RequestBuilder {
    const builder = buildRequest({ ...TWO_MIGRATIONS, proxies: [PROXY] }).approve();
    return builder
      .nextMigration()
      .record({ ...MOVE_OUT_REQUESTED, migrationIndexes: [1] }, { type: 'proxies-left' });
  }

  it('runs before the first', () => {
    expect(selectNextMigration(moveProxyOutForSecond().request)).toBe(1);
  });

  it('lets the first run while it is blocked', () => {
    expect(selectNextMigration(moveProxyOutForSecond().stall({ reason: 'blocked' }).request)).toBe(0);
  });

  it('waits for the first if that is already in progress', () => {
    expect(selectNextMigration(moveProxyOutForSecond().previousMigration().moveOut().request)).toBe(0);
  });

  it('waits for Resume during a pause', () => {
    expect(selectNextMigration(moveProxyOutForSecond().pause().request)).toBe('resume');
  });
});

describe("the first migration's wait for a user to move an OBProxy out", () => {
  function beginWaitAtMinute5(): RequestBuilder {
    const builder = buildRequest({ ...TWO_MIGRATIONS, proxies: [PROXY] }).approve();
    return builder.atMinute(5).record({ ...MOVE_OUT_REQUESTED, until: isoAtMinute(120) });
  }

  it('continues unchanged after another migration is blocked', () => {
    const builder = beginWaitAtMinute5();

    builder.atMinute(6).nextMigration().stall({ reason: 'blocked' });

    expect(builder.request.proxyWait).toEqual({
      migrationIndex: 0,
      proxies: [PROXY.name],
      since: isoAtMinute(5),
      until: isoAtMinute(120),
      groupDurationMs: MOVE_OUT_REQUESTED.groupDurationMs,
    });
  });

  // The wait was planned, so it must not make the next migration's start late.
  it.each<{ title: string; act: (builder: RequestBuilder) => RequestBuilder }>([
    {
      title: 'ends when the OBProxy has left, and a late start counts from then',
      act: (builder) => builder.record({ type: 'proxies-left' }),
    },
    { title: 'ends with a pause, and a late start counts from then', act: (builder) => builder.pause() },
    {
      title: 'ends with a cancellation, and a late start counts from then',
      act: (builder) => builder.cancel(),
    },
    {
      title: 'ends when the request expires, and a late start counts from then',
      act: (builder) => builder.recordLifecycle({ type: 'terminated', outcome: 'expired' }),
    },
    {
      title: 'ends when an outage blocks the migration, and a late start counts from then',
      act: (builder) => builder.stall({ reason: 'unreachable' }),
    },
    {
      title: 'ends when the migration gets a new start time, and a late start counts from then',
      act: (builder) => builder.record({ type: 'scheduled', until: isoAtMinute(900) }),
    },
  ])('$title', ({ act }) => {
    const { request } = act(beginWaitAtMinute5().atMinute(30));

    expect(request).toMatchObject({ proxyWait: undefined, earliestStartAt: isoAtMinute(30) });
  });
});
