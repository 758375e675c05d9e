import { mergeStrategies } from '../../../../src/domain/backup/previous-strategy.ts';
import { splitList, testRule } from '../../../support/domain/rule-table.ts';

// Columns: the scopes that were read, those that are unreadable, and whether the cluster has left and returned.
testRule(
  'merges a new read, without its settings, into the old strategy of pay',
  (scopes, unreadable, returned) => {
    const strategies = splitList(scopes).map((scope) => ({ scope, summary: 'new', settings: 'secret' }));
    return mergeStrategies(
      [{ scope: 'pay', summary: 'old' }],
      { strategies, unreadable: splitList(unreadable) },
      returned !== '',
    );
  },
  [
    'crm | | | crm new',
    'crm | | returned | crm new, pay old',
    'pay | | returned | pay new',
    '| crm, pay | | pay old, crm',
    '| every tenant | | pay old, every tenant',
    '| the cluster | | the cluster',
  ],
);
