/**
 * Which missing backups an operator has accepted. Any other is a result that no one approved: it stalls its migration,
 * and pages afterward.
 *
 * The request migrates `payments` and then `loyalty`. Each has tenants named `pay` and `crm`, so a strategy's scope
 * alone does not say which cluster it belongs to.
 */

import { describe, expect, it } from 'vitest';
import { isBackupExcused, listUnapprovedResults } from '../../../../src/domain/request/unapproved-results.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { LOYALTY, PAYMENTS, TWO_MIGRATIONS } from '../../../support/domain/requests.ts';

const NOT_SET_UP = { kind: 'rejected', reason: 'No such storage' } as const;

/** Takes the current migration's cluster over, and stalls because the strategy of its tenant `pay` is missing. */
function stallOnTenantPay(builder: RequestBuilder): RequestBuilder {
  const missingBackups = builder.clusterKeys.map((cluster) => ({ cluster, scope: 'pay', state: NOT_SET_UP }));
  return builder.moveOut().takeOver().stall({ reason: 'backups-failed', missingBackups });
}

function isExcused({ request, migration }: RequestBuilder, cluster: string, scope: string): boolean {
  return isBackupExcused(request, migration, { cluster, scope });
}

describe('Continue Without Backups for one migration', () => {
  function continueWithoutPayInPayments(): RequestBuilder {
    return stallOnTenantPay(buildRequest(TWO_MIGRATIONS).approve()).chooseRecovery('skip-backups');
  }

  it("excuses the strategy that was missing, but not another tenant's in the same cluster", () => {
    const builder = continueWithoutPayInPayments();

    expect(isExcused(builder, PAYMENTS, 'pay')).toBe(true);
    expect(isExcused(builder, PAYMENTS, 'crm')).toBe(false);
  });

  it('does not excuse the strategy of a tenant with the same name in a later cluster', () => {
    const builder = continueWithoutPayInPayments().end('migrated').nextMigration();

    expect(isExcused(builder, LOYALTY, 'pay')).toBe(false);
  });

  // Both checks find their cluster in the target, OCP sh.
  it('leaves only the later cluster as an unapproved result if both end without that strategy', () => {
    const builder = continueWithoutPayInPayments().end('migrated');
    builder.check({ backups: { pay: NOT_SET_UP } }, [PAYMENTS]);
    builder.nextMigration().migrate();
    builder.check({ backups: { pay: NOT_SET_UP } }, [LOYALTY]);

    expect(listUnapprovedResults(builder.request)).toEqual([
      { kind: 'backups-off', cluster: LOYALTY, scope: 'pay', ocps: ['sh'] },
    ]);
  });
});

describe('Continue Without Backups for the rest of the request', () => {
  it('excuses every strategy of a later cluster', () => {
    const builder = stallOnTenantPay(buildRequest(TWO_MIGRATIONS).approve());

    builder.chooseRecovery('skip-backups', { coversRest: true }).end('migrated').nextMigration();

    expect(isExcused(builder, LOYALTY, 'pay')).toBe(true);
    expect(isExcused(builder, LOYALTY, 'crm')).toBe(true);
  });

  it('excuses nothing in a migration that had already ended', () => {
    const builder = buildRequest(TWO_MIGRATIONS).approve().atMinute(10).migrate().nextMigration();

    stallOnTenantPay(builder).atMinute(20).chooseRecovery('skip-backups', { coversRest: true });

    expect(isExcused(builder.previousMigration(), PAYMENTS, 'pay')).toBe(false);
  });
});
