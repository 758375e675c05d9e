import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { createMasker } from '../../../src/lib/redaction.ts';
import { withRequestId } from '../../../src/lib/request-context.ts';
import { createLogger, LOG_LEVELS } from '../../../src/observability/logger.ts';
import type { Logger } from '../../../src/ports/runtime.ts';

function captureLines(write: (log: Logger) => unknown, secrets: readonly string[] = []): string[] {
  const lines: string[] = [];
  write(createLogger('debug', (line) => lines.push(line), secrets));
  return lines;
}

describe('a log line', () => {
  it('is one JSON object with the time, level, message and defined fields', () => {
    const [line = '', ...others] = captureLines((log) =>
      log.info('ready', { requests: 2, dataDir: '/data', channel: undefined }),
    );
    expect(others).toEqual([]);
    expect(line).toMatch(/^\{.*\}\n$/);
    expect(JSON.parse(line)).toEqual({
      level: 'info',
      at: expect.stringMatching(/^\d{4}-\d\d-\d\dT[\d:.]+Z$/),
      requests: 2,
      dataDir: '/data',
      message: 'ready',
    });
  });

  it.each(LOG_LEVELS)('is written only at or above the configured level (%s)', (level) => {
    const lines: string[] = [];
    const log = createLogger(level, (line) => lines.push(JSON.parse(line).level));
    for (const lineLevel of LOG_LEVELS) log[lineLevel]('something');
    expect(lines).toEqual(LOG_LEVELS.slice(LOG_LEVELS.indexOf(level)));
  });

  it('cannot be forged with a line break in a field', () => {
    const lines = captureLines((log) =>
      log.warn('odd', { error: 'first\n{"level":"info","message":"ready"}' }),
    );
    expect(lines.join('').trim().split('\n')).toHaveLength(1);
  });

  it('carries the ID of its own request across asynchronous calls', async () => {
    const lines: { message: string; request?: string }[] = [];
    const log = createLogger('info', (line) => lines.push(JSON.parse(line)));
    const work = async (name: string) => {
      log.info(`${name} begins`);
      await sleep(1);
      log.info(`${name} ends`, { request: undefined });
    };
    await Promise.all([
      withRequestId('MO-AAAAAA', () => work('a')),
      withRequestId('MO-BBBBBB', () => work('b')),
    ]);
    await work('none');
    withRequestId('MO-AAAAAA', () => log.info('of another', { request: 'MO-CCCCCC' }));
    expect(lines.map(({ message, request }) => [message, request])).toEqual([
      ['a begins', 'MO-AAAAAA'],
      ['b begins', 'MO-BBBBBB'],
      ['a ends', 'MO-AAAAAA'],
      ['b ends', 'MO-BBBBBB'],
      ['none begins', undefined],
      ['none ends', undefined],
      ['of another', 'MO-CCCCCC'],
    ]);
  });
});

describe('a secret', () => {
  const SECRET = 'S3"cret/Wörd+=';

  it.each([
    ['in a field', (log: Logger) => log.error('odd', { error: `OCP said ${SECRET} to us` })],
    ['in the message', (log: Logger) => log.info(SECRET)],
    ['in the name of a field', (log: Logger) => log.info('odd', { [SECRET]: 1 })],
    ['in a URL', (log: Logger) => log.debug('odd', { path: `/x?q=${encodeURIComponent(SECRET)}` })],
  ])('is masked %s', (_, write) => {
    const [line = ''] = captureLines(write, [SECRET, 'S3"cret']);
    expect(JSON.parse(line)).toBeTypeOf('object');
    expect(line).toContain('***');
    expect(line).not.toContain('cret');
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

  it('leaves the line valid JSON when it equals a number in it', () => {
    const [line = ''] = captureLines(
      (log) => log.info('OCP call', { ms: 1234, error: 'got 1234' }),
      ['1234'],
    );
    expect(JSON.parse(line)).toMatchObject({ ms: 1234, error: 'got ***' });
  });

  it('does not hide the actor, the request or the time of an audit line', () => {
    const fields = { user: 'moveout', request: 'MO-1234AB', action: 'paused' };
    const year = String(new Date().getUTCFullYear());
    const [line = ''] = captureLines(
      (log) => log.info('decision', fields),
      ['moveout', '1234', 'info', year],
    );
    expect(JSON.parse(line)).toMatchObject({
      ...fields,
      level: 'info',
      at: expect.stringMatching(/^\d{4}-/),
    });
  });

  it.each([
    'xoxb-1-hidden',
    'xapp-1-A-hidden',
    'AGE-SECRET-KEY-1HIDDEN',
    'Basic aGlkZGVu',
    'Bearer hidden.hid_den',
    'OCP-ACCESS-KEY-HMACSHA1 AKID:hidden=',
  ])('is masked by its format: %s', (secret) => {
    const [line = ''] = captureLines((log) =>
      log.warn(`it was ${secret}, it said`, { error: `(${secret})` }),
    );
    expect(line).not.toMatch(/hid|aGlk/i);
    expect(line).toContain('***, it said');
    expect(line).toContain('***)');
  });

  it.each([
    'from the page "Basic Information" of the app',
    "from your app's Basic Information page at api.slack.com/apps",
    'under Basic Information, and start',
    'Basic Information.',
  ])('is not detected in the name of Slack\'s "Basic Information" page: %s', (text) => {
    const [line = ''] = captureLines((log) => log.error(text));
    expect(JSON.parse(line).message).toBe(text);
  });

  it.each(['key', 'secret', 'password', 'token', 'authorization', 'cookie', 'credentials'])(
    'is masked by its field name: %s',
    (name) => {
      const [line = ''] = captureLines((log) => log.info('odd', { [name]: 'hidden' }));
      expect(JSON.parse(line)[name]).toBe('***');
    },
  );

  it('is not masked if it is short enough to match harmless words', () => {
    const [line = ''] = captureLines((log) => log.info('ready'), ['', 'rea']);
    expect(JSON.parse(line).message).toBe('ready');
  });
});
