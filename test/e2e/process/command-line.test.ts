/** The arguments of the `moveout` command. Cases that involve files run the build as a child process. */
import { execFileSync, spawn } from 'node:child_process';
import { readdir, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import moveout from '../../../package.json' with { type: 'json' };
import { type WatchedProcess, watchProcess } from '../../support/bot-process.ts';
import { runInProcess } from '../../support/run-program.ts';
import { createTempDir } from '../../support/temp-directory.ts';

const PROGRAM = resolve(moveout.bin.moveout);

/** Starts the command in a new directory, whose only file is a `.env` with the given text. */
async function startCommand(args: readonly string[], envFile = '', env: Record<string, string> = {}) {
  const cwd = await createTempDir();
  await writeFile(join(cwd, '.env'), envFile);
  const child: WatchedProcess = watchProcess(
    spawn(process.execPath, [PROGRAM, ...args], {
      cwd,
      env: { TMPDIR: cwd, MOVEOUT_LOCAL_PORT: '0', ...env },
    }),
  );
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await child.exited;
  });
  return { child, cwd };
}

async function runCommand(...args: Parameters<typeof startCommand>) {
  const { child, cwd } = await startCommand(...args);
  const { code } = await child.exited;
  return { code, stdout: child.stdout(), stderr: child.stderr(), files: await readdir(cwd) };
}

it('is executable, and prints its version', () => {
  expect(execFileSync(PROGRAM, ['--version'], { encoding: 'utf8' })).toBe(`${moveout.version}\n`);
});

it.each([
  ['--help', /--env <file>.*\n {2}start .*\n {2}verify .*\n {2}simulate-ocp /s],
  ['verify --help', /--sign.*--env <file>.*MOVEOUT_KEY_FILE.*Exit codes/s],
  ['help simulate-ocp', /OCP_PORT.*Exit codes/s],
])('prints help for "%s"', async (line, expected) => {
  const result = await runInProcess(line.split(' '));
  expect(result).toMatchObject({ code: 0, stdout: expect.stringMatching(expected), stderr: '' });
});

it('rejects a mistyped command with usage, and starts nothing', async () => {
  const { stderr, ...result } = await runCommand(['strat']);
  expect(result).toEqual({ code: 2, stdout: '', files: ['.env'] });
  expect(stderr).toMatch(/Did you mean start\?.*Usage: moveout/s);
});

it.each([
  ['--env .env strat', 'Did you mean start?'],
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

describe('--env', () => {
  it.each([
    ['--env .env', 'LOG_LEVEL'],
    ['start --env=.env', 'LOG_LEVEL'],
    ['--env .env verify', 'LOG_LEVEL'],
    ['simulate-ocp --env .env', 'OCP_RATE_LIMIT'],
  ])('loads the file for "%s"', async (line, setting) => {
    const { code, stderr } = await runCommand(line.split(' '), `${setting}=invalid`);
    expect(code).not.toBe(0);
    expect(stderr).toContain(`${setting} must be`);
  });

  it('is the only way to load a .env in the working directory', async () => {
    const { child } = await startCommand([], 'LOG_LEVEL=invalid');
    await child.waitForOutput(/Slack simulator\. Open http:/);
  });

  it('names a missing file, and starts nothing', async () => {
    const { stderr, ...result } = await runCommand(['--env', 'missing.env']);
    expect(result).toEqual({ code: 2, stdout: '', files: ['.env'] });
    expect(stderr).toMatch(/^Cannot read \/.*\/missing\.env: no such file.*--env.*\n$/);
  });

  it('prints warnings, and masks secrets from the file', async () => {
    const lines = [
      'NODE_OPTIONS=--no-warnings',
      'MOVEOUT_DATABASE_URL=mysql://user:hunter-two@db.example.com/moveout',
    ];
    const { stderr } = await runCommand(['verify', 'hunter-two', '--env', '.env'], lines.join('\n'));
    expect(stderr).toMatch(/^Warning: NODE_OPTIONS in \.env has no effect.*\n.*\/\*\*\* does not exist/);
  });
});

describe('verify', () => {
  it.each([
    ['verify', /\/data does not exist.*MOVEOUT_DATA_DIR/],
    ['verify --sign missing', /\/missing does not exist/],
    ['verify --sign .', /contains no Moveout data/],
    ['verify .env', /is not a directory/],
    ['verify mysql:/user:hunter@db/moveout', /^The database URL must look like/],
  ])('fails for "%s", and creates nothing', async (line, expected) => {
    const keyFile = join(await createTempDir(), 'key');
    await writeFile(keyFile, 'k'.repeat(64));
    const { stderr, ...result } = await runCommand(line.split(' '), '', { MOVEOUT_KEY_FILE: keyFile });
    expect(result).toEqual({ code: 2, stdout: '', files: ['.env'] });
    expect(stderr).toMatch(expected);
    expect(stderr).not.toContain('hunter');
  });

  it('names the setting that --sign needs', async () => {
    const result = await runCommand(['verify', '--sign', '.']);
    expect(result).toMatchObject({ code: 2, stderr: expect.stringContaining('Set MOVEOUT_KEY_FILE') });
  });
});
