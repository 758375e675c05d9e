import { expect, it } from 'vitest';
import type { EventBody } from '../../../../src/domain/request/events.ts';
import type { RequestObservations } from '../../../../src/domain/status/observations.ts';
import { formatSummary } from '../../../../src/slack/views/summary.ts';
import {
  atMinute,
  buildRequest,
  buildTrackedClusters,
  GRACE,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  TRACKED_CLUSTER,
} from '../../../fixtures/requests.ts';
import { createSnapshotView } from '../../../support/memory-thread.ts';

const MIGRATED = inFirstMigration({ type: 'ended', outcome: 'migrated' });

function summarize(events: EventBody[], observations?: RequestObservations) {
  const request = buildRequest(events);
  const trackedClusters = buildTrackedClusters(request).map((cluster) => ({ cluster, followUps: [] }));
  return formatSummary(
    createSnapshotView(request, {
      observations: observations ?? { trackedClusters },
      now: atMinute(60).toISOString(),
    }),
  );
}

const IMPORT = {
  requestId: TRACKED_CLUSTER.request,
  requester: GRACE,
  source: 'hz',
  ocp: 'sh',
  isExportedInConsole: true,
};

it.each([
  [
    'Moveout saw',
    { imports: [{ ...IMPORT, openedAt: atMinute(MOVE_OUT_EVENTS.length + 40).toISOString() }] },
    '40m',
  ],
  ['a user reported', {}, '2m'],
])('gives the unmanaged time of a handed-off cluster until a takeover that %s', (_, record, expected) => {
  const report = {
    type: 'follow-up-decided',
    action: 'mark-taken-over',
    clusters: ['payments:1001'],
    detail: 'bj',
  };
  const events = [
    ...inFirstMigration(...MOVE_OUT_EVENTS, { type: 'ended', outcome: 'handed-off' }),
    report as EventBody,
  ];
  const cluster = { ...TRACKED_CLUSTER, externalOcp: { ocp: 'bj', by: GRACE }, ...record };
  const lines = summarize(events, { trackedClusters: [{ cluster, followUps: [] }] });
  expect(lines.join()).toContain(`at most ${expected}`);
});

it('lists the import without a file when no delivery is recorded, as after restoring a backup', () => {
  expect(summarize(MIGRATED).at(-1)).toMatch(/Credential Management\.$/);
});

it.each([
  [true, true],
  [undefined, false],
] as const)(
  'names a backup strategy only if it came from an earlier migration (%s)',
  (isFromEarlierMigration, isNamed) => {
    const strategies = [{ scope: 'pay', summary: 'NFS /obbackup/old', isFromEarlierMigration }];
    const trackedClusters = [{ cluster: { ...TRACKED_CLUSTER, strategies }, followUps: [] }];
    expect(summarize(MIGRATED, { trackedClusters }).join().includes('/obbackup/old')).toBe(isNamed);
  },
);
