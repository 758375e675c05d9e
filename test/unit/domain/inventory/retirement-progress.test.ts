/**
 * How many of OCP hz's clusters have been migrated (`done`), out of those and the ones that are left (`total`). A
 * cluster that an open request is still migrating counts as left, even if no OCP lists it.
 */
import { describe, expect, it } from 'vitest';
import type { ClusterSummary } from '../../../../src/domain/cluster/cluster.ts';
import {
  countRetirementProgress,
  type RetirementProgress,
} from '../../../../src/domain/inventory/retirement-progress.ts';
import { buildListedCluster } from '../../../support/domain/inventory.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { atMinute, TWO_MIGRATIONS } from '../../../support/domain/requests.ts';

/** The entry of the requests' cluster in a cluster list. */
const payments = buildListedCluster('payments', { obClusterId: 1001, addresses: ['10.0.1.1'] });
const migrated = buildRequest().approve().migrate().closeFollowUps();
const AN_HOUR_LATER = { requestedAt: atMinute(60) };

/** Counts the progress of hz. Both OCPs respond, and list only the given clusters. */
function countProgress(
  builders: readonly RequestBuilder[],
  { inHz = [], inSh = [] }: { inHz?: ClusterSummary[]; inSh?: ClusterSummary[] } = {},
): RetirementProgress {
  const requests = builders.map(({ request }) => request);
  return countRetirementProgress('hz', requests, [
    { kind: 'readable', ocp: 'hz', clusters: inHz },
    { kind: 'readable', ocp: 'sh', clusters: inSh.map((cluster) => ({ ...cluster, ocp: 'sh' })) },
  ]);
}

describe("the progress of an OCP's retirement", () => {
  it('adds the migrated clusters to those that the OCP still lists', () => {
    const progress = countProgress([migrated], { inHz: [buildListedCluster('orders')] });

    expect(progress).toEqual({ kind: 'counted', ocp: 'hz', done: 1, total: 2 });
  });

  it('is unknown while the OCP cannot be read', () => {
    const listings = [{ kind: 'unreadable', ocp: 'hz', failure: { message: 'No response.' } }] as const;

    expect(countRetirementProgress('hz', [migrated.request], listings)).toEqual({
      kind: 'unknown',
      ocp: 'hz',
    });
  });

  it('counts a cluster once although two requests have migrated it', () => {
    const migratedAgain = buildRequest({}, AN_HOUR_LATER).approve().migrate().closeFollowUps();

    expect(countProgress([migrated, migratedAgain])).toMatchObject({ done: 1, total: 1 });
  });

  it('counts a cluster once that is both listed and waiting in a request', () => {
    const waiting = buildRequest().approve();

    expect(countProgress([waiting], { inHz: [payments] })).toMatchObject({ done: 0, total: 1 });
  });

  // The second cluster has only moved out so far.
  it('counts only the finished one of two migrations in a request as done', () => {
    const halfway = buildRequest(TWO_MIGRATIONS).approve().migrate().nextMigration().moveOut();

    expect(countProgress([halfway])).toMatchObject({ done: 1, total: 2 });
  });

  it('does not count a migrated cluster as done if the OCP lists it again', () => {
    expect(countProgress([migrated], { inHz: [payments] })).toMatchObject({ done: 0, total: 1 });
  });

  it('does not count a migrated cluster as done while a newer request is migrating it again', () => {
    const stalledAgain = buildRequest({}, AN_HOUR_LATER).approve().moveOut().stall({ reason: 'task-failed' });

    expect(countProgress([migrated, stalledAgain])).toMatchObject({ done: 0, total: 1 });
  });

  it('counts a cluster as done that was moved out without a target, even before its takeover', () => {
    const movedOut = buildRequest({ target: undefined }).approve().migrate();

    expect(countProgress([movedOut])).toMatchObject({ done: 1, total: 1 });
  });

  it('does not count a migrated cluster as done that has become unmanaged', () => {
    const lost = buildRequest().approve().migrate().recheck({ ocps: [] });

    expect(countProgress([lost])).toMatchObject({ done: 0, total: 1 });
  });

  it('counts a cluster without a target as done once a user has confirmed its manual takeover', () => {
    const confirmed = buildRequest({ target: undefined }).approve().migrate().closeFollowUps();

    expect(countProgress([confirmed])).toMatchObject({ done: 1, total: 1 });
  });

  // Only the list of hz would count the returned cluster as left, and that list is empty here.
  it('counts nothing for a migration that was rolled back', () => {
    const rolledBack = buildRequest().approve().moveOut().chooseRecovery('roll-back').takeOver('source');
    rolledBack.check({ ocps: ['hz'], hasLeft: false }).end('rolled-back');

    expect(countProgress([rolledBack])).toMatchObject({ done: 0, total: 0 });
  });

  it('counts a migrated cluster as done although the OCP keeps its Moved Out record', () => {
    const progress = countProgress([migrated], { inHz: [{ ...payments, status: 'MOVED_OUT' }] });

    expect(progress).toMatchObject({ done: 1, total: 1 });
  });

  it('counts a cluster that runs in the target as done although the OCP has a stale record of it', () => {
    const progress = countProgress([migrated], {
      inHz: [{ ...payments, status: 'TAKINGOVER' }],
      inSh: [payments],
    });

    expect(progress).toMatchObject({ done: 1, total: 1 });
  });

  it('leaves a suspected metadata cluster out of the total, because it has to stay', () => {
    const progress = countProgress([migrated], { inHz: [buildListedCluster('ocp_meta')] });

    expect(progress).toMatchObject({ done: 1, total: 1 });
  });
});

describe('a cluster that was handed off on its way to a target', () => {
  it('is not done while no OCP has it, even if a user has closed the hand-off', () => {
    const builder = buildRequest().approve().moveOut().end('handed-off').check({ ocps: [] });

    expect(countProgress([builder.closeFollowUps({ kind: 'hand-off' })])).toMatchObject({
      done: 0,
      total: 1,
    });
  });
});
