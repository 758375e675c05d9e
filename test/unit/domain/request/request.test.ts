/** Folding a request from its events. test/guarantees/model-check explores every path of a migration. */

import { describe, expect, it } from 'vitest';
import type { RequestSpec } from '../../../../src/domain/events/events.ts';
import { findActiveMigrationIndex, isSettled } from '../../../../src/domain/request/request.ts';
import { foldRequest, InvalidHistoryError } from '../../../../src/domain/request/request-fold.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import {
  ADA,
  buildApprovedEvent,
  buildClusterSpec,
  buildClusterWithOwnHost,
  EXAMPLE_SPEC,
  GRACE,
  isoAtMinute,
  PAYMENTS,
  REPLICA,
  REQUEST_ID,
} from '../../../support/domain/requests.ts';

const PAYMENTS_WITH_REPLICA = {
  migrations: [[buildClusterSpec({ id: 2, name: 'replica', type: 'STANDBY' }), buildClusterSpec()]],
};

function buildBatch(spec: Partial<RequestSpec> = {}): RequestBuilder {
  const migrations = ['payments', 'loyalty', 'cards'].map((name, index) => [
    buildClusterWithOwnHost(index + 1, name),
  ]);
  return buildRequest({ migrations, ...spec });
}

// A migration that has not started two hours after this time has missed its start.
describe('the earliest start of the next migration', () => {
  it('is the time of the last approval', () => {
    const builder = buildRequest({ requiredApprovals: 2 }).atMinute(1).approve(GRACE);
    builder.atMinute(15).recordLifecycle({ type: 'reminded' });
    builder.atMinute(20).approve('U0LINUS');

    expect(builder.request.earliestStartAt).toBe(isoAtMinute(20));
  });

  it('moves to the time of Resume', () => {
    const { request } = buildRequest().approve().atMinute(5).pause().atMinute(30).resume();

    expect(request.earliestStartAt).toBe(isoAtMinute(30));
  });

  it.each(['migrated', 'rolled-back', 'handed-off'] as const)(
    'moves to the end of a migration that had left the source, and ends as %s',
    (outcome) => {
      const { request } = buildBatch().approve().atMinute(5).moveOut().atMinute(30).end(outcome);

      expect(request.earliestStartAt).toBe(isoAtMinute(30));
    },
  );

  it('moves to the rejection of a move-out, because the others had to wait for that', () => {
    const { request } = buildBatch().approve().atMinute(5).send('move-out').atMinute(6).rejectOperation();

    expect(request.earliestStartAt).toBe(isoAtMinute(6));
  });

  it("moves to an operator's retry of a blocked migration", () => {
    const builder = buildBatch().approve().atMinute(5).stall({ reason: 'blocked' });
    builder.atMinute(30).chooseRecovery('retry-blocked');

    expect(builder.request.earliestStartAt).toBe(isoAtMinute(30));
  });

  it.each(['not-migrated', 'handed-off'] as const)(
    'stays at the approval if a blocked migration ends as %s, because it has delayed no other',
    (outcome) => {
      const builder = buildBatch().atMinute(1).approve();
      builder.atMinute(5).stall({ reason: 'blocked' }).atMinute(30).end(outcome);

      expect(builder.request.earliestStartAt).toBe(isoAtMinute(1));
    },
  );

  it('stays at the approval if a blocker disappears without a decision', () => {
    const builder = buildRequest().atMinute(1).approve();
    builder.atMinute(5).stall({ reason: 'blocked' }).atMinute(30).record({ type: 'stall-cleared' });

    expect(builder.request.earliestStartAt).toBe(isoAtMinute(1));
  });

  // None of these makes it the next migration's turn. Only the end of this migration, or Resume, would.
  it('stays at the approval through a move-out, a reminder, a pause and a cancellation', () => {
    const builder = buildBatch().atMinute(1).approve();
    builder.atMinute(5).moveOut().recordLifecycle({ type: 'reminded' }).pause().cancel();

    expect(builder.request.earliestStartAt).toBe(isoAtMinute(1));
  });
});

describe('the pause of a request', () => {
  it('records who paused it and when, even before the last approval', () => {
    const { request } = buildRequest({ requiredApprovals: 2 }).approve().atMinute(5).pause();

    expect(request.paused).toEqual([{ reason: 'operator', by: GRACE, since: isoAtMinute(5) }]);
  });

  it('ends with one Resume, even if both a user and downtime have caused it', () => {
    const builder = buildRequest().approve().pause();
    builder.atMinute(60).recordLifecycle({ type: 'paused', downSince: isoAtMinute(5) }, 'moveout');

    expect(builder.resume().request.paused).toBeUndefined();
  });

  it('is started by Moveout when a migration is rolled back', () => {
    const { request } = buildBatch().approve().moveOut().atMinute(30).end('rolled-back');

    expect(request.paused).toEqual([{ reason: 'after-failure', since: isoAtMinute(30), migrationIndex: 0 }]);
  });

  it('is started by Moveout when a migration in progress is handed off, and names that migration', () => {
    const { request } = buildBatch().approve().nextMigration().moveOut().atMinute(30).end('handed-off');

    expect(request.paused).toEqual([{ reason: 'after-failure', since: isoAtMinute(30), migrationIndex: 1 }]);
  });

  it.each(['not-migrated', 'handed-off'] as const)(
    'does not start when a blocked migration ends as %s, because nothing has moved',
    (outcome) => {
      const { request } = buildBatch().approve().stall({ reason: 'blocked' }).end(outcome);

      expect(request.paused).toBeUndefined();
    },
  );

  it('does not start when a move-out is rejected, or when it is retried', () => {
    const { request } = buildBatch()
      .approve()
      .send('move-out')
      .rejectOperation()
      .chooseRecovery('retry-blocked');

    expect(request.paused).toBeUndefined();
  });

  it('does not start after a successful migration if the requester asked for no canary', () => {
    expect(buildBatch().approve().migrate().request.paused).toBeUndefined();
  });

  // The pause is attributed to Ada, who asked for it.
  describe('with a canary', () => {
    it('starts after the first migration that succeeds, not after the first that ends', () => {
      const builder = buildBatch({ pauseAfterFirst: true }).approve().end('not-migrated');
      builder.nextMigration().moveOut().takeOver().atMinute(30).end('migrated');

      expect(builder.request.paused).toEqual([
        { reason: 'canary', since: isoAtMinute(30), migrationIndex: 1 },
      ]);
    });

    it('starts after the first move-out if there is no target', () => {
      const builder = buildBatch({ pauseAfterFirst: true, target: undefined }).approve();
      builder.moveOut().atMinute(30).end('moved-out');

      expect(builder.request.paused).toEqual([
        { reason: 'canary', since: isoAtMinute(30), migrationIndex: 0 },
      ]);
    });

    it('starts even if all other migrations are blocked, because they may start later', () => {
      const builder = buildBatch({ pauseAfterFirst: true }).approve().stall({ reason: 'blocked' });
      builder.nextMigration().stall({ reason: 'blocked' });
      builder.nextMigration().atMinute(30).migrate();

      expect(builder.request.paused).toEqual([
        { reason: 'canary', since: isoAtMinute(30), migrationIndex: 2 },
      ]);
    });

    it('does not start again after the second successful migration', () => {
      const builder = buildBatch({ pauseAfterFirst: true }).approve().migrate().resume();

      expect(builder.nextMigration().migrate().request.paused).toBeUndefined();
    });

    it('does not start if no other migration is left', () => {
      expect(buildRequest({ pauseAfterFirst: true }).approve().migrate().request.paused).toBeUndefined();
    });
  });
});

describe('a request', () => {
  it('ends when its last migration does', () => {
    const { request } = buildRequest().approve().moveOut().takeOver().atMinute(30).end('migrated');

    expect(request.endedAt).toBe(isoAtMinute(30));
  });

  it('does not end with its first migration while others wait', () => {
    expect(buildBatch().approve().migrate().request.endedAt).toBeUndefined();
  });

  it('ends as soon as it is closed if nothing has moved, and keeps that time after later events', () => {
    const builder = buildBatch().approve().stall({ reason: 'blocked' });
    builder.atMinute(5).recordLifecycle({ type: 'terminated', outcome: 'rejected' }, GRACE);
    builder.atMinute(15).recordLifecycle({ type: 'reminded' });

    expect(builder.request.endedAt).toBe(isoAtMinute(5));
  });

  // A cancellation ends only the migrations that have not started.
  it('does not end with a cancellation while OCP may have accepted a move-out', () => {
    expect(buildBatch().approve().send('move-out').cancel().request.endedAt).toBeUndefined();
  });

  // The rejection shows that the migration has not started, so the cancellation ends it too.
  it('ends after a cancellation once OCP rejects the move-out that was open', () => {
    const builder = buildBatch().approve().send('move-out').atMinute(5).cancel();
    builder.atMinute(6).rejectOperation();

    expect(builder.request.endedAt).toBe(isoAtMinute(6));
  });

  it('is settled once it has ended and its follow-ups are closed', () => {
    expect(isSettled(buildRequest().approve().migrate().closeFollowUps().request)).toBe(true);
  });

  it('is not settled while migrations wait, even without an open follow-up', () => {
    expect(isSettled(buildBatch().approve().migrate().closeFollowUps().request)).toBe(false);
  });

  it('is not settled after its end while a follow-up, such as the credential import, is open', () => {
    expect(isSettled(buildRequest().approve().migrate().request)).toBe(false);
  });
});

describe('the recovery buttons of a batch', () => {
  it('belong to a stalled migration rather than to an earlier one that runs', () => {
    const builder = buildBatch().approve().start().startTask('move-out');
    builder.nextMigration().stall({ reason: 'moved-externally', locations: { 'loyalty:1002': 'none' } });

    expect(findActiveMigrationIndex(builder.request)).toBe(1);
  });

  // `payments` (0) is in no OCP, while the source still has `loyalty` (1), whose move-out has not finished.
  it('belong to the one of two stalled migrations whose cluster is unmanaged', () => {
    const builder = buildBatch().approve();
    builder.stall({ reason: 'moved-externally', locations: { [PAYMENTS]: 'none' } });
    builder.nextMigration().start().startTask('move-out').stall({ reason: 'unreachable' });

    expect(findActiveMigrationIndex(builder.request)).toBe(0);
  });

  it('belong to the one of two stalled migrations that Moveout has started, if no cluster is unmanaged', () => {
    const builder = buildBatch().approve();
    builder.stall({ reason: 'moved-externally', locations: { [PAYMENTS]: 'other' } });
    builder.nextMigration().start().startTask('move-out').stall({ reason: 'unreachable' });

    expect(findActiveMigrationIndex(builder.request)).toBe(1);
  });

  it('belong to a running migration rather than to a blocked one, which has not left the source', () => {
    const builder = buildBatch().approve().stall({ reason: 'blocked' });
    builder.nextMigration().start().startTask('move-out');

    expect(findActiveMigrationIndex(builder.request)).toBe(1);
  });
});

describe('a primary and its standby that have switched roles', () => {
  it('have their specs in the order in which the migration starts, not in the approved one', () => {
    const builder = buildRequest(PAYMENTS_WITH_REPLICA).approve();

    builder.record({ type: 'started', clusters: [PAYMENTS, REPLICA] });

    expect(builder.migration.clusterSpecs).toMatchObject([{ name: 'payments' }, { name: 'replica' }]);
  });

  it('each get their own location from a recovery choice that lists them in the new order', () => {
    const builder = buildRequest(PAYMENTS_WITH_REPLICA).approve().moveOut().stall({ reason: 'unreachable' });

    builder.chooseRecovery('retry', {
      clusters: [PAYMENTS, REPLICA],
      locations: { [PAYMENTS]: 'source', [REPLICA]: 'target' },
    });

    expect(builder.migration.knownLocations).toEqual({ [PAYMENTS]: 'source', [REPLICA]: 'target' });
  });
});

describe('a recovery choice', () => {
  // An unknown location keeps the recorded one, which is `none` after the move-out.
  it("changes only the primary's location if that of its unmanaged standby is unknown", () => {
    const builder = buildRequest(PAYMENTS_WITH_REPLICA).approve().moveOut().stall({ reason: 'unreachable' });

    builder.chooseRecovery('retry', { locations: { [REPLICA]: 'unknown', [PAYMENTS]: 'target' } });

    expect(builder.migration.knownLocations).toEqual({ [REPLICA]: 'none', [PAYMENTS]: 'target' });
  });
});

describe('an event log is rejected as invalid', () => {
  it('if it does not begin with the request', () => {
    expect(() => foldRequest(REQUEST_ID, [buildApprovedEvent()])).toThrow(InvalidHistoryError);
  });

  it('if it has the request twice', () => {
    const { events } = buildRequest().recordLifecycle({ type: 'requested', spec: EXAMPLE_SPEC }, ADA);

    expect(() => foldRequest(REQUEST_ID, events)).toThrow(InvalidHistoryError);
  });

  it('if it rolls back an operation that was never sent', () => {
    const { events } = buildRequest().record({ type: 'operation-rolled-back', location: 'source' });

    expect(() => foldRequest(REQUEST_ID, events)).toThrow(InvalidHistoryError);
  });

  it('if it has an event of a second migration, although the request has only one', () => {
    const { events } = buildRequest().nextMigration().record({ type: 'stall-cleared' });

    expect(() => foldRequest(REQUEST_ID, events)).toThrow(InvalidHistoryError);
  });

  it('if it starts a cluster that was not requested', () => {
    const { events } = buildRequest().record({ type: 'started', clusters: ['cards:1'] });

    expect(() => foldRequest(REQUEST_ID, events)).toThrow(InvalidHistoryError);
  });
});
