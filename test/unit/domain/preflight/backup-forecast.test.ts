import { parseBackupScope } from '../../../../src/domain/backup/backup-scope.ts';
import { forecastBackups } from '../../../../src/domain/preflight/backup-forecast.ts';
import { buildSpecWithTraits } from '../../../fixtures/cluster-traits.ts';
import { testRule } from '../../../fixtures/rule-table.ts';

testRule(
  'forecasts the backups with and without first backups, and lists the manual ones',
  (traits) => {
    const spec = buildSpecWithTraits(traits);
    return [
      forecastBackups(spec, { startsFirstBackups: true }),
      forecastBackups(spec, {}),
      spec.backups.manual,
    ];
  },
  [
    'to V4.3.5 | none, none',
    'to V4.3.5, cluster strategy | kept, kept',
    'to V4.3.5, tenant strategy | kept, manual',
    'to V4.3.3, tenant strategy | kept, kept',
    'to V4.2.2, tenant strategy | manual, manual, pay',
    'to sh, tenant strategy | kept, kept',
    'tenant strategy | manual, manual, pay',
    'to sh, one masked key | manual, manual, pay',
    'to V4.3.5, masked key | manual, manual, pay',
    'to sh, tenant strategy, unread strategies | manual, manual, the cluster, crm',
    'to sh, unread strategies, all tenants covered | manual, manual, crm',
  ],
);

testRule('parses a scope', parseBackupScope, [
  'every tenant | all-tenants',
  'the second copy of pay | second-copy tenant pay',
  'the second copy of the cluster | second-copy cluster',
]);
