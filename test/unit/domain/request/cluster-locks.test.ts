/**
 * The locks that keep a request's clusters out of other requests. A migrated cluster has a follow-up, the credential
 * import, until someone closes it. A cluster is locked in the source and the target until its migration has ended and
 * its follow-ups are closed.
 */
import { describe, expect, it } from 'vitest';
import { listLockKeys } from '../../../../src/domain/request/cluster-locks.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { buildClusterSpec, buildClusterWithOwnHost } from '../../../support/domain/requests.ts';

const PAYMENTS_WITH_REPLICA = {
  migrations: [[buildClusterSpec({ name: 'replica', type: 'STANDBY' }), buildClusterSpec()]],
};

const listDistinctLocks = ({ request }: RequestBuilder) => [...new Set(listLockKeys(request))];

describe('a request', () => {
  it('locks each cluster of a waiting migration in both the source and the target', () => {
    expect(listDistinctLocks(buildRequest(PAYMENTS_WITH_REPLICA).approve())).toEqual([
      'replica:1001 in hz',
      'replica:1001 in sh',
      'payments:1001 in hz',
      'payments:1001 in sh',
    ]);
  });

  it('also locks a cluster with a follow-up in the third OCP where a check has found it', () => {
    const builder = buildRequest().approve().migrate();
    builder.check({ ocps: ['bj'] });

    expect(listDistinctLocks(builder)).toEqual([
      'payments:1001 in hz',
      'payments:1001 in sh',
      'payments:1001 in bj',
    ]);
  });

  it('locks a cluster with a follow-up only in the source if there is no target', () => {
    const builder = buildRequest({ target: undefined }).approve().moveOut().end('moved-out');

    expect(listDistinctLocks(builder)).toEqual(['payments:1001 in hz']);
  });

  it("releases a standby whose follow-up is closed, while its primary's is still open", () => {
    const builder = buildRequest(PAYMENTS_WITH_REPLICA).approve().migrate();
    builder.recordLifecycle({
      type: 'follow-ups-closed',
      followUps: [{ kind: 'credential-import', cluster: 'replica:1001' }],
      reason: '',
    });

    expect(listDistinctLocks(builder)).toEqual(['payments:1001 in hz', 'payments:1001 in sh']);
  });

  it('locks only the migration in progress after it has expired, not a finished one or one that never started', () => {
    const migrations = ['payments', 'loyalty', 'cards'].map((name, index) => [
      buildClusterWithOwnHost(index + 1, name),
    ]);
    const builder = buildRequest({ migrations }).approve().migrate().closeFollowUps();
    builder.nextMigration().moveOut().recordLifecycle({ type: 'terminated', outcome: 'expired' });

    expect(listDistinctLocks(builder)).toEqual(['loyalty:1002 in hz', 'loyalty:1002 in sh']);
  });
});
