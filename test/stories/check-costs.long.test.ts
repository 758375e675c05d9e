/** What the hourly checks for follow-ups cost, over a month and for many clusters. */

import { describe, expect, it } from 'vitest';
import { getClusterKey } from '../../src/domain/cluster/cluster.ts';
import { buildInventory } from '../support/ocp/large-inventory.ts';
import { runStory, runWithoutBackups } from '../support/stories/story.ts';
import { HOUR, SECOND, sleep } from '../support/system/virtual-time.ts';
import { fillForm } from '../support/world/actors/slack-user.ts';
import { OCP_ENDPOINTS } from '../support/world/scenario.ts';

describe('the cost of checks', () => {
  it('is no event and one list from each OCP an hour for a month, with a reminder every morning', () =>
    runWithoutBackups(async (story) => {
      const days = 30;
      const eventCount = story.countEvents();
      const listClusterReads = story.watchCalls(OCP_ENDPOINTS.clusters);

      // Setting the clock forward spares a month of ticks.
      for (let hour = 0; hour < days * 24; hour++) {
        story.world.bot.settings.clockOffsetMs += HOUR;
        story.world.bot.runHourlyCheck();
        await sleep(2 * SECOND);
      }

      expect(listClusterReads()).toHaveLength(days * 24 * story.world.ocps.backends.size);
      expect(story.countEvents()).toBe(eventCount);
      expect(story.listMentions('daily-reminder')).toHaveLength(days);
    }));

  it("is at most one read of each of the two OCPs' lists for 50 clusters of two requests", () => {
    // The last cluster stays, so that the source's lists are not empty.
    const inventory = buildInventory(Array.from({ length: 51 }, (_, index) => `shop${index}`));
    const migrations = inventory.clusters.map((cluster) => [getClusterKey(cluster)]);
    return runStory({ inventory }, async (story) => {
      for (const batch of [migrations.slice(0, 25), migrations.slice(25, 50)]) {
        const form = await fillForm(story.world, { migrations: [], hasNoTarget: true }, batch);
        await story.getEngine().submitRequest(form);
        await story.click('approve');
        await story.waitHours(1);
        expect(story.listFollowUps().filter((kind) => kind === 'unmanaged')).toHaveLength(25);
      }
      const listClusterReads = story.watchCalls(OCP_ENDPOINTS.clusters);
      const listHostReads = story.watchCalls(OCP_ENDPOINTS.hosts);

      await story.checkFollowUps();

      expect(listClusterReads()).toHaveLength(2);
      expect(listHostReads().length).toBeLessThanOrEqual(2);
    });
  });
});
