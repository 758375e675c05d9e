/** The thread's progress messages and its checklist. */
import { expect, it } from 'vitest';
import { buildFixture, type Size } from '../../../gallery/requests.ts';
import { Story } from '../../../gallery/story.ts';
import { MemoryThread } from '../../../support/memory-thread.ts';

function startThread(size: Size) {
  const story = new Story(buildFixture('running', size).request.spec, 0).approve();
  return { story, thread: new MemoryThread() };
}

const countResults = (text: string) => text.match(/^✓ /gm)?.length ?? 0;
const listResultCounts = ({ texts }: MemoryThread) => texts.map(countResults).filter((count) => count > 0);

it('posts four replies for a trouble-free migration, and keeps its steps', async () => {
  const { story, thread } = startThread('single');
  await thread.sync(story.moveOut());
  await thread.sync(story.takeOver().record({ type: 'ended', outcome: 'migrated' }));
  await thread.sync(story);
  expect(thread.texts).toHaveLength(4);
  expect(thread.texts[2]).toContain('payments-a1');
});

it('lists each cluster once, and starts a new message every 20 clusters', async () => {
  const { story, thread } = startThread('large');
  for (let index = 0; index < 21; index += 1) await thread.sync(story.migrate().next());
  // The remaining clusters are migrated during a Slack outage.
  await thread.sync(story.migrateRest());
  expect(listResultCounts(thread)).toEqual([20, 20, 10]);
});

it('lists follow-ups in one message that shrinks, and not in the final message', async () => {
  const { story, thread } = startThread('single');
  await thread.sync(
    story.migrate().track(() => [{ kind: 'backups-unknown', strategy: { scope: 'points' } }]),
  );
  expect(thread.texts.filter((text) => text.includes('points'))).toEqual([thread.texts.at(-1)]);
  expect(await thread.sync(story.track(() => []))).toEqual([]);
  expect(thread.texts.join()).not.toContain('points');
});
