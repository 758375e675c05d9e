import { expect, it } from 'vitest';
import { formatSummary } from '../../../../../src/slack/views/modals/summary.ts';
import type { Story } from '../../../../support/domain/request-builder.ts';
import { createSnapshotView } from '../../../../support/views/memory-thread.ts';
import { startThreadStory } from '../../../../support/views/thread-script.ts';

const summarize = (story: Story) => formatSummary(createSnapshotView(story.request, story));

it('lists the import without a file when no delivery is recorded, as after restoring a backup', () => {
  const story = startThreadStory('single').approve().check().record({ type: 'ended', outcome: 'migrated' });
  expect(summarize(story).join('\n')).toContain('Credential Management.\n\n');
});
