import { expect, it } from 'vitest';
import { parseBackupScope } from '../../../../src/domain/backup/backup-scope.ts';
import { forecastBackups, listManualScopes } from '../../../../src/domain/preflight/backup-forecast.ts';
import { buildSpecWithTraits } from '../../../support/domain/cluster-traits.ts';
import { testRule } from '../../../support/domain/rule-table.ts';

it.each([
  { traits: 'to V4.3.5', forecast: 'none', manual: [] },
  { traits: 'to V4.3.5, cluster strategy', forecast: 'kept', manual: [] },
  { traits: 'to V4.3.5, tenant strategy', forecast: 'kept', manual: [] },
  { traits: 'to V4.2.2, tenant strategy', forecast: 'manual', manual: ['pay'] },
  { traits: 'to sh, tenant strategy', forecast: 'kept', manual: [] },
  { traits: 'tenant strategy', forecast: 'manual', manual: ['pay'] },
  { traits: 'to sh, one masked key', forecast: 'manual', manual: ['pay'] },
  { traits: 'to sh, tenant strategy, unread strategies', forecast: 'manual', manual: ['the cluster', 'crm'] },
])('forecasts $forecast backups for $traits', ({ traits, ...expected }) => {
  const spec = buildSpecWithTraits(traits);

  expect({ forecast: forecastBackups(spec), manual: listManualScopes(spec) }).toEqual(expected);
});

it.each(['tenant strategy', 'cluster strategy', 'masked key', 'unread strategies'])(
  'warns that V4.3.5 needs a first backup, given %s',
  (trait) => {
    expect(buildSpecWithTraits(`to V4.3.5, ${trait}`).backups.needsFirstBackup).toBe(true);
  },
);

it.each(['to V4.3.5', 'to V4.3.5, paused strategy', 'to V4.3.3, tenant strategy'])(
  'does not warn about a first backup, given %s',
  (traits) => {
    expect(buildSpecWithTraits(traits).backups).not.toHaveProperty('needsFirstBackup');
  },
);

testRule('parses a scope', parseBackupScope, [
  'every tenant | all-tenants',
  'the second copy of pay | second-copy tenant pay',
  'the second copy of the cluster | second-copy cluster',
]);
