/** The arguments of the `moveout` command. Cases that involve files run the build as a child process. */

import { execFileSync } from 'node:child_process';
import { readdir } from 'node:fs/promises';
import { expect, it } from 'vitest';
import moveout from '../../../package.json' with { type: 'json' };
import { runInProcess } from '../../support/app/run-program.ts';
import { skipWithout } from '../../support/system/system-features.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';
import { startCommand } from './command.ts';

it('is executable, and prints its version', (context) => {
  skipWithout(context, 'executable scripts');

  expect(execFileSync(moveout.bin.moveout, ['--version'], { encoding: 'utf8' })).toBe(`${moveout.version}\n`);
});

it.each([
  ['--help', /--env <file>.*\n {2}start .*\n {2}verify .*\n {2}simulate-ocp /s],
  ['verify --help', /--sign.*--env <file>.*MOVEOUT_KEY_FILE.*Exit codes/s],
  ['help simulate-ocp', /OCP_PORT.*Exit codes/s],
])('prints help for "%s"', async (line, expected) => {
  const result = await runInProcess(line.split(' '));
  expect(result).toMatchObject({ code: 0, stdout: expect.stringMatching(expected), stderr: '' });
});

it.each([
  ['--env .env strat', 'Did you mean start?'],
  ['strat', 'Did you mean start?'],
  ['start foo', 'too many arguments'],
  ['-x', "unknown option '-x'"],
  ['--sign', "unknown option '--sign'"],
  ['verify --sing', 'Did you mean --sign?'],
  ['--evn .env', 'Did you mean --env?'],
  ['--env', 'argument missing'],
  ['--env .env start --env .env', 'only once'],
])('rejects "%s" with usage', async (line, reason) => {
  const { stderr, ...result } = await runInProcess(line.split(' '));
  expect(result).toEqual({ code: 2, stdout: '' });
  expect(stderr).toContain(reason);
  expect(stderr).toContain('Usage: moveout');
});

it.each([
  ['hunter2', 'unknown command'],
  ['hunter-correct-horse-battery', 'unknown command'],
  ['--env mysql://user:hunter@db', 'the path of a file'],
  ['verify mysql:/hunter', 'The database URL must look like'],
  ['xoxb-1-hunter', 'unknown command'],
  ['OCP_HZ_PASSWORD=hunter', "unknown command 'OCP_HZ_PASSWORD=***'"],
  ['mysql://user:hunter@db/moveout', 'unknown command'],
  ['verify --password=hunter', "unknown option '--password=***'"],
  ['verify -phunter', "unknown option '-p***'"],
  ['--env .env --env=xoxb-1-hunter', 'only once'],
  ['--env OCP_HZ_PASSWORD=hunter', 'the path of a file'],
  ['--env xoxb-1-hunter', 'the path of a file'],
  ['verify user:hunter@db/moveout', 'The database URL must look like'],
  ['verify mysql://user:1/hunter@127.0.0.1:1/moveout', 'The database URL must look like'],
])('does not repeat the secret in "%s"', async (line, reason) => {
  const { code, stdout, stderr } = await runInProcess(line.split(' '));
  expect(stdout + stderr).not.toContain('hunter');
  expect(stderr).toContain(reason);
  expect(code).toBe(2);
});

it.each([
  ['--env .env', 'LOG_LEVEL=invalid', 1, /^Moveout cannot start.*LOG_LEVEL/s],
  ['simulate-ocp --env=.env', 'MOVEOUT_INVENTORY=missing.json', 1, /missing\.json/],
  ['doctor', 'LOG_LEVEL=invalid', 0, /\.env file .* was not loaded/],
  [
    'verify hunter --env .env',
    'NODE_OPTIONS=x\nOCP_PASSWORD=hunter',
    2,
    /^Warning: NODE_OPTIONS.*[/\\]\*\*\* does not exist/s,
  ],
])('loads .env only if told to, in "%s"', async (line, text, code, output) => {
  const { exited, stdout, stderr } = await startCommand(line, {}, { '.env': text });
  expect(await exited).toMatchObject({ code });
  expect(stdout() + stderr()).toMatch(output);
});

it.each([
  ['--env DIR/missing', /missing: no such file/],
  ['verify', /[/\\]data does not exist/],
  ['verify --sign DIR/missing', /missing does not exist/],
  ['verify DIR', /contains no Moveout data/],
  ['verify package.json', /is not a directory/],
  ['verify mysql://user:ECONNREFUSED@127.0.0.1:1/moveout', /unavailable \(\*\*\*\)/],
])('cannot run "%s", and creates nothing', async (line, reason) => {
  const directory = await createTempDir();
  const env = { MOVEOUT_DATA_DIR: `${directory}/data`, MOVEOUT_KEY_FILE: 'test/fixtures/data-key.txt' };
  expect(await runInProcess(line.replace('DIR', directory).split(' '), env)).toEqual({
    code: 2,
    stdout: '',
    stderr: expect.stringMatching(reason),
  });
  expect(await readdir(directory)).toEqual([]);
});
