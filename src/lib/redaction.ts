/** Masks secrets in text, such as a log line or an error from OCP. */

import { uniq } from 'es-toolkit';

/** The text that replaces a secret. */
export const MASK = '***';
/** Matches Slack tokens, age keys and HTTP credentials, but not Slack's settings page "Basic Information". */
const SECRET_PATTERN =
  /\b(xox[a-z]-|xapp-|AGE-SECRET-KEY-|(?:Basic(?! Information(?![\w:+/=-]))|Bearer|OCP-ACCESS-KEY-HMACSHA1) )[\w.:+/=-]+/gi;
/** Shorter secrets are not masked, because they would match harmless words. */
const MIN_SECRET_LENGTH = 4;

/**
 * Creates a function that masks the given secrets and anything that looks like a token. It also finds secrets
 * that are escaped for JSON, URLs, HTML, a shell or SQL.
 */
export function createMasker(secrets: readonly string[]): (line: string) => string {
  // Longer secrets come first. Otherwise, a secret that begins with another one would be masked only in part.
  const longestFirst = uniq(secrets)
    .filter((secret) => secret.length >= MIN_SECRET_LENGTH)
    .sort((first, second) => second.length - first.length);

  const patterns = longestFirst.flatMap((secret) => {
    const spellings = uniq([...listSqlEscapes(secret), secret]);
    return [...spellings.map(buildPattern), ...buildShellPatterns(secret)];
  });

  // An empty pattern would match everywhere, while `(?!)` matches nowhere.
  const anySecret = new RegExp(patterns.length > 0 ? patterns.join('|') : '(?!)', 'giu');

  // The prefix of a token, such as `xoxb-`, is kept to show what was masked.
  return (line) => line.replace(anySecret, MASK).replace(SECRET_PATTERN, `$1${MASK}`);
}

function buildPattern(text: string): string {
  return [...text].map(buildCharPattern).join('');
}

/** A shell writes `'` as `'\''` or `'"'"'`, and every further level of quoting adds more quotes and backslashes. */
function buildShellPatterns(secret: string): string[] {
  const pieces = secret.split(/['"\\]+/);
  if (!secret.includes("'") || pieces.join('') === '') return [];
  return [pieces.map(buildPattern).join(String.raw`['"\\]{1,64}`)];
}

/** SQL escapes a quote by doubling it. */
function listSqlEscapes(secret: string): string[] {
  return ["'", '"'].map((quote) => secret.replaceAll(quote, quote + quote));
}

/** Builds a pattern that matches a character literally, or escaped one or more times for JSON, URLs or HTML. */
function buildCharPattern(char: string): string {
  if (/\w/.test(char)) return char;

  const literal = `\\u{${char.codePointAt(0)?.toString(16)}}`;
  // Such as `"`, `\"` or `\\\"`. Three levels of JSON make seven backslashes.
  const backslashed = `\\\\{0,7}${literal}`;
  // Such as `\u0022` or `\x22`.
  const hexEscaped = String.raw`\\{1,7}(?:u\w{4}|x\w\w)`;
  // Such as `%22` or `%2522`, once for each byte of the character.
  const urlEncoded = `(?:%(?:25){0,3}\\w\\w){${Buffer.byteLength(char)}}`;
  // Such as `&quot;`, `&#34;` or `&amp;quot;`.
  const htmlEntity = String.raw`&(?:amp;){0,3}#?\w{1,8};`;

  return `(?:${backslashed}|${hexEscaped}|${urlEncoded}|${htmlEntity})`;
}
