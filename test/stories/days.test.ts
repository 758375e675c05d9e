/** Follow-ups, second requests and archiving, over several days. */

import { expect, it, vi } from 'vitest';
import { PAYMENTS } from '../fixtures/requests.ts';
import { HOUR } from '../simulation/virtual-time.ts';
import { listStrategies } from '../simulation/world/presence.ts';
import { ADMIN, APPROVER, USER_IDS } from '../simulation/world/slack.ts';
import { expectState, runStory, stallOnRejectedTakeover } from './story.ts';

const BILLING = 'billing:1010';

it('keeps the backups on the way to sh, back to hz, and to sh again', () =>
  runStory({ clusters: ['billing'] }, async (story) => {
    for (const target of [story.sh, story.hz, story.sh]) {
      await story.request({ isWayBack: target === story.hz });
      await expectState(story, 'migrated');
      // The third strategy has a storage key that OCP does not reveal.
      expect(listStrategies(target.state(), BILLING)).toHaveLength(2);
      await story.closeFollowUps('import');
      await story.closeFollowUps('backups-off');
      await story.restart();
      await story.waitHours(24);
    }
    expect(await story.fetchVerdict()).toBe('one-cluster-left');
  }));

it('keeps the backups through a rollback and a second request on the next day', () =>
  runStory({}, async (story) => {
    const strategies = listStrategies(story.hz.state(), PAYMENTS);
    await stallOnRejectedTakeover(story);
    await story.click('roll-back');
    await expectState(story, 'rolled-back');
    expect(listStrategies(story.hz.state(), PAYMENTS)).toEqual(strategies);
    await story.closeFollowUps('import');
    await story.waitHours(23);
    await story.request({ startsInMinutes: 60 });
    await story.restart();
    await expectState(story, 'open', { afterMinutes: 55 });
    await expectState(story, 'migrated', { afterMinutes: 10 });
    expect(listStrategies(story.sh.state(), PAYMENTS)).toEqual(strategies);
  }));

it('recreates a strategy as it was right before the move-out', () =>
  runStory({}, async (story) => {
    await story.request({ startsInMinutes: 5 });
    await story.waitMinutes(2);
    await story.cause({ do: 'change', change: 'backup-edited' });
    const edited = listStrategies(story.hz.state(), PAYMENTS);
    await story.waitMinutes(8);
    expect(listStrategies(story.sh.state(), PAYMENTS)).toEqual(edited);
  }));

it('follows a move-out without a target until its takeover, backups and import are done', () =>
  runStory({}, async (story) => {
    await story.request({ hasNoTarget: true });
    await expectState(story, 'moved-out');
    expect(story.listFollowUps()).toEqual(['unmanaged']);
    await story.waitHours(12);
    await story.restart();
    await story.useConsole('sh', 'takeover');
    await story.waitHours(2);
    expect(story.listFollowUps()).toEqual(['backups-off', 'import']);
    await story.sh.setUpBackups();
    await story.getEngine().checkOpenFollowUps();
    expect([story.listFollowUps(), await story.fetchVerdict()]).toEqual([['import'], 'no']);
    await story.closeFollowUps('import');
    expect(await story.fetchVerdict()).toBe('one-cluster-left');
  }));

it('reports missing backups every morning, and archives the request once they are set up', () =>
  runStory({ clusters: ['loyalty'] }, async (story) => {
    await story.request();
    await expectState(story, 'migrated');
    await story.closeFollowUps('import');
    await story.waitHours(48);
    expect(story.listMentions('daily-reminder')).toHaveLength(2);
    expect([story.isArchived(), await story.fetchVerdict()]).toEqual([false, 'no']);
    await story.cause({ do: 'remove-ocp', ocp: 'hz' });
    await story.sh.setUpBackups();
    await story.waitHours(48);
    expect(story.listMentions('daily-reminder')).toHaveLength(2);
    expect(story.isArchived()).toBe(true);
    expect(await story.getContext().secretStore.listIds()).toEqual([]);
  }));

it.each([
  { hasFailingBackups: false, mentions: 0, verdict: 'one-cluster-left' },
  { hasFailingBackups: true, mentions: 1, verdict: 'no' },
])(
  'follows a six-hour first backup across a restart (fails: $hasFailingBackups)',
  ({ hasFailingBackups, mentions, verdict }) =>
    runStory(
      { clusters: ['orders'], durations: { backupMs: 6 * HOUR }, hasFailingBackups },
      async (story) => {
        await story.request();
        await expectState(story, 'migrated');
        await story.closeFollowUps('import');
        await story.waitHours(2);
        await story.restart();
        expect(await story.fetchVerdict()).toBe('no');
        const earlierCount = story.listMentions().length;
        await story.waitHours(4);
        expect(story.listMentions()).toHaveLength(earlierCount + mentions);
        expect(await story.fetchVerdict()).toBe(verdict);
      },
    ),
);

it('follows a handed-off cluster while an operator finishes in the console', () =>
  runStory({}, async (story) => {
    await story.cause({ do: 'fail-task', ocp: 'hz' });
    await story.request();
    await expectState(story, 'task-failed');
    await story.click('hand-off');
    expect(story.listFollowUps()).toEqual(['handoff-task-failed']);
    await story.repair();
    await story.useConsole('hz', 'retry');
    await story.waitHours(2);
    expect(story.listFollowUps()).toEqual(['unmanaged']);
    expect(story.listOperations()).toEqual(['hz moveOut']);
  }));

it('reports a cluster as managed twice after a second read of a restored source', () =>
  runStory({ clusters: ['loyalty'] }, async (story) => {
    const backup = story.hz.state();
    await story.request();
    await expectState(story, 'migrated');
    await story.hz.updateState(() => backup);
    await story.getEngine().checkOpenFollowUps();
    expect(story.listFollowUps()).not.toContain('managed-twice');
    await story.waitMinutes(3);
    expect(story.listFollowUps()).toContain('managed-twice');
    expect(story.listMentions('managed-twice')).toHaveLength(1);
  }));

it('lets only an operator close a follow-up, and records a double click once', () =>
  runStory({}, async (story) => {
    await story.request();
    await expectState(story, 'migrated');
    await story.closeFollowUps('import', USER_IDS.stranger);
    expect(story.listFollowUps()).toEqual(['import']);
    await Promise.all([story.closeFollowUps('import', ADMIN), story.closeFollowUps('import', ADMIN)]);
    await story.restart();
    expect(story.listFollowUps()).toEqual([]);
    expect(story.getStatus().decisions).toMatchObject([{ by: APPROVER }, { by: ADMIN }]);
  }));

it('keeps an OCP that an open request is about to move a cluster into, and any OCP if a request is unreadable', () =>
  runStory({ hasThirdOcp: true }, async (story) => {
    const id = await story.submit();
    const { assessOcp } = story.getEngine();
    expect(await assessOcp('sh')).toMatchObject({ verdict: 'no', openRequests: [{ id }] });
    vi.spyOn(story.getContext().requestStore, 'hasSkippedActive').mockReturnValue(true);
    expect(await assessOcp('bj')).toMatchObject({ hasSkippedRecords: true, openRequests: [] });
  }));
