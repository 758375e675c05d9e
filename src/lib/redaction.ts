export const MASK = '***';
/** Slack tokens, age secrets and HTTP logins. "Basic Information" is the page where Slack shows the token, not a login. */
const SECRET_PATTERN =
  /\b(xox[a-z]-|xapp-|AGE-SECRET-KEY-|(?:Basic(?! Information(?![\w:+/=-]))|Bearer|OCP-ACCESS-KEY-HMACSHA1) )[\w.:+/=-]+/gi;
/** Shorter values are found in harmless words. */
const MIN_SECRET_LENGTH = 4;

/** Masks the secrets as JSON, URLs, HTML, shells and SQL write them, and all that looks like a token. */
export function createMasker(secrets: readonly string[]): (line: string) => string {
  const longestFirst = [...new Set(secrets)]
    .filter((secret) => secret.length >= MIN_SECRET_LENGTH)
    .sort((a, b) => b.length - a.length);
  const spellings = longestFirst.flatMap((secret) => [
    ...[...new Set([...listSqlEscapes(secret), secret])].map(buildPattern),
    ...buildShellPatterns(secret),
  ]);
  const anyOf = new RegExp(spellings.join('|') || '(?!)', 'giu');
  return (line) => line.replace(anyOf, MASK).replace(SECRET_PATTERN, `$1${MASK}`);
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

/** SQL doubles the quotes that it uses. */
function listSqlEscapes(secret: string): string[] {
  return ["'", '"'].map((quote) => secret.replaceAll(quote, quote + quote));
}

/** A pattern that finds a character as it is, or escaped for JSON, URLs or HTML, also several times over. */
function buildCharPattern(char: string): string {
  if (/\w/.test(char)) return char;
  const itself = `\\u{${char.codePointAt(0)?.toString(16)}}`;
  const inUrl = `(?:%(?:25){0,3}\\w\\w){${Buffer.byteLength(char)}}`;
  return `(?:\\\\{0,7}${itself}|\\\\{1,7}(?:u\\w{4}|x\\w\\w)|${inUrl}|&(?:amp;){0,3}#?\\w{1,8};)`;
}
