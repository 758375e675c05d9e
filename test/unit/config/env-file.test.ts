/**
 * The file that `--env` names. Moveout accepts only what systemd and Docker Compose read in the same way, so that
 * `doctor` checks the settings that the service gets. `hunter` stands for a secret, which no message may show.
 */
import { writeFile } from 'node:fs/promises';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { ConfigError } from '../../../src/config/env.ts';
import { formatEnvLine, loadEnvFile, parseEnvFile } from '../../../src/config/env-file.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';

/** Returns the values of a file's variables, by name. */
function parseVariables(text: string): Record<string, string> {
  return Object.fromEntries(parseEnvFile('.env', text).map(({ name, value }) => [name, value]));
}

describe('parsing a settings file', () => {
  it.each<{ title: string; text: string; expected: Record<string, string> }>([
    { title: 'accepts Windows line endings', text: 'A=1\r\n\r\nB="2"\r\n', expected: { A: '1', B: '2' } },
    {
      title: 'accepts a byte order mark before a comment',
      text: '\uFEFF# Settings\nA=1',
      expected: { A: '1' },
    },
    {
      title: 'drops spaces and tabs, except within a value',
      text: 'A= 1 \n\tB=two words',
      expected: { A: '1', B: 'two words' },
    },
    { title: 'keeps empty values', text: 'A= \nB=""\nD=2', expected: { A: '', B: '', D: '2' } },
    {
      title: 'skips blank lines and comments, even indented ones',
      text: '  \n# export A =2\nA=1\n # Y=1',
      expected: { A: '1' },
    },
    {
      title: 'does not take a # in quotes for a comment',
      text: `A="a#b"\nB='a #"b'`,
      expected: { A: 'a#b', B: 'a #"b' },
    },
    {
      title: 'tells names apart by their case',
      text: 'exports=1\nEXPORTS=2',
      expected: { exports: '1', EXPORTS: '2' },
    },
    {
      title: 'takes everything in single quotes literally',
      text: String.raw`A='a\nb$A'`,
      expected: { A: String.raw`a\nb$A` },
    },
    {
      title: 'removes the backslash before ", \\ and $ in double quotes',
      text: String.raw`A="'\"\\\$"`,
      expected: { A: `'"\\$` },
    },
    {
      title: 'keeps quotes and = inside a value',
      text: 'A=mysql://h/d?ssl={"a":true}',
      expected: { A: 'mysql://h/d?ssl={"a":true}' },
    },
  ])('$title', ({ text, expected }) => {
    expect(parseVariables(text)).toEqual(expected);
  });

  // For a value that programs may read differently, the advice is to use single quotes, or double quotes if single
  // ones cannot hold that value.
  it.each<{ mistake: string; line: string; advice: string }>([
    { mistake: 'a colon instead of =', line: 'B: hunter', advice: 'NAME=value' },
    { mistake: 'no name', line: '=hunter', advice: 'NAME=value' },
    { mistake: 'a zero-width space in its name', line: 'B\u200B=hunter', advice: 'NAME=value' },
    { mistake: 'the word export', line: 'export B=hunter', advice: 'without "export"' },
    { mistake: 'a space after its name', line: 'B =hunter', advice: 'space before =' },
    { mistake: 'a byte order mark before its name', line: '\uFEFFB=hunter', advice: 'byte order mark' },
    { mistake: 'a no-break space before its name', line: '\u00A0B=hunter', advice: 'invisible character' },
    {
      mistake: 'a comment that systemd would continue on the next line',
      line: '# hunter\\',
      advice: 'ends with a backslash',
    },
    { mistake: 'a comment after its value', line: 'B=hunter # note', advice: 'comment to its own line' },
    { mistake: 'a comment instead of a value', line: 'B= # hunter', advice: 'comment to its own line' },
    {
      mistake: 'a quoted comment after a quoted value',
      line: 'B="hunter" # "note"',
      advice: 'comment to its own line',
    },
    { mistake: 'an unquoted #', line: 'B=hunter#2', advice: 'single quotes' },
    { mistake: 'an unclosed quote', line: 'B="hunter', advice: 'single quotes' },
    { mistake: 'backticks', line: 'B=`hunter`', advice: 'single quotes' },
    { mistake: 'an unquoted $', line: 'B=hunter$x', advice: 'single quotes' },
    { mistake: 'an unescaped $ in double quotes', line: 'B="hunter$x"', advice: 'single quotes' },
    { mistake: 'an unquoted backslash', line: 'B=hunter\\2', advice: 'single quotes' },
    { mistake: 'an escaped letter in double quotes', line: 'B="hunter\\n"', advice: 'single quotes' },
    { mistake: 'an apostrophe in single quotes', line: `B='hunter's'`, advice: 'double quotes' },
    { mistake: 'a backslash before its closing single quote', line: "B='hunter\\'", advice: 'double quotes' },
    { mistake: 'a second value for a name', line: 'A=hunter', advice: 'A is already set on line 1' },
  ])(
    'rejects a line with $mistake, and gives its number and advice, but not its value',
    ({ line, advice }) => {
      // The line under test is the fourth. The fifth has no =, and shows that parsing continues after the fourth.
      const parseFile = () => parseVariables(['A=', '', 'C="3"', line, 'invalid'].join('\n'));

      expect(parseFile).toThrow(ConfigError);
      expect(parseFile).toThrow(new RegExp(`^Cannot load \\.env:\\n- Line 4: .*${advice}.*\\n- Line 5: .*$`));
      expect(parseFile).not.toThrow('hunter');
    },
  );

  it('rejects a name that is set twice, even if both values are empty', () => {
    const parseFile = () => parseVariables('A=\nA=');

    expect(parseFile).toThrow(ConfigError);
    expect(parseFile).toThrow(/^Cannot load \.env:\n- Line 2: .*A is already set on line 1.*$/);
  });

  it('rejects Latin-1, instead of reading a different password', () => {
    const text = Buffer.from('A=1\nPASSWORD=caf\u00E9', 'latin1').toString();

    expect(() => parseVariables(text)).toThrow(/Line 2: .*UTF-8/);
  });

  it('rejects a lone carriage return, instead of reading the next setting as part of a comment', () => {
    expect(() => parseVariables('# Settings\rA=1\r')).toThrow(/Line 1: .*line endings/);
  });

  it('rejects UTF-16, which Windows PowerShell writes', () => {
    const text = Buffer.from('\uFEFFA=1', 'utf16le').toString();

    expect(() => parseVariables(text)).toThrow('Save it as UTF-8');
  });
});

describe('formatting a line', () => {
  it.each(['plain', 'a#b', `it's #1`, `"quoted"`, `'a"#`, 'a#\\n', 'a$b$', 'a\\', '`a', `'$`])(
    'writes the value %j so that it is read back unchanged',
    (value) => {
      expect(parseVariables(formatEnvLine('A', value))).toEqual({ A: value });
    },
  );
});

describe('loading a settings file', () => {
  afterEach(() => vi.unstubAllEnvs());

  /** Loads a file with this text, and returns the warnings. */
  async function loadText(text: string): Promise<string[]> {
    const file = `${await createTempDir()}/.env`;
    await writeFile(file, text);
    return loadEnvFile(file);
  }

  it('sets a variable that the environment lacks', async () => {
    vi.stubEnv('A', undefined);

    expect(await loadText('A=file')).toEqual([]);
    expect(process.env.A).toBe('file');
  });

  it.each(['shell', ''])(
    "keeps the environment's value %j, and warns without showing either value",
    async (value) => {
      vi.stubEnv('A', value);

      const warnings = await loadText('A=hunter');

      expect(process.env.A).toBe(value);
      expect(warnings).toEqual([expect.stringMatching(/^A in .* is ignored/)]);
      expect(warnings[0]).not.toMatch(/hunter|shell/);
    },
  );

  it("keeps the environment's value without a warning if the file's is empty", async () => {
    vi.stubEnv('A', 'shell');

    expect(await loadText('A=')).toEqual([]);
    expect(process.env.A).toBe('shell');
  });

  it.each(['NODE_EXTRA_CA_CERTS', 'NODE_USE_ENV_PROXY', 'NODE_USE_SYSTEM_CA'])(
    'warns instead of setting %s, which Node.js has already read',
    async (name) => {
      vi.stubEnv(name, undefined);

      const warnings = await loadText(`${name}=hunter`);

      expect(process.env[name]).toBeUndefined();
      expect(warnings).toEqual([expect.stringContaining('has no effect')]);
      expect(warnings[0]).not.toContain('hunter');
    },
  );

  it('does not warn about NODE_OPTIONS if Node.js has already read the same value from the environment', async () => {
    vi.stubEnv('NODE_OPTIONS', 'same');

    expect(await loadText('NODE_OPTIONS=same')).toEqual([]);
    expect(process.env.NODE_OPTIONS).toBe('same');
  });

  it('neither sets nor warns about an empty NODE_OPTIONS', async () => {
    vi.stubEnv('NODE_OPTIONS', undefined);

    expect(await loadText('NODE_OPTIONS=')).toEqual([]);
    expect(process.env.NODE_OPTIONS).toBeUndefined();
  });
});
