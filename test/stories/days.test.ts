/** Follow-ups, second requests and archiving, over several days. */

import { expect, it, vi } from 'vitest';
import { listLockKeys } from '../../src/domain/request/cluster-locks.ts';
import { PAYMENTS } from '../support/domain/requests.ts';
import {
  confirmImportAndBackups,
  runAfterMigration,
  runStory,
  runWithoutBackups,
  type StoryDriver,
  stallOnRejectedTakeover,
  waitAndExpect,
} from '../support/stories/story.ts';
import { HOUR, MINUTE } from '../support/system/virtual-time.ts';
import { fillForm } from '../support/world/actors/slack-user.ts';
import { listStrategies } from '../support/world/presence.ts';
import { ADMIN, APPROVER, REQUESTER, USER_IDS } from '../support/world/slack.ts';

async function rollBack(story: StoryDriver): Promise<void> {
  await stallOnRejectedTakeover(story);
  await story.click('roll-back');
  await waitAndExpect(story, ['rolled-back']);
}

it('reports a rolled-back cluster that is moved out by hand the next night, while its import is open', () =>
  runStory({}, async (story) => {
    await rollBack(story);
    await story.closeFollowUps('first-backup');
    await story.waitHours(22);
    await story.useConsole('hz', 'move-out');
    await story.waitHours(24);
    expect(story.listFollowUps()).toEqual(['unmanaged', 'credential-import']);
    expect(story.listMentions('daily-reminder')).toMatchObject([
      { notified: [REQUESTER] },
      { notified: expect.arrayContaining([APPROVER, ADMIN]) },
    ]);
    expect(await story.fetchVerdict()).toBe('no');
  }));

it('waits for the takeovers of three unwatched OBProxies, and neither checks nor locks their clusters', () =>
  runStory({ clusters: ['payments', 'logistics', 'orders'] }, async (story) => {
    const ids: string[] = [];
    for (const name of ['payments', 'logistics', 'orders'] as const) {
      const submission = await fillForm(story.world, { migrations: [name] });
      await story
        .getEngine()
        .submitRequest({ ...submission, spec: { ...submission.spec, hasUnwatchedProxy: true } });
      await story.click('approve');
      ids.push(story.getRequest().id);
      await story.waitHours(2);
      await confirmImportAndBackups(story);
      expect(story.listFollowUps()).toEqual(['obproxy-takeover']);
      expect(story.getStatus().severity).toBe('warning');
      expect(listLockKeys(story.getRequest())).toEqual([]);
    }
    const onCall = vi.fn();
    story.vary({ '.*': onCall });
    await story.waitHours(24);
    expect(onCall).not.toHaveBeenCalled();
    await story.repair();
    const everyone = { notified: expect.arrayContaining([APPROVER, ADMIN]) };
    expect(story.listMentions('daily-reminder')).toMatchObject([everyone, everyone, everyone]);
    for (const id of ids) {
      expect([await story.fetchVerdict(), story.isArchived()]).toEqual(['no', false]);
      await story.click('close-follow-ups', id);
      await story.waitMinutes(2);
    }
    expect([await story.fetchVerdict(), story.isArchived()]).toEqual(['one-cluster-left', true]);
  }));

it('names a cluster of an archived request in the verdict if no OCP lists it', () =>
  runStory({}, async (story) => {
    await rollBack(story);
    await confirmImportAndBackups(story);
    await story.waitHours(22);
    await story.useConsole('hz', 'move-out');
    expect(story.isArchived()).toBe(true);
    expect(await story.getEngine().assessOcp('hz')).toMatchObject({
      verdict: 'check-clusters',
      strayClusters: [{ key: PAYMENTS, ocps: [] }],
    });
  }));

it('reports an unmanaged canary every morning while its request is paused', () =>
  runStory({ clusters: ['payments', 'logistics'] }, async (story) => {
    await story.request({ hasNoTarget: true, hasCanary: true });
    await waitAndExpect(story, ['moved-out', 'open']);
    await story.waitHours(48);
    expect(story.listMentions('daily-reminder')).toHaveLength(2);
  }));

it('reports missing backups as closed by their user, and says nothing the next morning', () =>
  runWithoutBackups(async (story) => {
    const { journal, slack } = story.world;
    await story.closeFollowUps('credential-import');
    await story.closeFollowUps('backups-off', ADMIN);
    await story.waitMinutes(1);
    const posts = journal.list('post');
    expect(slack.messages.at(-1)?.text).toMatch(/closed/i);
    expect(story.getStatus().decisions.at(-1)).toMatchObject({
      by: ADMIN,
      followUps: [{ kind: 'backups-off' }],
    });
    expect(story.listLogged('decision').at(-1)).toMatchObject({
      user: ADMIN,
      followUps: 'backups-off loyalty:1007 points',
    });
    await story.waitHours(24);
    expect(journal.list('post')).toEqual(posts);
  }));

it('blocks the way back until the import, and does not bring back a strategy that was replaced in sh', () =>
  runAfterMigration({}, async (story) => {
    await story.sh.updateState((state) => ({ ...state, backups: [] }));
    await story.sh.setUpBackups();
    const replaced = listStrategies(story.sh.state(), PAYMENTS);
    await expect(story.submit({ isWayBack: true })).rejects.toThrow('not opened');
    await confirmImportAndBackups(story);
    await story.request({ isWayBack: true });
    await waitAndExpect(story, ['migrated']);
    expect(listStrategies(story.hz.state(), PAYMENTS)).toEqual(replaced);
  }));

it('raises no follow-up after a restart across 09:00 with slow OCPs', () =>
  runStory({ durations: { callMs: 2000 } }, async (story) => {
    await story.request();
    await waitAndExpect(story, ['migrated'], { minutes: 10 });
    const eventCount = story.countEvents();
    const mentionCount = story.listMentions().length;
    await story.restart(12 * HOUR);
    await story.waitMinutes(5);
    expect(story.countEvents()).toBe(eventCount);
    expect(story.listMentions().slice(mentionCount)).toMatchObject([{ notified: [REQUESTER] }]);
  }));

it('blocks a second request after a rollback until the import, names its file differently, and keeps the backups', () =>
  runStory({}, async (story) => {
    const strategies = listStrategies(story.hz.state(), PAYMENTS);
    await rollBack(story);
    const firstId = story.getRequest().id;
    expect(listStrategies(story.hz.state(), PAYMENTS)).toEqual(strategies);
    await story.waitHours(23);
    await expect(story.submit()).rejects.toThrow('not opened');
    await confirmImportAndBackups(story);
    const secondId = await story.request({ startsInMinutes: 60 });
    await story.restart();
    await waitAndExpect(story, ['open'], { minutes: 55 });
    await waitAndExpect(story, ['migrated'], { minutes: 10 });
    expect(listStrategies(story.sh.state(), PAYMENTS)).toEqual(strategies);
    expect(story.world.journal.list('file')).toMatchObject(
      [firstId, secondId].map((id) => ({ name: expect.stringContaining(id) })),
    );
  }));

it('recreates a strategy as it was right before the move-out, and keeps its settings only until that migration ends', () =>
  runStory({ clusters: ['payments', 'billing'], durations: { takeoverMs: 5 * MINUTE } }, async (story) => {
    const listSaved = async () => Object.keys((await story.loadSecrets()).strategies ?? {});
    await story.request({ startsInMinutes: 5, hasCanary: true });
    await story.waitMinutes(2);
    expect(await listSaved()).toEqual([]);
    await story.cause({ do: 'change', change: 'backup-edited' });
    const edited = listStrategies(story.hz.state(), PAYMENTS);
    await story.waitMinutes(5);
    expect(await listSaved()).toEqual([PAYMENTS]);
    await story.restart();
    await waitAndExpect(story, ['migrated', 'open'], { minutes: 6 });
    expect(await listSaved()).toEqual([]);
    expect(listStrategies(story.sh.state(), PAYMENTS)).toEqual(edited);
  }));

it('follows a move-out without a target until its takeover, backups and import are done', () =>
  runStory({}, async (story) => {
    await story.request({ hasNoTarget: true });
    await waitAndExpect(story, ['moved-out']);
    expect(story.listFollowUps()).toEqual(['unmanaged', 'backup-setup', 'credential-import']);
    await story.waitHours(12);
    await story.restart();
    await story.useConsole('sh', 'takeover');
    await story.waitHours(2);
    expect(story.listFollowUps()).toEqual(['backups-off', 'credential-import']);
    await story.sh.setUpBackups();
    await story.checkFollowUps();
    expect([story.listFollowUps(), await story.fetchVerdict()]).toEqual([
      ['credential-import', 'backup-check'],
      'no',
    ]);
    await confirmImportAndBackups(story);
    expect(await story.fetchVerdict()).toBe('one-cluster-left');
  }));

it('reports missing backups every morning, and archives the request once they are set up', () =>
  runWithoutBackups(async (story) => {
    await story.closeFollowUps('credential-import');
    await story.waitHours(48);
    expect(story.listMentions('daily-reminder')).toHaveLength(2);
    expect([story.isArchived(), await story.fetchVerdict()]).toEqual([false, 'no']);
    await story.cause({ do: 'remove-ocp', ocp: 'hz' });
    await story.sh.setUpBackups();
    await story.waitHours(2);
    await story.closeFollowUps('backup-check');
    await story.waitHours(48);
    expect(story.listMentions('daily-reminder')).toHaveLength(2);
    expect(story.isArchived()).toBe(true);
    expect(await story.getContext().secretStore.listIds()).toEqual([]);
  }));

it('follows a handed-off cluster while an operator finishes in the console', () =>
  runStory({}, async (story) => {
    await story.cause({ do: 'fail-task', ocp: 'hz' });
    await story.request();
    await waitAndExpect(story, ['task-failed']);
    await story.click('hand-off');
    expect(story.listFollowUps()).toEqual(['hand-off']);
    await story.repair();
    await story.useConsole('hz', 'retry');
    await story.waitHours(2);
    expect(story.listFollowUps()).toEqual(['unmanaged', 'backup-setup', 'hand-off', 'credential-import']);
    expect(story.listOperations()).toEqual(['hz moveOut']);
  }));

it('reports a cluster as managed twice after a second read of a restored source', () =>
  runStory({}, async (story) => {
    const backup = story.hz.state();
    await story.request();
    await waitAndExpect(story, ['migrated']);
    await story.hz.updateState(() => backup);
    await story.checkFollowUps();
    expect(story.listFollowUps()).not.toContain('managed-twice');
    await story.waitMinutes(3);
    expect(story.listFollowUps()).toContain('managed-twice');
    expect(story.listMentions('unapproved-result')).toHaveLength(1);
  }));

it('lets only an operator close a follow-up, and records a double click once', () =>
  runAfterMigration({}, async (story) => {
    await story.closeFollowUps('credential-import', USER_IDS.stranger);
    expect(story.listFollowUps()).toEqual(['credential-import', 'backup-check']);
    await Promise.all([
      story.closeFollowUps('credential-import', ADMIN),
      story.closeFollowUps('credential-import', ADMIN),
    ]);
    await story.restart();
    expect(story.listFollowUps()).toEqual(['backup-check']);
    expect(story.getStatus().decisions).toMatchObject([{ by: APPROVER }, { by: ADMIN }]);
  }));
