/** What the built program does if its output is read slowly, or not at all. */

import { expect, it } from 'vitest';
import { FORMAT_VERSION } from '../../../src/storage/format-version.ts';
import { skipWithout } from '../../support/system/system-features.ts';
import { preload, startCommand } from './command.ts';

it.each([
  ['verify .', 'stdout', 0],
  ['verify missing', 'stderr', 2],
  ['doctor', 'stdout', 0],
  ['--help', 'stdout', 0],
] as const)('keeps the exit code of "%s" if nobody reads %s', async (line, stream, code) => {
  const command = await startCommand(line, {}, { version: String(FORMAT_VERSION) });
  command.child[stream].destroy();
  expect({ ...(await command.exited), stderr: command.stderr() }).toMatchObject({ code, stderr: '' });
});

it('loses no log line to a slow reader', async (context) => {
  skipWithout(context, 'non-blocking pipes');

  // The pipe is full before Moveout logs its first line.
  const fullPipe = preload(`import { write } from 'node:fs';
    setInterval(() => write(process.stderr.fd, '.'.repeat(200_000), () => {}), 10);`);
  const bot = await startCommand('start', { ...fullPipe, LOG_LEVEL: 'info' });
  bot.child.stderr.pause();
  await bot.waitForOutput(/http:/);
  bot.child.stderr.resume();
  await bot.waitForOutput(/"message":"ready"/);
});
