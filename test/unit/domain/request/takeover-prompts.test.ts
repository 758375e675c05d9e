/**
 * The password inputs in the confirmation of a recovery action. A cluster has the accounts root@sys and proxyro@sys.
 */
import { describe, expect, it } from 'vitest';
import { listRecoveryPasswords } from '../../../../src/domain/request/takeover-prompts.ts';

describe('a recovery of a few clusters', () => {
  it('gives each cluster its own input for each account', () => {
    expect(listRecoveryPasswords(['crm:1', 'shop:2'], {})).toMatchObject([
      { account: 'root@sys', clusters: ['crm:1'], isIndividual: true },
      { account: 'proxyro@sys', clusters: ['crm:1'], isIndividual: true },
      { account: 'root@sys', clusters: ['shop:2'], isIndividual: true },
      { account: 'proxyro@sys', clusters: ['shop:2'], isIndividual: true },
    ]);
  });
});

describe('a recovery of more than 20 clusters, whose own inputs would not fit in a modal,', () => {
  const clusters = Array.from({ length: 21 }, (_, index) => `shop:${index}`);

  /** Lists the inputs for root@sys, given its stored passwords by cluster key. */
  function listRootInputs(stored: Record<string, string>) {
    const inputs = listRecoveryPasswords(clusters, { 'root@sys': stored });
    return inputs.filter(({ account }) => account === 'root@sys');
  }

  it('has one input for all clusters if their stored passwords are equal', () => {
    const stored = Object.fromEntries(clusters.map((key) => [key, 'same password']));

    expect(listRootInputs(stored)).toMatchObject([{ clusters }]);
  });

  it('has no input if the stored passwords differ, because it would overwrite them all with one', () => {
    const stored = Object.fromEntries(clusters.map((key) => [key, `password of ${key}`]));

    expect(listRootInputs(stored)).toEqual([]);
  });

  it('has one input for only those clusters whose password is missing', () => {
    const allButFirstTwo = clusters.slice(2);
    const stored = Object.fromEntries(allButFirstTwo.map((key) => [key, `password of ${key}`]));

    expect(listRootInputs(stored)).toMatchObject([{ clusters: ['shop:0', 'shop:1'] }]);
  });
});
