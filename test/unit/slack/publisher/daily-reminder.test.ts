/** When the daily reminder is posted, and whom it mentions. Each story starts at 21:00. */
import { it } from 'vitest';
import { MemoryThread } from '../../../support/memory-thread.ts';
import { playThread, type ScriptRow, startThreadStory } from '../../../support/thread-script.ts';

it.each<ScriptRow>([
  [
    'reminds once from 09:00, even after a month, until the follow-ups are closed',
    `migrate, unmanaged, 700 min => nothing
     15 min => [ADA GRACE ADMIN]
     60 min => nothing
     43200 min => [ADA GRACE ADMIN]
     close follow-ups, 1440 min => nothing`,
    'single',
  ],
  [
    'reminds only the requester of routine work, and mentions no one before the end',
    `migrate, 1440 min => []
     cancel, 1440 min => [ADA]`,
  ],
  [
    'reminds everyone of missing backups while the request is running or paused',
    `migrate, backups off, 1440 min => [ADA GRACE ADMIN]
     downtime, backups unknown, 1440 min => [ADA GRACE ADMIN]`,
  ],
  [
    'leaves a follow-up that opens after 09:00 for the next morning',
    `780 min => nothing
     migrate => nothing
     1440 min => [ADA]`,
    'single',
  ],
])('%s', (_, script, size) => {
  const story = startThreadStory(size).approve();
  const thread = new MemoryThread();
  return playThread(script, story, async () => {
    await thread.sync(story);
    return thread.posts
      .splice(0)
      .filter(({ topic }) => topic?.kind === 'daily-reminder')
      .map(({ notification }) => `[${notification?.match(/(?<=@U0)\w+/g)?.join(' ') ?? ''}]`);
  });
});
