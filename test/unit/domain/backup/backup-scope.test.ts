/** Events store what a backup strategy applies to as a string key. A tenant's key is its name, which has no spaces. */
import { describe, expect, it } from 'vitest';
import { parseBackupScope } from '../../../../src/domain/backup/backup-scope.ts';

describe('a stored scope key', () => {
  it('stands for all tenants if it is "every tenant"', () => {
    expect(parseBackupScope('every tenant')).toEqual({ kind: 'all-tenants' });
  });

  it("can name the second copy of a tenant's strategy", () => {
    expect(parseBackupScope('the second copy of pay')).toEqual({
      kind: 'second-copy',
      of: { kind: 'tenant', name: 'pay' },
    });
  });

  it("can name the second copy of the cluster's strategy", () => {
    expect(parseBackupScope('the second copy of the cluster')).toEqual({
      kind: 'second-copy',
      of: { kind: 'cluster' },
    });
  });
});
