import {
  findSimilarClusters,
  matchesClusterName,
  parseClusterKey,
} from '../../../../src/domain/cluster/cluster.ts';
import { isSameCluster } from '../../../../src/domain/cluster/identity.ts';
import { buildSpecWithTraits } from '../../../support/domain/cluster-traits.ts';
import { parseClusters } from '../../../support/domain/inventory.ts';
import { splitList, testRule } from '../../../support/domain/rule-table.ts';

testRule(
  'matches input to the cluster Shop:1001',
  (input) => matchesClusterName(input, parseClusterKey('Shop:1001')),
  ['SHOP | true', 'shop:1001 | true', 'shop:1 | false', 'shop:10011 | false', 'sho | false'],
);

testRule(
  'suggests managed clusters with a similar name',
  (input) =>
    findSimilarClusters([{ ocp: 'hz', clusters: parseClusters('Payments, pay MOVED_OUT') }], input).map(
      ({ name }) => name,
    ),
  ['pay | Payments', 'PAYMENTS-old | Payments', 'paymnets | Payments', 'paymxxxs |'],
);

testRule(
  'recognizes a cluster by its key and one server',
  (key, addresses) =>
    isSameCluster(buildSpecWithTraits('', [1]), {
      ...parseClusterKey(key),
      addresses: splitList(addresses),
    }) ?? 'unknown',
  [
    'orders:1002 | 10.0.0.9, 10.0.0.3 | true',
    'orders:1002 | orders-1 | true',
    'orders:1002 | 10.0.0.9 | false',
    'orders:1002 | | unknown',
    'orders:0 | 10.0.0.3 | unknown',
    'orders:1003 | 10.0.0.3 | false',
    'orders2:1002 | 10.0.0.3 | false',
  ],
);
