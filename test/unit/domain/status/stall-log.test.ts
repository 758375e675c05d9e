/** The stalls and blockages that a summary lists. Grace makes every decision, and times are minutes after the request. */

import { describe, expect, it } from 'vitest';
import type { Failure } from '../../../../src/domain/failure/failure.ts';
import { listStallRecords } from '../../../../src/domain/status/stall-log.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import {
  buildClusterWithOwnHost,
  isoAtMinute,
  PAYMENTS,
  REPLICA,
  THREE_MIGRATIONS,
  TWO_MIGRATIONS,
} from '../../../support/domain/requests.ts';
import { PAYMENTS_WITH_STANDBY } from './status-examples.ts';

const MINUTE = 60_000;
const CLEARED = { type: 'stall-cleared' } as const;
const BUSY: Failure = { cause: { code: 'other-task-running', ocp: 'hz', cluster: PAYMENTS } };
const OUTAGE = { reason: 'unreachable', failure: { ocp: 'sh', message: 'Check OCP_SH_URL.' } } as const;

const listRecords = ({ id, events, now }: RequestBuilder) => listStallRecords(id, events, new Date(now));

function blockFor(builder: RequestBuilder, minutes: number, failure: Failure): RequestBuilder {
  return builder.stall({ reason: 'blocked', failure }).waitMinutes(minutes).record(CLEARED);
}

/** Blocks each migration a minute after the one before it. All are still blocked afterward. */
function blockAll(builder: RequestBuilder, getFailure: (key: string) => Failure): RequestBuilder {
  for (const _ of builder.spec.migrations) {
    builder.stall({ reason: 'blocked', failure: getFailure(builder.clusterKeys.join()) });
    builder.waitMinutes(1).nextMigration();
  }
  return builder;
}

describe('the stalls of one migration', () => {
  it('are an empty list if nothing has failed', () => {
    expect(listRecords(buildRequest().approve().migrate())).toEqual([]);
  });

  it('each keep their own time and problem, although the history has only the last', () => {
    const builder = buildRequest().approve().moveOut().startTask('takeover');
    builder.atMinute(5).stall({ reason: 'task-failed' }).atMinute(9).chooseRecovery('retry');
    builder.atMinute(10).stall(OUTAGE).atMinute(16).record(CLEARED).atMinute(30);

    expect(listRecords(builder)).toMatchObject([
      { problem: { code: 'task-failed', state: 'stalled' }, since: isoAtMinute(5), durationMs: 4 * MINUTE },
      { problem: { code: 'ocp-unreachable' }, since: isoAtMinute(10), durationMs: 6 * MINUTE },
    ]);
  });

  it('date a second cause of a blockage from its own event, which ends the first', () => {
    const builder = buildRequest().approve().stall({ reason: 'blocked', failure: BUSY });
    builder.atMinute(10).stall({ reason: 'blocked', failure: { kind: 'primary-first' } });

    expect(listRecords(builder.atMinute(12))).toMatchObject([
      { problem: { state: 'blocked' }, since: isoAtMinute(0), until: isoAtMinute(10), isOngoing: false },
      { since: isoAtMinute(10), until: isoAtMinute(12), isOngoing: true },
    ]);
  });

  it('are one record if a problem repeats with a different error text, and do not count the time in between', () => {
    const builder = buildRequest().approve();
    for (const detail of ['Trace 1.', 'Trace 2.', 'Trace 3.']) {
      blockFor(builder, 10, { detail }).waitMinutes(1);
    }

    expect(listRecords(builder)).toMatchObject([
      { problem: { failure: { detail: 'Trace 1.' } }, count: 3, durationMs: 30 * MINUTE, isVarying: true },
    ]);
  });

  it('still last if the latest repetition does', () => {
    const builder = blockFor(buildRequest().approve(), 10, BUSY).stall({ reason: 'blocked', failure: BUSY });

    expect(listRecords(builder.atMinute(15))).toMatchObject([
      { count: 2, isOngoing: true, until: isoAtMinute(15) },
    ]);
  });

  it('are one record for each of two causes that take turns', () => {
    const builder = buildRequest().approve();
    for (const code of ['OBE1', 'OBE2', 'OBE1', 'OBE2', 'OBE1']) blockFor(builder, 10, { code });

    expect(listRecords(builder).map(({ count }) => count)).toEqual([3, 2]);
  });

  it('are not merged across a decision', () => {
    const builder = buildRequest().approve().stall({ reason: 'blocked', failure: BUSY });
    builder.chooseRecovery('retry-blocked').stall({ reason: 'blocked', failure: BUSY });

    expect(listRecords(builder).map(({ count }) => count)).toEqual([1, 1]);
  });

  it('end with a cancellation, which stores no event of the migration', () => {
    const builder = buildRequest().approve().stall({ reason: 'blocked', failure: BUSY });
    builder.atMinute(7).cancel().atMinute(60);

    expect(listRecords(builder)).toMatchObject([{ durationMs: 7 * MINUTE, isOngoing: false }]);
  });

  it('include a move-out that someone rolled back before it had failed, without a duration', () => {
    const builder = buildRequest().approve().start().startTask('move-out');
    builder.record({ type: 'operation-rolled-back', location: 'source' }).atMinute(1).end('rolled-back');

    expect(listRecords(builder)).toMatchObject([
      { problem: { code: 'task-rolled-back' }, durationMs: undefined },
    ]);
  });

  it('name only the half of a pair that two OCPs were seen to manage', () => {
    const locations = { [REPLICA]: 'source', [PAYMENTS]: 'both' } as const;
    const builder = buildRequest(PAYMENTS_WITH_STANDBY)
      .approve()
      .stall({ reason: 'managed-twice', locations });

    expect(listRecords(builder)).toMatchObject([{ problem: { clusters: [PAYMENTS] } }]);
  });
});

describe("a failure's message, which may hold advice,", () => {
  const message = 'Check the settings.';

  it.each<{ title: string; reason: 'rejected' | 'unreachable'; failure: Failure; isKept: boolean }>([
    { title: 'is kept if it is the only cause', reason: 'rejected', failure: {}, isKept: true },
    {
      title: 'is dropped if OCP gave its own error',
      reason: 'rejected',
      failure: { detail: 'No.' },
      isKept: false,
    },
    {
      title: 'is dropped if Moveout has detected a cause',
      reason: 'rejected',
      failure: BUSY,
      isKept: false,
    },
    { title: 'is left out of an outage', reason: 'unreachable', failure: { ocp: 'sh' }, isKept: false },
    {
      title: 'is kept if Slack has failed',
      reason: 'unreachable',
      failure: { origin: 'slack' },
      isKept: true,
    },
  ])('$title', ({ reason, failure, isKept }) => {
    const builder = buildRequest()
      .approve()
      .stall({ reason, failure: { ...failure, message } });

    expect(listRecords(builder)[0]?.problem.failure?.message).toBe(isKept ? message : undefined);
  });
});

describe('the blockages of several migrations', () => {
  const FIFTY = {
    migrations: Array.from({ length: 50 }, (_, index) => [
      buildClusterWithOwnHost(index + 1, `shop${index}`),
    ]),
  };

  it('are one record with the longest duration if their problems are equal', () => {
    const builder = blockAll(buildRequest(THREE_MIGRATIONS).approve(), () => ({ detail: 'No license.' }));

    expect(listRecords(builder)).toMatchObject([
      { migrationIndexes: [0, 1, 2], since: isoAtMinute(0), durationMs: 3 * MINUTE, isVarying: false },
    ]);
  });

  it('stay apart if one has ended and the other still lasts', () => {
    const builder = blockFor(buildRequest(TWO_MIGRATIONS).approve(), 1, {});
    builder.nextMigration().stall({ reason: 'blocked', failure: {} });

    expect(listRecords(builder).map(({ isOngoing }) => isOngoing)).toEqual([false, true]);
  });

  it("stay apart if they are few, and differ in OCP's words", () => {
    const builder = blockAll(buildRequest(TWO_MIGRATIONS).approve(), (key) => ({ detail: `No ${key}.` }));

    expect(listRecords(builder).map(({ migrationIndexes }) => migrationIndexes)).toEqual([[0], [1]]);
  });

  it.each<{ title: string; getFailure: (key: string) => Failure }>([
    { title: "OCP's words", getFailure: (key) => ({ kind: 'permission-denied', detail: `Not ${key}.` }) },
    {
      title: 'the cause',
      getFailure: (cluster) => ({ cause: { code: 'host-use-unknown', ocp: 'bj', cluster } }),
    },
  ])('are one record with the first problem if each of 50 is named in $title', ({ getFailure }) => {
    const records = listRecords(blockAll(buildRequest(FIFTY).approve(), getFailure));

    expect(records).toMatchObject([{ count: 50, isVarying: true, problem: { migrationIndex: 0 } }]);
  });

  it('keep another cause apart from the 49 that share one', () => {
    const builder = blockAll(buildRequest(FIFTY).approve(), (cluster) => ({
      cause: {
        code: cluster.startsWith('shop7:') ? 'all-hosts-offline' : 'host-use-unknown',
        ocp: 'hz',
        cluster,
      },
    }));

    expect(listRecords(builder).map(({ count }) => count)).toEqual([49, 1]);
  });
});

it('keeps equal stalls of two migrations apart, because each had its cluster unmanaged at another time', () => {
  const builder = buildRequest(TWO_MIGRATIONS).approve();
  builder.moveOut().stall(OUTAGE).record(CLEARED).takeOver().check().end('migrated');
  builder.nextMigration().moveOut().stall(OUTAGE).record(CLEARED);

  expect(listRecords(builder).map(({ migrationIndexes }) => migrationIndexes)).toEqual([[0], [1]]);
});

it('keeps no earlier stall in a request or its status, so that only the summary pays for them', () => {
  const builder = buildRequest().approve();
  for (const detail of ['Earlier error.', 'Later error.']) blockFor(builder, 10, { detail });

  expect(JSON.stringify([builder.request, builder.status])).not.toContain('Earlier error.');
});
