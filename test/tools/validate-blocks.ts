/**
 * `npm run validate-blocks`: runs the end-to-end tests, then checks their views and messages with Slack's
 * `blocks.validate`.
 */
import { spawnSync } from 'node:child_process';
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { WebAPIPlatformError, WebClient } from '@slack/web-api';
import type { JsonObject } from '../../src/simulators/slack/shared/protocol.ts';
import { SAMPLES_DIR_VARIABLE } from '../support/slack/block-samples.ts';

const directory = await mkdtemp(join(tmpdir(), 'moveout-blocks-'));
const env = { ...process.env, [SAMPLES_DIR_VARIABLE]: directory };
const tests = spawnSync('npx', ['vitest', 'run', 'test/e2e'], { env, stdio: 'inherit' });
const samples = await readSamples(directory);
await rm(directory, { recursive: true });
const failures = await validateSamples(samples, process.env.SLACK_API_URL ?? 'https://slack.com/api/');
process.stdout.write(`${failures.join('\n')}\n${samples.length} sent, ${failures.length} refused\n`);
process.exitCode = failures.length > 0 || samples.length === 0 ? 1 : (tests.status ?? 1);

/** Reads the samples, dropping duplicates that differ only in IDs and numbers. */
async function readSamples(directory: string): Promise<JsonObject[]> {
  const names = await readdir(directory);
  const texts = await Promise.all(names.map((name) => readFile(join(directory, name), 'utf8')));
  const samples = texts.flatMap((text): JsonObject[] => JSON.parse(text));
  const shapes = samples.map(
    (sample) => [JSON.stringify(sample).replaceAll(/MO-\w{6}|\d+/g, '0'), sample] as const,
  );
  return [...new Map(shapes).values()];
}

async function validateSamples(samples: readonly JsonObject[], slackApiUrl: string): Promise<string[]> {
  const client = new WebClient(undefined, { slackApiUrl, timeout: 10_000 });
  const failures: string[] = [];
  for (const sample of samples) {
    const response = await client.apiCall('blocks.validate', sample).catch((error: unknown) => {
      if (error instanceof WebAPIPlatformError) return error.data;
      throw error;
    });
    if (!response.ok) failures.push(`${JSON.stringify(response)}\n  ${JSON.stringify(sample)}`);
  }
  return failures;
}
