/** Which credential imports a request has, and how they are resolved. */
import { expect, it } from 'vitest';
import type { TrackedCluster } from '../../../../src/domain/follow-up/cluster-record.ts';
import { listCredentialImports } from '../../../../src/domain/follow-up/credential-import.ts';
import type { FollowUpAction } from '../../../../src/domain/follow-up/follow-up-action.ts';
import {
  applyFollowUpAction,
  selectAffectedClusters,
} from '../../../../src/domain/follow-up/follow-up-action.ts';
import type { EventBody, MigrationEvent } from '../../../../src/domain/request/events.ts';
import {
  buildRequest,
  buildTrackedClusters,
  GRACE,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  TAKEOVER_EVENTS,
  TRACKED_CLUSTER,
  TWO_MIGRATIONS,
} from '../../../fixtures/requests.ts';

const APPROVED: EventBody = { type: 'approved' };
const MIGRATED: MigrationEvent = { type: 'ended', outcome: 'migrated' };
const ROLLED_BACK: MigrationEvent = { type: 'ended', outcome: 'rolled-back' };
const HANDED_OFF: MigrationEvent = { type: 'ended', outcome: 'handed-off' };
const FIRST_MIGRATED = [APPROVED, ...inFirstMigration(...MOVE_OUT_EVENTS, ...TAKEOVER_EVENTS, MIGRATED)];
const SECOND_MIGRATED: EventBody = { ...MIGRATED, migration: 1 };
const CLICK: FollowUpAction = {
  kind: 'complete-import',
  requestId: 'MO-7K3F2A',
  clusterIds: [TRACKED_CLUSTER.id],
  detail: 'sh',
};
const BOTH_MIGRATED = buildTrackedClusters(
  buildRequest([...FIRST_MIGRATED, SECOND_MIGRATED], TWO_MIGRATIONS),
);
const [FIRST, SECOND] = [BOTH_MIGRATED.slice(0, 1), BOTH_MIGRATED.slice(1)];
const FIRST_RESOLVED = FIRST.map((cluster) => applyFollowUpAction(cluster, CLICK, GRACE));

it.each<[string, MigrationEvent[], string[]]>([
  ['is still running', [...MOVE_OUT_EVENTS], []],
  ['succeeded', [...MOVE_OUT_EVENTS, ...TAKEOVER_EVENTS, MIGRATED], ['sh']],
  ['was rolled back after the move-out', [...MOVE_OUT_EVENTS, ROLLED_BACK], ['hz']],
  ['was rolled back before the cluster left', [...MOVE_OUT_EVENTS.slice(0, 2), ROLLED_BACK], []],
  ['only moved the cluster out', [...MOVE_OUT_EVENTS, { type: 'ended', outcome: 'moved-out' }], []],
  ['was handed off in the source', [...MOVE_OUT_EVENTS.slice(0, 2), HANDED_OFF], []],
  ['was handed off after the takeover', [...MOVE_OUT_EVENTS, ...TAKEOVER_EVENTS, HANDED_OFF], ['sh']],
])('lists the OCPs that need credentials if the migration %s', (_, events, ocps) => {
  const request = buildRequest([APPROVED, ...inFirstMigration(...events)]);
  expect(listCredentialImports(buildTrackedClusters(request)).map(({ ocp }) => ocp)).toEqual(ocps);
});

it('has an import without files if the credentials were exported in the console', () => {
  const request = buildRequest(FIRST_MIGRATED, { exportedInConsole: true });
  expect(listCredentialImports(buildTrackedClusters(request))).toMatchObject([
    { ocp: 'sh', files: [], isExportedInConsole: true },
  ]);
});

it('opens again for the clusters that arrive after it was marked as done', () => {
  expect(listCredentialImports(FIRST_RESOLVED)).toEqual([]);
  expect(listCredentialImports([...FIRST_RESOLVED, ...SECOND])).toMatchObject([
    { clusters: [{ name: 'loyalty' }] },
  ]);
});

it('resolves exactly the clusters that the user was shown', () => {
  const select = (clusters: readonly TrackedCluster[]) => selectAffectedClusters(clusters, CLICK);
  expect(select(FIRST)).toEqual({ clusters: FIRST });
  expect(select(FIRST_RESOLVED)).toEqual({ denial: 'already-resolved' });
  expect(select(BOTH_MIGRATED)).toEqual({ denial: 'more-clusters-arrived' });
  expect(select([...FIRST_RESOLVED, ...SECOND])).toEqual({ denial: 'more-clusters-arrived' });
});
