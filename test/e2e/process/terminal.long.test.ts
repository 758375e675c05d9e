/** What the built program does if its output is read slowly, or not at all. */

import { spawn } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { FORMAT_VERSION } from '../../../src/storage/format-version.ts';
import { watchProcess } from '../../support/process/bot-process.ts';
import { skipWithout } from '../../support/system/system-features.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';
import { preload, startCommand } from './command.ts';

describe('with a slow or missing reader', () => {
  it.each<{ line: string; stream: 'stdout' | 'stderr'; code: number }>([
    { line: 'verify .', stream: 'stdout', code: 0 },
    // The directory does not exist, so the check cannot run.
    { line: 'verify missing', stream: 'stderr', code: 2 },
    // Without settings, doctor checks only the configuration of the demo, which passes.
    { line: 'doctor', stream: 'stdout', code: 0 },
    { line: '--help', stream: 'stdout', code: 0 },
  ])(
    'moveout $line exits with its usual code $code, and does not crash, if $stream is closed',
    async ({ line, stream, code }) => {
      // The version file makes the working directory an intact data directory without requests.
      const command = await startCommand(line, {}, { version: String(FORMAT_VERSION) });

      command.child[stream].destroy();

      expect(await command.exited).toMatchObject({ code });
      expect(command.stderr()).toBe('');
    },
  );

  it('the bot keeps a log line that meets a full pipe, and delivers it once the reader continues', async (context) => {
    skipWithout(context, 'non-blocking pipes');

    // The pipe is full before Moveout logs its first line.
    const fullPipe = preload(`import { write } from 'node:fs';
    setInterval(() => write(process.stderr.fd, '.'.repeat(200_000), () => {}), 10);`);
    const bot = await startCommand('start', { ...fullPipe, LOG_LEVEL: 'info' });

    // The demo logs "ready" to stderr before it prints its address to stdout.
    bot.child.stderr.pause();
    await bot.waitForOutput(/http:/);

    bot.child.stderr.resume();
    await bot.waitForOutput(/"message":"ready"/);
  });
});

describe('if its terminal is closed', () => {
  it.for([
    { output: 'its log', preloaded: '' },
    // This imitates a startup that prints the demo's address after the terminal has closed.
    { output: 'to stdout', preloaded: `process.on('SIGHUP', () => process.stdout.write('Late.'));` },
  ])('the bot exits with 0, although it still writes $output', async ({ preloaded }, context) => {
    skipWithout(context, "util-linux's script");
    const cwd = await createTempDir();
    const env = {
      ...preload(preloaded),
      PATH: process.env.PATH,
      MAIN: resolve('dist/main.js'),
      MOVEOUT_LOCAL_PORT: '0',
      LOG_LEVEL: 'info',
    };

    // This shell passes SIGHUP on, as an interactive one does, and stays to record the exit code. The signal ends its
    // first wait.
    const shellLine = `trap 'kill -HUP $!' HUP; node "$MAIN" </dev/tty & wait; wait $!; echo $? >exit-code`;
    const terminal = watchProcess(spawn('script', ['-qc', shellLine, '/dev/null'], { cwd, env }));
    onTestFinished(() => terminal.kill('SIGKILL'));
    await terminal.waitForOutput(/Press Ctrl\+C/);

    terminal.kill('SIGKILL');

    await expect.poll(() => readFile(join(cwd, 'exit-code'), 'utf8')).toBe('0\n');
  });
});
