import { expect, it } from 'vitest';
import { listRecoveryPasswords } from '../../../../src/domain/request/takeover-prompts.ts';

const MANY = Array.from({ length: 21 }, (_, index) => `shop:${index}`);

it('gives each cluster of a recovery its own pair of inputs', () => {
  expect(listRecoveryPasswords(['crm:1', 'shop:2'], {})).toMatchObject([
    { account: 'root@sys', clusters: ['crm:1'], isIndividual: true },
    { account: 'proxyro@sys', clusters: ['crm:1'], isIndividual: true },
    { account: 'root@sys', clusters: ['shop:2'], isIndividual: true },
    { account: 'proxyro@sys', clusters: ['shop:2'], isIndividual: true },
  ]);
});

it.each([
  { behavior: 'replaces equal passwords together', stored: MANY.map((key) => [key, 'same']), inputs: [MANY] },
  { behavior: 'never replaces different passwords', stored: MANY.map((key) => [key, key]), inputs: [] },
  {
    behavior: 'asks only for the missing passwords',
    stored: MANY.slice(2).map((key) => [key, key]),
    inputs: [MANY.slice(0, 2)],
  },
])('$behavior in a recovery of more than 20 clusters', ({ stored, inputs }) => {
  const prompts = listRecoveryPasswords(MANY, { 'root@sys': Object.fromEntries(stored) });

  const rootPrompts = prompts.filter(({ account }) => account === 'root@sys');
  expect(rootPrompts.map(({ clusters }) => clusters)).toEqual(inputs);
});
