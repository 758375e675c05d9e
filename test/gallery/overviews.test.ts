import { expect, it } from 'vitest';
import { LARGE_JOB_SAMPLES } from './overviews.ts';
import { formatSample, toPayload } from './sample.ts';

const MESSAGES = LARGE_JOB_SAMPLES.filter((sample) => toPayload(sample).type !== 'home');

it.each(MESSAGES)('keeps $name below the length at which Slack rejects a message', (sample) => {
  expect(formatSample(sample).length).toBeLessThan(10_000);
});
