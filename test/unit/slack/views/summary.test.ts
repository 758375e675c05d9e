import { expect, it } from 'vitest';
import type { EventBody, RequestSpec } from '../../../../src/domain/request/events.ts';
import type { RequestObservations } from '../../../../src/domain/status/observations.ts';
import { deriveRequestStatus } from '../../../../src/domain/status/request-status.ts';
import { buildSections } from '../../../../src/slack/blocks/builders.ts';
import { formatDetails } from '../../../../src/slack/views/details.ts';
import { formatSummary } from '../../../../src/slack/views/summary.ts';
import {
  atMinute,
  buildClusterSpec,
  buildRequest,
  buildTrackedClusters,
  GRACE,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  TAKEOVER_EVENTS,
  TRACKED_CLUSTER,
  UNRESTRICTED_SCHEDULE,
} from '../../../fixtures/requests.ts';
import { buildFixture } from '../../../gallery/requests.ts';

const MIGRATED = inFirstMigration({ type: 'ended', outcome: 'migrated' });

function summarize(events: EventBody[], spec: Partial<RequestSpec> = {}, observations?: RequestObservations) {
  const request = buildRequest(events, spec);
  const context = { ...UNRESTRICTED_SCHEDULE, now: atMinute(60), approvalTtlMs: 86_400_000 };
  const trackedClusters = buildTrackedClusters(request).map((cluster) => ({ cluster, followUps: [] }));
  const status = deriveRequestStatus(request, observations ?? { trackedClusters }, context);
  return formatSummary({ spec: request.spec, status, now: context.now, timezone: 'UTC' });
}

it('does not summarize a handed-off migration as completed', () => {
  const handedOff = summarize(inFirstMigration({ type: 'ended', outcome: 'handed-off' }));
  expect(handedOff).not.toContain(summarize(MIGRATED).at(-1));
});

it("gives each cluster's unmanaged time", () => {
  const lines = summarize([...inFirstMigration(...MOVE_OUT_EVENTS, ...TAKEOVER_EVENTS), ...MIGRATED]);
  expect(lines.find((line) => line.includes('payments:1001'))).toContain('5m');
});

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
  const lines = summarize(events, {}, { trackedClusters: [{ cluster, followUps: [] }] });
  expect(lines.join()).toContain(`at most ${expected}`);
});

it('lists every decision with its user and full date, and names a skipped step', () => {
  const task = { prohibitRollback: false, subtasks: [{ id: 1, name: 'Unreserve host' }] };
  const lines = summarize([
    { type: 'approved' },
    { type: 'paused' },
    { type: 'resumed' },
    ...inFirstMigration(
      ...MOVE_OUT_EVENTS.slice(0, 2),
      { type: 'stalled', reason: 'task-failed', task },
      { type: 'recovery-chosen', action: 'skip', skip: [1], locations: {}, clusters: ['payments:1001'] },
    ),
    { type: 'closed', outcome: 'canceled' },
  ]).filter((line) => line.includes(GRACE) && line.includes('2026-11-02'));
  expect(lines).toHaveLength(5);
  expect(lines[3]).toContain('Unreserve host');
});

it('names a retained host', () => {
  const clusterSpec = buildClusterSpec({
    hostsToDelete: [],
    retainedHosts: buildClusterSpec().hostsToDelete,
  });
  expect(summarize(MIGRATED, { migrations: [[clusterSpec]] }).at(-1)).toContain('payments-a1');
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
    expect(summarize(MIGRATED, {}, { trackedClusters }).join().includes('/obbackup/old')).toBe(isNamed);
  },
);

it.each([formatSummary, formatDetails])('omits no line about 50 clusters (%#)', (format) => {
  const { view } = buildFixture('completed-with-follow-ups', 'large');
  // This is the block limit that `/moveout history` uses.
  const text = JSON.stringify(buildSections(format(view), { maxBlocks: 20 }));
  expect(text).not.toMatch(/… and \d+ more/);
  expect(view.status.clusters.filter(({ key }) => !text.includes(key))).toEqual([]);
});
