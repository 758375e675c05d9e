/**
 * The report that monitoring gets about a request that migrates `payments` from OCP hz to OCP sh. `bj` is a third OCP.
 * Its port is unauthenticated, so the tests compare whole entries: no further field may leak.
 */

import { describe, expect, it } from 'vitest';
import { countUnmanagedClusters, createStatusReport } from '../../../../src/domain/status/report.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import {
  CARDS,
  isoAtMinute,
  LOYALTY,
  PAYMENTS,
  REQUEST_ID,
  THREE_MIGRATIONS,
} from '../../../support/domain/requests.ts';
import { buildTaskDueAtMinute1 } from './status-examples.ts';

const createReport = ({ status }: RequestBuilder) => createStatusReport([status], false);

/** Lists the clusters and the problems of each reported request, and whether it pages. */
function listReportedRequests(builder: RequestBuilder) {
  return createReport(builder).requests.map(({ clusters, problems, isAlerting }) => ({
    clusters,
    problems,
    isAlerting,
  }));
}

describe('the report of an open request', () => {
  it('does not page for a brief outage, and gives no location for a queued cluster that the source does not list', () => {
    const delay = { failure: { ocp: 'bj' }, since: isoAtMinute(1), isLasting: true };
    const builder = buildRequest()
      .approve()
      .atMinute(2)
      .observe({ delay, missingClusters: [PAYMENTS] });

    // The outage counts as brief because it has only delayed the migration, and not blocked it yet.
    expect(listReportedRequests(builder)).toEqual([
      {
        clusters: [{ cluster: PAYMENTS, phase: 'queued', location: 'unknown' }],
        problems: [
          {
            code: 'ocp-unreachable',
            state: 'delayed',
            severity: 'warning',
            since: isoAtMinute(1),
            clusters: [PAYMENTS],
          },
        ],
        isAlerting: false,
      },
    ]);
  });

  it('pages for an overdue subtask, although that is only a warning while the cluster is in the source', () => {
    const builder = buildRequest().approve().start().atMinute(1).startTask('move-out', { taskId: 8 });
    builder.atMinute(5).observe({ task: buildTaskDueAtMinute1(8) });

    // The delay counts from the migration's last event, because a retried subtask may keep an earlier start time.
    expect(listReportedRequests(builder)).toEqual([
      {
        clusters: [{ cluster: PAYMENTS, phase: 'moving-out', location: 'source' }],
        problems: [
          {
            code: 'slow-subtask',
            state: 'delayed',
            severity: 'warning',
            since: isoAtMinute(1),
            clusters: [PAYMENTS],
          },
        ],
        isAlerting: true,
      },
    ]);
  });

  it('pages with a critical problem if both OCPs manage the cluster', () => {
    const builder = buildRequest().approve();
    builder.atMinute(1).stall({ reason: 'managed-twice', locations: { [PAYMENTS]: 'both' } });

    expect(listReportedRequests(builder)).toEqual([
      {
        clusters: [{ cluster: PAYMENTS, phase: 'stalled', location: 'both' }],
        problems: [
          {
            code: 'managed-twice',
            state: 'stalled',
            severity: 'critical',
            since: isoAtMinute(1),
            clusters: [PAYMENTS],
          },
        ],
        isAlerting: true,
      },
    ]);
  });

  it('gives each cluster its own location and times, and pages for a stall that names only its own cluster', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve();
    builder.atMinute(1).migrate().closeFollowUps();
    builder
      .nextMigration()
      .atMinute(3)
      .stall({ reason: 'moved-externally', locations: { [LOYALTY]: 'other' } });
    builder.nextMigration().atMinute(5).moveOut();

    expect(listReportedRequests(builder)).toEqual([
      {
        clusters: [
          { cluster: PAYMENTS, phase: 'migrated', location: 'target', endedAt: isoAtMinute(1) },
          { cluster: LOYALTY, phase: 'stalled', location: 'other' },
          { cluster: CARDS, phase: 'taking-over', location: 'none', unmanagedSince: isoAtMinute(5) },
        ],
        problems: [
          {
            code: 'managed-by-other-ocp',
            state: 'stalled',
            severity: 'error',
            since: isoAtMinute(3),
            clusters: [LOYALTY],
          },
        ],
        isAlerting: true,
      },
    ]);
  });

  it('lists a blocked migration as an error, but does not page while the others can continue', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve().atMinute(1).stall({ reason: 'blocked' });

    expect(listReportedRequests(builder)).toEqual([
      {
        clusters: [
          { cluster: PAYMENTS, phase: 'blocked', location: 'source' },
          { cluster: LOYALTY, phase: 'queued', location: 'source' },
          { cluster: CARDS, phase: 'queued', location: 'source' },
        ],
        problems: [
          {
            code: 'preflight-failed',
            state: 'blocked',
            severity: 'error',
            since: isoAtMinute(1),
            clusters: [PAYMENTS],
          },
        ],
        isAlerting: false,
      },
    ]);
  });

  // The first took four minutes, and two remain at minute 30.
  it('has the estimated end, which allows each remaining migration as long as the first one took', () => {
    const builder = buildRequest(THREE_MIGRATIONS)
      .approve()
      .atMinute(1)
      .moveOut()
      .atMinute(5)
      .end('migrated');

    const report = createReport(builder.atMinute(30));

    expect(report.requests).toMatchObject([{ estimatedEnd: isoAtMinute(30 + 2 * 4) }]);
  });
});

describe('a request that has ended', () => {
  const internalError = { code: 'internal-error', state: 'delayed', severity: 'error', clusters: [PAYMENTS] };

  it('is left out of the reported requests, even if it has an open follow-up', () => {
    const builder = buildRequest().approve().migrate();

    expect(createReport(builder).requests).toEqual([]);
  });

  // Someone must fix Moveout, but no cluster is at risk, so it is an error. It is `delayed`, because no migration is
  // blocked or stalled.
  it('is reported and pages while it has an internal error, with the last known location of its cluster', () => {
    const builder = buildRequest().approve().atMinute(1).migrate().atMinute(2).closeFollowUps();
    builder.observeRequest({ hasInternalError: true });

    expect(listReportedRequests(builder)).toEqual([
      {
        clusters: [{ cluster: PAYMENTS, phase: 'migrated', location: 'target', endedAt: isoAtMinute(1) }],
        problems: [internalError],
        isAlerting: true,
      },
    ]);
  });

  it('has its cluster reported in an unknown location, not as unmanaged, once a user has closed that follow-up', () => {
    const builder = buildRequest().approve().atMinute(1).migrate();
    builder.atMinute(2).check({ ocps: [] }).closeFollowUps();
    // Without a problem, the request would not be reported at all.
    builder.observeRequest({ hasInternalError: true });

    expect(listReportedRequests(builder)).toEqual([
      {
        clusters: [{ cluster: PAYMENTS, phase: 'migrated', location: 'unknown', endedAt: isoAtMinute(1) }],
        problems: [internalError],
        isAlerting: true,
      },
    ]);
  });
});

describe('the report of an open follow-up', () => {
  it('pages for backups that are off without approval, and names the cluster and the request but not the tenant', () => {
    const builder = buildRequest().approve().migrate().closeFollowUps({ kind: 'credential-import' });
    builder.check({ backups: { pay: { kind: 'unsent' } } });

    expect(createReport(builder).followUps).toEqual([
      { kind: 'backups-off', cluster: PAYMENTS, request: REQUEST_ID, isAlerting: true },
    ]);
  });

  // `loyalty` should be in the target, but its last check finds it in no OCP. The most urgent follow-up comes first,
  // and those of one kind are in the order of their migrations.
  it('pages only for the cluster whose result was not approved, and not for a routine credential import', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve().migrate();
    builder.nextMigration().migrate().check({ ocps: [] });

    expect(createReport(builder).followUps).toMatchObject([
      { kind: 'unmanaged', cluster: LOYALTY, isAlerting: true },
      { kind: 'credential-import', cluster: PAYMENTS, isAlerting: false },
      { kind: 'credential-import', cluster: LOYALTY, isAlerting: false },
    ]);
  });
});

// An unmanaged cluster counts as `migrating` while its migration runs, as `stalled` while that is stalled, and as
// `awaiting-takeover` once it has ended. A cluster that is still in the source does not count.
describe('the count of unmanaged clusters', () => {
  it('tells one that awaits its takeover after a hand-off from one that Moveout is still migrating', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve().moveOut().end('handed-off').check({ ocps: [] });
    builder.nextMigration().moveOut();

    expect(countUnmanagedClusters(createReport(builder))).toEqual({
      'awaiting-takeover': 1,
      migrating: 1,
      stalled: 0,
    });
  });

  it('tells two whose migrations have stalled from one that Moveout is still migrating', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve().moveOut();
    builder.nextMigration().stall({ reason: 'moved-externally', locations: { [LOYALTY]: 'none' } });
    builder.nextMigration().stall({ reason: 'moved-externally', locations: { [CARDS]: 'none' } });

    expect(countUnmanagedClusters(createReport(builder))).toEqual({
      'awaiting-takeover': 0,
      migrating: 1,
      stalled: 2,
    });
  });

  it('does not include a migrated cluster whose location is only unknown, because it has not been checked yet', () => {
    const builder = buildRequest().approve().moveOut().takeOver().end('migrated');

    expect(countUnmanagedClusters(createReport(builder))).toEqual({
      'awaiting-takeover': 0,
      migrating: 0,
      stalled: 0,
    });
  });
});
