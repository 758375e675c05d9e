/**
 * Strategies that are rejected, fail in their setup task or lose their tenant.
 * `strategy-states.test.ts` describes the setup.
 */

import { describe, expect, it, vi } from 'vitest';
import { CLUSTER_SCOPE } from '../../src/domain/backup/backup-scope.ts';
import {
  buildAcceptance,
  patchData,
  rejectCall,
  replaceRows,
  respondIf,
  respondWith,
  showTask,
} from '../support/stories/ocp-variation.ts';
import { breakOcp, runStory, type StoryDriver, waitAndExpect } from '../support/stories/story.ts';
import {
  CREATE_STRATEGY,
  deleteStrategies,
  giveStrategies,
  listMissingBackups,
  PAYMENTS_OWNER,
} from './backup-steps.ts';

/** Requests the migration, and returns before a strategy can be sent a second time. */
async function reachFirstAttempt(story: StoryDriver): Promise<void> {
  await story.request();
  for (let polls = 0; polls < 40 && story.countWrites('backupStrategy') === 0; polls++) {
    await story.waitMinutes(0.1);
  }
  expect(story.countWrites('backupStrategy')).toBe(1);
}

describe('a rejected strategy', () => {
  it.each([
    { title: 'in one process', isRestarted: false },
    { title: 'even across a restart', isRestarted: true },
  ])('gets three attempts $title, and three more after Retry Backups', ({ isRestarted }) =>
    runStory({ clusters: ['loyalty'] }, async (story) => {
      await reachFirstAttempt(story);
      if (isRestarted) await story.restart();
      await waitAndExpect(story, ['backups-failed']);
      expect(story.countWrites('backupStrategy')).toBe(3);

      await story.click('retry-backups');
      await waitAndExpect(story, ['backups-failed']);
      expect(story.countWrites('backupStrategy')).toBe(6);
      expect(story.listMentions('all-clear')).toEqual([]);
    }),
  );

  it('pages no one if its third attempt succeeds', () =>
    runStory({}, async (story) => {
      const rejection = vi.fn(rejectCall);
      story.vary({ [CREATE_STRATEGY]: respondIf(() => rejection.mock.calls.length < 2, rejection) });
      await story.request();

      await waitAndExpect(story, ['migrated']);
      expect(rejection).toHaveBeenCalledTimes(2);
      expect(story.listMentions('alert')).toEqual([]);
    }));

  it('does not overwrite one that someone creates between two attempts', () =>
    runStory({ clusters: ['loyalty'] }, async (story) => {
      await reachFirstAttempt(story);
      await story.sh.setUpBackups();

      await waitAndExpect(story, ['migrated']);
      expect(story.countWrites('backupStrategy')).toBe(1);
    }));

  it("of a tenant has OCP's reason, holds back the cluster's, and gets no all-clear after a partial fix", () =>
    runStory({}, async (story) => {
      // The cluster's strategy is not sent yet, because a tenant without its own would inherit it.
      await giveStrategies(story, [CLUSTER_SCOPE, 'checkout', 'ledger'], {
        unmounted: ['checkout', 'ledger'],
      });
      await story.request();
      await waitAndExpect(story, ['backups-failed']);
      expect(listMissingBackups(story)).toMatchObject([
        {
          scope: 'checkout',
          state: { kind: 'rejected', reason: expect.stringContaining('/unmounted/checkout') },
        },
        {
          scope: 'ledger',
          state: { kind: 'rejected', reason: expect.stringContaining('/unmounted/ledger') },
        },
        { scope: CLUSTER_SCOPE, state: { kind: 'held-back' } },
      ]);

      // Only `ledger` is fixed.
      await story.sh.setUpBackups([{ ...PAYMENTS_OWNER, tenantName: 'ledger' }]);
      await waitAndExpect(story, ['backups-failed']);
      expect(listMissingBackups(story)).toMatchObject([{ scope: 'checkout' }, { scope: CLUSTER_SCOPE }]);
      // Each of the two tenants' strategies has been sent three times, and the fix causes no further send.
      expect(story.countWrites('backupStrategy')).toBe(2 * 3);
      expect(story.listMentions('all-clear')).toEqual([]);
    }));

  // A failed read is no change, so the last reason stays.
  it('gets no all-clear from an OCP that stops responding', () =>
    runStory({ clusters: ['loyalty'] }, async (story) => {
      await story.request();
      await waitAndExpect(story, ['backups-failed']);
      await story.cause(breakOcp('sh', 'refused', 'backups'));

      await waitAndExpect(story, ['backups-failed'], { minutes: 7 });
      expect(listMissingBackups(story)).toMatchObject([{ state: { kind: 'rejected' } }]);
      expect(story.listMentions('all-clear')).toEqual([]);
    }));

  it('gets no all-clear during the attempts that follow an outage', () =>
    runStory({ clusters: ['loyalty'] }, async (story) => {
      story.vary({ 'sh .*backupStrategy': () => ({ status: 502 }) });
      await story.request();
      await waitAndExpect(story, ['backups-failed'], { minutes: 8 });

      // The target responds again, but only to reject the strategy.
      story.endVariation();

      await waitAndExpect(story, ['backups-failed']);
      expect(listMissingBackups(story)).toMatchObject([{ state: { kind: 'rejected' } }]);
      expect(story.listMentions('all-clear')).toEqual([]);
    }));
});

describe('a failed setup task', () => {
  const SETUP_TASK_ID = 77;
  const FAILED_TASK = showTask(SETUP_TASK_ID, 'FAILED');

  /** Stalls on a strategy that OCP lists although its task has failed. */
  async function stallOnListedStrategy(story: StoryDriver): Promise<void> {
    story.vary({ [CREATE_STRATEGY]: patchData(() => buildAcceptance(SETUP_TASK_ID)), ...FAILED_TASK });
    await story.request();
    await waitAndExpect(story, ['backups-failed']);
    expect(listMissingBackups(story)).toMatchObject([
      { state: { kind: 'task-failed', taskId: SETUP_TASK_ID, isListed: true } },
    ]);
  }

  it.each([
    { title: 'during the stall', isExcused: false },
    { title: 'after Continue Without Backups', isExcused: true },
  ])('that has left nothing gives way to a strategy from the console $title', ({ isExcused }) =>
    runStory({ clusters: ['orders'] }, async (story) => {
      story.vary({ [CREATE_STRATEGY]: respondWith(buildAcceptance(SETUP_TASK_ID)), ...FAILED_TASK });
      await story.request();
      await waitAndExpect(story, ['backups-failed']);
      if (isExcused) await story.click('skip-backups');
      await story.waitMinutes(1);

      await story.sh.setUpBackups();
      await waitAndExpect(story, ['migrated']);
      await story.checkFollowUps();

      // Both the primary and the standby need their import, and no backups are off. Only the primary has
      // backups to check.
      expect(story.listFollowUps()).toEqual(['credential-import', 'credential-import', 'backup-check']);
    }),
  );

  it.each<{ step: string; replace: (story: StoryDriver) => Promise<unknown> }>([
    { step: 'the console', replace: (story) => story.sh.setUpBackups() },
    { step: 'Retry Backups', replace: (story) => story.click('retry-backups') },
  ])('no longer counts once its strategy is deleted, and replaced through $step', ({ replace }) =>
    runStory({}, async (story) => {
      await stallOnListedStrategy(story);

      // The old task stays failed, but the target would now accept a strategy without one.
      story.vary(FAILED_TASK);
      await deleteStrategies(story);
      await waitAndExpect(story, ['backups-failed'], { minutes: 1 });

      await replace(story);
      await waitAndExpect(story, ['migrated']);
    }),
  );

  it('ends its stall once someone has rolled it back, and has set the backups up in the console', () =>
    runStory({}, async (story) => {
      await stallOnListedStrategy(story);

      // OCP shows a task that was rolled back as successful, but the strategy is gone.
      await deleteStrategies(story);
      story.vary({
        [`instances/${SETUP_TASK_ID}`]: respondWith({
          id: SETUP_TASK_ID,
          name: 'Back up',
          status: 'SUCCESSFUL',
          operation: 'ROLLBACK',
          subtasks: [],
        }),
      });
      await waitAndExpect(story, ['backups-failed'], { minutes: 7 });
      expect(story.listMentions('all-clear')).toEqual([]);

      await story.sh.setUpBackups();
      await waitAndExpect(story, ['migrated']);
    }));

  it('keeps its follow-up after a check that could not read its strategy', () =>
    runStory({}, async (story) => {
      await stallOnListedStrategy(story);
      await story.click('skip-backups');
      await waitAndExpect(story, ['migrated']);

      story.vary({ 'GET .*backupStrategy': rejectCall, ...FAILED_TASK });
      await story.checkFollowUps();

      // The strategy that is listed again is still the half-finished one, and must not be taken for one from the
      // console.
      story.vary(FAILED_TASK);
      await story.checkFollowUps();
      expect(story.listFollowUps()).toEqual(['backups-off', 'credential-import']);
    }));
});

describe('a strategy that is done', () => {
  it('causes nothing if its tenant is dropped the next day, while another strategy is still checked', () =>
    runStory({ clusters: ['billing', 'payments'] }, async (story) => {
      // The strategy of `invoices` is done. That of `ledger` is missing, so the backups of `billing` are still read
      // hourly.
      await story.request({ hasCanary: true });
      await story.waitHours(20);
      const eventCount = story.countEvents();

      story.vary({ 'sh .*tenants': replaceRows((rows) => rows.filter(({ name }) => name !== 'invoices')) });
      await story.waitHours(2);
      expect(story.countEvents()).toBe(eventCount);

      await story.click('resume');
      await waitAndExpect(story, ['migrated', 'migrated']);
      expect(story.listMentions('unapproved-result')).toEqual([]);
    }));
});
