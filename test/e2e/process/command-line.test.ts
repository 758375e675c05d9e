/**
 * The arguments of the `moveout` command. It exits with 1 if a command ran and found a problem, and with 2 if it could
 * not run at all. Cases that involve files run the build as a child process.
 */

import { execFileSync } from 'node:child_process';
import { readdir } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import moveout from '../../../package.json' with { type: 'json' };
import { runInProcess } from '../../support/app/run-program.ts';
import { skipWithout } from '../../support/system/system-features.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';
import { preload, startCommand } from './command.ts';

describe('the moveout command', () => {
  it('is executable, and prints its version', (context) => {
    skipWithout(context, 'executable scripts');

    expect(execFileSync(moveout.bin.moveout, ['--version'], { encoding: 'utf8' })).toBe(
      `${moveout.version}\n`,
    );
  });

  it.each<{ line: string; topics: string; help: RegExp }>([
    {
      line: '--help',
      topics: 'the global option and the commands',
      help: /--env <file>.*\n {2}start .*\n {2}verify .*\n {2}simulate-ocp /s,
    },
    {
      line: 'verify --help',
      topics: "that command's options, settings and exit codes",
      help: /--sign.*--env <file>.*MOVEOUT_KEY_FILE.*Exit codes/s,
    },
    { line: 'backup --help', topics: 'its file and exit codes', help: /<file>.*Exit codes/s },
    { line: 'restore --help', topics: 'its option and exit codes', help: /--force.*Exit codes/s },
    {
      line: 'help simulate-ocp',
      topics: "that command's settings and exit codes",
      help: /OCP_PORT.*Exit codes/s,
    },
  ])('responds to $line with help on $topics', async ({ line, help }) => {
    const result = await runInProcess(line.split(' '));

    expect(result).toEqual({ code: 0, stdout: expect.stringMatching(help), stderr: '' });
  });

  it.each<{ mistake: string; line: string; reason: string }>([
    { mistake: 'a mistyped command', line: 'strat', reason: 'Did you mean start?' },
    { mistake: 'a mistyped command after --env', line: '--env .env strat', reason: 'Did you mean start?' },
    {
      mistake: 'an argument that the command does not take',
      line: 'start foo',
      reason: 'too many arguments',
    },
    { mistake: 'an unknown option', line: '-x', reason: "unknown option '-x'" },
    {
      mistake: 'an option of verify without that command',
      line: '--sign',
      reason: "unknown option '--sign'",
    },
    { mistake: 'a mistyped option of a command', line: 'verify --sing', reason: 'Did you mean --sign?' },
    { mistake: 'a mistyped global option', line: '--evn .env', reason: 'Did you mean --env?' },
    { mistake: '--env without a file', line: '--env', reason: 'argument missing' },
    { mistake: 'a second --env', line: '--env .env start --env .env', reason: 'only once' },
  ])('rejects $mistake, and prints the reason and the usage', async ({ line, reason }) => {
    const { stderr, ...result } = await runInProcess(line.split(' '));

    expect(result).toEqual({ code: 2, stdout: '' });
    expect(stderr).toContain(reason);
    expect(stderr).toContain('Usage: moveout');
  });
});

describe('a secret that is pasted into the command line', () => {
  const NOT_A_FILE = 'the path of a file';
  const INVALID_URL = 'The database URL must be a URL such as';

  // Each secret contains "hunter". A usage error repeats only a lowercase word of up to 24 characters. Of anything
  // else, it keeps just the name of a setting or option. `verify` takes a directory or a database URL.
  it.each<{ mistake: string; line: string; reason: string }>([
    { mistake: 'a password as the command', line: 'hunter2', reason: 'unknown command' },
    {
      mistake: 'a long passphrase as the command',
      line: 'hunter-correct-horse-battery',
      reason: 'unknown command',
    },
    { mistake: 'a Slack token as the command', line: 'xoxb-1-hunter', reason: 'unknown command' },
    {
      mistake: 'a setting as the command',
      line: 'OCP_HZ_PASSWORD=hunter',
      reason: "unknown command 'OCP_HZ_PASSWORD=***'",
    },
    {
      mistake: 'a database URL as the command',
      line: 'mysql://user:hunter@db/moveout',
      reason: 'unknown command',
    },
    {
      mistake: 'a password in an unknown long option',
      line: 'verify --password=hunter',
      reason: "unknown option '--password=***'",
    },
    {
      mistake: 'a password in an unknown short option',
      line: 'verify -phunter',
      reason: "unknown option '-p***'",
    },
    {
      mistake: 'a Slack token in a second --env',
      line: '--env .env --env=xoxb-1-hunter',
      reason: 'only once',
    },
    { mistake: 'a database URL as the --env file', line: '--env mysql://user:hunter@db', reason: NOT_A_FILE },
    { mistake: 'a setting as the --env file', line: '--env OCP_HZ_PASSWORD=hunter', reason: NOT_A_FILE },
    { mistake: 'a Slack token as the --env file', line: '--env xoxb-1-hunter', reason: NOT_A_FILE },
    {
      mistake: 'a database URL in place of a backup',
      line: 'restore mysql://user:#hunter@db/moveout',
      reason: 'Name a file',
    },
    { mistake: 'a database URL with one slash', line: 'verify mysql:/hunter', reason: INVALID_URL },
    {
      mistake: 'a database URL without a scheme',
      line: 'verify user:hunter@db/moveout',
      reason: INVALID_URL,
    },
    {
      mistake: 'a database URL with a slash in its password',
      line: 'verify mysql://user:1/hunter@127.0.0.1:1/moveout',
      reason: INVALID_URL,
    },
    {
      mistake: 'a database URL whose database name ends in %',
      line: 'verify mysql://user:hunter@127.0.0.1:1/moveout%',
      reason: '% as %25',
    },
    {
      mistake: 'a database URL whose TLS option has lost its quotes',
      line: 'verify mysql://user:hunter@127.0.0.1:1/moveout?ssl={rejectUnauthorized:true}',
      reason: 'single quotes',
    },
  ])('is not repeated in the error about $mistake', async ({ line, reason }) => {
    const { code, stdout, stderr } = await runInProcess(line.split(' '));

    expect(stdout + stderr).not.toContain('hunter');
    expect(stderr).toContain(reason);
    expect(code).toBe(2);
  });
});

describe('an .env file in the working directory', () => {
  it('is loaded with --env, so that its invalid setting stops the default command, start', async () => {
    const { exited, stdout, stderr } = await startCommand('--env .env', {}, { '.env': 'LOG_LEVEL=invalid' });

    expect(await exited).toMatchObject({ code: 1 });
    expect(stdout() + stderr()).toMatch(/^Moveout cannot start.*LOG_LEVEL/s);
  });

  it('is also loaded if --env= follows the command, which then fails on the missing inventory', async () => {
    const files = { '.env': 'MOVEOUT_INVENTORY=missing.json' };

    const { exited, stdout, stderr } = await startCommand('simulate-ocp --env=.env', {}, files);

    expect(await exited).toMatchObject({ code: 1 });
    expect(stdout() + stderr()).toContain('missing.json');
  });

  it('is only mentioned without --env, so that doctor passes despite its invalid setting', async () => {
    const { exited, stdout, stderr } = await startCommand('doctor', {}, { '.env': 'LOG_LEVEL=invalid' });

    expect(await exited).toMatchObject({ code: 0 });
    expect(stdout() + stderr()).toMatch(/\.env file .* was not loaded/);
  });

  it('causes a warning if it sets NODE_OPTIONS, and has its password masked in an error', async () => {
    const files = { '.env': 'NODE_OPTIONS=x\nOCP_PASSWORD=hunter' };

    // The directory to verify does not exist, and has the same name as the password.
    const { exited, stdout, stderr } = await startCommand('verify hunter --env .env', {}, files);

    expect(await exited).toMatchObject({ code: 2 });
    expect(stdout() + stderr()).toMatch(/^Warning: NODE_OPTIONS.*[/\\]\*\*\* does not exist/s);
  });
});

describe('doctor with simulated OCPs', () => {
  it.each<{ title: string; servers: string; code: number; report: RegExp }>([
    { title: 'passes with a valid inventory', servers: '[10.30.1.11]', code: 0, report: /^ok +Inventory$/m },
    {
      title: 'fails with an inventory that would stop the start, and names its field',
      servers: '[]',
      code: 1,
      report: /^FAILED +Inventory\n.*clusters\[0\]\.servers/ms,
    },
  ])('$title', async ({ servers, code, report }) => {
    const files = { 'mine.yaml': `clusters: [{ name: accounts, servers: ${servers} }]` };

    const { exited, stdout } = await startCommand('doctor', { MOVEOUT_INVENTORY: 'mine.yaml' }, files);

    expect(await exited).toMatchObject({ code });
    expect(stdout()).toMatch(report);
  });
});

describe('a command that cannot run', () => {
  // `directory` is empty, and the configured data directory is `data` inside it.
  it.each<{ situation: string; buildArgs: (directory: string) => string[]; reason: RegExp }>([
    {
      situation: 'the --env file is missing',
      buildArgs: (directory) => ['--env', `${directory}/missing`],
      reason: /missing: no such file/,
    },
    {
      situation: 'the configured data directory is missing',
      buildArgs: () => ['verify'],
      reason: /[/\\]data does not exist/,
    },
    {
      situation: 'the directory to sign is missing',
      buildArgs: (directory) => ['verify', '--sign', `${directory}/missing`],
      reason: /missing does not exist/,
    },
    {
      situation: 'the directory to verify is empty',
      buildArgs: (directory) => ['verify', directory],
      reason: /contains no Moveout data/,
    },
    {
      situation: 'the location to verify is a file, but no backup',
      buildArgs: () => ['verify', 'package.json'],
      reason: /is not a backup/,
    },
    {
      situation: 'the database to verify refuses the connection',
      // The password equals the error's code, which shows that the message is masked.
      buildArgs: () => ['verify', 'mysql://user:ECONNREFUSED@127.0.0.1:1/moveout'],
      reason: /unavailable \(\*\*\*\)/,
    },
  ])('says so, exits with 2 and creates nothing if $situation', async ({ buildArgs, reason }) => {
    const directory = await createTempDir();
    const env = { MOVEOUT_DATA_DIR: `${directory}/data`, MOVEOUT_KEY_FILE: 'test/fixtures/data-key.txt' };

    const result = await runInProcess(buildArgs(directory), env);

    expect(result).toEqual({ code: 2, stdout: '', stderr: expect.stringMatching(reason) });
    expect(await readdir(directory)).toEqual([]);
  });
});

describe('an unexpected error', () => {
  const THROW = 'throw new TypeError("bug near " + process.env.MOVEOUT_KEY)';

  it.each<{ place: string; line: string; bug: string }>([
    { place: 'doctor', line: 'doctor', bug: THROW },
    { place: 'a timer', line: 'simulate-ocp', bug: `setTimeout(() => { ${THROW} })` },
    { place: "simulate-ocp's startup", line: 'simulate-ocp', bug: THROW },
    { place: 'a command for the storage', line: 'verify .', bug: THROW },
  ])('in $place is reported briefly, with its stack and without secrets', async ({ line, bug }) => {
    const env = { ...preload(`process.stdout.write = () => { ${bug} };`), MOVEOUT_KEY: 'hunter'.repeat(6) };

    const { exited, stderr } = await startCommand(line, env, { version: '6' });

    expect(await exited).toMatchObject({ code: 2 });
    expect(stderr()).toMatch(/internal error.*\nTypeError: bug near \*\*\*\n +at /);
    expect(stderr()).not.toMatch(/hunter|dist\/.*\.js:\d/);
  });
});
