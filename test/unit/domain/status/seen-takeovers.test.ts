/** Which checks of `payments` show a new takeover, after it has left OCP hz. `bj` is a third OCP. */

import { describe, expect, it } from 'vitest';
import type { ClusterCheck } from '../../../../src/domain/cluster/cluster-check.ts';
import type { MigrationOutcome } from '../../../../src/domain/events/events.ts';
import { listSeenTakeovers } from '../../../../src/domain/status/seen-takeovers.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { PAYMENTS, THREE_MIGRATIONS } from '../../../support/domain/requests.ts';

type Finding = Partial<ClusterCheck>;

/** Checks all clusters again, and lists the takeovers that this shows. */
function listAfterCheck(builder: RequestBuilder, finding: Finding) {
  const before = builder.request;
  return listSeenTakeovers(before, builder.recheck(finding).request);
}

describe('a check after a plain move-out', () => {
  it.each<{ title: string; earlier: Finding; ocp: string }>([
    { title: 'in another OCP', earlier: { ocps: [] }, ocp: 'sh' },
    { title: 'back in the source', earlier: { ocps: [] }, ocp: 'hz' },
    { title: 'after its location was unknown', earlier: { ocps: undefined }, ocp: 'sh' },
    { title: 'once a silent OCP has answered', earlier: { ocps: ['sh'], silentOcps: ['hz'] }, ocp: 'sh' },
    { title: 'in another OCP than before', earlier: { ocps: ['sh'] }, ocp: 'bj' },
  ])('shows a takeover if it finds the cluster $title', ({ earlier, ocp }) => {
    const builder = buildRequest({ target: undefined }).approve().migrate().check(earlier);

    expect(listAfterCheck(builder, { ocps: [ocp] })).toEqual([{ cluster: PAYMENTS, ocp }]);
  });

  it.each<{ title: string; earlier: Finding; later: Finding }>([
    { title: 'the cluster has left its new OCP', earlier: { ocps: ['sh'] }, later: { ocps: [] } },
    { title: 'the location is unknown', earlier: { ocps: [] }, later: { ocps: undefined } },
    { title: 'two OCPs have the cluster', earlier: { ocps: [] }, later: { ocps: ['sh', 'bj'] } },
    {
      title: 'a silent OCP may have it too',
      earlier: { ocps: [] },
      later: { ocps: ['sh'], silentOcps: ['hz'] },
    },
    { title: 'one of two OCPs has released it', earlier: { ocps: ['sh', 'bj'] }, later: { ocps: ['sh'] } },
    {
      title: 'only the backups have changed',
      earlier: { ocps: ['sh'] },
      later: { ocps: ['sh'], backups: { points: { kind: 'on' } } },
    },
  ])('shows no takeover if $title', ({ earlier, later }) => {
    const builder = buildRequest({ target: undefined }).approve().migrate().check(earlier);

    expect(listAfterCheck(builder, later)).toEqual([]);
  });

  it('leaves out the one of two clusters whose takeover a user has confirmed', () => {
    const builder = buildRequest({ ...THREE_MIGRATIONS, target: undefined }).approve();
    builder.migrate().closeFollowUps({ kind: 'unmanaged' });
    const [unconfirmed] = builder.nextMigration().migrate().clusterKeys;

    expect(listAfterCheck(builder, { ocps: ['sh'] })).toEqual([{ cluster: unconfirmed, ocp: 'sh' }]);
  });
});

describe('a check in a request with a target', () => {
  it.each<{ outcome: MigrationOutcome; title: string; count: number }>([
    { outcome: 'handed-off', title: 'a takeover', count: 1 },
    { outcome: 'migrated', title: 'no takeover', count: 0 },
    { outcome: 'rolled-back', title: 'no takeover', count: 0 },
  ])('shows $title if it finds a cluster that ended as $outcome', ({ outcome, count }) => {
    const builder = buildRequest().approve().moveOut().check({ ocps: [] }).end(outcome);

    expect(listAfterCheck(builder, { ocps: ['sh'] })).toHaveLength(count);
  });

  it('shows the first result of a handed-off cluster as a takeover only if it has left the source', () => {
    const builder = buildRequest().approve().start().end('handed-off');
    const before = builder.request;

    expect(listSeenTakeovers(before, builder.check({ ocps: ['hz'], hasLeft: false }).request)).toEqual([]);
    expect(listSeenTakeovers(before, builder.check({ ocps: ['hz'], hasLeft: true }).request)).toEqual([
      { cluster: PAYMENTS, ocp: 'hz' },
    ]);
  });
});
