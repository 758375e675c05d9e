/** A batch whose backups the target does not set up. It cannot reach the backup storage of `loyalty`. */

import { expect, it, vi } from 'vitest';
import {
  buildAcceptance,
  patchData,
  rejectCall,
  respondWith,
  showTask,
} from '../support/stories/ocp-variation.ts';
import { breakOcp, ONE_OF_EACH, runStory, waitAndExpect } from '../support/stories/story.ts';
import { MINUTE, sleep } from '../support/system/virtual-time.ts';

it('stalls on a rejected strategy, sends nothing more, and finishes after a repair and Retry Backups', () =>
  runStory({ clusters: ['loyalty', 'payments'] }, async (story) => {
    await story.request();
    await waitAndExpect(story, ['backups-failed', 'open']);
    const awaitedAt = story.getRequest().migrations[0]?.history.backupsAwaitedAt;
    const sent = story.countWrites('backupStrategy');
    await story.restart();
    await story.waitMinutes(20);
    expect(story.countWrites('backupStrategy')).toBe(sent);
    expect(story.listOperations()).toEqual(ONE_OF_EACH);
    expect(story.listMentions('alert')).toHaveLength(2);
    expect(await story.isHealthy()).toBe(false);

    await story.click('retry-backups');
    await waitAndExpect(story, ['backups-failed', 'open']);
    await story.repair();
    await story.click('retry-backups');
    await waitAndExpect(story, ['migrated', 'migrated']);
    expect(story.getStatus().clusters[0]?.managedAgainAt).toBe(awaitedAt);
    await story.checkFollowUps();
    expect(story.listFollowUps()).toEqual([
      'credential-import',
      'credential-import',
      'backup-check',
      'backup-check',
    ]);
  }));

it('stalls five minutes after it began to wait, even across a restart', () =>
  runStory({}, async (story) => {
    await story.cause(breakOcp('sh', 'refused', 'backups'));
    await story.request();
    await story.waitMinutes(2);
    await story.restart();
    expect(story.listStates()).toEqual(['open']);
    await waitAndExpect(story, ['backups-failed'], { minutes: 3 });
  }));

it('stalls until Retry Backups if the target accepts a strategy, but never lists it', () =>
  runStory({ clusters: ['payments', 'billing', 'logistics'] }, async (story) => {
    story.vary({ 'POST .*backupStrategy': respondWith(buildAcceptance()) });
    await story.request();
    await story.waitMinutes(8);
    expect(story.listStates()).toEqual(['backups-failed', 'open', 'open']);
    await story.repair();
    await story.click('retry-backups');
    await waitAndExpect(story, ['migrated', 'migrated', 'migrated']);
  }));

it('stays stalled on a listed strategy until its failed task has succeeded', () =>
  runStory({ clusters: ['payments', 'logistics'] }, async (story) => {
    story.vary({ 'POST .*backupStrategy': patchData(() => buildAcceptance(77)), ...showTask(77, 'FAILED') });
    await story.request();
    await waitAndExpect(story, ['backups-failed', 'open'], { minutes: 7 });
    await story.restart();
    await story.click('retry-backups');
    await waitAndExpect(story, ['backups-failed', 'open'], { minutes: 6 });
    expect(story.countWrites('backupStrategy')).toBe(1);
    story.vary(showTask(77, 'SUCCESSFUL'));
    await waitAndExpect(story, ['migrated', 'migrated']);
  }));

it('sends no strategy again while its task runs, and accepts one from the console once that task has failed', () =>
  runStory({}, async (story) => {
    const create = vi.fn(respondWith(buildAcceptance(77)));
    story.vary({ 'POST .*backupStrategy': create, ...showTask(77, 'RUNNING') });
    await story.request();
    await waitAndExpect(story, ['backups-failed'], { minutes: 7 });
    await story.click('retry-backups');
    await waitAndExpect(story, ['backups-failed'], { minutes: 6 });
    expect(create).toHaveBeenCalledOnce();
    story.vary(showTask(77, 'FAILED'));
    await waitAndExpect(story, ['backups-failed']);
    await story.sh.setUpBackups();
    await waitAndExpect(story, ['migrated']);
  }));

it('needs no click if the target lists a strategy a minute after accepting it', () =>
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

it('continues without a click once someone has set the backups up in the console', () =>
  runStory({ clusters: ['loyalty', 'payments'] }, async (story) => {
    await story.request();
    await waitAndExpect(story, ['backups-failed', 'open']);
    await story.sh.setUpBackups();
    await waitAndExpect(story, ['migrated', 'migrated']);
    expect(story.listMentions('all-clear')).toHaveLength(1);
  }));

it.each([
  [false, ['migrated', 'backups-failed']],
  [true, ['migrated', 'migrated']],
] as const)(
  'continues without backups, which become follow-ups (for the rest too: %s)',
  (coversRest, state) =>
    runStory({ clusters: ['loyalty', 'payments'] }, async (story) => {
      story.vary({ 'POST .*backupStrategy': rejectCall });
      await story.request();
      await waitAndExpect(story, ['backups-failed', 'open']);
      await story.attempt('skip-backups', { coversRest });
      await waitAndExpect(story, state);
      expect(story.listFollowUps()).toContain('backups-off');
      expect(story.listMentions('unapproved-result')).toEqual([]);
    }),
);
