/** Setup that lasts until the current test finishes. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { openInProcessOcps, serveOcp } from '../ocp/ocp-harness.ts';
import { createTempDir } from '../system/temp-directory.ts';
import { type AppHarness, type AppHarnessOptions, startAppHarness } from './app-harness.ts';

/** Starts the bot and the simulators. */
export async function startApp(options?: AppHarnessOptions): Promise<AppHarness> {
  const app = await startAppHarness(options);
  onTestFinished(app.stop);
  return app;
}

/** Serves the example's OCPs over HTTP, and returns the settings that connect Moveout to them. */
export async function serveExampleOcps(names: readonly ('hz' | 'sh')[] = ['hz', 'sh']) {
  const { simulators, stop } = await openInProcessOcps();
  onTestFinished(stop);
  const env = { OCP_NAMES: names.join() };
  for (const name of names) {
    const server = await serveOcp(simulators[name], { username: 'mover', password: 'Sesame-Open-42' });
    onTestFinished(server.stop);
    Object.assign(env, server.settings);
  }
  return env;
}

/** Writes a file for `MOVEOUT_INVENTORY`, and returns its path. */
export async function writeInventory(inventory: object): Promise<string> {
  const file = join(await createTempDir(), 'inventory.json');
  await writeFile(file, JSON.stringify(inventory));
  return file;
}
