/** The export endpoint reports success, but returns no credential file. */

import { expect, it } from 'vitest';
import { runStory, waitAndExpect } from '../support/stories/story.ts';

it('keeps the cluster in the source after `Access denied`, until a new request exports in the console', () =>
  runStory({}, async (story) => {
    story.vary({ export: () => 'Access denied' });
    await story.request();
    await waitAndExpect(story, ['blocked']);
    expect(story.listOperations()).toEqual([]);
    expect(story.getStatus().clusters).toMatchObject([{ credentialFile: undefined }]);
    expect(story.world.slack.findCard(story.getRequest().id)?.blocks).toContain('export in the console');

    Object.assign(story.world.setup, { isExportedInConsole: true });
    await story.restart();
    await story.click('cancel');
    await story.request();
    await waitAndExpect(story, ['migrated']);
    expect(story.getRequest().spec.exportedInConsole).toBe(true);
  }));
