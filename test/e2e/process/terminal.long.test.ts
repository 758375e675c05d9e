/** What the built program does in a terminal: with a settings file nearby, closed pipes and Ctrl+C. */
import { spawn } from 'node:child_process';
import { readdir, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { VERSION_FILE } from '../../../src/ports/storage.ts';
import { FORMAT_VERSION } from '../../../src/storage/format-version.ts';
import { watchProcess } from '../../support/bot-process.ts';
import { createTempDir } from '../../support/temp-directory.ts';

/** Starts a command in a new directory that contains `files`, and also serves as its TMPDIR. */
async function startCommand(line: string, files: Record<string, string> = {}, env = {}) {
  const cwd = await createTempDir();
  for (const [name, text] of Object.entries(files)) await writeFile(join(cwd, name), text);
  const child = spawn(process.execPath, [resolve('dist/main.js'), ...line.split(' ')], {
    cwd,
    env: { TMPDIR: cwd, MOVEOUT_LOCAL_PORT: '0', OCP_PORT: '0', ...env },
  });
  const watched = watchProcess(child);
  onTestFinished(async () => {
    watched.kill('SIGKILL');
    await watched.exited;
  });
  return { ...watched, child, cwd };
}

function preload(code: string) {
  return { NODE_OPTIONS: `--import data:text/javascript,${encodeURIComponent(code)}` };
}

it.each([{}, { NODE_ENV: 'production' }])('warns that doctor has not loaded .env, with %j', async (env) => {
  const doctor = await startCommand('doctor', { '.env': 'OCP_NAMES=hz' }, env);
  await doctor.exited;
  expect(doctor.stdout()).toMatch(/^warning +Settings file\n.*--env \.env/);
});

it.each([
  ['start', { '.env': '' }, true],
  ['start --env .env', { '.env': 'TZ=UTC' }, false],
  ['start', {}, false],
])('points to --env in "%s" next to %j: %s', async (line, files, hasHint) => {
  const demo = await startCommand(line, files);
  await demo.waitForOutput(/Open http:/);
  expect(demo.stdout().includes('--env .env')).toBe(hasHint);
});

it('lists the settings file as skipped without --env and without a .env', async () => {
  const doctor = await startCommand('doctor', {});
  await doctor.exited;
  expect(doctor.stdout()).toMatch(/^skipped +Settings file\n.*only with --env/);
});

it('names the lines whose quotes Docker would keep', async () => {
  const doctor = await startCommand('doctor --env .env', { '.env': `A='1'\nB=2\nC="3"` });
  await doctor.exited;
  expect(doctor.stdout()).toMatch(/^ok +Settings file\n.*A \(line 1\), C \(line 3\).*docker run/);
});

it.each(['doctor', 'start'])('rejects an access key in FIPS mode in %s', async (command) => {
  const settings = 'OCP_NAMES=hz\nOCP_HZ_ACCESS_KEY_ID=id\nOCP_HZ_ACCESS_KEY_SECRET=hunter';
  const fipsMode = preload(`import { setFips } from 'node:crypto'; setFips(true);`);
  const bot = await startCommand(`${command} --env .env`, { '.env': settings }, fipsMode);
  expect((await bot.exited).code).toBe(1);
  expect(bot.stdout() + bot.stderr()).toMatch(/MD5.*FIPS.*OCP_HZ_USERNAME and OCP_HZ_PASSWORD/);
});

it.each([
  ['verify .', 'stdout', 0],
  ['verify missing', 'stderr', 2],
  ['doctor', 'stdout', 0],
  ['--help', 'stdout', 0],
] as const)('keeps the exit code of "%s" if nobody reads %s', async (line, stream, code) => {
  const command = await startCommand(line, { [VERSION_FILE]: `${FORMAT_VERSION}\n` });
  command.child[stream].destroy();
  expect({ ...(await command.exited), stderr: command.stderr() }).toMatchObject({ code, stderr: '' });
});

it('prints only the URL and readable warnings in the demo', async () => {
  const demo = await startCommand('start', {}, { MOVEOUT_DATA_DIR: 'data' });
  await demo.waitForOutput(/Open http:/);
  demo.kill('SIGINT');
  await demo.exited;
  expect(demo.stderr()).toMatch(/^Warning: MOVEOUT_DATA_DIR is ignored.*\n$/);
});

it('cleans up if Ctrl+C arrives twice', async () => {
  // Two real signals could be merged into one, or the second could come after the shutdown.
  const repeat = preload(`process.once('SIGINT', () => process.emit('SIGINT', 'SIGINT'));`);
  const demo = await startCommand('start', {}, repeat);
  await demo.waitForOutput(/Open http:/);
  demo.kill('SIGINT');
  expect((await demo.exited).code).toBe(0);
  expect(await readdir(demo.cwd)).toEqual([]);
});

it('loses no log line to a slow reader', async () => {
  // The pipe is full before Moveout logs its first line.
  const fullPipe = preload(`import { write } from 'node:fs';
    setInterval(() => write(process.stderr.fd, '.'.repeat(200_000), () => {}), 10);`);
  const bot = await startCommand('start', {}, { ...fullPipe, LOG_LEVEL: 'info' });
  bot.child.stderr.pause();
  await bot.waitForOutput(/http:/);
  bot.child.stderr.resume();
  await bot.waitForOutput(/"message":"ready"/);
});
