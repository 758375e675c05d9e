/** Steps of the stories in which an OBProxy moves out before its clusters. */

import { expect } from 'vitest';
import { runStory, type StoryDriver, type StorySetup } from '../support/stories/story.ts';
import type { RequestSetup } from '../support/world/scenario.ts';
import { addProxy, COUPONS, PROXY_NAME, TWO_CLUSTERS } from './proxy-steps.ts';

/** `payments`, which is outside the group of the OBProxy, comes between its two clusters. */
export const THREE_CLUSTERS: StorySetup = {
  clusters: ['coupons', 'payments', 'logistics'],
  sourceVersion: '4.3.3',
};

/** Runs a script with an OBProxy that serves `coupons` and `logistics`, and shares a host with the first. */
export function runWithProxyOnSharedHost(
  setup: StorySetup,
  script: (story: StoryDriver) => Promise<void>,
): Promise<void> {
  return runStory({ ...TWO_CLUSTERS, ...setup }, async (story) => {
    await addProxy(story, { onHostOf: COUPONS });
    await script(story);
  });
}

/** Waits a minute, after which Moveout must be asking for the move-out of this OBProxy. */
export async function expectWait(story: StoryDriver, name = PROXY_NAME): Promise<void> {
  await story.waitMinutes(1);
  expect(story.getStatus().proxyWait?.proxies).toEqual([name]);
}

export async function requestAndWait(story: StoryDriver, form?: Partial<RequestSetup>): Promise<string> {
  const id = await story.request(form);
  await expectWait(story);
  return id;
}
