/**
 * Untrusted text is displayed literally, cannot mention anyone, and fits Slack's limits. Slack's mrkdwn can escape only
 * `&`, `<` and `>`. It counts code points, and `𝒳` is one code point, although its length in JavaScript is 2.
 */
import { describe, expect, it } from 'vitest';
import {
  escapeText,
  formatChannel,
  formatCode,
  formatMention,
  formatPlainName,
  getTextLength,
  toNotificationText,
  truncate,
  truncateFallback,
} from '../../../../src/slack/text/mrkdwn.ts';

describe('escaped text', () => {
  it('is unchanged if its underscores and colons are inside words, where they format nothing', () => {
    const text = 'ob_订单_1.db-2 at 10.1.0.11, 12:30:45';

    expect(escapeText(text)).toBe(text);
  });

  it('has entities in place of ampersands and angle brackets, so that it mentions no one', () => {
    expect(escapeText('<!channel> && <@U0ADA>')).toBe('&lt;!channel&gt; &amp;&amp; &lt;@U0ADA&gt;');
  });

  it('is one line, without control characters or changes of the writing direction', () => {
    expect(escapeText('a\nb\r\n\tc\u202e\u2028\u2066d\u0000')).toBe('a b c d');
  });

  it.each(['*a', '~a', 'a_', ':1st_place:'])(
    'shows %j as code, because Slack could take it for markup',
    (text) => {
      expect(escapeText(text)).toBe(`\`${text}\``);
    },
  );

  it('is shown as code if it has backticks, which become apostrophes so that they cannot end the code', () => {
    expect(escapeText('a ```b```')).toBe("`a '''b'''`");
  });

  it('is truncated before it is escaped, so that no entity is cut', () => {
    expect(escapeText('𝒳&&&', 3)).toBe('𝒳&amp;…');
  });

  it('is not cut to the 80 characters of a name when it is shown as code', () => {
    const stars = '*'.repeat(99);

    expect(escapeText(stars)).toBe(`\`${stars}\``);
  });
});

describe('a name', () => {
  it('is one escaped line as code, with apostrophes in place of its backticks', () => {
    expect(formatCode('a`b\n<c>')).toBe("`a'b &lt;c&gt;`");
  });

  it('gets a placeholder as code if it is blank', () => {
    expect(formatCode(' ')).toBe('`(no name)`');
  });

  it('is truncated as code before it is escaped, so that no entity is cut', () => {
    expect(formatCode('<<<', 2)).toBe('`&lt;…`');
  });

  it('is one escaped line without markup in a notification', () => {
    expect(formatPlainName('a\n<b>')).toBe('a &lt;b&gt;');
  });
});

describe('a reference to a user or a channel', () => {
  it('mentions a user whose ID starts with W, as in Enterprise Grid', () => {
    expect(formatMention('W0ADA')).toBe('<@W0ADA>');
  });

  it('is escaped text if the user ID is malformed, so that it cannot mention others', () => {
    expect(formatMention('U0ADA> <!here')).toBe('U0ADA&gt; &lt;!here');
  });

  it('is escaped text if the channel ID is malformed, so that it cannot mention anyone', () => {
    expect(formatChannel('C1> <!here')).toBe('C1&gt; &lt;!here');
  });
});

describe('the text of a notification', () => {
  it('loses its backticks, and has the fallback in place of a date token, but stays escaped', () => {
    expect(toNotificationText('`&lt;b&gt;` since <!date^1^21:14 ({ago})|21:14>')).toBe(
      '&lt;b&gt; since 21:14',
    );
  });

  it("is truncated to Slack's 4,000 bytes, including the ellipsis", () => {
    // Both `订` and `…` have three bytes, so 1,333 characters fit.
    expect(truncateFallback('订'.repeat(2_000))).toBe(`${'订'.repeat(1_332)}…`);
  });
});

describe('the length of a text', () => {
  it('is its number of code points', () => {
    expect(getTextLength('𝒳𝒳')).toBe(2);
  });

  it('needs no truncation if exactly as many code points are allowed', () => {
    expect(truncate('𝒳𝒳𝒳', 3)).toBe('𝒳𝒳𝒳');
  });
});
