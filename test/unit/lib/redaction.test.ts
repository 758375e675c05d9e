import { expect, it } from 'vitest';
import { createMasker } from '../../../src/lib/redaction.ts';

it.each([
  [['pass', 'pass-word'], 'pass-word, pass', '***, ***'],
  [['a.b😀'], 'a.b%F0%9F%98%80, a\\x2eb😀, axb😀', '***, ***, axb😀'],
  [['a&bc'], 'a&amp;amp;bc', '***'],
  [['a#bc'], 'Basic a#bc', 'Basic ***'],
  [["''''"], "it's", "it's"],
  [[], 'xoxp-1-a, bearer b+/=c', 'xoxp-***, bearer ***'],
])('masks %j and tokens in %j as %j', (secrets, line, masked) => {
  expect(createMasker(secrets)(line)).toBe(masked);
});
