/** Collects the views and messages sent during tests, for `npm run validate-blocks`. */
import { randomUUID } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { JsonObject } from '../../../src/simulators/slack/shared/protocol.ts';
import type { SlackSimulatorControls } from './control-client.ts';

/** The environment variable that names the samples directory. No samples are saved if it is unset. */
export const SAMPLES_DIR_VARIABLE = 'MOVEOUT_BLOCK_SAMPLES';

/** Saves the sent views and messages for validation, if a samples directory is configured. */
export async function saveBlockSamples(controls: SlackSimulatorControls): Promise<void> {
  const directory = process.env[SAMPLES_DIR_VARIABLE];
  if (directory === undefined) return;
  const sent = [...(await controls.listCalls()).map(({ args }) => args), ...(await controls.listAcks())];
  const samples = sent.flatMap(({ view, blocks }): JsonObject[] => {
    if (view) return [{ view }];
    return blocks ? [{ message: { blocks } }] : [];
  });
  await writeFile(join(directory, `${randomUUID()}.json`), JSON.stringify(samples));
}
