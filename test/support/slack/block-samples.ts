/** The views and messages that the tests sent, for Slack's own check of them. */
import { randomUUID } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { JsonObject } from '../../../src/simulators/slack/shared/protocol.ts';

/** The folder where scenes leave what they sent; nothing is kept when it is unset. */
export const SAMPLES_DIR_VARIABLE = 'MOVEOUT_BLOCK_SAMPLES';

export async function saveBlockSamples(sent: readonly JsonObject[]): Promise<void> {
  const folder = process.env[SAMPLES_DIR_VARIABLE];
  if (folder === undefined) return;
  const samples = sent.flatMap(({ view, blocks }): JsonObject[] =>
    view ? [{ view }] : blocks ? [{ message: { blocks } }] : [],
  );
  await writeFile(join(folder, `${randomUUID()}.json`), JSON.stringify(samples));
}
