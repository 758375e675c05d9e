/** Masks the secrets that Moveout knows, and anything that looks like a token, in a line of text. */
import { describe, expect, it } from 'vitest';
import { createMasker } from '../../../src/lib/redaction.ts';

describe('masking a line', () => {
  it('hides all of a secret that starts with another secret', () => {
    const mask = createMasker(['pass', 'pass-word']);

    expect(mask('pass-word, pass')).toBe('***, ***');
  });

  it('finds a secret that is percent-encoded or escaped with a backslash', () => {
    const mask = createMasker(['a.b😀']);

    expect(mask('a.b%F0%9F%98%80')).toBe('***');
    expect(mask(String.raw`a\x2eb😀`)).toBe('***');
  });

  it('does not take the dot in a secret for a wildcard', () => {
    const mask = createMasker(['a.b😀']);

    expect(mask('axb😀')).toBe('axb😀');
  });

  it('finds a secret that was escaped twice for HTML', () => {
    const mask = createMasker(['a&bc']);

    expect(mask('a&amp;amp;bc')).toBe('***');
  });

  it('hides all of a secret after "Basic", although a token would end at its #', () => {
    const mask = createMasker(['a#bc']);

    expect(mask('Basic a#bc')).toBe('Basic ***');
  });

  it('leaves an apostrophe alone if a secret consists only of quotes', () => {
    // To find a secret that a shell has quoted, any run of quotes stands for its own. Here that would match every
    // quote.
    const mask = createMasker(["''''"]);

    expect(mask("it's")).toBe("it's");
  });

  it('hides Slack and bearer tokens that it was not given, and keeps their prefixes', () => {
    const mask = createMasker([]);

    expect(mask('xoxp-1-a, bearer b+/=c')).toBe('xoxp-***, bearer ***');
  });
});
