import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { createMasker } from '../../../src/lib/redaction.ts';
import { withRequestId } from '../../../src/lib/request-context.ts';
import { createLogger, LOG_LEVELS } from '../../../src/observability/logger.ts';

/** Logs one line and parses it. */
function logLine(message: string, fields = {}, secrets: readonly string[] = []) {
  let output = '';
  createLogger('info', (line) => (output += line), secrets).info(message, fields);
  expect(output).toMatch(/^\{.*\}\n$/);
  return JSON.parse(output);
}

describe('a log line', () => {
  it('is one JSON object, whose time, level, numbers and IDs stay intact if a secret equals them', () => {
    const ids = ['request', 'user', 'action', 'clusters', 'ocp', 'source', 'target', 'operation', 'version'];
    const fields = { ms: 1234, note: 'two\nlines', ...Object.fromEntries(ids.map((name) => [name, '1234'])) };
    // Short secrets would match harmless words.
    expect(logLine('ready', fields, ['1234', 'info', '', 'rea'])).toEqual({
      ...fields,
      level: 'info',
      at: expect.stringMatching(/^\d{4}-\d\d-\d\dT[\d:.]+Z$/),
      message: 'ready',
    });
  });

  it.each(LOG_LEVELS)('is written only at or above the configured level (%s)', (level) => {
    const lines: string[] = [];
    const log = createLogger(level, (line) => lines.push(JSON.parse(line).level));
    for (const lineLevel of LOG_LEVELS) log[lineLevel]('something');
    expect(lines).toEqual(LOG_LEVELS.slice(LOG_LEVELS.indexOf(level)));
  });

  it('carries the ID of its own request across asynchronous calls', async () => {
    const logLater = (request?: string) => sleep(1).then(() => logLine('done', { request }).request);
    const ids = [
      withRequestId('A', logLater),
      withRequestId('B', logLater),
      logLater(),
      withRequestId('A', () => logLater('C')),
    ];
    expect(await Promise.all(ids)).toEqual(['A', 'B', undefined, 'C']);
  });
});

describe('a secret', () => {
  it('is masked in the message, the stack, and the names and values of fields', () => {
    const secret = 'S3"cret/Wörd+=';
    const fields = { stack: secret, [secret]: encodeURIComponent(secret) };
    expect(logLine(secret, fields, ['S3"cret', secret])).toMatchObject({
      message: '***',
      stack: '***',
      '***': '***',
    });
  });

  it.each([
    ['plain text', 'a&b<c"d é/+'],
    ['JSON', String.raw`a&b<c\"d é/+`],
    ['JSON for a web page', String.raw`a\u0026b\u003cc\u0022d \u00E9/+`],
    ['JSON in JSON', String.raw`a\\u0026b\\u003cc\\\"d \\u00e9\\/+`],
    ['a URL', 'a%26b%3Cc%22d%20%C3%A9%2F%2B'],
    ['a lowercase URL', 'a%26b%3cc%22d%20%c3%a9%2f%2b'],
    ['a URL in a URL', 'a%2526b%253Cc%2522d%2520%25C3%25A9%252F%252B'],
    ['HTML', 'a&amp;b&lt;c&quot;d &#233;/+'],
    ['numeric HTML entities', 'a&#38;b&#x3C;c&#34;d &#xe9;&#47;&#43;'],
    ['uppercase', 'A&B<C"D É/+'],
  ])('is masked when written in %s', (_, escaped) => {
    expect(createMasker(['a&b<c"d é/+'])(`refused: (${escaped}).`)).toBe('refused: (***).');
  });

  it.each([`it''s "it"`, `it's ""it""`, String.raw`it\'s \"it\"`])(
    'is masked in SQL quoting: %s',
    (escaped) => {
      expect(createMasker([`it's "it"`])(`near '${escaped}' at line 1`)).toBe("near '***' at line 1");
    },
  );

  it.each([
    String.raw`'it'\''s mine'`,
    `'it'"'"'s mine'`,
    String.raw`'it'\\''s mine'`,
    String.raw`'it'\''\'\'''\''s mine'`,
  ])('is masked in shell quoting: %s', (quoted) => {
    expect(createMasker([`it's mine`])(`obclient -p${quoted} failed`)).toBe("obclient -p'***' failed");
  });

  it.each([
    'xoxb-1-hidden',
    'xapp-1-A-hidden',
    'AGE-SECRET-KEY-1HIDDEN',
    'Basic aGlkZGVu',
    'Bearer hidden.hid_den',
    'OCP-ACCESS-KEY-HMACSHA1 AKID:hidden=',
  ])('is masked by its format: %s', (secret) => {
    const { message } = logLine(`${secret}, (${secret})`);
    expect(message).not.toMatch(/hid|aGlk/i);
    expect(message).toMatch(/\*\*\*, .*\*\*\*\)/);
  });

  it.each([
    'from the page "Basic Information" of the app',
    "from your app's Basic Information page at api.slack.com/apps",
    'under Basic Information, and start',
    'Basic Information.',
  ])('is not detected in the name of Slack\'s "Basic Information" page: %s', (text) => {
    expect(logLine(text).message).toBe(text);
  });

  it.each(['key', 'secret', 'password', 'token', 'authorization', 'cookie', 'credentials'])(
    'is masked by its field name: %s',
    (name) => {
      expect(logLine('odd', { [name]: 'hidden' }, [name])[name]).toBe('***');
    },
  );
});
