/** How a name that a user has typed is matched with clusters. */
import { describe, expect, it } from 'vitest';
import { findSimilarClusters, matchesClusterName } from '../../../../src/domain/cluster/cluster.ts';
import { ORDERS_CLUSTER } from '../../../support/domain/clusters.ts';

describe('the cluster Shop:1001', () => {
  const shop = { name: 'Shop', obClusterId: 1001 };

  it.each(['SHOP', 'shop:1001'])('matches %j, which is its name or its key in another case', (input) => {
    expect(matchesClusterName(input, shop)).toBe(true);
  });

  it.each(['sho', 'shop:1', 'shop:10011'])('does not match %j, which only begins the same way', (input) => {
    expect(matchesClusterName(input, shop)).toBe(false);
  });
});

describe('the suggestions for a name that matches no cluster', () => {
  const payments = { ...ORDERS_CLUSTER, name: 'Payments' };
  const listings = [{ kind: 'readable', ocp: 'hz', clusters: [payments] }] as const;

  it('include a cluster whose name contains the input', () => {
    expect(findSimilarClusters(listings, 'pay')).toEqual([payments]);
  });

  it('include a cluster whose name is part of the input, ignoring case', () => {
    expect(findSimilarClusters(listings, 'PAYMENTS-old')).toEqual([payments]);
  });

  it('include a cluster whose name differs in two letters, which is likely a typo', () => {
    expect(findSimilarClusters(listings, 'paymnets')).toEqual([payments]);
  });

  it('omit a cluster whose name differs in three letters', () => {
    expect(findSimilarClusters(listings, 'paymxxxs')).toEqual([]);
  });

  it('omit a cluster that has moved out', () => {
    const movedOut = { ...ORDERS_CLUSTER, name: 'payroll', status: 'MOVED_OUT' };

    expect(
      findSimilarClusters([{ kind: 'readable', ocp: 'hz', clusters: [payments, movedOut] }], 'pay'),
    ).toEqual([payments]);
  });
});
