/** `npm run validate-blocks`: runs the conversations, then sends each view and message once to Slack's public check. */
import { spawnSync } from 'node:child_process';
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { WebAPIPlatformError, WebClient } from '@slack/web-api';
import type { JsonObject } from '../../src/simulators/slack/shared/protocol.ts';
import { SAMPLES_DIR_VARIABLE } from '../support/slack/block-samples.ts';

const folder = await mkdtemp(join(tmpdir(), 'moveout-blocks-'));
const env = { ...process.env, [SAMPLES_DIR_VARIABLE]: folder };
const tests = spawnSync('npx', ['vitest', 'run', 'test/e2e'], { env, stdio: 'inherit' });
const samples = await readSamples(folder);
await rm(folder, { recursive: true });
const faults = await validateSamples(samples, process.env.SLACK_API_URL ?? 'https://slack.com/api/');
process.stdout.write(`${faults.join('\n')}\n${samples.length} sent, ${faults.length} refused\n`);
process.exitCode = faults.length > 0 || samples.length === 0 ? 1 : (tests.status ?? 1);

/** Each once, whatever its ids and times are. */
async function readSamples(folder: string): Promise<JsonObject[]> {
  const names = await readdir(folder);
  const texts = await Promise.all(names.map((name) => readFile(join(folder, name), 'utf8')));
  const samples = texts.flatMap((text): JsonObject[] => JSON.parse(text));
  const shapes = samples.map(
    (sample) => [JSON.stringify(sample).replaceAll(/MO-\w{6}|\d+/g, '0'), sample] as const,
  );
  return [...new Map(shapes).values()];
}

async function validateSamples(samples: readonly JsonObject[], slackApiUrl: string): Promise<string[]> {
  const client = new WebClient(undefined, { slackApiUrl, timeout: 10_000 });
  const faults: string[] = [];
  for (const sample of samples) {
    const answer = await client.apiCall('blocks.validate', sample).catch((error: unknown) => {
      if (error instanceof WebAPIPlatformError) return error.data;
      throw error;
    });
    if (!answer.ok) faults.push(`${JSON.stringify(answer)}\n  ${JSON.stringify(sample)}`);
  }
  return faults;
}
