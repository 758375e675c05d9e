/** Strategies that the target does not show, or sets up in a task. `backups.test.ts` describes the setup. */

import { describe, expect, it, vi } from 'vitest';
import { buildAcceptance, patchData, respondWith, showTask } from '../support/stories/ocp-variation.ts';
import { breakOcp, runStory, waitAndExpect } from '../support/stories/story.ts';
import { MINUTE, sleep } from '../support/system/virtual-time.ts';

const STRATEGY_TASK_ID = 77;

describe('a strategy that the target does not show', () => {
  it('stalls five minutes after the wait began, even across a restart', () =>
    runStory({}, async (story) => {
      await story.cause(breakOcp('sh', 'refused', 'backups'));
      await story.request();
      await story.waitMinutes(2);

      // Moveout is down for a minute, and then runs for one.
      await story.restart();
      expect(story.listStates()).toEqual(['open']);

      // This is seven minutes after the approval, but only four after the new process has started.
      await waitAndExpect(story, ['backups-failed'], { minutes: 3 });
    }));

  it('stalls until Retry Backups if the target has accepted it, but never lists it', () =>
    runStory({ clusters: ['payments', 'billing', 'logistics'] }, async (story) => {
      story.vary({ 'POST .*backupStrategy': respondWith(buildAcceptance()) });
      await story.request();
      await waitAndExpect(story, ['backups-failed', 'open', 'open'], { minutes: 8 });

      await story.repair();
      await story.click('retry-backups');

      await waitAndExpect(story, ['migrated', 'migrated', 'migrated']);
    }));

  it('needs no click and no alert if the target lists it a minute after accepting it', () =>
    runStory({ clusters: ['payments', 'logistics'] }, async (story) => {
      story.vary({
        'POST .*backupStrategy'({ forward }) {
          void sleep(MINUTE).then(() => forward());
          return respondWith(buildAcceptance())();
        },
      });

      await story.request();

      await waitAndExpect(story, ['migrated', 'migrated']);
      expect(story.listMentions('alert')).toEqual([]);
    }));
});

describe('a strategy with a setup task', () => {
  it('stays stalled, although the target lists it, until its failed task has succeeded', () =>
    runStory({ clusters: ['payments', 'logistics'] }, async (story) => {
      // The target creates the strategy, but names a task that has failed.
      story.vary({
        'POST .*backupStrategy': patchData(() => buildAcceptance(STRATEGY_TASK_ID)),
        ...showTask(STRATEGY_TASK_ID, 'FAILED'),
      });
      await story.request();
      await waitAndExpect(story, ['backups-failed', 'open'], { minutes: 7 });

      // Retry Backups never overwrites a strategy, and a restart does not forget the task.
      await story.restart();
      await story.click('retry-backups');
      await waitAndExpect(story, ['backups-failed', 'open'], { minutes: 6 });
      expect(story.countWrites('backupStrategy')).toBe(1);

      story.vary(showTask(STRATEGY_TASK_ID, 'SUCCESSFUL'));
      await waitAndExpect(story, ['migrated', 'migrated']);
    }));

  it('is not sent again while its task runs, and gives way to one from the console once that task has failed', () =>
    runStory({}, async (story) => {
      // The target creates nothing, and names a task that keeps running.
      const create = vi.fn(respondWith(buildAcceptance(STRATEGY_TASK_ID)));
      story.vary({ 'POST .*backupStrategy': create, ...showTask(STRATEGY_TASK_ID, 'RUNNING') });
      await story.request();
      await waitAndExpect(story, ['backups-failed'], { minutes: 7 });

      await story.click('retry-backups');
      await waitAndExpect(story, ['backups-failed'], { minutes: 6 });
      expect(create).toHaveBeenCalledOnce();

      story.vary(showTask(STRATEGY_TASK_ID, 'FAILED'));
      await waitAndExpect(story, ['backups-failed']);

      await story.sh.setUpBackups();
      await waitAndExpect(story, ['migrated']);
    }));
});
