import { expect, it } from 'vitest';
import { formatSummary } from '../../../../../src/slack/views/modals/summary.ts';
import type { Story } from '../../../../gallery/story.ts';
import { createSnapshotView } from '../../../../support/memory-thread.ts';
import { startThreadStory } from '../../../../support/thread-script.ts';

const summarize = (story: Story) => formatSummary(createSnapshotView(story.request, story));

it.each([
  ['Moveout saw', 'recheck'],
  ['a user confirmed', 'closeFollowUps'],
] as const)('gives the unmanaged time of a handed-off cluster until a takeover that %s', (_, step) => {
  // The six events from the sent move-out to the hand-off take four minutes.
  const story = startThreadStory('single')
    .approve()
    .moveOut()
    .check({ ocps: [] })
    .record({ type: 'ended', outcome: 'handed-off' })
    .wait(38);
  expect(summarize(story[step]()).join()).toContain('at most 42m');
});

it('lists the import without a file when no delivery is recorded, as after restoring a backup', () => {
  const story = startThreadStory('single').approve().check().record({ type: 'ended', outcome: 'migrated' });
  expect(summarize(story).at(-1)).toMatch(/Credential Management\.$/);
});
