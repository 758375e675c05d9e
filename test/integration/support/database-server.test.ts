/** How a test learns that its database server cannot start. A script plays the server. */
import { spawn } from 'node:child_process';
import { rm } from 'node:fs/promises';
import { expect, it, onTestFinished } from 'vitest';
import { watchProcess } from '../../support/process/bot-process.ts';
import { type DatabaseEngine, startDatabase } from '../../support/storage/database-server.ts';

it('reports that a database server has exited during its start, with its error output', async () => {
  const engine: DatabaseEngine = {
    name: 'BrokenDB',
    isInstalled: true,
    prepare: async (directory) => onTestFinished(() => rm(directory, { recursive: true })),
    start: () => watchProcess(spawn(process.execPath, ['--eval', 'console.error("The disk is full.")'])),
  };

  await expect(startDatabase(engine)).rejects.toThrow(/BrokenDB exited.*The disk is full/s);
});
