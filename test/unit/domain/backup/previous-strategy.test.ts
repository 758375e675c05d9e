/**
 * How a new read of the source updates the list of the backup strategies that a cluster had. So far, that list holds
 * only the strategy of the tenant `pay`. An entry without a summary is a strategy that the source has never reported.
 * The strategies that were just read come first in the result.
 */
import { describe, expect, it } from 'vitest';
import { ALL_TENANTS_SCOPE, CLUSTER_SCOPE } from '../../../../src/domain/backup/backup-scope.ts';
import { mergeStrategies } from '../../../../src/domain/backup/previous-strategy.ts';

const OLD_PAY = { scope: 'pay', summary: 'daily' };
const NEW_PAY = { scope: 'pay', summary: 'weekly' };
const NEW_CRM = { scope: 'crm', summary: 'hourly' };

describe('a new read of the source', () => {
  it('drops an earlier strategy that the source no longer has', () => {
    expect(mergeStrategies([OLD_PAY], { strategies: [NEW_CRM], unreadable: [] })).toEqual([NEW_CRM]);
  });

  it("leaves out a strategy's settings, which may contain storage keys", () => {
    const withSettings = { ...NEW_CRM, settings: { key: 'secret' } };

    expect(mergeStrategies([], { strategies: [withSettings], unreadable: [] })).toEqual([NEW_CRM]);
  });

  it('keeps an earlier strategy that is unreadable now, and adds another unreadable one without a summary', () => {
    const merged = mergeStrategies([OLD_PAY], { strategies: [], unreadable: ['crm', 'pay'] });

    expect(merged).toEqual([OLD_PAY, { scope: 'crm' }]);
  });

  it("keeps a tenant's earlier strategy if those of all tenants are unreadable", () => {
    const merged = mergeStrategies([OLD_PAY], { strategies: [], unreadable: [ALL_TENANTS_SCOPE] });

    expect(merged).toEqual([OLD_PAY, { scope: ALL_TENANTS_SCOPE }]);
  });

  it("drops a tenant's missing strategy if only the cluster's own is unreadable", () => {
    const merged = mergeStrategies([OLD_PAY], { strategies: [], unreadable: [CLUSTER_SCOPE] });

    expect(merged).toEqual([{ scope: CLUSTER_SCOPE }]);
  });
});

describe('a new read after the cluster has left the source and returned', () => {
  const hasReturned = true;

  it('keeps an earlier strategy that is missing, because it was the move-out that deleted it', () => {
    const merged = mergeStrategies([OLD_PAY], { strategies: [NEW_CRM], unreadable: [] }, hasReturned);

    expect(merged).toEqual([NEW_CRM, OLD_PAY]);
  });

  it('replaces an earlier strategy with the one that the same tenant has now', () => {
    const merged = mergeStrategies([OLD_PAY], { strategies: [NEW_PAY], unreadable: [] }, hasReturned);

    expect(merged).toEqual([NEW_PAY]);
  });
});
