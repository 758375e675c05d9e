/** The JSON log, and how it masks secrets: those that it was given, and those that it recognizes by itself. */
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { createMasker } from '../../../src/lib/redaction.ts';
import { withRequestId } from '../../../src/lib/request-context.ts';
import { createLogger, type LogLevel } from '../../../src/observability/logger.ts';

/** Logs at the level `info`, checks that the output is one line of JSON, and returns it parsed. */
function logLine(message: string, fields = {}, secrets: readonly string[] = []) {
  let output = '';
  createLogger('info', (line) => (output += line), secrets).info(message, fields);
  expect(output).toMatch(/^\{.*\}\n$/);
  return JSON.parse(output);
}

describe('a log line', () => {
  it('is one JSON object with its level, time, message and fields, even if a field has a line break', () => {
    expect(logLine('ready', { ms: 1234, note: 'two\nlines' })).toEqual({
      level: 'info',
      at: expect.stringMatching(/^\d{4}-\d\d-\d\dT[\d:.]+Z$/),
      message: 'ready',
      ms: 1234,
      note: 'two\nlines',
    });
  });

  it.each<{ level: LogLevel; written: LogLevel[] }>([
    { level: 'debug', written: ['debug', 'info', 'warn', 'error'] },
    { level: 'info', written: ['info', 'warn', 'error'] },
    { level: 'warn', written: ['warn', 'error'] },
    { level: 'error', written: ['error'] },
  ])('is written only if it is at least as severe as the configured level $level', ({ level, written }) => {
    const writtenLevels: string[] = [];
    const log = createLogger(level, (line) => writtenLevels.push(JSON.parse(line).level));

    log.debug('something');
    log.info('something');
    log.warn('something');
    log.error('something');

    expect(writtenLevels).toEqual(written);
  });

  it('carries the ID of its own request, or none, while the work of several requests is interleaved', async () => {
    const logLater = () => sleep(1).then(() => logLine('done'));

    const [inA, inB, outside] = await Promise.all([
      withRequestId('A', logLater),
      withRequestId('B', logLater),
      logLater(),
    ]);

    expect(inA.request).toBe('A');
    expect(inB.request).toBe('B');
    expect(outside.request).toBeUndefined();
  });

  it('carries the request ID from its own fields rather than that of the surrounding work', async () => {
    const line = await withRequestId('A', async () => logLine('done', { request: 'C' }));

    expect(line.request).toBe('C');
  });
});

describe('a secret', () => {
  it('is masked in the message, the stack, and the names and values of fields', () => {
    const secret = 'S3"cret/Wörd+=';
    const fields = { stack: secret, [secret]: encodeURIComponent(secret) };

    expect(logLine(secret, fields, [secret])).toMatchObject({ message: '***', stack: '***', '***': '***' });
  });

  it('is masked as a whole, even if another secret equals its beginning', () => {
    expect(logLine('S3cret/Word', {}, ['S3cret', 'S3cret/Word']).message).toBe('***');
  });

  it('is not masked in the level, in numbers or in IDs that equal it, because that would reveal it', () => {
    const idNames = [
      'request',
      'user',
      'action',
      'clusters',
      'ocp',
      'source',
      'target',
      'operation',
      'version',
    ];
    const ids = Object.fromEntries(idNames.map((name) => [name, '1234']));

    const line = logLine('ready', { ms: 1234, ...ids }, ['1234', 'info']);

    expect(line).toMatchObject({ level: 'info', ms: 1234, ...ids });
  });

  it('is not masked if it has fewer than four characters, because it would match harmless words', () => {
    expect(logLine('ready', {}, ['', 'rea']).message).toBe('ready');
  });

  // Each row writes the secret a&b<c"d é/+ in another way.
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
    'is masked even if SQL has escaped its quotes, as in %s',
    (escaped) => {
      expect(createMasker([`it's "it"`])(`near '${escaped}' at line 1`)).toBe("near '***' at line 1");
    },
  );

  it.each([
    String.raw`'it'\''s mine'`,
    `'it'"'"'s mine'`,
    String.raw`'it'\\''s mine'`,
    String.raw`'it'\''\'\'''\''s mine'`,
  ])('is masked even if one or more shells have escaped its quote, as in %s', (quoted) => {
    expect(createMasker([`it's mine`])(`obclient -p${quoted} failed`)).toBe("obclient -p'***' failed");
  });

  it.each([
    'xoxb-1-hidden',
    'xapp-1-A-hidden',
    'AGE-SECRET-KEY-1HIDDEN',
    'Basic aGlkZGVu',
    'Bearer hidden.hid_den',
    'OCP-ACCESS-KEY-HMACSHA1 AKID:hidden=',
  ])(
    'is masked wherever it occurs, without being known, if it looks like the token or credential %s',
    (secret) => {
      const { message } = logLine(`${secret}, (${secret})`);

      // Only the prefix may remain. `aGlkZGVu` is "hidden" in Base64.
      expect(message).not.toMatch(/hid|aGlk/i);
      expect(message).toMatch(/\*\*\*, .*\*\*\*\)/);
    },
  );

  it.each([
    'from the page "Basic Information" of the app',
    "from your app's Basic Information page at api.slack.com/apps",
    'under Basic Information, and start',
    'Basic Information.',
  ])('is not suspected in the name of a Slack page that only looks like Basic authentication: %s', (text) => {
    expect(logLine(text).message).toBe(text);
  });

  it.each(['key', 'secret', 'password', 'token', 'authorization', 'cookie', 'credentials'])(
    'is masked without being known if its field is named %s',
    (name) => {
      // The only known secret equals the field's name. The name must stay, or the field would not be recognized.
      const line = logLine('odd', { [name]: 'hidden' }, [name]);

      expect(line[name]).toBe('***');
    },
  );
});
