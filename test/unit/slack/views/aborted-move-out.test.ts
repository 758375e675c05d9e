/** A move-out that someone has aborted in the console leaves its cluster `MOVINGOUT`, so it is no rollback. */
import { expect, it } from 'vitest';
import { renderCard } from '../../../../src/slack/views/card.ts';
import { formatSummary } from '../../../../src/slack/views/summary.ts';
import { buildFixture } from '../../../gallery/requests.ts';
import { MemoryThread } from '../../../support/memory-thread.ts';

it.each(['single', 'pair', 'batch'] as const)(
  'names the abort and the state, and claims no rollback or recovery (%s)',
  async (size) => {
    const { events, observations, view } = buildFixture('move-out-aborted', size);
    const thread = await new MemoryThread().sync({ events, observations, now: view.now.toISOString() });
    const resultLines = thread.filter((text) => text.includes('was not migrated.'));
    const texts = [
      JSON.stringify(renderCard(view)),
      formatSummary(view).join(),
      resultLines[0],
      thread.at(-1),
    ];
    for (const text of texts) expect(text).toMatch(/aborted the move-out .* MOVINGOUT/);
    expect([...texts, ...thread].join()).not.toMatch(/rolled back|Recovered|hz again/i);
  },
);
