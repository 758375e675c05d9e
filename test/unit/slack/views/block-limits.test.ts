/** A request for 50 clusters with names of the maximum length fits Slack's limits without omitting a name. */
import { expect, it } from 'vitest';
import type { TrackedCluster } from '../../../../src/domain/follow-up/cluster-record.ts';
import type { EventBody, MigrationEvent } from '../../../../src/domain/request/events.ts';
import { deriveRequestStatus } from '../../../../src/domain/status/request-status.ts';
import { parseMessageBlocks } from '../../../../src/simulators/slack/block-kit/block-parser.ts';
import type { Json } from '../../../../src/simulators/slack/shared/protocol.ts';
import { buildSections } from '../../../../src/slack/blocks/builders.ts';
import { formatChecklistLines } from '../../../../src/slack/messages/follow-ups.ts';
import { renderFollowUps } from '../../../../src/slack/views/follow-ups.ts';
import {
  atMinute,
  buildClusterSpec,
  buildRequest,
  MOVE_OUT_OPERATION,
  TAKEOVER_OPERATION,
  TRACKED_CLUSTER,
  UNRESTRICTED_SCHEDULE,
} from '../../../fixtures/requests.ts';

const NAMES = Array.from({ length: 50 }, (_, index) => `${index}-`.padEnd(60, 'x'));
const migrations = NAMES.map((name, id) => [buildClusterSpec({ id, name })]);

const buildMigrationEvents = (migration: number): EventBody[] => {
  const cluster = `${NAMES[migration]}:1001`;
  const completionEvents: readonly MigrationEvent[] = [
    { type: 'operation-succeeded' },
    { type: 'operation-confirmed' },
  ];
  const events: readonly MigrationEvent[] = [
    { type: 'started', clusters: [cluster] },
    { type: 'operation-intended', intent: { ...MOVE_OUT_OPERATION, cluster }, lastTaskId: 0 },
    ...completionEvents,
    { type: 'operation-intended', intent: { ...TAKEOVER_OPERATION, cluster }, lastTaskId: 0 },
    ...completionEvents,
    { type: 'ended', outcome: 'migrated' },
  ];
  return events.map((event) => ({ ...event, migration }));
};
const taskFailed: MigrationEvent = { type: 'stalled', reason: 'task-failed' };
const approved: EventBody = { type: 'approved' };
const buildCompletedEvents = (count: number) => [
  approved,
  ...NAMES.slice(0, count).flatMap((_, index) => buildMigrationEvents(index)),
];

it.each<[string, readonly EventBody[]]>([
  ['waits for approval', []],
  ['is running', [...buildCompletedEvents(49), ...buildMigrationEvents(49).slice(0, 4)]],
  [
    'has stalled',
    [...buildCompletedEvents(3), ...buildMigrationEvents(3).slice(0, 2), { ...taskFailed, migration: 3 }],
  ],
  ['has ended', buildCompletedEvents(50)],
])("fits Slack's limits for a 50-cluster request that %s", async (_, events) => {
  const request = buildRequest(events, { migrations });
  const trackedClusters = request.migrations.flatMap(({ outcome, clusterSpecs }): TrackedCluster[] =>
    outcome === undefined
      ? []
      : clusterSpecs.map(({ name }) => ({
          ...TRACKED_CLUSTER,
          id: `CL-${name}`,
          name,
          request: request.id,
          locations: { sh: true },
        })),
  );
  const strategy = { scope: 'y'.repeat(60) };
  const checkedClusters = trackedClusters.map((cluster) => ({
    cluster,
    followUps: [{ kind: 'first-backup', strategy } as const, { kind: 'backups-off', strategy } as const],
  }));
  const context = {
    now: atMinute(1_000),
    ...UNRESTRICTED_SCHEDULE,
    approvalTtlMs: 1,
  };

  const followUpBlocks = renderFollowUps(checkedClusters, { now: context.now, timezone: 'UTC' });
  expect(parseMessageBlocks(followUpBlocks as unknown as Json)).toHaveLength(followUpBlocks.length);

  const status = deriveRequestStatus(request, { trackedClusters: checkedClusters }, context);
  const checklist = formatChecklistLines({ status, spec: request.spec, now: context.now, timezone: 'UTC' });
  // This is the block limit that `/moveout history` uses.
  const blocks = buildSections(checklist, { maxBlocks: 20 });
  expect(parseMessageBlocks(blocks as unknown as Json)).toHaveLength(blocks.length);
  expect(trackedClusters.filter(({ name }) => !JSON.stringify(blocks).includes(name))).toEqual([]);
});
