/** The migrations of `coupons` and `logistics` both cannot start, and so share one alert. */

import { describe, expect, it } from 'vitest';
import { breakOcp, runStory, waitAndExpect } from '../support/stories/story.ts';
import { requestAndWait, runWithProxyOnSharedHost } from './proxy-first-steps.ts';
import { LOGISTICS, PROXY_NAME, TWO_CLUSTERS } from './proxy-steps.ts';

describe('a shared alert', () => {
  it('is not posted again when an outage ends while both wait for their OBProxy', () =>
    runWithProxyOnSharedHost({}, async (story) => {
      await requestAndWait(story);
      await story.cause(breakOcp('hz', 'refused'));
      await story.waitMinutes(7);

      await story.repair();
      await story.waitMinutes(12);
      expect(story.listMentions('alert')).toMatchObject([{ topic: { code: 'ocp-unreachable' } }]);

      await story.hz.moveProxiesOut([PROXY_NAME]);
      await waitAndExpect(story, ['migrated', 'migrated'], { minutes: 12 });
    }));

  it.each([
    { title: 'stalled', isHandedOff: false },
    { title: 'handed off', isHandedOff: true },
  ])('gives no all-clear for the one that ends up in no OCP, and is $title', ({ isHandedOff }) =>
    runStory(TWO_CLUSTERS, async (story) => {
      await story.submit();
      await story.cause(breakOcp('hz', 'host-added'));
      await story.click('approve');
      await waitAndExpect(story, ['blocked', 'blocked']);
      expect(story.listMentions('alert')).toHaveLength(1);

      await story.cause({ do: 'console', ocp: 'hz', action: 'move-out', cluster: LOGISTICS });
      await waitAndExpect(story, ['blocked', 'moved-externally']);
      if (isHandedOff) {
        await story.click('hand-off');
        await story.click('resume');
      }
      await story.repair();
      await story.waitMinutes(15);

      expect(story.getStatus().clusters[1]?.management.kind).toBe('unmanaged');
      expect(story.listMentions('all-clear')).toMatchObject([{ topic: { migrationIndexes: [0] } }]);
    }),
  );
});
