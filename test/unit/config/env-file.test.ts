import { writeFile } from 'node:fs/promises';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { ConfigError, getChildProcessEnv } from '../../../src/config/env.ts';
import { formatEnvLine, loadEnvFile, parseEnvFile } from '../../../src/config/env-file.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';

const parse = (text: string) =>
  Object.fromEntries(parseEnvFile('.env', text).map(({ name, value }) => [name, value]));

describe('parseEnvFile', () => {
  it.each([
    ['Windows line endings', 'A=1\r\n\r\nB="2"\r\n', { A: '1', B: '2' }],
    ['a byte order mark before a comment', '\uFEFF# Settings\nA=1', { A: '1' }],
    ['spaces and tabs', 'A= 1 \n\tB=two words', { A: '1', B: 'two words' }],
    ['empty values', 'A= \nB=""\nD=2', { A: '', B: '', D: '2' }],
    ['comments', '  \n# export A =2\nA=1\n # Y=1', { A: '1' }],
    ['# in quotes', `A="a#b"\nB='a #"b'`, { A: 'a#b', B: 'a #"b' }],
    ['names that differ in case', 'exports=1\nEXPORTS=2', { exports: '1', EXPORTS: '2' }],
    ['single quotes literally', String.raw`A='a\nb$A'`, { A: 'a\\nb$A' }],
    ['escapes in double quotes', String.raw`A="'\"\\\$"`, { A: `'"\\$` }],
    ['quotes and = inside a value', 'A=mysql://h/d?ssl={"a":true}', { A: 'mysql://h/d?ssl={"a":true}' }],
  ])('reads %s', (_, text, expected) => {
    expect(parse(text)).toEqual(expected);
  });

  it.each([
    ['B: hunter', 'NAME=value'],
    ['=hunter', 'NAME=value'],
    ['B\u200B=hunter', 'NAME=value'],
    ['B="hunter', 'single quotes'],
    [`B='hunter's'`, 'double quotes'],
    ['export B=hunter', 'without "export"'],
    ['B =hunter', 'space before ='],
    ['\uFEFFB=hunter', 'byte order mark'],
    ['\u00A0B=hunter', 'invisible character'],
    ['# hunter\\', 'ends with a backslash'],
    ['B=hunter # note', 'comment to its own line'],
    ['B= # hunter', 'comment to its own line'],
    ['B="hunter" # "note"', 'comment to its own line'],
    ['B=`hunter`', 'single quotes'],
    ['B=hunter$x', 'single quotes'],
    ['B="hunter$x"', 'single quotes'],
    ['B=hunter\\2', 'single quotes'],
    ['B="hunter\\n"', 'single quotes'],
    ["B='hunter\\'", 'double quotes'],
    ['A=hunter', 'A is already set on line 1'],
    ['A=', 'A is already set on line 1'],
    ['B=hunter#2', 'single quotes'],
  ])('rejects %j by line number, without quoting it', (line, problem) => {
    const parseLines = () => parse(`A=\n\nC="3"\n${line}\ninvalid`);
    expect(parseLines).toThrow(ConfigError);
    expect(parseLines).toThrow(new RegExp(`^Cannot load \\.env:\\n- Line 4: .*${problem}.*\\n- Line 5: .*$`));
    expect(parseLines).not.toThrow('hunter');
  });

  it('rejects Latin-1, instead of reading a different password', () => {
    const text = Buffer.from('A=1\nPASSWORD=caf\u00E9', 'latin1').toString();

    expect(() => parse(text)).toThrow(/Line 2: .*UTF-8/);
  });

  it('rejects a lone carriage return, instead of reading the next setting as part of a comment', () => {
    expect(() => parse('# Settings\rA=1\r')).toThrow(/Line 1: .*line endings/);
  });

  it('rejects UTF-16, which Windows PowerShell writes', () => {
    expect(() => parse(Buffer.from('\uFEFFA=1', 'utf16le').toString())).toThrow('Save it as UTF-8');
  });

  it.each(['plain', 'a#b', `it's #1`, `"quoted"`, `'a"#`, 'a#\\n', 'a$b$', 'a\\', '`a', `'$`])(
    'reads back %j from formatEnvLine',
    (value) => {
      expect(parse(formatEnvLine('A', value))).toEqual({ A: value });
    },
  );
});

describe('the environment', () => {
  afterEach(() => vi.unstubAllEnvs());

  it.each([
    ['A', 'file', undefined, 'file', /^$/],
    ['A', 'hunter', 'shell', 'shell', /^A in .* is ignored/],
    ['A', 'hunter', '', '', /^A in .* is ignored/],
    ['A', '', 'shell', 'shell', /^$/],
    ['NODE_OPTIONS', 'same', 'same', 'same', /^$/],
    ['NODE_OPTIONS', '', undefined, undefined, /^$/],
    ['NODE_EXTRA_CA_CERTS', 'hunter', undefined, undefined, /has no effect/],
    ['NODE_USE_ENV_PROXY', '1', undefined, undefined, /has no effect/],
    ['NODE_USE_SYSTEM_CA', '1', undefined, undefined, /has no effect/],
  ])('with %s=%s in the file, changes from %j to %j', async (name, value, before, after, warning) => {
    vi.stubEnv(name, before);
    const file = `${await createTempDir()}/.env`;
    await writeFile(file, `${name}=${value}`);
    const warnings = loadEnvFile(file).join();
    expect(warnings).toMatch(warning);
    expect(warnings).not.toMatch(/hunter|shell/);
    expect(process.env[name]).toBe(after);
  });

  it.each([
    ['http_proxy', 'user:hunter@proxy:3128', false],
    ['ALL_PROXY', 'me@corp:hunter@proxy', false],
    ['HTTP_PROXY', 'http://user:hun/ter%@proxy', false],
    ['HTTPS_PROXY', 'http://user:hunter@proxy', false],
    ['HTTPS_PROXY', 'http://user@proxy:3128', true],
    ['http_proxy', 'proxy:3128', true],
    ['REDIS_URL', 'redis://:hunter@redis', false],
    ['ocp_hz_password', 'hunter', false],
    ['SLACK_API_URL', 'https://slack', false],
    ['MOVEOUT_KEY_FILE', '/key', false],
    ['VAULT_OCP_TOKEN', 'theirs', true],
    ['MANPATH', '/usr/man:/opt/node@20/man', true],
  ])('passes %s=%s on to a child process: %s', (name, value, isPassed) => {
    vi.stubEnv(name, value);
    expect(name in getChildProcessEnv()).toBe(isPassed);
  });
});
