/** Recovery with an old source. `recovery.test.ts` describes the setup. */

import { describe, expect, it } from 'vitest';
import { breakOcp, runStory, waitAndExpect } from '../support/stories/story.ts';
import type { OcpFault } from '../support/world/scenario.ts';

describe('a V4.3.3 source, whose hosts are deleted in a separate call', () => {
  it.each<[string, OcpFault]>([
    ['its host list is unreadable', breakOcp('hz', 'gateway', 'hosts')],
    ['its host list is empty, which proves nothing', breakOcp('hz', 'empty', 'hosts')],
    ['it throttles that call', breakOcp('hz', 'throttled', 'delete-hosts')],
  ])('delays the takeover while %s', (_, fault) =>
    runStory({ sourceVersion: '4.3.3' }, async (story) => {
      // The hosts must be seen gone before the takeover, and Moveout stalls within ten minutes without that. The stall
      // is critical, because the cluster is unmanaged meanwhile.
      story.on('move-out-accepted', fault);
      await story.request();
      await story.waitMinutes(20);
      expect(story.getStatus()).toMatchObject({ phase: 'needs-attention', severity: 'critical' });

      await story.repair();
      await waitAndExpect(story, ['migrated'], { minutes: 10 });
      expect(story.listOperations()).toEqual(['hz moveOut', 'hz batchDelete', 'sh takeOver']);
      expect(JSON.stringify(story.hz.state().hosts)).not.toContain('payments');
    }),
  );
});
