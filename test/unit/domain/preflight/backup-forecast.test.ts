/** What the requester and the approvers are told about the backups of the cluster `orders`. */
import { describe, expect, it } from 'vitest';
import { CLUSTER_SCOPE } from '../../../../src/domain/backup/backup-scope.ts';
import { forecastBackups, listManualScopes } from '../../../../src/domain/preflight/backup-forecast.ts';
import { buildSpecWithTraits, type ClusterTrait } from '../../../support/domain/cluster-traits.ts';

describe("the forecast for a cluster's backups", () => {
  const payStrategy = { scope: 'pay', isKeyMissing: false };

  it('is "none" if the cluster has no strategy', () => {
    const spec = buildSpecWithTraits('with a target that can create tenant strategies');

    expect(forecastBackups(spec)).toBe('none');
    expect(listManualScopes(spec)).toEqual([]);
  });

  it.each<ClusterTrait>(['with a cluster strategy', 'with a tenant strategy'])(
    'is "kept" for a cluster %s that the target can recreate',
    (strategy) => {
      const spec = buildSpecWithTraits('with a target that can create tenant strategies', strategy);

      expect(forecastBackups(spec)).toBe('kept');
      expect(listManualScopes(spec)).toEqual([]);
    },
  );

  // Moveout then assumes that the target can create it.
  it('is "kept" for a tenant strategy if the version of the target was not read', () => {
    const spec = buildSpecWithTraits('with the target sh', 'with a tenant strategy', {
      backupSupport: undefined,
    });

    expect(forecastBackups(spec)).toBe('kept');
    expect(listManualScopes(spec)).toEqual([]);
  });

  it('is "manual" for a tenant strategy that the target is too old to create', () => {
    const spec = buildSpecWithTraits('with a target that cannot create tenant strategies', {
      backupStrategies: [payStrategy],
    });

    expect(forecastBackups(spec)).toBe('manual');
    expect(listManualScopes(spec)).toEqual(['pay']);
  });

  it('is "manual" without a target, because Moveout then recreates nothing', () => {
    const spec = buildSpecWithTraits('without a target', { backupStrategies: [payStrategy] });

    expect(forecastBackups(spec)).toBe('manual');
    expect(listManualScopes(spec)).toEqual(['pay']);
  });

  it('is "manual" only for the strategy whose storage key OCP has masked', () => {
    const spec = buildSpecWithTraits('with the target sh', {
      backupStrategies: [payStrategy, { scope: 'crm', isKeyMissing: true }],
    });

    expect(forecastBackups(spec)).toBe('manual');
    expect(listManualScopes(spec)).toEqual(['crm']);
  });

  it('is "manual" only for the strategies that the source did not report', () => {
    const spec = buildSpecWithTraits('with the target sh', {
      backupStrategies: [payStrategy],
      unreadBackups: [CLUSTER_SCOPE, 'crm'],
    });

    expect(forecastBackups(spec)).toBe('manual');
    expect(listManualScopes(spec)).toEqual([CLUSTER_SCOPE, 'crm']);
  });
});

describe('the first backup, without which scheduled backups can fail in OCP V4.3.5', () => {
  it.each<ClusterTrait>([
    'with a tenant strategy',
    'with a cluster strategy',
    'with a strategy whose storage key is masked',
    'with unreadable strategies',
  ])('is needed for a cluster %s, because it may have an active schedule', (strategy) => {
    const { backups } = buildSpecWithTraits('with a target that needs first backups', strategy);

    expect(backups.needsFirstBackup).toBe(true);
  });

  it('is not needed for a cluster without a strategy', () => {
    const { backups } = buildSpecWithTraits('with a target that needs first backups', {
      backupStrategies: [],
    });

    expect(backups).not.toHaveProperty('needsFirstBackup');
  });

  it('is not needed for a paused strategy, which schedules no backups', () => {
    const { backups } = buildSpecWithTraits(
      'with a target that needs first backups',
      'with a paused strategy',
    );

    expect(backups).not.toHaveProperty('needsFirstBackup');
  });

  it('is needed if only one of two strategies is paused', () => {
    const { backups } = buildSpecWithTraits('with a target that needs first backups', {
      backupStrategies: [
        { scope: 'pay', isKeyMissing: false, isPaused: true },
        { scope: 'crm', isKeyMissing: false },
      ],
    });

    expect(backups.needsFirstBackup).toBe(true);
  });

  it('is not needed in a target of another version', () => {
    const { backups } = buildSpecWithTraits('with the target sh', 'with a tenant strategy', {
      backupSupport: { hasTenantStrategyApi: true, needsFirstBackups: false },
    });

    expect(backups).not.toHaveProperty('needsFirstBackup');
  });
});
