/**
 * The commands' messages about a large job: 30 requests, and 300 clusters with long names. App Home is not a message.
 */
import { expect, it } from 'vitest';
import { LARGE_JOB_SAMPLES } from './overviews.ts';
import { formatSample, toPayload } from './sample.ts';

const MESSAGES = LARGE_JOB_SAMPLES.filter((sample) => toPayload(sample).type !== 'home');

it.each(MESSAGES)(
  'keeps $name under 10,000 characters, because Slack rejects a message of about 11,000',
  (sample) => {
    expect(formatSample(sample).length).toBeLessThan(10_000);
  },
);
