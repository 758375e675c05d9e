import { expect, it } from 'vitest';
import { revisePasswordPrompts } from '../../../../src/domain/request/takeover-prompts.ts';

// Each letter is a cluster, each word is an input, and a star marks a required one.
it.each([
  ['root@sys', 'abc', 'wrong', '', 'abc*'],
  ['root@sys', 'abc', 'wrong', 'abc', 'abc*'],
  ['root@sys', 'abcdefg', 'wrong', 'cdefg', 'ab* c* d* e* f* g*'],
  ['root@sys', 'abcdefg', 'wrong', 'bcdefg', 'a*'],
  ['proxyro@sys', 'abc', 'wrong', 'c', 'ab c'],
  ['proxyro@sys', 'abc', 'omitted', 'abc', 'a* b* c*'],
  ['proxyro@sys', 'abcdefg', 'omitted', 'bcdefg', 'bcdefg*'],
] as const)(
  'revises a %s input for %s that was %s for "%s" to %s',
  (account, clusters, how, rejected, expected) => {
    const prompts = revisePasswordPrompts(
      [{ account, clusters: [...clusters], isRequired: account === 'root@sys' }],
      [...rejected].map((cluster) => ({ cluster, account, failure: {}, isOmitted: how === 'omitted' })),
    );
    expect(prompts.map((prompt) => prompt.clusters.join('') + (prompt.isRequired ? '*' : '')).join(' ')).toBe(
      expected,
    );
  },
);
